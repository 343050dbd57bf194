/** Texts, queries and name options for people and faces. Pure. */
import type { Counted, FaceGroup, FaceRef, Photo } from '../backend/types';
import { offers, type Offer } from '../design/offers';
import { t } from '../i18n/i18n';
import { twinOf } from '../organise/names';
import { written } from '../search/tokens';

type Age = NonNullable<Photo['ages']>[string];

export function keyOf({ photo, area }: FaceRef): string {
  return `${photo} ${area.join()}`;
}

export function titleOf({ name }: FaceGroup): string {
  return name ?? t('people.nameless');
}

/** The search for photos that show all of these people. */
export function together(names: readonly string[]): string {
  return names.map((value) => written({ not: false, field: 'person', value })).join(' ');
}

/** In months for the first two years. Empty without an age. */
export function ageText(age: Age | undefined): string {
  if (!age) return '';
  if (age.years >= 2) return t('age.years', { count: age.years });
  const count = age.years * 12 + age.months;
  return count === 0 ? t('age.newborn') : t('age.months', { count });
}

/** The first option, which Enter takes, is what was typed: “Ben” must not become “Benjamin”. */
export function nameOffers(typed: string, known: readonly Counted[], untyped: boolean): Offer[] {
  const name = typed.trim().normalize('NFC');
  const twin = twinOf(name, known, null);
  const others = offers(name, known, [], untyped).filter(
    (one) => one.kind === 'known' && one.name !== twin?.name,
  );
  if (name === '') return others;
  return [twin ? { kind: 'known', ...twin } : { kind: 'create', name }, ...others];
}
