import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { InvitationEntry } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aMember, aNewcomer, anInvitation, CHAIN, CHECK_WORDS, deviceId, JOINED } from '../testing/fixtures';
import { expectSent, holdNext, onNext } from '../testing/requests';

let app: App | undefined;

async function open(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, ...options });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

async function openHousehold(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = await open(options);
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household');
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

function card(number: number): HTMLElement {
  const found = screen
    .getAllByTestId('device-card')
    .find((one) => Number.parseInt(one.dataset['device'] ?? '', 16) === number);
  if (!found) throw new Error(`no card of device ${number}`);
  return found;
}

async function choose(number: number, item: string): Promise<void> {
  await fireEvent.click(within(card(number)).getByTestId('device-menu'));
  await fireEvent.click(await screen.findByTestId(item));
}

function turnOff(backend: ScriptedBackend): void {
  backend.setDevice(1, { reachable: false });
}

describe('names at the first start', () => {
  it('show an error and are not sent if they are too long', async () => {
    await open({ library: false });
    for (const label of ['Household name', 'Device name']) {
      const field = await screen.findByLabelText<HTMLInputElement>(label);
      expect(field.maxLength).toBeGreaterThanOrEqual(300);
      await fireEvent.input(field, { target: { value: 'x'.repeat(300) } });
      expect(screen.getByTestId('name-long').textContent).toBe('Use 100 characters at most.');
      expect(screen.getByRole('button', { name: 'Create' })).toHaveProperty('disabled', true);
      expect(await faults()).toEqual([]);
      await fireEvent.input(field, { target: { value: 'x'.repeat(100) } });
      expect(screen.queryByTestId('name-long')).toBeNull();
    }
    expect(screen.getByRole('button', { name: 'Create' })).toHaveProperty('disabled', false);
  });
});

describe('joining', () => {
  const INVITATION = 'kinfolio1qyqkkpchg64\nprmteufchmrsxkalr4ej\ndzxkgutz2wzqpx';

  async function join(invitation: string): Promise<void> {
    await fireEvent.click(await screen.findByTestId('door-join'));
    await fireEvent.click(screen.getByTestId('join-paste'));
    await fireEvent.input(screen.getByLabelText('Invitation'), { target: { value: invitation } });
    await fireEvent.click(screen.getByRole('button', { name: 'Join' }));
  }

  /** Starts joining, which waits for the inviting device. `answer` ends the wait, with an error code or without. */
  async function openWaiting() {
    const backend = await open({ library: false, devices: 2 });
    let refusal: string | undefined;
    backend.welcome.joining.mockResolvedValue({ check_words: CHECK_WORDS, to_confirm: false });
    backend.welcome.joinHousehold.mockImplementation(async () => {
      if (refusal) throw new BackendError(refusal, 'It was not let in.', { status: 409 });
      backend.hasLibrary = true;
      return JOINED;
    });
    const release = holdNext(backend.welcome.joinHousehold);
    await join(INVITATION);
    await expectSent(
      backend.welcome.joinHousehold,
      { invitation: INVITATION.replaceAll('\n', '') },
      'Study PC',
    );
    const answer = (code?: string) => {
      refusal = code;
      release();
    };
    return { backend, answer };
  }

  /** Joins without confirmation, like an invitation from the command line. */
  async function openInvited(): Promise<void> {
    const backend = await open({ library: false, devices: 2 });
    backend.welcome.joinHousehold.mockResolvedValue({ ...JOINED, compared: false });
    onNext(backend.welcome.joinHousehold, () => (backend.hasLibrary = true));
    await join(INVITATION);
  }

  it('waits until somebody has compared the check words', async () => {
    const { answer } = await openWaiting();
    const waiting = await screen.findByTestId('join-waiting');
    expect(within(waiting).getByTestId('check-words').dataset['words']).toBe('october-spell-oxygen');
    expect(await faults()).toEqual([]);
    answer();
    expect((await screen.findByTestId('ledger-line')).textContent).toContain('All photos are safe');
    expect(screen.queryByTestId('joined')).toBeNull();
  });

  it('can be cancelled meanwhile, and begun again', async () => {
    const { backend, answer } = await openWaiting();
    onNext(backend.welcome.stopJoining, () => answer('joining_stopped'));
    await fireEvent.click(await screen.findByTestId('join-stop'));
    const field = await screen.findByLabelText<HTMLTextAreaElement>('Invitation');
    await waitFor(() => expect(document.activeElement).toBe(field));
    expect(field.value).toBe(INVITATION);
    expect(screen.queryByTestId('join-fault')).toBeNull();
    expect(screen.getByRole('button', { name: 'Join' })).toHaveProperty('disabled', false);
  });

  it('says that it was rejected', async () => {
    const { answer } = await openWaiting();
    await screen.findByTestId('join-waiting');
    answer('joining_declined');
    expect((await screen.findByTestId('join-fault')).textContent).toContain('words differed');
  });

  it('shows the check words before the library where nobody was asked', async () => {
    await openInvited();
    const joined = await screen.findByTestId('joined');
    expect(joined.textContent).toContain('Welcome to \u2068The Millers\u2069');
    expect(screen.getByTestId('check-words').dataset['words']).toBe('october-spell-oxygen');
    expect(screen.queryByTestId('ledger-line')).toBeNull();
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('joined-same'));
    expect((await screen.findByTestId('ledger-line')).textContent).toContain('All photos are safe');
  });

  it('says what to do when the words differ', async () => {
    await openInvited();
    await fireEvent.click(await screen.findByTestId('joined-differ'));
    expect((await screen.findByTestId('joined')).textContent).toMatch(/remove .* now/);
  });

  const CASES: [string, RegExp][] = [
    ['bad_invitation', /incomplete or damaged/],
    ['joining_declined', /words differed/],
    ['invitation_refused', /expired or was already used/],
    ['inviter_unreachable', /is not responding/],
    ['no_quorum', /Too few devices/],
    ['bad_name', /name cannot be used/],
    ['name_taken', /already has this name/],
    ['disk_full', /Joining failed: no room/],
  ];
  for (const [code, words] of CASES) {
    it(`says beside the field what ${code} means`, async () => {
      const backend = await open({ library: false });
      backend.welcome.joinHousehold.mockRejectedValue(new BackendError(code, 'no room', { status: 409 }));
      await join(INVITATION);
      const field = screen.getByLabelText(
        ['bad_name', 'name_taken'].includes(code) ? 'Device name' : 'Invitation',
      );
      await waitFor(() => expect(screen.getByTestId('join-fault').textContent).toMatch(words));
      expect(document.activeElement).toBe(field);
      expect(field.getAttribute('aria-invalid')).toBe('true');
    });
  }

  it('sends no request for an invalid invitation', async () => {
    const backend = await open({ library: false });
    await join('https://example.org');
    expect(backend.welcome.joinHousehold).not.toHaveBeenCalled();
    expect(screen.getByTestId('join-fault').textContent).toContain('starts with kinfolio1');
  });
});

