/** The operating system of the window or the browser. */
export type System = 'linux' | 'macos' | 'windows';

/** An iPad counts as a Mac, because its keyboards have the same keys. */
export function systemOf(userAgent: string): System {
  if (userAgent.includes('Mac OS X')) return 'macos';
  return userAgent.includes('Windows') ? 'windows' : 'linux';
}

export const SYSTEM = systemOf(navigator.userAgent);
