import axe from 'axe-core';
import { runTimersUntil } from './timers';

/** The accessibility violations within `root`. jsdom does not render, so colour contrast is not checked. */
export async function faults(root: Element = document.body, rules: axe.RuleObject = {}): Promise<string[]> {
  const { violations } = await runTimersUntil(
    axe.run(root, {
      rules: { 'color-contrast': { enabled: false }, ...rules },
      // Otherwise axe also describes every element that passes, which is slow.
      resultTypes: ['violations'],
    }),
  );
  return violations.map((violation) => `${violation.id}: ${violation.nodes[0]?.html ?? ''}`);
}
