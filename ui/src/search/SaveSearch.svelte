<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { readable } from './suggest';
  import { asTyped } from './tokens';

  interface Props {
    query: string;
    /** The current name if the search is already saved. */
    name: string | null;
    /** Whether to rename the saved search instead of saving a second one. */
    rename?: boolean;
    onclose: () => void;
  }

  const { query, name, rename = false, onclose }: Props = $props();
  const { backend } = getConnection();
  const { saved, search } = getBrowsing();

  // The dialog is created again for each search.
  // svelte-ignore state_referenced_locally
  let typed = $state(name ?? readable(query, texts).slice(0, 80));
  /** The existing name that the user was asked about replacing. */
  let doubted = $state<string | null>(null);
  let input: HTMLInputElement;

  const wanted = $derived(typed.trim());
  const replacing = $derived(doubted !== null && doubted === wanted);

  onMount(() => input.select());

  function ready() {
    const there = saved.named(wanted);
    const own = rename ? there?.name === name : there && asTyped(there.query) === asTyped(query);
    if (!there || own || replacing) return true;
    doubted = wanted;
    return false;
  }

  async function act() {
    if (rename && name !== null) return saved.rename({ name, query }, wanted);
    return saved.save({ name: wanted, query: await stored() });
  }

  /**
   * A saved search can become a smart album, which matches exactly. So it asks for more than its words only if these
   * find nothing, as with the sentence “photos of Anna in Hamburg”.
   */
  async function stored(): Promise<string> {
    const { answered, total, archived } = search.found;
    if (answered !== query) return query;
    const plain = archived > 0 ? `match:unarchived ${query}` : query;
    const finds = async (text: string) => (await backend.search(text, { limit: 1 })).total > 0;
    if (total === 0 || (await finds(plain))) return plain;
    return (await finds(`match:positions ${plain}`)) ? `match:positions ${plain}` : plain;
  }
</script>

<FormDialog
  name="save-search"
  testid="save-search"
  title={rename && name !== null ? t('saved.rename.title', { name }) : t('saved.save')}
  go={replacing ? t('saved.replace') : rename ? t('saved.rename.go') : t('saved.go')}
  disabled={wanted === ''}
  {ready}
  {act}
  why={(error) => t('saved.failed', { reason: messageOf(error) })}
  {onclose}
>
  <p class="query" title={query} dir="auto">{readable(query, texts)}</p>
  <label class="field">
    <span>{t('saved.name')}</span>
    <input
      bind:this={input}
      bind:value={typed}
      class="input"
      data-testid="save-search-name"
      maxlength="100"
      autocomplete="off"
      dir="auto"
      aria-describedby="save-search-hint"
    />
  </label>
  {#snippet hint()}
    {#if replacing}
      {t('saved.exists', { name: texts.isolated(wanted) })}
    {:else if !rename}
      {t('saved.note')}
    {/if}
  {/snippet}
</FormDialog>

<style>
  .query {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    color: var(--ink-soft);
    max-height: 6lh;
    overflow: auto;
    overflow-wrap: anywhere;
  }
</style>
