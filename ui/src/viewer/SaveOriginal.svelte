<script lang="ts">
  import { getConnection, getEditing, getNotices } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { Photo } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { download } from '../export/download';
  import { t } from '../i18n/i18n';
  import { originalFault } from './facts';

  interface Props {
    photo: Photo;
  }

  const { photo }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;
  const notices = getNotices();
  const { actions } = getEditing();

  /** Checks for errors first, because a failed download link does not report any. */
  async function save(event: MouseEvent) {
    event.preventDefault();
    const { signal } = new AbortController();
    try {
      await download(backend, photo.id, signal);
    } catch (error) {
      notices.notify(
        originalFault({ code: codeOf(error), reason: messageOf(error) }, photo, connection.ledger),
      );
      connection.trouble(error);
    }
  }
</script>

<!-- A browser starts a download. The desktop asks for a location. -->
{#if backend.desktop}
  <button class="button" data-testid="save-original" onclick={() => actions.ask('export')}>
    <Icon name="export" size={18} />{t('viewer.save')}
  </button>
{:else}
  <a
    class="button"
    data-testid="save-original"
    href={backend.originalUrl(photo.id)}
    download={photo.name}
    onclick={(event) => void save(event)}
  >
    <Icon name="import" size={18} />{t('viewer.save')}
  </a>
{/if}

<style>
  a {
    color: inherit;
    text-decoration: none;
  }
</style>
