<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getBrowsing, getConnection, getEditing, getNotices } from '../app/parts';
  import { commandOf, isTyping, keyName, type CommandId } from '../commands/keymap';
  import { withKey } from '../commands/key-labels';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { trapFocus } from '../design/focus';
  import InfoPanel from './InfoPanel.svelte';
  import { ScreenPictures } from './screen';
  import PickButton from '../selection/PickButton.svelte';
  import Slideshow from './Slideshow.svelte';
  import Stage from './Stage.svelte';
  import Toolbar from './Toolbar.svelte';

  const connection = getConnection();
  const { backend, may } = connection;
  const notices = getNotices();
  const browsing = getBrowsing();
  const { viewer, selection } = browsing;
  const { actions } = getEditing();

  /** Commands that repeat while their key is held. */
  const REPEATED: readonly CommandId[] = [
    'viewer.previous',
    'viewer.next',
    'viewer.zoom.in',
    'viewer.zoom.out',
  ];
  const ZOOM_STEP = 1.5;

  const screens = new ScreenPictures(backend);
  let dialog: HTMLElement;
  let stage = $state<Stage>();
  /** The photo whose tag field should get the focus once it exists. */
  let tagging = $state<string | null>(null);

  const row = $derived(viewer.row);

  onMount(() => trapFocus(dialog));

  // Takes the focus when it opens and after a slideshow.
  $effect(() => {
    if (!viewer.slideshow) dialog.focus();
  });

  // Preload the previews of the neighbours, so that the arrow keys show them at once.
  $effect(() => {
    for (const near of [viewer.next, viewer.previous]) {
      if (near && near.kind !== 'file') new Image().src = backend.thumbnailUrl(near.id, 1080, near.adjusted);
    }
  });

  const COMMANDS: Partial<Record<CommandId, () => void>> = {
    'viewer.close': () => viewer.close(),
    'viewer.previous': () => viewer.step(-1),
    'viewer.next': () => viewer.step(1),
    'viewer.info': () => viewer.toggleInfo(),
    'viewer.zoom.in': () => stage?.zoomBy(ZOOM_STEP),
    'viewer.zoom.out': () => stage?.zoomBy(1 / ZOOM_STEP),
    'viewer.zoom.fit': () => stage?.reset(),
    'viewer.slideshow': () => viewer.startSlideshow(),
    'photo.tag': focusTags,
    'photo.favorite': () => void mark((record) => record.setFavorite(!record.favorite)),
  };

  /** Whether the caller may send the request in which a command ends. */
  function allows(command: CommandId): boolean {
    if (command === 'photo.export' && connection.isAway) return false;
    if (!command.startsWith('photo.') || command === 'photo.share' || command === 'photo.export') return true;
    if (command === 'photo.trash' && browsing.inTrash) return may('POST /api/v1/purge');
    return may(command.startsWith('photo.rotate.') ? 'POST /api/v1/rotate' : 'POST /api/v1/edits');
  }

  function run(command: CommandId) {
    if (!allows(command)) return;
    const own = COMMANDS[command];
    if (own) own();
    else if (command.startsWith('photo.rate.'))
      void mark((record) => record.setRating(Number(command.slice(-1))));
    else actions.run(command);
  }

  /** Updates the display at once. If that fails and the panel is closed, a notice shows the reason. */
  async function mark(change: (record: NonNullable<typeof viewer.record>) => Promise<void>) {
    const { record } = viewer;
    if (!record) return;
    await change(record);
    if (record.markFault && (!viewer.info || viewer.record !== record)) notices.notify(record.markFault);
  }

  /** Handles keys regardless of the focus, which may be lost after a photo changed. */
  function onKey(event: KeyboardEvent) {
    if (event.defaultPrevented || event.isComposing || viewer.slideshow) return;
    if (document.querySelector('dialog[open]')) return;
    if (isTyping(event.target)) {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      dialog.focus();
      return;
    }
    const command = commandOf(keyName(event), ['viewer', 'photo']);
    if (!command || (event.repeat && !REPEATED.includes(command))) return;
    event.preventDefault();
    run(command);
  }

  function focusTags() {
    if (!viewer.info) viewer.toggleInfo();
    tagging = row?.id ?? null;
  }

  // The tag field appears with the record, which may take a while.
  $effect(() => {
    if (tagging === null || !viewer.record?.photo) return;
    if (tagging === viewer.record.id)
      void tick().then(() => dialog.querySelector<HTMLElement>('[data-testid="tag-input"]')?.focus());
    tagging = null;
  });
