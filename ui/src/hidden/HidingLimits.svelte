<script lang="ts">
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t } from '../i18n/i18n';
</script>

<p>{t('hidden.not.encrypted')}</p>
<OlderDevices />
