<script lang="ts">
  import CopyField from '../design/CopyField.svelte';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';

  const { url }: { url: string } = $props();

  /** S3 signs the whole query, and so refuses the address with the `fbclid` that Facebook adds. Azure ignores it. */
  const isFragile = $derived(url.includes('X-Amz-Signature='));

  /** The browser also rejects when the person closes its list of apps. */
  const send = () => navigator.share({ url }).catch(() => undefined);
</script>

<!-- A link to copy, or on a phone to send with an app. -->
<CopyField name="cloud" label={t('cloud.label')} text={url} rows={3} focused />
{#if isFragile}<p data-testid="cloud-fragile">{t('cloud.fragile')}</p>{/if}
{#if 'share' in navigator}
  <button class="button" onclick={send}><Icon name="share" size={18} />{t('share.send')}</button>
{/if}

<style>
  p {
    color: var(--ink-soft);
  }
</style>
