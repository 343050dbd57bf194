import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { Phones } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anInvitation, CHECK_WORDS } from '../testing/fixtures';
import { READING } from '../testing/permissions';
import { expectSent, holdNext, onNext } from '../testing/requests';

const MILLERS = { id: 'aa', name: 'Kitchen laptop', household: 'The Millers' };
const PHONES: Phones = { allowed: true, addresses: [{ url: 'https://192.168.1.5:8789' }], phones: [] };

let app: App | undefined;

async function open(backend: ScriptedBackend): Promise<App> {
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return app;
}

async function click(testid: string): Promise<void> {
  await waitFor(() => expect(screen.getByTestId(testid)).not.toHaveProperty('disabled', true));
  await fireEvent.click(screen.getByTestId(testid));
}

const text = (testid: string) => screen.getByTestId(testid).textContent;

afterEach(() => {
  app?.stop();
  cleanup();
  history.replaceState(null, '', '/');
});

describe('a new computer', () => {
  async function find(...devices: (typeof MILLERS)[]): Promise<ScriptedBackend> {
    const backend = scriptedBackend({ library: false, devices: 2 });
    backend.welcome.nearby.mockResolvedValue({ devices, unreachable: 0 });
    backend.welcome.joining.mockResolvedValue({ check_words: CHECK_WORDS, to_confirm: true });
    await open(backend);
    await click('door-join');
    await screen.findAllByTestId('nearby-device');
    return backend;
  }

  it('names the firewall if a computer was heard but does not answer', async () => {
    const backend = await find(MILLERS);
    expect(screen.queryByTestId('nearby-unreachable')).toBeNull();
    backend.welcome.nearby.mockResolvedValue({ devices: [], unreachable: 1 });
    expect((await screen.findByTestId('nearby-unreachable')).textContent).toContain('firewall');
  });

  it('joins a household nearby once the words are confirmed here too', async () => {
    const backend = await find(MILLERS);
    expect(await faults()).toEqual([]);
    const release = holdNext(backend.welcome.joinHousehold);
    await click('nearby-device');
    await expectSent(backend.welcome.joinHousehold, { nearby: 'aa' }, 'Study PC');
    await screen.findByTestId('join-same');
    expect(backend.welcome.confirmWords).not.toHaveBeenCalled();
    await click('join-same');
    await expectSent(backend.welcome.confirmWords, CHECK_WORDS);
    expect(text('join-there')).toContain('on the other computer');
    backend.hasLibrary = true;
    release();
    await screen.findByTestId('ledger-line');
  });

  it('stops if the words differ', async () => {
    const backend = await find(MILLERS);
    holdNext(backend.welcome.joinHousehold);
    await click('nearby-device');
    await click('join-stop');
    expect(backend.welcome.stopJoining).toHaveBeenCalledOnce();
    expect(backend.welcome.confirmWords).not.toHaveBeenCalled();
  });

  it('lists each computer once, and says if two have the same names', async () => {
    await find(MILLERS, { ...MILLERS, id: 'bb' }, MILLERS);
    expect(screen.getAllByTestId('nearby-device')).toHaveLength(2);
    expect(text('nearby-alike')).toContain('same name');
  });

  it('says that the other one no longer invites', async () => {
    const backend = await find(MILLERS);
    backend.welcome.joinHousehold.mockRejectedValue(new BackendError('nearby_gone', 'gone', { status: 404 }));
    await click('nearby-device');
    await waitFor(() => expect(text('join-fault')).toContain('no longer inviting'));
  });
});

