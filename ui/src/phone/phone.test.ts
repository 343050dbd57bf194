import { createHash } from 'node:crypto';
import { cleanup, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { OwnSafety, SafePhotos } from '../backend/types';
import { checkTrust } from '../offline/connecting';
import { installWorker, readAsOf, readDeclined, writeAsOf, writeDeclined } from '../offline/registration';
import Phone from './Phone.svelte';
import { Sending } from './sending.svelte';
import TrustGuide from './TrustGuide.svelte';

afterEach(cleanup);

describe('the page for sending', () => {
  const photo = (name: string, content = name) => new File([content], name, { type: 'image/jpeg' });
  const rows = () => screen.getAllByRole('listitem').map((row) => row.textContent.replace(/\s+/g, ' '));

  /** The household knows each file, and has that state for it which is the file's content. */
  async function send(files: File[], safety: OwnSafety, counted = false): Promise<void> {
    const hashOf = (bytes: string | Uint8Array) => createHash('sha256').update(bytes).digest();
    const states = ['safe', 'waiting', 'trashed', 'purged'] as const;
    const stateOf = (id: string) => states.find((state) => hashOf(state).toString('hex') === id) ?? 'unknown';
    vi.stubGlobal('isSecureContext', true);
    vi.spyOn(crypto.subtle, 'digest').mockImplementation(
      async (_, bytes) => new Uint8Array(hashOf(new Uint8Array(bytes as ArrayBuffer))).buffer,
    );
    vi.stubGlobal('fetch', async (path: string, { body }: RequestInit) => {
      if (path === '/api/v1/phone')
        return Response.json({ name: 'Kitchen', household: 'Home', addresses: [] });
      if (!body) return Response.json(safety);
      const { ids } = JSON.parse(body as string) as { ids: string[] };
      if (path.endsWith('known')) return Response.json({ known: ids.map(() => true) });
      const states = ids.map(stateOf);
      const safe = states.map((state) => state === 'safe');
      return Response.json({ safe, states, counted: ids.map(() => counted) } satisfies SafePhotos);
    });
    const sending = new Sending('token', []);
    await sending.open();
    render(Phone, { sending, guides: false });
    void sending.add(files);
    await waitFor(() => expect(sending.isBusy).toBe(false));
    await screen.findByTestId('phone-safety');
  }

  it('says that a photo is in the trash or deleted, and does not wait for it or for refused files', async () => {
    const files = [photo('a.jpg', 'trashed'), photo('b.jpg', 'purged'), photo('empty.jpg', '')];
    const document = new File(['text'], 'letter.pdf', { type: 'application/pdf' });
    await send([...files, document], { safe: 2, waiting: 0, waiting_names: [] });
    expect(rows()).toEqual([
      'a.jpg It is in your household’s trash. Restore it there to keep it.',
      'b.jpg Your household has deleted it for good, and does not take it from a phone again.',
      'empty.jpg Not sent: the file is empty or cannot be read. Choose it again.',
      'letter.pdf Not sent: it is not a photo or video.',
    ]);
    expect(screen.getByTestId('phone-summary').textContent.trim()).toBe(
      '1 is in the trash · 1 was deleted for good · 2 were not sent',
    );
    expect(screen.getByTestId('phone-safety').dataset['waiting']).toBe('0');
  });

  it.each([
    ['safe', false],
    ['waiting', true],
  ])('asks by itself about a photo that is %s: %s', async (state, asks) => {
    await send([photo('a.jpg', state)], { safe: 1, waiting: 0, waiting_names: [] });
    const requests = vi.spyOn(globalThis, 'fetch');
    await vi.advanceTimersByTimeAsync(20_000);
    expect(requests.mock.calls.length > 0).toBe(asks);
  });

  it('notices that it was removed when a person returns to the page', async () => {
    await send([photo('a.jpg', 'safe')], { safe: 1, waiting: 0, waiting_names: [] });
    vi.stubGlobal('fetch', async () => new Response(null, { status: 401 }));
    document.dispatchEvent(new Event('visibilitychange'));
    await waitFor(() => expect(screen.getByTestId('phone').dataset['phase']).toBe('unknown'));
  });

  it.each([
    ['that came another way', false, '61'],
    ['that this phone has sent before', true, '60'],
  ])('counts a photo %s once', async (_, counted, waiting) => {
    const files = [photo('a.jpg', 'waiting'), photo('copy of a.jpg', 'waiting'), photo('b.jpg', 'safe')];
    await send(files, { safe: 0, waiting: 60, waiting_names: ['other.jpg'] }, counted);
    expect(rows()[0]).toBe('a.jpg Already there · not safe yet');
    expect(screen.getByTestId('phone-safety').dataset['waiting']).toBe(waiting);
  });
});

describe('a browser that installs a service worker even after a warning', () => {
  const unregister = vi.fn();

  /** The PC's answers in their order: whether to repeat the request, or null for a request that fails. */
  function answer(...answers: (boolean | null)[]): void {
    let count = 0;
    vi.stubGlobal('fetch', async () => {
      const repeat = answers[count++ % answers.length];
      if (repeat === null) throw new TypeError('NetworkError');
      return Response.json({ repeat });
    });
  }

  function stubBrowser(more: object = {}): void {
    const registration = { active: { postMessage: vi.fn() }, update: async () => undefined, unregister };
    const serviceWorker = { register: async () => registration, getRegistration: async () => registration };
    vi.stubGlobal('navigator', { serviceWorker, userAgent: 'Firefox/140.0', ...more });
    vi.stubGlobal('caches', { keys: async () => [] });
  }

  beforeEach(() => {
    unregister.mockClear();
    stubBrowser();
    writeAsOf(1000);
  });

  it('keeps no copy until it accepts a new certificate of the household', async () => {
    writeDeclined(true);
    answer(true, null);
    expect(await checkTrust()).toBe(false);
    expect([readAsOf(), unregister.mock.calls.length, readDeclined()]).toEqual([null, 1, false]);
    expect(await installWorker()).toBe(false);

    render(TrustGuide);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(screen.getByTestId('trust-guide').dataset['trusted']).toBe('false');
    answer(true, true, false);
    await vi.advanceTimersByTimeAsync(2000);
    await screen.findByRole('heading', { name: 'This phone trusts your computers' });
    expect(await installWorker()).toBe(true);
  });

  it('keeps no copy if the PC has just sent the page, and no other request gets through', async () => {
    history.replaceState(null, '', '/?connect');
    answer(null);
    expect([await checkTrust(), readAsOf()]).toEqual([false, null]);
  });

  it.each([
    ['no PC answers', [null], null],
    ['the PC goes during the check', [true, null, null], null],
    ['one request is lost', [true, null, true, false], true],
  ])('keeps its copy if %s', async (_, answers, result) => {
    answer(...answers);
    expect(await checkTrust()).toBe(result);
    expect([readAsOf(), unregister.mock.calls.length]).toEqual([1000, 0]);
  });

  it.each([
    [false, 'Last step: add Kinfolio to the home screen'],
    [true, 'This phone trusts your computers'],
  ])('is done on an iPhone only on the home screen: %s', async (standalone, name) => {
    stubBrowser({ userAgent: 'iPhone', maxTouchPoints: 5, standalone });
    answer(false);
    render(TrustGuide);
    expect(screen.getAllByRole('listitem')[3]?.textContent).toContain('Add to Home Screen');
    await screen.findByRole('heading', { name });
  });
});
