import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend } from '../testing/backend';
import { READING } from '../testing/permissions';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

it('lets a caller who can only look share and export photos, and nothing else', async () => {
  const backend = scriptedBackend();
  const may = [...READING, 'POST /api/v1/downloads'];
  backend.access.session.mockResolvedValue({ scope: 'read', signed_in: true, has_password: false, may });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  const [tick] = await screen.findAllByTestId('tile-tick');
  expect(screen.queryByTestId('import-button')).toBeNull();
  await fireEvent.click(tick as HTMLElement);
  await screen.findByTestId('bulk-share');
  const tools = [...screen.getByTestId('bulk-bar').querySelectorAll<HTMLElement>('[role=toolbar] button')];
  expect(tools.map(({ dataset }) => dataset['testid'])).toEqual(['bulk-share']);
  await fireEvent.click(screen.getByTestId('bulk-share'));
  await screen.findByTestId('share-to-people');
  expect(screen.queryByTestId('share-to-self')).not.toBeNull();
  expect(screen.queryByTestId('share-to-visitors')).toBeNull();
});
