<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import type { Photo } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { written } from '../search/tokens';

  interface Props {
    photo: Photo;
  }

  const { photo }: Props = $props();
  const browsing = getBrowsing();

  const ROWS_MAX = 6;

  const things = $derived(photo.things ?? []);

  function search(field: string, value: string) {
    browsing.searchFor(written({ not: false, field, value }));
  }
</script>

<!-- The things and the text that were recognised in a photo, in the viewer's panel. -->
{#if things.length > 0 || photo.comparable}
  <section aria-label={t('found.things')}>
    <h4>{t('found.things')}</h4>
    <ul class="chips">
      {#each things as thing (thing.id)}
        {@const name = texts.language === 'de' ? thing.de : thing.en}
        <li>
          <button
            data-testid="info-thing"
            title={t('found.thing.search', { name })}
            onclick={() => search('thing', name)}
          >
            {name}
          </button>
        </li>
      {/each}
      {#if photo.comparable}
        <li>
          <button data-testid="info-like" onclick={() => search('like', photo.id)}>
            <Icon name="alike" size={15} />{t('value.like')}
          </button>
        </li>
      {/if}
    </ul>
  </section>
{/if}
{#if photo.text}
  <section aria-label={t('field.name.text')}>
    <h4>{t('field.name.text')}</h4>
    <CopyField
      name="info-read"
      label={t('field.name.text')}
      text={photo.text}
      rows={Math.min(ROWS_MAX, photo.text.split('\n').length + 1)}
    />
  </section>
{/if}

<style>
  section {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0 var(--space-4);
    border-top: 1px solid var(--line);
  }

  h4 {
    margin: 0 0 var(--space-2);
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  /* Outlined, unlike the family's own tags. */
  button {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    padding: 0 11px;
    border: 1px solid var(--line-strong);
    border-radius: 22px;
    font-size: 13px;
  }

  button:hover {
    background: var(--hover);
  }

  section :global(textarea.input) {
    font-family: inherit;
    word-break: normal;
  }

  @media (pointer: coarse) {
    button {
      min-width: 44px;
      min-height: 44px;
    }
  }
</style>
