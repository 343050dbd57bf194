import { describe, expect, it, vi } from 'vitest';
import { RequestCache } from './request-cache.svelte';

describe('cached answers', () => {
  it('are stale if something changed during the request', async () => {
    const way: ((value: string) => void)[] = [];
    const asked = new RequestCache(
      () => new Promise<string>((done) => way.push(done)),
      (error) => {
        throw error;
      },
    );
    for (const change of [() => asked.touch('a'), () => asked.touchWhere(() => false)]) {
      asked.want('a');
      change();
      way.pop()?.('before');
      await vi.runAllTimersAsync();
      expect(asked.at('a')).toEqual({ value: 'before', stale: true });
    }
    asked.want('a');
    way.pop()?.('after');
    await vi.runAllTimersAsync();
    expect(asked.at('a')).toEqual({ value: 'after', stale: false });
  });
});
