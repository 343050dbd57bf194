/** Passes JPEG copies to the clipboard, the printer, or another app. */

/** Clipboards take only PNG. Safari wants the call within the click, so it gets a promise. */
export function copyPicture(jpeg: Promise<Blob>): Promise<void> {
  return navigator.clipboard.write([new ClipboardItem({ 'image/png': jpeg.then(asPng) })]);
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
