<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { Joined } from '../backend/types';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t } from '../i18n/i18n';
  import { isTooLong } from './device';
  import DeviceField from './DeviceField.svelte';
  import { looksLikeOne, pasted } from './invitation';
  import CheckWords from './CheckWords.svelte';

  interface Props {
    device: string;
    busy: boolean;
    /** The check words, joined by hyphens, while someone has to compare them on the other device. */
    words: string | null;
    onjoined: (joined: Joined) => void;
  }

  let { device = $bindable(), busy = $bindable(), words = $bindable(), onjoined }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const id = $props.id();
  const LOOK_MS = 500;
  const ABOUT_NAME = ['bad_name', 'name_taken'];

  let text = $state('');
  let fault = $state<{ at: 'invitation' | 'device'; message: string } | null>(null);
  let invitationField = $state<HTMLTextAreaElement>();
  let deviceField = $state<DeviceField>();

  let stopping = $state(false);

  onMount(() => {
    invitationField?.focus();
    // A click on the option moves the focus to its radio button afterwards.
    setTimeout(() => invitationField?.focus());
    const looking = setInterval(() => {
      if (busy && !stopping) void look();
    }, LOOK_MS);
    return () => clearInterval(looking);
  });

  async function look() {
    try {
      words = await connection.backend.welcome.wordsToCompare();
    } catch {
      // The library is open now, and the join request returns the result itself.
      words = null;
    }
  }

  const complete = $derived(text.trim() !== '' && device.trim() !== '' && !isTooLong(device));

  async function join(event: SubmitEvent) {
    event.preventDefault();
    if (!complete || busy) return;
    fault = null;
    const invitation = pasted(text);
    if (!looksLikeOne(invitation)) {
      void fail('invitation', t('join.wrong.beginning'));
      return;
    }
    busy = true;
    stopping = false;
    try {
      const joined = await connection.backend.welcome.joinHousehold(invitation, device.trim());
      if (joined.compared) await connection.check();
      else onjoined(joined);
    } catch (error) {
      const code = codeOf(error);
      words = null;
      busy = false;
      if (code === 'joining_stopped') await fail('invitation', null);
      else await fail(ABOUT_NAME.includes(code) ? 'device' : 'invitation', why(error));
    } finally {
      busy = false;
    }
  }

  async function stop() {
    stopping = true;
    try {
      await connection.backend.welcome.stopJoining();
    } catch (error) {
      stopping = false;
      notices.notify(t('join.failed', { reason: messageOf(error) }));
    }
  }

  function why(error: unknown): string {
    const code = codeOf(error);
    switch (code) {
      case 'bad_invitation':
      case 'invitation_refused':
      case 'joining_declined':
      case 'inviter_unreachable':
      case 'no_quorum':
      case 'bad_name':
      case 'name_taken':
        return t(`join.wrong.${code}`);
      default:
        return t('join.failed', { reason: messageOf(error) });
    }
  }

  async function fail(at: 'invitation' | 'device', message: string | null) {
    fault = message === null ? null : { at, message };
    await tick();
    (at === 'device' ? deviceField : invitationField)?.focus();
  }
</script>

{#if words}
  <div class="waiting" data-testid="join-waiting">
    <div role="status"><CheckWords {words} /></div>
    <p>{t('join.compare.differ')}</p>
    <IndefiniteProgress label={t('join.going')} />
    <button class="button" data-testid="join-stop" disabled={stopping} onclick={stop}>
      {t(stopping ? 'join.stopping' : 'join.stop')}
    </button>
  </div>
{:else}
  <form class="sheet" onsubmit={join} aria-busy={busy}>
    <label class="field">
      <span>{t('join.invitation')}</span>
      <textarea
        bind:this={invitationField}
        bind:value={text}
        class="input"
        name="invitation"
        rows="3"
        placeholder={t('join.invitation.hint')}
        maxlength="5000"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        readonly={busy}
        aria-invalid={fault?.at === 'invitation'}
        aria-describedby="{id}-invitation"
        required
        oninput={() => (fault = null)}></textarea>
    </label>
    <p class="beneath" id="{id}-invitation">
      {#if fault?.at === 'invitation'}
        <span class="fault" role="alert" data-testid="join-fault">{fault.message}</span>
      {:else}
        {t('join.invitation.how')}
      {/if}
    </p>
    <DeviceField
      bind:this={deviceField}
      bind:device
      readonly={busy}
      fault={fault?.at === 'device' ? fault.message : null}
      testid="join-fault"
    />
    <button class="button primary" type="submit" disabled={!complete || busy}>
      {busy ? t('join.going') : t('join.go')}
    </button>
    {#if busy}
      <div class="progress" role="status" data-testid="join-progress">
        <IndefiniteProgress label={t('join.going')} />
        <p>{t('join.progress')}</p>
      </div>
    {/if}
  </form>
{/if}

<style>
  textarea {
    padding: var(--space-2) var(--space-3);
    font-family: var(--font-fixed);
    font-size: 13px;
    line-height: 1.5;
    resize: none;
    overflow-wrap: anywhere;
  }

  .waiting {
    display: grid;
    justify-items: center;
    gap: var(--space-5);
    width: 100%;
  }

  .waiting p {
    max-width: 440px;
    color: var(--ink-soft);
    text-wrap: balance;
  }

  .progress {
    display: grid;
    gap: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-align: center;
  }
</style>
