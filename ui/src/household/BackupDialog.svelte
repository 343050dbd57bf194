<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import type { HouseholdSettings, HouseholdSettingsChange, Remark } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import Dialog from '../design/Dialog.svelte';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import { isNewDisk, isOwn, standing } from './backup';
  import CloudRemarks from './CloudRemarks.svelte';
  import { whyNot } from './household-state.svelte';
  import { LocationForm, shownAddress, shownTrouble } from './location.svelte';
  import LocationFields from './LocationFields.svelte';
  import RecoveryKeyDialog from './RecoveryKeyDialog.svelte';
  import VoteOffer from './VoteOffer.svelte';

  interface Props {
    shared: HouseholdSettings;
    onclose: () => void;
  }

  const { shared, onclose }: Props = $props();

  const { backend } = getConnection();
  const household = getHousehold();
  const { settings } = household;
  const token = household.token;

  const before = untrack(() => shared.bucket ?? '');
  let form = $state(new LocationForm(before));
  let canVote = $state(false);
  let remarks = $state.raw<Remark[]>();
  const wasEncrypted = untrack(() => before !== '' && shared.bucket_encrypted);
  /** What the person has chosen. Until then, each new place is encrypted, and the present one stays as it is. */
  let chosen = $state<boolean>();
  const encrypted = $derived(chosen ?? (before === '' || form.value.bucket !== before || wasEncrypted));
  let isLeaving = $state(false);
  let hasKey = $state(false);
  let keyShown = $state(false);
  let busy = $state(false);
  let fault = $state<string | null>(null);
  /** Whether the error is about the encryption checkbox. */
  let unfit = $state(false);
  let saved = $state<'not yet' | 'in force' | 'only here'>('not yet');
  let field = $state<LocationFields>();

  /** Without the recovery key, nobody can read an encrypted backup once the devices are lost. */
  const needsKey = $derived(encrypted && !wasEncrypted);
  const isComplete = $derived(form.isFilled && (hasKey || !needsKey));
  const bucket = $derived(settings.bucket);
  const stands = $derived(bucket ? standing(bucket) : 'looking');

  // An error is about the place that was entered then.
  $effect(() => {
    void form.value;
    fault = null;
  });

  async function save(update: HouseholdSettingsChange) {
    busy = true;
    fault = null;
    try {
      const location = form.value;
      const prepare = (given?: string) => backend.backup.prepare(location, given);
      ({ can_vote: canVote, remarks } = await token.with(prepare));
      const state = await settings.change(update, token);
      saved = state === 'pending' ? 'only here' : 'in force';
    } catch (error) {
      fault = form.why(error) ?? t('bucket.wrong', { reason: whyNot(error) });
      unfit = ['bucket_plain', 'bucket_encrypted'].includes(codeOf(error));
      if (!unfit) field?.focus();
    } finally {
      busy = false;
    }
  }

  async function leave() {
    await settings.change({ bucket: null }, token);
    onclose();
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (busy || !isComplete) return;
    void save({ bucket: form.value.bucket, bucket_encrypted: encrypted });
  }
</script>

