<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Bulk } from '../backend/types';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import { placeholder } from '../timeline/placeholder';
  import type { AlikeState, Group } from './alike-state.svelte';
  import AlikeFacts from './AlikeFacts.svelte';
  import Compare from './Compare.svelte';
  import { factsOf, standings } from './facts';

  interface Props {
    group: Group;
    alike: AlikeState;
    /** Called when the group is merged. */
    onkept: (done: Bulk, merged: number) => void;
    onhide: () => void;
  }

  const { group, alike, onkept, onhide }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;

  /** Photos that are shown at first, and with each request for more. A group can have thousands. */
  const STEP = 24;

  let limit = $state(STEP);
  const loaded = new SvelteSet<string>();
  let seen = $state(false);
  /** The photos that the user has ticked. Until then, those that the library proposes to keep are. */
  let ticked = $state.raw<readonly string[] | null>(null);
  let busy = $state(false);
  let fault = $state<string | null>(null);
  /** The photo that is being compared. */
  let comparing = $state<string | null>(null);

  const photos = $derived(group.photos);
  const staying = $derived(photos.filter((photo) => (ticked ?? group.keep).includes(photo.id)));
  /** The photo that gets what people have recorded about the others. */
  const kept = $derived(staying[0]?.id);
  const merged = $derived(photos.filter((photo) => !staying.includes(photo)));
  const shown = $derived(photos.slice(0, limit));
  const records = $derived(shown.map((photo) => alike.records.at(photo.id)));
  const facts = $derived(shown.map((photo, index) => factsOf(photo, records[index]?.value ?? null)));
  const standing = $derived(standings(facts));

  $effect(() => {
    const wanted = shown.map((photo) => photo.id);
    if (seen && connection.online)
      for (const [index, photo] of wanted.entries())
        if (!records[index] || records[index].stale) alike.records.want(photo);
    return () => {
      for (const photo of wanted) alike.records.forgo(photo);
    };
  });

  function tick(photo: string, stays: boolean, instead = photo) {
    const others = staying.map(({ id }) => id).filter((id) => id !== photo && id !== instead);
    ticked = stays ? [...others, photo] : others;
  }

  async function keep() {
    if (busy || !kept || merged.length === 0) return;
    busy = true;
    fault = null;
    try {
      const others = merged.map((photo) => photo.id);
      onkept(await alike.keep(group, kept, others), others.length);
    } catch (error) {
      fault = t('actions.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }
</script>

<div
  class="group"
  role="group"
  data-testid="alike-group"
  data-count={photos.length}
  aria-label={t('alike.group', { count: photos.length })}
  use:nearViewport={(now) => (seen = now)}
>
  <ul>
    {#each shown as photo, index (photo.id)}
      {@const blurred = placeholder(photo.thumbhash)}
      {@const stays = staying.includes(photo)}
      <li class:stays data-testid="alike-photo" data-photo-id={photo.id} data-plan={stays ? 'keep' : 'trash'}>
        <button
          class="picture"
          data-testid="alike-compare"
          aria-label={t('alike.compare', { name: photo.name })}
          title={t('alike.compare', { name: photo.name })}
          onclick={() => (comparing = photo.id)}
        >
          {#if seen}
            <img
              src={backend.thumbnailUrl(photo.id, 1080, photo.adjusted)}
              alt=""
              decoding="async"
              draggable="false"
              style:background-image={blurred && !loaded.has(photo.id) ? `url("${blurred}")` : undefined}
              onload={() => loaded.add(photo.id)}
            />
          {/if}
        </button>
        <label>
          <input
            type="checkbox"
            data-testid="alike-choose"
            checked={stays}
            aria-label={t('alike.choose.one', { name: photo.name })}
            onchange={(event) => tick(photo.id, event.currentTarget.checked)}
          />
          {t('alike.best')}
        </label>
        {#if facts[index] && standing[index]}
          <AlikeFacts facts={facts[index]} standing={standing[index]} brief />
        {/if}
      </li>
    {/each}
  </ul>
  {#if fault}<p class="fault" role="alert" data-testid="alike-fault">{fault}</p>{/if}
  <div class="answers">
    {#if photos.length > limit}
      <button class="button" data-testid="alike-more-photos" onclick={() => (limit += STEP)}
        >{t('tidy.more', { count: Math.min(STEP, photos.length - limit) })}</button
      >
    {/if}
    <button class="button" data-testid="alike-hide" title={t('alike.hide.hint')} onclick={onhide}>
      {t('alike.hide')}
    </button>
    <button
      class="button primary"
      data-testid="alike-keep"
      disabled={busy || !kept || merged.length === 0}
      onclick={keep}
    >
      {t('alike.keep', { kept: staying.length, count: merged.length })}
    </button>
  </div>
</div>
{#if comparing}
  <Compare
    {photos}
    {alike}
    kept={kept ?? comparing}
    first={comparing}
    title={t('alike.compare.title', { count: texts.number(photos.length) })}
    onchoose={(photo) => tick(photo, true, kept)}
    onclose={() => (comparing = null)}
  />
{/if}

<style>
  .group {
    display: grid;
    gap: var(--space-3);
    max-width: 1180px;
    padding-bottom: var(--space-5);
    border-bottom: 1px solid var(--line);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(250px, 46%), 1fr));
    gap: var(--space-2);
  }

  li {
    position: relative;
    min-width: 0;
  }

  .picture {
    display: block;
    width: 100%;
    max-height: 50vh;
    aspect-ratio: 4 / 3;
    overflow: hidden;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    cursor: zoom-in;
  }

  .stays .picture:not(:focus-visible) {
    outline: 3px solid var(--accent);
    outline-offset: -3px;
  }

  img {
    width: 100%;
    height: 100%;
    object-fit: contain;
    background: center / contain no-repeat;
  }

  label {
    position: absolute;
    inset: var(--space-2) auto auto var(--space-2);
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
    padding: 0 var(--space-3);
    border-radius: 22px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-near);
    font-weight: 500;
    cursor: pointer;
  }

  input {
    margin: 0;
    accent-color: var(--accent);
  }

  /* A large group is longer than the screen. */
  .answers {
    position: sticky;
    /* The page has this much padding. */
    bottom: calc(-1 * var(--space-7));
    padding-block: var(--space-2);
    background: var(--paper);
    z-index: 2;
    display: flex;
    justify-content: end;
    gap: var(--space-2);
  }

  .answers .button {
    min-width: 0;
    white-space: normal;
  }
</style>
