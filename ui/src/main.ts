/** Entry point: chooses the backend and mounts the UI. */
import './design/tokens.css';
import './design/base.css';
import { mount } from 'svelte';
import { signInByAddress } from './access/sign-in-code';
import { App } from './app/app';
import Root from './Root.svelte';
import { codeOf, messageOf, type Backend } from './backend/backend';
import { WebBackend } from './backend/web';
import { loadTexts, t, texts } from './i18n/i18n';
import { SCRIPT } from './timeline/marks';
import Unloaded from './Unloaded.svelte';

performance.mark(SCRIPT);

async function chooseBackend(): Promise<Backend> {
  if (!('__TAURI_INTERNALS__' in window)) return new WebBackend();
  const { DesktopBackend } = await import('./backend/desktop');
  return new DesktopBackend();
}

/** Mounts the page. If a lazily loaded script is missing, it shows an error instead of an empty page. */
async function start(target: HTMLElement): Promise<void> {
  document.documentElement.lang = texts.language;
  try {
    const [backend] = await Promise.all([chooseBackend(), loadTexts()]);
    const refused = await signInByAddress(backend);
    const app = new App(backend);
    if (refused)
      app.notices.notify(codeOf(refused) === 'unauthorized' ? t('access.code.wrong') : messageOf(refused));
    app.browsing.preferences.apply();
    // Start the first request before the page is built.
    void app.connection.check();
    mount(Root, { target, props: { app } });
  } catch {
    mount(Unloaded, { target, props: { onretry: () => location.reload() } });
  }
}

// Do not await at the top level: the other scripts import this one and would wait for it.
const target = document.getElementById('app');
if (target) void start(target);
