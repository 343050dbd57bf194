import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import type { OtherFile, Photo, Row } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPhoto } from '../testing/fixtures';

let app: App;
let backend: ScriptedBackend;
let row: Row;
let photo: Photo;

beforeEach(async () => {
  backend = scriptedBackend({ photos: 2 });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  photo = aPhoto(0);
  row = rowOf(photo);
});

afterEach(() => {
  app.stop();
  cleanup();
});

async function open(motion: string | undefined, files: OtherFile[] = []) {
  backend.photo.mockResolvedValue({ ...photo, files, motion });
  app.browsing.viewer.open({ ...row, motion }, app.browsing.timeline.grid);
  await screen.findByTestId('info-position');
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
    await fireEvent.click(screen.getByTestId('separate'));
    expect(backend.editMany).toHaveBeenCalledWith({ ids: ['raw'] }, { separate: true });
  });

  it('stay while an open file is taken away from them', async () => {
    await open(undefined, [file('photo')]);
    await fireEvent.click(screen.getByTestId('separate'));
    expect(backend.editMany).toHaveBeenCalledWith({ ids: [photo.id] }, { separate: true });
  });
});
