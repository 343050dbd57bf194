<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';

  const { row }: { row: Row } = $props();
  const { selection } = getBrowsing();

  const isPicked = $derived(selection.has(row.id));
</script>

<!-- Picks the photo that is enlarged. -->
<button
  class="button"
  class:primary={isPicked}
  data-testid="viewer-pick"
  aria-pressed={isPicked}
  onclick={() => selection.set([row], !isPicked)}
>
  <Icon name={isPicked ? 'check' : 'plus'} size={17} />{t(isPicked ? 'pick.picked' : 'pick.pick')}
</button>

<style>
  button {
    position: absolute;
    bottom: 72px;
    left: 50%;
    translate: -50%;
    z-index: 5;
  }
</style>