</script>

<svelte:window onkeydown={onKey} />

<div
  bind:this={dialog}
  class="viewer dark"
  class:informed={viewer.info}
  class:offline={!connection.canRead}
  data-testid="viewer"
  data-photo-id={row?.id}
  role="dialog"
  aria-modal="true"
  aria-label={t('viewer.label')}
  tabindex="-1"
  inert={viewer.slideshow !== null}
>
  <Toolbar {allows} {run} />
  {#if row && viewer.record && viewer.original}
    {#key `${row.id} ${row.adjusted}`}
      <Stage {screens} bind:this={stage} {row} record={viewer.record} original={viewer.original} />
    {/key}
    <button
      class="arrow previous"
      data-testid="viewer-previous"
      aria-label={t('viewer.previous')}
      title={withKey(t('viewer.previous'), 'viewer.previous')}
      disabled={!viewer.previous}
      onclick={() => viewer.step(-1)}><Icon name="back" size={26} /></button
    >
    <button
      class="arrow next"
      data-testid="viewer-next"
      aria-label={t('viewer.next')}
      title={withKey(t('viewer.next'), 'viewer.next')}
      disabled={!viewer.next}
      onclick={() => viewer.step(1)}><Icon name="forward" size={26} /></button
    >
    {#if selection.isPicking}<PickButton {row} />{/if}
    {#if viewer.info}
      {#key row.id}
        <InfoPanel record={viewer.record} />
      {/key}
    {/if}
  {/if}
</div>
{#if viewer.slideshow}
  <Slideshow show={viewer.slideshow} />
{/if}

<style>
  .viewer {
    position: fixed;
    inset: 0;
    display: grid;
    grid-template: 'bar' 56px 'stage' minmax(0, 1fr) / minmax(0, 1fr);
    /* A phone has the tools there. */
    padding-bottom: var(--bottom-bar);
    background: var(--stage);
    animation: appear var(--quick);
    z-index: 40;
  }

  /* Above the offline message. */
  .viewer.offline {
    bottom: var(--footer);
  }

  .viewer.informed {
    grid-template: 'bar bar' 56px 'stage panel' minmax(0, 1fr) / minmax(0, 1fr) var(--panel);
  }

  /* In a narrow window, the photo is above the panel. */
  @media (max-width: 760px) {
    .viewer.informed {
      grid-template: 'bar' 56px 'stage' minmax(0, 5fr) 'panel' minmax(0, 4fr) / minmax(0, 1fr);
    }
  }

  .viewer:focus-visible {
    outline: none;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }

  .arrow {
    grid-area: stage;
    align-self: center;
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    margin: 0 var(--space-4);
    border-radius: 50%;
    background: color-mix(in srgb, var(--paper) 78%, transparent);
    color: var(--ink);
    opacity: 0;
    transition: opacity var(--calm);
    z-index: 1;
  }

  .previous {
    justify-self: start;
  }

  .next {
    justify-self: end;
  }

  .viewer:hover .arrow:not(:disabled),
  .arrow:focus-visible {
    opacity: 0.85;
  }

  /* Fingers swipe. */
  @media (pointer: coarse) {
    .arrow:not(:focus-visible) {
      pointer-events: none;
    }

    .viewer:hover .arrow:not(:disabled, :focus-visible) {
      opacity: 0;
    }
  }

  .viewer .arrow:hover:not(:disabled) {
    opacity: 1;
  }
</style>
