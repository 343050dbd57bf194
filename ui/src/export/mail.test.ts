import { expect, it } from 'vitest';
import { draftWith } from './mail';

/** jsdom's files cannot be read as a buffer. */
const fileOf = (name: string, bytes: Uint8Array) => ({ name, arrayBuffer: async () => bytes.buffer }) as File;

it('writes a draft whose names stay text, and whose attachments are complete', async () => {
  const bytes = Uint8Array.from({ length: 100_000 }, (_, at) => at % 251);
  const subject = 'Grüße vom See 🏊\r\nBcc: other@example.org';
  const draft = await draftWith(subject, [fileOf("Anna's\r\n(1).jpg", bytes)]);

  const words = [...draft.matchAll(/=\?UTF-8\?B\?(.*?)\?=/g)].map(([, word]) =>
    Buffer.from(word ?? '', 'base64').toString(),
  );
  expect(words.join('')).toBe('Grüße vom See 🏊Bcc: other@example.org');
  expect(draft).not.toContain('Bcc');
  expect(draft).toContain("filename*=UTF-8''Anna%27s%0D%0A%281%29.jpg\r\n");
  expect(draft.split('\r\n').every((line) => line.length <= 90)).toBe(true);
  const body = /\.jpg\r\n\r\n([^-]+)/.exec(draft)?.[1] ?? '';
  expect(Buffer.from(body, 'base64').equals(bytes)).toBe(true);
});
