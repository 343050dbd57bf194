<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import type { Adjustments, Row, ToneBody } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { whyUnchanged } from '../selection/actions.svelte';
  import type { Size } from '../viewer/zoom';
  import { AMOUNTS, withColours } from './colours';
  import { centred, turned, WHOLE, zoomOf, type Crop } from './crop';
  import CropFrame from './CropFrame.svelte';

  interface Props {
    row: Row;
  }

  const { row }: Props = $props();
  const { backend } = getConnection();
  const editing = getEditing();
  const { actions } = editing;

  const SHAPES = ['free', 'original', '1:1', '4:3', '3:2', '16:9', '3:4', '2:3', '9:16'] as const;
  /** Room around the photo for the handles, in pixels. */
  const MARGIN = 22;

  const acting = new AsyncAction();
  let rotate = $state(0);
  let straighten = $state(0);
  let crop = $state.raw<Crop>(WHOLE);
  let tone = $state.raw<ToneBody | null>(null);
  let channels = $state.raw<NonNullable<Adjustments['channels']> | null>(null);
  const amounts = $state({ brightness: 0, contrast: 0, warmth: 0 });
  /** The light and colour of the picture that was asked for last. */
  let requested = $state('none');
  let isLoading = $state(true);
  let chosen = $state<(typeof SHAPES)[number]>('free');
  /** The adjustments that the photo has, as JSON. Null until they are loaded. */
  let saved = $state<string | null>(null);
  /** The size of the preview without adjustments. */
  let picture = $state.raw<Size>({ width: 3, height: 2 });
  /** Whether the person is asked what becomes of their changes. */
  let asksToLeave = $state(false);
  let width = $state(0);
  let height = $state(0);

  const upright = $derived(rotate % 180 === 0 ? picture : { width: picture.height, height: picture.width });
  const scale = $derived(
    Math.max(0, Math.min((width - 2 * MARGIN) / upright.width, (height - 2 * MARGIN) / upright.height)),
  );
  const frame = $derived({ width: upright.width * scale, height: upright.height * scale });
  const shape = $derived.by(() => {
    if (chosen === 'free' || chosen === 'original') return chosen === 'free' ? null : 1;
    const [across = 1, down = 1] = chosen.split(':').map(Number);
    return (across / down) * (upright.height / upright.width);
  });
  const adjustments = $derived<Adjustments>({
    rotate,
    straighten,
    crop: [...crop],
    tone,
    channels,
    ...amounts,
  });
  const colours = $derived(withColours(adjustments));
  const isChanged = $derived(saved !== null && JSON.stringify(adjustments) !== saved);
  const isPlain = $derived(
    rotate === 0 && straighten === 0 && colours === 'none' && crop.join() === WHOLE.join(),
  );

  // The library draws one picture at a time, so that a moving slider does not pile up requests.
  $effect(() => {
    if (!isLoading && requested !== colours) [requested, isLoading] = [colours, true];
  });

  onMount(() => void act(load));

  const act = (what: () => Promise<void>) => acting.run(what, whyUnchanged);

  async function load() {
    show((await backend.photo(row.id)).adjustments ?? {});
    saved = JSON.stringify(adjustments);
    requested = colours;
  }

  function show(these: Adjustments) {
    rotate = these.rotate ?? 0;
    straighten = these.straighten ?? 0;
    crop = (these.crop as Crop | null | undefined) ?? WHOLE;
    tone = these.tone ?? null;
    channels = these.channels ?? null;
    for (const name of AMOUNTS) amounts[name] = these[name] ?? 0;
    chosen = 'free';
  }

  function turn(direction: -1 | 1) {
    rotate = (rotate + direction * 90 + 360) % 360;
    crop = turned(crop, direction);
    if (chosen.includes(':')) chosen = chosen.split(':').reverse().join(':') as typeof chosen;
    if (!SHAPES.includes(chosen)) chosen = 'free';
  }

  // Both are worked out from the original, so together they would stretch it twice.
  async function improve() {
    [tone, channels] = tone ? [null, channels] : [await backend.improvement(row.id), null];
  }

  async function restore() {
    [tone, channels] = channels ? [tone, null] : [null, await backend.restoration(row.id)];
  }

  async function save() {
    if (isChanged) {
      const done = await backend.editMany({ ids: [row.id] }, { adjustments });
      editing.undoable(t(isPlain ? 'edit.reset.done' : 'edit.saved'), done);
    }
    actions.dismiss();
  }

  /** Escape, Back and the cross do not say what becomes of the changes. A second Escape withdraws the question. */
  function onclose() {
    if (isChanged) asksToLeave = !asksToLeave;
    else actions.dismiss();
  }
</script>

<svelte:window onbeforeunload={(event) => isChanged && event.preventDefault()} />

