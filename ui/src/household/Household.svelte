<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Member } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import { ClickGuard } from '../design/click-guard.svelte';
  import { t, texts } from '../i18n/i18n';
  import AccessPaused from './AccessPaused.svelte';
  import AddDevice from './AddDevice.svelte';
  import SharedSettings from './SharedSettings.svelte';
  import Attention from './Attention.svelte';
  import StartOver from './StartOver.svelte';
  import { standing } from './bucket';
  import BucketCard from './BucketCard.svelte';
  import BucketDialog from './BucketDialog.svelte';
  import CredentialsDialog from './CredentialsDialog.svelte';
  import ConflictsLine from './ConflictsLine.svelte';
  import DeletedFiles from './DeletedFiles.svelte';
  import { inOrder } from './device';
  import DeviceCard from './DeviceCard.svelte';
  import { mayChange, newcomer } from './household-state.svelte';
  import { countdown } from './invitation';
  import RecoveryKeyDialog from './RecoveryKeyDialog.svelte';
  import { aboutLostFile, isLoneCopy, majority, missed, TONE_ICONS } from './status-text';
  import LateChanges from './LateChanges.svelte';
  import Newcomer from './Newcomer.svelte';
  import NewVersions from './NewVersions.svelte';
  import Recover from './Recover.svelte';
  import RemoveDevice from './RemoveDevice.svelte';
  import RiskActions from './RiskActions.svelte';
  import type { Risk } from './safety';
  import SettingConflicts from './SettingConflicts.svelte';
  import Theft from './Theft.svelte';
  import TokenDialog from './TokenDialog.svelte';
  import Transfers from './Transfers.svelte';

  const connection = getConnection();
  const household = getHousehold();
  const { settings } = household;

  let adding = $state(false);
  let removing = $state.raw<Member | null>(null);
  let backup = $state<HTMLElement>();
  let asking = $state<'bucket' | 'credentials' | 'key' | 'recover' | null>(null);

  const ledger = $derived(connection.ledger);
  const heard = $derived(connection.status.line);
  /** Null while the library does not respond: the status may be out of date. */
  const line = $derived(
    heard && !connection.online
      ? { ...heard, tone: 'waiting' as const, advice: t('household.unheard') }
      : heard,
  );
  const members = $derived(ledger ? inOrder(ledger.members, ledger.device.id) : []);
  /** A voting bucket has its own card. */
  const devices = $derived(members.filter((member) => member.role !== 'bucket'));
  const rule = $derived(majority(members));
  /** Those that the heading does not tell of. */
  const risks = $derived(connection.status.risks.filter(({ query }) => query !== line?.risk?.query));
  const lostFiles = $derived(
    (ledger?.lost_files ?? []).filter((file) => aboutLostFile(file) !== line?.advice),
  );
  const leadsToBackup = $derived(connection.status.risks.some(({ action }) => action === 'show'));
  /** Just after the start, other devices may still be connecting. */
  const ALONE_MIN_MS = 20_000;
  const copied = $derived(ledger !== null && isLoneCopy(ledger));
  const lost = $derived(
    ledger?.standing === 'good' &&
      !ledger.read_only &&
      connection.status.alone !== null &&
      household.now - connection.status.alone >= ALONE_MIN_MS &&
      missed(members).length > 0,
  );
  /** Why an invitation was not withdrawn. */
  let kept = $state<string | null>(null);

  /** There is nothing to compare for devices that were removed again. */
  const uncompared = $derived(
    household.uncompared.filter((given) => given.state !== 'joined' || newcomer(given, members) !== null),
  );

  const steady = new ClickGuard();
  const shownNewcomers = $derived(uncompared.map(({ id, state }) => id + state).join());

  $effect(() => {
    if (shownNewcomers !== '') untrack(() => steady.moved());
  });

  onMount(() => {
    household.show();
    return () => household.close();
  });

  const showBackup = () => backup?.scrollIntoView({ block: 'center' });

  async function withdraw(id: string) {
    kept = null;
    try {
      await household.withdraw(id);
    } catch (error) {
      kept = messageOf(error);
    }
  }
</script>

