<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import { consequences, noteSetAside } from './start-over';

  interface Props {
    onclose: () => void;
  }

  const { onclose }: Props = $props();

  const connection = getConnection();

  const told = $derived(connection.ledger ? consequences(connection.ledger, texts) : []);

  // The status may be half a minute old.
  onMount(() => void connection.status.refresh());

  async function startOver() {
    const aside = await connection.backend.desktop?.startOver();
    if (aside) noteSetAside(aside.folder);
    // Everything that the page knows is about the old library.
    history.replaceState(null, '', '/');
    location.reload();
  }

  function why(error: unknown): string {
    if (codeOf(error) === 'in_place_inside_library') return t('over.inside');
    return t('over.failed', { reason: messageOf(error) });
  }
</script>

<Confirm testid="start-over-dialog" title={t('over.title')} go={t('over.go')} act={startOver} {why} {onclose}>
  <p>{t('over.meaning')} {t('over.kept')}</p>
  {#each told as { text, isWarning } (text)}
    <p class:warning={isWarning}>{text}</p>
  {/each}
</Confirm>

<style>
  p {
    overflow-wrap: anywhere;
  }

  .warning {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    color: var(--ink);
  }
</style>
