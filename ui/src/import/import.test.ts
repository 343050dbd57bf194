import { cleanup, render, screen, waitFor } from '@testing-library/svelte';
import { describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { ImportJob } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anUpload, FINISHED_IMPORT, IMPORT_ROOM, RUNNING_IMPORT, UNREACHABLE } from '../testing/fixtures';
import { expectSent, holdNext } from '../testing/requests';
import { runTimersUntil } from '../testing/timers';
import { ImportState } from './import.svelte';

type Note = NonNullable<ImportJob['notes']>[number];

const EMPTY_FILE = new BackendError('empty_file', 'It is empty.', { status: 400 });

function make(backend = scriptedBackend()) {
  const notices: string[] = [];
  const imports = new ImportState(
    backend,
    (text) => notices.push(text),
    () => undefined,
  );
  backend.subscribe((event) => imports.onEvent(event));
  return { backend, imports, notices };
}

/** The UI reads a cancelled import once more, so both answers must agree. */
function scriptCancellation(backend: ScriptedBackend, fields: Partial<ImportJob> = {}): ScriptedBackend {
  backend.cancelImport.mockImplementation(
    async (id) => (backend.importJobs[id] = { ...RUNNING_IMPORT, ...fields, id, state: 'cancelled' }),
  );
  return backend;
}

describe('an import', () => {
  it('runs from paths to a receipt that adds up', async () => {
    const { backend, imports } = make();
    await imports.startPaths(['/photos']);
    expect(imports.running).toBe(true);
    await expectSent(backend.native.startImport, ['/photos']);
    backend.setImport(FINISHED_IMPORT);
    const { job } = imports;
    expect(job).toMatchObject({ state: 'done', found: 40, added: 32, duplicate: 5, rejected_count: 3 });
    await waitFor(() => expect(imports.added.length).toBe(job?.added));
    imports.close();
    expect(imports.job).toBeNull();
  });

  it('drops a photo from its receipt once that is hidden', async () => {
    const { backend, imports } = make();
    await imports.startPaths(['/photos']);
    backend.setImport(FINISHED_IMPORT);
    await waitFor(() => expect(imports.added).toEqual(FINISHED_IMPORT.ids));
    const shown = FINISHED_IMPORT.ids.slice(1);
    backend.importJobs[FINISHED_IMPORT.id] = { ...FINISHED_IMPORT, ids: shown };
    imports.onEvent({ type: 'photos', height: 9, ids: null });
    await waitFor(() => expect(imports.added).toEqual(shown));
    expect(imports.job?.added).toBe(32);
  });

  it('counts the missing previews once all files are stored', async () => {
    const backend = scriptedBackend();
    const app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    await app.imports.startPaths(['/photos']);
    backend.setImport({ ...FINISHED_IMPORT, state: 'running', previews: 20, previews_done: 5 });
    await screen.findByText('Making previews');
    expect(screen.getByTestId('import-panel').textContent).toContain('5 of 20');
  });

  it.each([
    { what: 'is large', room: { needed: 50e9 }, inPlace: false },
    { what: 'does not fit', room: { needed: 90e9 }, inPlace: true },
    { what: 'has too many files to count', room: { complete: false }, inPlace: false },
  ])('asks first if it $what', async ({ room, inPlace }) => {
    const backend = scriptedBackend();
    backend.native.importRoom.mockResolvedValue({ ...IMPORT_ROOM, ...room });
    const app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    await app.imports.startPaths(['/photos']);
    expect((await screen.findByTestId('room')).textContent).toContain('80 GB free');
    expect(backend.native.startImport).not.toHaveBeenCalled();
    screen.getByTestId('room-go').click();
    await expectSent(backend.native.startImport, ['/photos'], { in_place: inPlace });
    expect(backend.arrivals.follow.mock.calls).toEqual(inPlace ? [['/photos']] : []);
    expect(screen.queryByTestId('room')).toBeNull();
    app.stop();
    cleanup();
  });

  it('is cancelled, and what is done stays counted', async () => {
    const { backend, imports } = make();
    await imports.startPaths(['/photos']);
    scriptCancellation(backend, { added: 2 });
    await imports.cancel();
    await expectSent(backend.cancelImport, RUNNING_IMPORT.id);
    expect(imports.job?.state).toBe('cancelled');
    expect(imports.job?.added).toBeGreaterThan(1);
  });

  it('is picked up again by a page that is loaded while it runs', async () => {
    const { backend, imports } = make();
    await imports.startPaths(['/photos']);
    backend.imports.mockResolvedValue([RUNNING_IMPORT]);
    const reloaded = make(backend);
    await reloaded.imports.resume();
    expect(reloaded.imports.job?.id).toBe(imports.job?.id);
    await reloaded.imports.cancel();
  });

  it('that cannot start says why', async () => {
    const { backend, imports, notices } = make();
    backend.unreachable = true;
    await imports.startPaths(['/photos']);
    expect(imports.job).toBeNull();
    expect(notices).toHaveLength(1);
  });
});

