<script lang="ts">
  import { getApp } from '../app.svelte';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { unchanged } from './actions';

  interface Props {
    name: string;
    onclose: () => void;
  }

  const { name, onclose }: Props = $props();
  const app = getApp();

  async function remove() {
    const text = t('person.removed', { name: texts.isolated(name) });
    app.undoable(text, (await app.backend.removeLabel('people', name)).state);
    app.show({ name: 'people' });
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
