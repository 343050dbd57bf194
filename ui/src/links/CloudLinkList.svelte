<script lang="ts">
  import type { CloudLinkBody, LinkUpload } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import ReadyLink from './ReadyLink.svelte';

  interface Props {
    links: readonly CloudLinkBody[];
    /** The PC that has made a link knows its address until it is closed. */
    uploads: readonly LinkUpload[];
    onrevoke: (id: string) => void;
  }

  const { links, uploads, onrevoke }: Props = $props();

  let shown = $state<string | null>(null);

  function stateOf({ state, expires_at, photos_to_remove: count }: CloudLinkBody): string {
    if (state !== 'open') return t(`cloud.state.${state}`);
    if (count > 0) return t('cloud.state.removing', { count });
    return t('link.until', { day: texts.moment(expires_at, { dateStyle: 'medium' }) });
  }
</script>

{#if links.length > 0}
  <ul aria-label={t('cloud.title')}>
    {#each links as link (link.id)}
      {@const url = link.state === 'open' && uploads.find(({ id }) => id === link.id)?.url}
      <li data-testid="cloud-listed" data-state={link.state}>
        <p>
          <span dir="auto"
            >{[shownName(link.album ?? link.title), t('app.photos', { count: link.photos })]
              .filter(Boolean)
              .join(' · ')}</span
          >
          <small class:fault={link.state === 'revoking' || link.photos_to_remove > 0}>{stateOf(link)}</small>
        </p>
        {#if url && shown !== link.id}
          <button class="button" data-testid="cloud-show" onclick={() => (shown = link.id)}
            >{t('cloud.show')}</button
          >
        {/if}
        {#if link.state === 'open' || link.state === 'uploading'}
          <button class="button" data-testid="cloud-revoke" onclick={() => onrevoke(link.id)}
            >{t('link.revoke')}</button
          >
        {/if}
        {#if url && shown === link.id}<ReadyLink {url} />{/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }

  p {
    flex: 1 1 160px;
    overflow-wrap: anywhere;
  }

  small {
    display: block;
    font-size: var(--text-small);
  }

  small:not(.fault) {
    color: var(--ink-soft);
  }
</style>
