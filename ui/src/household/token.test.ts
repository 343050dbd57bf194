import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi, type Mock } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { HttpClient } from '../backend/http';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aNewcomer, anInvitation, CHECK_WORDS } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';

const TOKEN = '0123456789abcdef';

let app: App | undefined;

async function openHousehold(): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, desktop: false });
  const { disks, folder, prepare } = backend.backup;
  for (const request of [
    backend.invite,
    backend.letIn,
    backend.changeHouseholdSettings,
    disks,
    folder,
    prepare,
  ])
    requireToken(request);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household-settings');
  return backend;
}

/** Makes a request fail unless its last argument is the token. */
function requireToken(request: Mock): void {
  const answer = request.getMockImplementation();
  request.mockImplementation(async (...args) => {
    if (args.at(-1) === TOKEN) return answer?.(...args);
    throw new BackendError(args.at(-1) === undefined ? 'token_needed_again' : 'unauthorized', 'Refused.');
  });
}

async function give(token: string): Promise<void> {
  await fireEvent.input(await screen.findByLabelText('Access code'), { target: { value: token } });
  await fireEvent.click(screen.getByTestId('token-go'));
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('a browser that is signed in', () => {
  it('gives the token once to invite a device and to let it in', async () => {
    const backend = await openHousehold();
    await fireEvent.click(await screen.findByTestId('add-device'));
    await fireEvent.click(await screen.findByTestId('add-computer'));
    await give('something else');
    expect((await screen.findByTestId('token-fault')).textContent).toContain('access code is wrong');
    expect(app?.connection.phase).toBe('ready');
    expect(await faults()).toEqual([]);
    onNext(backend.invite, () => backend.invitations.mockResolvedValue([anInvitation()]));
    await give(TOKEN);
    await screen.findByTestId('invitation-text');
    expect(screen.queryByTestId('token-dialog')).toBeNull();

    backend.invitations.mockResolvedValue([aNewcomer('asking')]);
    backend.emitStale('/api/v1/invitations');
    const same = await screen.findByTestId<HTMLButtonElement>('invite-same');
    await waitFor(() => expect(same.disabled).toBe(false));
    await fireEvent.click(same);
    await expectSent(backend.letIn, anInvitation().id, CHECK_WORDS, TOKEN);
    backend.invitations.mockResolvedValue([aNewcomer('joined')]);
    backend.emitStale('/api/v1/invitations');
    await screen.findByTestId('invitation-joined');
    expect(JSON.stringify({ ...localStorage, ...sessionStorage })).not.toContain(TOKEN);
  });

  it('changes nothing without it, and says so', async () => {
    const backend = await openHousehold();
    await fireEvent.click(screen.getByTestId('change-bucket'));
    await fireEvent.click(within(await screen.findByTestId('token-dialog')).getByText('Cancel'));
    const address = await screen.findByLabelText('Backup folder');
    await fireEvent.input(address, { target: { value: 'file:///backup' } });
    await fireEvent.click(screen.getByRole('checkbox', { name: /saved the recovery key/ }));
    await fireEvent.click(screen.getByTestId('bucket-save'));
    await screen.findByTestId('token-dialog');
    await fireEvent.click(within(screen.getByTestId('token-dialog')).getByText('Cancel'));
    const fault = await screen.findByTestId('bucket-fault');
    expect(fault.textContent).toContain('You didn’t enter the access code');
    expect(backend.changeHouseholdSettings).not.toHaveBeenCalled();
    await fireEvent.click(screen.getByTestId('bucket-save'));
    await give(TOKEN);
    await expectSent(
      backend.changeHouseholdSettings,
      expect.objectContaining({ bucket: 'file:///backup' }),
      TOKEN,
    );
  });

  it('sends the token beside its cookie', async () => {
    const asked = vi.fn<typeof fetch>(() => Promise.resolve(new Response('{}')));
    vi.stubGlobal('fetch', asked);
    await new HttpClient().letIn('ab', 'a-b-c', TOKEN);
    vi.unstubAllGlobals();
    const request = asked.mock.calls[0]?.[0] as Request;
    expect(request.url).toBe(`${location.origin}/api/v1/invitations/ab/let-in`);
    expect(request.credentials).toBe('same-origin');
    expect(request.headers.get('content-type')).toBe('application/json');
    expect(request.headers.get('authorization')).toBe(`Bearer ${TOKEN}`);
  });
});
