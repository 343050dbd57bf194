<script lang="ts">
  import { tick } from 'svelte';
  import { getConnection, getHousehold, getShell } from '../app/parts';
  import type { DeviceChange, Ledger, Member } from '../backend/types';
  import { SYSTEM } from '../commands/system';
  import Confirm from '../design/Confirm.svelte';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import AddressDialog from './AddressDialog.svelte';
  import './card.css';
  import { isSecondCopy } from './copies';
  import {
    clock,
    isLastVoter,
    isTight,
    isTooLong,
    mayBeGone,
    NAME_TYPED_MAX,
    placed,
    presence,
    progress,
    RECENT_DAYS,
    shortName,
    silence,
    summary,
  } from './device';
  import { mayChange, whyNot } from './household-state.svelte';
  import LongName from './LongName.svelte';

  interface Props {
    member: Member;
    members: readonly Member[];
    ledger: Ledger;
    onremove: () => void;
  }

  const { member, members, ledger, onremove }: Props = $props();

  const { backend, status, may } = getConnection();
  const household = getHousehold();
  const shell = getShell();
  const id = $props.id();

  let typed = $state<string | null>(null);
  let busy = $state(false);
  let asksAddress = $state(false);
  let fault = $state<string | null>(null);
  /** The requested change, while it waits until enough devices are online. */
  let pendingUpdate = $state.raw<DeviceChange | null>(null);
  /** The requested placement, while the user is asked to confirm it. */
  let doubted = $state<string | null>(null);
  let field = $state<HTMLInputElement>();
  let title: HTMLElement;

  const canChange = $derived(mayChange(ledger) && may('PATCH /api/v1/devices/{id}'));
  const last = $derived(isLastVoter(member, members));
  const where = $derived(presence(member, ledger.device.id));
  const stands = $derived(progress(member, members, status.settled));
  /** For this device, the ledger's own count is more recent. */
  const pending = $derived(where === 'here' ? ledger.pending : (member.pending ?? 0));
  const voter = $derived(member.role === 'voter');
  const voice = $derived(voter ? 'voter' : member.pruned ? 'silent' : 'observer');
  /** A device is a block behind for a moment after every change. */
  const behind = $derived(member.behind === 'catching_up' && stands.is !== 'behind' ? null : member.behind);
  const address = $derived(where === 'here' ? ledger.addresses?.join(', ') : member.address);
  const off = $derived(clock(member));
  const quiet = $derived(silence(member));
  const short = $derived(texts.isolated(shortName(member.name, 60)));
  /** Originals that would exist only once if this device kept none. */
  const once = $derived(member.paired_originals ?? 0);
  const waits = $derived(
    pendingUpdate !== null &&
      ((pendingUpdate.name ?? member.name) !== member.name ||
        (pendingUpdate.role ?? member.role) !== member.role ||
        (pendingUpdate.placement ?? member.placement) !== member.placement),
  );

  const items = $derived.by(() => {
    const entries: MenuItem[] = [
      { label: t('device.rename'), testid: 'device-rename', choose: () => void rename() },
      ...keeping(),
    ];
    if (where !== 'here') {
      entries.push({
        label: t('device.address.enter'),
        testid: 'device-address',
        choose: () => (asksAddress = true),
      });
      const isNeeded = last && !mayBeGone(member, ledger);
      entries.push({
        label: t('device.remove'),
        testid: 'device-remove',
        danger: true,
        disabled: isNeeded,
        choose: onremove,
        ...(isNeeded ? { hint: t('error.last_voter.household') } : {}),
      });
    }
    return entries;
  });

  /** The other placements to choose from. */
  function keeping(): MenuItem[] {
    const choices = [
      { kept: 'all', placement: 'all', label: t('device.keep.all'), hint: '' },
      {
        kept: 'recent',
        placement: `recent:${RECENT_DAYS}`,
        label: t('device.keep.recent'),
        hint: t('device.keep.recent.hint'),
      },
      {
        kept: 'on-demand',
        placement: 'on-demand',
        label: t('device.keep.on-demand'),
        hint: t('device.keep.on-demand.hint'),
      },
    ];
    return choices
      .filter((one) => one.kept !== placed(member.placement))
      .map(({ kept, placement, label, hint }) => ({
        label,
        testid: `device-keep-${kept}`,
        choose: () => keep(placement),
        ...(hint ? { hint } : {}),
      }));
  }

  function keep(placement: string) {
    if (placement !== 'all' && (once > 0 || isSecondCopy(member, ledger))) doubted = placement;
    else void change({ placement });
  }

  async function rename() {
    typed = member.name;
    fault = null;
    await tick();
    field?.focus();
    field?.select();
  }

  async function change(update: DeviceChange) {
    busy = true;
    fault = null;
    try {
      pendingUpdate = (await household.change(member.id, update)) === 'pending' ? update : null;
    } catch (error) {
      fault = t('device.failed', { device: short, reason: whyNot(error) });
    } finally {
      busy = false;
    }
  }

  async function save() {
    const name = typed?.trim();
    // Keep a name that is too long in the field, with the error.
    if (name === undefined || isTooLong(name)) return;
    typed = null;
    if (name !== '' && name !== member.name) await change({ name });
  }

  async function onKey(event: KeyboardEvent) {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') typed = null;
    else void save();
    if (typed !== null) return;
    await tick();
    title.querySelector('button')?.focus();
  }
