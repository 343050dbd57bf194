import { waitFor } from '@testing-library/svelte';
import { describe, expect, it, vi } from 'vitest';
import { Base } from './base.svelte';

const asked = vi.hoisted(() => ({
  details: [] as string[],
  failing: [] as string[],
  towns: 0,
  /** Resolves when the requested shapes are available. */
  ready: Promise.resolve(),
}));

vi.mock('./atlas', () => ({
  atlas: (detail: string) => {
    asked.details.push(detail);
    if (asked.failing.includes(detail)) return Promise.reject(new Error('HTTP 404'));
    return asked.ready.then(() => ({ land: [], borders: [], labels: [{ name: detail }] }));
  },
  gazetteer: () => {
    asked.towns += 1;
    if (asked.failing.includes('towns')) return Promise.reject(new Error('HTTP 404'));
    return Promise.resolve({ all: 'towns' });
  },
  townSearch: ({ all }: { all: string }) => Promise.resolve(`names of ${all}`),
}));

const names = (base: Base, zoom: number) => base.at(zoom)?.labels.map(({ name }) => name);

describe('the base map', () => {
  it('is fetched once, with fine shapes only at high zoom', async () => {
    asked.details = [];
    const base = new Base();
    expect(base.at(2)).toBeNull();
    await base.need(2);
    await base.need(3);
    expect(asked.details).toEqual(['coarse']);
    expect(names(base, 9)).toEqual(['coarse']);
    await base.need(9);
    expect(asked.details).toEqual(['coarse', 'fine']);
    expect(names(base, 9)).toEqual(['fine']);
    expect(names(base, 2)).toEqual(['coarse']);
  });

  it('keeps both levels of detail if their requests overlap', async () => {
    asked.details = [];
    const base = new Base();
    let go = () => {};
    asked.ready = new Promise((done) => (go = done));
    const looks = [base.need(2)];
    await waitFor(() => expect(asked.details).toEqual(['coarse']));
    looks.push(base.need(9));
    await waitFor(() => expect(asked.details).toEqual(['coarse', 'fine']));
    go();
    await Promise.all(looks);
    expect(names(base, 2)).toEqual(['coarse']);
    expect(names(base, 9)).toEqual(['fine']);
  });

  it('falls back to coarse shapes if the fine ones fail to load', async () => {
    asked.failing = ['fine'];
    const base = new Base();
    await base.need(9);
    expect(base.fault).toBeNull();
    expect(names(base, 9)).toEqual(['coarse']);
    asked.failing = [];
    await base.need(9);
    expect(names(base, 9)).toEqual(['fine']);
  });

  it('loads towns once, for high zoom or a search', async () => {
    asked.towns = 0;
    const base = new Base();
    await base.need(2);
    expect(asked.towns).toBe(0);
    await base.need(6);
    expect(await base.townSearch()).toBe('names of towns');
    expect(base.gazetteer).toEqual({ all: 'towns' });
    expect(asked.towns).toBe(1);
  });

  it('works if towns fail to load, and retries for the next search', async () => {
    asked.failing = ['towns'];
    const base = new Base();
    await base.need(6);
    await expect(base.townSearch()).rejects.toThrow('HTTP 404');
    expect(base.fault).toBeNull();
    expect(names(base, 2)).toEqual(['coarse']);
    asked.failing = [];
    expect(await base.townSearch()).toBe('names of towns');
  });

  it('says why it cannot be drawn, and asks again only when told to', async () => {
    asked.failing = ['coarse'];
    asked.details = [];
    const base = new Base();
    await base.need(2);
    await base.need(3);
    expect(base.fault).toBe('HTTP 404');
    expect(asked.details).toEqual(['coarse']);
    asked.failing = [];
    await base.retry(2);
    expect(base.fault).toBeNull();
    expect(names(base, 2)).toEqual(['coarse']);
  });
});
