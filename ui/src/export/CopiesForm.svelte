<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getConnection, getExports } from '../app/parts';
  import { codeOf, isAbort, messageOf } from '../backend/backend';
  import type { Album, FileFormat } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { Subject } from '../selection/actions.svelte';
  import Fold from '../settings/Fold.svelte';
  import { canSend, MAILED_MAX, print } from './hand-over';
  import MailOrCopy from './MailOrCopy.svelte';
  import SizeChoice from './SizeChoice.svelte';
  import { SIZES, type Size } from './sizes';

  interface Props {
    subject: Subject;
    /** Set if the photos are this whole album. */
    album?: Album;
    /** Called to save the copies as files. */
    onsave: (format: FileFormat) => void;
    onclose: () => void;
  }

  const { subject, album, onsave, onclose }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;
  const exports = getExports();

  /** All photos of a print or a message are in memory at once. */
  const HELD_MAX = 50;
  const PICTURED_MAX = 4;

  const acting = new AsyncAction();
  const leaving = new AbortController();
  let size = $state<Size>('large');
  let place = $state(false);
  let people = $state(false);
  /** Copies that took too long for the browser to send them without another click. */
  let ready = $state.raw<{ of: FileFormat; files: File[] } | null>(null);

  const format = $derived<FileFormat>({
    format: 'jpeg',
    size: SIZES[size],
    place,
    people,
  });
  const pictured = $derived('ids' in subject.which ? subject.which.ids.slice(0, PICTURED_MAX) : []);
  const isFew = $derived(subject.count <= HELD_MAX);
  /** An album that is too large for a message is represented by its best photos. */
  const bestOf = $derived(subject.count > MAILED_MAX && !connection.isAway ? album?.name : undefined);
  const isSendable = $derived(isFew || bestOf !== undefined);
  const isMailable = $derived((subject.count <= MAILED_MAX || bestOf !== undefined) && !connection.isAway);

  onDestroy(() => leaving.abort());

  const all = async () => (await exports.named(subject.which, leaving.signal)) ?? [];

  async function forMessage(): Promise<string[]> {
    if (bestOf === undefined) return all();
    const { photos } = await backend.highlights({ album: bestOf, purpose: 'cover', count: MAILED_MAX });
    return photos.map(({ id }) => id);
  }

  async function copies(
    ids: string[],
    kinds?: readonly string[],
    size?: Pick<FileFormat, 'size'>,
  ): Promise<File[]> {
    const files: File[] = [];
    for (const id of ids) {
      // The copy on a phone has only pictures.
      if (kinds && !connection.isAway && !kinds.includes((await backend.photo(id)).kind)) continue;
      try {
        files.push(await backend.exported(id, { ...format, ...size }, leaving.signal));
      } catch (error) {
        // The dialog says that videos are left out without a PC.
        if (codeOf(error) !== 'needs_pc') throw error;
      }
    }
    if (files.length === 0 && connection.isAway) throw new Error(t('offline.needs.pc'));
    return files;
  }

  async function pictures(ids: string[], size?: Pick<FileFormat, 'size'>): Promise<[File, ...File[]]> {
    const [first, ...rest] = await copies(ids, ['photo', 'raw'], size);
    if (!first) throw new Error(t('share.no.picture'));
    return [first, ...rest];
  }

  async function send() {
    const isPrepared = ready?.of === format;
    if (!ready || !isPrepared) ready = { of: format, files: await copies(await forMessage()) };
    try {
      await navigator.share({ files: ready.files });
      onclose();
    } catch (error) {
      const needsClick = !isPrepared && error instanceof DOMException && error.name === 'NotAllowedError';
      if (!needsClick && !isAbort(error)) throw error;
    }
  }

  const act = (what: () => Promise<void>) =>
    void acting.run(what, (error) => t('share.failed', { reason: messageOf(error) }));
</script>

{#snippet options()}
  <p class="soft">{t('share.lead')}</p>
  <SizeChoice bind:size />
  <label class="choice"
    ><input type="checkbox" data-testid="share-place" bind:checked={place} /><span>{t('share.place')}</span
    ></label
  >
  <label class="choice"
    ><input type="checkbox" data-testid="share-people" bind:checked={people} /><span>{t('share.people')}</span
    ></label
  >
{/snippet}

<!-- Sends, copies, saves or prints copies of the photos. -->
<div class="share" aria-busy={acting.busy}>
  {#if phone.current && pictured.length > 0}
    <div class="pictures">
      {#each pictured as id (id)}<Thumbnail {id} />{/each}
    </div>
  {/if}
  {#if connection.isAway}
    <p class="soft" data-testid="share-away">{t('offline.share')}</p>
  {:else if !phone.current}
    {@render options()}
  {/if}
  {#if bestOf !== undefined}
    <p class="soft" data-testid="share-best">{t('share.best', { count: MAILED_MAX })}</p>
  {/if}
  <fieldset disabled={acting.busy}>
    {#if isSendable && canSend()}
      <button class="button primary send" data-testid="share-send" onclick={() => act(send)}>
        <Icon name="share" size={18} />{t(ready?.of === format ? 'share.send.now' : 'share.send')}
      </button>
    {/if}
    {#if isMailable}
      <MailOrCopy
        subject={album ? shownName(album.name) : t('share.mail.subject')}
        count={subject.count}
        pictures={async (size) => pictures(await forMessage(), size)}
        {act}
        ondone={onclose}
      />
    {/if}
    {#if subject.count === 1 || !connection.isAway}
      <button
        class="button"
        class:primary={canSend() ? !isSendable : !isMailable}
        data-testid="share-save"
        onclick={() => onsave(format)}
      >
        <Icon name="import" size={18} />{t(backend.desktop ? 'share.save' : 'export.download')}
      </button>
    {/if}
    {#if isFew}
      <button
        class="button"
        data-testid="share-print"
        onclick={() => act(async () => print(await pictures(await all())))}
      >
        <Icon name="print" size={18} />{t('share.print')}
      </button>
    {/if}
  </fieldset>
  {#if acting.busy}<p class="soft" role="status">{t('share.preparing')}</p>{/if}
  {#if acting.fault}<p class="fault" role="alert" data-testid="share-fault">{acting.fault}</p>{/if}
  {#if phone.current && !connection.isAway}<Fold testid="share-options" title={t('share.options')}
      >{@render options()}</Fold
    >{/if}
</div>

<style>
  .share {
    display: grid;
    gap: var(--space-3);
  }

  .soft {
    color: var(--ink-soft);
  }

  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-width: 0;
    margin: var(--space-2) 0 0;
    padding: 0;
    border: 0;
  }

  fieldset > :global(*) {
    flex: 1 1 auto;
  }

  fieldset > .send {
    flex-basis: 100%;
  }

  .pictures {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: var(--space-1);
  }
</style>
