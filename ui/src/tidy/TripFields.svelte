<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { codeOf, isAbort, messageOf } from '../backend/backend';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { Line, Offer } from './lines';

  interface Props {
    line: Line;
    /** The trip after this one. */
    next: Line | undefined;
    /** Gets each correction with its photos. There are none until they are known. */
    onchange: (offer: Offer) => void;
  }

  const props: Props = $props();
  const { backend } = getConnection();

  // The card may get other proposals while the dialog is open.
  // svelte-ignore state_referenced_locally
  const { line, next } = props;
  const dayOf = (time = '') => time.slice(0, 10);

  let first = $state(dayOf(line.period[0]));
  let last = $state(dayOf(line.period[1]));
  let join = $state(false);
  let fault = $state<string | null>(null);
  let asking: AbortController | undefined;

  const nextNow = () => (props.next?.key === next?.key ? props.next : next);

  onMount(() => {
    void load();
    return () => asking?.abort();
  });

  /** Loads the photos of the chosen days, for the proposals as they are now. */
  export async function load() {
    asking?.abort();
    const { signal } = (asking = new AbortController());
    const proposals = [...props.line.ids, ...(join ? (nextNow()?.ids ?? []) : [])];
    const days = { ...(first && { first_day: first }), ...(last && { last_day: last }) };
    const chosen = { proposals, join, ...days };
    props.onchange({ chosen, photos: [] });
    try {
      const trip = await backend.correctedTrip({ proposals: proposals.join(), ...days }, signal);
      if (signal.aborted) return;
      fault = null;
      props.onchange({ chosen, photos: trip.photos_of_days ?? [], album: trip });
    } catch (error) {
      if (!isAbort(error)) fault = codeOf(error) === 'bad_change' ? t('tidy.trip.empty') : messageOf(error);
    }
  }

  function toggleJoin() {
    join = !join;
    last = dayOf((join ? next : line)?.period[1]);
    void load();
  }
</script>

<div class="days">
  <label class="field">
    <span>{t('tidy.trip.first')}</span>
    <input class="input" type="date" data-testid="trip-first" bind:value={first} onchange={load} />
  </label>
  <label class="field">
    <span>{t('tidy.trip.last')}</span>
    <input class="input" type="date" data-testid="trip-last" bind:value={last} onchange={load} />
  </label>
</div>
{#if next}
  <label class="join">
    <input type="checkbox" data-testid="trip-join" checked={join} onchange={toggleJoin} />
    {t('tidy.trip.join', { name: texts.isolated(shownName(next.names[0] ?? '')) })}
  </label>
{/if}
{#if fault}
  <p role="alert">{fault} <button type="button" class="button" onclick={load}>{t('app.retry')}</button></p>
{/if}

<style>
  .days {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--space-3);
  }

  .days input {
    width: 100%;
    min-width: 0;
  }

  .join {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .join input {
    flex: none;
    width: 18px;
    height: 18px;
    accent-color: var(--accent);
  }
</style>
