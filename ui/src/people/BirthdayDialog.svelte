<script lang="ts">
  import { getConnection } from '../app/parts';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { today } from '../memories/on-this-day.svelte';
  import { unchanged } from './actions';

  interface Props {
    name: string;
    birthday: string | null;
    ondone: () => Promise<void>;
    onclose: () => void;
  }

  const { name, birthday, ondone, onclose }: Props = $props();
  const { backend } = getConnection();

  // svelte-ignore state_referenced_locally
  let typed = $state(birthday ?? '');
  let tried = $state(false);
  let dialog: FormDialog;

  const isValid = $derived(/^[12]\d{3}-\d\d-\d\d$/.test(typed) && typed <= today());

  function ready() {
    tried = true;
    return isValid;
  }

  async function save(date: string | null) {
    await backend.people.setBirthday(name, date);
    await ondone();
  }
</script>

<FormDialog
  bind:this={dialog}
  name="birthday"
  title={t('birthday.title', { name: texts.isolated(name) })}
  go={t('birthday.save')}
  {ready}
  act={() => save(typed)}
  why={unchanged}
  {onclose}
  wrong={tried && !isValid}
>
  <label class="field">
    <span>{t('birthday.date')}</span>
    <input
      bind:value={typed}
      class="input"
      type="date"
      data-testid="birthday-date"
      max={today()}
      aria-invalid={tried && !isValid}
      aria-describedby="birthday-hint"
    />
  </label>
  {#snippet hint()}{t(tried && !isValid ? 'birthday.wrong' : 'birthday.hint')}{/snippet}
  {#snippet other()}
    {#if birthday}
      <button
        class="button"
        type="button"
        data-testid="birthday-remove"
        onclick={() => void dialog.run(() => save(null))}
      >
        {t('birthday.remove')}
      </button>
    {/if}
  {/snippet}
</FormDialog>
