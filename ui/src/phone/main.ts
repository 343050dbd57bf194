/** Entry point of a phone's page for uploads. Its address ends with `#TOKEN,ADDRESS,ADDRESS…`. */
import '../design/tokens.css';
import '../design/base.css';
import { mount } from 'svelte';
import { language } from '../i18n/small-page';
import { read, write } from '../settings/stored';
import Phone from './Phone.svelte';
import { Sending } from './sending.svelte';

const LINK_KEY = 'kinfolio.phone';

document.documentElement.lang = language;
addEventListener('hashchange', () => location.reload());

if (location.hash.length > 1) write(LINK_KEY, location.hash.slice(1));
const [token = '', ...hosts] = (location.hash.slice(1) || read(LINK_KEY, '')).split(',');
const sending = new Sending(token, hosts);
const target = document.getElementById('app');
addEventListener('beforeunload', (event) => sending.isBusy && event.preventDefault());
void sending.open();
if (target) mount(Phone, { target, props: { sending } });
