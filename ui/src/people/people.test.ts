import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app.svelte';
import { MemoryBackend } from '../backend/memory';
import type { JobStatus } from '../backend/types';
import { changeLine } from '../history/change-texts';
import { addressOf, pageOf, pageOfPerson, type Page } from '../navigation/pages';
import { Root } from '../test-app';
import { bornOn, today } from '../timeline/on-this-day.svelte';
import { ageText, nameOffers } from './faces';

let app: App | undefined;
let backend: MemoryBackend;
let ids: string[];

/** The groups `a`, `b` and `c` have 6, 5 and 5 photos. Two photos show both `a` and `b`. */
async function open(page: Page, prepare: () => unknown = () => undefined): Promise<App> {
  backend = new MemoryBackend({ photos: 30 });
  ids = (await backend.search('', { limit: 30 })).photos.map(({ id }) => id);
  for (const { name } of await backend.labels('people')) await backend.removeLabel('people', name);
  backend.people.find('a', ids.slice(0, 6));
  backend.people.find('b', ids.slice(4, 9));
  backend.people.find('c', ids.slice(10, 15));
  await prepare();
  app = new App(backend);
  render(Root, { app });
  await app.check();
  app.show(page);
  return app;
}

const named = (group: string, name: string) => backend.decideFaces({ action: 'name', groups: [group], name });
const click = async (testid: string, at = 0) =>
  fireEvent.click((await screen.findAllByTestId(testid))[at] as HTMLElement);
const cards = () =>
  screen.queryAllByTestId('group-card').map(({ dataset }) => `${dataset['group']} ${dataset['photos']}`);
const untilCards = (...expected: string[]) => waitFor(() => expect(cards()).toEqual(expected));
const untilCount = (testid: string, count: number) =>
  waitFor(() => expect(screen.queryAllByTestId(testid)).toHaveLength(count));
const plain = (text: string | null | undefined) => text?.replace(/[\u2068\u2069]/g, '');
const said = async (testid: string) => plain((await screen.findByTestId(testid)).textContent);
const faceJob = (change: Partial<JobStatus>) => Object.assign(backend.people.status.jobs[0] ?? {}, change);

async function typeName(value: string) {
  const input = await screen.findByTestId('face-name');
  await fireEvent.input(input, { target: { value } });
  await fireEvent.keyDown(input, { key: 'Enter' });
}

afterEach(() => {
  app?.stop();
  app = undefined;
  cleanup();
  localStorage.clear();
});

describe('the People page', () => {
  it('names a group, and the notice undoes it', async () => {
    const { notices } = await open({ name: 'people' }).then(async (app) => {
      await click('face-add-name');
      await typeName(' Anna ');
      await untilCards('person:Anna 6', 'b 5', 'c 5');
      return app;
    });
    expect(plain(notices[0]?.text)).toBe('Named Anna in 6 photos.');
    notices[0]?.action?.run();
    await untilCards('a 6', 'b 5', 'c 5');
  });

  it('merges groups at once, and asks before it merges two names', async () => {
    await open({ name: 'people' }, async () => [await named('a', 'Anna'), await named('b', 'Ben')]);
    for (const at of [2, 1]) await click('face-tick', at);
    await click('people-merge');
    await untilCards('person:Anna 6', 'person:Ben 10');
    for (const at of [1, 0]) await click('face-tick', at);
    await click('people-merge');
    expect(await said('people-merge-named')).toContain('called Ben');
    await click('people-merge-named-go');
    await untilCards('person:Ben 14');
  });

  it('finds two people together', async () => {
    const { search } = await open({ name: 'people' }, async () => [
      await named('a', 'Anna'),
      await named('b', 'Ben'),
    ]);
    for (const at of [0, 1]) await click('face-tick', at);
    await click('people-together');
    expect(search.text).toBe('person:"Anna" person:"Ben"');
    await waitFor(() => expect(search.found.total).toBe(2));
  });

  it('hides a group and shows it again', async () => {
    await open({ name: 'people' });
    await click('face-tick');
    await click('people-hide');
    await untilCards('b 5', 'c 5');
    await click('people-hidden-toggle');
    await click('face-tick', 2);
    await click('people-show');
    await untilCards('a 6', 'b 5', 'c 5');
  });

  it('holds new findings back while a name is typed', async () => {
    await open({ name: 'people' });
    await click('face-add-name');
    const asked = vi.spyOn(backend.library, 'labels');
    backend.people.find('d', ids.slice(20, 25));
    await waitFor(() => expect(asked).toHaveBeenCalled());
    expect(cards()).toHaveLength(3);
    await fireEvent.keyDown(screen.getByTestId('face-name'), { key: 'Escape' });
    await untilCount('group-card', 4);
  });

  it('keeps the selection if a decision fails', async () => {
    const app = await open({ name: 'people' });
    backend.editFault = 'the disk is full';
    await click('face-tick');
    await click('people-hide');
    await waitFor(() => expect(app.notices[0]?.text).toBe('Nothing was changed: the disk is full'));
    expect(await said('face-selection')).toContain('1 selected');
  });

  it('shows the progress and why it waits', async () => {
    await open({ name: 'people' }, () => {
      faceJob({ done: 10, total: 30, other_models: ['Laptop'] });
      backend.people.status.waiting_for = 'battery';
    });
    expect(await said('people-status')).toMatch(/10 of 30 photos.*on battery.*Laptop has another model/s);
  });

  it('says where a missing model belongs, and still shows the groups', async () => {
    await open({ name: 'people' }, () => faceJob({ total: 30, problem: { code: 'no_model', detail: '' } }));
    expect(await said('recognition-problem')).toContain('/home/anna/Kinfolio/models');
    await untilCount('group-card', 3);
  });

  it('offers to switch recognition on', async () => {
    await open({ name: 'people' }, () => faceJob({ enabled: false }));
    await click('people-switch-on');
    await untilCount('people-off', 0);
  });
});

