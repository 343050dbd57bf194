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
  const id = $props.id();

  const loaded = new SvelteSet<string>();
  let seen = $state(false);
  let chosen = $state<string | null>(null);
  let out = $state.raw<ReadonlySet<string>>(new Set());
  let busy = $state(false);
  let fault = $state<string | null>(null);
  /** The photo that is being compared. */
  let comparing = $state<string | null>(null);

  const photos = $derived(group.photos);
  const kept = $derived(photos.some((photo) => photo.id === chosen) ? (chosen ?? '') : (photos[0]?.id ?? ''));
  const merged = $derived(photos.filter((photo) => photo.id !== kept && !out.has(photo.id)));
  const records = $derived(photos.map((photo) => alike.records.at(photo.id)));
  const facts = $derived(photos.map((photo, index) => factsOf(photo, records[index]?.value ?? null)));
  const standing = $derived(standings(facts));

  $effect(() => {
    const wanted = photos.map((photo) => photo.id);
    if (seen && connection.online)
      for (const [index, photo] of wanted.entries())
        if (!records[index] || records[index].stale) alike.records.want(photo);
    return () => {
      for (const photo of wanted) alike.records.forgo(photo);
    };
  });

  function choose(photo: string) {
    chosen = photo;
    leaveOut(photo, false);
  }

  function leaveOut(photo: string, left: boolean) {
    const next = new Set(out);
    if (left) next.add(photo);
    else next.delete(photo);
    out = next;
  }

  async function keep() {
    if (busy || merged.length === 0) return;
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
  aria-labelledby="{id}-title"
  use:nearViewport={(now) => (seen = now)}
>
  <div class="head">
    <h3 id="{id}-title">{t('alike.group', { count: photos.length })}</h3>
    <p role="status">{t('alike.plan', { count: merged.length })}</p>
    <div class="doors">
      <button class="button" data-testid="alike-hide" title={t('alike.hide.hint')} onclick={onhide}>
        {t('alike.hide')}
      </button>
      <button
        class="button primary"
        data-testid="alike-keep"
        disabled={busy || merged.length === 0}
        onclick={keep}
      >
        {t('alike.keep')}
      </button>
    </div>
  </div>
  {#if fault}<p class="fault" role="alert" data-testid="alike-fault">{fault}</p>{/if}
  <ul role="radiogroup" aria-label={t('alike.choose')}>
    {#each photos as photo, index (photo.id)}
      {@const blurred = placeholder(photo.thumbhash)}
      {@const best = photo.id === kept}
      {@const left = out.has(photo.id)}
      <li
        role="presentation"
        class:best
        class:left
        data-testid="alike-photo"
        data-photo-id={photo.id}
        data-plan={best ? 'keep' : left ? 'leave' : 'trash'}
      >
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
        <div class="choice">
          <label class="keep">
            <input
              type="radio"
              name="{id}-keep"
              data-testid="alike-choose"
              checked={best}
              aria-label={t('alike.choose.one', { name: photo.name })}
              onchange={() => choose(photo.id)}
            />
            <span>{t('alike.best')}</span>
          </label>
          {#if !best}
            <label class="out">
              <input
                type="checkbox"
                data-testid="alike-leave"
                checked={left}
                aria-label={t('alike.leave.one', { name: photo.name })}
                onchange={(event) => leaveOut(photo.id, event.currentTarget.checked)}
              />
              <span>{t('alike.leave')}</span>
            </label>
          {/if}
        </div>
        <strong dir="auto" title={photo.name}>{photo.name}</strong>
        {#if facts[index] && standing[index]}
          <AlikeFacts facts={facts[index]} standing={standing[index]} />
        {/if}
      </li>
    {/each}
  </ul>
</div>
{#if comparing}
  <Compare
    {photos}
    {alike}
    {kept}
    first={comparing}
    title={t('alike.compare.title', { count: texts.number(photos.length) })}
    onchoose={choose}
    onclose={() => (comparing = null)}
  />
{/if}

<style>
  .group {
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    margin-bottom: var(--space-3);
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  .head p {
    flex: 1 1 160px;
    color: var(--ink-soft);
  }

  .doors {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .doors .button {
    min-width: 0;
    white-space: normal;
  }

  .fault {
    margin-bottom: var(--space-3);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(250px, 100%), 1fr));
    gap: var(--space-4);
  }

  li {
    display: grid;
    align-content: start;
    gap: 2px;
    min-width: 0;
    max-width: 560px;
  }

  .picture {
    display: grid;
    aspect-ratio: 4 / 3;
    padding: 6px;
    overflow: hidden;
    border-radius: var(--radius-control);
    border: 2px solid transparent;
    background: var(--paper-sunken);
    cursor: zoom-in;
  }

  .best .picture {
    border-color: var(--accent);
  }

  img {
    width: 100%;
    height: 100%;
    min-height: 0;
    object-fit: contain;
    background: center / contain no-repeat;
    transition: opacity var(--quick);
  }

  .left img {
    opacity: 0.45;
  }

  .choice {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    min-height: 34px;
  }

  label {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    white-space: nowrap;
  }

  label input {
    margin: 0;
    accent-color: var(--accent);
  }

  .best .keep span {
    color: var(--accent);
    font-weight: 600;
  }

  .out {
    color: var(--ink-soft);
  }

  strong {
    overflow: hidden;
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
