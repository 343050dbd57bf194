/**
 * A shared worker with one event stream for all tabs. Browsers open only six connections to a server, so a stream in
 * each tab would leave none for the seventh. A tab sends any message when it leaves.
 */
import { openEvents } from './event-stream';
import type { BackendEvent } from './types';

const tabs = new Set<MessagePort>();
let close: (() => void) | null = null;
let isOpen = false;

function tell(event: BackendEvent): void {
  if (event.type === 'connection') isOpen = event.open;
  for (const tab of tabs) tab.postMessage(event);
}

function stop(): void {
  close?.();
  close = null;
  isOpen = false;
}

addEventListener('connect', (event) => {
  const [tab] = (event as MessageEvent).ports;
  if (!tab) return;
  tabs.add(tab);
  tab.onmessage = () => {
    tabs.delete(tab);
    if (tabs.size === 0) stop();
  };
  if (isOpen) tab.postMessage({ type: 'connection', open: true } satisfies BackendEvent);
  else {
    // The new tab has just reached the library, so there is no need to wait for the next attempt.
    stop();
    close = openEvents(tell);
  }
});