describe('the page of a person', () => {
  const withSuggestions = async () => {
    await named('a', 'Anna');
    backend.people.find('person:Anna', ids.slice(20, 24));
  };

  it('confirms and rejects suggestions', async () => {
    await open(pageOfPerson('Anna'), withSuggestions);
    await click('face-no');
    await untilCount('face-yes', 3);
    await click('face-yes');
    await untilCount('face-yes', 2);
    await click('person-confirm-all');
    await untilCount('face-yes', 0);
    expect(await said('person-note')).toBe('9 photos');
  });

  it('removes, moves and splits selected faces', async () => {
    await open(pageOfPerson('Anna'), () => named('a', 'Anna'));
    await click('face-tick');
    await click('person-reject');
    await untilCount('face', 5);
    await click('face-tick');
    await fireEvent.click(screen.getAllByTestId('face-open')[2] as HTMLElement, { shiftKey: true });
    await click('person-move');
    await typeName('Clara');
    await untilCount('face', 2);
    await click('face-tick');
    await click('person-move');
    await click('move-split');
    await untilCount('face', 1);
    expect(await backend.labels('people')).toEqual([
      { name: 'Anna', count: 1 },
      { name: 'Clara', count: 3 },
    ]);
  });

  it('follows its group through naming, renaming, merging and undo', async () => {
    const app = await open({ name: 'person', group: 'a' });
    const untilAt = (group: string, faces: number) =>
      waitFor(() => {
        expect(pageOf(location.hash)).toEqual({ name: 'person', group });
        expect(screen.getAllByTestId('face')).toHaveLength(faces);
      });
    await click('face-add-name');
    await typeName('Anna');
    await untilAt('person:Anna', 6);
    await click('person-menu');
    await click('person-rename');
    await fireEvent.input(screen.getByTestId('rename-person-name'), { target: { value: 'Anne' } });
    await click('rename-person-go');
    await untilAt('person:Anne', 6);
    await app.undo();
    await untilAt('person:Anna', 6);
    await click('person-menu');
    await click('person-merge');
    await click('merge-option', 1);
    await click('merge-go');
    await untilAt('person:Anna', 11);
  });

  it('loads many faces in pages', async () => {
    await open({ name: 'person', group: 'd' }, () => {
      for (let round = 0; round < 5; round += 1) backend.people.find('d', ids);
    });
    await untilCount('face', 120);
    await click('person-more');
    await untilCount('face', 150);
  });

  it('opens a photo, between the other photos of the group', async () => {
    const { viewer } = await open({ name: 'person', group: 'c' });
    await click('face-open', 3);
    await waitFor(() => expect([viewer.previous?.id, viewer.next?.id]).toEqual([ids[12], ids[14]]));
    viewer.step(1);
    await waitFor(() => expect([viewer.previous?.id, viewer.next?.id]).toEqual([ids[13], undefined]));
  });

  it('says so if the person is gone', async () => {
    await open(pageOfPerson('Nobody'));
    await screen.findByTestId('person-gone');
  });

  it('takes a birthday, which “On this day” remembers', async () => {
    const app = await open(pageOfPerson('Anna'), () => named('a', 'Anna'));
    await click('person-birthday');
    const enter = async (value: string) => {
      await fireEvent.input(screen.getByTestId('birthday-date'), { target: { value } });
      await click('birthday-go');
    };
    await enter('2999-01-01');
    expect(await said('birthday-hint')).toContain('not in the future');
    await enter(`${Number(today().slice(0, 4)) - 8}${today().slice(4)}`);
    await untilCount('birthday-dialog', 0);
    app.show({ name: 'photos' });
    app.onThisDay.enable(true);
    expect(await said('on-this-day-birthday')).toMatch(/Anna’s birthday\s+Born 8 years ago/);
    await click('on-this-day-birthday');
    expect(app.navigation.page).toEqual(pageOfPerson('Anna'));
  });
});

