<script lang="ts">
  import { t } from '../i18n/i18n';
  import type { Size } from '../viewer/zoom';
  import { dragged, type Crop, type Handle } from './crop';

  interface Props {
    crop: Crop;
    /** The size of the frame in CSS pixels. */
    frame: Size;
    /** The width of the crop by its height, both as shares of the frame. Null if it is free. */
    shape: number | null;
  }

  let { crop = $bindable(), frame, shape }: Props = $props();

  const CORNERS = [
    { name: 'top.left', x: -1, y: -1 },
    { name: 'top.right', x: 1, y: -1 },
    { name: 'bottom.left', x: -1, y: 1 },
    { name: 'bottom.right', x: 1, y: 1 },
  ] as const;
  const STEPS: Record<string, [number, number]> = {
    ArrowLeft: [-0.01, 0],
    ArrowRight: [0.01, 0],
    ArrowUp: [0, -0.01],
    ArrowDown: [0, 0.01],
  };

  let held: { handle: Handle; crop: Crop; x: number; y: number } | null = null;

  const [left, top, right, bottom] = $derived(crop.map((edge) => edge * 100) as unknown as Crop);

  function onDown(event: PointerEvent, handle: Handle) {
    if (event.button === 0) held = { handle, crop, x: event.clientX, y: event.clientY };
  }

  function onMove({ clientX, clientY }: PointerEvent) {
    if (!held) return;
    crop = dragged(
      held.crop,
      held.handle,
      (clientX - held.x) / frame.width,
      (clientY - held.y) / frame.height,
      shape,
    );
  }

  function onKey(event: KeyboardEvent, handle: Handle) {
    const step = STEPS[event.key];
    if (!step) return;
    event.preventDefault();
    crop = dragged(crop, handle, ...step, shape);
  }
</script>

<svelte:window
  onpointermove={onMove}
  onpointerup={() => (held = null)}
  onpointercancel={() => (held = null)}
/>

<div class="outside">
  <button
    class="inside"
    data-testid="crop"
    aria-label={t('edit.crop.move')}
    style:left="{left}%"
    style:top="{top}%"
    style:width="{right - left}%"
    style:height="{bottom - top}%"
    onpointerdown={(event) => onDown(event, 'all')}
    onkeydown={(event) => onKey(event, 'all')}
  ></button>
</div>
{#each CORNERS as corner (corner.name)}
  <button
    class="corner"
    data-testid="crop-{corner.name.replace('.', '-')}"
    aria-label={t(`edit.crop.${corner.name}`)}
    style:left="{corner.x < 0 ? left : right}%"
    style:top="{corner.y < 0 ? top : bottom}%"
    style:cursor={corner.x === corner.y ? 'nwse-resize' : 'nesw-resize'}
    onpointerdown={(event) => onDown(event, corner)}
    onkeydown={(event) => onKey(event, corner)}
  ></button>
{/each}

<style>
  .outside {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }

  button {
    position: absolute;
    touch-action: none;
  }

  /* With lines at the thirds, which also show what is level. */
  .inside {
    --thirds:
      transparent calc(33.33% - 1px), rgb(255 255 255 / 45%) 0 33.33%, transparent 0 66.66%,
      rgb(255 255 255 / 45%) 0 calc(66.66% + 1px), transparent 0;

    border: 1px solid var(--badge-ink);
    background: linear-gradient(to right, var(--thirds)), linear-gradient(var(--thirds));
    box-shadow: 0 0 0 100vmax var(--badge);
    cursor: move;
  }

  .corner {
    width: 44px;
    height: 44px;
    border-radius: 50%;
    background: radial-gradient(var(--badge-ink) 6px, var(--accent) 7px 9px, transparent 10px);
    translate: -50% -50%;
  }
</style>
