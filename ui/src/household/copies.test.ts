import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app.svelte';
import { MemoryBackend } from '../backend/memory';
import type { Member } from '../backend/types';
import { Root } from '../test-app';
import { isSecondCopy } from './copies';

let app: App | undefined;

afterEach(() => {
  app?.stop();
  cleanup();
});

async function ledgerOf(devices: Partial<Member>[], bucket: string | null = null) {
  const backend = new MemoryBackend({ photos: 1, devices: devices.length });
  devices.forEach((device, number) => backend.others.set(number, device));
  if (bucket) await backend.changeHouseholdSettings({ bucket });
  return backend.ledger();
}

const all = { placement: 'all' };
const none = { placement: 'on-demand' };

describe('originals on one device only', () => {
  it('threaten once one of the last two that keep all keeps fewer', async () => {
    const second = async (devices: Partial<Member>[], bucket?: string) => {
      const ledger = await ledgerOf(devices, bucket);
      return ledger.members.map((member) => isSecondCopy(member, ledger));
    };
    expect(await second([all, all, none])).toEqual([true, true, false]);
    expect(await second([all, all, all])).toEqual([false, false, false]);
    expect(await second([all, all], 's3://home')).toEqual([false, false]);
    expect(await second([all])).toEqual([false]);
  });
});

describe("the household's page", () => {
  async function open(devices: Partial<Member>[]): Promise<MemoryBackend> {
    const backend = new MemoryBackend({ photos: 12, devices: devices.length });
    devices.forEach((device, number) => backend.others.set(number, device));
    app = new App(backend);
    render(Root, { app });
    await app.check();
    await fireEvent.click(await screen.findByTestId('ledger-line'));
    await screen.findByTestId('household-settings');
    return backend;
  }

  async function keepNone(number: number): Promise<void> {
    const card = screen.getAllByTestId('device-card')[number] as HTMLElement;
    await fireEvent.click(within(card).getByTestId('device-menu'));
    await fireEvent.click(await screen.findByTestId('device-keep-on-demand'));
  }

  it('tells how many originals would exist once before a device keeps fewer, a bucket or not', async () => {
    const backend = await open([{ ...all, paired_originals: 5 }, all, all]);
    await backend.changeHouseholdSettings({ bucket: 's3://home' });
    await app?.check();
    await keepNone(0);
    expect((await screen.findByTestId('keep-once')).textContent).toContain(
      '5 originals would then exist only once',
    );
    expect(screen.getByTestId('keep-fewer').textContent).toContain('let another device keep all');
    expect(backend.others.at(0).placement).toBe('all');
  });

  it('asks before the last but one device keeps no originals', async () => {
    const backend = await open([all, all, all]);
    await keepNone(0);
    await waitFor(() => expect(backend.others.at(0).placement).toBe('on-demand'));
    await app?.check();
    await keepNone(1);
    const question = await screen.findByTestId('keep-fewer');
    expect(question.textContent).toContain('on one device only');
    const kept = backend.others.ids().map((_, number) => backend.others.at(number).placement);
    expect(kept.filter((placement) => placement === 'all')).toHaveLength(2);
    await fireEvent.click(screen.getByTestId('keep-fewer-go'));
    await waitFor(() => expect(screen.queryByTestId('keep-fewer')).toBeNull());
    const left = backend.others.ids().filter((_, number) => backend.others.at(number).placement === 'all');
    expect(left).toHaveLength(1);
  });
});
