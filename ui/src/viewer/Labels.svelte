<script lang="ts" module>
  import type { LabelList } from '../backend/types';

  /** The prefixes of their `data-testid`s. */
  const NAMES: Record<LabelList, string> = { tags: 'tag', albums: 'album', people: 'person' };
</script>

<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import type { Counted } from '../backend/types';
  import Combobox from '../design/Combobox.svelte';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { PhotoRecord } from './record.svelte';

  interface Props {
    record: PhotoRecord;
    list: LabelList;
    /** Whether the input field is always visible, without an "Add" button. */
    open?: boolean;
    /** Labels without a chip, because `children` shows them. */
    except?: readonly string[];
    /** A short text after a label. */
    note?: (name: string) => string;
    /** Shown above the chips. */
    children?: Snippet;
  }

  const { record, list, open = false, except = [], note, children }: Props = $props();
  const { backend, may } = getConnection();

  let known = $state.raw<readonly Counted[]>([]);
  let finding = $state(false);
  let section: HTMLElement;

  const editable = $derived(may('PATCH /api/v1/photos/{id}'));
  const chips = $derived(record.labels[list].filter(({ name }) => !except.includes(name)));
  const present = $derived(record.labels[list].map((chip) => chip.name));
  const fault = $derived(record.labelFaults[list]);
  const testid = $derived(NAMES[list]);
  const shown = $derived(list === 'albums' ? shownName : String);

  /** Loads all labels each time the field gets the focus. There are few. */
  async function enter() {
    known = await backend.labels(list).catch(() => known);
  }

  async function find() {
    finding = true;
    await tick();
    section.querySelector('input')?.focus();
  }

  /** Closes the field when the focus leaves it. */
  function onFocusOut(event: FocusEvent) {
    if (!(event.target instanceof HTMLInputElement)) return;
    const to = event.relatedTarget;
    if (!(to instanceof Node) || !section.contains(to)) finding = false;
  }
</script>

<section
  bind:this={section}
  hidden={!editable && present.length === 0}
  aria-label={t(`info.${list}`)}
  onfocusout={onFocusOut}
>
  <h4>{t(`info.${list}`)}</h4>
  {@render children?.()}
  <ul class="chips">
    {#each chips as chip (chip.name)}
      {@const name = shown(chip.name)}
      <li
        class="chip"
        data-testid="{testid}-chip"
        data-tag={chip.name}
        data-state={chip.state}
        title={name}
        class:fixed={!editable}
      >
        <span dir="auto">{name}</span>
        {#if note?.(chip.name)}<small>{note(chip.name)}</small>{/if}
        {#if editable}<button
            aria-label={t(`info.${list}.remove`, { name })}
            onclick={() => void record.removeLabel(list, chip.name)}
          >
            <Icon name="close" size={12} />
          </button>{/if}
      </li>
    {/each}
    {#if editable && !open && !finding}
      <li>
        <button
          class="more"
          data-testid="{testid}-add"
          aria-label={t(`info.${list}.add`)}
          title={t(`info.${list}.add`)}
          onclick={find}
        >
          <Icon name="plus" size={14} />
          {#if chips.length === 0}<span>{t(`info.${list}.add`)}</span>{/if}
        </button>
      </li>
    {/if}
  </ul>
  {#if open && chips.length === 0}<p class="none">{t('info.tags.none')}</p>{/if}
  {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
  {#if editable && (open || finding)}
    <div class="find">
      <Combobox
        testid="{testid}-input"
        label={t(`info.${list}.add`)}
        {known}
        {shown}
        {present}
        create={(name) => t('info.tags.create', { tag: name })}
        onchoose={(name) => void record.addLabel(list, name)}
        onfocus={() => void enter()}
      />
    </div>
  {/if}
</section>

<style>
  section[hidden] {
    display: none;
  }

  .fixed {
    padding-inline-end: 11px;
  }

  section {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0 var(--space-4);
    border-top: 1px solid var(--line);
  }

  h4 {
    margin: 0 0 var(--space-2);
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  .chips > li {
    min-width: 0;
  }

  .chip {
    transition: opacity var(--calm);
  }

  small {
    flex: none;
    margin-inline-start: 6px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .chip[data-state='saving'] {
    opacity: 0.6;
  }

  .more {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-width: 28px;
    min-height: 28px;
    padding: 0 7px;
    border: 1px dashed var(--line-strong);
    border-radius: 14px;
    color: var(--ink-soft);
    font-size: 13px;
    transition: background var(--quick);
  }

  .more:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .more span {
    padding-inline-end: 5px;
  }

  .none {
    color: var(--ink-faint);
    font-size: 13px;
  }

  .fault {
    margin-top: var(--space-2);
    font-size: var(--text-small);
  }

  .find {
    margin-top: var(--space-3);
  }
</style>
