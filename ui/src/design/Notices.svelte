<script lang="ts">
  import { getBrowsing, getConnection, getNotices } from '../app/parts';
  import { t } from '../i18n/i18n';
  import ChangeProgress from './ChangeProgress.svelte';
  import { topmost } from './dialogs.svelte';
  import Icon from './Icon.svelte';

  const connection = getConnection();
  const notices = getNotices();
  const { viewer } = getBrowsing();
  const SIGNS = { done: 'check', warning: 'warning', asks: 'devices' } as const;

  let home: HTMLElement;
  let element: HTMLElement;

  // Move the same element into the dialog. Screen readers would not announce the initial content of a new one.
  $effect(() => (topmost() ?? home).append(element));
</script>

<div bind:this={home} class="home">
  <div
    bind:this={element}
    class="notices"
    class:within={topmost() !== null}
    class:above={viewer.slideshow !== null}
    class:beside={viewer.row !== null && viewer.info}
    role="status"
    data-testid="notices"
  >
    {#if connection.ledger?.changing}<ChangeProgress {...connection.ledger.changing} />{/if}
    {#each notices.list as notice (notice.id)}
      <div class="notice" class:grave={notice.tone === 'warning'}>
        <span class="sign" class:calm={notice.tone !== 'warning'}>
          <Icon name={notice.icon ?? SIGNS[notice.tone]} size={18} />
        </span>
        <p title={notice.text}>{notice.text}</p>
        {#if notice.action}
          {@const { label, run } = notice.action}
          <button
            class="act"
            data-testid="notice-action"
            onclick={() => {
              notices.dismiss(notice.id);
              run();
            }}>{label}</button
          >
        {/if}
        <button
          class="icon-button close"
          aria-label={t('app.close')}
          onclick={() => notices.dismiss(notice.id)}
        >
          <Icon name="close" size={16} />
        </button>
      </div>
    {/each}
  </div>
</div>

<style>
  .home {
    display: contents;
  }

  .notices {
    position: fixed;
    left: 50%;
    bottom: calc(var(--footer) + var(--bottom-bar) + var(--page-bar, 0px) + var(--space-4));
    translate: -50% 0;
    display: grid;
    gap: var(--space-2);
    /* No wider than the text, so that the import panel stays free. */
    justify-items: center;
    width: max-content;
    max-width: min(520px, calc(100vw - 32px));
    z-index: 60;
    pointer-events: none;
  }

  /* In a dialog, notices have their own row below the sheet. */
  .within {
    position: static;
    grid-row: 3;
    align-self: end;
    min-height: var(--space-5);
    translate: none;
  }

  .within:has(:global(*)) {
    margin-block: var(--space-3);
  }

  /* In a low window, show only the last notice to leave space for the dialog. */
  @media (max-height: 560px) {
    .within .notice:not(:last-child) {
      display: none;
    }
  }

  /* Leave the zoom of the timeline free. */
  :global(body:has([data-at-bottom])) .notices:not(.above) {
    bottom: calc(var(--footer) + var(--bottom-bar) + 60px);
  }

  /* Leave the slideshow's controls free. */
  .above {
    bottom: 92px;
  }

  /* Leave the tag box at the end of the photo's panel free. */
  @media (min-width: 761px) {
    .home > .beside:not(.above) {
      left: calc((100vw - var(--panel)) / 2);
      max-width: min(520px, calc(100vw - var(--panel) - 32px));
    }
  }

  .notice {
    display: grid;
    grid-template-columns: auto 1fr auto auto;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-2) var(--space-2) var(--space-2) var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    pointer-events: auto;
  }

  .sign {
    display: grid;
    color: var(--danger);
  }

  .sign.calm {
    color: var(--ink-soft);
  }

  /* Limit the height of very long names. */
  p {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 8;
    line-clamp: 8;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  .act {
    min-height: 32px;
    text-align: start;
    padding: 0 var(--space-3);
    border-radius: var(--radius-control);
    color: var(--accent);
    font-weight: 600;
  }

  .act:hover {
    background: var(--hover);
  }

  .close {
    grid-row: 1;
    grid-column: 4;
  }

  /* A notice with a question has its button below the text. */
  .grave .act {
    grid-row: 2;
    grid-column: 2;
    justify-self: start;
    margin-inline-start: calc(var(--space-3) * -1);
  }

  @media (max-width: 560px) {
    .act {
      grid-row: 2;
      grid-column: 2;
      justify-self: start;
      margin-inline-start: calc(var(--space-3) * -1);
    }
  }
</style>
