/** What somebody has entered about the place of a backup. */
import { codeOf } from '../backend/backend';
import type { BackupLocation, BackupState } from '../backend/types';
import { texts } from '../i18n/i18n';

export const KINDS = ['file', 's3', 'az'] as const;
type Kind = (typeof KINDS)[number];

const NO_CREDENTIALS = { endpoint: '', region: '', account: '', secret: '' };

export class LocationForm {
  kind = $state<Kind>('file');
  /** The folder, or the bucket with its prefix. */
  name = $state('');
  credentials = $state({ ...NO_CREDENTIALS });
  private readonly before: string;

  constructor(address = '') {
    this.before = address;
    this.kind = kindOf(address);
    this.name = nameOf(address);
  }

  choose(kind: Kind): void {
    this.kind = kind;
    this.name = kind === kindOf(this.before) ? nameOf(this.before) : '';
    this.credentials = { ...NO_CREDENTIALS };
  }

  get isFilled(): boolean {
    return this.name.trim() !== '';
  }

  /** Without any credentials, the device uses those that it has. */
  get value(): BackupLocation {
    const isEntered = Object.values(this.credentials).some((text) => text.trim() !== '');
    return { bucket: this.address, credentials: isEntered ? { ...this.credentials } : undefined };
  }

  private get address(): string {
    const name = this.name.trim();
    // Another spelling of the same address would count as a new backup.
    if (this.kind === kindOf(this.before) && name === nameOf(this.before)) return this.before;
    return this.kind === 'file' || name.includes('://') ? name : `${this.kind}://${name}`;
  }

  /** What an error says about this place, in the words of the form. Null if it is about something else. */
  why(error: unknown): string | null {
    const code = codeOf(error);
    const ofFolder = this.kind === 'file' ? texts.errorIn(['backup_folder'], code) : null;
    return ofFolder ?? texts.errorIn(['backup_cloud'], code);
  }
}

export function kindOf(address: string): Kind {
  return KINDS.find((kind) => address.startsWith(`${kind}://`)) ?? 'file';
}

/** An address as people know it: that of a folder is its path. */
export function shownAddress(address: string): string {
  if (!address.startsWith('file://')) return address;
  const path = address.slice('file://'.length).replace(/%[0-7][\dA-F]/g, decodeURIComponent);
  const onWindows = path.replace(/^\/(?=[A-Za-z]:\/)/, '').replace(/^\/UNC\//, '//');
  return onWindows === path ? path : onWindows.replaceAll('/', '\\');
}

function nameOf(address: string): string {
  return shownAddress(address).replace(/^\w+:\/\//, '');
}

/** The last part of a path. */
export function folderName(path: string): string {
  return /[^\\/]+(?=[\\/]*$)/.exec(path)?.[0] ?? path;
}

/** The library's sentence about a problem of the backup, with the address as the user knows it. */
export function shownTrouble(state: BackupState): string {
  return withShownAddress(texts.capitalised(texts.trouble(state) ?? ''), state);
}

export function withShownAddress(sentence: string, { bucket }: BackupState): string {
  return bucket ? sentence.replaceAll(bucket, () => shownAddress(bucket)) : sentence;
}
