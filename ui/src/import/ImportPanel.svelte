<script lang="ts">
  import { getBrowsing, getConnection, getImports } from '../app/parts';
  import type { ImportJob } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { addressOf } from '../navigation/pages';
  import CheckDialog from './CheckDialog.svelte';
  import Outcome from './Outcome.svelte';
  import { counted, isDrawing, isOver, isWaiting, roughly, share } from './progress';
  import { addedPhotos, receiptLine } from './receipt';
  import ReceiptSafety from './ReceiptSafety.svelte';
  import BackupDropped from './BackupDropped.svelte';
  import RoomDialog from './RoomDialog.svelte';

  const { backend, may } = getConnection();
  const browsing = getBrowsing();
  const imports = getImports();
  const { desktop } = backend;

  /** It would cover the viewer's controls, so it waits until that is closed. */
  const aside = $derived(browsing.viewer.row !== null);

  const job = $derived(imports.job);
  const over = $derived(job !== null && isOver(job.state));
  const waiting = $derived(job !== null && isWaiting(job));
  /** After a restart, a waiting import has not scanned its files yet. */
  const begun = $derived(job !== null && job.found > 0);
  const part = $derived(job ? share(counted(job)) : 0);
  const versions = $derived(job?.versions ?? 0);
  const photos = $derived(job ? addedPhotos(job) : 0);
  const rejected = $derived(job?.rejected_count ?? 0);

  const title = $derived.by(() => {
    if (!job) return '';
    if (waiting) return t('import.waiting');
    if (job.state === 'scanning') return t('import.scanning');
    if (isDrawing(job)) return t('import.drawing');
    if (job.state === 'running') return t('import.running', { count: job.found });
    if (job.state === 'done' && rejected > 0) return t('import.incomplete');
    return t(`import.${job.state}`);
  });

  const receipt = $derived(job && receiptLine(job, texts));

  const timeLeft = $derived.by(() => {
    if (imports.secondsLeft === null) return '';
    const { unit, count } = roughly(imports.secondsLeft);
    return t('import.left', { time: t(`time.${unit}`, { count }) });
  });
</script>

