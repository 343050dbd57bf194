<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { getEditing } from '../app/parts';
  import type { OwnField } from '../backend/types';
  import { t } from '../i18n/i18n';
  import { numberOf } from './facts';
  import type { PhotoRecord } from './record.svelte';

  interface Props {
    record: PhotoRecord;
    fields: readonly OwnField[];
  }

  const { fields, ...props }: Props = $props();
  // The fields are created again for each photo, and may still save a text when the viewer is closed.
  const record = untrack(() => props.record);
  const unsent = getEditing().drafts;
  /** For each field with a typed text, the function that hands it over to `unsent`. */
  const releases = Object.create(null) as Record<string, (() => void) | undefined>;
  let saving = Promise.resolve();

  const id = $props.id();
  /** Typed text, while the user edits a field or after a value was rejected. */
  let drafts = $state.raw<Readonly<Record<string, string>>>({});

  const values = $derived(record.photo?.fields ?? {});
  /** Values of fields that were removed, that only other versions know, or that the caller may not change. */
  const strays = $derived(
    Object.entries(values).filter(([name]) => !fields.some((field) => field.name === name)),
  );

  const shown = (name: string) => drafts[name] ?? record.fieldsSaving[name] ?? values[name] ?? '';

  /** Includes the current value, even if it is no longer a valid choice. */
  function choices({ name, choices = [] }: OwnField): string[] {
    const value = values[name];
    return value === undefined || choices.includes(value) ? choices : [...choices, value];
  }

  const target = (name: string) => ({ id: record.id, field: 'own', name }) as const;
  const sent = ({ type }: OwnField, text: string) => (type === 'number' ? numberOf(text) : text);

  function draft(field: OwnField, text: string) {
    const { name } = field;
    drafts = { ...drafts, [name]: text };
    releases[name] ??= unsent.show(target(name));
    unsent.set(target(name), sent(field, text));
  }

  function forget(name: string) {
    drafts = Object.fromEntries(Object.entries(drafts).filter(([key]) => key !== name));
    unsent.set(target(name), null);
  }

  function end(field: OwnField) {
    saving = saving.then(() => save(field));
  }

  async function save(field: OwnField) {
    const text = drafts[field.name];
    if (text === undefined) return;
    const taken = await record.setField(field, sent(field, text));
    // Keep a rejected value for correction, unless the user has already changed it.
    if (taken && drafts[field.name] === text) forget(field.name);
  }

  function onKey(event: KeyboardEvent & { currentTarget: HTMLElement }, field: OwnField) {
    if (event.key === 'Enter') event.currentTarget.blur();
    else if (event.key === 'Escape') {
      forget(field.name);
      void record.setField(field, values[field.name] ?? '');
    }
  }

  // Back closes the viewer without leaving the field first.
  onDestroy(async () => {
    await saving;
    for (const release of Object.values(releases)) release?.();
    await unsent.send();
  });
</script>

{#each fields as field, index (field.name)}
  {@const fault = record.fieldFaults[field.name]}
  {@const own = {
    id: `${id}-${index}`,
    'data-testid': 'own-field',
    'data-field': field.name,
    'aria-invalid': fault ? ('true' as const) : undefined,
    'aria-describedby': fault ? `${id}-${index}-fault` : undefined,
  }}
  <div class="row">
    <label for="{id}-{index}" title={field.name} dir="auto">{field.name}</label>
    {#if field.type === 'choice'}
      <select
        {...own}
        class="input"
        value={shown(field.name)}
        onchange={(event) => {
          draft(field, event.currentTarget.value);
          end(field);
        }}
      >
        <option value="">–</option>
        {#each choices(field) as choice (choice)}
          <option value={choice}>{choice}</option>
        {/each}
      </select>
    {:else}
      <input
        {...own}
        class="input"
        type={field.type === 'date' ? 'date' : 'text'}
        inputmode={field.type === 'number' ? 'decimal' : undefined}
        dir={field.type === 'text' ? 'auto' : undefined}
        autocomplete="off"
        maxlength="2000"
        placeholder={t('info.field.empty')}
        value={shown(field.name)}
        oninput={(event) => draft(field, event.currentTarget.value)}
        onblur={() => end(field)}
        onkeydown={(event) => onKey(event, field)}
      />
    {/if}
    {#if fault}<p id="{id}-{index}-fault" class="fault" role="alert">{fault}</p>{/if}
  </div>
{/each}
{#each strays as [name, value] (name)}
  <div class="row">
    <span class="name" title={name} dir="auto">{name}</span>
    <p class="value" data-testid="info-detail" dir="auto">
      {value}
    </p>
  </div>
{/each}

<style>
  .row {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  label,
  .name {
    display: block;
    overflow: hidden;
    margin-bottom: 2px;
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .value {
    overflow-wrap: anywhere;
  }

  .input {
    width: calc(100% + 20px);
    min-height: 34px;
    margin: 0 -10px;
    padding: 0 9px;
    border-color: transparent;
    background-color: transparent;
  }

  select.input {
    padding-inline-end: 34px;
  }

  .input:hover {
    border-color: var(--line);
  }

  .input:focus-visible {
    background-color: var(--paper-raised);
  }

  .input[aria-invalid='true'] {
    border-color: var(--danger);
  }

  .fault {
    margin-top: var(--space-1);
    font-size: var(--text-small);
  }
</style>
