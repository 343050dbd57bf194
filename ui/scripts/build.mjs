/** Builds the app, then the pages that stand alone, and last the service worker, which lists the files of the others. */
import { build } from 'vite';

await build();
for (const mode of ['share', 'cloud', 'phone', 'tv'])
  await build({ configFile: 'vite.page.config.ts', mode });
await build({ configFile: 'vite.worker.config.ts' });
