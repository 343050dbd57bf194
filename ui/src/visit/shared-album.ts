/** What the visitor's page shows. `VisitState` gets it from a PC, and `CloudVisit` from files in a cloud. */
import type { SharedPhoto } from '../backend/types';

/** `cut` means that the address lacks the key. */
export type Phase = 'loading' | 'locked' | 'open' | 'gone' | 'expired' | 'failed' | 'cut';

/** `screen` is the sharpest picture, or the video. */
export type Version = 'small' | 'large' | 'screen';

export interface SharedAlbum {
  readonly phase: Phase;
  readonly title: string;
  readonly expiresAt: string;
  readonly photos: readonly SharedPhoto[];
  /** Why a password was refused. */
  readonly refusal?: string | null;
  /** What is going on, and what went wrong. */
  readonly note: string | null;
  readonly faults: readonly string[];
  /** Whether pictures on the screen could not be loaded, although they are still shared. */
  readonly isIncomplete?: boolean;
  /** Present if the last download has left out photos that another try could get. */
  readonly downloadRest?: () => void;
  /** How often an open page calls `refresh`. */
  readonly refreshMs: number;
  /** Present if visitors may add photos. */
  readonly adding?: { isBusy: boolean; add: (files: readonly File[]) => Promise<void> };

  open(password?: string): Promise<void>;
  /** Called now and then, and when a picture has failed. If the link has ended in the meantime, the page says so. */
  refresh(): Promise<void>;

  /** Undefined until the file is loaded. Null if that has failed. */
  url(photo: SharedPhoto, version: Version): string | null | undefined;
  /** Loads a file that the browser cannot load by itself, and keeps it until the returned function is called. */
  hold?(photo: SharedPhoto, version: Version): () => void;

  /** An address that downloads one photo or all, or else a function that does so. */
  download(photo?: SharedPhoto): string | (() => void);
}
