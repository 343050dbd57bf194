<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import PhoneCard from '../arrivals/PhoneCard.svelte';
  import { messageOf } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import type { Member } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import { ClickGuard } from '../design/click-guard.svelte';
  import HeldChanges from '../links/HeldChanges.svelte';
  import { t, texts } from '../i18n/i18n';
  import FolderCards from '../in-place/FolderCards.svelte';
  import FolderList from '../in-place/FolderList.svelte';
  import AccessPaused from './AccessPaused.svelte';
  import AddDevice from './AddDevice.svelte';
  import SharedSettings from './SharedSettings.svelte';
  import Attention from './Attention.svelte';
  import StartOver from './StartOver.svelte';
  import StartOverSettings from './StartOverSettings.svelte';
  import BackupCard from './BackupCard.svelte';
  import BackupDialog from './BackupDialog.svelte';
  import CredentialsDialog from './CredentialsDialog.svelte';
  import ConflictsLine from './ConflictsLine.svelte';
  import DamagedFiles from './DamagedFiles.svelte';
  import DeletedFiles from './DeletedFiles.svelte';
  import { inOrder } from './device';
  import DeviceCard from './DeviceCard.svelte';
  import { mayChange, newcomer } from './household-state.svelte';
  import { countdown } from './invitation';
  import RecoveryKeyDialog from './RecoveryKeyDialog.svelte';
  import { isLoneCopy, missed } from './members';
  import { aboutLostFile, TONE_ICONS, type RiskText } from './status-text';
  import LateChanges from './LateChanges.svelte';
  import Newcomer from './Newcomer.svelte';
  import NewVersions from './NewVersions.svelte';
  import Recover from './Recover.svelte';
  import RemoveDevice from './RemoveDevice.svelte';
  import RiskActions from './RiskActions.svelte';
  import SettingConflicts from './SettingConflicts.svelte';
  import Theft from './Theft.svelte';
  import TokenDialog from './TokenDialog.svelte';
  import PowerNote from './PowerNote.svelte';
  import Transfers from './Transfers.svelte';

  const connection = getConnection();
  const household = getHousehold();
  const { settings, folders } = household;
  const { may } = connection;
  const phones = new Live(connection, connection.backend.arrivals.phones);

  let adding = $state<'new' | 'resumed' | null>(null);
  let removing = $state.raw<Member | null>(null);
  let backup = $state<HTMLElement>();
  let asking = $state<'bucket' | 'credentials' | 'key' | 'recover' | null>(null);

  const ledger = $derived(connection.ledger);
  const isMember = $derived(ledger !== null && mayChange(ledger));
  const isAdmin = $derived(may('PATCH /api/v1/household'));
  const canAdd = $derived(isMember && may('POST /api/v1/invitations'));
  const seesFolders = $derived(may('GET /api/v1/in-place'));
  /** Changes whenever the status has news of the folders. */
  const folderCounts = $derived([ledger?.folder_questions, ledger?.safety?.folders_away].join());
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
  const transfers = $derived(
    may('PATCH /api/v1/transfers') && (devices.length > 1 || ledger?.bucket || ledger?.transfers?.paused)
      ? ledger?.transfers
      : null,
  );
  const isCopying = $derived(Boolean(transfers?.paused || transfers?.sending || transfers?.receiving));
  /** Those that the heading does not tell of. */
  const risks = $derived(connection.status.risks.filter(({ kind }) => kind !== line?.risk?.kind));
  /** Those that would show more are among the held changes. */
  const lateChanges = $derived((ledger?.bucket?.late ?? []).filter(({ reason }) => reason !== 'shows_more'));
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

  // A browser may learn what it may do after the page has opened.
  $effect(() => (may('GET /api/v1/phones') ? phones.follow() : undefined));
  $effect(() => {
    void folderCounts;
    if (seesFolders) return untrack(() => folders.follow());
  });
  $effect(() => {
    if (canAdd) untrack(() => household.onDevices());
  });

  function recover() {
    [removing, asking] = [null, 'recover'];
  }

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

