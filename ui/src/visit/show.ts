/** Mounts the page for visitors. */
import '../design/tokens.css';
import '../design/base.css';
import { mount } from 'svelte';
import type { SharedAlbum } from './shared-album';
import { language } from './texts';
import Visit from './Visit.svelte';

export function show(visit: SharedAlbum): void {
  document.documentElement.lang = language;
  // Another link in the same tab differs only after the `#`.
  addEventListener('hashchange', () => location.reload());
  const target = document.getElementById('app');
  void visit.open();
  if (target) mount(Visit, { target, props: { visit } });
}
