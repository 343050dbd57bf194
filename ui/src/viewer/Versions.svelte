<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import type { Photo, VersionBody } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import VersionDialog from './VersionDialog.svelte';

  interface Props {
    photo: Photo;
  }

  const { photo }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;
  const versions = new Live(connection, () => backend.changedFiles.versions(photo.id));

  /** The number of versions to show before "Show all". Each star that another program writes makes one. */
  const SHOWN = 4;

  let all = $state(false);
  let opened = $state<string | null>(null);

  const newestFirst = $derived(versions.value?.toReversed() ?? []);
  const open = $derived(newestFirst.find(({ id }) => id === opened));

  onMount(() => versions.follow());

  function nameOf(version: VersionBody): string {
    if (version === newestFirst.at(-1)) return t('version.first');
    return t(version.edited ? 'version.edited' : 'version.details');
  }
</script>

<section aria-label={t('version.list')} data-testid="versions">
  <h4>{t('version.list')}</h4>
  {#if versions.fault}<p class="fault" role="alert">{versions.fault}</p>{/if}
  <ul>
    {#each all ? newestFirst : newestFirst.slice(0, SHOWN) as version (version.id)}
      <li>
        <button data-testid="version" aria-current={version.shown} onclick={() => (opened = version.id)}>
          <img src={backend.thumbnailUrl(version.id, 256)} alt="" loading="lazy" />
          <span>
            {nameOf(version)}
            {#if version.added_at}
              <small>{texts.moment(version.added_at, { dateStyle: 'medium', timeStyle: 'short' })}</small>
            {/if}
          </span>
          {#if version.shown}<small>{t('version.shown')}</small>{/if}
        </button>
      </li>
    {/each}
  </ul>
  {#if !all && newestFirst.length > SHOWN}
    <button class="button" data-testid="versions-all" onclick={() => (all = true)}>
      {t('version.all', { count: newestFirst.length })}
    </button>
  {/if}
</section>

{#if open}<VersionDialog {photo} version={open} title={nameOf(open)} onclose={() => (opened = null)} />{/if}

<style>
  section {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  h4 {
    margin: 0 0 var(--space-1);
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  li button {
    display: grid;
    grid-template-columns: 48px minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-3);
    width: 100%;
    padding: var(--space-1) 0;
    border-radius: var(--radius-control);
    text-align: start;
  }

  li button:hover {
    background: var(--paper-sunken);
  }

  img {
    width: 48px;
    height: 48px;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    object-fit: contain;
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: 13px;
  }

  .button {
    min-height: 32px;
    margin-top: var(--space-2);
  }
</style>
