import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import { Root } from '../test-app';
import { scriptedBackend } from '../testing/backend';
import { aPhoto } from '../testing/fixtures';

let app: App;

async function openEditor() {
  const backend = scriptedBackend();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  const row = rowOf(aPhoto(0));
  app.editing.actions.edit({ which: { ids: [row.id] }, count: 1, row });
  await screen.findByTestId('editor-picture');
  return backend;
}

const escape = () => fireEvent(screen.getByTestId('editor'), new Event('cancel', { cancelable: true }));
const untilClosed = () => waitFor(() => expect(screen.queryByTestId('editor')).toBeNull());

afterEach(() => {
  app.stop();
  cleanup();
});

it('closes on Escape if nothing was changed', async () => {
  await openEditor();
  await escape();
  await untilClosed();
});

it('asks before Escape or a reload loses a change', async () => {
  const backend = await openEditor();
  await fireEvent.click(screen.getByTestId('edit-right'));
  expect(dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
  await escape();
  await screen.findByText('Save your changes?');
  await escape();
  expect(screen.queryByText('Save your changes?')).toBeNull();
  await escape();
  await fireEvent.click(screen.getByTestId('edit-save'));
  await untilClosed();
  expect(backend.editMany.mock.lastCall?.[1].adjustments?.rotate).toBe(90);
});
