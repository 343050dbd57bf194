<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import type { HouseholdSettings } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import { interval, intervals, NEVER, offlineLimits, timeZones } from './backup';
  import { whyNot } from './household-state.svelte';
  import { shownAddress } from './location.svelte';
  import { majority } from './members';

  interface Props {
    shared: HouseholdSettings;
    /** Whether this device can change settings. */
    may: boolean;
    onbackup: () => void;
    onkey: () => void;
    /** More under “Advanced”. */
    children: Snippet;
  }

  const { shared, may, onbackup, onkey, children }: Props = $props();

  const connection = getConnection();
  const household = getHousehold();
  const { settings } = household;
  const id = $props.id();

  /** The settings that are chosen from a list. */
  type Chosen = 'scrub_every' | 'prune_after' | 'time_zone';
  let busy = $state<Chosen | null>(null);
  let faults = $state<Partial<Record<Chosen, string | null>>>({});
  /** Requested values that wait until enough devices are online. Without a value, the text is empty. */
  let pendingChoices = $state<Partial<Record<Chosen, string | null>>>({});

  /** Whether all 400 time zones are in the list. Drawing them with the page would slow it down. */
  let listsZones = $state(false);
  const zones = $derived(listsZones ? timeZones(shared.time_zone) : [shared.time_zone ?? '']);

  let voting = $state(false);
  let voteFault = $state<string | null>(null);
  /** The requested value, while it waits until enough devices are online. */
  let pendingVote = $state<boolean | null>(null);
  const voteWaits = $derived(pendingVote !== null && pendingVote !== shared.bucket_voter);
  /** A folder cannot vote, only cloud storage can. */
  const canVote = $derived(shared.bucket && !shared.bucket.startsWith('file:'));

  const rule = $derived.by(() => {
    const { needed, voters } = majority(connection.ledger?.members ?? []);
    if (voters < 2 || connection.ledger?.standing !== 'good') return '';
    return voters === 2 ? t('household.majority.both') : t('household.majority', { needed, voters });
  });

  async function vote() {
    const votes = !shared.bucket_voter;
    voting = true;
    voteFault = null;
    try {
      const state = await settings.change({ bucket_voter: votes });
      pendingVote = state === 'pending' ? votes : null;
    } catch (error) {
      voteFault = t('settings.failed', { reason: whyNot(error) });
    } finally {
      voting = false;
    }
  }

  function waits(what: Chosen): boolean {
    const pendingChoice = pendingChoices[what] ?? null;
    return pendingChoice !== null && pendingChoice !== (shared[what] ?? '');
  }

  async function choose(what: Chosen, select: HTMLSelectElement) {
    busy = what;
    faults[what] = null;
    try {
      const state = await settings.change({ [what]: select.value || null });
      pendingChoices[what] = state === 'pending' ? select.value : null;
    } catch (error) {
      faults[what] = t('settings.failed', { reason: whyNot(error) });
    } finally {
      // Show the current value, not the requested one.
      select.value = (settings.shared ?? shared)[what] ?? '';
      busy = null;
    }
  }

  function every(span: string): string {
    return t('settings.every', { time: texts.isolated(interval(span)) });
  }

  function zone(name: string): string {
    return name === '' ? t('settings.zone.none') : name.replaceAll('_', ' ');
  }

  function after(span: string): string {
    // German says "7 Tage", but "nach 7 Tagen".
    if (/^\d+d$/.test(span)) return t('settings.after.days', { count: parseInt(span) });
    if (span === NEVER) return t('settings.never');
    // German declines the days after this word, but not the hours.
    if (/^\d+d$/.test(span)) return t('settings.after.days', { count: Number.parseInt(span) });
    return t('settings.after', { time: texts.isolated(interval(span)) });
  }
</script>

{#snippet waiting(isWaiting: boolean)}
  {#if isWaiting}<p role="status">{t('device.waits')}</p>{/if}
{/snippet}

{#snippet choice(
  what: Chosen,
  name: 'scrub' | 'prune' | 'zone',
  choices: string[],
  told: (value: string) => string,
)}
  <Row
    id="{id}-{what}"
    title={t(`settings.${name}`)}
    lead={t(`settings.${name}.lead`)}
    fault={faults[what] ?? null}
  >
    {#snippet below()}{@render waiting(waits(what))}{/snippet}
    <select
      class="input"
      data-testid={what.replace('_', '-')}
      aria-labelledby="{id}-{what}"
      value={shared[what] ?? ''}
      disabled={!may || busy !== null}
      onpointerdown={() => (listsZones = true)}
      onfocus={() => (listsZones = true)}
      onchange={(event) => choose(what, event.currentTarget)}
    >
      {#each choices as value (value)}
        <option {value}>{told(value)}</option>
      {/each}
    </select>
  </Row>
{/snippet}

<div class="settings" data-testid="household-settings">
  <Section testid="household-safety" title={t('settings.title')}>
    <Row title={t('bucket.title')}>
      {#snippet below()}
        <p data-testid="agreed-bucket">
          {#if shared.bucket}
            <bdi dir="ltr">{shownAddress(shared.bucket)}</bdi>
            · {t(shared.bucket_encrypted ? 'bucket.encrypted' : 'bucket.encrypted.not')}
          {:else}
            {t('settings.bucket.none')}
          {/if}
        </p>
      {/snippet}
      {#if may}
        <button class="button" data-testid="change-bucket" onclick={onbackup}>
          {t(shared.bucket ? 'settings.change' : 'settings.bucket.set')}
        </button>
      {/if}
    </Row>
    <Row title={t('key.title')} lead={t('key.lead')}>
      <button class="button" data-testid="show-key" onclick={onkey}>{t('key.open')}</button>
    </Row>
  </Section>
  <Fold testid="household-advanced" title={t('prefs.advanced')} large>
    <Section testid="household-rules" title={t('settings.all')} lead={rule}>
      {#if canVote || shared.bucket_voter}
        <Row
          title="{t('bucket.title')}: {t(shared.bucket_voter ? 'bucket.vote.on' : 'bucket.vote.off')}"
          lead={t('bucket.vote.lead')}
          fault={voteFault}
        >
          {#snippet below()}{@render waiting(voteWaits)}{/snippet}
          {#if may}
            <button
              class="button"
              data-testid="bucket-vote"
              disabled={voting}
              aria-busy={voting}
              onclick={vote}
            >
              {t(shared.bucket_voter ? 'bucket.vote.end' : 'bucket.vote.give')}
            </button>
          {/if}
        </Row>
      {/if}
      {@render choice('scrub_every', 'scrub', intervals(shared.scrub_every), every)}
      {@render choice('prune_after', 'prune', offlineLimits(shared.prune_after), after)}
      {@render choice('time_zone', 'zone', [...new Set(['', ...zones])], zone)}
    </Section>
    {@render children()}
  </Fold>
</div>

<style>
  .settings {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-5);
  }

  p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
</style>
