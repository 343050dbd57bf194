import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend } from '../testing/backend';
import { EVERYTHING, READING } from '../testing/permissions';
import { linkOf, pageOf } from './pages';

let app: App | undefined;

afterEach(() => {
  app?.stop();
  cleanup();
});

async function open(may = EVERYTHING) {
  const backend = scriptedBackend({ photos: 12, desktop: false });
  backend.access.session.mockResolvedValue({ scope: 'admin', signed_in: true, has_password: false, may });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findByTestId('page-household');
  await screen.findAllByTestId('photo-tile');
  return app.browsing;
}

const links = () =>
  within(screen.getByRole('navigation', { name: 'Pages' }))
    .getAllByRole('listitem')
    .map((item) => item.textContent.trim())
    .join(', ');

async function press(...keys: string[]) {
  for (const key of keys) await fireEvent.keyDown(document.body, { key });
}

describe('the sidebar', () => {
  it('has nine links, and the rest behind one of them', async () => {
    await open();
    expect(links()).toBe('Photos, Albums, People, Map, Favourites, Tags, Tidy up, More, Household');
    await fireEvent.click(screen.getByTestId('more-links'));
    expect(links()).toContain('More, Recently added, Videos, Folders, Archive, Hidden, Trash, Household');
  });

  it('marks the link of the page that contains a former one', () => {
    const addresses = ['#/years', '#/places/Italy', '#/alike', '#/files', '#/tag/garden'];
    expect(addresses.map((one) => linkOf(pageOf(one)))).toEqual(['photos', 'map', 'tidy', 'folders', 'tags']);
  });

  it('can be skipped', async () => {
    await open();
    await fireEvent.click(screen.getByRole('link', { name: 'Skip to the photos' }));
    expect(document.activeElement).toBe(screen.getAllByTestId('photo-tile')[0]);
    expect(location.hash).toBe('#/photos');
  });
});

describe('a caller who can only look', () => {
  it('gets no link, button or shortcut that would be refused', async () => {
    const { navigation } = await open(READING);
    await fireEvent.click(screen.getByTestId('more-links'));
    expect(links()).not.toMatch(/Tidy up|Hidden/);
    expect(screen.queryByTestId('import-button')).toBeNull();
    await press('g', 'u');
    expect(navigation.page.name).toBe('photos');
    await press('?');
    expect((await screen.findByTestId('keys')).textContent).not.toMatch(/Undo|Import|Tidy up/);
  });

  it('is told so at the address of such a page', async () => {
    (await open(READING)).show({ name: 'hidden' });
    expect((await screen.findByTestId('not-allowed')).textContent).toContain(
      'not available with your access',
    );
  });
});

describe('zooming out', () => {
  it('drops the headings of days, goes on to the years, and a month leads back', async () => {
    const { zoom } = await open();
    await press('-', '-');
    expect(screen.queryByTestId('day-heading')).toBeNull();
    expect(screen.getByTestId('zoom-months').getAttribute('aria-pressed')).toBe('true');
    await press('-', '-');
    expect((await screen.findByTestId('year')).textContent).toMatch(/2024\s+12 photos/);
    expect(location.hash).toBe('#/years');
    expect(await faults(document.body)).toEqual([]);
    await fireEvent.click(screen.getAllByTestId('month-cover')[0] as HTMLElement);
    await waitFor(() => expect(document.activeElement).toBe(screen.getAllByTestId('photo-tile')[0]));
    expect(zoom.level).toBe('days');
  });
});
