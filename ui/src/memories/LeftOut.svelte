<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import { leftOutName } from './subjects';

  const { may } = getConnection();
  const { saved } = getBrowsing();
</script>

<!-- The days and people that no memory shows. -->
{#if saved.leftOut.length > 0 && may('DELETE /api/v1/searches/{name}')}
  <Section testid="settings-left-out" title={t('story.left.title')}>
    {#each saved.leftOut as search (search.name)}
      <Row title={leftOutName(search)}>
        <button class="button" data-testid="left-out-show" onclick={() => void saved.forget(search, true)}>
          {t('story.left.show')}
        </button>
      </Row>
    {/each}
  </Section>
{/if}
