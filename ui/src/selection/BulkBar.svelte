<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { phone } from '../design/screen';
  import { visibilityItems } from '../hidden/menu';
  import { t } from '../i18n/i18n';
  import { albumItems } from '../organise/album-items';
  import { requestOf, type Question } from './actions.svelte';

  const connection = getConnection();
  const { may } = connection;
  const browsing = getBrowsing();
  const { selection } = browsing;
  const editing = getEditing();
  const { actions } = editing;

  const page = $derived(browsing.search.active ? null : browsing.navigation.page);
  const mayEdit = $derived(may('POST /api/v1/edits'));
  const busy = $derived(actions.changing > 0);

  const QUESTIONS: { question: Question; icon: IconName; label: string }[] = [
    { question: 'share', icon: 'share', label: t('bulk.share') },
    { question: 'tag', icon: 'tag', label: t('bulk.tag') },
    { question: 'album', icon: 'album', label: t('bulk.album') },
  ];
  /** These are in the menu. */
  const LATER: typeof QUESTIONS = [
    { question: 'person', icon: 'person', label: t('bulk.person') },
    { question: 'date', icon: 'calendar', label: t('bulk.date') },
    { question: 'place', icon: 'pin', label: t('bulk.place') },
  ];

  /** A phone has room for four actions with their names, so its menu also has the tags. */
  const isInBar = ({ question }: (typeof QUESTIONS)[number]) => !phone.current || question !== 'tag';

  const takeOut = (album: string): MenuItem => ({
    label: t('bulk.take.out'),
    icon: 'minus',
    testid: 'bulk-take-out',
    choose: () => void actions.takeOut(album),
  });

  const more = $derived<MenuItem[]>([
    ...(page?.name === 'album' ? [takeOut(page.label)] : []),
    ...[...QUESTIONS.filter((one) => !isInBar(one)), ...LATER].map(({ question, icon, label }) => ({
      label,
      icon,
      testid: `bulk-${question}`,
      choose: () => actions.ask(question),
    })),
    {
      label: t('command.photo.rotate.left'),
      icon: 'restore',
      testid: 'bulk-rotate-left',
      choose: () => void actions.rotate(-90),
    },
    {
      label: t('command.photo.rotate.right'),
      icon: 'rotate',
      testid: 'bulk-rotate-right',
      choose: () => void actions.rotate(90),
    },
    ...visibilityItems(actions, browsing),
    ...(page?.name === 'album' ? albumItems(editing, selection, page.label) : []),
  ]);

  const favorites: MenuItem[] = [
    {
      label: t('bulk.favorite.give'),
      icon: 'heart',
      testid: 'bulk-favorite-give',
      choose: () => void actions.change({ favorite: true }),
    },
    {
      label: t('bulk.favorite.take'),
      icon: 'minus',
      testid: 'bulk-favorite-take',
      choose: () => void actions.change({ favorite: false }),
    },
  ];

  const ratings: MenuItem[] = [5, 4, 3, 2, 1, 0].map((stars) => ({
    label: stars === 0 ? t('bulk.rating.none') : t('value.stars', { count: stars }),
    icon: stars === 0 ? 'minus' : 'star',
    testid: `bulk-rating-${stars}`,
    choose: () => void actions.change({ rating: stars }),
  }));
</script>

