<script lang="ts">
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import Confirm from '../design/Confirm.svelte';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import { reason } from './reason';
  import SecretDialog from './SecretDialog.svelte';

  const connection = getConnection();
  const { access, desktop } = connection.backend;
  const notices = getNotices();
  const household = getHousehold();

  let asking = $state<'renew' | 'sign-out-all' | null>(null);
  let adminToken = $state<string | null>(null);

  const close = () => (asking = null);

  /** Nothing of the library stays in a browser's page. */
  async function signOutAll() {
    await access.signOutAll();
    if (desktop) notices.notify(t('access.everywhere.done'), 'done');
    else await connection.offline.deleteCopyAndChoices().finally(() => location.reload());
  }

  async function renew() {
    const token = await household.token.with(access.renewAdminToken);
    adminToken = token;
    // This browser was signed out with all others.
    if (!desktop) await access.signIn({ token });
  }
</script>

<Section testid="settings-admin" title={t('access.browsers')}>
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
</Section>
{#if asking === 'renew'}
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
    act={signOutAll}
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
{/if}
