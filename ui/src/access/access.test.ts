import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { expectSent, onNext } from '../testing/requests';
import { signInByAddress } from './sign-in-code';

let app: App | undefined;

async function openSettings(backend: ScriptedBackend): Promise<void> {
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show({ name: 'settings' });
  await screen.findByTestId('settings-access');
}

const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));
const type = async (testid: string, value: string) =>
  fireEvent.input(await screen.findByTestId(testid), { target: { value } });

afterEach(() => {
  app?.stop();
  cleanup();
  history.replaceState(null, '', '/');
});

describe('the access settings', () => {
  it('show a new token once, and say that only this PC accepts it', async () => {
    const backend = scriptedBackend({ photos: 0 });
    const token = {
      name: 'Frame',
      scope: 'read',
      created_at: '2026-01-01T00:00:00Z',
      expired: false,
      state: 'pending',
    } as const;
    backend.access.createToken.mockResolvedValue({ ...token, token: 'kf_2e' });
    onNext(backend.access.createToken, () => backend.access.tokens.mockResolvedValue([token]));
    onNext(backend.access.revokeToken, () => backend.access.tokens.mockResolvedValue([]));
    await openSettings(backend);
    await click('new-token');
    await type('token-name', 'Frame');
    await click('new-token-go');
    expect((await screen.findByTestId<HTMLTextAreaElement>('secret-text')).value).toMatch(/^kf_/);
    expect(screen.getByTestId('secret-dialog').textContent).toContain('Only this PC accepts');
    await click('secret-done');
    await expectSent(backend.access.createToken, expect.objectContaining({ name: 'Frame', scope: 'read' }));
    await click('revoke-token');
    await click('revoke-go');
    await expectSent(backend.access.revokeToken, 'Frame');
    await waitFor(() => expect(screen.queryByTestId('revoke-token')).toBeNull());
  });

  it('say that a PC which needs an update still accepts a revoked token', async () => {
    const backend = scriptedBackend({ photos: 0, devices: 2 });
    backend.setDevice(1, { outdated: true });
    backend.access.tokens.mockResolvedValue([
      {
        name: 'Frame',
        scope: 'read',
        created_at: '2026-01-01T00:00:00Z',
        expired: false,
        state: 'committed',
      },
    ]);
    await openSettings(backend);
    await click('revoke-token');
    const question = within(await screen.findByRole('dialog'));
    expect(question.getByTestId('older-devices').textContent).toContain('still allows access');
  });

  it('take a password only if it was typed twice', async () => {
    const backend = scriptedBackend({ photos: 0 });
    await openSettings(backend);
    await click('set-password');
    await type('password-new', 'long enough');
    await type('password-repeated', 'long enougH');
    expect(screen.getByTestId<HTMLButtonElement>('password-go').disabled).toBe(true);
    await type('password-repeated', 'long enough');
    backend.access.session.mockResolvedValue({
      scope: 'admin',
      signed_in: true,
      has_password: true,
      may: [],
    });
    await click('password-go');
    await screen.findByTestId('remove-password');
    await expectSent(backend.access.setPassword, 'long enough');
  });

  it('offer non-admins only sign-in and sign-out', async () => {
    const backend = scriptedBackend({ photos: 0, desktop: false });
    backend.access.session.mockResolvedValue({
      scope: 'edit',
      signed_in: true,
      has_password: false,
      may: ['POST /api/v1/session/codes'],
    });
    const expires_at = new Date(Date.now() + 300_000).toISOString();
    backend.access.signInCode.mockResolvedValue({
      code: 'c0de',
      expires_at,
      url: '/#sign-in=c0de',
      qr: '<svg/>',
    });
    await openSettings(backend);
    expect(screen.queryByTestId('set-password') ?? screen.queryByTestId('settings-tokens')).toBeNull();
    await click('sign-in-code');
    expect((await screen.findByTestId<HTMLTextAreaElement>('secret-text')).value).toContain('#sign-in=');
  });
});

it('a sign-in code is taken out of the address', async () => {
  const backend = scriptedBackend({ photos: 0, desktop: false });
  history.replaceState(null, '', '/#sign-in=c0de');
  expect(await signInByAddress(backend)).toBeNull();
  await expectSent(backend.access.signIn, { code: 'c0de' });
  expect(location.hash).toBe('');
});

it('a family phone asks before an undo, notices a computer that sleeps, and offers each other one once', async () => {
  const backend = scriptedBackend({ photos: 0, desktop: false });
  backend.access.session.mockResolvedValue({
    scope: 'family',
    signed_in: false,
    has_password: false,
    may: [],
  });
  const addresses = [
    { url: 'https://kinfolio-2e2e2e.local:8789' },
    { url: location.origin, device: 'Desk' },
    { url: 'https://192.168.1.6:8789', device: 'Laptop' },
    { url: 'https://172.17.0.1:8789', device: 'Laptop' },
  ];
  const about = { name: 'Kitchen', household: 'Home', addresses, family_token: 'kf_2e' };
  backend.arrivals.thisPhone.mockResolvedValue(about);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findByTestId('phone-add');

  await app.editing.takeBack();
  expect(app.notices.list[0]?.text).toContain('even if somebody else made it');
  expect(backend.undo).not.toHaveBeenCalled();

  // A computer that sends events is not asked whether it is there.
  backend.arrivals.thisPhone.mockClear();
  for (let beat = 0; beat < 6; beat += 1) {
    backend.emit({ type: 'alive' });
    await vi.advanceTimersByTimeAsync(10_000);
  }
  backend.emit({ type: 'alive' });
  expect(backend.arrivals.thisPhone).not.toHaveBeenCalled();

  // Only the request with a time limit fails.
  backend.arrivals.thisPhone.mockRejectedValueOnce(new BackendError('unreachable', ''));
  backend.ledger.mockReturnValueOnce(new Promise(() => {}));
  await vi.advanceTimersByTimeAsync(15_000);
  expect(screen.getByTestId('phone-other').textContent).toContain('Laptop');
  await vi.advanceTimersByTimeAsync(15_000);
  await waitFor(() => expect(screen.queryByTestId('offline-banner')).toBeNull());
});
