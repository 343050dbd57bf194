<script lang="ts">
  import { getConnection } from '../app/parts';
  import { t, texts } from '../i18n/i18n';

  const connection = getConnection();
  const older = $derived((connection.ledger?.members ?? []).filter((member) => member.shows_hidden));
  const devices = $derived(
    texts.list(
      older.map(({ name }) => texts.isolated(name)),
      'conjunction',
    ),
  );
</script>

<p>{t('hidden.not.encrypted')}</p>
{#if older.length > 0}
  <p class="fault" data-testid="hidden-older">{t('hidden.older', { devices, count: older.length })}</p>
{/if}
