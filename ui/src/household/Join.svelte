<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { Joined } from '../backend/types';
  import type { Inviter } from '../backend/welcome';
  import { ClickGuard } from '../design/click-guard.svelte';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import { isTooLong } from './device';
  import DeviceField from './DeviceField.svelte';
  import { looksLikeOne, pasted } from './invitation';
  import CheckWords from './CheckWords.svelte';
  import Nearby from './Nearby.svelte';

  interface Props {
    device: string;
    busy: boolean;
    /** The check words, joined by hyphens, while someone has to compare them. */
    words: string | null;
    onjoined: (joined: Joined) => void;
  }

  let { device = $bindable(), busy = $bindable(), words = $bindable(), onjoined }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const id = $props.id();
  const LOOK_MS = 500;
  const ABOUT_NAME = ['bad_name', 'name_taken'];

  type Part = 'nearby' | 'invitation' | 'device';

  let text = $state('');
  let pasting = $state(false);
  let fault = $state<{ at: Part; message: string } | null>(null);
  let invitationField = $state<HTMLTextAreaElement>();
  let deviceField = $state<DeviceField>();

  let stopping = $state(false);
  /** Whether the words have to be confirmed here too. */
  let asks = $state(false);
  /** The words that were confirmed here. An answer from before that may still ask for them. */
  let confirmed = $state<string | null>(null);
  const steady = new ClickGuard();

  const isNamed = $derived(device.trim() !== '' && !isTooLong(device));

  onMount(() => {
    const looking = setInterval(() => {
      if (busy && !stopping) void look();
    }, LOOK_MS);
    return () => clearInterval(looking);
  });

  async function look() {
    // This fails once the library is open, and the join request returns the result itself.
    const joining = await connection.backend.welcome.joining().catch(() => null);
    if (!busy) return;
    if (joining?.check_words && joining.check_words !== words) steady.moved();
    [words, asks] = [joining?.check_words ?? null, joining?.to_confirm ?? false];
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (text.trim() === '' || !isNamed || busy) return;
    const invitation = pasted(text);
    if (looksLikeOne(invitation)) void join({ invitation });
    else void fail('invitation', t('join.wrong.beginning'));
  }

  async function join(inviter: Inviter) {
    const at = 'nearby' in inviter ? 'nearby' : 'invitation';
    [busy, stopping, fault, confirmed] = [true, false, null, null];
    try {
      const joined = await connection.backend.welcome.joinHousehold(inviter, device.trim());
      if (joined.compared) await connection.check();
      else onjoined(joined);
    } catch (error) {
      const code = codeOf(error);
      words = null;
      busy = false;
      if (code === 'joining_stopped') await fail(at, null);
      else await fail(ABOUT_NAME.includes(code) ? 'device' : at, why(error));
    } finally {
      busy = false;
    }
  }

  async function confirm(shown: string) {
    confirmed = shown;
    try {
      await connection.backend.welcome.confirmWords(shown);
    } catch (error) {
      confirmed = null;
      notices.notify(t('join.failed', { reason: messageOf(error) }));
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
    return texts.errorIn(['join', 'name'], codeOf(error)) ?? t('join.failed', { reason: messageOf(error) });
  }

  async function fail(at: Part, message: string | null) {
    fault = message === null ? null : { at, message };
    if (at === 'invitation') pasting = true;
    await tick();
    (at === 'invitation' ? invitationField : deviceField)?.focus();
  }
</script>

{#if words}
  {@const shown = words}
  <div class="waiting" data-testid="join-waiting">
    <div role="status"><CheckWords {words} /></div>
    {#if asks && confirmed !== words}
      <div class="answers">
        <button class="button" data-testid="join-stop" disabled={stopping || steady.moving} onclick={stop}>
          {t('joined.differ')}
        </button>
        <button
          class="button primary"
          data-testid="join-same"
          disabled={stopping || steady.moving}
          onclick={() => confirm(shown)}
        >
          {t('joined.same')}
        </button>
      </div>
    {:else}
      <p role="status" data-testid="join-there">{t('join.compare.there')}</p>
      <IndefiniteProgress label={t('join.going')} />
      <button class="button" data-testid="join-stop" disabled={stopping} onclick={stop}>
        {t(stopping ? 'join.stopping' : 'join.stop')}
      </button>
    {/if}
    <p class="small">{t('join.compare.differ')}</p>
  </div>
{:else}
  <form class="sheet" novalidate {onsubmit} aria-busy={busy}>
    <DeviceField
      bind:this={deviceField}
      bind:device
      readonly={busy}
      fault={fault?.at === 'device' ? fault.message : null}
      testid="join-fault"
    />
    {#if fault?.at === 'nearby'}<p class="fault" role="alert" data-testid="join-fault">
        {fault.message}
      </p>{/if}
    {#if !busy}<Nearby disabled={!isNamed} onchoose={(nearby) => void join({ nearby })} />{/if}
    <Fold testid="join-paste" title={t('join.paste')} bind:open={pasting}>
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
          oninput={() => (fault = null)}></textarea>
      </label>
      <p class="beneath" id="{id}-invitation">
        {#if fault?.at === 'invitation'}
          <span class="fault" role="alert" data-testid="join-fault">{fault.message}</span>
        {:else}
          {t('join.invitation.how')}
        {/if}
      </p>
      <button class="button primary" type="submit" disabled={text.trim() === '' || !isNamed || busy}>
        {busy ? t('join.going') : t('join.go')}
      </button>
    </Fold>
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

  .answers {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--space-2);
  }

  .small {
    font-size: var(--text-small);
  }

  .progress {
    display: grid;
    gap: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-align: center;
  }
</style>