describe('the panel of an import that runs', () => {
  it('says when the pictures of what was added are shown', async () => {
    const app = new App(scriptCancellation(scriptedBackend({ photos: 10 })));
    render(Root, { app });
    await app.connection.check();
    await app.imports.startPaths(['/photos']);
    app.imports.onEvent({ type: 'import', ...RUNNING_IMPORT, processed: 1, added: 1 });
    expect((await screen.findByTestId('import-added-later')).textContent).toContain(
      'once the import has finished',
    );
    await app.imports.cancel();
    await waitFor(() => expect(screen.queryByTestId('import-added-later')).toBeNull());
    app.stop();
    cleanup();
  });
});

describe('the panel', () => {
  const file = (name: string) => ({ path: name, file: new File([], name) });

  async function shown(): Promise<App> {
    const backend = scriptedBackend({ photos: 10, desktop: false });
    backend.upload.mockRejectedValue(EMPTY_FILE);
    const app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    return app;
  }

  it('opens on what was refused where nothing was added, until another tab is chosen', async () => {
    const app = await shown();
    const chosen = () => screen.getAllByRole('tab').find((tab) => tab.ariaSelected === 'true')?.id;
    await app.imports.startFiles([file('empty.jpg')]);
    expect(await screen.findAllByTestId('rejected-item')).toHaveLength(1);
    expect(chosen()).toBe('import-tab-rejected');
    screen.getByRole('tab', { name: /Added/ }).click();
    await waitFor(() => expect(chosen()).toBe('import-tab-added'));
    await app.imports.startFiles([file('another.jpg')]);
    await waitFor(() => expect(chosen()).toBe('import-tab-rejected'));
    app.stop();
    cleanup();
  });

  it('mentions partly read files once their names are known', async () => {
    const app = await shown();
    const job = { ...RUNNING_IMPORT, id: 'elsewhere', added: 3, warned_count: 3 };
    app.imports.onEvent({ type: 'import', ...job });
    await screen.findByTestId('import-panel');
    expect(screen.queryByText(/could only be partly read/)).toBeNull();
    const warned = [{ path: '/a.jpg', reason: 'cut', said: [] }];
    app.imports.onEvent({ type: 'import', ...job, warned });
    expect(await screen.findByText(/could only be partly read/)).toBeTruthy();
    app.stop();
    cleanup();
  });
});

describe('an import whose card was taken out', () => {
  const text = '/media/CARD is not there any more';
  const note = { text, said: { sentence: text, values: {} } } as unknown as Note;

  it('reports it, lets other imports run, and can be cancelled', async () => {
    const backend = scriptCancellation(scriptedBackend({ photos: 10 }));
    const app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    const waits = {
      ...RUNNING_IMPORT,
      id: 'elsewhere',
      waiting_for: ['/media/CARD'],
      notes: [note],
    };
    app.imports.onEvent({ type: 'import', ...waits });
    expect((await screen.findByTestId('import-note')).textContent).toContain(text);

    await app.imports.startPaths(['/photos']);
    await waitFor(() => expect(screen.queryByTestId('import-note')).toBeNull());
    await app.imports.cancel();
    expect(backend.cancelImport).toHaveBeenCalledExactlyOnceWith(RUNNING_IMPORT.id);
    app.imports.close();
    (await screen.findByText('Stop waiting')).click();
    await expectSent(backend.cancelImport, waits.id);
    await waitFor(() => expect(app.imports.job?.state).toBe('cancelled'));
    app.stop();
    cleanup();
  });

  it('cannot be cancelled in a browser, which says where it can', async () => {
    const backend = scriptedBackend({ photos: 10, desktop: false });
    const app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    const waits = { ...RUNNING_IMPORT, id: 'elsewhere', waiting_for: ['/media/CARD'] };
    app.imports.onEvent({ type: 'import', ...waits });
    const panel = await screen.findByTestId('import-panel');
    expect(panel.textContent).toContain('on the computer that holds the library');
    expect(screen.queryByTestId('import-cancel')).toBeNull();
    app.stop();
    cleanup();
  });
});

/** Whether the browser would ask for confirmation before leaving the page. */
function asksBeforeLeaving(): boolean {
  return !dispatchEvent(new Event('beforeunload', { cancelable: true }));
}

