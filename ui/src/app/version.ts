/** `vite.config.ts` replaces this name with the version in the workspace's `Cargo.toml`. */
declare const KINFOLIO_VERSION: string;

/** The version of Kinfolio, such as `1.2.0`. */
export const version = KINFOLIO_VERSION;
