<script lang="ts">
  import { getEditing } from '../app/parts';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import { whyUnchanged, type Subject } from '../selection/actions.svelte';
  import HidingLimits from './HidingLimits.svelte';

  const { subject }: { subject: Subject } = $props();
  const { actions } = getEditing();
</script>

<FormDialog
  name="hide"
  title={t('hide.title', { count: subject.count })}
  go={t('hide.go')}
  act={() => actions.hide(subject)}
  why={whyUnchanged}
  onclose={() => actions.dismiss('hide')}
>
  <p>{t('hide.lead')}</p>
  <HidingLimits />
</FormDialog>
