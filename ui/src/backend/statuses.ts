/**
 * Keeps statuses up to date without polling. The library sends one `stale` event when an answer that it has given is
 * out of date, and the next one only after the route was read again. So no event may be left without a request.
 */
import type { BackendEvent, StatusRoute } from './types';

/** The time between two loads at least, and the time before one that has failed is repeated. */
const PAUSE_MS = 500;
const RETRY_MS = 5000;

/** Whether a route has to be read again. The library watches only what was read while the stream was open. */
export function isStale(event: BackendEvent, route: StatusRoute): boolean {
  if (event.type === 'connection') return event.open;
  return event.type === 'stale' && (event.route ?? route) === route;
}

export class Statuses {
  private readonly followers = new Set<(event: BackendEvent) => void>();

  /**
   * Calls `load` at once and whenever one of the routes is stale, until the returned function is called. A load that
   * throws or returns false is repeated. Loads never overlap, because a share that hangs can make one slow.
   */
  follow(routes: readonly StatusRoute[], load: () => Promise<unknown>): () => void {
    let isBusy = false;
    let isDue = false;
    let pause: ReturnType<typeof setTimeout> | undefined;

    const run = async () => {
      [isBusy, isDue] = [true, false];
      const hasFailed = (await load().catch(() => false)) === false;
      if (!this.followers.has(follower)) return;
      const next = () => {
        isBusy = false;
        if (isDue || hasFailed) void run();
      };
      pause = setTimeout(next, hasFailed ? RETRY_MS : PAUSE_MS);
    };
    const follower = (event: BackendEvent) => {
      if (!routes.some((route) => isStale(event, route))) return;
      if (isBusy) isDue = true;
      else void run();
    };

    this.followers.add(follower);
    void run();
    return () => {
      this.followers.delete(follower);
      clearTimeout(pause);
    };
  }

  onEvent(event: BackendEvent): void {
    for (const follower of this.followers) follower(event);
  }
}
