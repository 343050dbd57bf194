<script lang="ts">
  import { getHousehold, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';

  const notices = getNotices();
  const household = getHousehold();
  const resuming = new AsyncAction();

  const resume = () =>
    resuming.run(
      async () => {
        await household.resumeAccess();
        notices.notify(t('paused.done'), 'done');
      },
      (error) => t('paused.failed', { reason: messageOf(error) }),
    );
</script>

<!-- After a restore from a backup with a gap, which may have hidden a photo or revoked a link. -->
<Attention testid="access-paused" text={t('paused.text')}>
  <button class="button" data-testid="access-resume" disabled={resuming.busy} onclick={resume}>
    {t('paused.go')}
  </button>
</Attention>
{#if resuming.fault}<p class="fault" role="alert" data-testid="access-fault">{resuming.fault}</p>{/if}
