import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { FaceDecision, JobStatus } from '../backend/types';
import { changeLine } from '../history/change-texts';
import { addressOf, pageOf, pageOfPerson, type Page } from '../navigation/pages';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPage, aRecognition, COMMITTED, idsOf, photoId, somePhotos } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import { bornOn, today } from '../memories/on-this-day.svelte';
import { ageText, nameOffers } from './faces';

let app: App | undefined;
let backend: ScriptedBackend;
let ids: string[];
let recognition = aRecognition();

/** The ids of groups, with the numbers of their faces. Face `n` is in photo `n % 30`. */
type Groups = Record<string, number[]>;

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);
const [a, b, c] = [range(0, 6), range(6, 11), range(40, 45)];
const [ANNA, BEN] = ['person:Anna', 'person:Ben'];
const faceRef = (number: number) => ({ photo: photoId(number % 30), area: [number, 0, number + 900, 900] });

function setGroups(groups: Groups, { suggested = [] as number[], hidden = '' } = {}): void {
  const pages = Object.entries(groups).map(([id, numbers]) => {
    const name = id.split(':')[1] ?? null;
    const faces = numbers.map((number) => ({
      ...faceRef(number),
      group: id,
      person: suggested.includes(number) ? null : name,
      suggested: suggested.includes(number) ? name : null,
    }));
    const suggestions = faces.filter((face) => face.suggested).length;
    const group = {
      id,
      name,
      photos: faces.length - suggestions,
      suggestions,
      cover: faces[0] ?? null,
      birthday: null,
      hidden: id === hidden,
    };
    return { group, faces, total: faces.length };
  });
  backend.people.groups.mockResolvedValue(pages.map(({ group }) => group));
  backend.people.group.mockImplementation(async (id, from, limit) => {
    const page = pages.find(({ group }) => group.id === id);
    if (!page) throw new BackendError('group_unknown', 'There is no such group.', { status: 404 });
    return { ...page, faces: page.faces.slice(from, from + limit) };
  });
  for (const photo of backend.photos) {
    photo.faces = pages.flatMap(({ faces }) => faces).filter((face) => face.photo === photo.id);
    photo.people = photo.faces.flatMap(({ person }) => person ?? []);
  }
  backend.emitChange();
}

const afterDecision = (...groups: Parameters<typeof setGroups>) =>
  onNext(backend.decideFaces, () => setGroups(...groups));
const expectDecision = (decision: FaceDecision) => expectSent(backend.decideFaces, decision);

async function open(page: Page, prepare: () => unknown = () => undefined): Promise<App> {
  backend = scriptedBackend({ photos: 30 });
  ids = idsOf(backend.photos);
  setGroups({ a, b, c });
  recognition = aRecognition();
  backend.people.recognition.mockImplementation(async () => structuredClone(recognition));
  await prepare();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show(page);
  return app;
}

const click = async (testid: string, at = 0) =>
  fireEvent.click((await screen.findAllByTestId(testid))[at] as HTMLElement);
const cards = () =>
  screen.queryAllByTestId('group-card').map(({ dataset }) => `${dataset['group']} ${dataset['photos']}`);
const untilCards = (...expected: string[]) => waitFor(() => expect(cards()).toEqual(expected));
const untilCount = (testid: string, count: number) =>
  waitFor(() => expect(screen.queryAllByTestId(testid)).toHaveLength(count));
const plain = (text: string | null | undefined) => text?.replace(/[\u2068\u2069]/g, '');
const said = async (testid: string) => plain((await screen.findByTestId(testid)).textContent);
const faceJob = (change: Partial<JobStatus>) => Object.assign(recognition.jobs[0] ?? {}, change);

async function typeName(value: string) {
  const input = await screen.findByTestId('face-name');
  await fireEvent.input(input, { target: { value } });
  await fireEvent.keyDown(input, { key: 'Enter' });
}

afterEach(() => {
  app?.stop();
  app = undefined;
  cleanup();
});

