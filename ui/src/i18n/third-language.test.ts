/** Adds a generated language as files only, and looks for English that is built into the code. */
import '../test-setup';
import { readdirSync, readFileSync } from 'node:fs';
import { cleanup, render, screen } from '@testing-library/svelte';
import { parse } from 'svelte/compiler';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import { PAGES } from '../navigation/pages';
import { Root } from '../test-app';
import { scriptedBackend, type BackendOptions } from '../testing/backend';
import { aPhoto } from '../testing/fixtures';
import { PSEUDO, pseudo } from '../testing/pseudo-language';
import { loadTexts, t, texts } from './i18n';
import { pageTexts } from './small-page';
import visit from './visit/en.json';

// The setup has loaded the app in English. It is loaded again, as on a computer that speaks the pseudo-language.
vi.hoisted(() => {
  vi.resetModules();
  Object.assign(window, { kinfolioLanguages: ['uk-UA', 'en'] });
});

vi.mock('./files', async (original) => {
  const { FIRST_FILES, LATER_FILES } = await original<typeof import('./files')>();
  const { PSEUDO, pseudo } = await import('../testing/pseudo-language');
  const later = Object.entries(LATER_FILES)
    .filter(([path]) => path.endsWith('/en.json'))
    .map(([path, load]) => [path.replace('/en.', `/${PSEUDO}.`), () => load().then(pseudo)]);
  const first = pseudo(FIRST_FILES['./first/en.json'] ?? {});
  return {
    FIRST_FILES: { ...FIRST_FILES, [`./first/${PSEUDO}.json`]: first },
    LATER_FILES: { ...LATER_FILES, ...Object.fromEntries(later) },
  };
});

vi.mock('../map/atlas', async () => (await import('../map/test-towns')).emptyWorld());

await loadTexts();

/** The attributes and properties of components that people read or hear. */
const READ = ['aria-label', 'title', 'placeholder', 'alt', 'label', 'lead', 'hint', 'text'];

/** Names, commands and examples that are the same in every language. */
const UNIVERSAL = [
  'kinfolio recovery-key',
  'kinfolio-key1…',
  'Kinfolio',
  'http://nas.local:2283',
  'https://photos.example.org',
  'MIT OR Apache-2.0',
  'Natural Earth',
  'GeoNames',
  'OpenStreetMap',
  'CC BY 4.0',
  'ODbL 1.0',
  'Deutsch',
  'English',
  '(Esc)',
  'UTC',
  'ISO',
  ' mm',
  'JPEG',
  // The name of a tag in the sample photo's EXIF.
  'Make',
];

function latinWords(text: string): string[] {
  return UNIVERSAL.reduce((rest, name) => rest.replaceAll(name, ' '), text).match(/[a-z]{2,}/gi) ?? [];
}

let app: App | undefined;

afterEach(() => {
  app?.stop();
  cleanup();
});

async function open(options: BackendOptions = {}) {
  const backend = scriptedBackend(options);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return { backend, app };
}

/** All strings that the mocks of a backend have answered, such as the names of devices and files. */
function answers(value: unknown): string[] {
  if (vi.isMockFunction(value)) return answers(value.mock.settledResults.map((result) => result.value));
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value ? Object.values(value).flatMap(answers) : [];
}

/** The texts on the page with a Latin word that the library has not supplied. */
async function builtIn(backend: object): Promise<string[]> {
  await vi.dynamicImportSettled();
  await vi.advanceTimersByTimeAsync(1000);
  const supplied = new Set(answers(backend).flatMap(latinWords));
  const shown = [...document.body.querySelectorAll(':not(code, kbd)')].flatMap((element) => [
    ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
    ...READ.map((name) => element.getAttribute(name) ?? ''),
  ]);
  expect(shown.join(), 'the page is shown').toMatch(/[а-я]/);
  return [...new Set(shown)].filter((text) => latinWords(text).some((word) => !supplied.has(word)));
}

describe('a language that has only translation files', () => {
  it('is chosen for a computer that speaks it, and offered in the settings', async () => {
    expect(texts.language).toBe(PSEUDO);
    expect(t('app.photos', { count: 3 })).toBe('3 пхотос');
    const { app } = await open();
    app.browsing.show({ name: 'settings' });
    const list = await screen.findByTestId<HTMLSelectElement>('prefs-language');
    expect([...list.options].map(({ value, text }) => [value, text])).toContainEqual([PSEUDO, 'енглисх']);
  });

  it('has the messages and errors of the library', () => {
    const empty = { id: 'file.empty', sentence: 'it is empty (0 bytes)', values: {} } as const;
    expect(texts.messages([empty], 'English')).toBe('ит ис емпты (0 бытес)');
    expect(latinWords(texts.problem('read_only', null, 'in English'))).toEqual([]);
    expect(texts.errorIn(['join'], 'no_quorum')).toMatch(/^[^a-z]+$/i);
  });

  it('reaches the pages that are built apart from the app', () => {
    vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['xx', `${PSEUDO}-UA`, 'en']);
    const page = pageTexts({ './visit/en.json': visit, [`./visit/${PSEUDO}.json`]: pseudo(visit) });
    expect([page.language, page.t('count', { count: 21 })]).toEqual([PSEUDO, '21 пхото']);
  });
});

describe('no English is built into', () => {
  it.each(PAGES.map(({ name }) => name))('the page %s', async (name) => {
    const { backend, app } = await open({ devices: 2 });
    app.browsing.show({ name });
    expect(await builtIn(backend)).toEqual([]);
  });

  it('the viewer', async () => {
    const { backend, app } = await open();
    await screen.findAllByTestId('photo-tile');
    app.browsing.viewer.open(rowOf(aPhoto(0)), app.browsing.timeline.grid);
    await screen.findByTestId('viewer');
    expect(await builtIn(backend)).toEqual([]);
  });

  it('the first start', async () => {
    const { backend } = await open({ library: false });
    await screen.findByTestId('door-restore');
    expect(await builtIn(backend)).toEqual([]);
  });

  // This also covers the dialogs and states that the tests above do not open.
  it('the markup of any component', () => {
    const paths = readdirSync('src', { recursive: true, encoding: 'utf8' });
    const components = paths.filter((path) => path.endsWith('.svelte'));
    const found = components.flatMap((path) =>
      englishInMarkup(readFileSync(`src/${path}`, 'utf8')).map((word) => `${path}: ${word}`),
    );
    expect(components.length).toBeGreaterThan(100);
    expect(found).toEqual([]);
  });
});

it('built-in English is found in markup and on a page', async () => {
  const markup = `<p class="note" title="Hello">{t('app.retry')}{#if many}again{/if}</p>`;
  expect(englishInMarkup(markup)).toEqual(['Hello', 'again']);
  const { backend } = await open();
  (await screen.findAllByTestId('photo-tile'))[0]?.setAttribute('title', 'Built in');
  expect(await builtIn(backend)).toEqual(['Built in']);
});

function englishInMarkup(source: string): string[] {
  function wordsIn(node: unknown): string[] {
    if (typeof node !== 'object' || node === null) return [];
    const { type, name = '', data = '' } = node as { type?: string; name?: string; data?: string };
    if (type === 'Text') return latinWords(data);
    if (type === 'StyleDirective' || (type === 'Attribute' && !READ.includes(name))) return [];
    return Object.values(node).flatMap(wordsIn);
  }
  return wordsIn(parse(source, { modern: true }).fragment);
}
