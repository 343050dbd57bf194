/**
 * The file format of the map data, small and fast to read. Pure. It starts with the length (four bytes) of a JSON with
 * names and the number of points of each shape. Then come the points as differences on a grid of 2²⁴ by 2²⁴ (two
 * metres), as zigzag varints.
 */
import type { Label } from './labels';
// The file extension is needed to run without a bundler.
import { shapeOf, type Shape } from './shapes.ts';

/** Shapes at one level of detail. */
export interface Atlas {
  land: readonly Shape[];
  borders: readonly Shape[];
  lakes: readonly Shape[];
  rivers: readonly Shape[];
  /** Sorted by size, largest country first. */
  labels: readonly Label[];
}

interface Head {
  land: number[];
  borders: number[];
  lakes: number[];
  rivers: number[];
  labels: Label[];
}

const GRID = 2 ** 24;

export function pack({ land, borders, lakes, rivers, labels }: Atlas): Uint8Array {
  const counts = (shapes: readonly Shape[]) => shapes.map(({ points }) => points.length / 2);
  const head: Head = {
    land: counts(land),
    borders: counts(borders),
    lakes: counts(lakes),
    rivers: counts(rivers),
    labels: [...labels],
  };
  const text = new TextEncoder().encode(JSON.stringify(head));
  const bytes: number[] = [];
  for (const { points } of [...land, ...borders, ...lakes, ...rivers]) {
    let [x, y] = [0, 0];
    for (let i = 0; i < points.length; i += 2) {
      const [nextX, nextY] = [
        Math.round((points[i] as number) * GRID),
        Math.round((points[i + 1] as number) * GRID),
      ];
      write(bytes, nextX - x);
      write(bytes, nextY - y);
      [x, y] = [nextX, nextY];
    }
  }
  const packed = new Uint8Array(4 + text.length + bytes.length);
  new DataView(packed.buffer).setUint32(0, text.length);
  packed.set(text, 4);
  packed.set(bytes, 4 + text.length);
  return packed;
}

/** Reads the map data. Awaits `pause` after each shape, so that the page stays responsive. */
export async function unpack(packed: Uint8Array, pause: () => Promise<void> | void): Promise<Atlas> {
  const length = new DataView(packed.buffer, packed.byteOffset).getUint32(0);
  const head = JSON.parse(new TextDecoder().decode(packed.subarray(4, 4 + length))) as Head;
  const reader = new Reader(packed, 4 + length);
  const read = async (counts: readonly number[]) => {
    const shapes: Shape[] = [];
    for (const count of counts) {
      shapes.push(reader.shape(count));
      const wait = pause();
      if (wait) await wait;
    }
    return shapes;
  };
  return {
    land: await read(head.land),
    borders: await read(head.borders),
    lakes: await read(head.lakes),
    rivers: await read(head.rivers),
    labels: head.labels,
  };
}

class Reader {
  private readonly bytes: Uint8Array;
  private at: number;

  constructor(bytes: Uint8Array, at: number) {
    this.bytes = bytes;
    this.at = at;
  }

  shape(count: number): Shape {
    const points = new Float64Array(count * 2);
    let [x, y] = [0, 0];
    for (let i = 0; i < points.length; i += 2) {
      x += this.number();
      y += this.number();
      points[i] = x / GRID;
      points[i + 1] = y / GRID;
    }
    return shapeOf(points);
  }

  private number(): number {
    let value = 0;
    let shift = 0;
    let byte: number;
    do {
      byte = this.bytes[this.at++] ?? 0;
      value |= (byte & 0x7f) << shift;
      shift += 7;
    } while (byte >= 0x80);
    return (value >>> 1) ^ -(value & 1);
  }
}

function write(bytes: number[], value: number): void {
  let rest = ((value << 1) ^ (value >> 31)) >>> 0;
  while (rest >= 0x80) {
    bytes.push((rest & 0x7f) | 0x80);
    rest >>>= 7;
  }
  bytes.push(rest);
}
