import { describe, expect, it } from 'vitest';
import { BackendError } from '../backend/backend';
import { scriptedBackend } from '../testing/backend';
import { toWorld } from './projection';
import { StreetTiles } from './street-tiles.svelte';

const VIEW = { ...toWorld([53.583, 9.7]), zoom: 14.6, width: 1200, height: 800 };
const AGREED = {
  agreed: true,
  address: 'https://tiles.example/planet',
  attribution: '',
  max_zoom: 14,
  cached_bytes: 0,
};

async function open(agreed: boolean, bbox?: number[]) {
  const backend = scriptedBackend();
  backend.streets.server.mockResolvedValue({ ...AGREED, agreed });
  backend.streets.list.mockResolvedValue(
    bbox ? [{ name: 'town.pmtiles', size: 1, bbox, zooms: [0, 13] }] : [],
  );
  const tiles = new StreetTiles(backend);
  await tiles.open();
  const { servedTile, tile } = backend.streets;
  /** Asks again after each answer, as the map does. Returns the tiles that the server was asked for so far. */
  async function look(view = VIEW, rests = true) {
    const results = () =>
      [...servedTile.mock.results, ...tile.mock.results].map(({ value }): unknown => value);
    for (let before = -1; before < results().length;) {
      before = results().length;
      tiles.need(view, rests);
      await Promise.allSettled(results());
    }
    return servedTile.mock.calls.map((address) => address.join('/'));
  }
  return { backend, tiles, look };
}

describe('the map server', () => {
  it('is asked only after agreeing, and only for a view that rests', async () => {
    const { backend, tiles, look } = await open(false);
    expect(await look()).toEqual([]);
    expect(tiles.needsAgreement(VIEW)).toBe(true);
    backend.streets.changeServer.mockResolvedValue(AGREED);
    await tiles.agree();
    expect(await look(VIEW, false)).toEqual([]);
    expect((await look())[0]).toBe(`14/${Math.floor(VIEW.x * 2 ** 14)}/${Math.floor(VIEW.y * 2 ** 14)}`);
  });

  it('is not asked for what a file has', async () => {
    const { backend, look } = await open(true, [53, 9, 54, 10]);
    expect(await look()).toEqual([]);
    expect(backend.streets.tile).toHaveBeenCalled();
    expect(await look({ ...VIEW, ...toWorld([48, 11]) })).not.toEqual([]);
  });

  it('is asked once for each tile while it fails, and again on request', async () => {
    const { backend, tiles, look } = await open(true);
    backend.streets.servedTile.mockRejectedValue(new BackendError('street_server_unreachable', 'no answer'));
    const asked = await look();
    expect(new Set(asked).size).toBe(asked.length);
    expect(await look()).toEqual(asked);
    expect(tiles.faultIn(VIEW)).toContain('does not answer');
    backend.streets.servedTile.mockResolvedValue(null);
    tiles.retry();
    expect(await look()).toHaveLength(2 * asked.length);
    expect(tiles.faultIn(VIEW)).toBeNull();
    expect(tiles.isBlank(VIEW)).toBe(true);
  });

  it('is blamed for a tile that cannot be read', async () => {
    const { backend, tiles, look } = await open(true);
    backend.streets.servedTile.mockResolvedValue(new Uint8Array([255, 255, 255]).buffer);
    await look();
    expect(tiles.faultIn(VIEW)).toContain('damaged map');
  });

  it('is offered again after somebody else has switched it off', async () => {
    const { backend, tiles, look } = await open(true);
    backend.streets.servedTile.mockRejectedValue(new BackendError('streets_not_agreed', 'off'));
    expect(await look()).toHaveLength(3);
    expect(tiles.needsAgreement(VIEW)).toBe(true);
  });
});
