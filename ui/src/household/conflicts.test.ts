import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { somePhotos } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';

let app: App | undefined;
let backend: ScriptedBackend;

async function open(before: (backend: ScriptedBackend) => void = () => undefined) {
  backend = scriptedBackend({ photos: 12 });
  app = new App(backend);
  before(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household');
}

/** Reports conflicts on this many photos, with an event for each. */
function disagree(count: number): void {
  backend.results['has:conflict'] = somePhotos(count);
  for (const { id } of somePhotos(count)) backend.emitChange([id]);
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('edits in conflict', () => {
  it('are counted on the page, and shown by a search', async () => {
    await open(() => disagree(2));
    const line = await screen.findByTestId('household-conflicts');
    expect(line.dataset['count']).toBe('2');
    expect(line.textContent).toContain('2 photos were changed on two devices');
    await fireEvent.click(screen.getByTestId('household-conflicts-go'));
    expect(app?.browsing.search.text.trim()).toBe('has:conflict');
    await waitFor(() => expect(app?.browsing.search.found.total).toBe(2));
  });

  it('are counted in the navigation on every page', async () => {
    await open(() => disagree(2));
    app?.browsing.show({ name: 'photos' });
    expect((await screen.findByTestId('conflicts-badge')).textContent).toBe('2');
    const name = 'Household 2 photos changed on two devices';
    expect(screen.getByRole('link', { name })).toBe(screen.getByTestId('page-household'));
    disagree(3);
    await waitFor(() => expect(screen.getByTestId('conflicts-badge').textContent).toBe('3'));
  });

  it('are not mentioned if there are none', async () => {
    await open();
    await waitFor(() => expect(app?.editing.conflicts.count).toBe(0));
    expect(screen.queryByTestId('household-conflicts')).toBeNull();
    expect(screen.queryByTestId('conflicts-badge')).toBeNull();
  });

  it('are recounted once for a burst of changes', async () => {
    await open();
    const searched = backend.search.mockClear();
    disagree(3);
    const line = await screen.findByTestId('household-conflicts');
    expect(line.dataset['count']).toBe('3');
    expect(searched.mock.calls.filter(([query]) => query === 'has:conflict')).toHaveLength(1);
  });
});

describe('settings that two devices changed', () => {
  it('name both values and whose they are, and a person decides', async () => {
    await open((backend) => {
      const by = (device_name: string, value: string) => ({ value, device: 'aa', device_name, edit: value });
      const [kept, mine] = [by('Kitchen laptop', 'favorite:yes'), by('Desk', 'rating:5')];
      backend.settings.conflicts = [{ setting: 'search', name: 'Best', kept, replaced: [mine] }];
      onNext(backend.decideSetting, () => (backend.settings.conflicts = []));
    });
    const told = await screen.findByTestId('setting-conflict');
    expect(told.textContent).toContain('Two devices saved the search');
    const values = within(told).getAllByTestId('conflict-value');
    expect(values.map((one) => one.querySelector('.value')?.textContent)).toEqual([
      'favorite:yes',
      'rating:5',
    ]);
    await fireEvent.click(within(told).getByRole('button', { name: /rating:5.* from .*Desk/ }));
    await expectSent(backend.decideSetting, 'rating:5');
    await waitFor(() => expect(screen.queryByTestId('setting-conflict')).toBeNull());
  });
});
