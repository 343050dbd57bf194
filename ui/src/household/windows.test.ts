import { expect, it } from 'vitest';
import { shownAddress } from './location.svelte';
import { keyFileText } from './recovery-key';

it('shows the folder of a backup as its own system writes it', () => {
  const addresses = ['file:///E:/Backup %232', 'file:///UNC/nas/photos', 'file:///mnt/E:/a'];
  expect(addresses.map(shownAddress)).toEqual(['E:\\Backup #2', '\\\\nas\\photos', '/mnt/E:/a']);
});

it('reads a key in each encoding that Notepad saves', () => {
  const files = [[0x6b], [0xef, 0xbb, 0xbf, 0x6b], [0xff, 0xfe, 0x6b, 0], [0xfe, 0xff, 0, 0x6b]];
  for (const bytes of files) expect(keyFileText(Uint8Array.from(bytes))).toBe('k');
});
