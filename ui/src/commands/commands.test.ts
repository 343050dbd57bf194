import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend } from '../testing/backend';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

async function pressed(keys: [key: string, at: number][]): Promise<void> {
  app = new App(scriptedBackend({ photos: 10 }));
  render(Root, { app });
  await app.connection.check();
  for (const [key, at] of keys) {
    const event = new KeyboardEvent('keydown', { key, bubbles: true });
    // Milliseconds since the page was loaded.
    Object.defineProperty(event, 'timeStamp', { value: at });
    document.body.dispatchEvent(event);
  }
}

it('handles a single key right after the page has loaded', async () => {
  await pressed([['?', 300]]);
  expect(await screen.findByTestId('keys')).toBeTruthy();
});

it('treats two quick keys as one shortcut', async () => {
  await pressed([
    ['g', 300],
    ['m', 900],
  ]);
  expect(app.browsing.navigation.page.name).toBe('map');
});

it('prefers a two-key shortcut to a shortcut of the selection', async () => {
  await pressed([]);
  const [tile] = await screen.findAllByTestId('photo-tile');
  tile?.focus();
  for (const key of ['x', 'g', 't']) await fireEvent.keyDown(tile as HTMLElement, { key });
  expect(app.editing.actions.asking).toBeNull();
  expect(app.browsing.navigation.page.name).toBe('trash');
});

it('treats two keys separately if the second is late', async () => {
  await pressed([
    ['g', 300],
    ['m', 2000],
  ]);
  expect(app.browsing.navigation.page.name).toBe('photos');
});

it('keeps a dialog open while the browser is still going back from a closed search', async () => {
  await pressed([]);
  const back = vi.spyOn(history, 'back').mockImplementation(() => undefined);
  app.browsing.navigation.noteSearch('zoo');
  app.browsing.navigation.noteSearch('');
  expect(back).toHaveBeenCalledOnce();
  await fireEvent.keyDown(document.body, { key: '?' });
  await screen.findByTestId('keys');

  await fireEvent(window, new HashChangeEvent('hashchange'));
  expect(app.browsing.keysShown).toBe(true);

  // This time the person has pressed Back.
  await fireEvent(window, new HashChangeEvent('hashchange'));
  await waitFor(() => expect(screen.queryByTestId('keys')).toBeNull());
});
