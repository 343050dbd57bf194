/** Texts for the pages that are built apart from the app, in the browser's language. It must run on a TV of 2018. */
import type { Translations } from './files';

/** `files` has the page's texts in all languages, by paths that end like `/de.json`. */
export function pageTexts<Key extends string>(files: Record<string, Translations>) {
  const languageOf = (tag: string) => tag.toLowerCase().replace(/-.*/, '');
  const textsFor = (tag: string) =>
    files[Object.keys(files).find((path) => path.endsWith(`/${languageOf(tag)}.json`)) ?? ''];
  const locale = navigator.languages.find(textsFor) ?? 'en';
  const catalogue = textsFor(locale);

  function t(key: Key, values: Record<string, string | number> = {}): string {
    const text = catalogue?.[key] ?? '';
    const form = () => new Intl.PluralRules(locale).select(Number(values['count']));
    return (typeof text === 'string' ? text : (text[form()] ?? text.other)).replace(
      /\{(\w+)\}/g,
      (whole: string, name: string) => values[name]?.toLocaleString(locale) ?? whole,
    );
  }

  return { t, locale, language: languageOf(locale) };
}
