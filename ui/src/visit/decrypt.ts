/** Decrypts the files of a link in a cloud. `cloud_links/encryption.rs` describes the format. */

const CHUNK_BYTES = (1 << 20) + 16;

/** The key after the `#`. A messenger may have added a full stop or `?fbclid=…`. Null if a part of it is missing. */
export async function keyOf(fragment: string): Promise<CryptoKey | null> {
  const pairs = /^[\da-f]{32}/i.exec(fragment)?.[0].match(/../g);
  if (!pairs) return null;
  const bytes = Uint8Array.from(pairs, (pair) => parseInt(pair, 16));
  return crypto.subtle.importKey('raw', bytes, 'AES-GCM', false, ['decrypt']);
}

/** Throws if the key is wrong, or if the file was changed, exchanged or cut short. */
export async function decrypt(
  key: CryptoKey,
  file: number,
  encrypted: ReadableStream<Uint8Array>,
): Promise<Blob> {
  // Browsers can move blobs to the disk, so a video need not fit into the memory.
  const plain: Blob[] = [];
  const chunk = new Uint8Array(CHUNK_BYTES);
  let filled = 0;

  async function open() {
    const iv = new DataView(new ArrayBuffer(12));
    iv.setUint32(0, file);
    iv.setUint32(8, plain.length);
    const name = 'AES-GCM';
    plain.push(
      new Blob([
        await crypto.subtle.decrypt({ name, iv: new Uint8Array(iv.buffer) }, key, chunk.subarray(0, filled)),
      ]),
    );
    filled = 0;
  }

  const reader = encrypted.getReader();
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    for (let rest = piece.value; rest.length > 0;) {
      const taken = Math.min(rest.length, CHUNK_BYTES - filled);
      chunk.set(rest.subarray(0, taken), filled);
      filled += taken;
      rest = rest.subarray(taken);
      if (filled === CHUNK_BYTES) await open();
    }
  }
  // The last chunk is shorter than the others, and has at least its tag.
  await open();
  return new Blob(plain);
}
