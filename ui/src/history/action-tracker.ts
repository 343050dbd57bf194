/**
 * Tracks which action is the last one in this window. Ctrl+Z runs the Undo of a notice only as long as no other action
 * follows, such as a rating in the viewer, which has no notice.
 */
import type { Backend } from '../backend/backend';

/** Calls that change what the next undo reverts. */
const ACTING: ReadonlySet<keyof Backend> = new Set([
  'edit',
  'editMany',
  'shift',
  'rotate',
  'redo',
  'keepBest',
  'answerProposals',
  'decideFaces',
  'makeLabel',
  'renameLabel',
  'removeLabel',
  'savePlace',
  'removePlace',
  'upload',
  'undo',
] as const);

export class ActionTracker {
  private running = 0;
  /** Set after parallel actions: their order is unknown here. */
  private together = false;
  private readonly begun: () => void;

  /** `begun` is called before every action. */
  constructor(begun: () => void) {
    this.begun = begun;
  }

  /** Whether the action that has just finished is certainly the last one. */
  get settled(): boolean {
    return this.running === 0 && !this.together;
  }

  /** Wraps a backend to track its actions. */
  watch(backend: Backend): Backend {
    return new Proxy(backend, {
      get: (target, name) => {
        const value: unknown = Reflect.get(target, name);
        if (typeof value !== 'function') return value;
        const call = (...given: unknown[]): unknown => Reflect.apply(value, target, given);
        return ACTING.has(name as keyof Backend)
          ? (...given: unknown[]) => this.follow(() => call(...given) as Promise<unknown>)
          : call;
      },
    });
  }

  private async follow(act: () => Promise<unknown>): Promise<unknown> {
    this.together = this.running > 0;
    this.running += 1;
    this.begun();
    try {
      return await act();
    } finally {
      this.running -= 1;
    }
  }
}
