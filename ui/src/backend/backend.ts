/** The interface between the UI and the library. `main.ts` chooses the implementation: desktop or web. */
import type { DesktopClient } from './desktop';
import type { HttpClient } from './http';
import type { BackendEvent } from './types';

/** What only the desktop can do. It knows file paths, so it imports files in place. */
export type Desktop = Pick<DesktopClient, keyof DesktopClient>;

export interface Backend extends Pick<HttpClient, keyof HttpClient> {
  /** Null in the browser. */
  readonly desktop: Desktop | null;
  /** Returns a function to unsubscribe. */
  subscribe(listener: (event: BackendEvent) => void): () => void;
}

/**
 * `unreachable` means no response, and `needs_pc` that this browser's copy lacks the answer. Other codes come from the
 * problem document, or are `http_<status>` without one.
 */
export class BackendError extends Error {
  readonly code: string;
  readonly status: number;
  /** For `bad_query`: the position of the error in the query, in characters. */
  readonly at: number | null;
  /** For `no_library`: a suggested name for this device. */
  readonly device: string | null;
  /** For `no_library`: whether a restore was started and did not finish. */
  readonly restoring: boolean;
  /** For `unauthorized`: whether the server has no library yet. */
  readonly firstStart: boolean;

  constructor(
    code: string,
    message: string,
    more: { status?: number; at?: number; device?: string; restoring?: boolean; firstStart?: boolean } = {},
  ) {
    super(message);
    this.name = 'BackendError';
    this.code = code;
    this.status = more.status ?? 0;
    this.at = more.at ?? null;
    this.device = more.device ?? null;
    this.restoring = more.restoring ?? false;
    this.firstStart = more.firstStart ?? false;
  }
}

/** The error code of any thrown value. */
export function codeOf(error: unknown): string {
  return error instanceof BackendError ? error.code : 'unexpected';
}

/** Whether the requested item does not exist, or no longer. A proxy may have answered instead of this API. */
export function isGone(error: unknown): boolean {
  return ['photo_unknown', 'not_found', 'http_404', 'http_410'].includes(codeOf(error));
}

export function isAbort(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'AbortError';
}

/** The error message of any thrown value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
