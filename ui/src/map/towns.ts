/**
 * The file format of the towns, sorted by importance. Pure. It starts with the length (four bytes) of a JSON with
 * countries and German names. Then come columns with the position, the first zoom for a label and the country of each
 * town. The rest is a line of names per town, separated by tabs.
 */
import type { Point } from './projection';

export interface Town {
  name: string;
  /** Other names in Latin letters. */
  others: readonly string[];
  /** Empty if it is unknown or the same. */
  german: string;
  /** The ISO 3166-1 code with two letters. */
  country: string;
  at: Point;
  /** The first zoom with enough space for its label. 0 if there is none. */
  from: number;
}

interface Head {
  count: number;
  countries: string[];
  /** By the number of the town. */
  german: [number, string][];
  /** The number of large towns, and of large and medium ones together. */
  sizes: [number, number];
}

/** Zooms are stored in steps of a half. */
const STEPS = 2;
const LINE = 10;

export function packTowns(towns: readonly Town[], sizes: [number, number]): Uint8Array {
  const countries = [...new Set(towns.map(({ country }) => country))].sort();
  const numbers = new Map(countries.map((code, index) => [code, index]));
  const german = towns.flatMap((town, at): Head['german'] => (town.german ? [[at, town.german]] : []));
  const head: Head = { count: towns.length, countries, german, sizes };
  // Columns of four-byte values must start at a multiple of four.
  const json = JSON.stringify(head);
  const text = new TextEncoder().encode(json + ' '.repeat(4 - (new TextEncoder().encode(json).length % 4)));
  const length = new Uint8Array(Uint32Array.of(text.length).buffer);
  const columns = [
    Float32Array.from(towns, ({ at }) => at.x),
    Float32Array.from(towns, ({ at }) => at.y),
    Uint8Array.from(towns, ({ from }) => Math.round(from * STEPS)),
    Uint8Array.from(towns, ({ country }) => numbers.get(country) ?? 0),
  ].map(({ buffer }) => new Uint8Array(buffer));
  const names = towns.map(({ name, others }) => `${[name, ...others].join('\t')}\n`).join('');
  const parts = [length, text, ...columns, new TextEncoder().encode(names)];
  const packed = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    packed.set(part, at);
    at += part.length;
  }
  return packed;
}

/** Provides the towns of a file by index. Names are decoded on demand. */
export class Towns {
  readonly count: number;
  readonly x: Float32Array;
  readonly y: Float32Array;
  private readonly head: Head;
  private readonly steps: Uint8Array;
  private readonly countries: Uint8Array;
  private readonly names: Uint8Array;
  /** The start of each town's line. */
  private readonly lines: Uint32Array;
  private readonly decoder = new TextDecoder();
  /** Names in the user's language. */
  private readonly own: ReadonlyMap<number, string>;
  private readonly written = new Map<number, string>();

  constructor(packed: ArrayBuffer, language = 'en') {
    const length = new Uint32Array(packed, 0, 1)[0] ?? 0;
    this.head = JSON.parse(this.decoder.decode(new Uint8Array(packed, 4, length))) as Head;
    const { count } = this.head;
    const columns = 4 + length;
    this.count = count;
    this.x = new Float32Array(packed, columns, count);
    this.y = new Float32Array(packed, columns + count * 4, count);
    this.steps = new Uint8Array(packed, columns + count * 8, count);
    this.countries = new Uint8Array(packed, columns + count * 9, count);
    this.names = new Uint8Array(packed, columns + count * 10);
    this.lines = new Uint32Array(count + 1);
    for (let at = 0, town = 0; town < count; at += 1)
      if (this.names[at] === LINE) this.lines[(town += 1)] = at + 1;
    this.own = new Map(language === 'de' ? this.head.german : []);
  }

  /** The label for the map. Cached, because it is drawn often. */
  name(town: number): string {
    const name = this.written.get(town) ?? this.ownName(town) ?? this.namesOf(town)[0];
    this.written.set(town, name);
    return name;
  }

  /** The name in the user's language, if it differs. */
  ownName(town: number): string | undefined {
    return this.own.get(town);
  }

  at(town: number): Point {
    return { x: this.x[town] ?? 0, y: this.y[town] ?? 0 };
  }

  from(town: number): number {
    return (this.steps[town] ?? 0) / STEPS;
  }

  country(town: number): string {
    return this.head.countries[this.countries[town] ?? 0] ?? '';
  }

  /** 0 for a large town, 2 for a small one. */
  size(town: number): 0 | 1 | 2 {
    const [large, middling] = this.head.sizes;
    return town < large ? 0 : town < middling ? 1 : 2;
  }

  /** All names, the usual one first. */
  namesOf(town: number): [string, ...string[]] {
    return this.text(town, town + 1)
      .slice(0, -1)
      .split('\t') as [string, ...string[]];
  }

  /** The lines of names of these towns. */
  text(first: number, end: number): string {
    return this.decoder.decode(this.names.subarray(this.lines[first], this.lines[Math.min(end, this.count)]));
  }
}
