<script lang="ts">
  import { getHousehold } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { BackupState, Rehearsal } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import { isFolder } from './backup';
  import { withShownAddress } from './location.svelte';

  interface Props {
    bucket: BackupState;
  }

  const { bucket }: Props = $props();

  const household = getHousehold();
  const testing = new AsyncAction();
  const NO_DISK = ['backup_disk', 'bucket_missing', 'bucket_unreachable'];

  let result = $state.raw<Rehearsal | null>(null);

  async function test() {
    result = null;
    await testing.run(async () => void (result = await household.testBackup()), why);
  }

  function why(error: unknown): string {
    const isAway = isFolder(bucket) && NO_DISK.includes(codeOf(error));
    const reason = isAway
      ? t('bucket.check.disk')
      : withShownAddress(texts.capitalised(messageOf(error)), bucket);
    return t('bucket.test.failed', { reason });
  }
</script>

<div>
  <button class="button" data-testid="backup-test" disabled={testing.busy} onclick={test}
    >{t('bucket.test')}</button
  >
  <p
    role="status"
    class:fault={testing.fault || result?.ok === false}
    data-testid="backup-test-result"
    data-ok={result?.ok}
  >
    {#if testing.busy}
      {t('bucket.testing')}
    {:else if result}
      {#if result.repaired > 0}{t('bucket.test.repaired', { count: result.repaired })}{/if}
      {result.ok ? t('bucket.test.ok') : t('bucket.test.lost', { count: result.lost_originals })}
    {:else}
      {testing.fault}
    {/if}
  </p>
</div>

<style>
  div {
    display: grid;
  }

  p {
    font-size: var(--text-small);
    text-wrap: pretty;
  }

  button:disabled + p,
  p[data-ok],
  .fault {
    margin-top: var(--space-2);
  }
</style>