describe('the viewer', () => {
  it('names a face and confirms a suggestion', async () => {
    const { viewer } = await open({ name: 'photos' }, () =>
      backend.people.find('person:Ben', ids.slice(0, 1)),
    );
    await viewer.openAt(ids[0] ?? '');
    await click('face-yes');
    await untilCount('face-yes', 0);
    await click('face-add-name');
    await typeName('Anna');
    await waitFor(() => expect(viewer.record?.photo?.people).toEqual(['Anna', 'Ben']));
    expect(screen.queryAllByTestId('person-chip')).toEqual([]);
  });

  it('shows ages, things and text, and searches for them', async () => {
    const findings = {
      people: ['Anna'],
      ages: { Anna: { years: 4, months: 2 } },
      things: [{ id: 'dog', en: 'dog', de: 'Hund' }],
      text: 'Rechnung',
      comparable: true,
    };
    const { viewer, search } = await open({ name: 'photos' }, () =>
      backend.library.replace([{ ...backend.library.photo(ids[20] ?? ''), ...findings }]),
    );
    await viewer.openAt(ids[20] ?? '');
    expect(await said('person-chip')).toContain('4 years old');
    expect(within(screen.getByTestId('info-panel')).getByDisplayValue('Rechnung')).toBeTruthy();
    await click('info-thing');
    await waitFor(() => expect([viewer.row, search.found.answered]).toEqual([null, 'thing:dog']));
    await viewer.openAt(ids[20] ?? '');
    await click('info-like');
    await waitFor(() => expect(search.found.answered).toBe(`like:${ids[20]}`));
    expect(search.found.sort).toBe('relevance');
    expect(await said('search-chip')).toContain('More like this');
  });
});

it('asks before switching recognition off, but not before switching it on', async () => {
  await open({ name: 'settings' });
  const isOn = (job: string) => screen.getByTestId<HTMLInputElement>(`recognition-${job}`).checked;
  await click('recognition-text');
  await waitFor(() => expect(isOn('text')).toBe(true));
  await click('recognition-faces');
  expect(isOn('faces')).toBe(true);
  await click('recognition-stop-go');
  await waitFor(() => expect(isOn('faces')).toBe(false));
});

it('gives a person with any name an address', () => {
  const page = pageOfPerson('Ö/ma? #1 100%');
  expect(pageOf(addressOf(page))).toEqual(page);
});

it('offers the typed name first, in its known spelling', () => {
  const known = ['Benjamin', 'Zoë'].map((name) => ({ name, count: 1 }));
  const names = (typed: string) => nameOffers(typed, known, true).map(({ name }) => name);
  expect([names('Ben'), names('zoë'), names('')]).toEqual([
    ['Ben', 'Benjamin'],
    ['Zoë'],
    ['Benjamin', 'Zoë'],
  ]);
});

it('gives the age of small children in months', () => {
  const age = (years: number, months: number) => ageText({ years, months });
  expect([age(0, 0), age(1, 6), age(2, 11)]).toEqual(['newborn', '18 months old', '2 years old']);
});

it('remembers a birthday on 29 February in every year', () => {
  const born = (day: string) =>
    bornOn(day, [{ name: 'Leo', birthday: '2020-02-29' }]).map(({ years }) => years);
  expect(['2024-02-29', '2024-03-01', '2025-03-01', '2020-02-29'].map(born)).toEqual([[4], [], [5], []]);
});

it('describes decisions in the history', () => {
  const area = [0, 0, 10, 10];
  const line = changeLine({
    faces: [
      { area, verdict: 'is_not', name: 'Anna' },
      { area, verdict: 'is_not', name: null },
    ],
  });
  expect(plain(line)).toBe('a face is not Anna · took a face out of its group');
});
