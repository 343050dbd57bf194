/**
 * Builds the page for visitors of a shared album, after the app. It shares no script with the app, and all its files
 * begin with `share`, so that a reverse proxy can pass on only these.
 */
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';

export default defineConfig({
  plugins: [svelte()],
  publicDir: false,
  build: {
    target: 'es2023',
    modulePreload: false,
    emptyOutDir: false,
    rolldownOptions: { input: 'share.html' },
  },
});
