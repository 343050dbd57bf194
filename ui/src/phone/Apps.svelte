<script lang="ts">
  import Certificate from './Certificate.svelte';
  import type { Sending } from './sending.svelte';
  import { t } from './texts';

  interface Props {
    sending: Sending;
  }

  const { sending }: Props = $props();

  const values = $derived([
    { name: 'apps.webdav', value: `${location.origin}/dav/Inbox/` },
    { name: 'apps.immich', value: location.origin },
    { name: 'apps.password', value: sending.token },
  ] as const);

  let copied = $state('');

  async function copy(value: string) {
    await navigator.clipboard.writeText(value);
    copied = value;
  }
</script>

<!-- What an app on this phone has to know. -->
<div class="apps">
  <p>{t('certificate.how')}</p>
  <Certificate />
  {#each values as { name, value } (name)}
    <div class="value">
      <label class="field"><span>{t(name)}</span><input class="input" readonly dir="ltr" {value} /></label>
      <button class="button" onclick={() => void copy(value)}
        >{t(copied === value ? 'copied' : 'copy')}</button
      >
    </div>
  {/each}
  <p data-testid="immich-free">{t('apps.immich.free')}</p>
  <p>
    {t('apps.others')}:
    {#each sending.addresses as { url, device } (url)}<br />{url}{device ? ` (${device})` : ''}{/each}
  </p>
</div>

<style>
  .apps {
    display: grid;
    gap: var(--space-3);
  }

  p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .value {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--space-2);
  }
</style>
