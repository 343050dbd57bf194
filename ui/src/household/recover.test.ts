import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { expectSent, onNext } from '../testing/requests';

let app: App | undefined;

async function open(reachable: boolean): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, devices: 3 });
  const last_seen = new Date().toISOString();
  for (const number of [1, 2]) backend.setDevice(number, { reachable, pending: 2, last_seen });
  backend.status.quorum = reachable;
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household');
  return backend;
}

async function askToRemove(): Promise<void> {
  await fireEvent.click(screen.getAllByTestId('device-menu')[1] as HTMLElement);
  await fireEvent.click(await screen.findByTestId('device-remove'));
  await screen.findByTestId('remove-device');
}

/** Turns the other devices off for long enough, and asks to remove one. Only that leads to the recovery page. */
async function askToRemoveLost(): Promise<ScriptedBackend> {
  const backend = await open(false);
  const later = Date.now() + 60_000;
  vi.spyOn(Date, 'now').mockReturnValue(later);
  await waitFor(() => expect(app?.household.now).toBe(later));
  expect(screen.queryByTestId('recover-open')).toBeNull();
  await askToRemove();
  return backend;
}

async function openRecover(): Promise<ScriptedBackend> {
  const backend = await askToRemoveLost();
  await fireEvent.click(await screen.findByTestId('recover-open'));
  await screen.findByTestId('recover');
  return backend;
}

async function type(name: string): Promise<void> {
  await fireEvent.input(screen.getByLabelText(/type the name of the household/), { target: { value: name } });
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('a lost majority', () => {
  it('is recovered from after typing the household name', async () => {
    const backend = await openRecover();
    const page = screen.getByTestId('recover');
    expect(screen.getAllByTestId('recover-missed').map((one) => one.textContent)[1]).toMatch(
      /Kitchen laptop.*2 changes not synced/s,
    );
    expect(page.textContent).toMatch(/its changes come back.*keeps its old state.*choose one of them later/s);
    expect(await faults()).toEqual([]);
    const go = screen.getByTestId<HTMLButtonElement>('recover-go');
    expect(go.disabled).toBe(true);
    await type('The Mullers');
    expect(go.disabled).toBe(true);
    await type('The Millers');
    onNext(backend.recover, () => backend.setStatus({ quorum: true }));
    await fireEvent.click(go);
    await waitFor(() => expect(screen.queryByTestId('recover')).toBeNull());
    expect(screen.getByTestId('notices').textContent).toContain('continues without the lost devices');
    await expectSent(backend.recover, 'The Millers');
    await waitFor(() => expect(screen.queryByTestId('recover-open')).toBeNull());
  });

  it('changes nothing if the majority has returned, and says so', async () => {
    const backend = await openRecover();
    backend.recover.mockRejectedValue(
      new BackendError('quorum', 'enough devices are within reach', { status: 409 }),
    );
    await type('The Millers');
    await fireEvent.click(screen.getByTestId('recover-go'));
    const fault = await screen.findByTestId('recover-fault');
    expect(fault.textContent).toContain('Nothing was changed: enough devices are within reach');
  });

  it('is not recovered from in place of reporting a theft', async () => {
    await askToRemoveLost();
    await screen.findByTestId('recover-open');
    await fireEvent.click(screen.getByTestId('remove-stolen'));
    expect(screen.queryByTestId('recover-open')).toBeNull();
    await fireEvent.click(screen.getByTestId('remove-stolen'));
    await fireEvent.click(screen.getByTestId('recover-open'));
    expect((await screen.findByTestId('recover')).textContent).toContain('does not lock out a thief');
  });

  it('leaves the removal of a stolen device waiting, but not the new credentials', async () => {
    const backend = await open(false);
    const steps = await backend.theftSteps();
    backend.theftSteps.mockResolvedValue({ ...steps, device: 'Laptop', removing: true, needs_key: true });
    backend.setBackup('s3://family/photos');
    await app?.connection.check();
    await screen.findByTestId('theft-cloud');
    expect(screen.queryByTestId('theft-key')).toBeNull();
  });

  it('is not mentioned while there is a majority', async () => {
    await open(true);
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
    await app?.connection.check();
    await askToRemove();
    expect(screen.queryByTestId('recover-open')).toBeNull();
  });
});
