<script lang="ts">
  import { onMount } from 'svelte';
  import PasswordDialog from '../access/PasswordDialog.svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import HiddenPhotos from './HiddenPhotos.svelte';

  /** A little less than the key lasts. */
  const OPEN_MS = 59 * 60_000;

  const { backend, trouble } = getConnection();
  const { viewer } = getBrowsing();
  const { actions } = getEditing();
  const { access } = backend;
  const unlocking = new AsyncAction();

  let isOpen = $state(false);
  let needsPassword = $state(false);
  let isAdmin = $state(true);
  /** After a restore, somebody has to choose a password or none. */
  let isUndecided = $state(false);
  let isChoosing = $state(false);
  let password = $state('');
  let isLeft = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const lead = $derived.by(() => {
    if (isUndecided) return 'hidden.restored';
    if (needsPassword) return 'hidden.password.lead';
    return isAdmin ? 'hidden.no.password' : 'hidden.only.pc';
  });

  function why(error: unknown): string {
    trouble(error);
    const code = codeOf(error);
    if (code === 'insufficient_scope' || code === 'not_for_phones') return t('hidden.refused');
    if (code === 'wrong_password') return t('hidden.wrong');
    if (code === 'locked_after_restore') isUndecided = true;
    else if (code === 'password_needed') needsPassword = true;
    else return messageOf(error);
    return '';
  }

  async function unlock(event?: SubmitEvent) {
    event?.preventDefault();
    isOpen = await unlocking.run(() => access.unlockHidden(needsPassword ? password : undefined), why);
    password = '';
    if (isLeft) lock();
    else if (isOpen) timer = setTimeout(close, OPEN_MS);
  }

  async function goWithoutPassword() {
    if (!(await unlocking.run(() => access.removePassword(), why))) return;
    isUndecided = false;
    await unlock();
  }

  function askForNewPassword() {
    isUndecided = false;
    needsPassword = true;
  }

  function lock() {
    clearTimeout(timer);
    isOpen = false;
    // The page has forgotten the key, and the library does so within the hour.
    void access.lockHidden().catch(() => undefined);
  }

  function close() {
    viewer.close();
    actions.dismiss();
    lock();
  }

  onMount(() => {
    access.session().then(({ has_password, scope }) => {
      needsPassword = has_password;
      isAdmin = scope === 'admin';
    }, trouble);
    return () => {
      isLeft = true;
      lock();
    };
  });
</script>

{#if isOpen}
  <HiddenPhotos lock={close} />
{:else}
  <Page testid="hidden" title={t('page.hidden')}>
    <Empty testid="hidden-locked" icon="hidden" title={t('hidden.locked')}>
      <p>{t(lead)}</p>
      <form onsubmit={unlock}>
        {#if needsPassword}
          <label class="field">
            <span>{t('hidden.password')}</span>
            <input
              class="input"
              type="password"
              autocomplete="off"
              required
              data-testid="hidden-password"
              bind:value={password}
            />
          </label>
        {/if}
        {#if unlocking.fault}<p class="fault" role="alert" data-testid="hidden-fault">
            {unlocking.fault}
          </p>{/if}
        {#if isUndecided}
          <button
            type="button"
            class="button primary"
            data-testid="hidden-set-password"
            onclick={() => (isChoosing = true)}>{t('access.password.set')}</button
          >
          <button
            type="button"
            class="button"
            data-testid="hidden-no-password"
            disabled={unlocking.busy}
            onclick={goWithoutPassword}>{t('hidden.restored.without')}</button
          >
        {:else}
          <button class="button primary" data-testid="hidden-unlock" disabled={unlocking.busy}
            >{t('hidden.unlock')}</button
          >
        {/if}
      </form>
    </Empty>
  </Page>
{/if}
{#if isChoosing}<PasswordDialog onchanged={askForNewPassword} onclose={() => (isChoosing = false)} />{/if}

<style>
  form {
    display: grid;
    gap: var(--space-3);
    width: min(100%, 300px);
    text-align: start;
  }
</style>
