/** The text of an error in the dialogs about access. */
import { messageOf } from '../backend/backend';
import { texts } from '../i18n/i18n';

export const reason = (error: unknown): string => texts.capitalised(messageOf(error));
