<script lang="ts" module>
  /** Who is to get the photos: people in a message, the visitors of a link, or the user. */
  export type Recipient = 'people' | 'visitors' | 'self';
</script>

<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { getBrowsing, getConnection, getEditing, getExports, getNotices } from '../app/parts';
  import type { Album, ExportDetails } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import { CONTROLS } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import Option from '../household/Option.svelte';
  import { t, texts } from '../i18n/i18n';
  import AlbumLinks from '../links/AlbumLinks.svelte';
  import LinkForm from '../links/LinkForm.svelte';
  import { shownName } from '../organise/shown-name';
  import type { Subject } from '../selection/actions.svelte';
  import CopiesForm from './CopiesForm.svelte';
  import type { Filing } from './export.svelte';
  import ExportProgress from './ExportProgress.svelte';
  import OriginalsForm from './OriginalsForm.svelte';

  interface Props {
    subject: Subject;
    /** Set if the photos are this whole album. */
    album?: Album;
    /** Set if the way to the dialog has already answered its question. */
    first?: Recipient;
    onclose: () => void;
  }

  const { subject, album, first, onclose }: Props = $props();
  const connection = getConnection();
  const { backend, may } = connection;
  const notices = getNotices();
  const { search, navigation } = getBrowsing();
  const { actions } = getEditing();
  const exports = getExports();
  const { desktop } = backend;

  const ICONS = { people: 'mail', visitors: 'link', self: desktop ? 'folder' : 'import' } as const;

  const leaving = new AbortController();
  let chosen = $state(untrack(() => first));
  let preparing = $state(false);
  /** A new link is shown only once, so nothing leads away from it. */
  let hasLink = $state(false);
  let step = $state<HTMLElement>();
  let back = $state<HTMLElement>();

  const mayLink = $derived(may(album ? 'POST /api/v1/links' : 'POST /api/v1/cloud-links'));
  /** Without a PC, a phone can only send its own copies. */
  const recipient = $derived(connection.isAway ? 'people' : chosen);
  const page = $derived(search.active ? null : navigation.page);
  const albumName = $derived(album?.name ?? (page?.name === 'album' ? page.label : undefined));
  const title = $derived(
    album
      ? t('link.title', { name: texts.isolated(shownName(album.name)) })
      : t('ask.share', { count: subject.count }),
  );

  onDestroy(() => leaving.abort());

  // The button that has led to a step is gone with the step before it.
  $effect(() => {
    void recipient;
    untrack(() => (step?.querySelector<HTMLElement>(CONTROLS) ?? back)?.focus());
  });

  function choose(next?: Recipient) {
    exports.forget();
    chosen = next;
  }

  function close() {
    exports.forget();
    onclose();
  }

  /** Writes the files into a folder on the desktop. A browser downloads them. */
  async function save(details: ExportDetails, filing: Filing) {
    actions.settle();
    if (desktop) {
      const to = await desktop.chooseFolder(t('export.folder'));
      if (to !== null) await exports.start(subject.which, to, filing, { ...details, album: albumName });
      return;
    }
    if (preparing) return;
    preparing = true;
    const name = albumName ?? t('export.zip');
    const isStarted = await exports.download(subject.which, details.files, name, leaving.signal);
    preparing = false;
    if (!isStarted || leaving.signal.aborted) return;
    if (subject.count > 1) notices.notify(t('export.zip.started'), 'done');
    close();
  }
</script>

{#snippet option(to: Recipient, lead: string)}
  <Option
    testid="share-to-{to}"
    icon={ICONS[to]}
    title={t(`share.to.${to}`)}
    {lead}
    disabled={subject.count === 0 && to !== 'visitors'}
    onclick={() => choose(to)}
  />
{/snippet}

{#snippet status()}
  {#if preparing}<p class="soft" role="status">{t('share.preparing')}</p>{/if}
  {#if exports.fault}<p class="fault" role="alert">{t('export.failed', { reason: exports.fault })}</p>{/if}
{/snippet}

<!-- Every way in which photos leave the library. It begins with the question of who is to get them. -->
<Dialog testid="share-dialog" low={recipient !== 'visitors'} {title} onclose={close}>
  {#if exports.job}
    <ExportProgress job={exports.job} onclose={close} />
  {:else}
    {#if recipient && !connection.isAway && !hasLink}
      <div class="answer">
        <button
          bind:this={back}
          class="icon-button"
          data-testid="share-back"
          aria-label={t('share.back')}
          title={t('share.back')}
          onclick={() => choose()}><Icon name="back" size={18} /></button
        >
        <h3>{t(`share.to.${recipient}`)}</h3>
      </div>
    {/if}
    <div class="step" bind:this={step}>
      {#if recipient === 'people'}
        <CopiesForm
          {subject}
          {album}
          onsave={(files) => void save({ files, sidecars: false, adobe_names: false, embed: false }, 'plain')}
          onclose={close}
        />
        {@render status()}
      {:else if recipient === 'visitors'}
        <LinkForm which={subject.which} {album} onbegin={() => (hasLink = true)} onclose={close} />
      {:else if recipient === 'self'}
        <OriginalsForm {subject} {status} onsave={(details, filing) => void save(details, filing)} />
      {:else}
        <h3>{t('share.to')}</h3>
        {@render option('people', t('share.to.people.lead'))}
        {#if mayLink}{@render option('visitors', t('share.to.visitors.lead'))}{/if}
        {@render option('self', t(desktop ? 'share.to.self.lead' : 'share.to.self.lead.browser'))}
        {#if album && mayLink}<AlbumLinks album={album.name} />{/if}
      {/if}
    </div>
  {/if}
</Dialog>

<style>
  .step {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }

  .answer {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    margin-block: calc(-1 * var(--space-2)) var(--space-2);
    margin-inline-start: -10px;
  }

  h3 {
    font-size: var(--text-body);
    font-weight: 600;
  }

  .soft {
    color: var(--ink-soft);
  }
</style>
