<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { BackupDisk } from '../backend/types';
  import { t } from '../i18n/i18n';
  import { diskName } from './backup';
  import { ago } from './device';

  interface Props {
    disks: readonly BackupDisk[];
    /** Called for a disk that is gone for good. Null if none can be taken off the list now. */
    onreplace: ((old: BackupDisk) => void) | null;
  }

  const { disks, onreplace }: Props = $props();

  const household = getHousehold();
</script>

<!-- The disks that are used in turn for the backup folder. -->
<ul aria-label={t('disk.list')} data-testid="disks">
  {#each disks as disk, at (at)}
    <li>
      <span>{diskName(disk)}</span>
      <span class="when">
        {#if disk.here}
          {t('disk.here')}
        {:else if disk.seen_at}
          {t('disk.seen', { when: ago(disk.seen_at, household.now) })}
        {:else}
          {t('disk.never')}
        {/if}
        · {t('disk.holds', { count: disk.originals })}
      </span>
      {#if onreplace && !disk.here}
        <button class="when" data-testid="disk-remove" onclick={() => onreplace(disk)}
          >{t('disk.remove')}</button
        >
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--space-2);
    margin-top: var(--space-1);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  li {
    display: grid;
  }

  .when {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  button {
    justify-self: start;
    min-height: 24px;
    text-align: start;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
