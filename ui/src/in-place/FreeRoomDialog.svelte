<script lang="ts">
  import { untrack } from 'svelte';
  import { getHousehold } from '../app/parts';
  import type { FolderInPlace } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { nameOf, whyRefused } from './folder-texts';

  interface Props {
    folder: FolderInPlace;
    onclose: () => void;
  }

  const { folder, onclose }: Props = $props();

  const { folders } = getHousehold();

  /** The question must not change while the copies go. */
  const { spare_copies: count, spare_bytes } = untrack(() => folder);
</script>

<Confirm
  testid="free-room"
  title={t('own.free.title', { size: texts.bytes(spare_bytes) })}
  go={t('own.free.go')}
  act={() => folders.freeRoom(folder)}
  why={whyRefused}
  {onclose}
>
  <p>{t('own.free.how', { count, name: texts.isolated(nameOf(folder)) })}</p>
  <p class="meaning">{t('own.free.safety')}</p>
</Confirm>

<style>
  .meaning {
    color: var(--ink);
  }
</style>
