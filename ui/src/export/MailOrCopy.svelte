<script lang="ts">
  import { getConnection, getNotices } from '../app/parts';
  import type { FileFormat } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { canCopy, copyPicture, copyPictures, mail } from './hand-over';

  interface Props {
    subject: string;
    count: number;
    offersMail: boolean;
    /** The copies of the photos, without videos. Without `size`, they have the size that was chosen. */
    pictures: (size?: Pick<FileFormat, 'size'>) => Promise<[File, ...File[]]>;
    /** Runs a step, and shows its progress and its error. */
    act: (step: () => Promise<void>) => void;
    ondone: () => void;
  }

  const { subject, count, offersMail, pictures, act, ondone }: Props = $props();
  const { backend } = getConnection();
  const notices = getNotices();

  const SMALL = { size: 1280 };

  async function send() {
    const files = await pictures(SMALL);
    await mail(backend, subject, files);
    notices.notify(
      t(backend.desktop ? 'share.mailed' : 'share.mailed.browser', { count: files.length }),
      'done',
    );
    ondone();
  }

  async function copy() {
    const files = count === 1 ? pictures() : pictures(SMALL);
    await (count === 1 ? copyPicture(files.then(([first]) => first)) : copyPictures(files));
    notices.notify(
      count === 1 ? t('share.copied') : t('share.copied.many', { count: (await files).length }),
      'done',
    );
    ondone();
  }
</script>

{#if offersMail}
  <button class="button primary" data-testid="share-mail" onclick={() => act(send)}>
    <Icon name="mail" size={18} />{t('share.mail')}
  </button>
{/if}
{#if canCopy()}
  <button class="button" data-testid="share-copy" onclick={() => act(copy)}>
    <Icon name="copy" size={18} />{t('share.copy')}
  </button>
{/if}