describe('the household', () => {
  it('is opened from the header, too, and left for another page', async () => {
    await open({ devices: 2 });
    await fireEvent.click(await screen.findByTestId('open-household'));
    await screen.findByTestId('household');
    expect(location.hash).toBe('#/household');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('page-photos'));
    expect(screen.queryByTestId('household')).toBeNull();
    expect(await screen.findByTestId('timeline')).toBeTruthy();
  });

  it('marks its data as stale while the backend is unreachable', async () => {
    const backend = await openHousehold({ devices: 3 });
    const state = screen.getByTestId('household-state');
    expect(state.dataset['tone']).toBe('good');
    backend.unreachable = true;
    await app?.connection.check();
    await waitFor(() => expect(state.dataset['tone']).toBe('waiting'));
    expect(state.textContent).toContain('last known state');
    backend.unreachable = false;
    await app?.connection.check();
    await waitFor(() => expect(state.dataset['tone']).toBe('good'));
  });

  it('shows ten devices, this one first', async () => {
    await openHousehold({ devices: 10 });
    const cards = screen.getAllByTestId('device-card');
    expect(cards).toHaveLength(10);
    expect(cards[0]?.dataset['presence']).toBe('here');
    expect(await faults()).toEqual([]);
  });

  it('renames a device in place, and leaves the name alone on Escape', async () => {
    const backend = await openHousehold({ devices: 2 });
    await fireEvent.click(within(card(1)).getByTestId('device-name'));
    const field = screen.getByTestId('device-name-input');
    await fireEvent.input(field, { target: { value: 'Nonsense' } });
    await fireEvent.keyDown(field, { key: 'Escape' });
    expect(backend.changeDevice).not.toHaveBeenCalled();
    onNext(backend.changeDevice, () => backend.setDevice(1, { name: 'Garden laptop' }));
    expect(screen.getByTestId('household')).toBeTruthy();
    await choose(1, 'device-rename');
    const again = await screen.findByTestId('device-name-input');
    await fireEvent.input(again, { target: { value: '  Garden laptop ' } });
    await fireEvent.keyDown(again, { key: 'Enter' });
    await waitFor(() => expect(within(card(1)).getByTestId('device-name').textContent).toContain('Garden'));
    await expectSent(backend.changeDevice, deviceId(1), { name: 'Garden laptop' });
  });

  it('says that a name is too long, and sends it once it was shortened', async () => {
    const backend = await openHousehold({ devices: 2 });
    const changed = backend.changeDevice.mockClear();
    await fireEvent.click(within(card(1)).getByTestId('device-name'));
    const field = screen.getByTestId<HTMLInputElement>('device-name-input');
    expect(field.maxLength).toBeGreaterThanOrEqual(300);
    await fireEvent.input(field, { target: { value: 'x'.repeat(300) } });
    await fireEvent.keyDown(field, { key: 'Enter' });
    await fireEvent.blur(field);
    expect(screen.getByTestId('name-long').textContent).toBe('Use 100 characters at most.');
    expect(changed).not.toHaveBeenCalled();
    await fireEvent.input(field, { target: { value: '🙂'.repeat(100) } });
    expect(screen.queryByTestId('name-long')).toBeNull();
    await fireEvent.keyDown(field, { key: 'Enter' });
    await expectSent(backend.changeDevice, deviceId(1), { name: '🙂'.repeat(100) });
  });

  it('lets a device observe, but not the last voter', async () => {
    const backend = await openHousehold({ devices: 2 });
    onNext(backend.changeDevice, () => backend.setDevice(1, { role: 'observer' }));
    await fireEvent.click(within(card(1)).getByTestId('device-observe'));
    await waitFor(() => expect(card(1).dataset['role']).toBe('observer'));
    expect(within(card(0)).queryByTestId('device-observe')).toBeNull();
    expect(backend.changeDevice).toHaveBeenCalledExactlyOnceWith(deviceId(1), { role: 'observer' });
  });

  it('says that a change waits for other devices', async () => {
    const backend = await openHousehold({ devices: 2 });
    turnOff(backend);
    backend.changeDevice.mockResolvedValue('pending');
    await fireEvent.click(within(card(1)).getByTestId('device-observe'));
    expect((await within(card(1)).findByRole('status')).textContent).toContain('takes effect once');
  });

  it('explains the consequences before removing a device', async () => {
    const backend = await openHousehold({ devices: 3 });
    backend.setDevice(1, { reachable: false, height: CHAIN.height - 5, sole_originals: 37 });
    await waitFor(() => expect(card(1).dataset['presence']).toBe('away'));
    await choose(1, 'device-remove');
    const dialog = await screen.findByTestId('remove-device');
    expect(screen.getByTestId('remove-sole').textContent).toMatch(
      /37 of its originals are on no other device/,
    );
    expect(dialog.textContent).toMatch(/not up to date.*have to invite it.*only on that device/s);
    expect(await faults()).toEqual([]);
    onNext(backend.removeDevice, () => backend.setStatus({ members: [aMember(0), aMember(2)] }));
    await fireEvent.click(screen.getByTestId('remove-device-go'));
    await expectSent(backend.removeDevice, deviceId(1));
    await waitFor(() => expect(screen.getAllByTestId('device-card')).toHaveLength(2));
    await waitFor(() => expect(screen.queryByTestId('remove-device')).toBeNull());
  });

  it('says why a device was not removed', async () => {
    const backend = await openHousehold({ devices: 3 });
    await choose(1, 'device-remove');
    backend.removeDevice.mockRejectedValue(new BackendError('members_change', 'busy', { status: 409 }));
    await fireEvent.click(await screen.findByTestId('remove-device-go'));
    await waitFor(() => expect(screen.getByTestId('remove-device').textContent).toContain('Try again'));
  });

  it('offers nothing to a device that was removed', async () => {
    const backend = await open({ devices: 2 });
    backend.status.standing = 'removed';
    backend.setLine('trouble', ['unsure', 'removed']);
    await app?.connection.check();
    await fireEvent.click(screen.getByTestId('ledger-line'));
    expect((await screen.findByTestId('household-state')).textContent).toContain('was removed');
    expect(screen.queryByTestId('add-device')).toBeNull();
    expect(screen.queryByTestId('device-menu')).toBeNull();
  });
});

