import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { lazyPages } from '../lazy-pages';
import { PAGES } from '../navigation/pages';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { runTimersUntil } from '../testing/timers';
import { preloadWhenIdle, LazyComponent } from './lazy-component';
import { outdated } from './version';

const SCRIPT = '/assets/index-now.js';

let app: App;
let backend: ScriptedBackend;
/** The response for the page. Null simulates no response. */
let page: string | null;

async function open() {
  backend = scriptedBackend();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
}

/** Makes loading a component fail this many times before it succeeds. */
function failing(name: 'settings' | 'viewer', times: number) {
  const page = (PAGES.find((one) => one.name === name)?.component ?? lazyPages.viewer) as LazyComponent;
  const { loaded } = page;
  page.loaded = null;
  const load = vi.spyOn(page, 'load');
  for (let count = 0; count < times; count++) load.mockRejectedValueOnce(new TypeError('no such script'));
  return () => (page.loaded = loaded);
}

let restore: (() => void) | undefined;

beforeEach(() => {
  page = `<script type="module" src="${SCRIPT}"></script>`;
  const script = document.createElement('script');
  script.type = 'module';
  script.setAttribute('src', SCRIPT);
  document.head.append(script);
  vi.spyOn(globalThis, 'fetch').mockImplementation(() =>
    page === null ? Promise.reject(new TypeError('refused')) : Promise.resolve(new Response(page)),
  );
});

afterEach(() => {
  app.stop();
  cleanup();
  restore?.();
  document.head.replaceChildren();
});

describe('a page that could not be loaded', () => {
  it('shows an error in its place, with a retry', async () => {
    await open();
    restore = failing('settings', 2);
    app.browsing.show({ name: 'settings' });
    expect((await screen.findByTestId('lazy-failed')).textContent).toContain('could not be loaded');
    // The rest of the page is still there.
    expect(screen.getByTestId('search-input')).toBeTruthy();
    await fireEvent.click(screen.getByTestId('lazy-retry'));
    await fireEvent.click(await screen.findByTestId('lazy-retry'));
    await waitFor(() => expect(screen.queryByTestId('lazy-failed')).toBeNull());
    expect(await screen.findByTestId('settings')).toBeTruthy();
  });

  it('asks for a reload if the version has changed', async () => {
    await open();
    restore = failing('settings', 1);
    page = '<script type="module" src="/assets/index-later.js"></script>';
    app.browsing.show({ name: 'settings' });
    const failed = await screen.findByTestId('lazy-failed');
    expect(failed.dataset['kind']).toBe('outdated');
    expect(screen.getByTestId('lazy-reload')).toBeTruthy();
    expect(screen.queryByTestId('lazy-retry')).toBeNull();
  });

  it('loads automatically once the backend is reachable', async () => {
    await open();
    restore = failing('settings', 1);
    page = null;
    backend.unreachable = true;
    app.browsing.show({ name: 'settings' });
    expect((await screen.findByTestId('lazy-failed')).dataset['kind']).toBe('unreachable');
    expect(screen.getByTestId('offline-banner')).toBeTruthy();
    backend.unreachable = false;
    expect(await screen.findByTestId('settings')).toBeTruthy();
  });
});

describe('a viewer that could not be loaded', () => {
  it('leaves the photos as they are, and is tried again from a notice', async () => {
    await open();
    restore = failing('viewer', 1);
    await fireEvent.click(screen.getAllByTestId('photo-tile')[3] as HTMLElement);
    const again = await screen.findByTestId('notice-action');
    expect(app.browsing.viewer.row).toBeNull();
    expect(screen.getAllByTestId('photo-tile').length).toBeGreaterThan(5);
    await fireEvent.click(again);
    expect(await screen.findByTestId('viewer')).toBeTruthy();
  });
});

describe('reconnecting', () => {
  it('asks for a reload if the version has changed', async () => {
    await open();
    backend.unreachable = true;
    await app.browsing.timeline.load();
    page = '<script type="module" src="/assets/index-later.js"></script>';
    backend.unreachable = false;
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toContain('has been updated'));
  });

  it('shows nothing if the version is the same', async () => {
    await open();
    expect(await outdated()).toBe(false);
  });
});

describe('lazy pages', () => {
  it('are preloaded in order when idle, until one fails', async () => {
    await open();
    const loaded: string[] = [];
    const room = (name: string, fails = false) =>
      new LazyComponent(async () => {
        loaded.push(name);
        if (fails) throw new TypeError(name);
        return import('./Notices.svelte');
      });
    const here = new AbortController();
    await runTimersUntil(preloadWhenIdle([room('first'), room('second', true), room('third')], here.signal));
    expect(loaded).toEqual(['first', 'second']);
    const leaving = preloadWhenIdle([room('fourth')], here.signal);
    here.abort();
    await leaving;
    expect(loaded).toEqual(['first', 'second']);
  });
});
