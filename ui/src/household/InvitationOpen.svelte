<script lang="ts">
  import CopyField from '../design/CopyField.svelte';
  import { t } from '../i18n/i18n';
  import type { CreatedInvitation } from './household-state.svelte';
  import { countdown, pictureUrl } from './invitation';

  interface Props {
    made: CreatedInvitation;
    leftMs: number;
  }

  const { made, leftMs }: Props = $props();
</script>

<div class="open" data-testid="invitation-open">
  <div class="words">
    {#if made.no_network}<p class="fault" role="status">{t('invite.offline')}</p>{/if}
    <p>{t('invite.how')}</p>
    <CopyField name="invitation" label={t('invite.text')} text={made.invitation} rows={3} focused />
    <p class="small">{t('invite.secret')}</p>
  </div>
  <figure>
    <img src={pictureUrl(made.qr)} alt={t('invite.qr')} width="232" height="232" />
  </figure>
  <div class="foot">
    <p role="status">
      <span class="pulse"></span>
      {t('invite.waiting')}
    </p>
    <p data-testid="invitation-left" role="timer">
      {t('invite.left', { time: countdown(leftMs) })}
    </p>
  </div>
</div>

<style>
  .open {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-4) var(--space-5);
  }

  .words {
    display: grid;
    align-content: start;
    justify-items: start;
    gap: var(--space-3);
    text-wrap: pretty;
  }

  figure {
    margin: 0;
  }

  /* White in dark mode too: a camera needs the white border. */
  img {
    display: block;
    padding: var(--space-2);
    border-radius: var(--radius-control);
    border: 1px solid var(--line);
    background: #fff;
  }

  .small {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .foot {
    grid-column: 1 / -1;
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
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
    animation: pulse 1.4s ease-in-out infinite alternate;
  }

  @keyframes pulse {
    to {
      opacity: 0.25;
    }
  }

  @media (prefers-reduced-motion: reduce) {
    .pulse {
      animation: none;
    }
  }

  @media (max-width: 620px) {
    .open {
      grid-template-columns: 1fr;
    }

    figure {
      justify-self: center;
    }
  }
</style>
