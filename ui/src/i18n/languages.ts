/** The languages that have translation files, and the texts of each that are loaded so far. */
import { FIRST_FILES, LATER_FILES, type Translations, type Text } from './files';

const languageOf = (path: string) => path.slice(path.lastIndexOf('/') + 1, -'.json'.length);

const catalogues = new Map<string, Translations>(
  Object.entries(FIRST_FILES).map(([path, catalogue]) => [languageOf(path), catalogue]),
);

/** Their codes, such as `de`, with English first. */
export const LANGUAGES = [...new Set(['en', ...catalogues.keys()])];

/** What a language calls itself, such as "Deutsch". */
export const nameOfLanguage = (language: string) => String(textOf(language, 'language.name'));

export async function loadLanguage(language: string): Promise<void> {
  const files = Object.entries(LATER_FILES).filter(([path]) => languageOf(path) === language);
  const loaded = await Promise.all(files.map(([, load]) => load()));
  catalogues.set(language, Object.assign({}, catalogues.get(language), ...loaded));
}

export function textOf(language: string, key: string): Text | undefined {
  return catalogues.get(language)?.[key];
}
