/** Finds regions, islands, lakes and sights by the names that the search box knows. Pure. */
import type { KnownArea } from './place-file';
import { plain, withoutDots } from './spelling';

export interface AreaResult {
  area: KnownArea;
  /** Whether the typed text is a whole name of it. */
  isWhole: boolean;
  /** That name, or else its usual one. */
  name: string;
}

export class AreaSearch {
  /** Each with its normalised names. */
  private readonly areas: readonly [KnownArea, string[]][];

  constructor(areas: readonly KnownArea[]) {
    this.areas = areas.map((area) => [area, [...area.names, area.german].filter(Boolean).map(spelled)]);
  }

  /** The areas with a word that begins like this, the largest first. Crete is a region and an island, but comes once. */
  find(typed: string): AreaResult[] {
    const letters = spelled(typed);
    const found = new Map<string, AreaResult>();
    for (const [area, names] of letters === '' ? [] : this.areas) {
      const key = `${area.names[0]} ${area.country}`;
      const isWhole = names.includes(letters);
      const fits = isWhole || names.some((name) => begins(name, letters));
      if (!fits || (found.has(key) && (!isWhole || found.get(key)?.isWhole))) continue;
      const name = area.names.find((one) => spelled(one) === letters) ?? area.names[0] ?? '';
      found.set(key, { area, isWhole, name });
    }
    return [...found.values()];
  }
}

/** The form in which names are compared. */
export function spelled(name: string): string {
  return withoutDots(plain(name)).trim();
}

/** Whether a word of a name begins with these letters. Both are `spelled`. */
export function begins(name: string, letters: string): boolean {
  return name.startsWith(letters) || name.includes(` ${letters}`);
}
