import { afterEach, describe, expect, it, vi } from 'vitest';
import { BackendError } from './backend';
import { HttpClient } from './http';

describe('an original over HTTP', () => {
  afterEach(() => vi.unstubAllGlobals());

  const bytes = (...values: number[]) => new Uint8Array(values);

  /** Responds with these chunks. An error among them interrupts the response. */
  function answer(pieces: (Uint8Array | Error)[], headers: Record<string, string> = {}) {
    const left = [...pieces];
    const body = new ReadableStream({
      pull(controller) {
        const piece = left.shift();
        if (!piece) controller.close();
        else if (ArrayBuffer.isView(piece)) controller.enqueue(piece);
        else controller.error(piece);
      },
    });
    vi.stubGlobal('fetch', () => Promise.resolve(new Response(body, { headers })));
  }

  async function fetched() {
    const shares: number[] = [];
    const { signal } = new AbortController();
    const blob = await new HttpClient().original('ab', signal, (share) => shares.push(share));
    return { shares, size: blob.size, type: blob.type };
  }

  it('is streamed with progress and MIME type', async () => {
    answer([bytes(1, 2, 3), bytes(4)], { 'content-length': '4', 'content-type': 'image/jpeg' });
    expect(await fetched()).toEqual({ shares: [0.75, 1], size: 4, type: 'image/jpeg' });
  });

  it('reports no progress if its size is unknown', async () => {
    answer([bytes(1), bytes(2)]);
    expect(await fetched()).toMatchObject({ shares: [], size: 2 });
  });

  it('fails if it is interrupted or truncated', async () => {
    answer([bytes(1), new TypeError('network error')], { 'content-length': '4' });
    await expect(fetched()).rejects.toMatchObject({ code: 'broken_off' });
    answer([bytes(1)], { 'content-length': '4' });
    await expect(fetched()).rejects.toMatchObject({ code: 'broken_off' });
  });

  it('fails with the error code if it is unreachable', async () => {
    const problem = { code: 'original_unreachable', detail: 'It is on no device within reach.' };
    vi.stubGlobal('fetch', () => Promise.resolve(new Response(JSON.stringify(problem), { status: 503 })));
    await expect(fetched()).rejects.toEqual(
      new BackendError('original_unreachable', 'It is on no device within reach.', { status: 503 }),
    );
  });

  it('distinguishes cancellation from failure', async () => {
    answer([bytes(1), new DOMException('given up', 'AbortError')]);
    await expect(fetched()).rejects.toMatchObject({ name: 'AbortError' });
  });
});

describe('an unanswered request', () => {
  afterEach(() => vi.unstubAllGlobals());

  const call = () => new HttpClient().ledger();

  it('gets our own message for both network and gateway errors', async () => {
    const told = { code: 'unreachable', message: 'Kinfolio is not responding' };
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
    await expect(call()).rejects.toMatchObject(told);
    vi.stubGlobal('fetch', () => Promise.resolve(new Response('<html>', { status: 502 })));
    await expect(call()).rejects.toMatchObject(told);
  });
});