<Dialog testid="editor" title={t('edit.title')} full {onclose}>
  <div class="room" bind:clientWidth={width} bind:clientHeight={height}>
    {#if saved !== null}
      <div class="frame" style:width="{frame.width}px" style:height="{frame.height}px">
        <div class="picture">
          <img
            src={backend.thumbnailUrl(row.id, 1080, requested)}
            alt=""
            draggable="false"
            data-testid="editor-picture"
            style:width="{picture.width * scale}px"
            style:height="{picture.height * scale}px"
            style:transform="translate(-50%, -50%) rotate({rotate + straighten}deg) scale({zoomOf(
              picture,
              straighten,
            )})"
            onerror={() => (isLoading = false)}
            onload={({ target }) => {
              isLoading = false;
              if (target instanceof HTMLImageElement)
                picture = { width: target.naturalWidth, height: target.naturalHeight };
            }}
          />
        </div>
        <CropFrame bind:crop {frame} {shape} />
      </div>
    {/if}
  </div>
  <fieldset class="tools" disabled={saved === null}>
    <div class="turns">
      <button
        class="icon-button"
        data-testid="edit-left"
        aria-label={t('command.photo.rotate.left')}
        title={t('command.photo.rotate.left')}
        onclick={() => turn(-1)}><Icon name="restore" /></button
      >
      <button
        class="icon-button"
        data-testid="edit-right"
        aria-label={t('command.photo.rotate.right')}
        title={t('command.photo.rotate.right')}
        onclick={() => turn(1)}><Icon name="rotate" /></button
      >
    </div>
    <select
      class="input"
      data-testid="edit-shape"
      aria-label={t('edit.shape')}
      bind:value={chosen}
      onchange={() => shape !== null && (crop = centred(shape))}
    >
      {#each SHAPES as name (name)}
        <option value={name}>{name === 'free' || name === 'original' ? t(`edit.shape.${name}`) : name}</option
        >
      {/each}
    </select>
    <button
      class="button"
      data-testid="edit-improve"
      aria-pressed={tone !== null}
      onclick={() => void act(improve)}
    >
      <Icon name="improve" size={18} filled={tone !== null} />{t('edit.improve')}
    </button>
    <button
      class="button"
      data-testid="edit-restore"
      aria-pressed={channels !== null}
      onclick={() => void act(restore)}>{t('edit.restore')}</button
    >
    <div class="sliders">
      <label>
        <span>{t('edit.straighten')}</span>
        <input
          type="range"
          data-testid="edit-straighten"
          min="-45"
          max="45"
          step="0.1"
          bind:value={straighten}
          ondblclick={() => (straighten = 0)}
        />
        <span class="value" aria-hidden="true">{texts.number(straighten)}°</span>
      </label>
      {#each AMOUNTS as name (name)}
        <label>
          <span>{t(`edit.${name}`)}</span>
          <input
            type="range"
            data-testid="edit-{name}"
            min="-100"
            max="100"
            bind:value={amounts[name]}
            ondblclick={() => (amounts[name] = 0)}
          />
          <span class="value" aria-hidden="true">{texts.number(amounts[name])}</span>
        </label>
      {/each}
    </div>
  </fieldset>
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  <div class="end">
    {#if asksToLeave && isChanged}
      <p class="reset question" role="alert" data-testid="edit-question">{t('edit.leave')}</p>
      <button class="button" onclick={() => (asksToLeave = false)}>{t('edit.leave.not')}</button>
    {:else}
      <button
        class="button reset"
        data-testid="edit-reset"
        disabled={isPlain}
        title={t('edit.kept')}
        onclick={() => show({})}>{t('edit.reset')}</button
      >
    {/if}
    <button class="button" data-testid="edit-cancel" onclick={() => actions.dismiss()}
      >{t(asksToLeave && isChanged ? 'edit.leave.go' : 'ask.cancel')}</button
    >
    <button
      class="button primary"
      data-testid="edit-save"
      disabled={saved === null}
      onclick={() => void act(save)}>{t('prefs.save')}</button
    >
  </div>
</Dialog>

<style>
  .room {
    position: relative;
    flex: 1;
    min-height: 120px;
    border-radius: var(--radius-control);
    background: var(--stage);
  }

  .frame {
    position: absolute;
    inset: 0;
    margin: auto;
  }

  .picture {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }

  img {
    position: absolute;
    top: 50%;
    left: 50%;
  }

  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: var(--space-2) var(--space-3);
    min-width: 0;
    margin: var(--space-3) 0 0;
    padding: 0;
    border: 0;
  }

  .turns {
    display: flex;
  }

  select {
    width: auto;
  }

  .sliders {
    display: grid;
    flex-basis: 100%;
    grid-template-columns: repeat(auto-fit, minmax(min(270px, 100%), 1fr));
    column-gap: var(--space-3);
  }

  label {
    display: grid;
    grid-template-columns: 6.5em 1fr 3.2em;
    align-items: center;
    gap: var(--space-2);
    min-width: 0;
  }

  input {
    min-width: 0;
    height: 44px;
    accent-color: var(--accent);
  }

  .value {
    font-variant-numeric: tabular-nums;
  }

  .button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  .question {
    align-self: center;
    font-weight: 600;
  }

  .reset {
    margin-inline-end: auto;
  }
</style>
