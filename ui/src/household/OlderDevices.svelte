<script lang="ts">
  import { getConnection } from '../app/parts';
  import { t, texts } from '../i18n/i18n';

  const connection = getConnection();
  const older = $derived((connection.ledger?.members ?? []).filter((member) => member.outdated));
  const devices = $derived(
    texts.list(
      older.map(({ name }) => texts.isolated(name)),
      'conjunction',
    ),
  );
</script>

<!-- Stands beside each step that takes access away, because a PC that needs an update does not hear of it. -->
{#if older.length > 0}
  <p class="fault" data-testid="older-devices">{t('household.older', { devices, count: older.length })}</p>
{/if}
