<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getExports, getImports, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { FILES_MAX } from '../export/export.svelte';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { collect } from './uploads';

  const connection = getConnection();
  const notices = getNotices();
  const { selection, drag } = getBrowsing();
  const imports = getImports();
  const exports = getExports();
  const { desktop } = connection.backend;

  /** The number of dragged items. Null if nothing is being dragged, 0 if the number is unknown. */
  let held = $state<number | null>(null);
  /**
   * dragenter and dragleave fire for every element under the mouse. The mouse has left the window when they balance.
   */
  let depth = 0;

  const title = $derived(held ? t('import.drop', { count: held }) : t('import.drop.unknown'));
  const where = $derived(
    t('import.drop.where', {
      household: connection.ledger?.household ?? '',
      device: connection.ledger?.device.name ?? '',
    }),
  );

  /** The copies of the photos that were last dragged out of the window. They are not imported again. */
  let own: readonly string[] = [];

  async function dragOut() {
    try {
      const ids = await exports.named(selection.which(), new AbortController().signal);
      if (ids) own = (await desktop?.dragOut(ids)) ?? [];
      else notices.notify(t('share.drag.many', { max: FILES_MAX }));
    } catch (error) {
      notices.notify(t('share.failed', { reason: messageOf(error) }));
    }
  }

  onMount(() => {
    drag.onleave = desktop && (() => void dragOut());
  });

  onMount(() =>
    desktop?.onNativeDrop((drop) => {
      if ('paths' in drop && drop.paths.some((path) => own.includes(path))) return;
      if (drop.type === 'enter') held = drop.paths.length;
      else if (drop.type === 'leave') held = null;
      else if (drop.type === 'drop') {
        held = null;
        if (imports.checking) imports.checking = drop.paths;
        else void imports.startPaths(drop.paths);
      }
    }),
  );

  function carriesFiles(event: DragEvent): boolean {
    return (
      !desktop &&
      connection.may('POST /api/v1/files') &&
      (event.dataTransfer?.types.includes('Files') ?? false)
    );
  }

  function onEnter(event: DragEvent) {
    if (!carriesFiles(event)) return;
    event.preventDefault();
    depth += 1;
    held = event.dataTransfer?.items.length ?? 0;
  }

  function onOver(event: DragEvent) {
    if (!carriesFiles(event)) return;
    event.preventDefault();
    if (event.dataTransfer) event.dataTransfer.dropEffect = 'copy';
  }

  function onLeave(event: DragEvent) {
    if (!carriesFiles(event)) return;
    depth -= 1;
    if (depth <= 0) held = null;
  }

  async function onDrop(event: DragEvent) {
    if (!carriesFiles(event) || !event.dataTransfer) return;
    event.preventDefault();
    depth = 0;
    held = null;
    await imports.startFiles(await collect(event.dataTransfer));
  }
</script>

<svelte:window ondragenter={onEnter} ondragover={onOver} ondragleave={onLeave} ondrop={onDrop} />

{#if held !== null && !imports.checking}
  <div class="overlay" data-testid="drop-overlay" role="status">
    <div class="frame">
      <span class="disc"><Icon name="import" size={44} /></span>
      <h2>{title}</h2>
      <p>{where}</p>
    </div>
  </div>
{/if}

<style>
  .overlay {
    position: fixed;
    inset: 0;
    padding: var(--space-4);
    background: color-mix(in srgb, var(--paper) 94%, transparent);
    pointer-events: none;
    animation: appear var(--calm);
    z-index: 80;
  }

  .frame {
    height: 100%;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: var(--space-2);
    border: 3px dashed var(--accent);
    border-radius: 24px;
    text-align: center;
  }

  .disc {
    display: grid;
    place-items: center;
    width: 96px;
    height: 96px;
    margin-bottom: var(--space-4);
    border-radius: 50%;
    background: var(--accent);
    color: var(--accent-ink);
  }

  h2 {
    font-size: var(--text-display);
    font-weight: 600;
    letter-spacing: -0.02em;
  }

  p {
    max-width: 520px;
    padding: 0 var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-large);
    overflow-wrap: anywhere;
    text-wrap: balance;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
