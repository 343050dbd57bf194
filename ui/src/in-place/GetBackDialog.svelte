<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { Desktop } from '../backend/backend';
  import type { FolderInPlace } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { filesAtStake, nameOf, whyRefused } from './folder-texts';

  interface Props {
    folder: FolderInPlace;
    desktop: Desktop;
    onclose: () => void;
  }

  const { folder, desktop, onclose }: Props = $props();

  const { folders } = getHousehold();

  let place = $state<string | null>(null);

  const count = $derived(filesAtStake(folder));

  async function choose() {
    place = (await desktop.chooseFolder(t('own.back.choose.title'))) ?? place;
  }

  async function getBack() {
    if (place !== null) await folders.getBack(folder, place);
  }
</script>

<FormDialog
  name="get-back"
  title={t('own.back.title', { name: texts.isolated(nameOf(folder)) })}
  go={t('own.back.go')}
  going={t('own.back.going')}
  disabled={place === null}
  act={getBack}
  why={whyRefused}
  {onclose}
>
  <p>
    {t('own.back.how', { count })}
    {#if folder.missing_bytes > 0}{t('own.back.size', { size: texts.bytes(folder.missing_bytes) })}{/if}
  </p>
  <p class="soft">{t('own.back.hidden')}</p>
  {#if place !== null}
    <p class="place" data-testid="get-back-place">{t('own.back.place', { path: texts.isolated(place) })}</p>
  {/if}
  <button class="button" type="button" data-testid="get-back-choose" onclick={() => void choose()}>
    {t(place === null ? 'own.back.choose' : 'own.back.choose.other')}
  </button>
</FormDialog>

<style>
  p {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .soft {
    color: var(--ink-soft);
  }

  .place {
    font-weight: 600;
  }

  button {
    justify-self: start;
  }
</style>
