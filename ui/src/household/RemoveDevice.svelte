<script lang="ts">
  import { untrack } from 'svelte';
  import { getHousehold, getNotices } from '../app/parts';
  import type { Ledger, Member } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { standing } from './backup';
  import { awayFrom } from './copies';
  import { ago, mayBeGone, progress, shortName } from './device';
  import { whyNot } from './household-state.svelte';

  interface Props {
    member: Member;
    ledger: Ledger;
    /** Goes on without all devices that are off. Null while enough of them are on. */
    onrecover: (() => void) | null;
    onclose: () => void;
  }

  const { member, ledger, onrecover, onclose }: Props = $props();

  const notices = getNotices();
  const household = getHousehold();

  /** The question must not change while it is read. */
  const isGone = untrack(() => mayBeGone(member, ledger));
  const name = $derived(texts.isolated(shortName(member.name, 60)));
  /** Originals that are known to be only on this device. */
  const sole = $derived(member.sole_originals ?? 0);
  /** Null while it is online. */
  const warning = $derived.by(() => {
    if (member.reachable) return null;
    if (isGone) return t('remove.gone');
    const stands = progress(member, ledger.members);
    if (stands.is !== 'behind' || !member.last_seen) return t('remove.away');
    return t('remove.behind', { when: ago(member.last_seen, household.now) });
  });

  let isStolen = $state(false);

  async function remove() {
    const { state, revoked } = await household.remove(member.id, isGone, isStolen);
    if (!isStolen && revoked.tokens.length > 0)
      notices.notify(t('theft.revoked.tokens', { names: texts.list(revoked.tokens, 'conjunction') }));
    if (state === 'pending') notices.notify(t('device.waits'));
  }
</script>

<Confirm
  testid="remove-device"
  title={t(isGone ? 'remove.gone.title' : 'remove.title', { device: name })}
  go={t(isGone ? 'remove.gone.go' : 'remove.go')}
  going={t('remove.going')}
  act={remove}
  why={(error) => t('device.failed', { device: name, reason: whyNot(error) })}
  {onclose}
>
  <ul>
    {#if sole > 0}
      <li class="warning" data-testid="remove-sole" data-count={sole}>{t('remove.sole', { count: sole })}</li>
    {/if}
    {#if warning}<li class="warning">{warning}</li>{/if}
    {#if isGone && awayFrom(ledger).length > 1}<li class="warning">{t('recover.means.rivals')}</li>{/if}
    {#if ledger.bucket}
      <li>{t(standing(ledger.bucket) === 'trouble' ? 'remove.backup.away' : 'remove.backup')}</li>
    {/if}
    <li>{t('remove.key')}</li>
    <li>{t(sole > 0 ? 'remove.lost.edits' : 'remove.lost')}</li>
    <li>{t('remove.kept')}</li>
    <li>{t('remove.tokens')}</li>
    {#if member.id !== ledger.device.id}
      <li>
        <label class="choice">
          <input type="checkbox" data-testid="remove-stolen" bind:checked={isStolen} />
          <span>{t('remove.stolen')}<small>{t('remove.stolen.hint')}</small></span>
        </label>
      </li>
    {/if}
    <!-- Recovering alone would leave a thief with the keys, so a theft is reported first. -->
    {#if onrecover && !isStolen}
      <li>
        <button class="link" type="button" data-testid="recover-open" onclick={onrecover}
          >{t('recover.open')}</button
        >
      </li>
    {/if}
  </ul>
</Confirm>

<style>
  ul {
    display: grid;
    gap: var(--space-3);
  }

  .link {
    min-height: 24px;
    text-align: start;
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  .choice {
    color: var(--ink);
  }

  .warning {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--ink);
  }
</style>
