/** Texts for the pages that are built apart from the app, in the browser's language. */
type Texts<Key extends string> = Record<Key, string | { one: string; other: string }>;

export const locale = navigator.languages.find((tag) => /^(en|de)\b/i.test(tag)) ?? 'en';

export const language = locale.slice(0, 2).toLowerCase();

export function translator<Key extends string>(en: Texts<Key>, de: Texts<NoInfer<Key>>) {
  return (key: Key, values: Record<string, string | number> = {}): string => {
    const message: Texts<string>[string] = (language === 'de' ? de : en)[key];
    const text = typeof message === 'string' ? message : message[values['count'] === 1 ? 'one' : 'other'];
    return text.replace(
      /\{(\w+)\}/g,
      (whole: string, name: string) => values[name]?.toLocaleString(locale) ?? whole,
    );
  };
}
