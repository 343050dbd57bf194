<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import { texts } from '../i18n/i18n';

  const { backend } = getConnection();
  const { drag } = getBrowsing();
</script>

<!-- Visual feedback for the mouse only. Keyboard users have the same actions in the selection bar. -->
{#if drag.carried}
  {@const { count, sample } = drag.carried}
  <div class="carried" aria-hidden="true" style:translate="{drag.x + 14}px {drag.y + 14}px">
    {#each sample as row, index (row.id)}
      <img src={backend.thumbnailUrl(row.id, 256, row.adjusted)} alt="" style:rotate="{index * 5 - 4}deg" />
    {/each}
    <span>{texts.number(count)}</span>
  </div>
{/if}

<style>
  .carried {
    position: fixed;
    top: 0;
    left: 0;
    width: 76px;
    height: 76px;
    pointer-events: none;
    z-index: 80;
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border: 2px solid #fff;
    border-radius: 8px;
    object-fit: cover;
    box-shadow: var(--shadow-raised);
  }

  span {
    position: absolute;
    right: -10px;
    top: -10px;
    min-width: 26px;
    padding: 2px 8px;
    border-radius: 13px;
    background: var(--accent);
    color: var(--accent-ink);
    font-size: var(--text-small);
    font-weight: 600;
    text-align: center;
    font-variant-numeric: tabular-nums;
  }
</style>
