/**
 * Entry point of the TV's page. It shows a code until a parent has entered that, and then plays what was chosen.
 * `old-browsers.test.ts` checks that all it uses exists in the browser of a TV from 2018.
 */
import './tv.css';
import type { TvStatus } from '../backend/types';
import type { Translations } from '../i18n/files';
import { pageTexts } from '../i18n/small-page';
import type english from '../i18n/tv/en.json';
import { Player } from './player';

const { t, language } = pageTexts<keyof typeof english>(
  import.meta.glob<Translations>('../i18n/tv/*.json', { import: 'default', eager: true }),
);

const WAITING_MS = 1500;
/** Each photo is checked when it is loaded. This is for the one on the screen, and the list can be long. */
const PLAYING_MS = 10_000;

const element = (id: string) => document.getElementById(id) as HTMLElement;

let show: TvStatus['show'] = null;
let asking: ReturnType<typeof setTimeout> | undefined;
let isAsking = false;

const player = new Player(
  element('slides'),
  (position) => say('playing', position === 0 ? (show?.title ?? '') : '', player.isPaused ? t('paused') : ''),
  () => void ask(),
);

function say(phase: 'waiting' | 'playing' | 'failed', title: string, how: string, code = '') {
  element('tv').dataset['phase'] = phase;
  element('title').textContent = title;
  element('code').textContent = code.replace(/^\d{3}/, '$& ');
  element('how').textContent = how;
}

/** A TV whose code or show has ended gets a new code. */
async function status(): Promise<TvStatus | 'busy' | 'failed'> {
  let response = await fetch('/api/v1/tv', { credentials: 'same-origin' });
  if (response.status === 404)
    response = await fetch('/api/v1/tv', { method: 'POST', credentials: 'same-origin' });
  if (response.ok) return (await response.json()) as TvStatus;
  return response.status === 409 ? 'busy' : 'failed';
}

async function ask() {
  if (isAsking) return;
  isAsking = true;
  clearTimeout(asking);
  const now = await status().catch(() => 'failed' as const);
  show = typeof now === 'string' ? null : now.show;
  if (!show) player.stop();
  if (typeof now === 'string') say('failed', t(now), t(`${now}.how`));
  else if (!show) say('waiting', t('title'), t('how'), now.code ?? '');
  else {
    if (now.photos.length === 0) say('playing', show.title, t('empty'));
    player.play(now.photos);
  }
  isAsking = false;
  asking = setTimeout(() => void ask(), show ? PLAYING_MS : WAITING_MS);
}

/** Browsers allow this only after a key or a click. Those before Chromium 71 know it by another name. */
function fillScreen(page: HTMLElement & { webkitRequestFullscreen?: () => void }) {
  if (page.requestFullscreen?.()?.catch(() => undefined) === undefined) page.webkitRequestFullscreen?.();
}

function toggle() {
  if (!show) return;
  fillScreen(document.documentElement);
  player.toggle();
  element('how').textContent = player.isPaused ? t('paused') : '';
}

addEventListener('click', toggle);
addEventListener('keydown', ({ key }) => {
  if (key === 'ArrowLeft' || key === 'ArrowRight') player.step(key === 'ArrowRight' ? 1 : -1);
  else if (['Enter', ' ', 'MediaPlayPause'].includes(key)) toggle();
});

document.documentElement.lang = language;
element('old').remove();
void ask();
