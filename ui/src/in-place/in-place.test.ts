import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { FolderInPlace } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { anOwnFolder, deviceId } from '../testing/fixtures';
import { READING } from '../testing/permissions';
import { expectSent, onNext } from '../testing/requests';

const HERE = anOwnFolder();
const GONE = anOwnFolder({ state: 'missing', question: 'folder_gone', missing: 12, missing_bytes: 48e9 });
const BIG = '/media/Big/Photos';
const CHOSEN = '/home/anna/Pictures';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const text = (testid: string) => screen.getByTestId(testid).textContent.replace(/[\u2068\u2069]/g, '');
const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));
const untilSaid = (testid: string, words: string) => waitFor(() => expect(text(testid)).toContain(words));
const untilGone = (testid: string) => waitFor(() => expect(screen.queryByTestId(testid)).toBeNull());
const refusal = (code: string) => new BackendError(code, 'add --anyway, or run `kinfolio`', { status: 409 });

function answers(): string[] {
  const buttons = within(screen.getByTestId('folder-question')).queryAllByRole('button');
  return buttons.map(({ textContent }) => textContent.trim());
}

/** A PC whose twelve photos are in these folders and in the backup. */
function withFolders(folders: FolderInPlace[], options: BackendOptions = {}): ScriptedBackend {
  const backend = scriptedBackend(options);
  backend.setBackup('file:///usb');
  const safety = { photos: 12, safe: 0, one_copy: 12, lost: 0 };
  backend.setStatus({ safety, in_place: 12, in_place_backed_up: 12 });
  backend.setOwnFolders(folders);
  return backend;
}

async function start(backend: ScriptedBackend): Promise<void> {
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findByTestId('ledger-line');
}

async function open(folders: FolderInPlace[], options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = withFolders(folders, options);
  await start(backend);
  await click('ledger-line');
  await screen.findByTestId('own-folders');
  return backend;
}

