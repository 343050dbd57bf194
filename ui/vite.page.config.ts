/**
 * Builds a page for people without access to the app, after the app: `--mode share` for visitors of a shared album,
 * `--mode phone` for uploads. It shares no script with the app, and all its files begin with its name, so that a port or
 * a reverse proxy can pass on only these.
 */
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';

export default defineConfig(({ mode }) => ({
  plugins: [svelte()],
  publicDir: false,
  build: {
    target: 'es2023',
    modulePreload: false,
    emptyOutDir: false,
    rolldownOptions: { input: `${mode}.html` },
  },
}));
