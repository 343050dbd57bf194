/**
 * Entry point: chooses the backend and mounts the UI. `Root.svelte` shows the phase of the library, and
 * `Library.svelte` the page. The first photos appear quickly because everything else waits: other pages are scripts of
 * their own, and the library's workers that read all photos wait for `after_first_photos`.
 *
 * - `app/`: `App` and the parts that all folders share
 * - `backend/`: the interface to the library, for the window, the browser and tests
 * - `design/`: colours, sizes, base styles and shared controls
 * - `navigation/`: the table of pages, the open page and its address, the sidebar and the phone's bottom bar
 * - `commands/`: keyboard shortcuts, in one table
 * - `timeline/`: the photo grid with its months, rows, scrolling and bursts
 * - `selection/`: selected photos, and what is done to them
 * - `viewer/`, `history/`, `edit/`: one photo with its details and history, and rotating, cropping and straightening
 * - `search/`: the search box, results, facets and saved searches
 * - `map/`, `places/`: the offline map, the page Places and own places
 * - `organise/`, `alike/`, `trash/`: albums and tags, look-alikes, and the trash
 * - `tidy/`, `folders/`, `hidden/`: the pages Tidy up, Folders, Other files, Hidden and Archive
 * - `people/`: the People page, faces in the viewer, and the switches for recognition
 * - `import/`, `export/`: files in and out
 * - `links/`, `visit/`: links, and the page for their visitors, which is built from `ui/share.html` and `ui/cloud.html`
 * - `tv/`: playing on a TV, and the TV's page, which is built from `ui/tv.html`
 * - `offline/`: the copy of the library on a phone, and the service worker
 * - `arrivals/`: the settings for watched folders, phones and moving in
 * - `in-place/`: the family's own folders on the page Household, and the question where a missing one is now
 * - `phone/`: the page on which a phone uploads, which is built from `ui/phone.html`
 * - `household/`: first start, joining, devices, backup and recovery
 * - `settings/`, `access/`, `shell/`: settings, the password and tokens, and how the app behaves on the desktop
 * - `i18n/`: all texts, in JSON files for each language
 */
import './design/tokens.css';
import './design/base.css';
import { mount } from 'svelte';
import { signInByAddress } from './access/sign-in-code';
import { App } from './app/app';
import Root from './Root.svelte';
import { codeOf, messageOf, type Backend } from './backend/backend';
import { WebBackend } from './backend/web';
import { loadTexts, t, texts } from './i18n/i18n';
import { addressOfPage, checkTrust, isConnecting } from './offline/connecting';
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
    if (isConnecting()) {
      await checkTrust();
      return location.replace(addressOfPage({ connects: false }));
    }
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
