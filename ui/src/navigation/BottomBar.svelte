<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { t, texts } from '../i18n/i18n';
  import { addressOf, linkOf, linksIn } from './pages';

  const { may } = getConnection();
  const browsing = getBrowsing();
  const { search, saved, selection } = browsing;
  const editing = getEditing();
  const { conflicts } = editing;

  const shown = $derived(linksIn(['look'], may));
  const others = $derived(linksIn(['sort', 'more', 'below', 'header'], may));
  const here = $derived(search.active ? null : linkOf(browsing.navigation.page));

  const undo = $derived<MenuItem>({
    label: t('command.undo'),
    icon: 'restore',
    testid: 'more-undo',
    choose: () => void editing.undo(),
  });
  const more = $derived<MenuItem[]>([
    ...others.map(({ name, icon }) => ({
      label: t(`page.${name}`),
      ...(name === 'household' && conflicts.count
        ? { hint: t('household.conflicts.badge', { count: conflicts.count }) }
        : {}),
      icon,
      testid: `page-${name}`,
      choose: () => browsing.show({ name }),
    })),
    ...(may('POST /api/v1/undo') ? [undo] : []),
    ...saved.list.map((one) => ({
      label: one.name,
      icon: 'bookmark' as const,
      testid: `saved-${one.name}`,
      choose: () => {
        selection.clear();
        search.type(saved.open(one));
        search.enter();
      },
    })),
  ]);
</script>

<!-- The pages on a phone, in place of the sidebar. -->
<nav aria-label={t('page.navigation')} class:other={others.some(({ name }) => name === here)}>
  {#each shown as { name, icon } (name)}
    <a
      class="tool"
      href={addressOf({ name })}
      data-testid="page-{name}"
      aria-current={here === name ? 'page' : undefined}
      onclick={(event) => browsing.follow(event, { name })}
    >
      <Icon name={icon} size={22} />
      <span>{t(`page.${name}`)}</span>
    </a>
  {/each}
  <Menu testid="more-pages" label={t('page.more')} look="tool" items={more}>
    <Icon name="more" size={22} />
    <span>{t('page.more')}</span>
    {#if conflicts.count}<b data-testid="conflicts-badge">{texts.number(conflicts.count)}</b>{/if}
  </Menu>
</nav>

<style>
  nav {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    border-top: 1px solid var(--line);
    background: var(--paper-sunken);
  }

  nav :global(.tool) {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 2px;
    width: 100%;
    height: 100%;
    outline-offset: -2px;
    color: var(--ink-soft);
    font-size: 11px;
    text-decoration: none;
  }

  nav a[aria-current='page'],
  .other :global(button.tool) {
    color: var(--accent);
    font-weight: 600;
  }

  span {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  b {
    position: absolute;
    inset-block-start: 4px;
    inset-inline-start: 56%;
    padding: 0 5px;
    border-radius: 8px;
    background: var(--accent);
    color: var(--accent-ink);
    line-height: 16px;
  }
</style>
