/** Checks the translation files of every language that has any. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import description from '../generated/openapi.json';
import { pseudo } from '../testing/pseudo-language';
import type { Translations, Text } from './files';

const FILES = import.meta.glob<Translations>(['./*/*.json', '!./same-as-english/*'], {
  import: 'default',
  eager: true,
});

/** Names and words that a language shares with English, as `FOLDER/KEY`. */
const SAME = import.meta.glob<string[]>('./same-as-english/*.json', { import: 'default', eager: true });

const paths = Object.keys(FILES).map((path) => path.split(/[./]+/));
const FOLDERS = [...new Set(paths.map(([, folder = '']) => folder))];
const TRANSLATED = [...new Set(paths.map(([, , language = '']) => language))].filter((one) => one !== 'en');

const file = (folder: string, language: string) => FILES[`./${folder}/${language}.json`] ?? {};

function placeholders(text: Text = ''): string {
  return [...new Set(JSON.stringify(text).match(/\{\w+\}/g))].sort().join();
}

/** What is wrong with the translation of one English file. */
function faults(english: Translations, translated: Translations, isSame: (key: string) => boolean): string[] {
  return Object.keys({ ...english, ...translated }).flatMap((key) => {
    const [source, text] = [english[key], translated[key]];
    if (!source) return `${key} is not in English`;
    if (!text || (typeof text !== 'string' && !text.other)) return `${key} is missing`;
    if (JSON.stringify(text) === JSON.stringify(source)) return isSame(key) ? [] : `${key} is still English`;
    // English shows the library's own text of most errors. Other languages have a sentence in its place.
    if (source === '{detail}') return [];
    return placeholders(text) === placeholders(source) ? [] : `${key} has other placeholders`;
  });
}

describe.each(TRANSLATED)('the language %s', (language) => {
  const same = SAME[`./same-as-english/${language}.json`] ?? [];

  it.each(FOLDERS)('translates every text in %s', (folder) => {
    const isSame = (key: string) => same.includes(`${folder}/${key}`);
    expect(faults(file(folder, 'en'), file(folder, language), isSame)).toEqual([]);
  });
});

it('finds a text that is missing, left over, untranslated or has other placeholders', () => {
  const english = { open: 'Open', close: 'Close', greet: 'Hello {name}', ok: 'OK', quit: 'Quit' };
  const { open, ...rest } = pseudo(english);
  const translated = { ...rest, close: 'Close', greet: 'Hallo {nme}', ok: 'OK', old: 'Alt' };
  expect(faults(english, translated, (key) => key === 'ok')).toEqual([
    'open is missing',
    'close is still English',
    'greet has other placeholders',
    'old is not in English',
  ]);
});

it('English has exactly the messages of the library, with their placeholders', () => {
  const { id, sentence } = description.components.schemas.SaidBody.properties;
  const sent = id.enum.map((one, index) => [`message.${one}`, placeholders(sentence.enum[index])]);
  const texts = Object.entries(file('library', 'en')).filter(([key]) => key.startsWith('message.'));
  const shown = texts.map(([key, text]) => [key, placeholders(text)]);
  expect(Object.fromEntries(shown)).toEqual(Object.fromEntries(sent));
});

// JSON keeps the last of two texts with the same key, and so does the app when it joins its files.
it.each(['en', ...TRANSLATED])('no key of the app is defined twice in %s', (language) => {
  const keys = ['first', 'app', 'desktop', 'library'].flatMap((folder) => {
    const json = readFileSync(`src/i18n/${folder}/${language}.json`, 'utf8');
    return json.match(/^ {2}"[^"]+"/gm) ?? [];
  });
  expect(keys.sort().filter((key, index) => key === keys[index + 1])).toEqual([]);
});
