/** Reads the towns from the library's file of places when the UI is built. `places/data.rs` describes the format. */
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';

/** Relative to the folder `ui`, in which the build and the tests run. */
const PATH = '../src-tauri/crates/media/places/data/places.bin';
const LISTS = 3;
const IDS_PER_BLOCK = 2 ** 16;

export interface KnownTown {
  /** The usual English name comes first. */
  names: string[];
  /** Empty if it is unknown or the same. */
  german: string;
  country: string;
  position: [number, number];
  /** Its population. That of a capital counts for more, and that of a district for less. */
  weight: number;
}

/** The towns and districts with at least this weight. */
export function knownTowns(least = 0): KnownTown[] {
  const file = readFileSync(PATH);
  let blocksAt = 4;
  for (let list = 0; list < LISTS; list += 1) blocksAt += 4 * (file.readUInt32LE(blocksAt) + 1);
  const [countries, towns] = [new Map<number, string>(), [] as KnownTown[]];
  for (let block = 0, last = -1; block < file.readUInt32LE(4); block += 1) {
    const start = file.readUInt32LE(8 + 4 * block);
    // Equal blocks are stored once, and have no towns.
    if (start <= last) continue;
    last = start;
    const lines = inflateRawSync(file.subarray(blocksAt + start))
      .toString()
      .split('\n');
    for (const [at, line] of lines.entries()) {
      if (line.startsWith('shape')) break;
      const [kind, country, , code = '', german = '', lat, lon, , weight, names = ''] = line.split('\t');
      if (kind === 'country') countries.set(block * IDS_PER_BLOCK + at, code);
      if (!lat || Number(weight) < least) continue;
      towns.push({
        names: names.split('|'),
        german,
        country: countries.get(Number(country)) ?? '',
        position: [Number(lat), Number(lon)],
        weight: Number(weight),
      });
    }
  }
  return towns;
}
