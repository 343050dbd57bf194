<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album, FileFormat } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { MAILED_MAX } from '../export/hand-over';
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

  const acting = new AsyncAction();
  const leaving = new AbortController();

  onDestroy(() => leaving.abort());

  /** Without places and names, as the visitors of a link get them. */
  async function pictures(size?: Pick<FileFormat, 'size'>): Promise<[File, ...File[]]> {
    const { photos } = await (total > MAILED_MAX
      ? backend.highlights({ album: album.name, purpose: 'cover', count: MAILED_MAX })
      : backend.albums.photos(album.name, { limit: MAILED_MAX }));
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
  {t(total > MAILED_MAX ? 'link.mail.best' : 'link.mail', { count: MAILED_MAX })}
</p>
<fieldset disabled={acting.busy}>
  <MailOrCopy subject={shownName(album.name)} count={total} {pictures} leads {act} ondone={onclose} />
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
