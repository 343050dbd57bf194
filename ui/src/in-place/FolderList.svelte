<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import { t, texts } from '../i18n/i18n';
  import Section from '../settings/Section.svelte';
  import FolderRow from './FolderRow.svelte';

  interface Props {
    /** Whether this device can change anything. */
    may: boolean;
  }

  const { may }: Props = $props();

  const connection = getConnection();
  const { folders } = getHousehold();
</script>

{#if folders.list.length > 0}
  <Section testid="own-folders" title={t('own.title')} lead={t('own.lead')}>
    <ul>
      {#each folders.list as folder (folder.device + folder.id)}
        <li><FolderRow {folder} {may} /></li>
      {/each}
    </ul>
  </Section>
{/if}
<!-- The page already shows that Kinfolio is not responding. -->
{#if folders.fault && connection.online}
  <p class="fault" role="alert">{t('own.list.failed', { reason: texts.isolated(folders.fault) })}</p>
{/if}

<style>
  li + li {
    border-top: 1px solid var(--line);
  }
</style>
