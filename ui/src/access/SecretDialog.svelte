<script lang="ts">
  import CopyField from '../design/CopyField.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';

  interface Props {
    title: string;
    /** Sentences above the secret. */
    notes: string[];
    secret: string;
    /** The address of a picture that has the secret as a QR code. */
    qr?: string;
    onclose: () => void;
  }

  const { title, notes, secret, qr, onclose }: Props = $props();
</script>

<!-- Shows a token or a sign-in code, which cannot be shown again. -->
<Dialog testid="secret-dialog" {title} {onclose}>
  <div class="body">
    {#each notes as note (note)}<p>{note}</p>{/each}
    {#if qr}<img src={qr} alt={t('access.code.qr')} width="232" height="232" />{/if}
    <CopyField name="secret" label={title} text={secret} rows={3} focused />
  </div>
  <div class="end">
    <button class="button primary" data-testid="secret-done" onclick={onclose}>{t('access.done')}</button>
  </div>
</Dialog>

<style>
  .body {
    display: grid;
    gap: var(--space-3);
  }

  p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  img {
    justify-self: center;
    border-radius: var(--radius-card);
  }
</style>
