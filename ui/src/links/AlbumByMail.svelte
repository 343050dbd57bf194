<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album, FileFormat, SearchPage } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Icon from '../design/Icon.svelte';
  import { canSend, MAILED_MAX } from '../export/hand-over';
  import MailOrCopy from '../export/MailOrCopy.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';

  interface Props {
    album: Album;
    total: number;
    onclose: () => void;
    /** More buttons. */
    children: Snippet;
  }

  const { album, total, onclose, children }: Props = $props();
  const { backend } = getConnection();

  const { actions } = getEditing();

  const acting = new AsyncAction();
  const leaving = new AbortController();

  onDestroy(() => leaving.abort());

  const chosen = (): Promise<SearchPage> =>
    total > MAILED_MAX
      ? backend.highlights({ album: album.name, purpose: 'cover', count: MAILED_MAX })
      : backend.albums.photos(album.name, { limit: MAILED_MAX });

  /** A phone sends them as it sends selected photos. */
  async function send() {
    const ids = (await chosen()).photos.map(({ id }) => id);
    onclose();
    actions.ask('share', { which: { ids }, count: ids.length, row: null });
  }

  /** Without places and names, as the visitors of a link get them. */
  async function pictures(size?: Pick<FileFormat, 'size'>): Promise<[File, ...File[]]> {
    const { photos } = await chosen();
    const format: FileFormat = { format: 'jpeg', place: false, people: false, ...size };
    const files: File[] = [];
    for (const { id, kind } of photos) {
      if (kind === 'photo' || kind === 'raw') files.push(await backend.exported(id, format, leaving.signal));
    }
    const [first, ...rest] = files;
    if (!first) throw new Error(t('share.no.picture'));
    return [first, ...rest];
  }

  const act = (step: () => Promise<void>) =>
    void acting.run(step, (error) => t('share.failed', { reason: messageOf(error) }));
</script>

<!-- What works in a household that has neither a cloud nor a public address. -->
<p data-testid="link-by-mail">
  {t(`link.${canSend() ? 'send' : 'mail'}${total > MAILED_MAX ? '.best' : ''}`, { count: MAILED_MAX })}
</p>
<fieldset disabled={acting.busy}>
  {#if canSend()}
    <button class="button primary" data-testid="link-send" onclick={() => act(send)}
      ><Icon name="share" size={18} />{t('share.send')}</button
    >
  {:else}
    <MailOrCopy subject={shownName(album.name)} count={total} {pictures} {act} ondone={onclose} />
  {/if}
  {@render children()}
</fieldset>
{#if acting.busy}<p role="status">{t('share.preparing')}</p>{/if}
{#if acting.fault}<p class="fault" role="alert" data-testid="share-fault">{acting.fault}</p>{/if}

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  fieldset > :global(*) {
    flex: 1 1 auto;
  }
</style>
