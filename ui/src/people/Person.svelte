<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { FaceBody, FaceDecision } from '../backend/types';
  import Choices from '../design/Choices.svelte';
  import Empty from '../design/Empty.svelte';
  import { restoreFocus } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import Page from '../design/Page.svelte';
  import { t, texts } from '../i18n/i18n';
  import { ofPerson } from '../memories/subjects';
  import { addressOf } from '../navigation/pages';
  import { tryToDecide } from './actions';
  import AddName from './AddName.svelte';
  import BirthdayDialog from './BirthdayDialog.svelte';
  import Face from './Face.svelte';
  import FaceGrid from './FaceGrid.svelte';
  import { titleOf, together } from './faces';
  import { GroupState } from './group.svelte';
  import MergeDialog from './MergeDialog.svelte';
  import MoveDialog from './MoveDialog.svelte';
  import RemovePerson from './RemovePerson.svelte';
  import RenameDialog from './RenameDialog.svelte';
  import SelectionBar from './SelectionBar.svelte';
  import './people.css';

  interface Props {
    /** The component is created again for another group. */
    id: string;
  }

  const { id }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();

  // svelte-ignore state_referenced_locally
  const shown = new GroupState(editing, browsing, id);
  const { live } = shown;
  let asking = $state<'rename' | 'merge' | 'remove' | 'birthday' | 'move' | null>(null);
  let view = $state<'photos' | 'faces'>('photos');
  let scroll = $state<HTMLElement>();

  const group = $derived(live.value?.group);
  const name = $derived(group?.name ?? undefined);
  const mayDecide = $derived(may('POST /api/v1/face-decisions'));
  const isSuggested = (face: FaceBody) => mayDecide && name !== undefined && !face.person;
  const suggested = $derived(shown.faces.filter(isSuggested));
  const others = $derived(shown.faces.filter((face) => !isSuggested(face)));
  /** A group without a name is shown by its faces, because it is about who that is. */
  const showsPhotos = $derived(view === 'photos' && name !== undefined && shown.faces.length > 0);
  const views = $derived.by(() => {
    const toCheck =
      mayDecide && group?.suggestions ? ` · ${t('people.to.check', { count: group.suggestions })}` : '';
    return [
      { value: 'photos', text: t('person.photos') },
      { value: 'faces', text: t('person.faces') + toCheck },
    ] as const;
  });
  const selected = $derived(shown.selected);
  const opened = $derived(browsing.viewer.row?.id);
  const isLoaded = $derived(group !== undefined);
  const onclose = () => (asking = null);

  const item = (testid: string, label: string, icon: MenuItem['icon'], choose: () => unknown): MenuItem => {
    return { testid: `person-${testid}`, label, icon, choose };
  };

  const menu = $derived.by(() => {
    const merge = item('merge', t('person.merge'), 'merge', () => (asking = 'merge'));
    if (name)
      return [
        item('rename', t('organise.rename'), 'edit', () => (asking = 'rename')),
        merge,
        { ...item('remove', t('person.remove'), 'trash', () => (asking = 'remove')), danger: true },
      ];
    return [
      merge,
      group?.hidden
        ? item('show', t('people.show'), 'shown', () => decideAll('show'))
        : item('hide', t('people.hide'), 'hidden', () => decideAll('hide')),
    ];
  });

  const tools = $derived([
    ...(selected.some(isSuggested)
      ? [item('confirm', t('person.confirm'), 'check', () => shown.decide('name', selected, name))]
      : []),
    item('reject', t('person.reject'), 'minus', () => shown.decide('reject', selected)),
    item('move', t('person.move'), 'people', () => (asking = 'move')),
    {
      ...item('cover', t('person.cover'), 'photo', () => shown.decide('cover', selected)),
      disabled: selected.length > 1,
    },
  ]);

  onMount(() => {
    void restoreFocus();
    return live.follow();
  });

  // When the viewer closes, the focus returns to the face of its last photo.
  let last: string | undefined;
  $effect(() => {
    if (opened && isLoaded) untrack(() => void shown.surround(opened));
    if (!opened && last) scroll?.querySelector<HTMLElement>(`[data-photo="${last}"] button`)?.focus();
    last = opened;
  });

  async function decideAll(action: FaceDecision['action'], name?: string) {
    shown.moveTo((await tryToDecide(editing, { action, groups: [id], name }))?.group);
    await live.load();
  }
</script>

