<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import type { FaceGroup } from '../backend/types';
  import { t } from '../i18n/i18n';
  import { addressOf, type PersonPage } from '../navigation/pages';
  import AddName from './AddName.svelte';
  import Face from './Face.svelte';
  import { titleOf } from './faces';
  import Selectable from './Selectable.svelte';

  interface Props {
    group: FaceGroup;
    selected: boolean;
    /** While anything is selected, a click selects instead of opening. */
    selecting: boolean;
    ontoggle: () => void;
    onname: (name: string) => Promise<unknown>;
    ontyping: (typing: boolean) => void;
  }

  const { group, selected, selecting, ontoggle, onname, ontyping }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();

  const page = $derived<PersonPage>({ name: 'person', group: group.id });
  const mayDecide = $derived(may('POST /api/v1/face-decisions'));
  const photos = $derived(t('app.photos', { count: group.photos }));
  const label = $derived(t('people.card', { name: titleOf(group), photos }));

  function onClick(event: MouseEvent) {
    if (!selecting) return browsing.follow(event, page);
    event.preventDefault();
    ontoggle();
  }
</script>

<li data-testid="group-card" data-group={group.id} data-photos={group.photos}>
  <Selectable label={t('people.select', { name: label })} {selected} {selecting} {ontoggle}>
    <a href={addressOf(page)} draggable="false" onclick={onClick}>
      <Face face={group.cover} />
      <strong class:visually-hidden={!group.name} dir="auto" title={group.name}>{titleOf(group)}</strong>
      <small>{photos}</small>
      {#if group.name && group.suggestions > 0 && mayDecide}
        <small class="check">{t('people.to.check', { count: group.suggestions })}</small>
      {/if}
    </a>
  </Selectable>
  {#if !group.name && mayDecide}<AddName {onname} {ontyping} />{/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-1);
    text-align: center;
  }

  a {
    display: block;
    padding: var(--space-1) var(--space-1) 0;
    border-radius: var(--radius-card);
    color: inherit;
    text-decoration: none;
  }

  a > :global(.face) {
    margin-bottom: var(--space-2);
  }

  strong {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    line-height: 1.3;
    overflow-wrap: anywhere;
    font-weight: 600;
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .check {
    color: var(--accent);
    font-weight: 500;
  }
</style>
