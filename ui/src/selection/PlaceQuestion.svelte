<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import MapCanvas from '../map/MapCanvas.svelte';
  import Pin from '../map/Pin.svelte';
  import PlaceField from '../map/PlaceField.svelte';
  import { parsePosition, writePosition } from '../map/position';
  import type { Place } from '../map/places';
  import { rounded, toWorld, type Position } from '../map/projection';
  import { Viewport } from '../map/viewport.svelte';
  import ZoomButtons from '../map/ZoomButtons.svelte';
  import { whyUnchanged, type Subject } from './actions.svelte';
  import { sampleBounds } from './sample-bounds';

  interface Props {
    subject: Subject;
  }

  const { subject }: Props = $props();
  const { backend } = getConnection();
  const { map } = getBrowsing();
  const { actions } = getEditing();

  /** The zoom for an existing place and for typed coordinates. */
  const NEAR = 6;

  const viewport = new Viewport();
  let text = $state('');
  /** Errors are hidden while the user types. */
  let judged = $state(false);
  let begun = $state.raw<Position | null>(null);
  let unread = $state<string | null>(null);
  /** Whether the map shows an area that was found by its name, which is no position yet. */
  let showsArea = $state(false);
  let form: FormDialog;

  const parsed = $derived(text.trim() === '' ? null : parsePosition(text));
  const position = $derived(parsed && 'position' in parsed ? parsed.position : null);
  const fault = $derived(judged && parsed && 'fault' in parsed ? t(parsed.fault) : null);

  // svelte-ignore state_referenced_locally
  const only =
    subject.row?.id ?? ('ids' in subject.which && subject.count === 1 ? subject.which.ids[0] : undefined);

  onMount(() => {
    const { x, y, zoom } = map.viewport.view;
    viewport.set({ x, y, zoom: Math.max(1, zoom - 0.5) });
    void (only === undefined ? lookThere() : read(only));
  });

  /** Shows the area of several photos without a pin, because they may have different places. */
  async function lookThere() {
    // On failure, keep the view of the map page.
    const boxes = await sampleBounds(backend, subject.which).catch(() => []);
    if (boxes.length > 0 && text === '') viewport.fit(boxes, { glides: false, nearest: NEAR });
  }

  /** Shows the position of a single photo. */
  async function read(id: string) {
    try {
      const [lat, lon] = (await backend.photo(id)).position ?? [];
      if (lat === undefined || lon === undefined) return;
      begun = [lat, lon];
      if (text === '') pick(begun);
      viewport.centre(begun, NEAR);
    } catch (error) {
      unread = messageOf(error);
    }
  }

  function pick(at: Position) {
    text = writePosition(rounded(at));
    judged = false;
  }

  /**
   * Sets the pin on a place that was found by name, and zooms in for adjustments. For a country or a region, the user
   * has to choose a place in it.
   */
  function go({ position: at, zoom, bounds }: Place) {
    showsArea = bounds !== null;
    if (bounds) {
      text = '';
      viewport.fit([bounds]);
    } else {
      pick(at);
      viewport.centre(at, zoom);
    }
  }

  /** Shows the typed coordinates on the map. */
  function show() {
    judged = true;
    if (!position) return;
    const { view } = viewport;
    const { x, y } = toWorld(position);
    viewport.set({ x, y, zoom: Math.max(view.zoom, NEAR) });
  }

  async function act() {
    if (position) await actions.answer({ position: rounded(position) });
  }
</script>

<FormDialog
  bind:this={form}
  name="ask"
  testid="ask-place"
  wide
  title={t('ask.place', { count: subject.count })}
  go={t('ask.place.go')}
  going={t('bulk.changing', { count: subject.count })}
  disabled={!position}
  {act}
  why={whyUnchanged}
  onclose={() => actions.dismiss()}
  wrong={fault !== null}
>
  <p role="status">{t(showsArea && !position ? 'ask.place.spot' : 'ask.place.lead')}</p>
  {#if unread}<p class="fault" role="alert">{t('ask.place.unread', { reason: unread })}</p>{/if}
  <PlaceField testid="ask-find" floats onchoose={go} onenter={() => form.submit()} />
  <div class="world">
    <MapCanvas {viewport} label={t('ask.place.map')} onpick={pick} ondone={() => form.submit()}>
      {#if position}<Pin {position} view={viewport.view} />{/if}
      <ZoomButtons {viewport} />
    </MapCanvas>
  </div>
  <label class="field">
    <span>{t('ask.place.position')}</span>
    <input
      class="input"
      data-testid="ask-position"
      placeholder="48.8584, 2.2945"
      autocomplete="off"
      spellcheck="false"
      aria-invalid={fault !== null}
      aria-describedby="ask-hint"
      bind:value={text}
      oninput={() => (judged = false)}
      onchange={show}
    />
  </label>
  {#snippet hint()}{fault ?? t('ask.place.keys')}{/snippet}
  {#snippet other()}
    {#if begun || only === undefined}
      <button
        class="button remove"
        type="button"
        data-testid="ask-place-remove"
        onclick={() => void form.run(() => actions.answer({ position: null }))}
      >
        {t('ask.place.remove')}
      </button>
    {/if}
  {/snippet}
</FormDialog>

<style>
  p:not(.fault) {
    color: var(--ink-soft);
  }

  .world {
    position: relative;
    height: min(360px, 42vh);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }

  .remove {
    color: var(--danger);
  }
</style>
