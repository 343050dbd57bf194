/** Joins the like proposals of a card into lines, each of which gets one answer. Pure. */
import type { CardName, ProposalBody, ProposedPhoto, TidyBody, TidyCard } from '../backend/types';
import type { Key } from '../i18n/i18n';

/** One proposal, or several for the same reason. */
export interface Line extends Pick<
  ProposalBody,
  'reason' | 'acceptable' | 'needs_own_answer' | 'count' | 'photos' | 'shift_seconds'
> {
  /** Stays the same while the proposals of a joined line, or the photos of an album, change. */
  key: string;
  /** What an answer names: the ids of the proposals, or the version of the card. */
  ids: string[];
  /** The albums, places, cameras, captions or last names of the folders that it is about. */
  names: string[];
  /** The earliest and the latest capture time afterwards. Empty if they are not known. */
  period: string[];
}

/** What a person has changed about a proposed trip. */
export type TripCorrection = Pick<TidyBody, 'join' | 'first_day' | 'last_day'> & { proposals: string[] };

/** What the dialog of a line shows, and what its answer names. */
export interface Offer {
  chosen: TripCorrection;
  /** A photo that is not `proposed` begins unticked. */
  photos: readonly (ProposedPhoto & { proposed?: boolean })[];
  /** The album that gets the photos. Joining trips can change it. */
  album?: Pick<ProposalBody, 'title' | 'reason'>;
}

/** A trip that begins later than this after another one is not offered as its continuation. */
const PAUSE_MS_MAX = 45 * 86_400_000;

/** The pictures that a line shows. */
export const PICTURES = 5;

/** There can be thousands of copies and stacks, so only the first are loaded. */
export function isSampled(card: CardName): boolean {
  return card === 'copies' || card === 'stacks';
}

export function linesOf(card: TidyCard): Line[] {
  const groups = new Map<string, [ProposalBody, ...ProposalBody[]]>();
  for (const proposal of card.proposals) {
    let key = standsAlone(proposal) ? proposal.id : proposal.reason;
    if (isForAlbum(proposal) && !groups.has(`album ${proposal.title}`)) key = `album ${proposal.title}`;
    const group = groups.get(key);
    if (group) group.push(proposal);
    else groups.set(key, [proposal]);
  }
  const lines = [...groups].map(([key, group]) => joined(card.card, key, group));
  if (!isSampled(card.card)) return lines;
  return lines.map((line) => ({ ...line, ids: [card.version], count: card.photos, names: [], period: [] }));
}

/** Whether a line is about an album whose days a person can change. */
export function isTrip(card: CardName, { reason, period }: Line): boolean {
  const hasDays = period.length > 0 && period.every((time) => time.length >= 10);
  return card === 'trips' && reason !== 'trip_area' && hasDays;
}

/** The trip in which a line may go on. */
export function tripAfter(line: Line, lines: readonly Line[]): Line | undefined {
  const dayOf = (time = '') => Date.parse(time.slice(0, 10));
  const pauseTo = ({ period }: Line) => dayOf(period[0]) - dayOf(line.period[1]);
  const later = lines.filter((other) => other !== line && isTrip('trips', other) && pauseTo(other) >= 0);
  return later.sort((a, b) => pauseTo(a) - pauseTo(b)).find((other) => pauseTo(other) <= PAUSE_MS_MAX);
}

/** The text of the button that accepts a line. It says what happens. */
export function verbOf(card: CardName, { acceptable, reason }: Pick<Line, 'acceptable' | 'reason'>): Key {
  if (!acceptable) return 'tidy.set.date';
  return reason === 'existing_album' ? 'tidy.add' : `tidy.${card}.go`;
}

/** Whether the card's own button accepts a line. */
export function goesWithCard({ acceptable, needs_own_answer }: Line): boolean {
  return acceptable && !needs_own_answer;
}

export function isForAlbum({ reason }: Pick<ProposalBody, 'reason'>): boolean {
  return ['new_album', 'existing_album', 'busy_day'].includes(reason);
}

/** Each album, clock and question needs a decision of its own. */
function standsAlone(proposal: ProposalBody): boolean {
  return !proposal.acceptable || Boolean(proposal.shift_seconds) || isForAlbum(proposal);
}

function joined(card: CardName, key: string, group: [ProposalBody, ...ProposalBody[]]): Line {
  const [{ reason, acceptable, needs_own_answer = false, shift_seconds = null }] = group;
  const times = group.flatMap(({ first, last }) => (first && last ? [first, last] : [])).sort();
  // The first photo of each proposal comes before the second of any.
  const photos = Array.from({ length: PICTURES }, (_, at) =>
    group.slice(0, PICTURES).flatMap(({ photos }) => photos[at] ?? []),
  );
  const nameOf = ({ title }: ProposalBody) =>
    card === 'dates' || card === 'clocks' ? title.slice(title.lastIndexOf('/') + 1) : title;
  return {
    key,
    ids: group.map(({ id }) => id),
    reason,
    acceptable,
    needs_own_answer,
    shift_seconds,
    count: group.reduce((sum, { count }) => sum + count, 0),
    photos: [...new Map(photos.flat().map((photo) => [photo.id, photo])).values()].slice(0, PICTURES),
    names: [...new Set(group.map(nameOf))].filter(Boolean),
    period: [...times.slice(0, 1), ...times.slice(-1)],
  };
}
