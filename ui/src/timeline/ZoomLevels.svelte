<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { restoreFocus } from '../design/focus';
  import { t } from '../i18n/i18n';

  const LEVELS = ['years', 'months', 'days'] as const;

  const browsing = getBrowsing();
  const { navigation, zoom } = browsing;

  const current = $derived(navigation.page.name === 'years' ? 'years' : zoom.level);

  function choose(level: (typeof LEVELS)[number]) {
    if (level !== 'years') zoom.chooseLevel(level);
    browsing.show({ name: level === 'years' ? 'years' : 'photos' });
    // The button that had the focus may have left with its page.
    void restoreFocus();
  }
</script>

<!-- How far the timeline is zoomed out. It floats over the photos. -->
<div data-at-bottom role="group" aria-label={t('zoom.label')} data-keys-of-grid>
  {#each LEVELS as level (level)}
    <button data-testid="zoom-{level}" aria-pressed={level === current} onclick={() => choose(level)}>
      {t(`zoom.${level}`)}
    </button>
  {/each}
</div>

<style>
  div {
    position: absolute;
    bottom: var(--space-3);
    left: 50%;
    z-index: 3;
    display: flex;
    padding: 3px;
    border-radius: 22px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    translate: -50%;
  }

  button {
    min-height: 30px;
    padding: 0 var(--space-4);
    border-radius: 19px;
    color: var(--ink-soft);
    font-size: 13px;
    font-weight: 500;
  }

  button:hover {
    color: var(--ink);
  }

  button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--paper);
  }

  @media (pointer: coarse) {
    button {
      min-height: 38px;
    }
  }
</style>
