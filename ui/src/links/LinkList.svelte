<script lang="ts">
  import type { Link } from '../backend/types';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    links: readonly Link[];
    onrevoke: (id: string) => void;
  }

  const { links, onrevoke }: Props = $props();

  const day = (at: string) => texts.moment(at, { dateStyle: 'medium' });

  function details({ created_at, has_password, uploads, originals }: Link): string {
    const rights = [
      has_password && t('link.has.password'),
      uploads && t('link.has.uploads'),
      originals && t('link.has.originals'),
    ];
    return [t('link.since', { day: day(created_at) }), ...rights.filter(Boolean)].join(' · ');
  }
</script>

{#if links.length > 0}
  <ul>
    {#each links as link (link.id)}
      <li data-testid="link-listed">
        <p>
          {t(link.expired ? 'link.expired' : 'link.until', { day: day(link.expires_at) })}<small
            >{details(link)}</small
          >
        </p>
        <button class="button" data-testid="link-revoke" onclick={() => onrevoke(link.id)}
          >{t(link.expired ? 'link.forget' : 'link.revoke')}</button
        >
      </li>
    {/each}
  </ul>
{/if}
<!-- It stays after the last link is revoked, because that link still works there. -->
<OlderDevices />

<style>
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
