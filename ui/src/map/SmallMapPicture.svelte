<script lang="ts">
  import { untrack } from 'svelte';
  import type { Bounds } from '../backend/types';
  import MapCanvas from './MapCanvas.svelte';
  import Pin from './Pin.svelte';
  import { fitted, type Position } from './projection';
  import { Viewport } from './viewport.svelte';

  interface Props {
    position: Position;
    area?: Bounds;
  }

  const { position, area }: Props = $props();

  /** Close enough to recognise the place, far enough to show the next towns. */
  const ZOOM = 6;

  /** The room for a pin at the edge of the area, in pixels. */
  const MARGIN = 40;

  const viewport = new Viewport();
  const width = $derived(viewport.view.width);
  const height = $derived(viewport.view.height);

  $effect(() => {
    const view = { ...untrack(() => viewport.view), width, height };
    const [place, bounds] = [position, area];
    untrack(() => (bounds ? viewport.set(fitted(view, bounds, MARGIN, ZOOM)) : viewport.centre(place, ZOOM)));
  });
</script>

<!-- Hidden from screen readers: the surrounding control has a name. -->
<div aria-hidden="true">
  <MapCanvas {viewport} label="" still>
    <Pin {position} view={viewport.view} />
  </MapCanvas>
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
</style>
