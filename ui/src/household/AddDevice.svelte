<script lang="ts">
  import { untrack } from 'svelte';
  import { getHousehold, getNotices } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { ClickGuard } from '../design/click-guard.svelte';
  import { t, texts } from '../i18n/i18n';
  import { shortName } from './device';
  import { VALIDITIES } from './invitation';
  import CheckWords from './CheckWords.svelte';
  import InvitationOpen from './InvitationOpen.svelte';

  interface Props {
    onclose: () => void;
  }

  const { onclose }: Props = $props();

  const notices = getNotices();
  const household = getHousehold();

  let minutes = $state<number>(VALIDITIES[0]);
  let observer = $state(false);
  const acting = new AsyncAction();

  // Ignore invitations that ended before the dialog opened.
  untrack(() => {
    const before = household.outcome?.stage;
    if (before === 'joining' || before === 'joined' || before === 'expired') household.forget();
  });

  const outcome = $derived(household.outcome);
  const given = $derived(outcome?.given ?? null);
  const stage = $derived(outcome?.stage ?? null);
  const steady = new ClickGuard();
  /** The device that gave up waiting. */
  let gone = $state<string | null>(null);
  let asked: string | null = null;

  $effect(() => {
    if (stage === 'asking') {
      asked = untrack(() => device);
      gone = null;
      untrack(() => steady.moved());
    } else {
      gone = stage === 'open' ? asked : null;
      asked = null;
    }
  });

  const device = $derived(texts.isolated(shortName(given?.name ?? '', 60)));

  async function invite(event: SubmitEvent) {
    event.preventDefault();
    await acting.run(() => household.invite({ minutes, observer }), whyNotInvited);
  }

  function whyNotInvited(error: unknown): string {
    const code = codeOf(error);
    return code === 'too_many_invitations' || code === 'not_listening'
      ? t(`invite.failed.${code}`)
      : t('invite.failed', { reason: messageOf(error) });
  }

  function validity(length: number): string {
    if (length < 60) return texts.unit(length, 'minute');
    return length < 24 * 60 ? texts.unit(length / 60, 'hour') : texts.unit(length / (24 * 60), 'day');
  }

  /** Accepts or rejects the new device. */
  async function answer(same: boolean) {
    if (!given) return;
    const newcomer = given;
    const turnedAway = t('invite.turned.away', { device });
    const answered = await acting.run(
      () => (same ? household.letIn(newcomer) : household.withdraw(newcomer.id)),
      (error) => t('invite.answer.failed', { reason: messageOf(error) }),
    );
    if (same || !answered) return;
    notices.notify(turnedAway);
    done();
  }

  function done() {
    household.forget();
    onclose();
  }
</script>

<Dialog testid="add-device-dialog" title={t('invite.title')} {onclose} wide={outcome?.stage === 'open'}>
  {#if !outcome || !household.made}
    <form onsubmit={invite}>
      <p class="lead">{t('invite.lead')}</p>
      <label class="field">
        <span>{t('invite.validity')}</span>
        <select class="input" name="minutes" bind:value={minutes}>
          {#each VALIDITIES as length (length)}
            <option value={length}>{validity(length)}</option>
          {/each}
        </select>
      </label>
      <label class="choice">
        <input type="checkbox" name="observer" bind:checked={observer} />
        <span>
          {t('invite.observer')}
          <small>{t('device.observe.hint')}</small>
        </span>
      </label>
      {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
      <div class="end">
        <button class="button" type="button" onclick={onclose}>{t('ask.cancel')}</button>
        <button class="button primary" type="submit" data-testid="invite" disabled={acting.busy}>
          {acting.busy ? t('invite.making') : t('invite.make')}
        </button>
      </div>
    </form>
  {:else if outcome.stage === 'open'}
    {#if gone}<p class="gone" role="status">{t('invite.gone', { device: gone })}</p>{/if}
    <InvitationOpen made={household.made} leftMs={outcome.leftMs} />
  {:else if outcome.stage === 'expired'}
    <div class="arrived" role="status" data-testid="invitation-expired">
      <span class="sign"><Icon name="clock" size={28} /></span>
      <h3>{t('invite.expired')}</h3>
      <p>{t('invite.expired.lead')}</p>
    </div>
    <div class="end">
      <button class="button" onclick={done}>{t('app.close')}</button>
      <button class="button primary" data-testid="invite-again" onclick={() => household.forget()}>
        {t('invite.again')}
      </button>
    </div>
  {:else if outcome.stage === 'asking'}
    <div class="arrived" role="status" data-testid="invitation-asking">
      <h3>{t('invite.asking', { device })}</h3>
      <p>{t('invite.compare')}</p>
      <CheckWords words={given?.check_words ?? ''} />
      <p class="small">{t('invite.differ')}</p>
    </div>
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
    <div class="end">
      <button
        class="button"
        data-testid="invite-differ"
        disabled={acting.busy || steady.moving}
        onclick={() => answer(false)}
      >
        {t('invite.turn.away')}
      </button>
      <button
        class="button primary"
        data-testid="invite-same"
        disabled={acting.busy}
        onclick={() => answer(true)}
      >
        {t('invite.let.in')}
      </button>
    </div>
  {:else}
    <div class="arrived" role="status" data-testid="invitation-{outcome.stage}">
      <span class="sign"><Icon name={outcome.stage === 'joined' ? 'check' : 'clock'} size={28} /></span>
      <h3>{t(outcome.stage === 'joined' ? 'invite.joined' : 'invite.joining', { device })}</h3>
      <p>{t(given?.role === 'observer' ? 'invite.joined.observer' : 'invite.joined.voter')}</p>
    </div>
    <div class="end">
      <button class="button primary" data-testid="invite-done" onclick={done}>{t('app.close')}</button>
    </div>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-4);
  }

  .lead,
  .arrived p {
    color: var(--ink-soft);
    text-wrap: balance;
  }

  .arrived {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    padding: var(--space-4) 0;
    text-align: center;
  }

  .arrived h3 {
    font-size: var(--text-title);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  .small {
    font-size: var(--text-small);
  }

  .gone {
    margin-bottom: var(--space-4);
  }

  .sign {
    color: var(--ink-faint);
  }
</style>
