/** The recovery key as text, and the name of its file. Pure. */

const GROUP = 8;
const BEGINNING = 'kinfolio-key1';
/** Larger than any file with a key. */
export const KEY_FILE_BYTES_MAX = 4096;

/**
 * Groups of characters that are easy to compare with a printout. The prefix, which all keys share, is a group of its
 * own.
 */
export function grouped(key: string): string[] {
  const rest = key.startsWith(BEGINNING) ? key.slice(BEGINNING.length) : key;
  const groups = rest.match(new RegExp(`.{1,${GROUP}}`, 'g')) ?? [];
  return rest === key ? groups : [BEGINNING, ...groups];
}

/** Without characters that file systems do not allow. */
export function fileName(what: string, household: string): string {
  const name = `${what} ${household}`.replace(/[\\/:*?"<>|\s\p{C}]+/gu, ' ').trim();
  return `${name.slice(0, 100)}.txt`;
}

/** The text of a key's file. Windows may have saved it as UTF-16, which begins with a byte order mark. */
export function keyFileText(bytes: Uint8Array): string {
  const encoding = { 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0] ?? 0];
  return new TextDecoder(encoding).decode(bytes).trim();
}

/** The key from pasted text or from a file. */
export function pastedKey(text: string): string {
  return text.replace(/[\s\u200b-\u200d\u2060\ufeff]+/gu, '');
}

export function looksLikeKey(key: string): boolean {
  return key.toLowerCase().startsWith(BEGINNING);
}
