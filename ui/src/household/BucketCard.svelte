<script lang="ts">
  import type { HouseholdSettings, BucketState } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import BackupDisks from './BackupDisks.svelte';
  import BackupRefused from './BackupRefused.svelte';
  import { isFolder, isOwn, standing } from './bucket';
  import './card.css';
  import { kindOf, shownAddress, shownTrouble } from './location.svelte';

  interface Props {
    shared: HouseholdSettings;
    bucket: BucketState;
    oncredentials: () => void;
  }

  const { shared, bucket, oncredentials }: Props = $props();

  const stands = $derived(standing(bucket));
  const waiting = $derived(bucket.waiting ?? 0);
  const disks = $derived(bucket.disks ?? []);
  /** Not shown as a number, because it includes bookkeeping. */
  const lacksChanges = $derived(Boolean(bucket.changes_behind) || Boolean(bucket.blocks_behind));
  const isUnchecked = $derived(!lacksChanges && bucket.blocks_behind !== 0);
  const shown = $derived(stands === 'well' && bucket.on_library_disk ? 'same-disk' : stands);
</script>

<article class="household-card is-{shown}" data-testid="bucket-card" data-standing={stands}>
  <div class="head">
    <span class="picture"><Icon name={isFolder(bucket) ? 'disk' : 'cloud'} size={24} /></span>
    <div class="title">
      <h3>{t('bucket.title')}</h3>
      <p class="presence">
        <span class="dot"></span>
        {t(`bucket.stands.${shown}`)}
      </p>
      <p class="address" dir="ltr" title={bucket.bucket}>{shownAddress(bucket.bucket ?? t('bucket.none'))}</p>
      <p class="address" data-testid="bucket-kind">
        {t(bucket.encrypted ? 'bucket.encrypted' : 'bucket.encrypted.not')}{bucket.votes
          ? ` · ${t('bucket.vote.on')}`
          : ''}
      </p>
      {#if bucket.lacks_credentials}
        <p class="trouble" role="alert" data-testid="bucket-no-credentials">{t('credentials.missing')}</p>
      {:else if bucket.trouble && !bucket.refused && isFolder(bucket)}
        <p class="trouble" role="alert">{t('bucket.check.disk')}</p>
        <details class="address">
          <summary>{t('bucket.details')}</summary>
          <p lang="en">{shownTrouble(bucket)}</p>
        </details>
      {:else if bucket.trouble && !bucket.refused}
        <p class="trouble" role="alert" dir="auto">{shownTrouble(bucket)}</p>
      {/if}
      {#if bucket.on_library_disk}
        <p class="trouble" data-testid="bucket-same-disk">{t('bucket.same.disk')}</p>
      {/if}
      {#if isOwn(shared, bucket)}
        <p class="trouble">{t('bucket.own')}</p>
      {/if}
    </div>
  </div>
  <div class="body">
    {#if bucket.refused}<BackupRefused refused={bucket.refused} />{/if}
    <dl>
      <dt>{t('bucket.changes')}</dt>
      <dd data-testid="bucket-ledger">
        {#if bucket.blocks === null || bucket.blocks === undefined || isUnchecked}
          {t('device.unheard')}
        {:else if lacksChanges}
          <span class="behind">{t('bucket.changes.behind')}</span>
        {:else}
          <span class="current">{t('device.current')}</span>
        {/if}
      </dd>
      <dt>{t('device.placement')}</dt>
      <dd data-testid="bucket-originals">
        {bucket.originals === null || bucket.originals === undefined
          ? t('device.unheard')
          : texts.number(bucket.originals)}
      </dd>
      <dt>{t('bucket.waiting')}</dt>
      <dd class:behind={waiting > 0} data-testid="bucket-waiting">
        {#if bucket.waiting === null || bucket.waiting === undefined}
          {t('device.unheard')}
        {:else}
          {waiting > 0 ? texts.number(waiting) : t('device.pending.none')}
        {/if}
      </dd>
      {#if bucket.failed > 0}
        <dt>{t('bucket.failed')}</dt>
        <dd class="behind">{texts.number(bucket.failed)}</dd>
      {/if}
    </dl>
    {#if disks.length > 1}<BackupDisks {disks} />{/if}
    {#if kindOf(bucket.bucket ?? '') !== 'file'}
      <button class="button" data-testid="bucket-credentials" onclick={oncredentials}
        >{t('credentials.open')}</button
      >
    {/if}
  </div>
</article>

<style>
  .address,
  .trouble {
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .trouble {
    margin-top: var(--space-1);
    color: var(--ink);
  }

  summary {
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  .is-same-disk .dot,
  .is-behind .dot {
    background: var(--accent);
  }

  .is-looking .dot {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--ink-faint);
  }

  .is-trouble .dot {
    background: var(--danger);
  }
</style>