{#snippet ask({ question, icon, label }: (typeof QUESTIONS)[number])}
  <button
    class="tool"
    data-testid="bulk-{question}"
    disabled={busy}
    title={label}
    onclick={() => actions.ask(question)}
  >
    <Icon name={icon} size={19} /><span>{label}</span>
  </button>
{/snippet}

<header data-testid="bulk-bar" data-keys-of-grid>
  <button
    class="icon-button"
    data-testid="bulk-close"
    aria-label={t('bulk.close')}
    title={t('bulk.close')}
    onclick={() => selection.clear()}><Icon name="close" /></button
  >
  <p role="status" data-testid="bulk-count" data-count={selection.count}>
    {#if busy}
      {t('bulk.changing', { count: actions.changing })}
    {:else}
      {t('bulk.count', { count: selection.count })}
    {/if}
  </p>
  <button class="tool all" data-testid="bulk-all" disabled={busy} onclick={() => selection.selectRest()}
    >{t('command.select.all')}</button
  >
  <div class="tools" role="toolbar" aria-label={t('bulk.label')}>
    {#if browsing.showsTrash}
      {#if mayEdit}
        <button
          class="tool"
          data-testid="bulk-restore"
          disabled={busy}
          onclick={() => void actions.restore()}
        >
          <Icon name="restore" size={19} /><span>{t('bulk.restore')}</span>
        </button>
      {/if}
      {#if may(requestOf('purge'))}
        <button
          class="tool danger"
          data-testid="bulk-purge"
          disabled={busy}
          onclick={() => actions.ask('purge')}
        >
          <Icon name="trash" size={19} /><span>{t('bulk.purge')}</span>
        </button>
      {/if}
    {:else if connection.isAway}
      {#each QUESTIONS.slice(0, 1) as question (question.question)}{@render ask(question)}{/each}
    {:else if !mayEdit}
      {#each [...QUESTIONS, ...LATER] as question (question.question)}
        {#if may(requestOf(question.question))}{@render ask(question)}{/if}
      {/each}
    {:else}
      {#each QUESTIONS.filter(isInBar) as question (question.question)}{@render ask(question)}{/each}
      <Menu
        testid="bulk-favorite"
        label={t('bulk.favorite')}
        look="tool"
        items={[...favorites, ...ratings]}
        disabled={busy}
      >
        <Icon name="heart" size={19} /><span>{t('bulk.favorite')}</span>
      </Menu>
      <button
        class="tool danger"
        data-testid="bulk-trash"
        disabled={busy}
        title={t('bulk.trash')}
        onclick={() => void actions.trash()}
      >
        <Icon name="trash" size={19} /><span>{t('bulk.trash')}</span>
      </button>
    {/if}
  </div>
  {#if mayEdit && !browsing.showsTrash}
    <Menu testid="bulk-more" label={t('page.more')} look="icon-button" items={more} disabled={busy}>
      <Icon name="more" />
    </Menu>
  {/if}
  {#if busy}<div
      class="progress"
      role="progressbar"
      aria-label={t('bulk.changing', { count: actions.changing })}
    ></div>{/if}
</header>

<style>
  header {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: 0 var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--accent-soft);
    overflow: visible;
    z-index: 6;
  }

  /* The receipt of an import would cover the last items of the menu. */
  header:has(:global([role='menu'])) {
    z-index: 51;
  }

  p {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  /* A keyboard has Ctrl+A. */
  header .all {
    display: none;
    margin-inline-start: auto;
  }

  .tools {
    display: flex;
    flex: 1;
    justify-content: flex-end;
    gap: 2px;
    min-width: 0;
  }

  header :global(.tool) {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 38px;
    padding: 0 10px;
    border-radius: var(--radius-control);
    font-weight: 500;
    white-space: nowrap;
    transition: background var(--quick);
  }

  header :global(.tool:hover:not(:disabled)) {
    background: var(--hover);
  }

  header :global(.tool:disabled) {
    opacity: 0.5;
  }

  header :global(.tool.danger) {
    color: var(--danger);
  }

  .progress {
    position: absolute;
    inset: auto 0 -1px;
    height: 2px;
    background: linear-gradient(90deg, transparent, var(--accent), transparent);
    background-size: 40% 100%;
    background-repeat: no-repeat;
    animation: pass 1.2s linear infinite;
  }

  @keyframes pass {
    from {
      background-position: -60% 0;
    }
    to {
      background-position: 160% 0;
    }
  }

  @media (min-width: 700px) and (max-width: 860px) {
    header :global(.tool span) {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  @media (pointer: coarse), (max-width: 699px) {
    header .all {
      display: inline-flex;
    }
  }

  @media (pointer: coarse) {
    header :global(.tool) {
      justify-content: center;
      min-width: 44px;
      min-height: 44px;
    }
  }

  /* On a phone, the actions cover the bar with the pages, where the thumb reaches them. */
  @media (max-width: 699px) {
    header {
      gap: var(--space-1);
      padding: 0 var(--space-1);
    }

    .tools {
      position: fixed;
      inset: auto 0 0;
      display: grid;
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-flow: column;
      gap: 0;
      height: var(--bottom-bar);
      border-top: 1px solid var(--line);
      background: var(--paper-raised);
    }

    .tools :global(.tool) {
      flex-direction: column;
      justify-content: center;
      gap: 2px;
      width: 100%;
      height: 100%;
      padding: 0;
      font-size: 12px;
    }
  }
</style>
