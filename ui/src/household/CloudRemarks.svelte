<script lang="ts">
  import type { Remark } from '../backend/types';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    remarks: readonly Remark[] | undefined;
    /** The number of originals that the provider has archived. */
    archived?: number | undefined;
  }

  const { remarks = [], archived = 0 }: Props = $props();
</script>

<!-- What a cloud does with the files, and what to do about it. -->
{#if archived > 0 || remarks.length > 0}
  <ul data-testid="cloud-remarks">
    {#if archived > 0}<li class="fault">{t('cloud.archived', { count: archived })}</li>{/if}
    {#each remarks as { kind, expires_at } (kind)}
      <li>{t(`cloud.${kind}`, { date: texts.moment(expires_at ?? '', { dateStyle: 'long' }) })}</li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    font-size: var(--text-small);
    text-wrap: pretty;
  }
</style>
