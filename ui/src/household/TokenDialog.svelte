<script lang="ts">
  import { codeOf, messageOf } from '../backend/backend';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import type { TokenQuestion } from './token.svelte';

  interface Props {
    question: TokenQuestion;
  }

  const { question }: Props = $props();

  let token = $state('');

  function why(error: unknown): string {
    return codeOf(error) === 'unauthorized' ? t('token.wrong') : messageOf(error);
  }
</script>

<FormDialog
  name="token"
  title={t('token.title')}
  go={t('token.go')}
  disabled={token.trim() === ''}
  act={() => question.give(token.trim())}
  {why}
  onclose={question.leave}
>
  <p>{t('token.lead')}</p>
  <label class="field">
    <span>{t('signin.token')}</span>
    <!-- svelte-ignore a11y_autofocus -->
    <input
      class="input"
      type="password"
      name="token"
      bind:value={token}
      autocomplete="current-password"
      spellcheck="false"
      autofocus
      required
    />
  </label>
</FormDialog>