/** A button that has stopped moving. */
async function enabled(testid: string): Promise<HTMLElement> {
  const button = await screen.findByTestId<HTMLButtonElement>(testid);
  await waitFor(() => expect(button.disabled).toBe(false));
  return button;
}

describe('an invitation', () => {
  function report(backend: ScriptedBackend, invitation: InvitationEntry): void {
    backend.invitations.mockResolvedValue([invitation]);
    backend.setStatus({});
  }

  function reportJoined(backend: ScriptedBackend, confirm: boolean): void {
    backend.invitations.mockResolvedValue([aNewcomer('joined', { confirm })]);
    backend.setDevice(1, { name: 'Garden laptop' });
  }

  async function invite(): Promise<ScriptedBackend> {
    const backend = await openHousehold({ devices: 1 });
    onNext(backend.invite, () => backend.invitations.mockResolvedValue([anInvitation({ nearby: true })]));
    onNext(backend.letIn, () => reportJoined(backend, true));
    onNext(backend.withdraw, () => backend.invitations.mockResolvedValue([]));
    await fireEvent.click(screen.getByTestId('add-device'));
    await fireEvent.click(await screen.findByTestId('add-computer'));
    await screen.findByTestId('invitation-open');
    return backend;
  }

  it('says what to choose on the other computer, and folds its text away', async () => {
    await invite();
    expect(screen.getByTestId<HTMLTextAreaElement>('invitation-text').value).toMatch(/^kinfolio1/);
    expect(screen.getByTestId('invitation-text').closest('details')?.open).toBe(false);
    expect(screen.getByTestId('invitation-open').textContent).toMatch(/Join a household.*The Millers/s);
    expect(screen.getByTestId('invitation-left').textContent).toMatch(/(10:00|9:5\d) left/);
    expect(await faults()).toEqual([]);
  });

  it('shows who joins, with the check words', async () => {
    const backend = await invite();
    report(backend, aNewcomer('asking'));
    const asking = await screen.findByTestId('invitation-asking');
    expect(asking.textContent).toMatch(/Garden laptop.* wants to join/);
    expect(within(asking).getByTestId('check-words').dataset['words']).toBe('october-spell-oxygen');
    expect(await faults()).toEqual([]);
    expect(backend.letIn).not.toHaveBeenCalled();
    await fireEvent.click(await enabled('invite-same'));
    await expectSent(backend.letIn, anInvitation().id, CHECK_WORDS);
    const joined = await screen.findByTestId('invitation-joined');
    expect(joined.textContent).toMatch(/Garden laptop.* has joined/);
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('invite-done'));
    expect(screen.queryByTestId('add-device-dialog')).toBeNull();
    await waitFor(() => expect(screen.getAllByTestId('device-card')).toHaveLength(2));
  });

  it('of the command line keeps the check words at hand until they were compared', async () => {
    const backend = await openHousehold({ devices: 1 });
    reportJoined(backend, false);
    const words = within(await screen.findByTestId('newcomer'));
    expect(words.getByTestId('check-words').dataset['words']).toBe('october-spell-oxygen');
    expect(await faults()).toEqual([]);
    await fireEvent.click(words.getByTestId('newcomer-same'));
    expect(screen.queryByTestId('newcomer')).toBeNull();
    app?.stop();
    const reloaded = new App(backend);
    app = reloaded;
    reloaded.household.show();
    await waitFor(() => expect(reloaded.household.given).toHaveLength(1));
    expect(reloaded.household.uncompared).toEqual([]);
  });

  it('of the command line leads to the removal of a newcomer whose words differ', async () => {
    const backend = await openHousehold({ devices: 1 });
    reportJoined(backend, false);
    await fireEvent.click(await screen.findByTestId('newcomer-differ'));
    expect((await screen.findByTestId('remove-device')).textContent).toContain('Garden laptop');
  });

  it('rejects a new device whose check words differ', async () => {
    const backend = await invite();
    report(backend, aNewcomer('asking'));
    await fireEvent.click(await enabled('invite-differ'));
    await waitFor(() => expect(screen.queryByTestId('add-device-dialog')).toBeNull());
    expect(screen.getByTestId('notices').textContent).toMatch(/Garden laptop.* was rejected/);
    await expectSent(backend.withdraw, anInvitation().id);
  });

  it('says that a newcomer has gone again, and can be used by another', async () => {
    const backend = await invite();
    report(backend, aNewcomer('asking'));
    await screen.findByTestId('invitation-asking');
    report(backend, anInvitation());
    await screen.findByTestId('invitation-open');
    const dialog = screen.getByTestId('add-device-dialog');
    expect(dialog.textContent).toMatch(/Garden laptop.* stopped waiting/);
    report(backend, aNewcomer('asking', { name: 'Attic tablet' }));
    expect((await screen.findByTestId('invitation-asking')).textContent).toContain('Attic tablet');
  });

  it('says why a newcomer was not let in', async () => {
    const backend = await invite();
    report(backend, aNewcomer('asking'));
    const same = await enabled('invite-same');
    backend.letIn
      .mockReset()
      .mockRejectedValue(new BackendError('nobody_asks', 'nobody waits any more', { status: 409 }));
    await fireEvent.click(same);
    await waitFor(() =>
      expect(screen.getByTestId('add-device-dialog').textContent).toContain('nobody waits any more'),
    );
  });

  it('is reported while another page is open', async () => {
    const backend = await invite();
    await fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    await fireEvent.click(screen.getByTestId('page-albums'));
    report(backend, aNewcomer('asking'));
    const notice = await screen.findByText(/Garden laptop.* wants to join/);
    expect(notice).toBeTruthy();
    // The question stays until it is answered, however many other notices there are.
    for (const number of [1, 2, 3, 4]) app?.notices.notify(`Something else ${number}`);
    expect(screen.getByTestId('notices').textContent).toContain('wants to join');
    await waitFor(() => expect(screen.getByTestId('notices').textContent).not.toContain('else 1'));
    await fireEvent.click(screen.getByTestId('notice-action'));
    expect(await screen.findByTestId('newcomer-in')).toBeTruthy();
    await waitFor(() => expect(screen.getByTestId('notices').textContent).not.toContain('wants to join'));
  });

  it('asks on the page, too, when its dialog was closed too early', async () => {
    const backend = await invite();
    await fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    report(backend, aNewcomer('asking'));
    const asking = within(await screen.findByTestId('newcomer'));
    expect(asking.getByTestId<HTMLButtonElement>('newcomer-in').disabled).toBe(true);
    expect(await faults()).toEqual([]);
    await fireEvent.click(await enabled('newcomer-in'));
    await waitFor(() => expect(screen.queryByTestId('newcomer')).toBeNull());
    await waitFor(() => expect(screen.getAllByTestId('device-card')).toHaveLength(2));
  });

  it('that has expired says so and offers a new one', async () => {
    await invite();
    const later = Date.now() + 11 * 60_000;
    vi.spyOn(Date, 'now').mockReturnValue(later);
    await screen.findByTestId('invitation-expired');
    vi.restoreAllMocks();
    await fireEvent.click(screen.getByTestId('invite-again'));
    expect(await screen.findByTestId('invitation-open')).toBeTruthy();
  });

  it('stays open when its dialog is closed', async () => {
    await invite();
    await fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    const open = await screen.findByTestId('open-invitation');
    await fireEvent.click(within(open).getByRole('button', { name: 'Show' }));
    expect(await screen.findByTestId('invitation-text')).toBeTruthy();
  });

  it('that is open shows after the page was loaded again, and can be withdrawn', async () => {
    const backend = await open({ devices: 2 });
    backend.invitations.mockResolvedValue([anInvitation({ role: 'observer' })]);
    onNext(backend.withdraw, () => backend.invitations.mockResolvedValue([]));
    await fireEvent.click(await screen.findByTestId('ledger-line'));
    const invitation = await screen.findByTestId('open-invitation');
    expect(invitation.textContent).toMatch(/left/);
    expect(within(invitation).queryByRole('button', { name: 'Show' })).toBeNull();
    expect(await faults()).toEqual([]);
    await fireEvent.click(within(invitation).getByTestId('withdraw'));
    await waitFor(() => expect(screen.queryByTestId('open-invitation')).toBeNull());
    await expectSent(backend.withdraw, anInvitation().id);
  });

  it('that could not be made says why', async () => {
    const backend = await openHousehold({ devices: 1 });
    backend.invite.mockRejectedValue(new BackendError('too_many_invitations', 'full', { status: 409 }));
    await fireEvent.click(screen.getByTestId('add-device'));
    await fireEvent.click(await screen.findByTestId('add-computer'));
    await waitFor(() =>
      expect(screen.getByTestId('add-device-dialog').textContent).toContain('too many open invitations'),
    );
  });
});
