<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import CloudFields from './CloudFields.svelte';
  import { LocationForm } from './location.svelte';

  interface Props {
    address: string;
    onclose: () => void;
  }

  const { address, onclose }: Props = $props();

  const { backend } = getConnection();
  const household = getHousehold();
  const token = household.token;
  let form = $state(new LocationForm(untrack(() => address)));

  async function save() {
    await token.with((given) => backend.backup.prepare(form.value, given));
    await household.settings.load();
  }
</script>

<!-- This device's credentials for the cloud that the household already uses. -->
<FormDialog
  name="credentials"
  title={t('credentials.title')}
  go={t('settings.save')}
  going={t('settings.saving')}
  disabled={!form.value.credentials}
  act={save}
  why={(error) => form.why(error) ?? texts.capitalised(messageOf(error))}
  {onclose}
>
  <p>{t('credentials.lead', { bucket: texts.isolated(address) })}</p>
  <CloudFields bind:form {token} />
</FormDialog>
