<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import type { BackupDisk, BackupState, HouseholdSettings } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import BackupDisks from './BackupDisks.svelte';
  import BackupRefused from './BackupRefused.svelte';
  import BackupTest from './BackupTest.svelte';
  import { isFolder, isNewDisk, isOwn, isShared, standing, sharedDiskAdvice } from './backup';
  import './card.css';
  import CloudRemarks from './CloudRemarks.svelte';
  import { ago } from './device';
  import { kindOf, shownAddress, shownTrouble } from './location.svelte';
  import ReplaceDisk from './ReplaceDisk.svelte';

  interface Props {
    shared: HouseholdSettings;
    bucket: BackupState;
    /** Whether this device writes to the backup. Only such a device can test it, or take a disk off its list. */
    isWriter: boolean;
    oncredentials: () => void;
  }

  const { shared, bucket, isWriter, oncredentials }: Props = $props();

  const connection = getConnection();
  const { may } = connection;
  const household = getHousehold();

  let replacing = $state.raw<BackupDisk | null>(null);

  const stands = $derived(standing(bucket));
  const waiting = $derived(bucket.waiting ?? 0);
  const waitsForNetwork = $derived(
    waiting > 0 && !isFolder(bucket) && connection.ledger?.power?.waits_for_network,
  );
  const disks = $derived(bucket.disks ?? []);
  /** Not shown as a number, because it includes bookkeeping. */
  const lacksChanges = $derived(Boolean(bucket.changes_behind) || Boolean(bucket.blocks_behind));
  const isUnchecked = $derived(!lacksChanges && bucket.blocks_behind !== 0);
  const sharedDisk = $derived(sharedDiskAdvice(bucket));
  const shown = $derived.by(() => {
    if (bucket.disconnected && !bucket.leaves_out_history) return 'away';
    return stands === 'well' && sharedDisk ? 'same-disk' : stands;
  });
  /** Whether there is a `trouble` that the rest of the card does not explain. */
  const hasFault = $derived(
    Boolean(bucket.trouble) && !bucket.refused && !bucket.disconnected && !isShared(bucket),
  );
  /** Whether a remark below says the same as the library's `trouble`, or more. */
  const isRemarked = $derived(
    Boolean(bucket.archived || bucket.remarks?.some(({ text }) => text === bucket.trouble)),
  );

  const hasCredentials = $derived(
    kindOf(bucket.bucket ?? '') !== 'file' && may('POST /api/v1/backup/prepare'),
  );
  const asksCredentials = $derived(stands === 'trouble' || Boolean(bucket.lacks_credentials));

  const onreplace = (old: BackupDisk) => (replacing = old);
</script>

{#snippet credentials()}
  <button class="button" data-testid="bucket-credentials" onclick={oncredentials}
    >{t('credentials.open')}</button
  >
{/snippet}

<article
  class="household-card is-{shown}"
  data-testid="bucket-card"
  data-standing={shown === 'away' ? shown : stands}
>
  <div class="head">
    <span class="picture"><Icon name={isFolder(bucket) ? 'disk' : 'cloud'} size={24} /></span>
    <div class="title">
      <h3>{t('bucket.title')}</h3>
      <p class="presence">
        <span class="dot"></span>
        {t(`bucket.stands.${shown === 'behind' && waitsForNetwork ? 'metered' : shown}`)}
      </p>
      {#if bucket.lacks_credentials}
        <p class="trouble" role="alert" data-testid="bucket-no-credentials">{t('credentials.missing')}</p>
      {:else if bucket.leaves_out_history}
        <p class="trouble">{t('status.left_out')}.</p>
      {:else if hasFault && (isFolder(bucket) || isRemarked)}
        {#if isFolder(bucket)}<p class="trouble" role="alert">{t('bucket.check.disk')}</p>{/if}
        <details class="address">
          <summary>{t('bucket.details')}</summary>
          <p>{shownTrouble(bucket)}</p>
        </details>
      {:else if hasFault}
        <p class="trouble" role="alert" dir="auto">{shownTrouble(bucket)}</p>
      {/if}
      {#if sharedDisk}
        <p class="trouble" data-testid="bucket-same-disk">{t(sharedDisk)}</p>
      {/if}
      {#if isOwn(shared, bucket)}
        <p class="trouble">{t('bucket.own')}</p>
      {/if}
    </div>
  </div>
  <div class="body">
    {#if bucket.refused && !bucket.disconnected}<BackupRefused
        {bucket}
        refused={bucket.refused}
        {onreplace}
      />{/if}
    {#if isShared(bucket)}<p class="trouble" data-testid="bucket-shared">{t('bucket.shared')}</p>{/if}
    <CloudRemarks remarks={bucket.remarks} archived={bucket.archived} />
    {#if hasCredentials && asksCredentials}{@render credentials()}{/if}
    <Fold testid="bucket-details" title={t('device.details')}>
      <p class="address" data-testid="bucket-kind">
        <bdi dir="ltr">{shownAddress(bucket.bucket ?? t('bucket.none'))}</bdi>
        · {t(bucket.encrypted ? 'bucket.encrypted' : 'bucket.encrypted.not')}{bucket.votes
          ? ` · ${t('bucket.vote.on')}`
          : ''}
      </p>
      <!-- These facts are about the old disk until a new one is in use. -->
      {#if !isNewDisk(bucket)}<dl>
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
          {#if isWriter}
            <dt>{t('bucket.tested')}</dt>
            <dd data-testid="bucket-tested">
              {bucket.rehearsed_at ? ago(bucket.rehearsed_at, household.now) : t('bucket.tested.never')}
            </dd>
          {/if}
        </dl>{/if}
      {#if bucket.refused && bucket.disconnected}<BackupRefused
          {bucket}
          refused={bucket.refused}
          {onreplace}
        />{/if}
      {#if isWriter && !bucket.refused && !bucket.disconnected}<BackupTest {bucket} />{/if}
      {#if disks.length > 1}
        <BackupDisks {disks} onreplace={isWriter && disks.some(({ here }) => here) ? onreplace : null} />
      {/if}
      {#if hasCredentials && !asksCredentials}{@render credentials()}{/if}
    </Fold>
  </div>
</article>
{#if replacing}<ReplaceDisk old={replacing} onclose={() => (replacing = null)} />{/if}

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

  .is-away .dot,
  .is-looking .dot {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--ink-faint);
  }

  .is-trouble .dot {
    background: var(--danger);
  }
</style>
