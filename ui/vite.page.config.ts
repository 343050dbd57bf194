/**
 * Builds a page for people without access to the app, after the app. The mode names it: `share` for visitors of a
 * shared album, `cloud` for those of a link in a cloud, `phone` for uploads, and `tv`. It shares no script with the app,
 * and all its files begin with its name, so that a port or a reverse proxy can pass on only these.
 */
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

export default defineConfig(({ mode }) => ({
  plugins: [svelte(), mode === 'cloud' && oneFile()],
  publicDir: false,
  build: {
    // TVs keep the browser that they were sold with. This one is from 2019.
    target: mode === 'tv' ? 'chrome63' : 'es2023',
    modulePreload: false,
    emptyOutDir: false,
    rolldownOptions: { input: `${mode}.html` },
  },
}));
