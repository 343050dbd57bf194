<script lang="ts">
  import { onMount } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { FaceDecision, FaceGroup } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import Empty from '../design/Empty.svelte';
  import Icon from '../design/Icon.svelte';
  import type { MenuItem } from '../design/Menu.svelte';
  import Page from '../design/Page.svelte';
  import { t, texts } from '../i18n/i18n';
  import { decide, tryToDecide, unchanged } from './actions';
  import { together } from './faces';
  import FacesStatus from './FacesStatus.svelte';
  import GroupCard from './GroupCard.svelte';
  import { Live } from '../backend/live.svelte';
  import SelectionBar from './SelectionBar.svelte';
  import './people.css';

  const connection = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();

  /** A large library has thousands of groups without a name. */
  const PAGE = 120;

  const live = new Live(connection, connection.backend.people.groups);
  const selection = new SvelteSet<string>();
  /** The groups while a name is typed. New findings would move the field away. */
  let frozen = $state.raw<readonly FaceGroup[]>();
  let limit = $state(PAGE);
  let hiddenShown = $state(false);
  let merging = $state.raw<{ groups: string[]; names: string[] } | null>(null);

  const groups = $derived(frozen ?? live.value ?? []);
  const named = $derived(groups.filter(({ name }) => name));
  const unnamed = $derived(groups.filter(({ name, hidden }) => !name && !hidden));
  const hidden = $derived(groups.filter(({ name, hidden }) => !name && hidden));
  /** In the order of selection: the first name survives a merge. */
  const selected = $derived([...selection].flatMap((id) => groups.find((group) => group.id === id) ?? []));
  const ids = $derived(selected.map(({ id }) => id));
  const names = $derived(selected.flatMap(({ name }) => name ?? []));

  const items = $derived.by((): MenuItem[] => {
    const action = selected.every(({ hidden }) => hidden) ? 'show' : 'hide';
    return [
      {
        label: t('people.merge'),
        icon: 'merge',
        testid: 'people-merge',
        disabled: ids.length < 2,
        choose: () =>
          names.length > 1 ? (merging = { groups: ids, names }) : void act({ action: 'merge', groups: ids }),
      },
      {
        label: t(ids.length > 1 ? 'people.together' : 'people.photos'),
        icon: 'photo',
        testid: 'people-together',
        disabled: names.length < ids.length,
        choose: () => browsing.searchFor(together(names)),
      },
      {
        label: t(`people.${action}`),
        icon: action === 'show' ? 'shown' : 'hidden',
        testid: `people-${action}`,
        disabled: names.length > 0,
        choose: () => void act({ action, groups: ids }),
      },
    ];
  });

  onMount(() => live.follow());

  async function act(decision: FaceDecision) {
    if (await tryToDecide(editing, decision)) for (const id of decision.groups ?? []) selection.delete(id);
    await live.load();
  }

  async function merge(groups: string[]) {
    await decide(editing, { action: 'merge', groups });
    selection.clear();
    await live.load();
  }
</script>

{#snippet cards(list: readonly FaceGroup[])}
  <ul class="people-grid">
    {#each list as group (group.id)}
      <GroupCard
        {group}
        selected={selection.has(group.id)}
        selecting={selected.length > 0}
        ontoggle={() => selection.delete(group.id) || selection.add(group.id)}
        onname={(name) => act({ action: 'name', groups: [group.id], name })}
        ontyping={(typing) => (frozen = typing ? live.value : undefined)}
      />
    {/each}
  </ul>
{/snippet}

{#if selected.length > 0}
  <SelectionBar count={selected.length} {items} onclear={() => selection.clear()} />
{/if}
<Page testid="people" title={t('page.people')}>
  {#if !live.value && live.fault}
    <Empty testid="people-fault" icon="warning" title={t('people.failed')}>
      <p role="alert">{live.fault}</p>
      <button class="button" onclick={() => void live.load()}>{t('app.retry')}</button>
    </Empty>
  {:else}
    <div class="people-scroll" aria-busy={!live.value}>
      <FacesStatus />
      {#if named.length > 0}
        <section data-testid="people-named">
          <h3 class="visually-hidden">{t('people.named')}</h3>
          {@render cards(named)}
        </section>
      {/if}
      {#if unnamed.length > 0}
        <section data-testid="people-unnamed">
          <h3>{t('people.unnamed')}</h3>
          {#if connection.may('POST /api/v1/face-decisions')}<p>{t('people.unnamed.lead')}</p>{/if}
          {@render cards(unnamed.slice(0, limit))}
        </section>
      {/if}
      {#if unnamed.length > limit}
        <button class="button" onclick={() => (limit += PAGE)}>{t('people.more')}</button>
      {/if}
      {#if hidden.length > 0}
        <button
          class="button"
          data-testid="people-hidden-toggle"
          aria-expanded={hiddenShown}
          onclick={() => (hiddenShown = !hiddenShown)}
        >
          <Icon name={hiddenShown ? 'down' : 'forward'} size={16} />
          {t('people.hidden.toggle', { count: hidden.length })}
        </button>
        {#if hiddenShown}
          <section data-testid="people-hidden" aria-label={t('people.hidden')}>
            {@render cards(hidden)}
          </section>
        {/if}
      {/if}
      {#if live.value?.length === 0}
        <div class="nobody">
          <Empty testid="people-empty" icon="people" title={t('people.empty')}>
            <p>{t('people.empty.how')}</p>
          </Empty>
        </div>
      {/if}
    </div>
  {/if}
</Page>
{#if merging}
  {@const { groups, names } = merging}
  <Confirm
    testid="people-merge-named"
    title={t('people.merge.title', { names: texts.list(names.map(texts.isolated), 'conjunction') })}
    go={t('people.merge')}
    act={() => merge(groups)}
    why={unchanged}
    onclose={() => (merging = null)}
  >
    <p>{t('people.merge.lead', { name: texts.isolated(names[0] ?? '') })}</p>
  </Confirm>
{/if}

<style>
  .nobody {
    margin-block: auto;
  }
</style>
