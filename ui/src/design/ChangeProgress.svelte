<script lang="ts">
  import { t } from '../i18n/i18n';

  interface Props {
    /** Numbers of photos. */
    done: number;
    of: number;
  }

  const { done, of }: Props = $props();
  const percent = $derived(Math.floor((100 * done) / of));
</script>

<!-- The progress of a change of very many photos. Screen readers do not announce each step. -->
<label aria-live="off" data-testid="change-progress">
  {t('app.changing', { percent })}
  <progress value={done} max={of}></progress>
</label>

<style>
  label {
    display: grid;
    gap: var(--space-2);
    width: min(280px, calc(100vw - 32px));
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    font-variant-numeric: tabular-nums;
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
