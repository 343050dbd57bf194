import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app.svelte';
import { MemoryBackend } from '../backend/memory';
import type { OtherFile, Photo, Row } from '../backend/types';
import { Root } from '../test-app';

let app: App;
let backend: MemoryBackend;
let row: Row;
let photo: Photo;

beforeEach(async () => {
  backend = new MemoryBackend({ photos: 20, devices: 1 });
  app = new App(backend);
  render(Root, { app });
  await app.check();
  await screen.findAllByTestId('photo-tile');
  const [month] = (await backend.timeline()).months;
  const { rows } = await backend.month(month?.month ?? '', 0, 100);
  row = rows.find(({ kind }) => kind === 'photo') as Row;
  photo = await backend.photo(row.id);
});

afterEach(() => {
  app.stop();
  cleanup();
  vi.restoreAllMocks();
});

async function open(motion: string | undefined, files: OtherFile[] = []) {
  vi.spyOn(backend, 'photo').mockResolvedValue({ ...photo, files, motion });
  app.viewer.open({ ...row, motion }, app.timeline.grid);
  await screen.findByTestId('info-block');
}

const source = () => screen.queryByTestId('motion')?.getAttribute('src');

describe('the short video of a photo', () => {
  it('plays once when it is asked for', async () => {
    await open('the-video');
    expect(source()).toBeUndefined();
    await fireEvent.click(screen.getByTestId('viewer-motion'));
    await waitFor(() => expect(source()).toBe('http://127.0.0.1:1/the-video'));
    expect(screen.getByTestId('viewer-motion').getAttribute('aria-pressed')).toBe('true');
    await fireEvent.ended(screen.getByTestId('motion'));
    await waitFor(() => expect(source()).toBeUndefined());
  });

  it('comes from the file of the photo if it is inside, and is converted if the browser cannot play it', async () => {
    await open(row.id);
    await fireEvent.click(screen.getByTestId('viewer-motion'));
    await waitFor(() => expect(source()).toBe(`http://127.0.0.1:1/${row.id}/motion`));
    await fireEvent.error(screen.getByTestId('motion'));
    await waitFor(() => expect(source()).toBe(`http://127.0.0.1:1/${row.id}/converted`));
    for (let tries = 0; tries < 3; tries++) await fireEvent.error(await screen.findByTestId('motion'));
    expect((await screen.findByTestId('motion-fault')).textContent).toContain('cannot be played');
  });

  it('is not offered for other photos', async () => {
    await open(undefined);
    expect(screen.queryByTestId('viewer-motion')).toBeNull();
    expect(screen.queryByTestId('other-files')).toBeNull();
  });
});

describe('the other files of a photo', () => {
  const file = (id: string, role?: OtherFile['role']): OtherFile => ({ id, name: `${id}.X`, size: 1, role });

  it('are listed, and shown separately on request, except notes', async () => {
    await open(undefined, [file('raw', 'raw'), file('notes', 'notes')]);
    expect(screen.getByTestId('other-files').textContent).toContain('raw.X');
    const edits = vi
      .spyOn(backend, 'editMany')
      .mockResolvedValue({ height: 1, photos: 1, state: 'committed' });
    await fireEvent.click(screen.getByTestId('separate'));
    expect(edits).toHaveBeenCalledWith({ ids: ['raw'] }, { separate: true });
  });

  it('stay while an open file is taken away from them', async () => {
    await open(undefined, [file('photo')]);
    const edits = vi
      .spyOn(backend, 'editMany')
      .mockResolvedValue({ height: 1, photos: 1, state: 'committed' });
    await fireEvent.click(screen.getByTestId('separate'));
    expect(edits).toHaveBeenCalledWith({ ids: [photo.id] }, { separate: true });
  });
});