{#snippet remedies(risk: RiskText)}
  <RiskActions {risk} may={isMember && isAdmin} onchoose={() => (asking = 'bucket')} onshow={showBackup} />
{/snippet}

<Page testid="household" title={ledger?.household ?? t('household.label')} column={760}>
  {#snippet actions()}
    {#if canAdd}
      <button class="button primary" data-testid="add-device" onclick={() => (adding = 'new')}>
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
        <h3>{line.lead}</h3>
        {#if line.rest}<p>{line.rest}</p>{/if}
        {#if line.advice}<p class="advice">{line.advice}</p>{/if}
        {#if ledger.restored && !ledger.read_only}<p class="advice">{t('restored.note')}</p>{/if}
      </div>
      {#if line.risk}<div class="remedies">{@render remedies(line.risk)}</div>{/if}
    </section>

    {#if !isMember && connection.backend.desktop}<StartOver />{/if}
    {#if isMember && may('DELETE /api/v1/household/theft')}<Theft
        {ledger}
        oncredentials={() => (asking = 'credentials')}
      />{/if}
    {#if ledger.access_paused && isMember && may('POST /api/v1/backup/resume-access')}<AccessPaused />{/if}
    {#if ledger.damage && may('GET /api/v1/damaged-files')}
      {#key ledger.damage.files}<DamagedFiles />{/key}
    {/if}
    {#if seesFolders}<FolderCards {ledger} />{/if}
    {#if ledger.deleted_files && isMember && may('POST /api/v1/deleted-files')}
      {#key ledger.deleted_files}<DeletedFiles />{/key}
    {/if}
    {#if ledger.held_changes && isMember && may('POST /api/v1/held-changes')}<HeldChanges />{/if}
    {#if ledger.bucket?.new_versions && isMember && isAdmin}
      <NewVersions count={ledger.bucket.new_versions} bytes={ledger.bucket.new_version_bytes ?? 0} />
    {/if}
    {#if ledger.purge_cancelled}
      <Attention testid="purge-cancelled" text={t('household.purge_cancelled')} />
    {/if}
    {#each ledger.lost_files ?? [] as file (file.name)}<Attention
        testid="lost-file"
        text={aboutLostFile(file)}
      />{/each}

    <!-- Risks of losing photos come before the devices. -->
    {#each risks as risk (risk.kind)}
      <Attention testid="household-risk" text="{risk.sentence}. {risk.advice}">
        {@render remedies(risk)}
      </Attention>
    {/each}
    {#if may('POST /api/v1/devices/{id}/late-changes')}
      {#each lateChanges as late (late.device)}<LateChanges {late} />{/each}
    {/if}
    <ConflictsLine />
    {#if settings.shared && may('POST /api/v1/household/conflicts')}<SettingConflicts
        conflicts={settings.shared.conflicts}
      />{/if}

    <!-- The open dialog shows its own invitation. -->
    {#each adding ? [] : uncompared as given (given.id)}
      <Newcomer {given} moving={steady.moving} ondiffer={(member) => (removing = member)} />
    {/each}

    <PowerNote about="metered" />
    <ul class="cards" aria-label={t('household.devices')}>
      {#each devices as member (member.id)}
        <li>
          <DeviceCard {member} {members} {ledger} onremove={() => (removing = member)} />
        </li>
      {/each}
      {#each phones.value?.phones ?? [] as phone, index (`${index} ${phone.name}`)}
        <li><PhoneCard {phone} allowed={phones.value?.allowed ?? true} onremoved={() => phones.load()} /></li>
      {/each}
      {#if settings.shared && settings.bucket}
        <li bind:this={backup}>
          <BackupCard
            shared={settings.shared}
            bucket={settings.bucket}
            isWriter={isMember && !ledger.restored && may('POST /api/v1/backup/rehearsal')}
            oncredentials={() => (asking = 'credentials')}
          />
        </li>
      {/if}
    </ul>

    <PowerNote about="battery" />
    {#if ledger.power?.awake_refused}<p role="status" data-testid="power-refused">
        {t('power.refused')}
      </p>{/if}
    {#if transfers && isCopying}<Transfers {transfers} />{/if}
    {#each household.open as given (given.id)}
      <section class="invitation" data-testid="open-invitation">
        <Icon name="ticket" />
        <p>
          {t('invite.open')}
          <span>{t('invite.left', { time: countdown(given.leftMs) })}</span>
        </p>
        {#if given.id === household.made?.id}
          <button class="button" onclick={() => (adding = 'resumed')}>{t('invite.show')}</button>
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

    {#if copied && may('POST /api/v1/devices/recover')}
      <button class="button recover" data-testid="recover-open" onclick={recover}>
        {t('recover.open.copied')}
      </button>
    {/if}

    {#if seesFolders}<FolderList may={isMember} />{/if}

    <!-- A PC that is catching up would show the settings of long ago, such as that there is no backup. -->
    {#if settings.shared && isAdmin && !ledger.proving}
      <SharedSettings
        shared={settings.shared}
        may={isMember}
        onbackup={() => (asking = 'bucket')}
        onkey={() => (asking = 'key')}
      >
        {#if transfers && !isCopying}<Transfers {transfers} />{/if}
        {#if connection.backend.desktop}<StartOverSettings />{/if}
      </SharedSettings>
    {/if}
    {#if settings.fault && connection.online}
      <p class="fault" role="alert" data-testid="settings-fault">
        {t('settings.trouble', { reason: texts.isolated(settings.fault) })}
      </p>
    {/if}
  {/if}
</Page>

{#if adding}
  <AddDevice resumes={adding === 'resumed'} {phones} onclose={() => (adding = null)} />
{/if}
{#if asking === 'bucket' && settings.shared}
  <BackupDialog shared={settings.shared} onclose={() => (asking = null)} />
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
  <RemoveDevice
    member={removing}
    {ledger}
    onrecover={lost && !removing.reachable ? recover : null}
    onclose={() => (removing = null)}
  />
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

  .cards {
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  .cards > li + li {
    border-top: 1px solid var(--line);
  }

  .recover {
    justify-self: start;
  }

  .invitation {
    display: flex;
    flex-wrap: wrap;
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
    flex: 1 1 200px;
  }

  .invitation span {
    margin-inline-start: var(--space-2);
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
</style>
