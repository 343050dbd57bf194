/**
 * The entry point of a phone's page.
 *
 * A phone that only sends photos stays on this page. The phone of a family member gets its cookie here, and goes on to
 * the app. The address says what is wanted:
 *
 * | part                      | meaning                                                            |
 * | ------------------------- | ------------------------------------------------------------------ |
 * | `#TOKEN,ADDRESS,ADDRESS…` | the link in a scanned code: a token, and the addresses of the PCs  |
 * | `?at=/albums`             | the page of the app to go on to                                    |
 * | `#/albums`                | the same, if the app has sent the phone here                       |
 * | `?send`                   | a family member's phone stays here, to add photos                  |
 * | `&keep`                   | the page shows how the phone can keep photos                       |
 */
import '../design/tokens.css';
import '../design/base.css';
import { mount } from 'svelte';
import { addressOfPage, checkTrust, isConnecting } from '../offline/connecting';
import { readAsOf, deleteCopyAndChoices } from '../offline/registration';
import { read, write } from '../settings/stored';
import Phone from './Phone.svelte';
import { Sending } from './sending.svelte';
import { language } from './texts';

/** Where a phone that only sends photos keeps its link. */
const LINK_KEY = 'kinfolio.phone';

const query = new URLSearchParams(location.search);
const fragment = location.hash.slice(1);
const isSentByApp = fragment.startsWith('/');
const scannedLink = isSentByApp ? '' : fragment;
const pageOfApp = isSentByApp ? fragment : (query.get('at') ?? '');
const staysToSend = query.has('send');

// A family member's phone has its cookie instead of a link.
const link = scannedLink || (staysToSend ? '' : read(LINK_KEY, ''));
const [token = '', ...hosts] = link.split(',');
const sending = new Sending(token, hosts);

function start(): void {
  const isFromWorker = isControlledByWorker() && !isConnecting();
  const hasCopy = readAsOf() !== null;
  if (scannedLink && isFromWorker) {
    // A scanned code must load the page from a PC, or the browser would never warn of a new certificate.
    location.replace(addressOfPage({ connects: true }));
  } else if (!scannedLink && !staysToSend && !isConnecting() && hasCopy) {
    // The app opens without a PC, and this page does not.
    goToApp();
  } else {
    void connect();
  }
}

/** Asks a PC what kind of phone this is, and leads it to where it belongs. */
async function connect(): Promise<void> {
  const isDistrusted = (scannedLink || isConnecting()) && (await checkTrust(token)) === false;
  if (isDistrusted && isControlledByWorker()) {
    // The worker is removed now, but it controls this page until that is loaded again.
    location.reload();
    return;
  }

  await sending.open();
  if (sending.phase === 'unknown') {
    // A phone that was removed keeps no photos. A wrong link says nothing about the phone.
    if (!scannedLink) await deleteCopyAndChoices();
    return;
  }

  write(LINK_KEY, sending.isFamily ? '' : link);
  if (!sending.isFamily) return;
  if (staysToSend) {
    // The token leaves the address, and so does the parameter that has led past the worker.
    history.replaceState(null, '', new URL(addressOfPage({ connects: false })).search);
  } else {
    goToApp();
  }
}

function isControlledByWorker(): boolean {
  return Boolean(navigator.serviceWorker?.controller);
}

function goToApp(): void {
  location.replace(`/#${pageOfApp}`);
}

document.documentElement.lang = language;
// Scanning another code changes only the fragment, which loads nothing by itself.
addEventListener('hashchange', () => location.reload());
// The browser asks before it closes a page that is still sending.
addEventListener('beforeunload', (event) => sending.isBusy && event.preventDefault());

start();
const target = document.getElementById('app');
if (target) mount(Phone, { target, props: { sending, guides: query.has('keep') } });
