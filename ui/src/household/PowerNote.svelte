<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';

  /** The work around it waits for mains power, or for a network that is not metered. */
  const { about }: { about: 'battery' | 'metered' } = $props();

  const connection = getConnection();
  const acting = new AsyncAction();

  const power = $derived(connection.ledger?.power);
  const waits = $derived(about === 'battery' ? power?.waits_for_power : power?.waits_for_network);

  async function continueAnyway() {
    await connection.backend.continueAnyway(about === 'battery' ? { on_battery: true } : { metered: true });
    await connection.status.refresh();
  }
</script>

{#if waits}
  <div class="power" data-testid="power-{about}">
    <p role="status">{t(`power.${about}`)}</p>
    {#if connection.may('POST /api/v1/power/continue')}
      <button
        class="button"
        type="button"
        disabled={acting.busy}
        onclick={() => acting.run(continueAnyway, messageOf)}>{t(`power.continue.${about}`)}</button
      >
    {:else}
      <p>{t('power.elsewhere')}</p>
    {/if}
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  </div>
{/if}

<style>
  .power {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
  }

  p {
    flex: 1 1 260px;
    text-wrap: pretty;
  }

  p:not(.fault) {
    color: var(--ink-soft);
  }
</style>