describe('the People page', () => {
  it('names a group, and the notice undoes it', async () => {
    const notices = await open({ name: 'people' }).then(async (app) => {
      backend.decideFaces.mockResolvedValue({ ...COMMITTED, photos: 6, group: ANNA });
      afterDecision({ [ANNA]: a, b, c });
      await click('face-add-name');
      await typeName(' Anna ');
      await untilCards('person:Anna 6', 'b 5', 'c 5');
      return app.notices.list;
    });
    expect(plain(notices[0]?.text)).toBe('Named Anna in 6 photos.');
    await expectDecision({ action: 'name', groups: ['a'], name: 'Anna' });
    onNext(backend.undo, () => setGroups({ a, b, c }));
    notices[0]?.action?.run();
    await untilCards('a 6', 'b 5', 'c 5');
  });

  it('merges groups at once, and asks before it merges two names', async () => {
    await open({ name: 'people' }, () => setGroups({ [ANNA]: a, [BEN]: b, c }));
    for (const at of [2, 1]) await click('face-tick', at);
    afterDecision({ [ANNA]: a, [BEN]: [...b, ...c] });
    await click('people-merge');
    await expectDecision({ action: 'merge', groups: ['c', BEN] });
    await untilCards('person:Anna 6', 'person:Ben 10');
    for (const at of [1, 0]) await click('face-tick', at);
    await click('people-merge');
    expect(await said('people-merge-named')).toContain('called Ben');
    afterDecision({ [BEN]: [...a, ...b, ...c] });
    await click('people-merge-named-go');
    await expectDecision({ action: 'merge', groups: [BEN, ANNA] });
    await untilCards('person:Ben 16');
  });

  it('finds two people together', async () => {
    const app = await open({ name: 'people' }, () => setGroups({ [ANNA]: a, [BEN]: b, c }));
    const { search } = app.browsing;
    for (const at of [0, 1]) await click('face-tick', at);
    backend.results['person:"Anna" person:"Ben"'] = somePhotos(2);
    await click('people-together');
    expect(search.text).toBe('person:"Anna" person:"Ben"');
    await waitFor(() => expect(search.found.total).toBe(2));
  });

  it('hides a group and shows it again', async () => {
    await open({ name: 'people' });
    await click('face-tick');
    afterDecision({ a, b, c }, { hidden: 'a' });
    await click('people-hide');
    await expectDecision({ action: 'hide', groups: ['a'] });
    await untilCards('b 5', 'c 5');
    await click('people-hidden-toggle');
    await click('face-tick', 2);
    afterDecision({ a, b, c });
    await click('people-show');
    await expectDecision({ action: 'show', groups: ['a'] });
    await untilCards('a 6', 'b 5', 'c 5');
  });

  it('holds new findings back while a name is typed', async () => {
    await open({ name: 'people' });
    await click('face-add-name');
    const asked = backend.people.groups.mockClear();
    setGroups({ a, b, c, d: range(20, 25) });
    await waitFor(() => expect(asked).toHaveBeenCalled());
    expect(cards()).toHaveLength(3);
    await fireEvent.keyDown(screen.getByTestId('face-name'), { key: 'Escape' });
    await untilCount('group-card', 4);
  });

  it('keeps the selection if a decision fails', async () => {
    const app = await open({ name: 'people' });
    backend.decideFaces.mockRejectedValue(new BackendError('disk_full', 'the disk is full'));
    await click('face-tick');
    await click('people-hide');
    await waitFor(() => expect(app.notices.list[0]?.text).toBe('Nothing was changed: the disk is full'));
    expect(await said('face-selection')).toContain('1 selected');
  });

  it('shows the progress and why it waits', async () => {
    await open({ name: 'people' }, () => {
      faceJob({ done: 10, total: 30, other_models: ['Laptop'] });
      recognition.waiting_for = 'battery';
    });
    expect(await said('people-status')).toMatch(/10 of 30 photos.*on battery.*Laptop has another model/s);
  });

  it('says how long the rest will take', async () => {
    await open({ name: 'people' }, () => faceJob({ done: 10, total: 9000, seconds_left: 1500 }));
    expect(await said('recognition-left')).toBe('The rest takes about 25 minutes.');
  });

  it('says how to get a missing model, and still shows the groups', async () => {
    await open({ name: 'people' }, () => faceJob({ total: 30, problem: { code: 'no_model', detail: '' } }));
    expect(await said('recognition-problem')).toContain('Install a Kinfolio package');
    await untilCount('group-card', 3);
  });

  it('offers to switch recognition on', async () => {
    await open({ name: 'people' }, () => faceJob({ enabled: false }));
    onNext(backend.people.switchRecognition, () => faceJob({ enabled: true }));
    await click('people-switch-on');
    await expectSent(backend.people.switchRecognition, 'faces', true);
    await untilCount('people-off', 0);
  });
});

