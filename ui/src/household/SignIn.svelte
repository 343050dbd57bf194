<script lang="ts">
  import { getConnection } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import { t } from '../i18n/i18n';
  import LogoPage from './LogoPage.svelte';

  const connection = getConnection();

  let token = $state('');
  let busy = $state(false);
  let fault = $state<string | null>(null);
  let needsTls = $state(false);

  const isFirst = $derived(connection.isFirstSignIn);

  async function signIn(event: SubmitEvent) {
    event.preventDefault();
    if (busy || token.trim() === '') return;
    busy = true;
    fault = null;
    try {
      await connection.signIn(token);
    } catch (error) {
      needsTls = codeOf(error) === 'tls_required';
      fault =
        codeOf(error) === 'unauthorized'
          ? t(isFirst ? 'signin.first.wrong' : 'signin.wrong')
          : t('signin.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }
</script>

<LogoPage testid="sign-in" title={t('signin.title')} lead={t(isFirst ? 'signin.first.lead' : 'signin.lead')}>
  <form onsubmit={signIn}>
    <label class="field">
      <span>{t(isFirst ? 'signin.token' : 'signin.secret')}</span>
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
    {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
    {#if needsTls}<a href="https://{location.host}/">{t('signin.secure')}</a>{/if}
    <button class="button primary" type="submit" disabled={busy || token.trim() === ''}
      >{t('signin.go')}</button
    >
  </form>
</LogoPage>

<style>
  form {
    width: 100%;
    display: grid;
    gap: var(--space-4);
    text-align: start;
  }

  .button {
    min-height: 42px;
  }
</style>