describe('adding a device', () => {
  async function add(backend: ScriptedBackend, kind: string): Promise<void> {
    await open(backend);
    for (const testid of ['ledger-line', 'add-device', `add-${kind}`]) await click(testid);
  }

  it('says when computers nearby can no longer ask, and replaces the invitation', async () => {
    const backend = scriptedBackend();
    backend.invitations.mockResolvedValue([anInvitation({ nearby: false })]);
    await add(backend, 'computer');
    await screen.findByTestId('invitation-unlisted');
    const next = anInvitation({ id: 'next', nearby: true });
    backend.invite.mockResolvedValue({ ...next, invitation: 'kinfolio1next', qr: '' });
    backend.invitations.mockResolvedValue([next]);
    await click('invite-again');
    await expectSent(backend.withdraw, anInvitation().id);
    expect(screen.queryByTestId('invitation-unlisted')).toBeNull();
    expect(screen.getByTestId('invitation-text')).toHaveProperty('value', 'kinfolio1next');
  });

  it('switches phones on, shows the code, and lists the phone with the computers', async () => {
    const backend = scriptedBackend();
    const { phones, allowPhones, connectPhone } = backend.arrivals;
    const uploaded_at = new Date(Date.now() - 3.5 * 3_600_000).toISOString();
    const first = { name: 'Phone', state: 'committed', uploaded_at } as const;
    phones.mockResolvedValue({ allowed: false, addresses: [], phones: [first] });
    allowPhones.mockResolvedValue({ ...PHONES, addresses: [] });
    onNext(allowPhones, () => phones.mockResolvedValue({ ...PHONES, phones: [first] }));
    connectPhone.mockResolvedValue({ token: 'kf_1', links: [{ url: 'https://a/phone#kf_1', qr: '<svg/>' }] });
    await add(backend, 'phone');
    await waitFor(() => expect(text('phone-card')).toContain('Last sent photos 3 hours ago'));
    expect(allowPhones).not.toHaveBeenCalled();
    await click('phone-family');
    await screen.findByAltText('QR code for signing in');
    await expectSent(allowPhones, true);
    await expectSent(connectPhone, 'Phone 2', true);
    expect(await faults()).toEqual([]);
  });

  it.each([true, false])(
    'says before removing a phone whether a lost one keeps photos: %s',
    async (family) => {
      const backend = scriptedBackend();
      const phone = { name: 'Kitchen', state: 'committed', family } as const;
      backend.arrivals.phones.mockResolvedValue({ ...PHONES, phones: [phone] });
      (await open(backend)).browsing.show({ name: 'household' });
      await click('phone-menu');
      await click('phones-revoke');
      const said = (await screen.findByTestId('phone-revoke')).textContent;
      expect(said).toContain('It can no longer reach your computers.');
      expect(said.includes('A lost phone keeps its stored photos')).toBe(family);
    },
  );

  it('says what to do if the name of a phone is taken', async () => {
    const backend = scriptedBackend();
    backend.arrivals.phones.mockResolvedValue(PHONES);
    backend.arrivals.connectPhone.mockRejectedValue(
      new BackendError('token_name_taken', 'there is already a token with this name', { status: 409 }),
    );
    await add(backend, 'phone');
    await click('phone-family');
    await waitFor(() => expect(text('phone-fault')).toContain('Remove it first, or choose another name'));
  });
});

describe('someone who can only look', () => {
  it('gets no control that changes the household, and loads nothing of an admin', async () => {
    const backend = scriptedBackend({ devices: 2, desktop: false });
    const may = READING.filter((request) => !/phones|invitations|theft|tokens/.test(request));
    backend.access.session.mockResolvedValue({ scope: 'read', signed_in: true, has_password: true, may });
    backend.setBackup('s3://home');
    const { browsing } = await open(backend);
    await click('ledger-line');
    await screen.findByTestId('bucket-card');
    expect([...screen.getByTestId('household').querySelectorAll('button, select, input')]).toEqual([]);
    browsing.show({ name: 'settings' });
    await screen.findByTestId('sign-out');
    for (const testid of ['prefs-name', 'settings-advanced', 'settings-phones', 'set-password'])
      expect(screen.queryByTestId(testid)).toBeNull();
    for (const request of [backend.invitations, backend.theftSteps, backend.arrivals.phones])
      expect(request).not.toHaveBeenCalled();
  });
});
