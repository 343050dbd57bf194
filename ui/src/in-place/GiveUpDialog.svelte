<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import type { FolderInPlace } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { devicesOf } from '../household/copies';
  import { t, texts } from '../i18n/i18n';
  import { filesAtStake, mayBeDeleted, nameOf, whyRefused } from './folder-texts';

  interface Props {
    folder: FolderInPlace;
    onclose: () => void;
  }

  const { folder, onclose }: Props = $props();

  const connection = getConnection();
  const { folders } = getHousehold();

  let deleted = $state(false);

  const count = $derived(filesAtStake(folder));
  /** Whether the rest of the folder is still there, and stays in use. */
  const isPart = $derived(folder.question === 'files_gone');
  /** Whether a backup or another PC can have the originals at all. */
  const hasSource = $derived.by(() => {
    const { ledger } = connection;
    return ledger === null || Boolean(ledger.bucket) || ledger.restored || devicesOf(ledger).length > 1;
  });
</script>

<Confirm
  testid="give-up"
  title={t(isPart ? 'own.up.title.part' : 'own.up.title', { name: texts.isolated(nameOf(folder)) })}
  go={t('own.up.go')}
  act={() => folders.giveUp(folder, deleted)}
  why={whyRefused}
  {onclose}
>
  <p>
    {t('own.up.meaning')}
    {#if folder.followed && !isPart}{t('own.up.unfollowed')}{/if}
  </p>
  {#if count > 0}
    {#if hasSource}
      <p>
        {t('own.up.copies')}
        {#if folder.missing_bytes > 0}{t('own.up.size', { size: texts.bytes(folder.missing_bytes) })}{/if}
      </p>
    {:else}
      <p class="fault" data-testid="give-up-lost">{t('own.up.lost', { count })}</p>
    {/if}
    {#if mayBeDeleted(folder)}
      <label class="choice">
        <input type="checkbox" data-testid="give-up-deleted" bind:checked={deleted} />
        <span>{t('own.up.deleted')}<small>{t('own.up.deleted.hint')}</small></span>
      </label>
    {/if}
  {/if}
</Confirm>

<style>
  .choice {
    margin-top: var(--space-2);
    color: var(--ink);
  }
</style>
