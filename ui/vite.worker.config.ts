/** Builds the service worker, with the list of the files that the app and the phone's page need without a PC. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vite';

const dist = new URL('dist/', import.meta.url);

/** The map needs a PC anyway, and its files are larger than all others together. */
const assets = readdirSync(new URL('assets', dist))
  .filter((name) => !/^(world|share|tv)-/.test(name))
  .sort();
const files = [
  '/',
  '/phone',
  '/manifest.json',
  '/kinfolio.svg',
  '/icon.png',
  ...assets.map((name) => `/assets/${name}`),
];

// The names of the assets have hashes already.
const hash = createHash('sha256').update(files.join());
for (const name of ['index.html', 'phone.html', 'manifest.json'])
  hash.update(readFileSync(new URL(name, dist)));

export default defineConfig({
  publicDir: false,
  define: { KINFOLIO_APP: JSON.stringify({ hash: hash.digest('hex').slice(0, 16), files }) },
  build: {
    target: 'es2023',
    emptyOutDir: false,
    lib: { entry: 'src/offline/worker.ts', formats: ['iife'], name: 'worker', fileName: () => 'worker.js' },
  },
});
