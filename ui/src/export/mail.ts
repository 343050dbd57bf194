/** Writes the draft of an e-mail with photos attached, as a file that mail programs open (RFC 2045 and 2231). */

/** Base64 has no underscore, so no attachment can contain this. */
const BOUNDARY = '=_kinfolio_photos';

/** An encoded word has at most 75 characters, and ten letters take at most 56 in base64. */
const WORD_LETTERS = 10;

function base64(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 0x8000)
    text += String.fromCharCode(...bytes.subarray(at, at + 0x8000));
  return btoa(text);
}

/** Always encoded, so that no name of an album can begin another header. */
function encodedWords(text: string): string {
  const words = text.match(new RegExp(`.{1,${WORD_LETTERS}}`, 'gu')) ?? [];
  return words.map((word) => `=?UTF-8?B?${base64(new TextEncoder().encode(word))}?=`).join('\r\n ');
}

async function attachment(file: File): Promise<string> {
  const name = encodeURIComponent(file.name).replace(
    /['()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16)}`,
  );
  return [
    `--${BOUNDARY}`,
    'Content-Type: image/jpeg',
    'Content-Transfer-Encoding: base64',
    `Content-Disposition: attachment; filename*=UTF-8''${name}`,
    '',
    base64(new Uint8Array(await file.arrayBuffer())).replace(/.{76}(?=.)/g, '$&\r\n'),
  ].join('\r\n');
}

/** `X-Unsent` makes Outlook and Thunderbird open it for writing. */
export async function draftWith(subject: string, pictures: readonly File[]): Promise<string> {
  return [
    'X-Unsent: 1',
    `Subject: ${encodedWords(subject)}`,
    'MIME-Version: 1.0',
    `Content-Type: multipart/mixed; boundary="${BOUNDARY}"`,
    '',
    `--${BOUNDARY}`,
    'Content-Type: text/plain; charset=utf-8',
    '',
    '',
    ...(await Promise.all(pictures.map(attachment))),
    `--${BOUNDARY}--`,
    '',
  ].join('\r\n');
}

/** The pictures as HTML that a mail program or a word processor pastes. */
export async function asHtml(pictures: readonly File[]): Promise<Blob> {
  const image = async (file: File) =>
    `<p><img src="data:image/jpeg;base64,${base64(new Uint8Array(await file.arrayBuffer()))}"></p>`;
  return new Blob(await Promise.all(pictures.map(image)), { type: 'text/html' });
}