describe('the page of a person', () => {
  it('confirms and rejects suggestions', async () => {
    await open(pageOfPerson('Anna'), () => setGroups({ [ANNA]: range(0, 10) }, { suggested: [0, 1, 2, 3] }));
    for (const suggested of [[1, 2, 3], [2, 3], []]) afterDecision({ [ANNA]: range(1, 10) }, { suggested });
    await screen.findByTestId('person-whole');
    expect(screen.getAllByTestId('face')).toHaveLength(10);
    await click('person-show-faces');
    await click('face-no');
    await expectDecision({ action: 'reject', faces: [faceRef(0)] });
    await untilCount('face-yes', 3);
    await click('face-yes');
    await expectDecision({ action: 'name', faces: [faceRef(1)], name: 'Anna' });
    await untilCount('face-yes', 2);
    await click('person-confirm-all');
    await expectDecision({ action: 'name', faces: [2, 3].map(faceRef), name: 'Anna' });
    await untilCount('face-yes', 0);
    expect(await said('person-note')).toBe('9 photos');
  });

  it('removes, moves and splits selected faces', async () => {
    await open(pageOfPerson('Anna'), () => setGroups({ [ANNA]: a, b, c }));
    for (const from of [1, 4, 5]) afterDecision({ [ANNA]: a.slice(from) });
    await click('face-tick');
    await click('person-reject');
    await expectDecision({ action: 'reject', faces: [faceRef(0)] });
    await untilCount('face', 5);
    await click('face-tick');
    await fireEvent.click(screen.getAllByTestId('face-open')[2] as HTMLElement, { shiftKey: true });
    await click('person-move');
    await typeName('Clara');
    await expectDecision({ action: 'name', faces: [1, 2, 3].map(faceRef), name: 'Clara' });
    await untilCount('face', 2);
    await click('face-tick');
    await click('person-move');
    await click('move-split');
    await untilCount('face', 1);
    await expectDecision({ action: 'split', faces: [faceRef(4)] });
  });

  it('follows its group through naming, renaming, merging and undo', async () => {
    const app = await open({ name: 'person', group: 'a' });
    const untilAt = (group: string, faces: number) =>
      waitFor(() => {
        expect(pageOf(location.hash)).toEqual({ name: 'person', group });
        expect(screen.getAllByTestId('face')).toHaveLength(faces);
      });
    backend.decideFaces.mockResolvedValue({ ...COMMITTED, photos: 6, group: ANNA });
    afterDecision({ [ANNA]: a, b, c });
    await click('face-add-name');
    await typeName('Anna');
    await untilAt('person:Anna', 6);
    await click('person-menu');
    await click('person-rename');
    await fireEvent.input(screen.getByTestId('rename-person-name'), { target: { value: 'Anne' } });
    onNext(backend.renameLabel, () => setGroups({ 'person:Anne': a, b, c }));
    await click('rename-person-go');
    await expectSent(backend.renameLabel, 'people', 'Anna', 'Anne');
    await untilAt('person:Anne', 6);
    onNext(backend.undo, () => setGroups({ [ANNA]: a, b, c }));
    await app.editing.undo();
    await untilAt('person:Anna', 6);
    await click('person-menu');
    await click('person-merge');
    await click('merge-option', 1);
    afterDecision({ [ANNA]: [...a, ...c], b });
    await click('merge-go');
    await expectDecision({ action: 'merge', groups: ['c', ANNA] });
    await untilAt('person:Anna', 11);
  });

  it('loads many faces in pages', async () => {
    await open({ name: 'person', group: 'd' }, () => setGroups({ d: range(0, 150) }));
    await untilCount('face', 120);
    await click('person-more');
    await untilCount('face', 150);
  });

  it('opens a photo, between the other photos of the group', async () => {
    const app = await open({ name: 'person', group: 'c' });
    const { viewer } = app.browsing;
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
    const app = await open(pageOfPerson('Anna'), () => setGroups({ [ANNA]: a, b, c }));
    await click('person-birthday');
    const enter = async (value: string) => {
      await fireEvent.input(screen.getByTestId('birthday-date'), { target: { value } });
      await click('birthday-go');
    };
    await enter('2999-01-01');
    expect(await said('birthday-hint')).toContain('not in the future');
    const birthday = `${Number(today().slice(0, 4)) - 8}${today().slice(4)}`;
    backend.people.birthdays.mockResolvedValue([{ name: 'Anna', birthday }]);
    await enter(birthday);
    await expectSent(backend.people.setBirthday, 'Anna', birthday);
    await untilCount('birthday-dialog', 0);
    backend.highlights.mockResolvedValue(aPage(backend.photos, { limit: 3 }));
    app.browsing.onThisDay.enable(true);
    await waitFor(() => expect(app.browsing.onThisDay.memories[0]?.kind).toBe('birthday'));
    app.browsing.show({ name: 'photos' });
    expect(await said('on-this-day-birthday')).toMatch(/Anna through the years\s+Born 8 years ago/);
    await click('on-this-day-birthday');
    await screen.findByTestId('story');
    expect(backend.highlights.mock.lastCall?.[0]).toMatchObject({ q: 'person:"Anna"', purpose: 'memory' });
  });
});

describe('the viewer', () => {
  it('names a face and confirms a suggestion', async () => {
    const app = await open({ name: 'photos' }, () => setGroups({ a, [BEN]: [30] }, { suggested: [30] }));
    const { viewer } = app.browsing;
    await viewer.openAt(ids[0] ?? '');
    afterDecision({ a, [BEN]: [30] });
    await click('face-yes');
    await expectDecision({ action: 'name', faces: [faceRef(30)], name: 'Ben' });
    await untilCount('face-yes', 0);
    await click('face-add-name');
    afterDecision({ [ANNA]: [0], [BEN]: [30] });
    await typeName('Anna');
    await expectDecision({ action: 'name', faces: [faceRef(0)], name: 'Anna' });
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
    const app = await open({ name: 'photos' }, () => backend.setPhotos([photoId(20)], findings));
    const { viewer, search } = app.browsing;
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
  onNext(backend.people.switchRecognition, () => recognition.jobs.forEach((job) => (job.enabled = true)));
  await click('recognition-text');
  await expectSent(backend.people.switchRecognition, 'text', true);
  await waitFor(() => expect(isOn('text')).toBe(true));
  await click('recognition-faces');
  expect(isOn('faces')).toBe(true);
  onNext(backend.people.switchRecognition, () => faceJob({ enabled: false }));
  await click('recognition-stop-go');
  await expectSent(backend.people.switchRecognition, 'faces', false);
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
