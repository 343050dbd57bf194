import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { CheckJob } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend } from '../testing/backend';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

/** The verdict on a card. */
async function check(result: Partial<CheckJob>): Promise<HTMLElement> {
  const backend = scriptedBackend({ photos: 12 });
  const job: CheckJob = { id: 'check', state: 'done', found: 5, all_safe: false, lists: [], ...result };
  backend.native.startCheck.mockResolvedValue(job);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.imports.checking = ['/media/CARD'];
  return screen.findByTestId('check-verdict');
}

describe('"Can I delete this?"', () => {
  it('says that the photos are safe although a file is empty, and gives advice for that file', async () => {
    const files = [{ path: '/media/CARD/a.jpg', reason: 'it is empty: get it again', said: [] }];
    const verdict = await check({ rest_safe: true, lists: [{ name: 'rejected', count: 1, files }] });
    expect(verdict.textContent).toBe('All photos and videos that could be read are safe.');
    expect(verdict.classList).not.toContain('fault');
    expect(screen.getByTestId('check-rejected-item').textContent).toContain('get it again');
    expect(await faults()).toEqual([]);
  });

  it('says when each second copy was last seen', async () => {
    const seen = { seen_at: '2026-03-12T12:00:00Z', overdue: false };
    const absent: CheckJob['absent'] = [
      { ...seen, kind: 'disk', id: 'first', name: 'file:///usb' },
      { ...seen, kind: 'device', id: 'ab', name: 'Laptop', seen_at: null },
    ];
    expect((await check({ all_safe: true, absent })).textContent).toContain('Yes');
    expect(screen.getAllByTestId('check-absent').map(({ textContent }) => textContent)).toEqual([
      expect.stringMatching(/^Kinfolio last saw the backup disk on .*March.*2026\.$/),
      expect.stringMatching(/never seen .Laptop/),
    ]);
  });
});
