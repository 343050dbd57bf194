/**
 * Test files share a worker and its jsdom, because loading jsdom takes longer than most of them run. This first setup
 * file gives each one fresh modules, and undoes what it did to the window, so that their order does not matter.
 */
import { afterAll, afterEach, beforeEach, vi } from 'vitest';

vi.resetModules();

const PATCHED = [
  globalThis,
  document,
  navigator,
  URL,
  EventTarget.prototype,
  Element.prototype,
  HTMLElement.prototype,
];
const originals = PATCHED.map((target) => ({
  target,
  properties: Object.getOwnPropertyDescriptors(target) as PropertyDescriptorMap,
}));
// Vitest keeps these behind setters, which their descriptors do not restore.
const { requestAnimationFrame, addEventListener } = globalThis;
const cancellations: (() => void)[] = [];

/** Wraps a function that registers a callback, so that the callback is cancelled at the end of the file. */
function tracked<Args extends unknown[], Handle>(
  start: (...args: Args) => Handle,
  cancel: (handle: Handle, args: Args) => void,
) {
  return (...args: Args) => {
    const handle = start(...args);
    cancellations.push(() => cancel(handle, args));
    return handle;
  };
}

Object.assign(globalThis, {
  setTimeout: tracked(setTimeout, (timer) => clearTimeout(timer)),
  setInterval: tracked(setInterval, (timer) => clearInterval(timer)),
  requestAnimationFrame: tracked(requestAnimationFrame, (frame) => cancelAnimationFrame(frame)),
});
for (const target of [window, document] as EventTarget[]) {
  target.addEventListener = tracked(target.addEventListener.bind(target), (_, args) =>
    target.removeEventListener(...args),
  );
}

// Unlike `replaceState`, this also drops the entries for Forward and cancels a pending Back.
beforeEach(() => history.pushState(null, '', '/'));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  localStorage.clear();
  sessionStorage.clear();
  getSelection()?.removeAllRanges();
});

afterAll(async () => {
  await vi.dynamicImportSettled();
  for (const cancel of cancellations.splice(0)) cancel();
  for (const { target, properties } of originals) {
    for (const name of Object.keys(target)) if (!(name in properties)) Reflect.deleteProperty(target, name);
    Object.defineProperties(target, properties);
  }
  Object.assign(globalThis, { requestAnimationFrame, addEventListener });
  const root = document.documentElement;
  for (const name of root.getAttributeNames()) root.removeAttribute(name);
  document.head.replaceChildren();
  document.body.replaceChildren();
});
