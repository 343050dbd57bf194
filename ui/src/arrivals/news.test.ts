import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import type { SenderBody } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend } from '../testing/backend';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const phone = (total: number): SenderBody => ({
  id: 'a',
  kind: 'phone',
  name: 'Dad’s phone',
  total,
  latest: 12,
});
const here: SenderBody = { id: 'b', kind: 'this_device', name: 'Study PC', total: 50_000, latest: 50_000 };

it('one card tells what others have sent, until this person has looked', async () => {
  const backend = scriptedBackend();
  const send = (total: number) => {
    backend.arrivals.senders.mockResolvedValue([phone(total), here]);
    backend.emitChange();
  };
  send(900);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  expect((await screen.findByTestId('news')).textContent).toMatch(/12 new from .Dad’s phone.$/);
  await fireEvent.click(screen.getByTestId('news'));
  await screen.findByTestId('recent');
  app.browsing.show({ name: 'photos' });
  await screen.findByTestId('timeline');
  expect(screen.queryByTestId('news')).toBeNull();

  // Somebody empties the trash, and then the phone sends three more.
  send(800);
  await waitFor(() => expect(app.browsing.news.senders[0]?.total).toBe(800));
  send(803);
  expect((await screen.findByTestId('news')).dataset['count']).toBe('3');
});
