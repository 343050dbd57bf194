/** The library's server-sent events. */
import type { BackendEvent } from './types';

const KINDS = [
  'block',
  'import',
  'export',
  'photos',
  'devices',
  'recognition',
  'changing',
  'stale',
  'alive',
] as const;
const REOPEN_MS = 3000;

/** Opens the stream, and again whenever it ends. Returns a function that closes it. */
export function openEvents(listener: (event: BackendEvent) => void): () => void {
  let source: EventSource;
  let reopen: ReturnType<typeof setTimeout> | undefined;
  const connect = () => {
    source = new EventSource('/api/v1/events?stale=true');
    for (const type of KINDS) {
      source.addEventListener(type, (message: MessageEvent<string>) => {
        listener({ ...(JSON.parse(message.data) as object), type } as BackendEvent);
      });
    }
    source.onopen = () => listener({ type: 'connection', open: true });
    source.onerror = () => {
      listener({ type: 'connection', open: false });
      // A browser reconnects by itself after a lost connection, but not after an error response.
      if (source.readyState === EventSource.CLOSED) reopen = setTimeout(connect, REOPEN_MS);
    };
  };
  connect();
  return () => {
    clearTimeout(reopen);
    source.close();
  };
}
