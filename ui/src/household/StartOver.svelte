<script lang="ts">
  import { getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';
  import StartOverDialog from './StartOverDialog.svelte';

  const connection = getConnection();

  let asking = $state(false);
</script>

<!-- The offer to a PC that can do nothing else: one that was removed, or only looks at the backup. -->
<Attention testid="start-over" text={t(connection.ledger?.read_only ? 'over.offer.spare' : 'over.offer')}>
  <button class="button" data-testid="start-over-go" onclick={() => (asking = true)}>{t('over.go')}</button>
</Attention>
{#if asking}<StartOverDialog onclose={() => (asking = false)} />{/if}
