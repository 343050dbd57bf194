<script lang="ts">
  import { getBrowsing, getEditing } from '../app/parts';
  import Choices from '../design/Choices.svelte';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts, type CaptureTime } from '../i18n/i18n';
  import { whyUnchanged, type Subject } from './actions.svelte';
  import DatePreview from './DatePreview.svelte';
  import { hasYear, lacksDay, localDateTimeOf, shifted, takenAtOf } from './local-date-time';

  interface Props {
    subject: Subject;
  }

  const { subject }: Props = $props();
  const { actions } = getEditing();
  const { selection } = getBrowsing();

  // For a single photo, the form starts with its current date.
  // svelte-ignore state_referenced_locally
  const { row, isRough } = subject;
  const begun = localDateTimeOf(row ?? { taken_at: '' });
  const rows = row ? [row] : selection.sample;
  const startsAtYear = isRough ?? (rows.length > 0 && rows.every(lacksDay));
  let day = $state(begun.day);
  let time = $state(begun.time);
  let offset = $state(begun.offset);

  const MODES = ['exact', 'period', 'shift'] as const;
  const MONTHS = Array.from({ length: 12 }, (_, n) => String(n + 1).padStart(2, '0'));
  const UNITS = [
    { name: 'days', seconds: 86_400, max: 24_000 },
    { name: 'hours', seconds: 3600, max: 999 },
    { name: 'minutes', seconds: 60, max: 999 },
  ] as const;

  let mode = $state<(typeof MODES)[number]>(startsAtYear ? 'period' : 'exact');
  // The time of an undated photo is only that of its file.
  let year = $state(row?.undated ? '' : begun.day.slice(0, 4));
  let month = $state(row?.taken_precision === 'month' ? begun.day.slice(5, 7) : '');
  let sign = $state(1);
  const amounts = $state<Record<string, number | null>>({});

  const period = $derived(
    hasYear(year) && year.length === 4 ? (month === '' ? year : `${year}-${month}`) : null,
  );
  const taken = $derived(mode === 'period' ? period : takenAtOf({ day, time, offset }));
  const parts = $derived(UNITS.map((unit) => ({ ...unit, amount: amounts[unit.name] ?? 0 })));
  const fit = $derived(
    parts.every(({ amount, max }) => Number.isInteger(amount) && amount >= 0 && amount <= max),
  );
  const seconds = $derived(fit ? sign * parts.reduce((sum, part) => sum + part.amount * part.seconds, 0) : 0);
  let isBadDay = $state(false);
  /** While somebody types 1974, a date field has the years 0001, 0019 and 0197. */
  let isInDay = $state(false);
  const isBadYear = $derived(
    mode === 'period'
      ? year.length === 4 && !period
      : mode === 'exact' && !isInDay && day !== '' && !hasYear(day),
  );
  const ready = $derived(mode === 'shift' ? seconds !== 0 : taken !== null);

  let first = $state.raw<CaptureTime>();

  /** Fills in the shift after which the first photo has this local time. */
  function shiftTo(time: string) {
    let rest = (Date.parse(`${time}Z`) - Date.parse(`${first?.taken_at.slice(0, 16)}Z`)) / 1000;
    if (Number.isNaN(rest)) return;
    [sign, rest] = [rest < 0 ? -1 : 1, Math.abs(rest)];
    for (const unit of UNITS) {
      amounts[unit.name] = Math.floor(rest / unit.seconds);
      rest %= unit.seconds;
    }
  }

  function result(before: CaptureTime): CaptureTime | null {
    if (!ready) return null;
    if (mode === 'shift') return shifted(before, seconds);
    if (mode === 'exact') return { taken_at: taken ?? '', taken_precision: time === '' ? 'day' : 'time' };
    return { taken_at: `${year}-${month || '01'}`, taken_precision: month === '' ? 'year' : 'month' };
  }
</script>

<FormDialog
  name="ask"
  testid="ask-date"
  title={t('ask.date', { count: subject.count })}
  go={t('ask.date.go')}
  going={t('bulk.changing', { count: subject.count })}
  disabled={!ready}
  act={() => (mode === 'shift' ? actions.shift(seconds) : actions.answer({ taken_at: taken }))}
  why={whyUnchanged}
  onclose={() => actions.dismiss()}
