<script lang="ts">
  import { getNotices } from '../app/parts';
  import type { OwnField } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { whyNot, type FieldsState } from './fields.svelte';

  interface Props {
    state: FieldsState;
    field: OwnField;
    onclose: () => void;
  }

  const { state: own, field, onclose }: Props = $props();
  const notices = getNotices();

  async function remove() {
    const state = await own.remove(field.name);
    const removed = t('fields.removed', { name: texts.isolated(field.name) });
    notices.notify(state === 'pending' ? `${removed} ${t('undo.waits')}` : removed, 'done');
  }
</script>

<Confirm
  testid="remove-field"
  title={t('fields.remove.title', { name: texts.isolated(field.name) })}
  go={t('organise.remove.go')}
  act={remove}
  why={(error) => t('organise.unchanged', { reason: whyNot(error) })}
  {onclose}
>
  <p>{t('fields.remove.lead', { count: field.count ?? 0 })}</p>
</Confirm>
