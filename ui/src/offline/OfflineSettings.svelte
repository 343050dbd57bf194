<script lang="ts">
  import { onMount } from 'svelte';
  import { KEEP_PAGE } from '../access/family-phone.svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import Fold from '../settings/Fold.svelte';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';

  const connection = getConnection();
  const { offline } = connection;
  const { organise } = getEditing();
  const id = $props.id();

  const SIZES = [250e6, 500e6, 1e9, 2e9, 5e9];

  const { choices, progress } = $derived(offline);
  const isUpdating = $derived(!progress?.finishedFor && !connection.isAway && !offline.hasNoRoom);
  const missing = $derived(progress ? progress.missing.small + progress.missing.large : 0);
  const albums = $derived(organise.albums ?? []);

  /** What is missing, why, and what to do. */
  const remark = $derived.by(() => {
    if (offline.hasNoRoom || progress?.limit === 'storage') return t('offline.full');
    if (isUpdating) return missing > 0 ? t('offline.fetching', { count: missing }) : t('offline.updating');
    if (progress?.limit !== 'size') return missing > 0 ? t('offline.lacking', { count: missing }) : '';
    const { small, large } = progress.missing;
    return small > 0
      ? t('offline.no.room.small', { count: small })
      : t('offline.no.room.large', { count: large });
  });

  onMount(() => organise.show());

  function chooseAlbum(name: string, isKept: boolean) {
    const others = choices.albums.filter((one) => one !== name);
    void offline.choose({ albums: isKept ? [...others, name] : others });
  }
</script>

<Section testid="settings-offline" title={t('offline.title')}>
  <Row
    id="{id}-keep"
    title={t(connection.phone.about || connection.isAway ? 'offline.keep' : 'offline.keep.browser')}
    lead={t('offline.keep.lead')}
  >
    <input
      type="checkbox"
      aria-labelledby="{id}-keep"
      data-testid="offline-keep"
      checked={offline.keeps || offline.asOf !== null}
      onchange={({ currentTarget }) => void offline.choose({ keeps: currentTarget.checked })}
    />
  </Row>
  {#if offline.keeps && offline.isRefused}
    <Row
      title={t('offline.refused')}
      lead={t(connection.phone.about ? 'offline.refused.phone' : 'offline.refused.browser')}
    >
      {#if connection.phone.about}
        <button class="button" onclick={() => location.assign(KEEP_PAGE)}>{t('offline.set.up')}</button>
      {/if}
    </Row>
  {:else if offline.keeps || offline.asOf !== null}
    <Row
      id="{id}-size"
      title={t('offline.size')}
      lead={connection.isAway ? t('offline.needs.pc') : undefined}
    >
      {#snippet below()}
        <p
          class="status"
          data-testid="offline-status"
          data-updating={isUpdating}
          data-missing={missing}
          data-bytes={progress?.bytes ?? 0}
        >
          {t('offline.used', { size: texts.bytes(progress?.bytes ?? 0) })}
          {remark}
        </p>
      {/snippet}
      <select
        class="input"
        aria-labelledby="{id}-size"
        data-testid="offline-size"
        disabled={connection.isAway}
        value={choices.bytes}
        onchange={({ currentTarget }) => void offline.choose({ bytes: Number(currentTarget.value) })}
      >
        {#each new Set([...SIZES, choices.bytes]) as bytes (bytes)}
          <option value={bytes}>{texts.bytes(bytes)}</option>
        {/each}
      </select>
    </Row>
    {#if albums.length > 0}
      <div class="row albums">
        <Fold testid="offline-albums" title={t('offline.albums')}>
          {#each albums as { name } (name)}
            <label class="choice">
              <input
                type="checkbox"
                data-testid="offline-album"
                disabled={connection.isAway}
                checked={choices.albums.includes(name)}
                onchange={({ currentTarget }) => chooseAlbum(name, currentTarget.checked)}
              />
              <span dir="auto">{shownName(name)}</span>
            </label>
          {/each}
        </Fold>
      </div>
    {/if}
  {/if}
</Section>

<style>
  .status {
    color: var(--ink-soft);
  }

  .albums {
    padding: var(--space-2) var(--space-4);
  }
</style>
