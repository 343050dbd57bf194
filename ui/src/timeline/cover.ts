/** Chooses the photo that stands for a month or a day. Pure. */
import type { Row } from '../backend/types';
import { brightness } from './placeholder';

/** Below this, a picture looks black. Above the other, it is mostly paper or the white of a screen. */
const [DARK, PALE] = [0.16, 0.9];

/** Photos in usual formats and with usual light come first, and among them what people have marked. */
export function coverOf(rows: readonly Row[]): Row | null {
  const merits = ({ thumbhash, ratio, favorite, rating }: Row) => {
    const light = brightness(thumbhash);
    // Phones have screens that are narrower than any photo.
    const isUsual = ratio > 0.55 && ratio < 2 && light < PALE;
    return Number(light > DARK) * 100 + Number(isUsual) * 20 + Number(favorite) * 6 + rating;
  };
  return rows.toSorted((a, b) => merits(b) - merits(a))[0] ?? null;
}