<Dialog testid="bucket-dialog" title={t('bucket.dialog')} {onclose}>
  {#if saved === 'not yet'}
    <form {onsubmit} aria-busy={busy}>
      <p class="lead">{t('bucket.dialog.lead')}</p>
      <LocationFields
        bind:this={field}
        bind:form
        {token}
        fault={unfit ? null : fault}
        testid="bucket-fault"
      />
      <label class="choice">
        <input
          type="checkbox"
          name="encrypted"
          bind:checked={() => encrypted, (is) => (chosen = is)}
          disabled={busy}
          onchange={() => (fault = null)}
        />
        <span>
          {t('bucket.encrypt')}
          <small>{t('bucket.encrypt.hint')}</small>
          {#if fault && unfit}
            <small class="fault" role="alert" data-testid="bucket-unfit">{fault}</small>
          {/if}
        </span>
      </label>
      {#if needsKey}
        <label class="choice">
          <input type="checkbox" name="has-key" bind:checked={hasKey} disabled={busy} />
          <span>{t('bucket.key')}<small>{t('bucket.key.hint')}</small></span>
        </label>
        {#if !hasKey}
          <button class="button" type="button" data-testid="bucket-key" onclick={() => (keyShown = true)}
            >{t('bucket.key.save')}</button
          >
        {/if}
      {/if}
      {#if before}<p class="beneath">{t('bucket.leave.hint')}</p>{/if}
      <div class="end">
        {#if before}
          <button
            class="button quiet"
            type="button"
            data-testid="bucket-none"
            disabled={busy}
            onclick={() => (isLeaving = true)}
          >
            {t('bucket.leave')}
          </button>
        {/if}
        <button class="button" type="button" onclick={onclose}>{t('ask.cancel')}</button>
        <button class="button primary" type="submit" data-testid="bucket-save" disabled={busy || !isComplete}>
          {t(busy ? 'settings.saving' : 'settings.save')}
        </button>
      </div>
    </form>
  {:else}
    <div class="after" role="status" data-testid="bucket-after" data-standing={stands}>
      {#if bucket && isOwn(shared, bucket)}
        <p>{t('bucket.saved.own')}</p>
      {:else if bucket && stands === 'trouble'}
        <p class="fault">{t('bucket.saved.trouble')}</p>
        <p class="said" dir="auto">
          {isNewDisk(bucket) ? t('advice.new_disk') : shownTrouble(bucket)}
        </p>
        <p>{t('bucket.saved.trouble.after')}</p>
      {:else if stands === 'looking'}
        <p>{t('bucket.saved.looking')}</p>
        <IndefiniteProgress label={t('bucket.saved.looking')} />
      {:else}
        <p>{t('bucket.saved', { bucket: texts.isolated(shownAddress(bucket?.bucket ?? '')) })}</p>
        <p>{t('bucket.saved.after')}</p>
      {/if}
      <CloudRemarks {remarks} archived={bucket?.archived} />
      {#if saved === 'only here'}<p data-testid="bucket-only-here">{t('bucket.saved.here')}</p>{/if}
      {#if form.kind !== 'file' && shared.placements.length > 1}<p>{t('credentials.others')}</p>{/if}
      {#if canVote}<VoteOffer />{/if}
    </div>
    <div class="end">
      {#if stands === 'trouble'}
        <button class="button" data-testid="bucket-again" onclick={() => (saved = 'not yet')}>
          {t('bucket.again')}
        </button>
      {/if}
      <button class="button primary" data-testid="bucket-done" onclick={onclose}>{t('app.close')}</button>
    </div>
  {/if}
</Dialog>
{#if isLeaving}
  <Confirm
    testid="bucket-leave"
    title={t('bucket.leave.title')}
    go={t('bucket.leave.go')}
    act={leave}
    why={(error) => t('bucket.wrong', { reason: whyNot(error) })}
    onclose={() => (isLeaving = false)}
  >
    <p>{t('bucket.leave.meaning')}</p>
  </Confirm>
{/if}
{#if keyShown}
  <RecoveryKeyDialog
    household={shared.household}
    onsaved={() => (hasKey = true)}
    onclose={() => (keyShown = false)}
  />
{/if}

<style>
  form,
  .after {
    display: grid;
    gap: var(--space-4);
  }

  .lead,
  .after p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .after .fault {
    color: var(--danger);
  }

  .after .said {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--ink);
    user-select: text;
  }

  .choice .fault {
    margin-top: var(--space-1);
    color: var(--danger);
  }

  .after + .end {
    margin-top: var(--space-5);
  }

  .quiet {
    margin-inline-end: auto;
    border-color: transparent;
    background: none;
    color: var(--danger);
  }
</style>