{#snippet before()}
  <a
    class="icon-button"
    data-testid="person-back"
    href={addressOf({ name: 'people' })}
    aria-label={t('person.back')}
    title={t('person.back')}
    inert={selected.length > 0}
    onclick={(event) => browsing.follow(event, { name: 'people' })}><Icon name="back" size={22} /></a
  >
{/snippet}

{#snippet actions()}
  {#if group && selected.length === 0 && mayDecide}
    <Menu testid="person-menu" label={t('person.menu')} look="icon-button" items={menu}
      ><Icon name="more" /></Menu
    >
  {/if}
{/snippet}

{#if selected.length > 0}
  <SelectionBar count={selected.length} items={tools} onclear={() => shown.selection.clear()} />
{/if}
<Page
  testid="person"
  title={group ? titleOf(group) : t('page.people')}
  note={group && t('app.photos', { count: group.photos })}
  {before}
  {actions}
>
  {#if live.value}
    {@const { group, total } = live.value}
    <div bind:this={scroll} class="people-scroll">
      <div class="about">
        <Face face={group.cover} size={88} />
        <div>
          {#if name}
            <button
              class="button"
              data-testid="person-photos"
              onclick={() => browsing.searchFor(together([name]))}
            >
              <Icon name="photo" size={17} />{t('people.photos')}
            </button>
            <button
              class="button"
              data-testid="person-story"
              onclick={() => void browsing.stories.remember(ofPerson(name))}
            >
              <Icon name="play" size={17} />{t('story.person.go')}
            </button>
            {#if may('PUT /api/v1/people/{name}/birthday')}
              <button class="button" data-testid="person-birthday" onclick={() => (asking = 'birthday')}>
                <Icon name="cake" size={17} />
                {group.birthday
                  ? t('birthday.is', { date: texts.date(group.birthday, { dateStyle: 'medium' }) })
                  : t('birthday.add')}
              </button>
            {/if}
          {:else if mayDecide}
            <div class="name"><AddName onname={(name) => decideAll('name', name)} /></div>
            {#if group.hidden}<p>{t('person.is.hidden')}</p>{/if}
          {/if}
        </div>
      </div>
      {#if name && total > 0}
        <div class="views">
          <Choices
            testid="person-show"
            label={t('person.show')}
            options={views}
            chosen={view}
            onchoose={(value) => (view = value)}
          />
        </div>
      {/if}
      {#if showsPhotos}
        <section data-testid="person-whole" aria-label={t('person.photos')}>
          <FaceGrid group={shown} faces={[...others, ...suggested]} whole />
        </section>
      {:else if name && suggested.length > 0}
        <section data-testid="person-suggested">
          <header>
            <h3>{t('person.suggested', { name: texts.isolated(name) })}</h3>
            <button
              class="button"
              data-testid="person-confirm-all"
              onclick={() => void shown.decide('name', suggested, name).then(restoreFocus)}
            >
              <Icon name="check" size={17} />{t('person.confirm.all', { count: suggested.length })}
            </button>
          </header>
          <FaceGrid group={shown} faces={suggested} suggested={name} />
        </section>
      {/if}
      {#if !showsPhotos && (others.length > 0 || total === 0)}
        <section data-testid="person-faces">
          <h3>{t('person.faces')}</h3>
          {#if total === 0}
            <p>{t('person.no.faces')}</p>
          {:else}
            <FaceGrid group={shown} faces={others} after={suggested.length} />
          {/if}
        </section>
      {/if}
      {#if shown.faces.length < total}
        <button class="button" data-testid="person-more" onclick={() => shown.more()}
          >{t('people.more')}</button
        >
      {/if}
    </div>
  {:else if live.value === null}
    <Empty testid="person-gone" icon="person" title={t('person.gone')}>
      <p>{t('person.gone.why')}</p>
      <button class="button" onclick={() => browsing.show({ name: 'people' })}>{t('person.back')}</button>
    </Empty>
  {:else if live.fault}
    <Empty testid="person-fault" icon="warning" title={t('people.failed')}>
      <p role="alert">{live.fault}</p>
      <button class="button" onclick={() => void live.load()}>{t('app.retry')}</button>
    </Empty>
  {/if}
</Page>
{#if asking === 'move'}
  <MoveDialog
    count={selected.length}
    except={name}
    onmove={(to) => void shown.decide(to ? 'name' : 'split', selected, to)}
    {onclose}
  />
{:else if asking === 'merge' && group}
  <MergeDialog {group} ondone={(to) => shown.moveTo(to)} {onclose} />
{:else if asking === 'rename' && name}
  <RenameDialog from={name} ondone={(to) => shown.moveTo(to)} {onclose} />
{:else if asking === 'birthday' && name}
  <BirthdayDialog {name} birthday={group?.birthday ?? null} ondone={() => live.load()} {onclose} />
{:else if asking === 'remove' && name}
  <RemovePerson {name} {onclose} />
{/if}

<style>
  a {
    margin-inline-start: -10px;
  }

  .about,
  .about > div,
  header {
    display: flex;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }

  .about > div,
  header {
    flex-wrap: wrap;
    min-width: 0;
  }

  .about > div {
    column-gap: var(--space-2);
  }

  .views {
    align-self: start;
    max-width: 100%;
  }

  .name {
    width: 220px;
    max-width: 100%;
  }

  .about p {
    color: var(--ink-soft);
  }
</style>
