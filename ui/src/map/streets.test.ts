import { existsSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { PbfReader, PbfWriter } from 'pbf';
import { describe, expect, it } from 'vitest';
import { KINDS, readTile } from './streets';

const [LINE, POLYGON] = [2, 3];
const REAL = '../../shared/other-programs/streets';

function read(bytes: Uint8Array, language = 'en') {
  const ignore = () => undefined;
  return readTile(
    new Uint8Array(bytes).buffer,
    () => ({
      moveTo: ignore,
      lineTo: ignore,
      closePath: ignore,
    }),
    language,
  );
}

function message(write: (to: PbfWriter) => void): Uint8Array {
  const writer = new PbfWriter();
  write(writer);
  return writer.finish();
}

/** A vector tile with one shape of three points. */
function tileWith(name: string, type: number, tags: Record<string, string>): Uint8Array {
  const feature = message((to) => {
    to.writePackedVarint(
      2,
      Object.keys(tags).flatMap((_, at) => [at, at]),
    );
    to.writeVarintField(3, type);
    to.writePackedVarint(4, [9, 0, 0, 18, 20, 0, 0, 20]);
  });
  const layer = message((to) => {
    to.writeStringField(1, name);
    to.writeBytesField(2, feature);
    for (const [key, value] of Object.entries(tags)) {
      to.writeStringField(3, key);
      to.writeBytesField(
        4,
        message((inner) => inner.writeStringField(1, value)),
      );
    }
  });
  return message((to) => to.writeBytesField(3, layer));
}

/** All tiles of a PMTiles file with one directory. That has four columns: ids, repeats, lengths and offsets. */
function tilesOf(file: Buffer): Uint8Array[] {
  const header = (at: number) => Number(file.readBigUInt64LE(at));
  const unpack = (at: number, length: number) => gunzipSync(file.subarray(at, at + length));
  const directory = new PbfReader(unpack(header(8), header(16)));
  const count = directory.readVarint();
  const column = () => Array.from({ length: count }, () => directory.readVarint());
  const [, , lengths, offsets] = [column(), column(), column(), column()];
  let end = 0;
  return lengths.map((length, at) => {
    const start = offsets[at] ? offsets[at] - 1 : end;
    end = start + length;
    return unpack(header(56) + start, length);
  });
}

describe('a street map', () => {
  it.each<[string, number, Record<string, string>, string | undefined]>([
    // Protomaps 3
    ['landuse', POLYGON, { 'pmap:kind': 'park' }, 'green'],
    ['natural', POLYGON, { 'pmap:kind': 'wood' }, 'green'],
    ['natural', POLYGON, { 'pmap:kind': 'sand' }, undefined],
    ['physical_line', LINE, { 'pmap:kind': 'stream' }, 'stream'],
    ['physical_line', LINE, { 'pmap:kind': 'cliff' }, undefined],
    ['roads', LINE, { 'pmap:kind': 'highway' }, 'highway'],
    ['roads', LINE, { 'pmap:kind': 'major_road' }, 'major'],
    ['roads', LINE, { 'pmap:kind': 'medium_road' }, 'medium'],
    ['roads', LINE, { 'pmap:kind': 'minor_road', 'pmap:kind_detail': 'service' }, 'service'],
    ['transit', LINE, { 'pmap:kind': 'rail' }, 'path'],
    // Protomaps 4
    ['landuse', POLYGON, { kind: 'national_park' }, 'green'],
    ['landuse', POLYGON, { kind: 'parking' }, undefined],
    ['roads', LINE, { kind: 'major_road', kind_detail: 'tertiary' }, 'medium'],
    ['roads', LINE, { kind: 'minor_road' }, 'minor'],
    ['roads', LINE, { kind: 'ferry' }, undefined],
    // OpenMapTiles
    ['landcover', POLYGON, { class: 'grass' }, 'green'],
    ['transportation', LINE, { class: 'primary' }, 'major'],
    ['transportation', LINE, { class: 'transit', subclass: 'subway' }, undefined],
    // Shortbread
    ['land', POLYGON, { kind: 'forest' }, 'green'],
    ['streets', LINE, { kind: 'motorway' }, 'highway'],
    ['streets', LINE, { kind: 'footway' }, 'path'],
  ])('draws %s of type %i with %o as %s', (layer, type, tags, kind) => {
    expect(Object.keys(read(tileWith(layer, type, tags)).shapes)[0]).toBe(kind);
  });

  it.skipIf(!existsSync(REAL)).each([
    ['hmb', [], 'Main Street'],
    ['mws-omt', [], 'Moorweg'],
    ['shortbread', ['major', 'highway'], 'Karl-Marx-Straße'],
  ])('shows parks, water, classes of roads and names of the real extract %s', (name, absent, street) => {
    const tiles = tilesOf(readFileSync(`${REAL}/${name}.pmtiles`)).map((tile) => read(tile));
    expect(KINDS.filter((kind) => !tiles.some(({ shapes }) => shapes[kind]))).toEqual(absent);
    expect(tiles.flatMap(({ names }) => names.map(({ text }) => text))).toContain(street);
  });
});

describe('the name of a street', () => {
  it.each([
    [{ name: 'Οδός Ερμού', 'name:de': 'Ermou-Straße', 'name:en': 'Ermou Street' }, 'Ermou-Straße'],
    [{ name: 'Οδός Ερμού', name_de: 'Ermou-Straße' }, 'Ermou-Straße'],
    [{ name: 'Οδός Ερμού', name_de: '', 'name:en': 'Ermou Street' }, 'Οδός Ερμού'],
  ])('is in the language of the app where the tile has it: %j', (tags, expected) => {
    expect(read(tileWith('roads', LINE, tags), 'de').names[0]?.text).toBe(expected);
  });
});
