<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getConnection, getExports } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { Album, FileFormat } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { Subject } from '../selection/actions.svelte';
  import Fold from '../settings/Fold.svelte';
  import { Batches, type Copy } from './batches.svelte';
  import { canSend, MAILED_MAX, print, sendsMail } from './hand-over';
  import MailOrCopy from './MailOrCopy.svelte';
  import SentSoFar from './SentSoFar.svelte';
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
  let batches = $state.raw<Batches | null>(null);

  const format = $derived<FileFormat>({
    format: 'jpeg',
    size: SIZES[size],
    place,
    people,
  });
  const copy = $derived.by((): Copy => {
    const chosen = format;
    return (id) => backend.exported(id, chosen, leaving.signal);
  });
  const sendLabel = $derived.by(() => {
    if (!batches?.next.length) return t('share.send');
    return batches.isSplit ? t('share.send.next', { count: batches.next.length }) : t('share.send.now');
  });
  const pictured = $derived('ids' in subject.which ? subject.which.ids.slice(0, PICTURED_MAX) : []);
  const isFew = $derived(subject.count <= HELD_MAX);
  /** An album that is too large for a message is represented by its best photos. */
  const bestOf = $derived(subject.count > MAILED_MAX && !connection.isAway ? album?.name : undefined);
  const isSendable = $derived(isFew || bestOf !== undefined);
  const isMailable = $derived((subject.count <= MAILED_MAX || bestOf !== undefined) && !connection.isAway);
  const offersSend = $derived(isSendable && canSend());
  const offersMail = $derived(isMailable && !sendsMail(backend));

  onDestroy(() => leaving.abort());

  const all = async () => (await exports.named(subject.which, leaving.signal)) ?? [];

  async function forMessage(): Promise<string[]> {
    if (bestOf === undefined) return all();
    const { photos } = await backend.highlights({ album: bestOf, purpose: 'cover', count: MAILED_MAX });
    return photos.map(({ id }) => id);
  }

  async function pictures(ids: string[], size?: Pick<FileFormat, 'size'>): Promise<[File, ...File[]]> {
    const files: File[] = [];
    for (const id of ids) {
      // The copy on a phone has only pictures.
      if (!connection.isAway && !['photo', 'raw'].includes((await backend.photo(id)).kind)) continue;
      try {
        files.push(await backend.exported(id, { ...format, ...size }, leaving.signal));
      } catch (error) {
        // The dialog says that videos are left out without a PC.
        if (codeOf(error) !== 'needs_pc') throw error;
      }
    }
    const [first, ...rest] = files;
    if (!first) throw new Error(t(connection.isAway ? 'offline.needs.pc' : 'share.no.picture'));
    return [first, ...rest];
  }

  async function send() {
    if (!batches) {
      const ids = await forMessage();
      // The dialog says why the photos could not be listed.
      if (ids.length === 0) return;
      batches = new Batches(ids);
    }
    await batches.send(copy);
    if (batches.sent === batches.count) onclose();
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
  {#if batches}<SentSoFar {batches} />{/if}
  <fieldset disabled={acting.busy}>
    {#if offersSend && !batches?.isOver}
      <button
        class={['button', !offersMail && 'primary send']}
        data-testid="share-send"
        onclick={() => act(send)}
      >
        <Icon name="share" size={18} />{sendLabel}
      </button>
    {/if}
    {#if isMailable}
      <MailOrCopy
        {offersMail}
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
        class:primary={!offersSend && !offersMail}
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
