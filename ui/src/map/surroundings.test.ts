import { expect, it } from 'vitest';
import { toWorld } from './projection';
import { gridOf, scaleOf } from './surroundings';

it('has a round scale and a grid at every close zoom, also in the far north and at the date line', () => {
  for (const position of [
    [43.77, 11.25],
    [78.2, 15.6],
    [-17, 180],
    [0, 0],
  ] as [number, number][])
    for (let zoom = 10; zoom <= 18; zoom += 0.5) {
      const view = { ...toWorld(position), zoom, width: 1200, height: 1200 };
      const { metres, pixels } = scaleOf(view);
      expect(String(metres)).toMatch(/^[125]0*$/);
      expect(pixels).toBeGreaterThan(40);
      expect(pixels).toBeLessThanOrEqual(110);
      for (const lines of Object.values(gridOf(view))) {
        expect(lines.length).toBeGreaterThan(0);
        expect(lines.every((at) => at > -1 && at < 1201)).toBe(true);
      }
    }
});
