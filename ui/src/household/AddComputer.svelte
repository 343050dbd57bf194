<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getHousehold, getNotices } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { InvitationOptions } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { ClickGuard } from '../design/click-guard.svelte';
  import Icon from '../design/Icon.svelte';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import CheckWords from './CheckWords.svelte';
  import { shortName } from './device';
  import { VALIDITIES } from './invitation';
  import InvitationOpen from './InvitationOpen.svelte';

  interface Props {
    /** Called if the user goes on with a phone. */
    onphone: () => void;
    onclose: () => void;
  }

  const { onphone, onclose }: Props = $props();

  const notices = getNotices();
  const household = getHousehold();
  const acting = new AsyncAction();
  const steady = new ClickGuard();

  // Ignore invitations that ended before the dialog opened.
  untrack(() => {
    const before = household.outcome?.stage;
    if (before !== 'open' && before !== 'asking') household.forget();
  });

  const outcome = $derived(household.outcome);
  const given = $derived(outcome?.given ?? null);
  const device = $derived(texts.isolated(shortName(given?.name ?? '', 60)));
  /** Null unless a device waits for the answer. */
  const words = $derived(outcome?.stage === 'asking' ? (given?.check_words ?? '') : null);
  /** The last device that asked. If the invitation is open again, it has stopped waiting. */
  let asked = $state<string | null>(null);
  /** The words that were confirmed here. The device may go on asking until they are confirmed there too. */
  let accepted = $state<string | null>(null);

  $effect(() => {
    if (words === null) return;
    untrack(() => {
      asked = device;
      steady.moved();
    });
  });

  onMount(() => void (household.made ?? invite()));

  async function invite(options?: InvitationOptions) {
    asked = null;
    const chosen = options ?? household.made?.options ?? { minutes: VALIDITIES[0], observer: false };
    await acting.run(() => household.invite(chosen), whyNotInvited);
  }

  function whyNotInvited(error: unknown): string {
    const code = codeOf(error);
    return code === 'too_many_invitations' || code === 'not_listening'
      ? t(`invite.failed.${code}`)
      : t('invite.failed', { reason: messageOf(error) });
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
    if (answered && same) accepted = newcomer.check_words ?? null;
    if (same || !answered) return;
    notices.notify(turnedAway);
    onclose();
  }
</script>

{#snippet again()}
  <div class="end">
    <button class="button primary" data-testid="invite-again" disabled={acting.busy} onclick={() => invite()}>
      {t('invite.again')}
    </button>
  </div>
{/snippet}

{#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
{#if !outcome || !household.made}
  {#if acting.fault}{@render again()}{:else}<IndefiniteProgress label={t('invite.making')} />{/if}
{:else if outcome.stage === 'open'}
  {#if asked}<p role="status">{t('invite.gone', { device: asked })}</p>{/if}
  <InvitationOpen
    made={household.made}
    leftMs={outcome.leftMs}
    isListed={!given || given.nearby === true}
    busy={acting.busy}
    onrenew={invite}
  />
{:else if outcome.stage === 'expired'}
  <div class="arrived" role="status" data-testid="invitation-expired">
    <span class="sign"><Icon name="clock" size={28} /></span>
    <h3>{t('invite.expired')}</h3>
  </div>
  {@render again()}
{:else if words !== null && words !== accepted}
  <div class="arrived" role="status" data-testid="invitation-asking">
    <h3>{t('invite.asking', { device })}</h3>
    <p>{t('invite.compare')}</p>
    <CheckWords {words} />
    <p class="small">{t('invite.differ')}</p>
  </div>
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
      disabled={acting.busy || steady.moving}
      onclick={() => answer(true)}
    >
      {t('invite.let.in')}
    </button>
  </div>
{:else if outcome.stage !== 'joined'}
  <!-- The other computer shows its words until someone has confirmed them there too. -->
  <div class="arrived" role="status" data-testid="invitation-joining">
    <h3>{t('invite.joining', { device })}</h3>
    <p>{t('invite.joining.lead')}</p>
    <CheckWords words={given?.check_words ?? ''} />
  </div>
  <IndefiniteProgress label={t('join.going')} />
{:else}
  <div class="arrived" role="status" data-testid="invitation-joined">
    <span class="sign good"><Icon name="check" size={28} /></span>
    <h3>{t('invite.joined', { device })}</h3>
    <p>{t('invite.joined.lead')}</p>
  </div>
  <div class="end">
    <button class="button" data-testid="add-phone" onclick={onphone}>{t('invite.title.phone')}</button>
    <button class="button primary" data-testid="invite-done" onclick={onclose}>{t('access.done')}</button>
  </div>
{/if}

<style>
  .arrived {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    padding: var(--space-4) 0;
    text-align: center;
  }

  .arrived p {
    color: var(--ink-soft);
    text-wrap: balance;
  }

  .arrived h3 {
    font-size: var(--text-title);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  .small {
    font-size: var(--text-small);
  }

  .sign {
    color: var(--ink-faint);
  }

  .good {
    color: var(--good);
  }
</style>
