/** Saves the photos of a link in a cloud as ZIP files, and says which ones it has left out. */
import { downloadZip } from 'client-zip';
import { save } from '../export/download';
import { t } from './texts';

/** A ZIP is put together in the browser, so a large album is downloaded as several. */
const ZIP_BYTES_MAX = 300e6;

/** The page names no more. A text file in the ZIP has all. */
const NAMED_MAX = 20;

/** The cloud no longer has a file: its photo was taken off the link, or the link has ended. */
export class Withdrawn extends Error {}

/** The cloud has answered, but neither with the file nor that it is deleted. A daily limit may be used up. */
export class Refused extends Error {}

export interface Source<Photo> {
  title: string;
  fileOf: (photo: Photo) => Promise<File>;
  nameOf: (photo: Photo) => string;
  /** Called before each photo. Returns false if the link has ended. */
  goesOn: (done: number) => boolean;
}

export interface Outcome<Photo> {
  /** The photos that are still shared, but could not be loaded. */
  failed: Photo[];
  /** What the visitor reads. Empty if the download is complete. */
  faults: string[];
}

export async function downloadAll<Photo>(
  photos: readonly Photo[],
  { title, fileOf, nameOf, goesOn }: Source<Photo>,
): Promise<Outcome<Photo>> {
  const zips = new Zips(title);
  const failed: Photo[] = [];
  let withdrawn = 0;
  let isRefused = false;
  for (const [at, photo] of photos.entries()) {
    if (!goesOn(at)) return { failed: [], faults: [] };
    const file = await fileOf(photo).catch((error: unknown) => {
      if (error instanceof Withdrawn) withdrawn += 1;
      else failed.push(photo);
      isRefused ||= error instanceof Refused;
    });
    if (file) await zips.add(file);
  }

  const names = failed.map(nameOf);
  const faultsWith = (named: string[], separator: string) => [
    ...(failed.length > 0
      ? [
          t('download.left.out', { count: failed.length, names: named.join(separator) }),
          t(isRefused ? 'download.refused' : 'download.connection'),
        ]
      : []),
    // Their names were deleted with them.
    ...(withdrawn > 0 ? [t('download.withdrawn', { count: withdrawn })] : []),
  ];
  await zips.finish(faultsWith(names, '\r\n').join('\r\n\r\n'));
  const first = names.length > NAMED_MAX ? [...names.slice(0, NAMED_MAX), '…'] : names;
  return { failed, faults: faultsWith(first, ', ') };
}

/** Collects files, and saves a ZIP whenever there are enough. */
class Zips {
  private readonly title: string;
  private files: File[] = [];
  private bytes = 0;
  private saved = 0;
  /** In lower case, because Windows and macOS do not tell `a.jpg` from `A.jpg`. */
  private readonly names = new Set<string>();

  constructor(title: string) {
    this.title = title;
  }

  async add(file: File): Promise<void> {
    if (this.bytes >= ZIP_BYTES_MAX) await this.save(false);
    this.files.push(new File([file], this.unusedName(file.name), { type: file.type }));
    this.bytes += file.size;
  }

  /** Saves the last ZIP, with a text file unless `missing` is empty. Without any photo, nothing is saved. */
  async finish(missing: string): Promise<void> {
    if (this.files.length === 0) return;
    if (missing !== '') this.files.push(new File([missing], t('download.missing.file')));
    await this.save(true);
  }

  /** Two cameras can give the same name, and unpacking would then keep only one of the photos. */
  private unusedName(name: string): string {
    let unused = name;
    for (let number = 2; this.names.has(unused.toLowerCase()); number += 1)
      unused = name.replace(/(\.[^.]*)?$/, ` (${number})$1`);
    this.names.add(unused.toLowerCase());
    return unused;
  }

  private async save(isLast: boolean): Promise<void> {
    this.saved += 1;
    const number = this.saved === 1 && isLast ? '' : ` ${this.saved}`;
    save(await downloadZip(this.files).blob(), `${this.title}${number}.zip`);
    [this.files, this.bytes] = [[], 0];
  }
}
