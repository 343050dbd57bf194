/** The texts of the phone's page. */
import type { Translations } from '../i18n/files';
import type english from '../i18n/phone/en.json';
import { pageTexts } from '../i18n/small-page';

export const { t, language } = pageTexts<keyof typeof english>(
  import.meta.glob<Translations>('../i18n/phone/*.json', { import: 'default', eager: true }),
);
