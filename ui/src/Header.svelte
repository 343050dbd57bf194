<script lang="ts">
  import { SEND_PAGE } from './access/family-phone.svelte';
  import { getBrowsing, getConnection, getNotices } from './app/parts';
  import Icon from './design/Icon.svelte';
  import Mark from './design/Mark.svelte';
  import ImportMenu from './import/ImportMenu.svelte';
  import { t } from './i18n/i18n';
  import { phone } from './design/screen';
  import { addressOf, linksIn } from './navigation/pages';
  import SearchBox from './search/SearchBox.svelte';

  const connection = getConnection();
  const { may } = connection;
  const notices = getNotices();
  const browsing = getBrowsing();
  const { navigation, search } = browsing;
</script>

{#snippet household()}
  <Mark size={30} />
  <span dir="auto">{connection.ledger?.household ?? t('app.name')}</span>
{/snippet}

<header>
  <h1>
    {#if may('GET /api/v1/devices')}
      <button
        class="name"
        data-testid="open-household"
        title={t('status.open')}
        onclick={() => browsing.show({ name: 'household' })}
      >
        {@render household()}
      </button>
    {:else}
      <div class="name">{@render household()}</div>
    {/if}
  </h1>
  <SearchBox />
  <div class="tools">
    {#if connection.phone.about || connection.isAway}
      <button
        class="button"
        data-testid="phone-add"
        aria-label={t('phones.add')}
        title={t('phones.add')}
        onclick={() =>
          connection.isAway ? notices.notify(t('offline.needs.pc'), 'warning') : location.assign(SEND_PAGE)}
        ><Icon name="plus" size={18} /></button
      >
    {:else if may('POST /api/v1/files')}
      <ImportMenu />
    {/if}
    <!-- A phone has these links in the menu of its bottom bar. -->
    {#each phone.current ? [] : linksIn(['header'], may) as { name, icon } (name)}
      <a
        class="icon-button"
        href={addressOf({ name })}
        data-testid="page-{name}"
        aria-label={t(`page.${name}`)}
        aria-current={navigation.page.name === name && !search.active ? 'page' : undefined}
        title={t(`page.${name}`)}
        onclick={(event) => browsing.follow(event, { name })}><Icon name={icon} size={20} /></a
      >
    {/each}
  </div>
</header>

<style>
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(160px, min(560px, 50vw)) minmax(max-content, 1fr);
    align-items: center;
    gap: var(--space-4);
    padding: 0 var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--paper);
    z-index: 5;
  }

  h1 {
    min-width: 0;
    margin-inline-start: calc(var(--space-2) * -1);
    font-size: var(--text-large);
    font-weight: 600;
    letter-spacing: -0.01em;
  }

  .name {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    max-width: 100%;
    min-height: 44px;
    padding: 0 var(--space-2);
    border-radius: var(--radius-control);
    letter-spacing: inherit;
    transition: background var(--quick);
  }

  h1 button:hover {
    background: var(--hover);
  }

  h1 span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .tools {
    display: flex;
    align-items: center;
    justify-self: end;
    gap: var(--space-2);
  }

  a[aria-current='page'] {
    background: var(--accent-soft);
    color: var(--accent);
  }

  /* A narrow window shows the logo instead of the household's name, to leave space for the search. */
  @media (max-width: 760px) {
    header {
      grid-template-columns: auto minmax(0, 1fr) auto;
      gap: var(--space-2);
      padding: 0 var(--space-3);
    }

    h1 span {
      position: absolute;
      width: 1px;
      height: 1px;
      clip-path: inset(50%);
    }
  }
</style>
