/** Preferences of this device: theme and language. Stored in the browser or the desktop window. */
import { LANGUAGES } from '../i18n/languages';

export const THEMES = ['system', 'light', 'dark'] as const;

export type Theme = (typeof THEMES)[number];
/** `system`, or one of `LANGUAGES`. */
export type LanguagePreference = string;

const THEME_KEY = 'kinfolio.theme';
const LANGUAGE_KEY = 'kinfolio.language';

/** The stored theme. An unknown value means the system's theme. */
export function themeOf(kept: string | null): Theme {
  return THEMES.find((theme) => theme === kept) ?? 'system';
}

export function languageOf(kept: string | null): LanguagePreference {
  return LANGUAGES.find((language) => language === kept) ?? 'system';
}

/** The languages to look for texts in. The chosen one comes first, with the system's region if it matches. */
export function languagesFor(preference: LanguagePreference, system: readonly string[]): string[] {
  if (preference === 'system') return [...system];
  const regional = system.filter((tag) => tag.toLowerCase().split('-')[0] === preference);
  return [...regional, preference, ...system.filter((tag) => !regional.includes(tag))];
}

export function keptLanguage(): LanguagePreference {
  return languageOf(read(LANGUAGE_KEY));
}

export class Preferences {
  theme = $state<Theme>(themeOf(read(THEME_KEY)));
  language = $state<LanguagePreference>(keptLanguage());

  private readonly reload: () => void;

  constructor(reload = () => location.reload()) {
    this.reload = reload;
  }

  /** Sets the theme. Call it before the page is shown, to avoid a flash. */
  apply(): void {
    const { dataset } = document.documentElement;
    if (this.theme === 'system') delete dataset['theme'];
    else dataset['theme'] = this.theme;
  }

  chooseTheme(theme: Theme): void {
    this.theme = theme;
    write(THEME_KEY, theme);
    this.apply();
  }

  /** Texts are loaded once, so the page reloads in the new language. */
  chooseLanguage(language: LanguagePreference): void {
    if (language === this.language) return;
    this.language = language;
    write(LANGUAGE_KEY, language);
    this.reload();
  }
}

function read(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function write(key: string, value: string): void {
  try {
    if (value === 'system') localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    // Without storage, the choice lasts until the window closes.
  }
}
