<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import { senderName } from '../arrivals/news.svelte';
  import type { Photo } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { ago, shortName } from '../household/device';
  import { sharedDiskAdvice } from '../household/backup';
  import { t, texts } from '../i18n/i18n';
  import { holders, NAME_MAX, nameOf } from './replicas';

  interface Props {
    photo: Photo;
  }

  const { photo }: Props = $props();
  const connection = getConnection();
  const { news } = getBrowsing();

  const held = $derived(holders(photo.replicas, connection.ledger));
  const here = $derived(connection.ledger?.device);
  const inPlace = $derived(photo.in_place_on ?? []);
  const away = $derived(
    here !== undefined &&
      held.length + inPlace.length > 0 &&
      !held.some(({ is }) => is === 'here') &&
      !inPlace.includes(here.id),
  );

  const warning = $derived.by(() => {
    const bucket = connection.ledger?.bucket;
    if (held.length < 2 && inPlace.length > 0) return t('where.in.place.unsafe');
    if (held.length === 0) return t('where.lost');
    if (held.length === 1)
      return `${t('where.lone')} ${t(bucket ? 'where.lone.household' : 'where.lone.advice')}`;
    const advice = bucket?.on_library_disk ? sharedDiskAdvice(bucket) : null;
    return advice && held.every(({ is }) => is !== 'device') ? t(advice) : null;
  });

  const adder = $derived(nameOf(photo.added_by, connection.ledger));
  const sender = $derived(news.withId(photo.sender));
  const isSent = $derived(sender?.kind === 'phone' || sender?.kind === 'guests');
  const named = $derived(isSent ? senderName(sender) : texts.isolated(shortName(adder, NAME_MAX)));
  const isCalm = $derived(
    held.length + inPlace.length > 0 && connection.ledger?.summary.risks.at(-1)?.tone === 'waiting',
  );

  const moment = (at: string) => texts.moment(at, { dateStyle: 'long', timeStyle: 'short' });
</script>

<section aria-label={t('where.title')} data-testid="where">
  <h4>{t('where.title')}</h4>
  {#if photo.purged}
    <p class="soft">{t('where.purged')}</p>
  {:else}
    <ul>
      {#if away && here}
        <li data-testid="where-away">
          <Icon name="device" size={18} />
          <span class="name" dir="auto" title={here.name}>{here.name}</span>
          <span class="soft">{t('where.coming')}</span>
        </li>
      {/if}
      {#each inPlace as device (device)}
        {@const name = nameOf(device, connection.ledger)}
        <li data-testid="where-in-place">
          <Icon name="folder" size={18} />
          <span class="name" dir="auto" title={name}>{name}</span>
          <span class="soft">{t('where.in.place')}</span>
        </li>
      {/each}
      {#each held as holder (holder.device)}
        {@const name = holder.name ?? t('bucket.title')}
        <li data-testid="where-copy" data-device={holder.device}>
          <Icon name={holder.is === 'bucket' ? 'cloud' : 'device'} size={18} />
          <span class="name" dir="auto" title={name}>{name}</span>
          <span class="soft">
            {#if holder.is === 'here'}{t('where.here')} ·{/if}
            {#if !holder.reachable && holder.seen_at}
              <span data-testid="where-seen" title={moment(holder.seen_at)}>
                {t('device.seen', { when: ago(holder.seen_at, Date.now()) })}</span
              > ·
            {/if}
            {#if holder.verified_at}
              <span title={moment(holder.verified_at)}>
                {t('where.verified', { when: ago(holder.verified_at, Date.now()) })}
              </span>
            {:else}
              {t('where.unverified')}
            {/if}
          </span>
        </li>
      {/each}
    </ul>
    {#if warning}
      <p class="lone" data-testid="where-lone">
        <Icon name={isCalm ? 'clock' : 'warning'} size={16} />
        <span>{warning}</span>
      </p>
    {/if}
  {/if}
  <p class="soft" data-testid="where-added" title={isSent ? undefined : adder}>
    {photo.added_at
      ? t('where.added', { device: named, when: moment(photo.added_at) })
      : t('where.added.pending', { device: named })}
  </p>
</section>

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

  li {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    column-gap: var(--space-3);
    padding: var(--space-1) 0;
  }

  li > :global(svg) {
    grid-row: 1 / 3;
    margin-top: 2px;
    color: var(--ink-soft);
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  li .soft {
    grid-column: 2;
  }

  /* Lower case after "This device ·", otherwise capitalised. */
  li .soft::first-letter {
    text-transform: uppercase;
  }

  .soft {
    color: var(--ink-soft);
    font-size: 13px;
    overflow-wrap: anywhere;
  }

  section > .soft {
    margin-top: var(--space-2);
  }

  .lone {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--space-2);
    margin: var(--space-2) 0;
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-control);
    background: var(--accent-soft);
    font-size: var(--text-small);
    line-height: 1.45;
  }

  .lone > :global(svg) {
    color: var(--accent);
  }
</style>
