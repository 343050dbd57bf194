<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { commandOf, keyName, type CommandId } from '../commands/keymap';
  import { withKey } from '../commands/key-labels';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { trapFocus } from '../design/focus';
  import Slide from './Slide.svelte';
  import { PACES, type SlideshowState } from './slideshow-state.svelte';
  import { slideOf, type Shown } from './slides';

  interface Props {
    show: SlideshowState;
    /** Shown above the photos. */
    children?: Snippet;
  }

  const { show, children }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;

  const id = $props.id();
  let element: HTMLElement;
  /** The previous photo, and the next one that fades in above it. */
  let layers = $state.raw<readonly Shown[]>([]);
  let full = false;

  const caption = $derived(texts.taken(show.row, { dateStyle: 'long' }));

  const COMMANDS: Partial<Record<CommandId, () => void>> = {
    'slideshow.pause': () => show.toggle(),
    'slideshow.previous': () => void show.step(-1),
    'slideshow.next': () => void show.step(1),
    'slideshow.end': () => show.end(),
  };

  $effect(() => {
    const { row } = show;
    let current = true;
    void slideOf(row, backend, connection.ledger).then((slide) => {
      if (current && layers.at(-1)?.row.id !== row.id) layers = [...layers.slice(-1), slide];
    });
    return () => (current = false);
  });

  // A story that was loaded again goes on with a photo that is on the screen already.
  $effect(() => {
    const restarted = show;
    untrack(() => layers.at(-1)?.row.id === restarted.row.id && restarted.onShown(restarted.row.id));
  });

  // Preload the next photo.
  $effect(() => {
    if (!show.next) return;
    void slideOf(show.next, backend, connection.ledger).then((slide) => (new Image().src = slide.picture));
  });

  onMount(() => {
    element.focus();
    const untrap = trapFocus(element);
    // Use the whole page, so that notices are visible above the photos.
    void document.documentElement.requestFullscreen?.().then(
      () => (full = true),
      // If full screen is not allowed, use the window.
      () => undefined,
    );
    let lock: WakeLockSentinel | undefined;
    void navigator.wakeLock?.request('screen').then(
      (given) => (lock = given),
      () => undefined,
    );
    return () => {
      untrap();
      void lock?.release();
      if (document.fullscreenElement) void document.exitFullscreen();
    };
  });

  /** Escape leaves full screen without a key event. */
  function onFullscreen() {
    if (full && !document.fullscreenElement && !document.querySelector('dialog[open]')) show.end();
  }

  function onKey(event: KeyboardEvent) {
    if (event.isComposing || event.repeat || document.querySelector('dialog[open]')) return;
    show.stir();
    const { target } = event;
    const name = keyName(event);
    // A focused control handles its own keys.
    const own =
      target instanceof HTMLInputElement ||
      (target instanceof HTMLButtonElement && target.matches(':focus-visible') && name === 'Space');
    const command = commandOf(name, ['slideshow']);
    if (!command || (own && command !== 'slideshow.end')) return;
    event.preventDefault();
    COMMANDS[command]?.();
  }
</script>

<svelte:window onkeydown={onKey} />
<svelte:document onfullscreenchange={onFullscreen} />

{#snippet tool(command: CommandId, label: string, testid: string)}
  <button
    class="icon-button"
    data-testid={testid}
    aria-label={label}
    title={withKey(label, command)}
    onclick={COMMANDS[command]}
  >
    {#if command === 'slideshow.previous'}<Icon name="back" size={22} />
    {:else if command === 'slideshow.next'}<Icon name="forward" size={22} />
    {:else if command === 'slideshow.end'}<Icon name="close" size={22} />
    {:else}<Icon name={show.playing ? 'pause' : 'play'} size={22} />{/if}
  </button>
{/snippet}

<!-- The mouse and every key show the controls again. -->
<div
  bind:this={element}
  class="show"
  class:still={show.still}
  role="dialog"
  aria-modal="true"
  aria-label={t('slideshow.label')}
  tabindex="-1"
  data-testid="slideshow"
  data-photo-id={show.row.id}
  data-playing={show.playing}
  onpointermove={() => show.stir()}
  onpointerdown={() => show.stir()}
>
  {#each layers as slide (slide.row.id)}
    <Slide {slide} {show} current={slide.row.id === show.row.id} />
  {/each}
  {@render children?.()}
  <p class="caption">{caption}</p>
  <div class="controls" role="toolbar" aria-label={t('slideshow.controls')}>
    {@render tool('slideshow.previous', t('viewer.previous'), 'slideshow-previous')}
    {@render tool(
      'slideshow.pause',
      t(show.playing ? 'slideshow.pause' : 'slideshow.play'),
      'slideshow-pause',
    )}
    {@render tool('slideshow.next', t('viewer.next'), 'slideshow-next')}
    <div class="paces" role="radiogroup" aria-label={t('slideshow.pace')}>
      {#each PACES as pace (pace)}
        <label class:chosen={show.pace === pace} title={t('time.seconds', { count: pace })}>
          <input
            type="radio"
            name={id}
            value={pace}
            checked={show.pace === pace}
            aria-label={t('time.seconds', { count: pace })}
            data-testid="slideshow-pace-{pace}"
            onchange={() => show.setPace(pace)}
          />
          {t('slideshow.seconds', { count: pace })}
        </label>
      {/each}
    </div>
    {@render tool('slideshow.end', t('command.slideshow.end'), 'slideshow-end')}
  </div>
</div>

<style>
  /* Always dark, in light mode too. */
  .show {
    position: fixed;
    inset: 0;
    overflow: hidden;
    background: #000;
    color: var(--badge-ink);
    user-select: none;
    z-index: 55;
  }

  .show:focus-visible {
    outline: none;
  }

  .still {
    cursor: none;
  }

  .controls,
  .caption {
    position: absolute;
    left: 50%;
    translate: -50% 0;
    border-radius: var(--radius-card);
    background: var(--badge-strong);
    transition: opacity var(--calm);
    z-index: 1;
  }

  .caption {
    top: var(--space-4);
    padding: var(--space-1) var(--space-4);
    white-space: nowrap;
  }

  .controls {
    bottom: var(--space-5);
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding: var(--space-1) var(--space-2);
  }

  .still > .caption,
  .still > .controls:not(:focus-within:has(:focus-visible)) {
    opacity: 0;
  }

  .controls .icon-button {
    color: inherit;
  }

  .controls .icon-button:hover,
  label:hover {
    background: rgb(255 255 255 / 16%);
  }

  .paces {
    display: flex;
    margin: 0 var(--space-2);
    padding: 0 var(--space-2);
    border-inline: 1px solid rgb(255 255 255 / 24%);
  }

  label {
    position: relative;
    display: grid;
    place-items: center;
    min-width: 40px;
    height: 32px;
    border-radius: var(--radius-control);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }

  label.chosen {
    background: rgb(255 255 255 / 24%);
    font-weight: 600;
  }

  label:has(:focus-visible) {
    outline: 2px solid currentColor;
  }

  .controls :global(:focus-visible) {
    outline-color: currentColor;
  }

  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
  }
</style>
