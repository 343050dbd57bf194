<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import type { SessionState, SignInCode } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import { pictureUrl } from '../household/invitation';
  import TokenDialog from '../household/TokenDialog.svelte';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import PasswordDialog from './PasswordDialog.svelte';
  import { reason } from './reason';
  import SecretDialog from './SecretDialog.svelte';
  import TokenSettings from './TokenSettings.svelte';

  const { backend, trouble, phone } = getConnection();
  const notices = getNotices();
  const household = getHousehold();
  const { access, desktop } = backend;

  let session = $state.raw<SessionState | null>(null);
  let asking = $state<'password' | 'no-password' | 'renew' | 'sign-out-all' | null>(null);
  let code = $state.raw<SignInCode | null>(null);
  let adminToken = $state<string | null>(null);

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
  async function signOut(all: boolean) {
    await (all ? access.signOutAll() : access.signOut());
    if (desktop) notices.notify(t('access.everywhere.done'), 'done');
    else location.reload();
  }

  async function renew() {
    const token = await household.token.with(access.renewAdminToken);
    adminToken = token;
    // This browser was signed out with all others.
    if (!desktop) await access.signIn({ token });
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
        <button
          class="button"
          data-testid="sign-in-code"
          onclick={() => attempt(async () => (code = await access.signInCode()))}>{t('access.code')}</button
        >
        <button class="button" data-testid="sign-out" onclick={() => attempt(() => signOut(false))}>
          {t('access.signout')}
        </button>
      </Row>
    {/if}
    {#if session.scope === 'admin'}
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
      <Row title={t('access.admin')} lead={t('access.admin.lead')}>
        <button class="button" data-testid="renew-admin" onclick={() => (asking = 'renew')}>
          {t('access.admin.renew')}
        </button>
      </Row>
      <Row title={t('access.everywhere')} lead={t('access.everywhere.lead')}>
        <button class="button" data-testid="sign-out-all" onclick={() => (asking = 'sign-out-all')}>
          {t('access.everywhere.go')}
        </button>
      </Row>
    {/if}
  </Section>
  {#if session.scope === 'admin'}<TokenSettings />{/if}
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
{:else if asking === 'renew'}
  <Confirm
    testid="renew"
    title={t('access.admin.renew.title')}
    go={t('access.admin.renew')}
    act={renew}
    why={reason}
    onclose={close}
  >
    <p>{t('access.admin.renew.lead')}</p>
  </Confirm>
{:else if asking === 'sign-out-all'}
  <Confirm
    testid="everywhere"
    title={t('access.everywhere.title')}
    go={t('access.everywhere.go')}
    act={() => signOut(true)}
    why={reason}
    onclose={close}
  >
    <p>{t('access.everywhere.lead')}</p>
  </Confirm>
{:else if adminToken}
  <SecretDialog
    title={t('access.admin.renewed')}
    notes={[t('access.admin.lead')]}
    secret={adminToken}
    onclose={() => (adminToken = null)}
  />
{:else if code}
  <SecretDialog
    title={t('access.code')}
    notes={[t(code.only_this_machine ? 'access.code.here' : 'access.code.lead')]}
    secret={code.url}
    qr={code.only_this_machine ? undefined : pictureUrl(code.qr)}
    onclose={() => (code = null)}
  />
{/if}
<!-- Last, so that it opens above the dialog whose button needs the token. -->
{#if household.token.question}
  <TokenDialog question={household.token.question} />
{/if}
