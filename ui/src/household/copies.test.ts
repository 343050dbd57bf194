import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { Member } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aBackup, aLedger, aMember, deviceId } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { isSecondCopy } from './copies';

let app: App | undefined;

afterEach(() => {
  app?.stop();
  cleanup();
});

function ledgerOf(devices: Partial<Member>[], bucket: string | null = null) {
  const members = devices.map((device, number) => aMember(number, device));
  return aLedger({ members, bucket: bucket ? aBackup(bucket) : null });
}

const all = { placement: 'all' };
const none = { placement: 'on-demand' };

describe('originals on one device only', () => {
  it('become a risk if one of the last two full devices keeps fewer', () => {
    const second = (devices: Partial<Member>[], bucket?: string) => {
      const ledger = ledgerOf(devices, bucket);
      return ledger.members.map((member) => isSecondCopy(member, ledger));
    };
    expect(second([all, all, none])).toEqual([true, true, false]);
    expect(second([all, all, all])).toEqual([false, false, false]);
    expect(second([all, all], 's3://home')).toEqual([false, false]);
    expect(second([all])).toEqual([false]);
  });
});

describe("the household's page", () => {
  async function open(devices: Partial<Member>[]): Promise<ScriptedBackend> {
    const backend = scriptedBackend({ photos: 12, devices: devices.length });
    devices.forEach((device, number) => backend.setDevice(number, device));
    app = new App(backend);
    render(Root, { app });
    await app.connection.check();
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
    backend.setBackup('s3://home');
    await app?.connection.check();
    await keepNone(0);
    expect((await screen.findByTestId('keep-once')).textContent).toContain(
      '5 originals would then exist only once',
    );
    expect(screen.getByTestId('keep-fewer').textContent).toContain('let another device keep all');
    expect(backend.changeDevice).not.toHaveBeenCalled();
  });

  it('asks before the last but one device keeps no originals', async () => {
    const backend = await open([all, all, all]);
    await keepNone(0);
    await expectSent(backend.changeDevice, deviceId(0), none);
    backend.setDevice(0, none);
    await app?.connection.check();
    await keepNone(1);
    const question = await screen.findByTestId('keep-fewer');
    expect(question.textContent).toContain('on one device only');
    expect(backend.changeDevice).toHaveBeenCalledOnce();
    await fireEvent.click(screen.getByTestId('keep-fewer-go'));
    await waitFor(() => expect(screen.queryByTestId('keep-fewer')).toBeNull());
    const { device } = screen.getAllByTestId('device-card')[1]?.dataset ?? {};
    await expectSent(backend.changeDevice, device, none);
  });
});
