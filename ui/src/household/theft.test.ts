import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';

afterEach(cleanup);

async function open(prepare: (backend: ScriptedBackend) => unknown): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, devices: 2 });
  await prepare(backend);
  const app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  return backend;
}

describe('a second stolen PC', () => {
  it('can be reported although it is removed', async () => {
    const backend = await open(async (backend) => {
      const former = [{ id: 'cd', name: 'NAS' }];
      backend.theftSteps.mockResolvedValue({ ...(await backend.theftSteps()), device: 'Laptop', former });
    });
    await fireEvent.click(await screen.findByTestId('theft-former'));
    await fireEvent.click(await screen.findByRole('button', { name: 'Report as stolen' }));
    await waitFor(() => expect(backend.removeDevice).toHaveBeenCalledWith('cd', true, true));
  });
});
