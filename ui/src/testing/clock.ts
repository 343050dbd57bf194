/**
 * Every test runs on a fake clock, which advances only while the test waits. So a busy machine cannot expire a notice
 * or a wait, and the UI's delays cost no real time.
 */
import { configure } from '@testing-library/svelte';
import { beforeEach, vi } from 'vitest';

// Testing Library advances fake timers in `waitFor` and `findBy…` only through this global.
Object.assign(globalThis, { jest: { advanceTimersByTime: vi.advanceTimersByTime } });

configure({
  asyncUtilTimeout: 15_000,
  // Loading a module takes real time, during which the clock stands still.
  async unstable_advanceTimersWrapper(advance) {
    await vi.dynamicImportSettled();
    await advance();
    await vi.dynamicImportSettled();
  },
});

beforeEach(() => void vi.useFakeTimers());
