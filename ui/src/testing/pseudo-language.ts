/** A generated language: English in Cyrillic letters. Any Latin word that is still shown has bypassed translation. */
import type { Translations, Text } from '../i18n/files';

/** `Intl` writes the dates and units of this language in Cyrillic too. */
export const PSEUDO = 'uk';

const CYRILLIC = 'абцдефгхийклмнопчрстувшжыз';

function inCyrillic(english: string): string {
  return english.replace(/\{\w+\}|[a-z]/gi, (found) =>
    found.length > 1 ? found : CYRILLIC.charAt(found.toLowerCase().charCodeAt(0) - 'a'.charCodeAt(0)),
  );
}

/** The pseudo-language's file for an English file. Placeholders stay as they are. */
export function pseudo(english: Translations): Record<string, Text> {
  return JSON.parse(JSON.stringify(english), (_, value) =>
    typeof value === 'string' ? inCyrillic(value) : value,
  );
}
