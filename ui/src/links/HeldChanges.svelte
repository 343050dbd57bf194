<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { Held } from './held.svelte';
  import HeldList from './HeldList.svelte';
  import UnsharedChanges from './UnsharedChanges.svelte';

  const { organise } = getEditing();
  const held = new Held(getConnection());

  /** The changes of one album can fill the whole description. Each shared album then asks for its own. */
  const isPartial = $derived(held.ids.length > held.described.length);
  const albums = $derived(
    new Set([
      ...held.described.flatMap(({ albums }) => albums),
      ...(organise.albums ?? []).filter(({ shared }) => shared && isPartial).map(({ name }) => name),
    ]),
  );
  const unhides = $derived(held.described.some(({ unhides }) => unhides));

  $effect(() => (isPartial ? untrack(() => organise.show()) : undefined));
</script>

<!--
  All changes that wait for a person. Each album has its own answers, because its link has its own visitors. Changes
  about hidden photos are listed only on the page Hidden.
-->
{#if held.ids.length + held.hidden > 0}
  <div class="held" data-testid="held-changes" data-count={held.ids.length}>
    {#each albums as album (album)}<UnsharedChanges {album} named />{/each}
    {#if unhides}
      <section>
        <h3>{t('held.unhiding')}</h3>
        <HeldList {held} kind="unhiding" />
      </section>
    {/if}
    {#if held.hidden > 0}
      <section data-testid="held-hidden">{t('held.hidden', { count: held.hidden })}</section>
    {/if}
  </div>
{/if}

<style>
  .held {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }

  section {
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    color: var(--ink);
  }

  h3 {
    margin-bottom: var(--space-1);
    font-size: var(--text-large);
    font-weight: 600;
  }
</style>
