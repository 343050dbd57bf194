import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend } from '../testing/backend';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

it('says that the photos are coming while a new device catches up, instead of asking for some', async () => {
  const backend = scriptedBackend({ photos: 0, devices: 2 });
  backend.setStatus({ proving: { height: 0, of: 12 } });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  expect(await screen.findByText('Your photos are on their way')).toBeTruthy();
  expect(screen.queryByTestId('choose-folder')).toBeNull();
  app.browsing.show({ name: 'albums' });
  expect((await screen.findByTestId('albums-empty')).textContent).toContain('on their way');
});