</script>

<article
  class="household-card {where}"
  data-testid="device-card"
  data-device={member.id}
  data-presence={where}
  data-role={member.role}
  aria-busy={busy}
>
  <div class="head">
    <span class="picture"><Icon name="device" size={24} /></span>
    <div bind:this={title} class="title">
      {#if typed === null}
        <h3>
          {#if canChange}
            <button title={t('device.rename')} data-testid="device-name" onclick={rename}>
              <span dir="auto" title={member.name}>{member.name}</span>
            </button>
          {:else}
            <span dir="auto" title={member.name}>{member.name}</span>
          {/if}
        </h3>
      {:else}
        <input
          bind:this={field}
          bind:value={typed}
          class="input"
          dir="auto"
          data-testid="device-name-input"
          aria-label={t('device.name')}
          maxlength={NAME_TYPED_MAX}
          aria-invalid={isTooLong(typed)}
          aria-describedby="{id}-long"
          autocomplete="off"
          onkeydown={onKey}
          onblur={save}
        />
        <LongName id="{id}-long" name={typed} />
      {/if}
      <p class="presence" data-testid="device-summary">
        <span class="dot"></span>
        {summary(member, where === 'here' && backend.desktop !== null, household.now)}
      </p>
      {#if member.reported}<p class="trouble" role="alert" data-testid="device-reported">
          {t(`device.reported.${member.reported}`)}
        </p>{/if}
      {#if member.disk_full}<p class="trouble" role="alert" data-testid="device-full">
          {t('device.full')}
        </p>{/if}
      {#if off}<p class="trouble" role="alert" data-testid="device-clock">{off}</p>{/if}
      {#if member.outdated}<p class="trouble" role="status" data-testid="device-outdated">
          {t('device.outdated')}
        </p>{/if}
      {#if member.trouble && !member.outdated}
        <p class="trouble" role="alert" dir="auto">{texts.trouble(member)}</p>
      {/if}
    </div>
    {#if canChange}
      <Menu testid="device-menu" label={t('device.more', { device: short })} look="icon-button" {items}>
        <Icon name="more" />
      </Menu>
    {/if}
  </div>
  <div class="body">
    {#if waits}<p class="note" role="status">{t('device.waits')}</p>{/if}
    {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
    <Fold testid="device-details" title={t('device.details')}>
      <dl>
        <dt>{t('device.ledger')}</dt>
        <dd>
          <!-- Which pending changes an offline device has taken from the backup is not known. -->
          {#if stands.is === 'unheard' || (stands.is === 'current' && !member.reachable && ledger.pending > 0)}
            {t('device.unheard')}
          {:else}
            <span class={stands.is}>
              {t(`device.${stands.is}`)}
            </span>
          {/if}
        </dd>
        <dt>{t('device.pending')}</dt>
        <dd data-testid="device-pending">
          {#if pending > 0}
            {t('device.pending.some')}
          {:else}
            {t(stands.is === 'unheard' ? 'device.unheard' : 'device.pending.none')}
          {/if}
        </dd>
        <dt>{t('device.placement')}</dt>
        <dd>
          {#if member.originals !== null && member.originals !== undefined}
            <span data-testid="device-originals" data-count={member.originals}>
              {texts.number(member.originals)}
            </span>
            ·
          {/if}
          <span data-testid="device-placement">{t(`device.placement.${placed(member.placement)}`)}</span>
        </dd>
        <dt>{t('device.free')}</dt>
        <dd class:behind={isTight(member)} data-testid="device-free">
          {member.free_bytes === null || member.free_bytes === undefined
            ? t('device.unheard')
            : texts.bytes(member.free_bytes)}
        </dd>
        <dt>{t('device.role')}</dt>
        <dd>{t(`device.role.${voice}`)}</dd>
        {#if address}<dt>{t('device.address')}</dt>
          <dd class="address">{address}</dd>{/if}
      </dl>
      {#if quiet}<p class="note" data-testid="device-silent">{quiet}</p>{/if}
      {#if behind}<p class="note" data-testid="device-behind">{t(`device.behind.${behind}`)}</p>{/if}
      {#if behind === 'unreachable' && shell && SYSTEM !== 'linux'}<p class="note">
          {t(`firewall.${SYSTEM}`)}
        </p>{/if}
      {#if canChange && !(voter && last)}
        {@const action = voter ? 'observe' : 'vote'}
        <button
          class="button"
          data-testid="device-{action}"
          onclick={() => change({ role: voter ? 'observer' : 'voter' })}
        >
          {t(`device.${action}`)}
        </button>
        <p class="note">{t(`device.${action}.hint`)}</p>
      {/if}
    </Fold>
  </div>
</article>
{#if asksAddress}<AddressDialog {member} onclose={() => (asksAddress = false)} />{/if}
{#if doubted !== null}
  {@const placement = doubted}
  <Confirm
    testid="keep-fewer"
    title={t('keep.title', { device: short })}
    go={t('keep.go')}
    act={() => change({ placement })}
    why={whyNot}
    onclose={() => (doubted = null)}
  >
    {#if once > 0}
      <p class="warning" data-testid="keep-once">
        {t(placement === 'on-demand' ? 'keep.once' : 'keep.once.most', { count: once })}
      </p>
    {:else}
      <p class="warning">{t('keep.lone')}</p>
    {/if}
    <p>{t(ledger.bucket ? 'keep.instead.bucket' : 'keep.instead')}</p>
  </Confirm>
{/if}

<style>
  article {
    transition: opacity var(--quick);
  }

  [aria-busy='true'] {
    opacity: 0.7;
  }

  .here .picture {
    background: var(--accent-soft);
    color: var(--accent);
  }

  .away .picture {
    color: var(--ink-faint);
  }

  h3 button {
    display: block;
    max-width: 100%;
    margin: 0 -6px;
    padding: 0 6px;
    border-radius: 6px;
    text-align: start;
    cursor: text;
  }

  h3 button:hover {
    background: var(--hover);
  }

  h3 span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  .input {
    min-height: 28px;
    margin: -3px -7px;
    width: calc(100% + 14px);
    padding: 0 6px;
    font-size: var(--text-large);
    font-weight: 600;
  }

  .trouble {
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;

    &[role='alert'] {
      color: var(--accent);
    }
  }

  .title:not(:last-child) .presence {
    /* The text may extend below the menu button. */
    margin-inline-end: calc(var(--space-6) * -1);
  }

  .away .dot {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--ink-faint);
  }

  .address {
    overflow-wrap: anywhere;
  }

  .warning {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--ink);
  }

  .fault {
    font-size: var(--text-small);
  }
</style>
