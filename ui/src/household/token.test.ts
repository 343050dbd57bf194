import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import axe from 'axe-core';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app.svelte';
import { HttpClient } from '../backend/http';
import { MemoryBackend } from '../backend/memory';
import { Root } from '../test-app';

const TOKEN = '0123456789abcdef';

let app: App | undefined;

async function openHousehold(): Promise<MemoryBackend> {
  const backend = new MemoryBackend({ photos: 12, desktop: false });
  backend.tokenAgain = TOKEN;
  app = new App(backend);
  render(Root, { app });
  await app.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household-settings');
  return backend;
}

async function give(token: string): Promise<void> {
  await fireEvent.input(await screen.findByLabelText('Access code'), { target: { value: token } });
  await fireEvent.click(screen.getByTestId('token-go'));
}

afterEach(() => {
  localStorage.clear();
  app?.stop();
  cleanup();
});

describe('a browser that is signed in', () => {
  it('gives the token again to invite a device and to let it in', async () => {
    const backend = await openHousehold();
    await fireEvent.click(screen.getByTestId('add-device'));
    await fireEvent.click(await screen.findByTestId('invite'));
    await give('something else');
    expect((await screen.findByTestId('token-fault')).textContent).toContain('access code is wrong');
    expect(app?.phase).toBe('ready');
    const { violations } = await axe.run(document.body, { rules: { 'color-contrast': { enabled: false } } });
    expect(violations.map(({ id }) => id)).toEqual([]);
    await give(TOKEN);
    await screen.findByTestId('invitation-text');
    expect(screen.queryByTestId('token-dialog')).toBeNull();

    backend.others.arrive('Laptop', 'asking');
    await fireEvent.click(await screen.findByTestId('invite-same'));
    await give(TOKEN);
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
    expect((await backend.householdSettings()).bucket).toBeNull();
    await fireEvent.click(screen.getByTestId('bucket-save'));
    await give(TOKEN);
    await waitFor(async () => expect((await backend.householdSettings()).bucket).toBe('file:///backup'));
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
