<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { t, texts } from '../i18n/i18n';
  import { readable } from './suggest';

  const { search } = getBrowsing();
</script>

{#if search.found.shorter.length > 0}
  <div class="loosen" data-testid="search-loosen">
    <p>{t('search.loosen')}</p>
    <ul>
      {#each search.found.shorter as { part, query, total }, at (at)}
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
  <p>{t(search.found.hasOnlySmallWords ? 'search.small.words' : 'search.empty.hint')}</p>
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
