<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import Choices from '../design/Choices.svelte';
  import FormDialog from '../design/FormDialog.svelte';
  import { ADDRESS_TYPED_MAX } from '../household/backup';
  import CloudFields from '../household/CloudFields.svelte';
  import { LocationForm } from '../household/location.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    address: string;
    onclose: () => void;
  }

  const { address, onclose }: Props = $props();
  const { backend } = getConnection();
  const { token } = getHousehold();

  let form = $state(new LocationForm(untrack(() => address)));

  async function save() {
    const location = form.value;
    await token.with(async (given) => {
      await backend.backup.prepare(location, given);
      await backend.links.nameBucket(location.bucket, given);
    });
  }
</script>

<!-- Names a bucket for links, and saves this PC's credentials for it. -->
<FormDialog
  name="link-bucket"
  title={t('cloud.bucket')}
  go={t('settings.save')}
  going={t('settings.saving')}
  disabled={!form.isFilled}
  act={save}
  why={(error) => form.why(error) ?? texts.capitalised(messageOf(error))}
  {onclose}
>
  <p>{t('cloud.bucket.lead')}</p>
  <Choices
    testid="location"
    label={t('cloud.bucket')}
    options={(['s3', 'az'] as const).map((value) => ({ value, text: t(`location.kind.${value}`) }))}
    chosen={form.kind}
    onchoose={(kind) => form.choose(kind)}
  />
  <label class="field">
    <span>{t(`location.name.${form.kind}`)}</span>
    <input
      bind:value={form.name}
      class="input"
      name="bucket"
      dir="ltr"
      maxlength={ADDRESS_TYPED_MAX}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
  </label>
  <CloudFields bind:form {token} forLinks />
</FormDialog>
