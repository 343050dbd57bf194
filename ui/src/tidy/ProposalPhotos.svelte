<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { messageOf } from '../backend/backend';
  import type { CardName, ProposedPhoto } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import { periodName } from '../timeline/period';
  import Thumbnail from '../design/Thumbnail.svelte';

  interface Props {
    title: string;
    photos: readonly ProposedPhoto[];
    /** The text of the button that calls `act`. */
    go: string;
    /** Set if it asks for the name of the album. */
    nameLabel: string | undefined;
    card: CardName;
    /** Gets the ticked photos, the others, and the name that was typed. */
    act: (chosen: string[], except: string[], name: string) => Promise<void>;
    onclose: () => void;
    /** Further fields. */
    children: Snippet;
  }

  const { title, photos, go, nameLabel, card, act, onclose, children }: Props = $props();

  /** Photos that are shown at first, and with each request for more. */
  const STEP = 120;

  const except = new SvelteSet<string>();
  let limit = $state(STEP);
  let name = $state('');

  /** What the two photos of a pair are called. */
  const pair = $derived.by(() => {
    if (card === 'twins') return [t('tidy.later'), t('tidy.earlier')];
    return [t(card === 'stacks' ? 'tidy.shot' : 'tidy.copy'), t('tidy.kept')];
  });
  const chosen = $derived(photos.map(({ id }) => id).filter((id) => !except.has(id)));
</script>

<FormDialog
  name="proposed"
  testid="proposed"
  {title}
  wide
  {go}
  disabled={chosen.length === 0}
  act={() => act(chosen, [...except], name.trim())}
  why={messageOf}
  {onclose}
>
  {#if nameLabel}
    <label class="field">
      <span>{nameLabel}</span>
      <input
        bind:value={name}
        class="input"
        data-testid="proposed-name"
        placeholder={title}
        maxlength="100"
        autocomplete="off"
        dir="auto"
      />
    </label>
  {/if}
  {@render children()}
  <p>{t('tidy.look.hint')}</p>
  <ul class:pairs={photos[0]?.keep}>
    {#each photos.slice(0, limit) as { id, keep, taken_at }, index (id)}
      <li>
        <label>
          <Thumbnail {id} />
          <input
            type="checkbox"
            aria-label={t('tidy.photo', { number: index + 1 })}
            checked={!except.has(id)}
            onchange={() => except.delete(id) || except.add(id)}
          />
          {keep ? pair[0] : periodName(taken_at ?? '', 'short')}
        </label>
        {#if keep}<div><Thumbnail id={keep} />{pair[1]}</div>{/if}
      </li>
    {/each}
  </ul>
  {#if photos.length > limit}
    <button type="button" class="button" onclick={() => (limit += STEP)}
      >{t('tidy.more', { count: Math.min(STEP, photos.length - limit) })}</button
    >
  {/if}
</FormDialog>

<style>
  ul {
    --fit: contain;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(120px, 1fr));
    gap: var(--space-2);
    max-height: 55vh;
    overflow-y: auto;
    font-size: var(--text-small);
  }

  /* A copy beside the photo that stays. */
  .pairs {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 260px), 1fr));
    gap: var(--space-4);
  }

  .pairs li {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 2px;
  }

  li label {
    position: relative;
    display: block;
  }

  li input {
    position: absolute;
    top: var(--space-1);
    left: var(--space-1);
    width: 24px;
    height: 24px;
    accent-color: var(--accent);
  }
</style>
