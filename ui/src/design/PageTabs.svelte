<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { addressOf, type PlainName } from '../navigation/pages';

  const { names }: { names: readonly PlainName[] } = $props();
  const browsing = getBrowsing();
</script>

<!-- Pages that share one link in the sidebar. -->
<div>
  {#each names as name (name)}
    <a
      data-testid="tab-{name}"
      href={addressOf({ name })}
      aria-current={browsing.navigation.page.name === name ? 'page' : undefined}
      draggable="false"
      onclick={(event) => browsing.follow(event, { name })}>{t(`page.${name}`)}</a
    >
  {/each}
</div>

<style>
  div {
    display: flex;
    gap: var(--space-4);
    margin-inline-end: var(--space-2);
  }

  a {
    display: grid;
    place-items: center;
    min-width: 44px;
    min-height: 40px;
    color: var(--ink-faint);
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.015em;
    text-decoration: none;
    white-space: nowrap;
  }

  a:hover,
  a[aria-current] {
    color: var(--ink);
  }

  a[aria-current] {
    box-shadow: 0 2px var(--accent);
  }

  @media (max-width: 699px) {
    div {
      gap: var(--space-3);
      margin-inline-end: 0;
    }

    a {
      font-size: 17px;
    }
  }

  @media (pointer: coarse) {
    a {
      min-height: 44px;
    }
  }
</style>
