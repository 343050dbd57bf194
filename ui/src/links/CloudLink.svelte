<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { LinkEstimate, LinkUpload, Showing } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import SizeChoice from '../export/SizeChoice.svelte';
  import { SIZES, type Size } from '../export/sizes';
  import PowerNote from '../household/PowerNote.svelte';
  import { t, texts } from '../i18n/i18n';
  import ReadyLink from './ReadyLink.svelte';

  interface Props {
    showing: Showing;
    onclose: () => void;
    /** Called when the upload has begun. */
    onbegin: () => void;
    /** Other buttons, beside the one that creates the link. */
    children?: Snippet;
  }

  const { showing, onclose, onbegin, children }: Props = $props();
  const { backend, statuses } = getConnection();
  const { links } = backend;

  const acting = new AsyncAction();
  /** A smaller size limits the longest edge, which leaves a panorama too low to be enlarged. */
  let size = $state<Size>('full');
  let estimateFault = $state<string | null>(null);
  let estimate = $state.raw<LinkEstimate | null>(null);
  let upload = $state.raw<LinkUpload | null>(null);

  const isRunning = $derived(upload !== null && !upload.url && !upload.error);
  const fault = $derived(
    acting.fault ??
      estimateFault ??
      (upload?.error && texts.problem(upload.error_code ?? '', null, upload.error)),
  );
  const done = $derived((upload?.uploaded ?? 0) + (upload?.left_out ?? 0));

  $effect(() => {
    if (isRunning || upload?.url) return;
    // The answer for a size that was chosen earlier can come later.
    let isCurrent = true;
    links.estimate(showing, SIZES[size]).then(
      (answer) => isCurrent && ([estimate, estimateFault] = [answer, null]),
      (error: unknown) => isCurrent && (estimateFault = messageOf(error)),
    );
    return () => (isCurrent = false);
  });

  $effect(() => {
    if (isRunning) return untrack(() => statuses.follow(['/api/v1/links'], look));
  });

  /** While the PC does not answer, the app says so. One that was restarted knows no upload. */
  async function look() {
    const known = await links.list();
    if (!upload || !isRunning) return;
    const { id } = upload;
    upload = known.cloud.uploads.find((one) => one.id === id) ?? { ...upload, error: t('cloud.interrupted') };
  }

  async function create() {
    upload = await links.upload(showing, SIZES[size]);
    onbegin();
  }
</script>

<!-- Makes a link for a week through the family's cloud. -->
<div class="parts" data-testid="cloud-link" aria-busy={acting.busy || isRunning}>
  {#if upload?.url}
    <p>{t('cloud.ready')}</p>
    {#if upload.left_out > 0}<p class="fault">{t('cloud.left.out', { count: upload.left_out })}</p>{/if}
    <ReadyLink url={upload.url} />
    <div class="buttons">
      <button class="button primary" data-testid="link-done" onclick={onclose}>{t('app.close')}</button>
    </div>
  {:else if upload && isRunning}
    {@const progress = t('cloud.progress', { done, all: upload.estimate.photos })}
    <p role="status" data-testid="cloud-progress">{progress}</p>
    <progress value={done} max={upload.estimate.photos} aria-label={progress}></progress>
    <PowerNote about="metered" />
    <p class="soft">{t('cloud.goes.on')}</p>
  {:else}
    <p>{t('cloud.lead')}</p>
    <SizeChoice bind:size />
    {#if estimate}
      <p class="soft" data-testid="cloud-estimate">
        {t('cloud.estimate', { count: estimate.photos, size: texts.bytes(estimate.bytes) })}
        {#if estimate.large_videos > 0}
          {t('cloud.large', { count: estimate.large_videos, size: texts.bytes(estimate.video_bytes_max) })}
        {/if}
      </p>
    {/if}
    <p class="soft" data-testid="cloud-afterwards">{t('cloud.afterwards')}</p>
    {#if fault}<p class="fault" role="alert" data-testid="cloud-fault">{texts.capitalised(fault)}</p>{/if}
    <div class="buttons">
      {@render children?.()}
      <button
        class="button primary"
        data-testid="cloud-create"
        disabled={acting.busy || !estimate?.photos}
        onclick={() => void acting.run(create, messageOf)}>{t('link.create')}</button
      >
    </div>
  {/if}
</div>

<style>
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    text-wrap: pretty;
  }

  .soft {
    color: var(--ink-soft);
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: var(--space-2);
  }
</style>
