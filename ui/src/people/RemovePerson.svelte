<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { unchanged } from './actions';

  interface Props {
    name: string;
    onclose: () => void;
  }

  const { name, onclose }: Props = $props();
  const { backend } = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();

  async function remove() {
    const text = t('person.removed', { name: texts.isolated(name) });
    editing.undoable(text, await backend.removeLabel('people', name));
    browsing.show({ name: 'people' });
  }
</script>

<Confirm
  testid="remove-person"
  title={t('person.remove.title', { name: texts.isolated(name) })}
  go={t('organise.remove.go')}
  act={remove}
  why={unchanged}
  {onclose}
>
  <p>{t('person.remove.lead')}</p>
</Confirm>
