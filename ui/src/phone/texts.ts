/** The texts of the phone's page. */
import { phone as de } from '../i18n/de/phone';
import { phone as en } from '../i18n/en/phone';
import { translator } from '../i18n/small-page';

export const t = translator(en, de);
