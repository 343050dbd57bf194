<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { HouseholdSettings } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { interval, intervals, NEVER, offlineLimits, timeZones } from './bucket';
  import { whyNot } from './household-state.svelte';
  import { shownAddress } from './location.svelte';

  interface Props {
    shared: HouseholdSettings;
    /** Whether this device can change settings. */
    may: boolean;
    onbucket: () => void;
    onkey: () => void;
  }

  const { shared, may, onbucket, onkey }: Props = $props();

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
    return span === NEVER
      ? t('settings.never')
      : t('settings.after', { time: texts.isolated(interval(span)) });
  }
</script>

{#snippet about(what: Chosen, title: string, lead: string)}
  <div>
    <h3 id="{id}-{what}">{title}</h3>
    <p>{lead}</p>
    {#if waits(what)}<p role="status">{t('device.waits')}</p>{/if}
    {#if faults[what]}<p class="fault" role="alert">{faults[what]}</p>{/if}
  </div>
{/snippet}

{#snippet choice(what: Chosen, testid: string, choices: string[], told: (value: string) => string)}
  <select
    class="input"
    data-testid={testid}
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
{/snippet}

<section data-testid="household-settings" aria-labelledby="{id}-title">
  <h2 id="{id}-title">{t('settings.title')}</h2>
  <p class="lead">{t('settings.lead')}</p>
  <ul>
    <li>
      <span class="sign"><Icon name="cloud" size={22} /></span>
      <div>
        <h3>{t('bucket.title')}</h3>
        {#if shared.bucket}
          <p data-testid="agreed-bucket">
            <bdi dir="ltr">{shownAddress(shared.bucket)}</bdi>
            · {t(shared.bucket_encrypted ? 'bucket.encrypted' : 'bucket.encrypted.not')}
          </p>
        {:else}
          <p data-testid="agreed-bucket">{t('settings.bucket.none')}</p>
        {/if}
      </div>
      {#if may}
        <button class="button" data-testid="change-bucket" onclick={onbucket}>
          {t(shared.bucket ? 'settings.change' : 'settings.bucket.set')}
        </button>
      {/if}
    </li>
    {#if canVote || shared.bucket_voter}
      <li>
        <span class="sign"><Icon name="device" size={22} /></span>
        <div>
          <h3>{t(shared.bucket_voter ? 'bucket.vote.on' : 'bucket.vote.off')}</h3>
          <p>{t('bucket.vote.lead')}</p>
          {#if voteWaits}<p role="status">{t('device.waits')}</p>{/if}
          {#if voteFault}<p class="fault" role="alert">{voteFault}</p>{/if}
        </div>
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
      </li>
    {/if}
    <li>
      <span class="sign"><Icon name="check" size={22} /></span>
      {@render about('scrub_every', t('settings.scrub'), t('settings.scrub.lead'))}
      {@render choice('scrub_every', 'scrub-every', intervals(shared.scrub_every), every)}
    </li>
    <li>
      <span class="sign"><Icon name="clock" size={22} /></span>
      {@render about('prune_after', t('settings.prune'), t('settings.prune.lead'))}
      {@render choice('prune_after', 'prune-after', offlineLimits(shared.prune_after), after)}
    </li>
    <li>
      <span class="sign"><Icon name="map" size={22} /></span>
      {@render about('time_zone', t('settings.zone'), t('settings.zone.lead'))}
      {@render choice('time_zone', 'time-zone', [...new Set(['', ...zones])], zone)}
    </li>
    <li>
      <span class="sign"><Icon name="key" size={22} /></span>
      <div>
        <h3>{t('key.title')}</h3>
        <p>{t('key.lead')}</p>
      </div>
      <button class="button" data-testid="show-key" onclick={onkey}>{t('key.open')}</button>
    </li>
  </ul>
</section>

<style>
  h2 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  .lead {
    color: var(--ink-soft);
  }

  ul {
    margin-top: var(--space-3);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-4);
    padding: var(--space-4);
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  .sign {
    align-self: start;
    height: 1.45em;
    color: var(--ink-soft);
  }

  h3 {
    font-size: var(--text-body);
    font-weight: 600;
    hyphens: auto;
    overflow-wrap: anywhere;
  }

  p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  p.fault {
    color: var(--danger);
  }

  select.input {
    width: auto;
    min-height: 36px;
  }

  @media (max-width: 620px) {
    li {
      grid-template-columns: auto minmax(0, 1fr);
    }

    li > :global(:last-child) {
      grid-column: 2;
      justify-self: start;
    }
  }
</style>