{#snippet notes(told: NonNullable<ImportJob['notes']>)}
  {#each told as { text, said }, index (index)}
    <p class="note" data-testid="import-note">{texts.capitalised(texts.messages([said], text))}.</p>
  {/each}
{/snippet}

{#snippet cancel(label: string)}
  {#if imports.stoppable}
    <button class="cancel" data-testid="import-cancel" onclick={() => void imports.cancel()}>{label}</button>
  {/if}
{/snippet}

{#if job && !imports.minimised}
  <section
    class="panel"
    class:aside
    data-testid="import-panel"
    data-state={job.state}
    aria-label={t('import.panel')}
  >
    <header>
      <h2>{title}</h2>
      <button
        class="icon-button"
        data-testid="import-minimise"
        aria-label={t('import.minimise')}
        onclick={() => (imports.minimised = true)}><Icon name="down" size={18} /></button
      >
      {#if over}
        <button
          class="icon-button"
          data-testid="import-close"
          aria-label={t('app.close')}
          onclick={() => imports.close()}
        >
          <Icon name="close" size={18} />
        </button>
      {/if}
    </header>
    {#if !over}{@render notes(job.notes ?? [])}{/if}
    {#if over}
      <p
        class="receipt"
        data-testid="import-receipt"
        data-added={job.added}
        data-duplicate={job.duplicate}
        data-rejected={rejected}
        data-found={job.found}
      >
        {t('import.receipt.added', { count: photos })}
      </p>
      {#if versions > 0}
        <p class="soft" data-testid="import-versions">{t('import.receipt.versions', { count: versions })}</p>
      {/if}
      {#if job.other_files}
        <p class="soft">
          <a
            data-testid="import-others"
            href={addressOf({ name: 'files' })}
            onclick={(event) => browsing.follow(event, { name: 'files' })}
            >{t('import.receipt.others', { count: job.other_files })}</a
          >
        </p>
      {/if}
      {#if job.added + job.duplicate > 0}
        {#key `${job.id} ${job.processed}`}<ReceiptSafety {job} />{/key}
      {/if}
      {#if desktop && job.online_only}
        <p class="note">{t('import.online', { count: job.online_only })}</p>
        <p class="note">
          <button
            class="button"
            data-testid="import-download"
            onclick={() =>
              void imports.startAs(job.paths, { download: true, in_place: job.in_place ?? false })}
            >{t('import.download')}</button
          >
        </p>
      {/if}
      {#if job.error}<p class="fault">{texts.problem(job.code ?? '', null, job.error)}</p>{/if}
      {#if job.state === 'cancelled'}
        <p class="soft">
          {t('import.cancelled.kept')}
          {#if job.left > 0}{t('import.cancelled.left', { count: job.left })}{/if}
        </p>
      {/if}
      {@render notes(job.notes ?? [])}
    {:else if waiting}
      {#if !imports.stoppable}<p class="soft">{t('import.give-up.elsewhere')}</p>{/if}
      {#if begun || imports.stoppable}
        <p class="current">
          <span>{begun ? t('import.processed', { processed: job.processed, found: job.found }) : ''}</span>
          {@render cancel(t('import.give-up'))}
        </p>
      {/if}
    {:else}
      <div
        class="bar"
        class:searching={job.state === 'scanning'}
        role="progressbar"
        aria-label={t('import.progress')}
        aria-valuemin="0"
        aria-valuemax="100"
        aria-valuenow={Math.round(part * 100)}
      >
        <div style:width="{part * 100}%"></div>
      </div>
      <p class="pace">
        <span>{t('import.processed', counted(job))}</span>
        <span>{timeLeft}</span>
      </p>
      {#if isDrawing(job)}
        <p class="soft small">{t('import.drawing.hint')}</p>
      {:else if imports.room}
        <p class="soft small" data-testid="import-room">
          {t('room.running', {
            needed: texts.bytes(imports.room.needed),
            free: texts.bytes(imports.room.free),
          })}
        </p>
      {/if}
      <p class="current">
        <span>{job.current ?? '\u00a0'}</span>
        {@render cancel(t('import.cancel'))}
      </p>
    {/if}
    {#if begun || !waiting}
      {#key job.id}<Outcome {job} added={imports.added} />{/key}
    {/if}
    {#if over}<footer>
        {#if photos > 0 && may('POST /api/v1/tidy')}<button
            class="button primary"
            data-testid="import-tidy"
            onclick={() => {
              imports.minimised = true;
              browsing.show({ name: 'tidy' });
            }}>{t('import.tidy')}</button
          >{/if}
        {#if desktop && job.paths.length > 0 && !job.in_place}<button
            class="button"
            data-testid="import-check"
            onclick={() => (imports.checking = job.paths)}>{t('check.title')}</button
          >{/if}
        {#if rejected > 0 || job.left_out_count}<button
            class="button"
            data-testid="import-save"
            onclick={() => void imports.saveList()}>{t('import.save')}</button
          >{/if}
      </footer>{/if}
  </section>
{/if}
{#if desktop && imports.checking}{#key imports.checking}<CheckDialog
      {desktop}
      paths={imports.checking}
    />{/key}{/if}
{#each imports.withBackups.slice(0, 1) as question (question)}<BackupDropped {question} />{/each}
{#each imports.questions.slice(0, 1) as question (question)}<RoomDialog {...question} />{/each}
<p class="visually-hidden" aria-live="polite">{over ? `${title}. ${receipt}` : waiting ? title : ''}</p>

<style>
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
  }

  footer button {
    margin-top: var(--space-2);
  }

  .panel {
    position: fixed;
    /* Next to the scrubber, which is 64 px wide. */
    right: calc(64px + var(--space-2));
    bottom: calc(var(--footer) + var(--bottom-bar) + var(--page-bar, 0px) + var(--space-4));
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    z-index: 50;
    width: 320px;
    padding: var(--space-3) var(--space-4) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    animation: rise var(--calm);
  }

  a {
    color: inherit;
  }

  .aside {
    visibility: hidden;
  }

  @keyframes rise {
    from {
      opacity: 0;
      translate: 0 12px;
    }
  }

  header {
    display: flex;
    align-items: center;
    margin-right: -8px;
  }

  h2 {
    flex: 1;
    font-size: var(--text-large);
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }

  .note,
  .receipt,
  .fault,
  .soft {
    margin-top: var(--space-1);
    overflow-wrap: anywhere;
  }

  .soft {
    color: var(--ink-soft);
  }

  .small {
    font-size: var(--text-small);
  }

  .bar {
    height: 6px;
    margin: var(--space-2) 0;
    overflow: hidden;
    border-radius: 3px;
    background: var(--placeholder);
  }

  .bar div {
    height: 100%;
    border-radius: 3px;
    background: var(--accent);
    transition: width var(--calm);
  }

  .bar.searching div {
    width: 30% !important;
    animation: search 1.4s infinite alternate ease-in-out;
  }

  @keyframes search {
    to {
      translate: 230% 0;
    }
  }

  .pace,
  .current {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  .current {
    align-items: center;
    margin-top: var(--space-1);
  }

  .current span {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .cancel {
    flex: none;
    padding: 3px 10px;
    border-radius: 7px;
    border: 1px solid var(--line-strong);
    color: var(--ink);
  }

  .cancel:hover {
    background: var(--hover);
  }

  @media (max-width: 480px) {
    .panel {
      right: var(--space-2);
      left: var(--space-2);
      width: auto;
    }
  }

  @media (prefers-reduced-motion: reduce) {
    .bar.searching div {
      animation: none;
      width: 100% !important;
      opacity: 0.5;
    }
  }
</style>
