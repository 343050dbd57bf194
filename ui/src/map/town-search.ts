/** Finds towns by the start of any word of their names, in any language. Pure. */
import { countryNames, namesOf } from './labels';
import { toPosition, type Position } from './projection';
import { plain, withoutDots } from './spelling';
import type { Towns } from './towns';

/** A town in the list of results. */
export interface TownResult {
  town: number;
  name: string;
  country: string;
  /** A larger town nearby, to distinguish results with the same name and country. */
  near: string | null;
  position: Position;
  /** The zoom from which the map shows the name. */
  zoom: number;
  /** Whether the typed text is a whole name of it. */
  isWhole: boolean;
  /** Whether it has at least 100,000 people, or is a capital of some size. */
  isCity: boolean;
}

/** The number of towns that are indexed in one step. */
const PART = 4096;
/** With more matches, the typed text is still too short. */
const MATCHES_MAX = 2000;
/** The factor by which a complete match improves a rank, and by which a match in a foreign name worsens it. */
const WORTH = 20;
/** The most important towns, which are well known enough to describe where another one is. */
const KNOWN = 2000;
const BREAKS = new Set(['', ' ', '\t', '\n']);

interface Part {
  first: number;
  /** The normalised names of these towns, one line per town. */
  text: string;
  /** The start of each line. */
  lines: Uint32Array;
}

export class TownSearch {
  private readonly towns: Towns;
  private readonly parts: Part[] = [];

  private constructor(towns: Towns) {
    this.towns = towns;
  }

  /** Indexes all names. Awaits `pause` regularly, so that the page stays responsive. */
  static async of(towns: Towns, pause: () => Promise<void> | void): Promise<TownSearch> {
    const townSearch = new TownSearch(towns);
    for (let first = 0; first < towns.count; first += PART) {
      townSearch.parts.push(partOf(first, plain(towns.text(first, first + PART))));
      await pause();
    }
    return townSearch;
  }

  /** The most important towns that match `name` or `name, country`. */
  find(typed: string, max: number): TownResult[] {
    const [name = '', ...rest] = typed.split(',').map((part) => plain(part).trim());
    const country = rest.find((part) => part !== '');
    const found = this.matches(name, country);
    // The comma is optional.
    const space = typed.trim().lastIndexOf(' ');
    if (found.length === 0 && country === undefined && space > 0)
      return this.find(`${typed.trim().slice(0, space)},${typed.trim().slice(space)}`, max);
    return this.told(found.slice(0, max), withoutDots(name));
  }

  private matches(name: string, country: string | undefined): number[] {
    if (name === '') return [];
    const spellings = [...new Set([name, withoutDots(name)])];
    const isThere = country === undefined ? () => true : this.countriesLike(country);
    const ranks = new Map<number, number>();
    for (const part of this.parts) {
      if (ranks.size >= MATCHES_MAX) break;
      for (const spelling of spellings)
        eachMatch(part, spelling, (town, names) => {
          if (!isThere(town)) return;
          const rank = this.rank(town, names, spelling);
          if (rank < (ranks.get(town) ?? Infinity)) ranks.set(town, rank);
        });
    }
    return [...ranks].sort((a, b) => a[1] - b[1]).map(([town]) => town);
  }

  /** The rank of a town in the results. Infinity if only a later word of a foreign name matches. */
  private rank(town: number, [usual = '', ...others]: readonly string[], letters: string): number {
    const own = this.towns.ownName(town);
    const names = own === undefined ? [usual] : [plain(own), usual];
    if (names.includes(letters)) return town / WORTH;
    if (others.includes(letters) || names.some((name) => ` ${name}`.includes(` ${letters}`))) return town;
    return others.some((name) => name.startsWith(letters)) ? (town + 1) * WORTH : Infinity;
  }

  private countriesLike(typed: string): (town: number) => boolean {
    const known = new Map<string, boolean>();
    return (town) => {
      const code = this.towns.country(town);
      const before = known.get(code);
      if (before !== undefined) return before;
      const names = countryNames({ code, name: code });
      const like = code.toLowerCase() === typed || names.some((name) => plain(name).startsWith(typed));
      known.set(code, like);
      return like;
    };
  }

  private told(found: readonly number[], letters: string): TownResult[] {
    const answers = found.map((town) => ({
      town,
      name: this.towns.name(town),
      country: namesOf({ code: this.towns.country(town), name: '' })[0] ?? '',
      position: toPosition(this.towns.at(town)),
      zoom: this.towns.from(town),
      isWhole: [this.towns.name(town), ...this.towns.namesOf(town)].some(
        (name) => withoutDots(plain(name)) === letters,
      ),
      isCity: this.towns.size(town) < 2,
    }));
    return answers.map((answer) => {
      const twins = answers.filter(({ name, country }) => name === answer.name && country === answer.country);
      return { ...answer, near: twins.length > 1 ? this.largerBeside(answer.town) : null };
    });
  }

  private largerBeside(town: number): string | null {
    const { x, y } = this.towns.at(town);
    let [nearest, distance] = [-1, Infinity];
    for (let other = 0; other < Math.min(town, KNOWN); other += 1) {
      const at = this.towns.at(other);
      const away = Math.hypot(at.x - x, at.y - y);
      if (away < distance) [nearest, distance] = [other, away];
    }
    return nearest < 0 ? null : this.towns.name(nearest);
  }
}

function partOf(first: number, text: string): Part {
  const lines = [0];
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) lines.push(end + 1);
  return { first, text, lines: Uint32Array.from(lines) };
}

/** Calls `told` for each town with a word that starts with these letters. */
function eachMatch(part: Part, letters: string, told: (town: number, names: string[]) => void): void {
  const { first, text, lines } = part;
  let at = text.indexOf(letters);
  while (at >= 0) {
    if (!BREAKS.has(text.charAt(at - 1))) {
      at = text.indexOf(letters, at + 1);
      continue;
    }
    const line = lineAt(lines, at);
    const end = lines[line + 1] ?? text.length;
    told(first + line, text.slice(lines[line], end - 1).split('\t'));
    at = text.indexOf(letters, end);
  }
}

function lineAt(lines: Uint32Array, at: number): number {
  let [low, high] = [0, lines.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((lines[middle] ?? 0) <= at) low = middle;
    else high = middle - 1;
  }
  return low;
}
