<script lang="ts">
  import { getConnection, getImports } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { otherApps } from './other-apps';

  const connection = getConnection();
  const imports = getImports();
</script>

<div class="empty" data-testid="empty-library">
  <div class="target">
    <svg viewBox="0 0 220 150" width="220" height="150" aria-hidden="true">
      <g class="left">
        <rect x="26" y="34" width="92" height="74" rx="9" />
        <path d="M34 98l24-26 18 18 11-10 23 20" />
        <circle cx="94" cy="56" r="7" />
      </g>
      <g class="right">
        <rect x="104" y="30" width="86" height="86" rx="9" />
        <path d="M112 104c16-22 28-10 40-22 10-10 20-8 30 4" />
        <circle cx="132" cy="56" r="9" />
      </g>
      <g class="front">
        <rect x="66" y="50" width="88" height="70" rx="9" />
        <path d="M74 108l20-22 14 14 14-16 24 22" />
        <circle cx="90" cy="70" r="7" />
      </g>
    </svg>
    {#if connection.ledger?.proving}
      <h2>{t('empty.catching_up')}</h2>
      <p>{t('empty.catching_up.lead')}</p>
    {:else if connection.may('POST /api/v1/files')}
      <h2>{t('empty.title')}</h2>
      <p>{t('empty.lead', { household: connection.ledger?.household ?? t('app.name') })}</p>
      <div class="doors">
        <button
          class="button primary"
          data-testid="choose-folder"
          onclick={() => void imports.chooseFolder()}
        >
          <Icon name="folder" size={18} />
          {t('empty.folder')}
        </button>
        <button class="button" data-testid="choose-files" onclick={() => void imports.chooseFiles()}
          >{t('empty.files')}</button
        >
      </div>
      <div class="doors apps">
        {#each otherApps(connection.backend, imports) as { label, hint, testid, choose } (testid)}
          <button data-testid="empty-{testid}" title={hint} onclick={choose}>{label}</button>
        {/each}
      </div>
    {:else}
      <h2>{t('import.nothing.yet')}</h2>
    {/if}
  </div>
</div>

<style>
  .empty {
    position: absolute;
    inset: 0;
    display: grid;
    padding: var(--space-5);
  }

  .target {
    display: grid;
    align-content: center;
    justify-items: center;
    padding: var(--space-5);
    border-radius: 24px;
    border: 2px dashed var(--line-strong);
    background: radial-gradient(
      60% 60% at 50% 45%,
      color-mix(in srgb, var(--accent-soft) 70%, transparent),
      transparent
    );
    text-align: center;
  }

  h2 {
    margin-top: var(--space-5);
    font-size: var(--text-display);
    font-weight: 600;
    letter-spacing: -0.02em;
  }

  p {
    max-width: 460px;
    margin: var(--space-2) 0 var(--space-5);
    color: var(--ink-soft);
    font-size: var(--text-large);
    text-wrap: balance;
  }

  .doors {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--space-3);
  }

  .button {
    min-height: 42px;
    padding: 0 var(--space-5);
  }

  svg :is(rect, path, circle) {
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .target > svg rect {
    fill: var(--paper-raised);
    stroke: var(--line-strong);
  }

  .target > svg path {
    fill: none;
    stroke: var(--ink-faint);
  }

  .target > svg circle {
    fill: var(--accent);
    opacity: 0.75;
  }

  g {
    transform-box: fill-box;
    transform-origin: center;
  }

  .left {
    rotate: -9deg;
  }

  .right {
    rotate: 7deg;
  }

  .apps button {
    min-height: 32px;
    padding: 0 var(--space-2);
    color: var(--ink-soft);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
