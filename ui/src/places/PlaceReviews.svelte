<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { PlaceReview } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';

  const connection = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();

  let reviews = $state.raw<readonly PlaceReview[]>([]);
  /** The running request and those that have been asked for since. One more request serves them all. */
  let wanted = 0;

  onMount(() => {
    void load();
    // A change of an own place names no photos.
    return connection.listen((event) => void (event.type === 'photos' && !event.ids && load()));
  });

  async function load() {
    if (++wanted > 1) return;
    try {
      reviews = await connection.backend.placeReviews();
    } catch (error) {
      connection.trouble(error);
    }
    const isOutdated = wanted > 1;
    wanted = 0;
    if (isOutdated) await load();
  }

  function agree(album: string) {
    editing.attempt(async () => {
      // Somebody may have changed the search since it was listed.
      const search = (await connection.backend.placeReviews()).find(({ name }) => name === album)?.search;
      if (search) await editing.organise.arrange(album, { search });
      await load();
    });
  }
</script>

<!-- The smart albums that may have other photos since names of places have changed. -->
{#if reviews.length > 0 && connection.may('PATCH /api/v1/albums/{name}/settings')}
  <ul data-testid="place-reviews">
    {#each reviews as { name, waiting } (name)}
      <li>
        <p>
          {t('places.review', { name: texts.isolated(shownName(name)) })}
          {#if waiting > 0}{t('held.unshared', { count: waiting })}.{/if}
        </p>
        <button class="button" onclick={() => browsing.show({ name: 'album', label: name })}
          >{t('places.review.open')}</button
        >
        <button class="button" data-testid="place-review-agree" onclick={() => agree(name)}>
          {t('places.review.fine')}
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    flex: none;
    max-height: 30vh;
    margin: 0;
    padding: 0;
    overflow-y: auto;
    background: var(--accent-soft);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
  }

  p {
    flex: 1 1 300px;
    overflow-wrap: anywhere;
  }
</style>
