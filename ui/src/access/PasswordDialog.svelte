<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import FormDialog from '../design/FormDialog.svelte';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t } from '../i18n/i18n';
  import { reason } from './reason';

  interface Props {
    onchanged: () => void;
    onclose: () => void;
  }

  const { onchanged, onclose }: Props = $props();
  const { backend } = getConnection();
  const household = getHousehold();

  const CHARS_MIN = 8;

  let password = $state('');
  let repeated = $state('');

  const differs = $derived(repeated.length >= password.length && repeated !== password);

  async function save() {
    await household.token.with((token) => backend.access.setPassword(password, token));
    onchanged();
  }
</script>

<FormDialog
  name="password"
  title={t('access.password')}
  go={t('access.password.save')}
  disabled={[...password].length < CHARS_MIN || repeated !== password}
  act={save}
  why={reason}
  wrong={differs}
  {onclose}
>
  <label class="field">
    <span>{t('access.password.new')}</span>
    <!-- svelte-ignore a11y_autofocus -->
    <input
      class="input"
      type="password"
      autocomplete="new-password"
      aria-describedby="password-hint"
      data-testid="password-new"
      bind:value={password}
      autofocus
    />
  </label>
  <label class="field">
    <span>{t('access.password.repeat')}</span>
    <input
      class="input"
      type="password"
      autocomplete="new-password"
      data-testid="password-repeated"
      bind:value={repeated}
    />
  </label>
  <OlderDevices />
  {#snippet hint()}
    {differs ? t('access.password.differs') : t('access.password.hint', { min: CHARS_MIN })}
  {/snippet}
</FormDialog>
