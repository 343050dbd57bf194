/** Finds out whether a camera's JPEG has lost its position. Android leaves zeros, and iOS removes the fields. */

const GPS_DIRECTORY = 0x8825;
const LATITUDE = 2;
const MAKE = 0x010f;

/** `head` is the beginning of a file. False for files that do not come from a camera, and for other formats. */
export function lacksPosition(head: ArrayBuffer): boolean {
  try {
    const file = new DataView(head);
    let at = 2;
    while (file.getUint32(at + 4) !== 0x45786966) {
      if (file.getUint8(at) !== 0xff) return false;
      at += 2 + file.getUint16(at + 2);
    }
    const tiff = new DataView(head, at + 10);
    const little = tiff.getUint8(0) === 0x49;
    const value = (directory: number, tag: number): number | null => {
      for (let entry = 0; entry < tiff.getUint16(directory, little); entry += 1)
        if (tiff.getUint16(directory + 2 + entry * 12, little) === tag)
          return tiff.getUint32(directory + 10 + entry * 12, little);
      return null;
    };
    const first = tiff.getUint32(4, little);
    const gps = value(first, GPS_DIRECTORY);
    const latitude = gps && value(gps, LATITUDE);
    if (!latitude) return value(first, MAKE) !== null;
    return [0, 8, 16].every((part) => tiff.getUint32(latitude + part, little) === 0);
  } catch {
    // It ends too early.
    return false;
  }
}
