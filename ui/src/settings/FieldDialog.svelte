<script lang="ts">
  import { onMount } from 'svelte';
  import { getNotices } from '../app/parts';
  import type { OwnField } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { choicesOf, FIELD_NAME_MAX, FIELD_TYPES, fieldFault } from './fields';
  import { whyNot, type FieldsState } from './fields.svelte';

  interface Props {
    state: FieldsState;
    /** The field to change. Null creates a new one. */
    field: OwnField | null;
    onclose: () => void;
  }

  const { state: own, field, onclose }: Props = $props();
  const notices = getNotices();

  // The form starts with the field's values. Later changes of the field do not affect it.
  // svelte-ignore state_referenced_locally
  let name = $state(field?.name ?? '');
  // svelte-ignore state_referenced_locally
  let type = $state(field?.type ?? 'text');
  // svelte-ignore state_referenced_locally
  let choices = $state((field?.choices ?? []).join('\n'));
  let tried = $state(false);
  let first = $state<HTMLElement>();

  const draft = $derived<OwnField>({
    name: name.trim().normalize('NFC'),
    type,
    ...(type === 'choice' ? { choices: choicesOf(choices) } : {}),
  });
  const wrong = $derived(
    fieldFault(
      draft,
      (own.fields ?? []).filter((other) => other.name !== field?.name),
    ),
  );
  const narrower = $derived(
    field !== null && (field.count ?? 0) > 0 && (type !== field.type || type === 'choice'),
  );

  onMount(() => first?.focus());

  function ready() {
    tried = true;
    return wrong === null;
  }

  async function act() {
    const state = await own.define(draft, field !== null);
    if (state === 'pending') notices.notify(t('device.waits'), 'done');
  }
</script>

<FormDialog
  name="field"
  title={field ? t('fields.change', { name: texts.isolated(field.name) }) : t('fields.new')}
  go={t(field ? 'prefs.save' : 'organise.make')}
  {ready}
  {act}
  why={(error) => t('organise.unchanged', { reason: whyNot(error) })}
  {onclose}
  wrong={tried && wrong !== null}
>
  {#if field === null}
    <label class="field">
      <span>{t('organise.name')}</span>
      <input
        bind:this={first}
        bind:value={name}
        class="input"
        data-testid="field-name"
        dir="auto"
        autocomplete="off"
        spellcheck="false"
        maxlength={FIELD_NAME_MAX + 20}
        placeholder={t('fields.name.example')}
        aria-invalid={tried && (wrong === 'name' || wrong === 'alike')}
        aria-describedby="field-hint"
      />
    </label>
  {/if}
  <label class="field">
    <span>{t('fields.type')}</span>
    <select class="input" data-testid="field-type" bind:value={type}>
      {#each FIELD_TYPES as one (one)}<option value={one}>{t(`fields.type.${one}`)}</option>{/each}
    </select>
  </label>
  {#if type === 'choice'}
    <label class="field">
      <span>{t('fields.choices')}</span>
      <textarea
        class="input"
        data-testid="field-choices"
        rows="5"
        dir="auto"
        bind:value={choices}
        aria-invalid={tried && wrong !== null && wrong !== 'name' && wrong !== 'alike'}
        aria-describedby="field-hint"></textarea>
    </label>
  {/if}
  {#snippet hint()}
    {#if tried && wrong}
      {t(wrong === 'alike' ? 'error.field_alike.field' : `fields.wrong.${wrong}`)}
    {:else if narrower}
      {t('fields.narrower', { count: field?.count ?? 0 })}
    {:else if field === null}
      {t('fields.name.hint')}
    {/if}
  {/snippet}
</FormDialog>

<style>
  textarea {
    min-height: 110px;
    padding: var(--space-2) var(--space-3);
    resize: vertical;
  }
</style>