>
  <Choices
    testid="ask-mode"
    label={t('ask.date.mode')}
    options={MODES.map((value) => ({ value, text: t(`ask.date.mode.${value}`) }))}
    chosen={mode}
    onchoose={(value) => (mode = value)}
  />
  {#if mode === 'shift'}
    <p>{t('ask.shift.lead')}</p>
    <div class="fields three">
      {#each UNITS as { name, max } (name)}
        <label class="field">
          <span>{t(`ask.shift.${name}`)}</span>
          <input
            class="input"
            data-testid="ask-{name}"
            type="number"
            min="0"
            {max}
            placeholder="0"
            bind:value={amounts[name]}
          />
        </label>
      {/each}
      <label class="field wide">
        <span>{t('ask.shift.direction')}</span>
        <select class="input" data-testid="ask-direction" bind:value={sign}>
          <option value={1}>{t('ask.shift.later')}</option>
          <option value={-1}>{t('ask.shift.earlier')}</option>
        </select>
      </label>
      <label class="field wide">
        <span>{t('ask.shift.really')}</span>
        <input
          class="input"
          data-testid="ask-really"
          type="datetime-local"
          disabled={!first}
          oninput={({ currentTarget }) => shiftTo(currentTarget.value)}
        />
      </label>
    </div>
  {:else if mode === 'period'}
    <p>{t('ask.period.lead')}</p>
    <div class="fields">
      <label class="field">
        <span>{t('ask.period.year')}</span>
        <!-- svelte-ignore a11y_autofocus -->
        <input
          class="input"
          data-testid="ask-year"
          inputmode="numeric"
          maxlength="4"
          autofocus={startsAtYear}
          bind:value={year}
        />
      </label>
      <label class="field">
        <span>{t('ask.period.month')}</span>
        <select class="input" data-testid="ask-month" bind:value={month}>
          <option value="">{t('ask.period.month.unknown')}</option>
          {#each MONTHS as one (one)}<option value={one}
              >{texts.date(`2000-${one}`, { month: 'long' })}</option
            >{/each}
        </select>
      </label>
    </div>
  {:else}
    <p>{t('ask.date.lead', { count: subject.count })}</p>
    <div class="fields">
      <label class="field">
        <span>{t('ask.date.day')}</span>
        <input
          class="input"
          data-testid="ask-day"
          type="date"
          required
          bind:value={day}
          onfocusin={() => (isInDay = true)}
          onfocusout={() => (isInDay = false)}
          onblur={({ currentTarget }) => (isBadDay = currentTarget.validity.badInput)}
        />
      </label>
      <label class="field">
        <span>{t('ask.date.time')}</span>
        <input class="input" data-testid="ask-time" type="time" step="1" bind:value={time} />
      </label>
      <label class="field wide">
        <span>{t('ask.date.offset')}</span>
        <input
          class="input"
          data-testid="ask-offset"
          placeholder={t('ask.date.offset.unknown')}
          pattern="[+\-]\d\d:\d\d"
          title={t('ask.date.offset.hint')}
          bind:value={offset}
        />
      </label>
    </div>
  {/if}
  {#if mode === 'shift' ? !fit : mode === 'exact' && isBadDay && !ready}
    <p class="fault" role="alert" data-testid="ask-wrong">
      {t(mode === 'shift' ? 'ask.shift.wrong' : 'ask.date.wrong')}
    </p>
  {:else if isBadYear}
    <p class="fault" role="alert" data-testid="ask-wrong">{t('ask.date.year.wrong')}</p>
  {/if}
  <DatePreview {subject} {result} onfirst={(photo) => (first = photo)} />
</FormDialog>

<style>
  p {
    color: var(--ink-soft);
  }

  .fields {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-3);
    margin-block: var(--space-1) var(--space-3);
  }

  /* The date fields of some systems are taller than a text field. */
  .fields .input {
    height: 40px;
  }

  .three {
    grid-template-columns: repeat(3, 1fr);
  }

  .wide {
    grid-column: 1 / -1;
  }
</style>
