<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import type { Counted, LabelList } from '../backend/types';
  import Combobox from '../design/Combobox.svelte';
  import FormDialog from '../design/FormDialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { OFFERED_MAX } from '../design/offers';
  import { phone } from '../design/screen';
  import { commandKey } from '../commands/key-labels';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import { whyUnchanged, type Subject } from './actions.svelte';
  import { sharedLabelsOf, UNKNOWN, type SharedLabels } from './shared-labels';

  interface Props {
    list: LabelList;
    subject: Subject;
  }

  const { list, subject }: Props = $props();
  const { backend } = getConnection();
  const { actions } = getEditing();

  let known = $state.raw<readonly Counted[]>([]);
  let held = $state.raw<SharedLabels | null>(null);
  let chosen = $state.raw<readonly string[]>([]);
  let taken = $state.raw<readonly string[]>([]);
  let typed = $state('');
  let form: FormDialog;
  let give: HTMLElement;
  let box: Combobox;

  // If loading fails, the user can still type a name.
  onMount(() => {
    backend.labels(list).then(
      (labels) => (known = labels),
      () => undefined,
    );
  });

  // Update when selected photos are removed elsewhere.
  $effect(() => {
    let current = true;
    const take = (had: SharedLabels) => {
      if (current) held = had;
    };
    sharedLabelsOf(backend, list, subject).then(take, () => take(UNKNOWN));
    return () => (current = false);
  });

  const title = $derived(t(`ask.${list}`, { count: subject.count }));
  const shown = $derived(list === 'albums' ? shownName : String);
  const common = $derived(held?.labels ?? []);
  /** Labels of all photos are not offered. Labels of some photos can be added to the others. */
  const everywhere = $derived(common.filter(({ count }) => count >= subject.count).map(({ name }) => name));
  const wanted = $derived(chosen.length > 0 || taken.length > 0 || typed.trim() !== '');
  const others = $derived(taken.filter((name) => !common.some((label) => label.name === name)));

  function add(name: string) {
    taken = taken.filter((other) => other !== name);
    if (!everywhere.includes(name)) chosen = [...chosen.filter((other) => other !== name), name];
  }

  function forget(name: string) {
    chosen = chosen.filter((other) => other !== name);
    give.querySelector('input')?.focus();
  }

  function take(name: string) {
    chosen = chosen.filter((other) => other !== name);
    taken = taken.includes(name) ? taken.filter((other) => other !== name) : [...taken, name];
  }

  /** Includes the typed text, whether the user presses Enter or clicks the button. */
  function ready() {
    box.choosePointed();
    return chosen.length > 0 || taken.length > 0;
  }

  function act() {
    return actions.answer({
      ...(chosen.length > 0 && { [`add_${list}`]: [...chosen] }),
      ...(taken.length > 0 && { [`remove_${list}`]: [...taken] }),
    });
  }
</script>

{#snippet had(name: string, count: number)}
  {@const gone = taken.includes(name)}
  <li class="chip" class:gone data-testid="ask-held" data-label={name} title={name}>
    {#if gone}<del dir="auto">{shown(name)}</del>{:else}<span dir="auto">{shown(name)}</span>{/if}
    {#if count > 0 && count < subject.count}
      <small>{t('ask.some', { count, all: subject.count })}</small>
    {/if}
    <button
      type="button"
      aria-label={t(gone ? 'ask.keep' : `ask.${list}.take`, { name })}
      onclick={() => take(name)}
    >
      <Icon name={gone ? 'restore' : 'close'} size={12} />
    </button>
  </li>
{/snippet}

<FormDialog
  bind:this={form}
  name="ask"
  testid="ask-{list}"
  {title}
  go={t(taken.length > 0 ? 'ask.change' : 'ask.add')}
  going={t('bulk.changing', { count: subject.count })}
  disabled={!wanted}
  {ready}
  {act}
  why={whyUnchanged}
  onclose={() => actions.dismiss()}
>
  <div bind:this={give} class="give" style:--offers={Math.min(OFFERED_MAX, known.length)}>
    {#if chosen.length > 0}
      <ul class="chips">
        {#each chosen as label (label)}
          <li class="chip" data-testid="ask-chosen" title={label}>
            <span dir="auto">{shown(label)}</span>
            <button type="button" aria-label={t('ask.forget', { label })} onclick={() => forget(label)}>
              <Icon name="close" size={12} />
            </button>
          </li>
        {/each}
      </ul>
    {/if}
    <Combobox
      bind:this={box}
      bind:typed
      testid="ask-input"
      label={t(`ask.${list}.find`)}
      {known}
      {shown}
      present={[...chosen, ...everywhere]}
      create={(tag) => t(`ask.${list}.create`, { tag })}
      onchoose={add}
      onenter={() => form.submit()}
      open
    />
    {#if !phone.current}<p class="hint">{t('ask.keys', { key: commandKey() })}</p>{/if}
  </div>
  {#if held && (common.length > 0 || !held.whole)}
    <section class="held" aria-label={t(`ask.${list}.held`, { count: subject.count })}>
      {#if common.length > 0 || others.length > 0}
        <p class="heading" aria-hidden="true">{t(`ask.${list}.held`, { count: subject.count })}</p>
        <ul class="chips">
          {#each common as { name, count } (name)}{@render had(name, count)}{/each}
          {#each others as name (name)}{@render had(name, 0)}{/each}
        </ul>
      {/if}
      {#if !held.whole}
        <Combobox
          testid="ask-take"
          label={t(common.length > 0 ? `ask.${list}.take.other` : `ask.${list}.take.find`)}
          {known}
          {shown}
          present={taken}
          onchoose={take}
          onenter={() => form.submit()}
        />
      {/if}
    </section>
  {/if}
</FormDialog>

<style>
  .held {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  /* As tall as the longest list of options, so that the content below does not move while typing. */
  .give {
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
    min-height: calc(var(--offers) * 32px + 108px);
  }

  .hint {
    margin-top: auto;
  }

  .hint,
  .heading {
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .heading {
    font-weight: 500;
  }

  .held {
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  .held .chips {
    max-height: 100px;
    overflow: hidden auto;
  }

  .gone {
    background: none;
    box-shadow: inset 0 0 0 1px var(--line);
    color: var(--ink-faint);
  }

  del {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  small {
    flex: none;
    margin-inline-start: 6px;
    color: var(--ink-soft);
    font-size: 11px;
    font-variant-numeric: tabular-nums;
  }
</style>
