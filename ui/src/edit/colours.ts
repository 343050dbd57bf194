/** The light and colour of the editor. Pure. */
import type { Adjustments, ToneBody } from '../backend/types';

export const AMOUNTS = ['brightness', 'contrast', 'warmth'] as const;

const levels = ({ black, white, gamma }: ToneBody) => [black, white, Math.round(gamma * 100)];

/** The value of `adjusted` for the whole photo with only the light and colour of these adjustments. */
export function withColours(adjustments: Adjustments): string {
  const { tone, channels } = adjustments;
  const amounts = AMOUNTS.map((name) => adjustments[name] ?? 0);
  if (!tone && !channels && !amounts.some(Boolean)) return 'none';
  const restored = channels ? [channels.red, channels.green, channels.blue].flatMap(levels) : [];
  return [
    '0_0_0_0_10000_10000',
    ...levels(tone ?? { black: 0, white: 255, gamma: 1 }),
    ...amounts,
    ...restored,
  ].join('_');
}
