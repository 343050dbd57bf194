<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { OwnPlaceBody } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import MapCanvas from '../map/MapCanvas.svelte';
  import Pin from '../map/Pin.svelte';
  import PlaceField from '../map/PlaceField.svelte';
  import type { Place } from '../map/places';
  import { onScreen, rounded, toWorld, type Position } from '../map/projection';
  import { metresPerPixel } from '../map/surroundings';
  import { Viewport } from '../map/viewport.svelte';
  import ZoomButtons from '../map/ZoomButtons.svelte';

  interface Props {
    /** The place to change. */
    place?: OwnPlaceBody | undefined;
    /** A new place begins at this position, or else at the newest photo that the query finds. */
    at?: number[] | undefined;
    query?: string | undefined;
    onclose: () => void;
  }

  const { place, at: start, query = 'has:gps', onclose }: Props = $props();
  const { backend } = getConnection();
  const editing = getEditing();

  const RADII = [50, 100, 200, 500, 1000, 2000, 5000, 10_000, 25_000];
  const ZOOM = 13;

  // The dialog is created again for each place.
  // svelte-ignore state_referenced_locally
  const before = place;
  const viewport = new Viewport();
  let name = $state(before?.name ?? '');
  let radius = $state(before?.radius_m ?? 200);
  let position = $state.raw<Position | null>(null);
  /** The number of photos in the circle. */
  let count = $state<number | null>(null);
  let form: FormDialog;

  const radii = $derived([...new Set([...RADII, radius])].sort((a, b) => a - b));
  const pixels = $derived(radius / metresPerPixel(viewport.view));

  onMount(async () => {
    const [lat, lon] = before?.position ?? start ?? (await newestPosition().catch(() => null)) ?? [];
    if (lat !== undefined && lon !== undefined && !position) centre([lat, lon]);
  });

  $effect(() => {
    if (!position) return;
    const asking = new AbortController();
    backend.search(`near:${position.join()},${radius}m`, { limit: 1, signal: asking.signal }).then(
      ({ total }) => (count = total),
      () => (count = null),
    );
    return () => asking.abort();
  });

  async function newestPosition() {
    const [newest] = (await backend.search(query, { limit: 1 })).photos;
    return newest && (await backend.photo(newest.id)).position;
  }

  function centre(at: Position) {
    position = rounded(at);
    viewport.centre(at, ZOOM);
  }

  function go({ position: at, bounds }: Place) {
    if (bounds) viewport.fit([bounds]);
    else centre(at);
  }

  async function act() {
    if (!position) return;
    const done = await backend.savePlace({ name, position: [...position], radius_m: radius }, before?.name);
    editing.undoable(t('places.saved', { name: texts.isolated(name.trim()) }), done);
  }

  async function remove(old: string) {
    editing.undoable(t('places.removed', { name: texts.isolated(old) }), await backend.removePlace(old));
  }
</script>

<FormDialog
  bind:this={form}
  name="own-place"
  wide
  title={before ? t('places.change', { name: texts.isolated(before.name) }) : t('places.name')}
  go={t('ask.place.go')}
  disabled={!position || name.trim() === ''}
  {act}
  why={(error) => t('places.unsaved', { reason: messageOf(error) })}
  {onclose}
>
  <div class="fields">
    <label class="field">
      <span>{t('saved.name')}</span>
      <input
        class="input"
        data-testid="own-place-name"
        placeholder={t('places.example')}
        maxlength="100"
        autocomplete="off"
        dir="auto"
        bind:value={name}
      />
    </label>
    <label class="field">
      <span>{t('places.radius')}</span>
      <select
        class="input"
        data-testid="own-place-radius"
        aria-describedby="own-place-hint"
        bind:value={radius}
      >
        {#each radii as metres (metres)}
          <option value={metres}>{metres < 1000 ? `${metres} m` : `${texts.number(metres / 1000)} km`}</option
          >
        {/each}
      </select>
    </label>
  </div>
  <PlaceField testid="own-place-find" floats onchoose={go} />
  <div class="world">
    <MapCanvas
      {viewport}
      label={t('ask.place.map')}
      onpick={(at) => (position = rounded(at))}
      ondone={() => form.submit()}
    >
      {#if position}
        <svg aria-hidden="true">
          {#each onScreen(viewport.view, toWorld(position), pixels) as { x, y }, copy (copy)}
            <circle cx={x} cy={y} r={pixels} />
          {/each}
        </svg>
        <Pin {position} view={viewport.view} />
      {/if}
      <ZoomButtons {viewport} />
    </MapCanvas>
  </div>
  {#snippet hint()}
    {t('places.pick')}
    {#if count !== null}{t('places.count', { count })}{/if}
  {/snippet}
  {#snippet other()}
    {#if before}
      <button
        class="button"
        type="button"
        data-testid="own-place-remove"
        onclick={() => void form.run(() => remove(before.name))}>{t('places.remove')}</button
      >
    {/if}
  {/snippet}
</FormDialog>

<style>
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-3);
  }

  input {
    width: 100%;
  }

  .world {
    position: relative;
    height: min(360px, 38vh);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }

  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    fill: color-mix(in srgb, var(--accent) 15%, transparent);
    stroke: var(--accent);
    stroke-width: 2;
    pointer-events: none;
  }
</style>
