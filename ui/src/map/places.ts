/** Results of the place search: coordinates, the family's own places, countries, areas and towns. Pure. */
import type { Bounds, OwnPlaceBody } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { begins, spelled, type AreaResult, type AreaSearch } from './area-search';
import type { TownResult, TownSearch } from './town-search';
import { countryNames, namesOf, type Label } from './labels';
import { parsePosition, writePosition } from './position';
import type { Atlas } from './packed';
import { grown, rounded, toPosition, type Position } from './projection';
import type { Shape } from './shapes';
import { plain } from './spelling';

export interface Place {
  key: string;
  name: string;
  /** Distinguishes it from places with the same name. */
  where: string;
  position: Position;
  /** The zoom from which the map shows the name. */
  zoom: number;
  /** The bounds of a country or an area, to show all of it. */
  bounds: Bounds | null;
}

/** The zoom for typed coordinates. */
const POSITION_ZOOM = 12;
/** Maximum number of countries that match only the start of their name. */
const GUESSED_MAX = 2;
/** Maximum number of other areas that match only a part of their name. */
const BEGUN_MAX = 2;
/** The number of towns among which those with photos of the family are looked for. */
const TOWNS_MAX = 60;
/** A town or a sight this many degrees from a photo counts as visited. */
const NEAR_DEGREES = 0.05;
/** An area of up to this many degrees, such as a castle, is one spot. */
const SPOT_DEGREES = 0.05;
/** The zoom for such a spot, and for a place of the family. */
const SPOT_ZOOM = 13;

/** What the family has named, and where it has taken photos. */
export interface Family {
  places: readonly OwnPlaceBody[];
  /** Boxes around groups of its photos. */
  visited: readonly Bounds[];
}

/** What is searched. A part is null until it is loaded. */
export interface Sources {
  atlas: Atlas | null;
  towns: TownSearch | null;
  areas: AreaSearch | null;
  family: Family | null;
}

interface Found {
  place: Place;
  isWhole: boolean;
}

/**
 * The family's own places come first, then countries, then the towns and areas in which it has photos. So `Paris` is
 * the one in Texas for those who have only been there. A whole name is never passed by the beginning of another.
 */
export function placesLike(typed: string, sources: Sources, max: number): Place[] {
  const parsed = parsePosition(typed);
  if ('position' in parsed) return [positionPlace(parsed.position)];
  const { atlas, family } = sources;
  const letters = spelled(typed);
  const own = (family?.places ?? []).filter(({ name }) => letters !== '' && begins(spelled(name), letters));
  own.sort((a, b) => Number(spelled(b.name) === letters) - Number(spelled(a.name) === letters));

  const areas = areasLike(typed, sources.areas);
  // People also type Holland and Italia.
  const codes = areas.flatMap(({ area, isWhole }) => (area.isCountry && isWhole ? [area.country] : []));
  const { meant, guessed } = countriesLike(typed, atlas?.labels ?? [], codes);
  const countryPlace = (country: Label) => placeOf(country, atlas?.land ?? []);

  const { found, begun } = ranked(
    sources.towns?.find(typed, TOWNS_MAX) ?? [],
    areas.filter(({ area }) => !area.isCountry),
  );
  const isVisited = ({ place: { bounds, position } }: Found) =>
    family?.visited.some((box) => overlaps(box, bounds ?? grown([...position, ...position], NEAR_DEGREES)));
  const visited = [...found, ...begun].filter((one) => (one.isWhole || !found[0]?.isWhole) && isVisited(one));
  const others = (all: Found[]) => all.filter((one) => !visited.includes(one)).map(({ place }) => place);

  const first = [
    ...own.map(ownPlace),
    ...meant.map(countryPlace),
    ...visited.map(({ place }) => place),
    ...others(found),
  ];
  const few = guessed.slice(0, GUESSED_MAX).map(countryPlace);
  const room = max - few.length;
  const last = others(begun).slice(0, Math.max(BEGUN_MAX, room - first.length));
  return [...first.slice(0, room - last.length), ...last, ...few];
}

/** The areas that match `name` or `name, country`. */
function areasLike(typed: string, search: AreaSearch | null): AreaResult[] {
  const [name = '', rest = ''] = typed.split(',');
  const country = plain(rest).trim();
  const isThere = ({ area: { country: code } }: AreaResult) =>
    [code, ...countryNames({ code, name: code })].some((one) => plain(one).startsWith(country));
  const found = search?.find(name) ?? [];
  if (country !== '') return found.filter(isThere);
  // The comma is optional.
  const withComma = typed.trim().replace(/ (?=\S+$)/, ',');
  return found.length > 0 || typed.includes(',') || !withComma.includes(',')
    ? found
    : areasLike(withComma, search);
}

/**
 * An area comes before a small town of the same name elsewhere, as Crete does before the village in Illinois. It comes
 * after a city, and after the town that it is named for, such as Siena. `begun` has the areas that fit only in part.
 */
