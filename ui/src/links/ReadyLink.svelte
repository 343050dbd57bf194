<script lang="ts">
  import CopyField from '../design/CopyField.svelte';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';

  const { url }: { url: string } = $props();

  /** The browser also rejects when the person closes its list of apps. */
  const send = () => navigator.share({ url }).catch(() => undefined);
</script>

<!-- A link to copy, or on a phone to send with an app. -->
<CopyField name="cloud" label={t('cloud.label')} text={url} rows={3} focused />
{#if 'share' in navigator}
  <button class="button" onclick={send}><Icon name="share" size={18} />{t('share.send')}</button>
{/if}
