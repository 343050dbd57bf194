<script lang="ts">
  import { untrack } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import Empty from '../design/Empty.svelte';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import { t, texts } from '../i18n/i18n';
  import { addressOf, quoted, type PathPage } from '../navigation/pages';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  /** Folders that are shown at first, and with each request for more. */
  const STEP = 200;

  const connection = getConnection();
  const browsing = getBrowsing();
  const found = new Found(connection.backend, connection.trouble);

  let limit = $state(STEP);

  const pageOf = (path: string): PathPage => ({ name: 'folders', path: path && `/${path}` });
  const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);
  const within = (path: string) => new Live(connection, () => connection.backend.folders(path));

  const page = $derived(browsing.navigation.page);
  const path = $derived('path' in page ? page.path.slice(1) : '');
  const above = $derived(pageOf(path.split('/').slice(0, -1).join('/')));
  const title = $derived(path ? nameOf(path) : t('page.folders'));
  const live = $derived(within(path));
  const folders = $derived(live.value ?? []);

  $effect(() => {
    const current = live;
    limit = STEP;
    return untrack(() => current.follow());
  });
</script>

{#snippet before()}
  {#if path}
    <a
      class="icon-button"
      data-testid="folders-back"
      href={addressOf(above)}
      aria-label={t('folders.back')}
      title={t('folders.back')}
      onclick={(event) => browsing.follow(event, above)}><Icon name="back" size={22} /></a
    >
  {/if}
{/snippet}

{#snippet actions()}
  {#if !path}
    <button class="button" data-testid="folders-files" onclick={() => browsing.show({ name: 'files' })}
      ><Icon name="files" size={17} />{t('page.files')}</button
    >
  {/if}
{/snippet}

{#snippet empty()}
  <Empty testid="folders-empty" icon="folder" title={t('folders.empty')}><p>{t('folders.how')}</p></Empty>
{/snippet}

<Page
  testid="folders"
  {title}
  note={path && found.total ? t('app.photos', { count: found.total }) : undefined}
  {before}
  {actions}
>
  {#key path}
    <div class="both">
      {#if live.fault}<p class="fault" role="alert">{live.fault}</p>{/if}
      {#if folders.length > 0}
        <ul class:short={path}>
          {#each folders.slice(0, limit) as folder (folder.path)}
            {@const to = pageOf(folder.path)}
            <li>
              <a
                data-testid="folder"
                data-path={folder.path}
                href={addressOf(to)}
                title={nameOf(folder.path)}
                onclick={(event) => browsing.follow(event, to)}
              >
                <Icon name="folder" /><strong dir="auto">{nameOf(folder.path)}</strong><span
                  >{texts.number(folder.count)}</span
                >
              </a>
            </li>
          {/each}
          {#if folders.length > limit}
            <li>
              <button class="button" onclick={() => (limit += STEP)}
                >{t('tidy.more', { count: Math.min(STEP, folders.length - limit) })}</button
              >
            </li>
          {/if}
        </ul>
      {/if}
      {#if path}
        <div class="photos">
          <FoundGrid {found} query="path:{quoted(path)}" testid="folder-photos" label={title} {empty} />
        </div>
      {:else if live.value?.length === 0}
        {@render empty()}
      {/if}
    </div>
  {/key}
</Page>

<style>
  .both {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(220px, 100%), 1fr));
    gap: var(--space-2);
    padding: var(--space-2) var(--gutter);
    overflow-y: auto;
  }

  .short {
    max-height: 45%;
  }

  li a {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-2);
    min-height: 44px;
    padding-inline: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    color: var(--ink-soft);
    text-decoration: none;
  }

  li a:hover {
    background: var(--hover);
  }

  strong {
    overflow: hidden;
    color: var(--ink);
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .photos {
    position: relative;
    flex: 1;
  }
</style>
