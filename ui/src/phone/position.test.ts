import { expect, it } from 'vitest';
import { lacksPosition } from './position';

/** A JPEG whose first directory has these tags, followed by a latitude of so many degrees. */
function jpeg(tags: number[], degrees: number): ArrayBuffer {
  const file = new DataView(new ArrayBuffer(200));
  [0xffd8ffe1, 0x00c04578, 0x69660000, 0x4d4d002a, 8].forEach((word, at) => file.setUint32(at * 4, word));
  const tiff = new DataView(file.buffer, 12);
  const directory = (at: number, entries: number[], value: number) => {
    tiff.setUint16(at, entries.length);
    for (const [index, tag] of entries.entries()) {
      tiff.setUint16(at + 2 + index * 12, tag);
      tiff.setUint32(at + 10 + index * 12, value);
    }
  };
  directory(8, tags, 60);
  directory(60, [2], 100);
  tiff.setUint32(100, degrees);
  return file.buffer;
}

it('knows a position that was removed or set to zero', () => {
  expect(lacksPosition(jpeg([0x010f, 0x8825], 48))).toBe(false);
  expect(lacksPosition(jpeg([0x010f, 0x8825], 0))).toBe(true);
  expect(lacksPosition(jpeg([0x010f], 48))).toBe(true);
});

it('says nothing of screenshots and other files', () => {
  for (const head of [jpeg([], 0), jpeg([0x010f], 0).slice(0, 16), new ArrayBuffer(500)])
    expect(lacksPosition(head)).toBe(false);
});
