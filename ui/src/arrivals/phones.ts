/** The texts about connected phones. Pure: the current time is a parameter. */
import type { Phones } from '../backend/types';
import { ago } from '../household/device';
import { t, texts } from '../i18n/i18n';

export type Phone = Phones['phones'][number];

/** "Phone", or "Phone 2" if that name is taken. */
export function freeName(phones: readonly Phone[]): string {
  const taken = new Set(phones.map(({ name }) => name.toLowerCase()));
  let name = t('phones.name.default');
  for (let number = 2; taken.has(name.toLowerCase()); number += 1)
    name = `${t('phones.name.default')} ${number}`;
  return name;
}

export function lastSent({ uploaded_at }: Phone, now: number): string {
  return uploaded_at ? t('phones.uploaded', { when: ago(uploaded_at, now) }) : t('phones.unused');
}

/** Why phones may not reach this computer. Null if nothing is wrong. */
export function phonesFault(known: Phones): string | null {
  if (known.trouble) return t('phones.trouble', { reason: texts.trouble(known) ?? '' });
  return known.certificate_outdated ? t('phones.outdated') : null;
}
