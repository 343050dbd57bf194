/** The browser backend: HTTP with a session cookie, and server-sent events. */
import type { Backend } from './backend';
import { openEvents } from './event-stream';
import { HttpClient } from './http';
import type { BackendEvent } from './types';

export class WebBackend extends HttpClient implements Backend {
  readonly desktop = null;

  subscribe(listener: (event: BackendEvent) => void): () => void {
    if (typeof SharedWorker === 'undefined') return openEvents(listener);
    const worker = new SharedWorker(new URL('./event-worker.ts', import.meta.url), { type: 'module' });
    let stop = () => {
      worker.port.postMessage('leave');
      worker.port.close();
    };
    worker.port.onmessage = ({ data }: MessageEvent<BackendEvent>) => listener(data);
    // After an update of Kinfolio, the worker's script has another name.
    worker.onerror = () => (stop = openEvents(listener));
    return () => {
      worker.onerror = null;
      stop();
    };
  }
}
