/**
 * Builds a page for people without access to the app, after the app. The mode names it: `share` for visitors of a
 * shared album, `cloud` for those of a link in a cloud, `phone` for uploads, and `tv`. It shares no script with the app,
 * and all its files begin with its name, so that a port or a reverse proxy can pass on only these.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type Plugin } from 'vite';

/** Puts the script and the styles into the page, because each file in a cloud would need a signature of its own. */
function oneFile(): Plugin {
  return {
    name: 'kinfolio-one-file',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const take = (name: string) => {
          const file = bundle[name];
          if (!file) throw new Error(`the build has no ${name}`);
          Reflect.deleteProperty(bundle, name);
          // These would end the element early, or begin a comment in it.
          return String(file.type === 'chunk' ? file.code : file.source).replace(
            /<(\/script|!--)/g,
            '\\x3C$1',
          );
        };
        return html
          .replace(
            /<link rel="stylesheet"[^>]* href="\/(.+?)">/,
            (_, name: string) => `<style>${take(name)}</style>`,
          )
          .replace(
            /<script type="module"[^>]* src="\/(.+?)"><\/script>/,
            (_, name: string) => `<script type="module">${take(name)}</script>`,
          );
      },
    },
  };
}

/** TVs keep the browser that they were sold with. LG's of 2018 and 2019 have this version. */
const TV_BROWSER = 'chrome53';

/**
 * Loads the script as a classic one, because modules came with Chromium 61. A TV that cannot run even that keeps a
 * sentence which the script would have removed. Only a script can choose a language, so the page has it in all.
 */
function forOldBrowsers(): Plugin {
  const folder = new URL('src/i18n/tv/', import.meta.url);
  const sentence = (file: string) => {
    const { old } = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as { old: string };
    return `<p lang="${file.replace('.json', '')}">${old.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</p>`;
  };
  return {
    name: 'kinfolio-old-browsers',
    transformIndexHtml: {
      order: 'post',
      handler: (html) =>
        html
          .replace('<script type="module"', '<script defer')
          .replace('<div id="old">', (start) => start + readdirSync(folder).map(sentence).join('')),
    },
  };
}

export default defineConfig(({ mode }) => ({
  plugins: [svelte(), mode === 'cloud' && oneFile(), mode === 'tv' && forOldBrowsers()],
  publicDir: false,
  build: {
    target: mode === 'tv' ? TV_BROWSER : 'es2023',
    modulePreload: false,
    emptyOutDir: false,
    // Otherwise the styles of a classic script would be inside it.
    cssCodeSplit: mode !== 'tv',
    rolldownOptions: {
      input: `${mode}.html`,
      output: mode === 'tv' ? { format: 'iife', assetFileNames: 'assets/tv-[hash][extname]' } : {},
    },
  },
}));
