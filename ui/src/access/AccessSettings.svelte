<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import type { SessionState, SignInCode } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { pictureUrl } from '../household/invitation';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import PasswordDialog from './PasswordDialog.svelte';
  import { reason } from './reason';
  import SecretDialog from './SecretDialog.svelte';

  const connection = getConnection();
  const { backend, trouble, phone, may } = connection;
  const notices = getNotices();
  const { access, desktop } = backend;

  let session = $state.raw<SessionState | null>(null);
  let asking = $state<'password' | 'no-password' | null>(null);
  let code = $state.raw<SignInCode | null>(null);

  const close = () => (asking = null);

  /** Shows an error as a notice. */
  async function attempt(act: () => Promise<unknown>) {
    await act().catch((error: unknown) => {
      trouble(error);
      notices.notify(reason(error));
    });
  }

  async function load() {
    session = await access.session().catch((error: unknown) => (trouble(error), session));
  }

  onMount(() => void load());

  /** Nothing of the library stays in the page. */
  async function signOut() {
    await access.signOut();
    await connection.offline.deleteCopyAndChoices().finally(() => location.reload());
  }
</script>

{#if session && !phone.about}
  <Section
    testid="settings-access"
    title={t('access.title')}
    lead={t(desktop ? 'access.lead.app' : 'access.lead')}
  >
    {#if !desktop}
      <Row title={t('access.browser')} lead={t(`access.scope.${session.scope}`)}>
        {#if may('POST /api/v1/session/codes')}<button
            class="button"
            data-testid="sign-in-code"
            onclick={() => attempt(async () => (code = await access.signInCode()))}>{t('access.code')}</button
          >{/if}
        <button class="button" data-testid="sign-out" onclick={() => attempt(signOut)}>
          {t('access.signout')}
        </button>
      </Row>
    {/if}
    {#if may('PUT /api/v1/household/password')}
      <Row
        title={t('access.password')}
        lead={t(session.has_password ? 'access.password.lead' : 'access.password.none')}
      >
        <button class="button" data-testid="set-password" onclick={() => (asking = 'password')}>
          {t(session.has_password ? 'access.password.change' : 'access.password.set')}
        </button>
        {#if session.has_password}
          <button class="button" data-testid="remove-password" onclick={() => (asking = 'no-password')}>
            {t('access.password.remove')}
          </button>
        {/if}
      </Row>
    {/if}
  </Section>
{/if}
{#if asking === 'password'}
  <PasswordDialog onchanged={load} onclose={close} />
{:else if asking === 'no-password'}
  <Confirm
    testid="no-password"
    title={t('access.password.remove.title')}
    go={t('access.password.remove')}
    act={() => access.removePassword().then(load)}
    why={reason}
    onclose={close}
  >
    <p>{t('access.password.remove.lead')}</p>
  </Confirm>
{:else if code}
  <SecretDialog
    title={t('access.code')}
    notes={[t(code.only_this_machine ? 'access.code.here' : 'access.code.lead')]}
    secret={code.url}
    qr={code.only_this_machine ? undefined : pictureUrl(code.qr)}
    onclose={() => (code = null)}
  />
{/if}
