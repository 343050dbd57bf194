import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { rowOf } from '../backend/row';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPhoto, photoId } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import { Drafts } from './drafts';

const id = photoId(0);
let app: App;
let backend: ScriptedBackend;

beforeEach(async () => {
  backend = scriptedBackend({ photos: 3 });
  backend.fields.mockResolvedValue([{ name: 'Price', type: 'number' }]);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  app.browsing.viewer.open(rowOf(aPhoto(0)), app.browsing.timeline.grid);
  await screen.findByTestId('info-position');
});

afterEach(() => {
  app.stop();
  cleanup();
});

it('edits custom fields and shows errors beside them', async () => {
  const field = await screen.findByTestId<HTMLInputElement>('own-field');
  const write = async (text: string) => {
    await fireEvent.input(field, { target: { value: text } });
    await fireEvent.blur(field);
  };
  backend.edit.mockRejectedValueOnce(new BackendError('bad_change', '“much” is no number', { status: 422 }));
  await write('much');
  await waitFor(() => expect(field.getAttribute('aria-invalid')).toBe('true'));
  expect(document.getElementById(field.getAttribute('aria-describedby') ?? '')?.textContent).toMatch(
    /^Not saved: enter a number$/,
  );
  expect(field.value).toBe('much');
  onNext(backend.edit, () => backend.setPhotos([id], { fields: { Price: '12.50' } }));
  await write('12,50');
  await expectSent(backend.edit, id, { fields: { Price: '12.50' } });
  expect(field.getAttribute('aria-invalid')).toBeNull();
  await waitFor(() => expect(field.value).toBe('12.50'));
  await write('');
  await expectSent(backend.edit, id, { fields: { Price: null } });
});

it.each(['Back', 'a reload'])('saves a custom field once if %s comes while it is typed', async (way) => {
  await fireEvent.input(await screen.findByTestId('own-field'), { target: { value: '12,50' } });
  onNext(backend.edit, () => backend.setPhotos([id], { fields: { Price: '12.50' } }));
  if (way === 'Back') app.browsing.viewer.close();
  else await new Drafts(backend, () => {}).send();
  await expectSent(backend.edit, id, { fields: { Price: '12.50' } });
  await app.editing.drafts.send();
  expect(backend.edit).toHaveBeenCalledTimes(1);
});
