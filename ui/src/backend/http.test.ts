import { afterEach, describe, expect, it, vi } from 'vitest';
import { BackendError } from './backend';
import { openQuestion } from './consent.svelte';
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

describe('an edit', () => {
  afterEach(() => vi.unstubAllGlobals());

  /** A library in which every album has a link. Returns the parameter `share` of each request. */
  function withLinks(): (string | null)[] {
    const sent: (string | null)[] = [];
    vi.stubGlobal('fetch', async ({ url }: Request) => {
      sent.push(new URL(url).searchParams.get('share'));
      if (sent.at(-1) !== 'ask') return Response.json({});
      return Response.json({ code: 'shown_through_link', detail: 'Lake has a link' }, { status: 409 });
    });
    return sent;
  }

  it.each([
    ['share', ['ask', 'yes'], undefined],
    ['add', ['ask', null], undefined],
    ['cancel', ['ask'], 'share_declined'],
  ] as const)(
    'that puts photos into a shared album asks, and is told to %s',
    async (answer, shares, code) => {
      const sent = withLinks();
      const adding = new HttpClient().editMany({ ids: ['ab'] }, { add_albums: ['Lake'] });
      await vi.waitUntil(openQuestion);
      openQuestion()?.answer(answer);
      expect((await adding.catch((error: unknown) => error)) as object).toMatchObject(code ? { code } : {});
      expect(sent).toEqual(shares);
    },
  );

  it('shares nothing else, except a caption for visitors', async () => {
    const sent = withLinks();
    const client = new HttpClient();
    await client.edit('ab', { caption: 'Only for us' });
    await client.undo();
    await client.shareCaption('ab', 'For all');
    expect(sent).toEqual([null, null, 'yes']);
  });
});
