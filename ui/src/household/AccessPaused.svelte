<script lang="ts">
  import { onMount } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import type { PausedBody } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';

  const connection = getConnection();
  const notices = getNotices();
  const household = getHousehold();
  const paused = new Live(connection, connection.backend.backup.pausedAccess);
  const resuming = new AsyncAction();
  const unticked = new SvelteSet<string>();

  /** Another window may have removed one that is unticked here. */
  const except = $derived((paused.value ?? []).map(({ id }) => id).filter((id) => unticked.has(id)));
  const fault = $derived(resuming.fault || paused.fault);

  onMount(() => paused.follow());

  const resume = () =>
    resuming.run(
      async () => {
        const done = t(except.length > 0 ? 'paused.done.some' : 'paused.done');
        await household.resumeAccess(except);
        notices.notify(done, 'done');
      },
      (error) => t('paused.failed', { reason: messageOf(error) }),
    );

  const title = ({ kind, name }: PausedBody) =>
    t(`paused.${kind}`, { name: texts.isolated(kind === 'link' ? shownName(name) : name) });

  function details({ scope, created_at }: PausedBody): string {
    const created = t('paused.created', { date: texts.moment(created_at, { dateStyle: 'long' }) });
    return scope ? `${t(`access.scope.${scope}`)} · ${created}` : created;
  }
</script>

<!-- After a restore, whose backup may be older than the removal of a link or phone. -->
<section data-testid="access-paused">
  <h3>{t('paused.title')}</h3>
  <p>{t('paused.text')}</p>
  {#if paused.value}
    <ul>
      {#each paused.value as one (one.id)}
        <li>
          <label class="choice">
            <input
              type="checkbox"
              data-testid="access-paused-{one.kind}"
              checked={!unticked.has(one.id)}
              onchange={() => unticked.delete(one.id) || unticked.add(one.id)}
            />
            <span>{title(one)}<small>{details(one)}</small></span>
          </label>
        </li>
      {/each}
    </ul>
    <button class="button" data-testid="access-resume" disabled={resuming.busy} onclick={resume}>
      {t(except.length > 0 ? 'paused.go.some' : 'paused.go')}
    </button>
  {/if}
  {#if fault}<p class="fault" role="alert" data-testid="access-fault">{fault}</p>{/if}
</section>

<style>
  section,
  ul {
    display: grid;
    gap: var(--space-3);
  }

  section {
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  .button {
    justify-self: end;
    height: auto;
    white-space: normal;
  }
</style>
