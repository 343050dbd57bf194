/** The app's translation files by path, such as `./app/de.json`. The build finds them, so no code lists languages. */

/** `one`, `other` and the further plural forms of a language are chosen by the parameter `count`. */
export type Text = string | (Partial<Record<Intl.LDMLPluralRule, string>> & { other: string });

/** Texts by their keys. */
export type Translations = Partial<Record<string, Text>>;

/** These are in the first script: each language's name, and what is shown if the other files cannot be loaded. */
export const FIRST_FILES = import.meta.glob<Translations>('./first/*.json', {
  import: 'default',
  eager: true,
});

/** These are loaded for the user's language only. */
export const LATER_FILES = import.meta.glob<Translations>('./{app,desktop,library}/*.json', {
  import: 'default',
});