describe('the list of folders', () => {
  it('says where each is, and asks nothing while none is missing', async () => {
    const share = { name: 'Scans', disk: 'share:nas/family', followed: false, state: 'away' } as const;
    await open([HERE, anOwnFolder({ ...share, id: 'scans', answered_here: false, device_name: 'Laptop' })]);
    const [own, other] = screen.getAllByTestId('own-folder').map(({ textContent }) => textContent);
    for (const words of ['Connected', HERE.path, 'Study PC', '1A2B-0001', '12 files', 'are added'])
      expect(own).toContain(words);
    for (const words of ['Not connected · last seen', 'Laptop', 'nas/family', 'are not added'])
      expect(other).toContain(words);
    for (const name of ['folder-question', 'folder-ask', 'folder-free'])
      expect(screen.queryByTestId(name)).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('takes an answer for a disk that is only away, until that is back', async () => {
    const backend = await open([anOwnFolder({ state: 'away' })]);
    await click('folder-ask');
    await untilSaid('folder-question', 'The disk of “Photos” is not connected.');
    expect(answers()).toEqual(['Choose the folder…', 'Get the photos back…', 'Give it up…', 'Cancel']);
    backend.setOwnFolders([HERE]);
    await vi.advanceTimersByTimeAsync(5000);
    await untilGone('folder-question');
  });

  it('names a copy that another disk has, and says that no answer is needed', async () => {
    await open([anOwnFolder({ state: 'away', question: 'copy_found', suggestion: BIG })]);
    expect(text('folder-question')).toContain('If that is only a copy, you need not answer.');
    expect(answers()).toContain('Use this folder');
  });

  it('suggests the copy on a bigger disk for a disk that is replaced', async () => {
    const backend = await open([anOwnFolder({ state: 'away' }), anOwnFolder({ id: 'copy', path: BIG })]);
    await click('folder-ask');
    await click('folder-use-suggestion');
    await expectSent(backend.inPlace.choose, HERE.id, BIG, false);
  });

  it('is not requested by somebody who may only look, whose status line still warns', async () => {
    const backend = withFolders([GONE], { desktop: false });
    const session = { scope: 'read', signed_in: true, has_password: false } as const;
    backend.access.session.mockResolvedValue({
      ...session,
      may: READING.filter((request) => !request.includes('in-place')),
    });
    backend.setLine('warning', ['unsure', { id: 'folders_missing', count: 1 }], {
      advice: { id: 'folders_missing' },
    });
    await start(backend);
    await click('ledger-line');
    await untilSaid('household-state', 'The app on your PC asks');
    expect(backend.inPlace.list).not.toHaveBeenCalled();
  });
});

describe('the question', () => {
  const ALL = ['Choose the folder…', 'Get the photos back…', 'Give it up…'];
  const OF_TWO = ['Use this folder', 'Choose another folder…', 'Leave it as it is'];

  it.each([
    [{}, 'the folder is no longer there', ALL],
    [{ question: 'files_gone', missing: 7 }, 'cannot find 7 of the files', ALL],
    [{ question: 'files_gone', missing: 7, missing_in: '2019' }, 'They were in “2019”', ALL],
    [{ question: 'unreadable', missing: 0 }, 'does not allow Kinfolio to read', ALL],
    [{ question: 'overdue', state: 'away' }, 'was last connected on', ALL],
    [{ question: 'device_gone' }, 'no longer in your household', ALL],
    [{ question: 'files_moved', missing: 0, suggestion: BIG }, 'have moved to another folder', OF_TWO],
    [{ question: 'two_disks', missing: 0, suggestion: BIG }, 'cannot tell them apart', OF_TWO],
    [{ missing: 0, files: 0 }, 'no longer there', ['Choose the folder…', 'Give it up…']],
    [{ answered_here: false, device: deviceId(1), device_name: 'Laptop' }, 'Kinfolio app on Laptop', []],
  ] as const)('for %o says what has happened, and offers what fits', async (fields, words, offered) => {
    await open([{ ...GONE, ...fields }]);
    expect(text('folder-question')).toContain('Where is this folder now?');
    expect(text('folder-question')).toContain(words);
    expect(answers()).toEqual(offered);
  });

  it('is answered with the suggestion', async () => {
    const backend = await open([{ ...GONE, suggestion: BIG }]);
    expect(await faults()).toEqual([]);
    onNext(backend.inPlace.choose, () => backend.setOwnFolders([{ ...HERE, path: BIG }]));
    await click('folder-use-suggestion');
    await expectSent(backend.inPlace.choose, GONE.id, BIG, false);
    await untilSaid('notices', '“Photos” is in place again.');
    expect(screen.queryByTestId('folder-question')).toBeNull();
  });

  it('takes a folder with too few of the files only after a warning, and stays for the rest', async () => {
    const backend = await open([GONE]);
    backend.inPlace.choose.mockRejectedValueOnce(refusal('too_few_files'));
    await click('folder-choose-other');
    await untilSaid('folder-question', `${CHOSEN} has less than half`);
    expect(text('folder-question')).toContain('all other photos in it are added');
    expect(text('household')).not.toContain('--anyway');
    backend.inPlace.choose.mockResolvedValue({ found: 3, sought: 12 });
    await waitFor(() => expect(screen.getByTestId('folder-anyway')).toHaveProperty('disabled', false));
    await click('folder-anyway');
    await expectSent(backend.inPlace.choose, GONE.id, CHOSEN, true);
    await untilSaid('notices', 'found 3 of 12 files');
  });

  it('sends nothing if the dialog for the folder is cancelled', async () => {
    const backend = await open([GONE]);
    backend.native.chooseFolder.mockResolvedValue(null);
    await click('folder-choose-other');
    await expectSent(backend.native.chooseFolder, 'Choose the folder with these photos');
    expect(backend.inPlace.choose).not.toHaveBeenCalled();
  });

  it('about two disks keeps the one in use without giving anything up', async () => {
    const backend = await open([{ ...HERE, question: 'two_disks', suggestion: BIG }]);
    await click('folder-keep');
    await expectSent(backend.inPlace.choose, HERE.id, HERE.path, false);
    expect(backend.inPlace.giveUp).not.toHaveBeenCalled();
  });

  it('leaves the answers that name a path to the app if it is in a browser', async () => {
    await open([{ ...GONE, suggestion: BIG }], { desktop: false });
    expect(text('folder-in-app')).toContain('open the Kinfolio app on Study PC');
    expect(answers()).toEqual(['Give it up…']);
  });

  it('is announced once in the window, also after a restart', async () => {
    const backend = withFolders([HERE]);
    await start(backend);
    backend.setOwnFolders([GONE]);
    await untilSaid('notices', 'Kinfolio cannot find one of your folders.');
    await click('notice-action');
    await screen.findByTestId('folder-question');
    app.browsing.show({ name: 'photos' });

    app.stop();
    cleanup();
    await start(backend);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(text('notices')).not.toContain('cannot find');
  });

  it('is reached from the tray', async () => {
    const backend = withFolders([GONE]);
    backend.setLine('warning', ['unsure', { id: 'folders_missing', count: 1 }], {
      advice: { id: 'folders_missing' },
    });
    await start(backend);
    await vi.advanceTimersByTimeAsync(2000);
    backend.shell.onTrayCommand.mock.lastCall?.[0]('go.household');
    await screen.findByTestId('folder-question');
  });
});

describe('getting the photos back', () => {
  const COMING = anOwnFolder({ path: `${CHOSEN}/Photos`, files: 10, to_get_back: 6 });

  async function choosePlace(): Promise<void> {
    await click('folder-get-back');
    expect(screen.getByTestId('get-back-go')).toHaveProperty('disabled', true);
    await click('get-back-choose');
    await untilSaid('get-back-place', CHOSEN);
  }

  it('says the size, shows the progress, and says what was left out', async () => {
    const backend = await open([GONE]);
    await choosePlace();
    expect(text('get-back-dialog')).toContain('That needs 48 GB.');
    expect(await faults()).toEqual([]);
    backend.inPlace.getBack.mockResolvedValue({ id: GONE.id, path: COMING.path, files: 10, left_out: 2 });
    onNext(backend.inPlace.getBack, () => backend.setOwnFolders([COMING]));
    await click('get-back-go');
    await expectSent(backend.inPlace.getBack, GONE.id, CHOSEN);
    await untilSaid('folder-coming', '4 of 10 files');

    backend.setOwnFolders([{ ...COMING, to_get_back: 0 }]);
    await vi.advanceTimersByTimeAsync(1000);
    await untilSaid('folder-coming', `10 files are back in ${COMING.path}.`);
    expect(text('folder-left-out')).toContain('2 files are left out');
    await click('folder-coming-close');
    await untilGone('folder-coming');
  });

  it.each([
    ['folder_not_empty', 'choose another place'],
    ['no_room', 'does not have enough room'],
    ['nothing_to_get', 'nothing to get back'],
    ['folder_unknown', 'no longer asks'],
  ])('is refused with %s in plain words', async (code, words) => {
    const backend = await open([GONE]);
    await choosePlace();
    backend.inPlace.getBack.mockRejectedValue(refusal(code));
    await click('get-back-go');
    await untilSaid('get-back-fault', words);
  });

  it.each([
    [{ trouble: 'the backup is not there' }, 'Check that the backup is connected'],
    [{ state: 'away' }, 'The disk of the new folder is not connected'],
  ] as const)('says what it waits for, also after a restart: %o', async (fields, words) => {
    await open([{ ...COMING, ...fields }]);
    expect(text('folder-coming')).toContain(words);
  });
});

describe('giving a folder up', () => {
  it.each([false, true])('asks first, and says whether the files were deleted: %s', async (deleted) => {
    const backend = await open([GONE]);
    await click('folder-give-up');
    expect(text('give-up')).toContain('The copies need up to 48 GB.');
    if (deleted) await click('give-up-deleted');
    expect(backend.inPlace.giveUp).not.toHaveBeenCalled();
    await click('give-up-go');
    await expectSent(backend.inPlace.giveUp, GONE.id, deleted);
  });

  it('warns that only previews are left without a backup', async () => {
    const backend = await open([GONE]);
    backend.setBackup(null);
    backend.setStatus({});
    await click('folder-give-up');
    await untilSaid('give-up-lost', 'only previews are left');
  });
});

it('room is freed after a word about safety, and the copies that stay are explained', async () => {
  const backend = await open([anOwnFolder({ spare_copies: 12, spare_bytes: 48e9 })]);
  expect(text('folder-free')).toContain('Free 48 GB');
  await click('folder-free');
  expect(text('free-room')).toContain('no longer count as safe');
  onNext(backend.inPlace.freeRoom, () =>
    backend.setOwnFolders([anOwnFolder({ spare_copies: 2, spare_bytes: 8e9, freed: 10 })]),
  );
  await click('free-room-go');
  await untilSaid('own-folder', '10 copies were deleted');
  expect(text('own-folder')).toContain('2 copies were kept');
});

it('a followed folder whose new photos cannot be added is named with the reason', async () => {
  const backend = await open([HERE]);
  const watched = { path: HERE.path, active: true, in_place: true, missing: false, added: 0, waiting: 1 };
  backend.arrivals.watched.mockResolvedValue([
    { ...watched, tags: [], albums: [], rejected: [], trouble: 'the disk is full' },
  ]);
  backend.setStatus({ folders_with_trouble: 1 });
  await untilSaid('folder-trouble', `${HERE.path}, and keeps trying. The reason is: the disk is full`);
});

it('a watched folder that is not there is named, with what to do', async () => {
  const backend = await open([HERE]);
  const watched = { path: CHOSEN, active: true, in_place: false, missing: true, added: 0, waiting: 0 };
  backend.arrivals.watched.mockResolvedValue([{ ...watched, tags: [], albums: [], rejected: [] }]);
  backend.setStatus({ folders_with_trouble: 1 });
  await untilSaid('folder-trouble', `${CHOSEN} is not there. If it has moved, open Settings`);
});

it.each(['image/jpeg', 'image/heic'])(
  'an %s whose folder is missing says so, and leads to the question',
  async (mime) => {
    const backend = withFolders([GONE]);
    backend.photos = backend.photos.map((photo) => ({
      ...photo,
      mime,
      replicas: [],
      in_place_on: [deviceId(0)],
    }));
    backend.original.mockRejectedValue(refusal('in_place_missing'));
    backend.inPlace.expectOriginal.mockRejectedValue(refusal('in_place_missing'));
    await start(backend);
    await fireEvent.click((await screen.findAllByTestId('photo-tile'))[0] as HTMLElement);
    await untilSaid('original-failed', 'a folder that Kinfolio cannot find');
    await click('original-where');
    await screen.findByTestId('folder-question');
  },
);

it.each([
  ['in_place_away', 'Connect its disk.'],
  ['bucket_missing', 'in one of your own folders and in the backup, and Kinfolio can reach neither'],
])('a photo whose disk is away says so in plain words after %s', async (code, words) => {
  const backend = withFolders([anOwnFolder({ state: 'away' })]);
  backend.photos = backend.photos.map((photo) => ({ ...photo, replicas: [], in_place_on: [deviceId(0)] }));
  backend.original.mockRejectedValue(refusal(code));
  await start(backend);
  await fireEvent.click((await screen.findAllByTestId('photo-tile'))[0] as HTMLElement);
  await untilSaid('original-failed', words);
  expect(screen.queryByTestId('original-where')).toBeNull();
});