function ranked(
  towns: readonly TownResult[],
  areas: readonly AreaResult[],
): Record<'found' | 'begun', Found[]> {
  const named = areas.filter(({ isWhole }) => isWhole);
  // The data has some lakes twice, such as Lake Garda, and one of the two has no country.
  const whole = named.filter(
    ({ area }) =>
      area.country || !named.some((other) => other.area.country && overlaps(area.bounds, other.area.bounds)),
  );
  const leads = ({ name, isWhole, isCity, position }: TownResult) =>
    isWhole &&
    whole.some(
      ({ area }) =>
        isCity ||
        ([area.german, ...area.names].includes(name) && overlaps(area.bounds, [...position, ...position])),
    );
  const ofTown = (town: TownResult) => ({ place: townPlace(town), isWhole: town.isWhole });
  const ofArea = (found: AreaResult) => ({ place: areaPlace(found), isWhole: found.isWhole });
  return {
    found: [
      ...towns.filter(leads).map(ofTown),
      ...whole.map(ofArea),
      ...towns.filter((town) => !leads(town)).map(ofTown),
    ],
    begun: areas
      .filter(({ isWhole }) => !isWhole)
      .slice(0, TOWNS_MAX)
      .map(ofArea),
  };
}

function overlaps(a: Bounds, b: Bounds): boolean {
  return a[0] <= b[2] && b[0] <= a[2] && a[1] <= b[3] && b[1] <= a[3];
}

/**
 * Countries that match the typed text. Half of the name is enough to prefer a country. Before that, towns are as
 * likely. `codes` are those that another of their names matches.
 */
function countriesLike(
  typed: string,
  countries: readonly Label[],
  codes: readonly string[],
): Record<'meant' | 'guessed', Label[]> {
  const letters = plain(typed).trim();
  const [meant, guessed]: [Label[], Label[]] = [[], []];
  if (letters === '') return { meant, guessed };
  for (const country of countries) {
    const like = [...countryNames(country), country.name]
      .map(plain)
      .filter((name) => ` ${name}`.includes(` ${letters}`));
    if (codes.includes(country.code) || like.some((name) => letters.length * 2 >= name.length))
      meant.push(country);
    else if (like.length > 0) guessed.push(country);
  }
  const isWhole = (country: Label) => countryNames(country).some((name) => plain(name) === letters);
  return { meant: meant.sort((a, b) => Number(isWhole(b)) - Number(isWhole(a))), guessed };
}

function positionPlace(position: Position): Place {
  const name = writePosition(rounded(position));
  return { key: name, name, where: '', position, zoom: POSITION_ZOOM, bounds: null };
}

function placeOf(country: Label, land: readonly Shape[]): Place {
  const { at, name } = country;
  return {
    key: name,
    name: namesOf(country)[0] ?? name,
    where: t('map.find.country'),
    position: toPosition(at),
    zoom: 0,
    bounds: boundsOf(country, land),
  };
}

/** The bounds of the country's largest part. */
function boundsOf({ at, width }: Label, land: readonly Shape[]): Bounds | null {
  const off = ({ left, right }: Shape) => Math.abs(right - left - width);
  const [part] = land
    .filter(({ left, top, right, bottom }) => left < at.x && at.x < right && top < at.y && at.y < bottom)
    .sort((a, b) => off(a) - off(b));
  if (!part) return null;
  const [north, west] = toPosition({ x: part.left, y: part.top });
  const [south, east] = toPosition({ x: part.right, y: part.bottom });
  return [south, west, north, east];
}

function ownPlace({ name, position: [lat = 0, lon = 0] }: OwnPlaceBody): Place {
  const where = t('map.find.own');
  return { key: `own ${name}`, name, where, position: [lat, lon], zoom: SPOT_ZOOM, bounds: null };
}

function areaPlace({ area, name: typed }: AreaResult): Place {
  const { names, german, country, bounds } = area;
  const [name = ''] = names;
  const [south, west, north, east] = bounds;
  const isSpot = Math.max(north - south, east - west) <= SPOT_DEGREES;
  const within = namesOf({ code: country, name: '' })[0] ?? '';
  // That tells the state of Salzburg from the city.
  const where = isSpot || within === '' ? within : t('map.find.area', { country: within });
  return {
    key: `area ${name} ${country}`,
    // The data does not say which name of an island or a lake is the German one, so `Kreta` stays as it was typed.
    name: texts.language === 'de' ? german || typed : name,
    where,
    position: [(south + north) / 2, (west + east) / 2],
    zoom: SPOT_ZOOM,
    bounds: isSpot ? null : bounds,
  };
}

function townPlace({ town, name, country, near, position, zoom }: TownResult): Place {
  const where = near === null ? country : t('map.find.near', { country, town: near });
  return { key: String(town), name, where, position, zoom, bounds: null };
}
