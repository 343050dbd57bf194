<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import Confirm from '../design/Confirm.svelte';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';

  const connection = getConnection();

  let asking = $state(false);

  async function startOver() {
    await connection.backend.desktop?.startOver();
    // Everything that the page knows is about the old library.
    history.replaceState(null, '', '/');
    location.reload();
  }
</script>

<Attention testid="start-over" text={t(connection.ledger?.read_only ? 'over.offer.spare' : 'over.offer')}>
  <button class="button" data-testid="start-over-go" onclick={() => (asking = true)}>{t('over.go')}</button>
</Attention>
{#if asking}
  <Confirm
    testid="start-over-dialog"
    title={t('over.title')}
    go={t('over.go')}
    act={startOver}
    why={(error) => t('over.failed', { reason: messageOf(error) })}
    onclose={() => (asking = false)}
  >
    <p>{t('over.meaning')}</p>
    <p>{t('over.kept')}</p>
  </Confirm>
{/if}
