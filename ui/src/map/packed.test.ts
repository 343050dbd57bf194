import { describe, expect, it } from 'vitest';
import { pack, unpack, type Atlas } from './packed';
import { shapeOf } from './shapes';

const ATLAS: Atlas = {
  land: [shapeOf([0, 0, 1, 0, 1, 1, 0, 1]), shapeOf([0.25, 0.5, 0.2501, 0.4999, 0.3, 0.6])],
  borders: [shapeOf([0.7, 0.1, 0.1, 0.9])],
  lakes: [shapeOf([0.2, 0.2, 0.3, 0.2, 0.3, 0.3])],
  rivers: [shapeOf([0.4, 0.1, 0.5, 0.3])],
  labels: [{ code: '276', name: 'Ünïty “Land” 🗺', at: { x: 0.5, y: 0.25 }, width: 0.1, area: 0.01 }],
};

describe('the packed world', () => {
  it('survives a round trip to within two metres', async () => {
    const read = await unpack(pack(ATLAS), () => undefined);
    expect(read.labels).toEqual(ATLAS.labels);
    for (const kind of ['land', 'borders', 'lakes', 'rivers'] as const) {
      expect(read[kind].length).toBe(ATLAS[kind].length);
      read[kind].forEach((shape, index) => {
        const before = ATLAS[kind][index];
        expect(shape.points.length).toBe(before?.points.length);
        shape.points.forEach((value, at) => expect(value).toBeCloseTo(before?.points[at] ?? NaN, 7));
        expect(shape.right).toBeCloseTo(before?.right ?? NaN, 7);
      });
    }
  });

  it('is read incrementally', async () => {
    let pauses = 0;
    const read = await unpack(pack(ATLAS), () => {
      pauses += 1;
      return Promise.resolve();
    });
    expect(pauses).toBe(5);
    expect(read.land).toHaveLength(2);
  });

  it('can be read at any buffer offset', async () => {
    const packed = pack(ATLAS);
    const within = new Uint8Array(packed.length + 7);
    within.set(packed, 7);
    expect((await unpack(within.subarray(7), () => undefined)).borders).toHaveLength(1);
  });
});
