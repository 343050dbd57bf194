<script lang="ts">
  import { getApp } from '../app.svelte';
  import { t, texts } from '../i18n/i18n';
  import { ShorterQueries } from './shorter-queries.svelte';
  import { readable } from './suggest';
  import { split } from './tokens';

  const { search, backend } = getApp();
  const loosening = new ShorterQueries(backend);

  // Runs once for each search without results, not while the user types on.
  $effect(() => {
    const { chips, typed } = split(search.found.answered ?? '');
    return loosening.ask(chips, typed);
  });
</script>

{#if loosening.found.length > 0}
  <div class="loosen" data-testid="search-loosen">
    <p>{t('search.loosen')}</p>
    <ul>
      {#each loosening.found as { part, query, total } (part)}
        <li>
          <button
            class="button"
            data-testid="search-without"
            data-part={part}
            data-total={total}
            title={part}
            onclick={() => search.type(query)}
          >
            <span dir="auto">
              {t('search.loosen.one', {
                part: texts.isolated(readable(part, texts).replace(/^"(.*)"$/, '$1')),
                photos: t('app.photos', { count: total }),
              })}
            </span>
          </button>
        </li>
      {/each}
    </ul>
  </div>
{:else}
  <p>{t('search.empty.hint')}</p>
{/if}

<style>
  .loosen {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    max-width: 100%;
  }

  ul {
    display: grid;
    gap: var(--space-2);
    max-width: 100%;
  }

  .button {
    width: 100%;
    max-width: min(520px, 100%);
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
