<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { awayFrom } from '../household/copies';
  import { shortName } from '../household/device';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t, texts } from '../i18n/i18n';
  import { placeholder } from '../timeline/placeholder';
  import { Purging } from '../trash/purging.svelte';
  import type { Subject } from './actions.svelte';

  interface Props {
    subject: Subject;
  }

  const { subject }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;
  const { actions } = getEditing();

  /** The number of last copies to add per click. */
  const BATCH = 60;

  const purging = new Purging(backend, actions, () => subject);
  let agreed = $state(false);
  let shown = $state(BATCH);
  /** Whether the originals are also deleted from a backup. */
  let bucket = $state(false);

  onMount(() => {
    backend.householdSettings().then(
      (agreed) => (bucket = (agreed.bucket ?? null) !== null),
      // If it is unknown, mention the backup anyway.
      () => (bucket = true),
    );
    return () => purging.stop();
  });

  const { count } = $derived(subject);
  /** Changes on these devices are not known here yet. */
  const away = $derived(
    awayFrom(connection.ledger)
      .filter((member) => !member.outdated)
      .map(({ name }) => texts.isolated(shortName(name, 60))),
  );
  const last = $derived(purging.last.length);
  const ready = $derived(!purging.busy && (purging.stage === 'ask' || agreed));

  function go() {
    // A second check may find more last copies. They need a new confirmation.
    void purging.go().then(() => (agreed = false));
  }
</script>

<Dialog
  testid="ask-purge"
  title={t('purge.title', { count })}
  wide={purging.stage === 'last'}
  onclose={() => actions.dismiss()}
>
  {#if purging.stage === 'ask'}
    <p>{t(bucket ? 'purge.lead.bucket' : 'purge.lead', { count })}</p>
    <p>{t('purge.kept', { count })}</p>
    {#if away.length > 0}
      <p class="away" data-testid="purge-away">
        {t('purge.away', { count: away.length, names: texts.list(away, 'conjunction') })}
      </p>
    {/if}
    <OlderDevices />
  {:else if purging.stage === 'looking'}
    <p role="status">{t('purge.looking', { looked: purging.looked, count })}</p>
    <progress max={count} value={purging.looked} aria-label={t('purge.looking.label')}></progress>
  {:else}
    <div class="warning" data-testid="purge-last" data-count={last}>
      <Icon name="warning" size={22} />
      <p>{last === count ? t('purge.last.all', { count }) : t('purge.last', { count: last })}</p>
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul tabindex="0" aria-label={t('purge.last.label')}>
      {#each purging.last.slice(0, shown) as photo (photo.id)}
        {@const blurred = placeholder(photo.thumbhash)}
        <li data-testid="last-copy" data-photo-id={photo.id}>
          <span class="picture" style:background-image={blurred ? `url("${blurred}")` : undefined}>
            {#if photo.kind === 'file'}
              <Icon name="files" size={26} />
            {:else}
              <img src={backend.thumbnailUrl(photo.id, 256)} alt="" loading="lazy" draggable="false" />
            {/if}
          </span>
          <span class="name" dir="auto" title={photo.name}>{photo.name}</span>
        </li>
      {/each}
    </ul>
    {#if last > shown}
      <button class="button more" onclick={() => (shown += BATCH)}>
        {t('purge.last.more', { count: last - shown })}
      </button>
    {/if}
    <label class="agree">
      <input type="checkbox" data-testid="purge-agree" bind:checked={agreed} disabled={purging.busy} />
      <span>{t('purge.agree', { count: last })}</span>
    </label>
  {/if}
  {#if purging.fault}
    <p class="fault" role="alert" data-testid="purge-fault">
      {t('actions.failed', { reason: purging.fault })}
    </p>
  {/if}
  <div class="end">
    <button class="button" data-testid="purge-cancel" onclick={() => actions.dismiss()}>
      {t('ask.cancel')}
    </button>
    <button class="button danger" data-testid="purge-go" disabled={!ready} onclick={go}>
      {t(purging.stage === 'last' ? 'purge.go.last' : 'purge.go', { count })}
    </button>
  </div>
</Dialog>

<style>
  p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  p + p {
    margin-top: var(--space-2);
  }

  .away {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--ink);
  }

  progress {
    width: 100%;
    margin-top: var(--space-3);
    accent-color: var(--accent);
  }

  .warning {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
  }

  .warning :global(svg) {
    color: var(--danger);
  }

  .warning p {
    color: var(--ink);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(96px, 1fr));
    gap: var(--space-3);
    max-height: 290px;
    margin-top: var(--space-3);
    padding: 2px;
    overflow: auto;
  }

  li {
    min-width: 0;
  }

  .picture {
    display: grid;
    place-items: center;
    aspect-ratio: 4 / 3;
    overflow: hidden;
    border-radius: var(--radius-tile);
    background: var(--placeholder) center / cover no-repeat;
    color: var(--ink-faint);
  }

  img {
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .name {
    display: block;
    margin-top: 2px;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .more {
    margin-top: var(--space-3);
  }

  .agree {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    margin-top: var(--space-4);
    text-wrap: pretty;
  }

  .fault {
    margin-top: var(--space-3);
    color: var(--danger);
  }
</style>
