/**
 * Entry point of a phone's page. Its address ends with `#TOKEN,ADDRESS,ADDRESS…`. The phone of a family member gets its
 * cookie here and goes on to the app, to the page in `?at=`. With `?send` it stays, and with `&keep` it
 * shows how the phone can keep photos. A scanned code always loads the page from a PC, past the service worker.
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

const LINK_KEY = 'kinfolio.phone';

document.documentElement.lang = language;
addEventListener('hashchange', () => location.reload());

const query = new URLSearchParams(location.search);
const hash = location.hash.slice(1);
// A redirect from the app keeps the page that was open, such as `#/albums`.
const [given, page] = hash.startsWith('/') ? ['', hash] : [hash, query.get('at') ?? ''];
const link = given || (query.has('send') ? '' : read(LINK_KEY, ''));
const [token = '', ...hosts] = link.split(',');
const sending = new Sending(token, hosts);

async function open(): Promise<void> {
  const isDistrusted = (given || isConnecting()) && (await checkTrust(token)) === false;
  // The worker is removed, but it controls this page until that is loaded again.
  if (isDistrusted && navigator.serviceWorker?.controller) return location.reload();
  await sending.open();
  // A phone that was removed keeps no photos. A wrong link says nothing about the phone.
  if (sending.phase === 'unknown') return given ? undefined : deleteCopyAndChoices();
  write(LINK_KEY, sending.isFamily ? '' : link);
  if (!sending.isFamily) return;
  if (query.has('send')) history.replaceState(null, '', new URL(addressOfPage({ connects: false })).search);
  else location.replace(`/#${page}`);
}

const target = document.getElementById('app');
addEventListener('beforeunload', (event) => sending.isBusy && event.preventDefault());
const isStored = Boolean(navigator.serviceWorker?.controller) && !isConnecting();
if (given && isStored) location.replace(addressOfPage({ connects: true }));
// The app opens without a PC, and this page does not.
else if (!given && !query.has('send') && !isConnecting() && readAsOf() !== null)
  location.replace(`/#${page}`);
else void open();
if (target) mount(Phone, { target, props: { sending, guides: query.has('keep') } });
