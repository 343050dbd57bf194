/** Installs the service worker, and removes it with all that this browser has stored. */
import { read, write } from '../settings/stored';
import { CACHE_PREFIX, WORKER_PATH } from './names';

const CHOICES_KEY = 'kinfolio.offline';
const AS_OF_KEY = 'kinfolio.offline.as-of';
const DISTRUST_KEY = 'kinfolio.offline.distrust';
const DECLINED_KEY = 'kinfolio.offline.declined';

/** What the person has chosen for this browser. */
export interface Choices {
  /** Null until the person decides. A family member's phone then keeps photos, and any other browser does not. */
  keeps: boolean | null;
  /** The most that is stored. */
  bytes: number;
  /** The albums whose large previews are kept. */
  albums: readonly string[];
}

const USUAL: Choices = { keeps: null, bytes: 1e9, albums: [] };

export const readChoices = (): Choices => ({ ...USUAL, ...read<Partial<Choices>>(CHOICES_KEY, {}) });
export const writeChoices = (choices: Choices): void => write(CHOICES_KEY, choices);

/** When a PC last confirmed the copy, in Unix milliseconds. Null without a copy. */
export const readAsOf = (): number | null => read(AS_OF_KEY, null);
export const writeAsOf = (ms: number | null): void => write(AS_OF_KEY, ms);

/** Notes whether the browser has failed the last check of its trust in the household's certificate. */
export const writeDistrust = (hasFailed: boolean): void => write(DISTRUST_KEY, hasFailed);

/** Whether the person has closed the offer to keep photos. */
export const readDeclined = (): boolean => read(DECLINED_KEY, false);
export const writeDeclined = (isDeclined: boolean): void => write(DECLINED_KEY, isDeclined);

/**
 * Whether this is a tab on an iPhone or iPad. Safari deletes what a site has stored after seven days without a visit,
 * unless the site is on the home screen. Only Apple's browsers have `standalone`.
 */
export const needsHomeScreen = (): boolean =>
  'standalone' in navigator && navigator.standalone === false && navigator.maxTouchPoints > 0;

/** Browsers offer service workers only on secure pages. */
export const hasWorkers = (): boolean => 'serviceWorker' in navigator && 'caches' in globalThis;

/**
 * Installs the worker, or looks for a new version of it. Returns false if the browser refuses, or does not trust the
 * certificate. Chrome refuses by itself after its warning was only clicked away, but Firefox does not.
 */
export async function installWorker(): Promise<boolean> {
  if (!hasWorkers() || read(DISTRUST_KEY, false)) return false;
  try {
    const registration = await navigator.serviceWorker.register(WORKER_PATH);
    if (registration.active) registration.update().catch(() => undefined);
    registration.active?.postMessage('check the files of the app');
    return (
      registration.active !== null || (await isActivated(registration.installing ?? registration.waiting))
    );
  } catch {
    return false;
  }
}

function isActivated(worker: ServiceWorker | null): Promise<boolean> {
  return new Promise((resolve) => {
    if (!worker) return resolve(false);
    worker.addEventListener('statechange', () => {
      if (worker.state === 'activated' || worker.state === 'redundant') resolve(worker.state === 'activated');
    });
  });
}

/** Calls `act` when another tab has deleted the copy. */
export function onDeletedElsewhere(act: () => void): void {
  addEventListener('storage', ({ key, newValue }) => key === AS_OF_KEY && newValue === 'null' && act());
}

/** Deletes the copy, and the choices too, because they name albums. */
export function deleteCopyAndChoices(keeps: Choices['keeps'] = null): Promise<void> {
  writeChoices({ ...USUAL, keeps });
  return deleteCopy();
}

/** Deletes the photos, the lists and the app. */
export async function deleteCopy(): Promise<void> {
  writeAsOf(null);
  if (!hasWorkers()) return;
  for (const name of await caches.keys()) {
    if (name.startsWith(CACHE_PREFIX)) await deleteCache(name);
  }
  await (await navigator.serviceWorker.getRegistration())?.unregister();
}

/** A deleted cache stays on the disk while any script still has it open, so its entries are deleted first. */
async function deleteCache(name: string): Promise<void> {
  const cache = await caches.open(name);
  await Promise.all((await cache.keys()).map((key) => cache.delete(key, { ignoreVary: true })));
  await caches.delete(name);
}
