import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { ON_MAINS } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

let app: App | undefined;

async function openHousehold(): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12 });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household');
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('a laptop', () => {
  it('says what waits on a metered network, and continues on request', async () => {
    const backend = await openHousehold();
    expect(screen.queryByTestId('power-metered')).toBeNull();
    backend.setStatus({ power: { ...ON_MAINS, metered: true, waits_for_network: true } });
    const note = await screen.findByTestId('power-metered');
    expect(screen.queryByTestId('power-battery')).toBeNull();
    expect(await faults()).toEqual([]);
    await fireEvent.click(within(note).getByRole('button', { name: 'Continue anyway' }));
    await expectSent(backend.continueAnyway, { metered: true });
  });
});