describe('the receipt', () => {
  const shown = async (change: Partial<ImportJob>) => {
    const app = new App(scriptCancellation(scriptedBackend({ photos: 10 })));
    render(Root, { app });
    await app.connection.check();
    await app.imports.startPaths(['/photos']);
    await app.imports.cancel();
    app.imports.job = {
      ...(app.imports.job as ImportJob),
      added: 0,
      rejected_count: 0,
      rejected: [],
      ...change,
    };
    const panel = await screen.findByTestId('import-panel');
    await waitFor(() => expect(panel.textContent).toMatch(/cancelled/));
    const text = panel.textContent;
    app.stop();
    cleanup();
    return text;
  };

  it('says of a cancelled import how many files were left out', async () => {
    expect(await shown({ left: 291 })).toMatch(/291 files were not imported/);
  });

  it('says what was mended, added and kept', async () => {
    const differing = [{ path: '/a.jpg', reason: 'its rating stays', said: [] }];
    const said = await shown({ duplicate: 5, mended: 1, completed: 3, differing_count: 1, differing });
    expect(said).toMatch(/1 damaged original on this device was repaired/);
    expect(said).toMatch(/3 photos got missing details/);
    expect(said).toMatch(/a\.jpg.*Its rating stays/s);
  });

  it('says which originals are back that no device had any more', async () => {
    expect(await shown({ duplicate: 3, returned: 2 })).toMatch(/2 missing originals are back/);
  });
});

describe('uploading from a browser', () => {
  it('shows each file once it was added, before all are', async () => {
    const backend = scriptedBackend({ desktop: false });
    const { imports } = make(backend);
    backend.upload.mockImplementationOnce(async (file) => anUpload(file));
    const release = holdNext(backend.upload);
    const file = (name: string) => ({ path: name, file: new File([name], name) });
    const sent = imports.startFiles([file('a.jpg'), file('b.jpg')]);
    await waitFor(() => expect(imports.added).toHaveLength(1));
    expect(imports.running).toBe(true);
    expect(asksBeforeLeaving(), 'while files of the page are on their way').toBe(true);
    release();
    await sent;
    expect(asksBeforeLeaving()).toBe(false);
    expect(imports.added).toHaveLength(2);
  });

  it('sends each file and names those that were refused', async () => {
    const { backend, imports } = make(scriptedBackend({ desktop: false }));
    backend.upload.mockImplementation(async (file) =>
      file.name === 'empty.jpg' ? Promise.reject(EMPTY_FILE) : anUpload(file),
    );
    const file = (name: string, bytes: string) => ({ path: `trip/${name}`, file: new File([bytes], name) });
    await imports.startFiles([file('a.jpg', 'x'), file('empty.jpg', ''), file('b.jpg', 'y')]);
    expect(imports.job).toMatchObject({ state: 'done', found: 3, added: 2, duplicate: 0 });
    expect(imports.job?.rejected).toEqual([
      { path: 'trip/empty.jpg', reason: 'This file is empty (0 bytes).', said: [] },
    ]);
  });

  it('names what cannot be opened, and what is damaged', async () => {
    const backend = scriptedBackend({ desktop: false });
    backend.upload.mockImplementation(async (file) => ({
      ...anUpload(file),
      warning: 'the JPEG data is damaged',
    }));
    const { imports } = make(backend);
    const gone = new File(['x'], 'gone.jpg');
    gone.slice = () => {
      throw new DOMException('A requested file could not be found', 'NotFoundError');
    };
    await imports.startFiles([
      { path: 'gone.jpg', file: gone },
      { path: 'locked.jpg', file: null },
      { path: 'trip/cut.jpg', file: new File(['x'], 'cut.jpg') },
    ]);
    expect(imports.job).toMatchObject({
      state: 'done',
      found: 3,
      added: 1,
      rejected_count: 2,
      warned_count: 1,
    });
    expect(imports.job?.rejected.map(({ path }) => path).sort()).toEqual(['gone.jpg', 'locked.jpg']);
    expect(imports.job?.rejected[0]?.reason).toMatch(/cannot be opened/);
    expect(imports.job?.warned).toEqual([
      { path: 'trip/cut.jpg', reason: 'the JPEG data is damaged', said: [] },
    ]);
  });

  it('waits while the backend is unreachable, and sends all files as one import', async () => {
    const backend = scriptedBackend({ desktop: false });
    const { imports } = make(backend);
    backend.upload.mockRejectedValueOnce(UNREACHABLE);
    const file = (name: string) => ({ path: name, file: new File([name], name) });
    await runTimersUntil(imports.startFiles([file('a.jpg'), file('b.jpg')]));
    expect(imports.job).toMatchObject({ state: 'done', added: 2, rejected_count: 0 });
    expect(backend.upload).toHaveBeenCalledTimes(3);
    const names = new Set(backend.upload.mock.calls.map(([, about]) => about.import));
    expect([...names].join()).toMatch(/^[0-9a-f]{16}$/);
  });
});
