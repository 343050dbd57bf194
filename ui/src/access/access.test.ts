import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app.svelte';
import { MemoryBackend } from '../backend/memory';
import { Root } from '../test-app';
import { signInByAddress } from './sign-in-code';

let app: App | undefined;

async function openSettings(backend: MemoryBackend): Promise<void> {
  app = new App(backend);
  render(Root, { app });
  await app.check();
  app.show({ name: 'settings' });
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

describe('the settings about access', () => {
  it('show a new token once, and say that only this PC accepts it', async () => {
    const backend = new MemoryBackend({ photos: 0 });
    backend.access.state = 'pending';
    await openSettings(backend);
    await click('new-token');
    await type('token-name', 'Frame');
    await click('new-token-go');
    expect((await screen.findByTestId<HTMLTextAreaElement>('secret-text')).value).toMatch(/^kf_/);
    expect(screen.getByTestId('secret-dialog').textContent).toContain('Only this PC accepts');
    await click('secret-done');
    expect(await backend.access.tokens()).toMatchObject([{ name: 'Frame', scope: 'read' }]);
    await click('revoke-token');
    await click('revoke-go');
    await waitFor(() => expect(screen.queryByTestId('revoke-token')).toBeNull());
  });

  it('take a password only if it was typed twice', async () => {
    const backend = new MemoryBackend({ photos: 0 });
    await openSettings(backend);
    await click('set-password');
    await type('password-new', 'long enough');
    await type('password-repeated', 'long enougH');
    expect(screen.getByTestId<HTMLButtonElement>('password-go').disabled).toBe(true);
    await type('password-repeated', 'long enough');
    await click('password-go');
    await screen.findByTestId('remove-password');
    expect(backend.access.password).toBe('long enough');
  });

  it('offer others than admins only to sign in and out', async () => {
    const backend = new MemoryBackend({ photos: 0, desktop: false });
    backend.access.scope = 'edit';
    await openSettings(backend);
    expect(screen.queryByTestId('set-password') ?? screen.queryByTestId('settings-tokens')).toBeNull();
    await click('sign-in-code');
    expect((await screen.findByTestId<HTMLTextAreaElement>('secret-text')).value).toContain('#sign-in=');
  });
});

it('a sign-in code is taken out of the address', async () => {
  const backend = new MemoryBackend({ photos: 0, desktop: false });
  history.replaceState(null, '', '/#sign-in=c0de');
  expect(await signInByAddress(backend)).toBeNull();
  expect([backend.access.credentials, location.hash]).toEqual([{ code: 'c0de' }, '']);
});
