<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import { getConnection } from '../app/parts';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import JobState from './JobState.svelte';
  import ModelDownload from './ModelDownload.svelte';
  import { Live } from '../backend/live.svelte';

  const connection = getConnection();
  const { people } = connection.backend;

  const status = new Live(connection, people.recognition);
  const acting = new AsyncAction();

  const job = $derived(status.value?.jobs.find(({ job }) => job === 'faces'));

  onMount(() => status.follow());

  async function switchOn() {
    await people.switchRecognition('faces', true);
    await status.load();
  }
</script>

<!-- Why people may be missing on the People page. Nothing while all is done. -->
{#if job && !job.enabled}
  <div data-testid="people-off">
    <h3>{t('recognition.off')}</h3>
    <p>{t('recognition.off.lead')}</p>
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
    {#if connection.may('PATCH /api/v1/recognition')}
      <button
        class="button primary"
        data-testid="people-switch-on"
        disabled={acting.busy}
        onclick={() => void acting.run(switchOn, reason)}>{t('recognition.on')}</button
      >
    {/if}
  </div>
{:else if job && status.value && (job.problem || job.done < job.total || job.other_models.length > 0)}
  <div data-testid="people-status">
    {#if job.problem}<h3>{t('recognition.problem')}</h3>{/if}
    <JobState {job} status={status.value} />
    {#if status.value.download?.jobs.includes('faces') && connection.may('POST /api/v1/recognition/download')}
      <ModelDownload download={status.value.download} reload={() => status.load()} />
    {/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: var(--space-1);
    max-width: 760px;
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
  }

  h3 {
    font-size: var(--text-body);
    font-weight: 600;
  }

  p:not(.fault) {
    color: var(--ink-soft);
  }

  button {
    justify-self: start;
    margin-top: var(--space-1);
  }
</style>
