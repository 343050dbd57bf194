<script lang="ts">
  import { getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import Attention from './Attention.svelte';

  interface Props {
    count: number;
    bytes: number;
  }

  const { count, bytes }: Props = $props();

  const household = getHousehold();
  const allowing = new AsyncAction();

  const allow = () => allowing.run(() => household.backUpVersions(), messageOf);
</script>

<!-- Another program has changed so many files that storing them is like a second backup. -->
<Attention testid="new-versions" {count} text={t('versions.text', { count, size: texts.bytes(bytes) })}>
  <button class="button" data-testid="new-versions-go" disabled={allowing.busy} onclick={allow}>
    {t('versions.go')}
  </button>
</Attention>
{#if allowing.fault}<p class="fault" role="alert">{allowing.fault}</p>{/if}