{#snippet remedies(risk: Risk)}
  <RiskActions
    {risk}
    may={ledger !== null && mayChange(ledger)}
    onchoose={() => (asking = 'bucket')}
    onshow={showBackup}
  />
{/snippet}

<Page testid="household" title={ledger?.household ?? t('household.label')} column={1080}>
  {#snippet actions()}
    {#if ledger && mayChange(ledger)}
      <button class="button primary" data-testid="add-device" onclick={() => (adding = true)}>
        <Icon name="plus" size={18} />
        {t('invite.button')}
      </button>
    {/if}
  {/snippet}
  {#if ledger && line}
    <section class="state {line.tone}" data-testid="household-state" data-tone={line.tone}>
      <span class="sign">
        <Icon name={TONE_ICONS[line.tone]} size={24} />
      </span>
      <div role="status">
        <h3>{line.sentence}</h3>
        {#if line.advice}<p class="advice">{line.advice}</p>{/if}
        {#if ledger.restored && !ledger.read_only}<p class="advice">{t('restored.note')}</p>{/if}
      </div>
      {#if line.risk}<div class="remedies">{@render remedies(line.risk)}</div>{/if}
      <p class="facts">
        {#if rule.voters > 1 && ledger.standing === 'good'}
          <span>
            {rule.voters === 2 ? t('household.majority.both') : t('household.majority', rule)}
          </span>
        {/if}
      </p>
    </section>

    {#if !mayChange(ledger) && connection.backend.desktop}<StartOver />{/if}
    {#if ledger.access_paused && mayChange(ledger)}<AccessPaused />{/if}
    {#if ledger.deleted_files && mayChange(ledger)}
      {#key ledger.deleted_files}<DeletedFiles />{/key}
    {/if}
    {#if ledger.bucket?.new_versions && mayChange(ledger)}
      <NewVersions count={ledger.bucket.new_versions} bytes={ledger.bucket.new_version_bytes ?? 0} />
    {/if}
    {#each lostFiles as file (file.name)}<Attention testid="lost-file" text={aboutLostFile(file)} />{/each}

    {#if mayChange(ledger)}<Theft {ledger} oncredentials={() => (asking = 'credentials')} />{/if}

    <!-- Risks of losing photos come before the devices. -->
    {#if settings.bucket && standing(settings.bucket) === 'trouble' && !leadsToBackup}
      <Attention testid="household-backup" text={t('bucket.attention')}>
        <button class="button" data-testid="household-backup-go" onclick={showBackup}
          >{t('bucket.attention.show')}</button
        >
      </Attention>
    {/if}
    {#each risks as risk (risk.query)}
      <Attention testid="household-risk" text="{risk.sentence}. {risk.advice}">
        {@render remedies(risk)}
      </Attention>
    {/each}
    {#each ledger.bucket?.late ?? [] as late (late.device)}<LateChanges {late} />{/each}
    <ConflictsLine />
    {#if settings.shared}<SettingConflicts conflicts={settings.shared.conflicts} />{/if}

    <!-- The open dialog shows its own invitation. -->
    {#each adding ? [] : uncompared as given (given.id)}
      <Newcomer {given} moving={steady.moving} ondiffer={(member) => (removing = member)} />
    {/each}

    <ul class="cards" aria-label={t('household.devices')}>
      {#each devices as member (member.id)}
        <li>
          <DeviceCard {member} {members} {ledger} onremove={() => (removing = member)} />
        </li>
      {/each}
      {#if settings.shared && settings.bucket}
        <li bind:this={backup}>
          <BucketCard
            shared={settings.shared}
            bucket={settings.bucket}
            isWriter={mayChange(ledger) && !ledger.restored}
            oncredentials={() => (asking = 'credentials')}
          />
        </li>
      {/if}
      {#if devices.length === 1 && mayChange(ledger)}
        <li class="alone">
          <Icon name="devices" size={32} />
          <h3>{t('household.alone.title')}</h3>
          <p>{t('household.alone')}</p>
          <button class="button" data-testid="add-first-device" onclick={() => (adding = true)}>
            {t('invite.button')}
          </button>
        </li>
      {/if}
    </ul>

    {#if ledger.transfers && (devices.length > 1 || ledger.bucket || ledger.transfers.paused)}<Transfers
        transfers={ledger.transfers}
      />{/if}
    {#each household.open as given (given.id)}
      <section class="invitation" data-testid="open-invitation">
        <Icon name="ticket" />
        <p>
          {t(given.role === 'observer' ? 'invite.open.observer' : 'invite.open')}
          <span>{t('invite.left', { time: countdown(given.leftMs) })}</span>
        </p>
        {#if given.id === household.made?.id}
          <button class="button" onclick={() => (adding = true)}>{t('invite.show')}</button>
        {/if}
        <button class="button" data-testid="withdraw" onclick={() => withdraw(given.id)}>
          {t('invite.withdraw')}
        </button>
      </section>
    {/each}
    {#if kept}
      <p class="fault" role="alert">
        {t('invite.withdraw.failed', { reason: texts.isolated(kept) })}
      </p>
    {/if}
    <!-- The page already shows that Kinfolio is not responding. -->
    {#if household.fault && connection.online}
      <p class="fault" role="alert">
        {t('invite.trouble', { reason: texts.isolated(household.fault) })}
      </p>
    {/if}

    {#if lost || copied}
      <button class="quiet" data-testid="recover-open" onclick={() => (asking = 'recover')}>
        {t(copied ? 'recover.open.copied' : 'recover.open')}
      </button>
    {/if}

    {#if settings.shared}
      <SharedSettings
        shared={settings.shared}
        may={mayChange(ledger)}
        onbucket={() => (asking = 'bucket')}
        onkey={() => (asking = 'key')}
      />
    {/if}
    {#if settings.fault && connection.online}
      <p class="fault" role="alert" data-testid="settings-fault">
        {t('settings.trouble', { reason: texts.isolated(settings.fault) })}
      </p>
    {/if}
  {/if}
</Page>

{#if adding}
  <AddDevice onclose={() => (adding = false)} />
{/if}
{#if asking === 'bucket' && settings.shared}
  <BucketDialog shared={settings.shared} onclose={() => (asking = null)} />
{/if}
{#if asking === 'credentials' && settings.bucket?.bucket}
  <CredentialsDialog address={settings.bucket.bucket} onclose={() => (asking = null)} />
{/if}
{#if asking === 'key' && ledger}
  <RecoveryKeyDialog household={ledger.household} onclose={() => (asking = null)} />
{/if}
{#if asking === 'recover' && ledger}
  <Recover {ledger} onclose={() => (asking = null)} />
{/if}
{#if removing && ledger}
  <RemoveDevice member={removing} {ledger} onclose={() => (removing = null)} />
{/if}
<!-- Last, so that it opens above the dialog whose button needs the token. -->
{#if household.token.question}
  <TokenDialog question={household.token.question} />
{/if}

<style>
  .state {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: start;
    gap: 2px var(--space-4);
  }

  .sign {
    display: grid;
    place-items: center;
    grid-row: 1 / 3;
    width: 48px;
    height: 48px;
    border-radius: 50%;
    background: color-mix(in srgb, var(--good) 16%, transparent);
    color: var(--good);
  }

  .warning .sign,
  .waiting .sign {
    background: var(--accent-soft);
    color: var(--accent);
  }

  .trouble .sign {
    background: var(--danger-soft);
    color: var(--danger);
  }

  .state h3 {
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.015em;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }

  .advice {
    max-width: 88ch;
    margin-top: var(--space-1);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .remedies {
    grid-column: 2;
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-block: var(--space-2);
  }

  .facts {
    grid-column: 2;
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-5);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr));
    gap: var(--space-4);
  }

  /* All card headers of a row are as tall as the tallest name, so that the details line up. */
  .cards > li {
    display: grid;
    grid-row: span 2;
    grid-template-rows: subgrid;
    min-width: 0;
  }

  .cards > .alone {
    grid-template-rows: none;
    align-content: center;
    justify-items: center;
    gap: var(--space-2);
    padding: var(--space-5);
    border-radius: var(--radius-card);
    border: 2px dashed var(--line-strong);
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
  }

  .alone h3 {
    color: var(--ink);
    font-size: var(--text-large);
    font-weight: 600;
  }

  .alone .button {
    margin-top: var(--space-2);
    color: var(--ink);
  }

  .quiet {
    justify-self: start;
    border-radius: 4px;
    color: var(--ink-soft);
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  .quiet:hover {
    color: var(--ink);
  }

  .invitation {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-3) var(--space-3) var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  .invitation > :global(svg) {
    flex: none;
    color: var(--accent);
  }

  .invitation p {
    flex: 1;
  }

  .invitation span {
    margin-inline-start: var(--space-2);
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
</style>
