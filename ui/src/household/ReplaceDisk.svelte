<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { BackupDisk } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { t } from '../i18n/i18n';
  import { diskName } from './backup';
  import { whyNot } from './household-state.svelte';

  interface Props {
    old: BackupDisk;
    onclose: () => void;
  }

  const { old, onclose }: Props = $props();

  const { settings } = getHousehold();
</script>

<!-- Asks before the connected disk takes the place of an old one. -->
<Confirm
  testid="replace-disk"
  title={t('disk.replace.title', { disk: diskName(old) })}
  go={t('disk.replace.go')}
  act={async () => void (await settings.change({ replace_disk: old.disk }))}
  why={(error) => t('bucket.wrong', { reason: whyNot(error) })}
  {onclose}
>
  <p>{t('disk.replace.meaning')}</p>
  {#if old.sole_originals}<p class="fault">{t('disk.replace.sole', { count: old.sole_originals })}</p>{/if}
</Confirm>
