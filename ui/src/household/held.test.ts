import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { HeldChange } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';

const CAPTION: HeldChange = {
  id: '01',
  what: 'file_changed',
  albums: ['Lake'],
  unhides: false,
  files: 1,
  photos: [{ id: 'ab'.repeat(32), name: 'a.jpg' }],
  change: { caption: 'Only for us' },
};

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

describe('held changes', () => {
  const withHeld = () =>
    open((backend) => {
      backend.status.held_changes = 3;
      backend.links.held.mockResolvedValue({ ids: ['01', '02'], changes: [CAPTION], hidden: 1 });
    });

  it('are listed with their photo, their values and their album', async () => {
    await withHeld();
    const text = (await screen.findByTestId('held-changes')).textContent;
    for (const words of ['a.jpg', 'Only for us', 'Lake', '1 more change waits', 'about hidden photos'])
      expect(text).toContain(words);
  });

  it.each([
    ['held-apply', ['01'], true],
    ['held-discard-all', ['01', '02'], false],
  ])('are answered with %s', async (button, ids, apply) => {
    const backend = await withHeld();
    await fireEvent.click(await screen.findByTestId(button));
    expect(backend.links.answerHeld).toHaveBeenCalledWith(ids, apply);
  });
});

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
