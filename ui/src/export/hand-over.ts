/** Passes JPEG copies to the clipboard, the printer, or another app. */
import type { Backend } from '../backend/backend';
import { touch } from '../design/screen';
import { save } from './download';
import { asHtml, draftWith } from './mail';

/** Mail servers take about 25 MB, which this many small copies stay below. */
export const MAILED_MAX = 40;

/** Clipboards take only PNG. Safari wants the call within the click, so it gets a promise. */
export function copyPicture(jpeg: Promise<Blob>): Promise<void> {
  return navigator.clipboard.write([new ClipboardItem({ 'image/png': jpeg.then(asPng) })]);
}

/** A clipboard holds only one picture, so several go there as a document. */
export function copyPictures(jpegs: Promise<File[]>): Promise<void> {
  return navigator.clipboard.write([new ClipboardItem({ 'text/html': jpegs.then(asHtml) })]);
}

/** Opens an e-mail with the pictures in the mail program. A browser can only download it. */
export async function mail(backend: Backend, subject: string, pictures: readonly File[]): Promise<void> {
  const draft = await draftWith(subject, pictures);
  if (backend.desktop) await backend.desktop.openMail(draft);
  else save(new Blob([draft], { type: 'message/rfc822' }), `${subject}.eml`);
}

/** Browsers offer the clipboard only on secure pages. */
export const canCopy = (): boolean => typeof ClipboardItem !== 'undefined' && 'clipboard' in navigator;

/** Whether the system has a list of apps to send photos with. */
export function canSend(): boolean {
  return (
    'canShare' in navigator &&
    navigator.canShare({ files: [new File([], 'photo.jpg', { type: 'image/jpeg' })] })
  );
}

/**
 * Whether that list takes the place of an e-mail draft. A phone has its mail app there, and cannot open a draft.
 * Windows and macOS have such a list too, but it often lacks the mail program.
 */
export const sendsMail = (backend: Backend): boolean => !backend.desktop && touch.current && canSend();

/** Prints each picture on a page of its own. They stay in the page for a while, because `print` may return early. */
export async function print(pictures: readonly Blob[]): Promise<void> {
  const pages = Object.assign(document.createElement('div'), { className: 'printed' });
  const images = await Promise.all(pictures.map(decoded));
  pages.append(...images);
  document.body.append(pages);
  const done = new AbortController();
  const remove = () => {
    done.abort();
    pages.remove();
    for (const { src } of images) URL.revokeObjectURL(src);
  };
  // The next input means that the system's dialog is closed.
  for (const event of ['pointerdown', 'keydown'])
    addEventListener(event, remove, { signal: done.signal, capture: true });
  window.print();
}

async function decoded(picture: Blob): Promise<HTMLImageElement> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(picture), alt: '' });
  await image.decode();
  return image;
}

async function asPng(jpeg: Blob): Promise<Blob> {
  const image = await decoded(jpeg);
  const canvas = Object.assign(document.createElement('canvas'), {
    width: image.naturalWidth,
    height: image.naturalHeight,
  });
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  URL.revokeObjectURL(image.src);
  return new Promise((done, failed) => canvas.toBlob((png) => (png ? done(png) : failed(new Error('PNG')))));
}
