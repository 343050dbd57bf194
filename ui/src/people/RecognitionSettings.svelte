<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import { getConnection, getNotices } from '../app/parts';
  import type { Switch } from '../backend/people';
  import Confirm from '../design/Confirm.svelte';
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import JobState from './JobState.svelte';
  import ModelDownload from './ModelDownload.svelte';
  import { Live } from '../backend/live.svelte';

  const connection = getConnection();
  const notices = getNotices();
  const { people } = connection.backend;
  const id = $props.id();

  const status = new Live(connection, people.recognition);
  let stopping = $state<Switch | null>(null);

  onMount(() => status.follow());

  async function set(what: Switch, on: boolean) {
    if ((await people.switchRecognition(what, on)) === 'pending') notices.notify(t('undo.waits'), 'done');
    await status.load();
  }

  /** The box shows what the library says, not what was clicked. */
  function toggle(box: HTMLInputElement, what: Switch, enabled: boolean) {
    box.checked = enabled;
    if (enabled) stopping = what;
    else set(what, true).catch((error: unknown) => notices.notify(reason(error)));
  }
</script>

{#if status.value && connection.may('PATCH /api/v1/recognition')}
  <Section testid="settings-recognition" title={t('recognition.title')} lead={t('recognition.lead')}>
    {#each status.value.jobs.filter(({ job, enabled }) => job !== 'scenes' || enabled) as job (job.job)}
      {@const what = job.job}
      <div class="job">
        <Row id="{id}-{what}" title={t(`recognition.${what}`)} lead={t(`recognition.${what}.lead`)}>
          {#if what !== 'scenes'}
            <label
              ><input
                type="checkbox"
                aria-labelledby="{id}-{what}"
                data-testid="recognition-{what}"
                checked={job.enabled}
                onchange={({ currentTarget }) => toggle(currentTarget, what, job.enabled)}
              /></label
            >
          {/if}
        </Row>
        {#if job.enabled}<div class="state"><JobState {job} status={status.value} /></div>{/if}
      </div>
    {/each}
    {#if status.value.download && connection.may('POST /api/v1/recognition/download')}
      <div class="job download">
        <ModelDownload download={status.value.download} reload={() => status.load()} />
      </div>
    {/if}
  </Section>
{/if}
{#if stopping}
  {@const what = stopping}
  <Confirm
    testid="recognition-stop"
    title={t(`recognition.${what}.off`)}
    go={t('recognition.off.go')}
    act={() => set(what, false)}
    why={reason}
    onclose={() => (stopping = null)}
  >
    <p>{t(`recognition.${what}.off.lead`)}</p>
    <p>{t('recognition.off.again')}</p>
  </Confirm>
{/if}

<style>
  .job + .job {
    border-top: 1px solid var(--line);
  }

  .download {
    padding: var(--space-4);
  }

  /* A larger target for fingers. */
  label {
    margin: -13px;
    padding: 13px;
  }

  .state {
    margin-top: calc(var(--space-2) * -1);
    padding: 0 var(--space-4) var(--space-4);
  }
</style>
