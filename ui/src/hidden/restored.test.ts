import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend } from '../testing/backend';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

it('keeps the hidden photos of a restored library locked until someone goes without a password', async () => {
  const backend = scriptedBackend({ photos: 3 });
  backend.access.unlockHidden.mockRejectedValueOnce(new BackendError('locked_after_restore', 'Locked.'));
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show({ name: 'hidden' });
  await fireEvent.click(await screen.findByTestId('hidden-unlock'));
  await screen.findByTestId('hidden-set-password');
  expect(screen.getByTestId('hidden-locked').textContent).toContain('A backup does not hold the password');
  expect(await faults()).toEqual([]);
  expect(backend.access.removePassword).not.toHaveBeenCalled();

  await fireEvent.click(screen.getByTestId('hidden-no-password'));
  await waitFor(() => expect(screen.queryByTestId('hidden-locked')).toBeNull());
  expect(backend.access.removePassword).toHaveBeenCalledOnce();
});
