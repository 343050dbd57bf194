<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { InvitationOptions } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import { spoken } from './device';
  import type { CreatedInvitation } from './household-state.svelte';
  import { countdown, VALIDITIES } from './invitation';

  interface Props {
    made: CreatedInvitation;
    leftMs: number;
    /** Whether computers nearby can still ask. */
    isListed: boolean;
    busy: boolean;
    /** Replaces the invitation with a new one. */
    onrenew: (options: InvitationOptions) => Promise<void>;
  }

  const { made, leftMs, isListed, busy, onrenew }: Props = $props();

  const connection = getConnection();

  const household = $derived(spoken({ name: connection.ledger?.household ?? '' }));

  function validity(length: number): string {
    if (length < 60) return texts.unit(length, 'minute');
    return length < 24 * 60 ? texts.unit(length / 60, 'hour') : texts.unit(length / (24 * 60), 'day');
  }

  /** Afterwards the control shows what the invitation says, also if no new one was made. */
  async function chooseValidity(select: HTMLSelectElement) {
    await onrenew({ ...made.options, minutes: Number(select.value) });
    select.value = String(made.options.minutes);
  }

  async function chooseRole(box: HTMLInputElement) {
    await onrenew({ ...made.options, observer: box.checked });
    box.checked = made.options.observer;
  }
</script>

<div class="open" data-testid="invitation-open">
  {#if made.no_network}<p class="fault" role="status">{t('invite.offline')}</p>{/if}
  {#if isListed}
    <ol>
      <li>{t('invite.step.start')}</li>
      <li>{t('invite.step.door', { door: t('join.door') })}</li>
      <li>{t('invite.step.choose', { household })}</li>
    </ol>
  {:else}
    <p role="status" data-testid="invitation-unlisted">{t('invite.unlisted')}</p>
    <button
      class="button primary"
      data-testid="invite-again"
      disabled={busy}
      onclick={() => onrenew(made.options)}>{t('invite.again')}</button
    >
  {/if}
  <div class="foot">
    <p role="status"><span class="pulse"></span>{t('invite.waiting')}</p>
    <p data-testid="invitation-left" role="timer">{t('invite.left', { time: countdown(leftMs) })}</p>
  </div>
  <Fold testid="invitation-more" title={t('invite.elsewhere')}>
    <label class="field">
      <span>{t('invite.validity')}</span>
      <select
        class="input"
        name="minutes"
        value={made.options.minutes}
        onchange={(event) => chooseValidity(event.currentTarget)}
      >
        {#each VALIDITIES as length (length)}<option value={length}>{validity(length)}</option>{/each}
      </select>
    </label>
    <label class="choice">
      <input
        type="checkbox"
        name="observer"
        checked={made.options.observer}
        onchange={(event) => chooseRole(event.currentTarget)}
      />
      <span>{t('device.observe')}<small>{t('device.observe.hint')}</small></span>
    </label>
    <p>{t('invite.how', { paste: t('join.paste') })}</p>
    <CopyField name="invitation" label={t('invite.text')} text={made.invitation} rows={3} />
    <p class="small">{t('invite.secret')}</p>
  </Fold>
</div>

<style>
  .open,
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    text-wrap: pretty;
  }

  ol {
    margin: var(--space-2) 0;
    padding: 0;
    list-style: none;
    counter-reset: step;
  }

  li {
    display: flex;
    align-items: baseline;
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }

  li::before {
    flex: none;
    width: 26px;
    border-radius: 50%;
    background: var(--accent-soft);
    font-weight: 600;
    line-height: 26px;
    text-align: center;
    content: counter(step);
    counter-increment: step;
  }

  .small {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }

  .foot p {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .pulse {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--accent);
  }

  @media (prefers-reduced-motion: no-preference) {
    .pulse {
      animation: pulse 1.4s ease-in-out infinite alternate;
    }
  }

  @keyframes pulse {
    to {
      opacity: 0.25;
    }
  }
</style>
