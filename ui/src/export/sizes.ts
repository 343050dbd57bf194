/** The sizes of copies for other people, by their longest edge in pixels. */
export const SIZES = { small: 1280, large: 2560, full: undefined } as const;

export type Size = keyof typeof SIZES;
