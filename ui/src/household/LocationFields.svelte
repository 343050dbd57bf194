<script lang="ts">
  import Choices from '../design/Choices.svelte';
  import { t } from '../i18n/i18n';
  import { ADDRESS_TYPED_MAX } from './backup';
  import CloudFields from './CloudFields.svelte';
  import FolderFields from './FolderFields.svelte';
  import { KINDS, type LocationForm } from './location.svelte';
  import type { TokenSource } from './token.svelte';

  interface Props {
    form: LocationForm;
    token: TokenSource;
    /** Whether a backup is looked for, and not a place for one. */
    restoring?: boolean;
    /** What is wrong with the place, and the `data-testid` of that message. */
    fault: string | null;
    testid: string;
  }

  let { form = $bindable(), token, restoring = false, fault, testid }: Props = $props();

  const id = $props.id();
  let field = $state<HTMLInputElement>();

  export function focus(): void {
    field?.focus();
  }
</script>

{#snippet name()}
  <label class="field">
    <span>{t(`location.name.${form.kind}`)}</span>
    <input
      bind:this={field}
      bind:value={form.name}
      class="input"
      name="bucket"
      dir="ltr"
      maxlength={ADDRESS_TYPED_MAX}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={fault !== null && form.kind === 'file'}
      aria-describedby={fault ? id : undefined}
      required
    />
  </label>
{/snippet}

<!-- Beside the field that gets the focus, so that a small screen shows it. -->
{#snippet wrong()}
  {#if fault}<p {id} class="fault" role="alert" data-testid={testid}>{fault}</p>{/if}
{/snippet}

<!-- The place of a backup: a disk, a folder or a cloud. -->
<div class="location">
  <Choices
    testid="location"
    label={t('location.kind')}
    options={KINDS.map((value) => ({ value, text: t(`location.kind.${value}`) }))}
    chosen={form.kind}
    onchoose={(kind) => form.choose(kind)}
  />
  {#if form.kind === 'file'}
    <FolderFields bind:path={form.name} {token} {restoring}>{@render name()}</FolderFields>
    {@render wrong()}
  {:else}
    <p class="beneath">{t(`location.lead.${form.kind}`)}</p>
    {@render name()}
    {@render wrong()}
    <CloudFields bind:form {token} {restoring} />
  {/if}
</div>

<style>
  .location {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
</style>
