import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { DISK_FULL, photoId } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';

let app: App | undefined;

/** Scripts groups of three photos, without the first `from` groups. The second photo of each is smaller. */
function setGroups(backend: ScriptedBackend, from = 0, kept = 1): void {
  const cards = backend.photos.map((photo, at) => ({
    ...photo,
    ...(at % 3 === 1 && { width: 2000, height: 1500 }),
    motion: undefined,
    files: [],
  }));
  const all = Array.from({ length: cards.length / 3 }, (_, at) => ({
    photos: cards.slice(at * 3, at * 3 + 3),
    keep: cards.slice(at * 3, at * 3 + kept).map(({ id }) => id),
  })).slice(from);
  backend.alike.mockImplementation(async (skip, limit) => ({
    total: all.length,
    groups: all.slice(skip, skip + limit),
  }));
  backend.emitChange();
}

async function open(groupCount = 3, kept = 1): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: groupCount * 3 });
  setGroups(backend, 0, kept);
  app = new App(backend);
  app.browsing.show({ name: 'alike' });
  render(Root, { app });
  await app.connection.check();
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

const groups = () => screen.queryAllByTestId('alike-group');

async function first(): Promise<ReturnType<typeof within>> {
  await screen.findAllByTestId('alike-group');
  return within(groups()[0] as HTMLElement);
}

const plans = (group: ReturnType<typeof within>): [string, string | undefined][] =>
  group
    .getAllByTestId('alike-photo')
    .map((one: HTMLElement) => [one.dataset['photoId'] ?? '', one.dataset['plan']]);

describe('photos that look alike', () => {
  it('have an empty state', async () => {
    await open(0);
    expect((await screen.findByTestId('alike-empty')).textContent).toContain('No look-alikes');
    expect(await faults()).toEqual([]);
  });

  it('are shown with the best first and with what tells them apart', async () => {
    await open();
    const group = await first();
    expect(plans(group).map(([, plan]) => plan)).toEqual(['keep', 'trash', 'trash']);
    const pixels = group.getAllByTestId('alike-pixels');
    expect(pixels[1]?.dataset['standing']).toBe('differs');
    expect(group.queryByTestId('alike-rating')).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('are ticked as the library proposes', async () => {
    await open(1, 2);
    expect(plans(await first()).map(([, plan]) => plan)).toEqual(['keep', 'keep', 'trash']);
  });

  it('are merged by trashing all that are not ticked, with undo', async () => {
    const backend = await open();
    const group = await first();
    const before = groups().length;
    const [[merged = ''] = [], [kept = ''] = []] = plans(group);
    for (const box of group.getAllByTestId('alike-choose')) await fireEvent.click(box);
    expect(plans(group).map(([, plan]) => plan)).toEqual(['trash', 'keep', 'keep']);
    expect(group.getByTestId('alike-keep').textContent).toContain('Keep 2, trash 1');
    onNext(backend.keepBest, () => setGroups(backend, 1));
    onNext(backend.undo, () => setGroups(backend));
    await fireEvent.click(group.getByTestId('alike-keep'));
    await expectSent(backend.keepBest, kept, [merged]);
    await waitFor(() => expect(groups()).toHaveLength(before - 1));
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await expectSent(backend.undo);
    await waitFor(() => expect(groups()).toHaveLength(before));
  });

  it.each([[[0]], [[1, 2]]])('cannot be merged if none or all are ticked: %j', async (clicks) => {
    await open();
    const group = await first();
    for (const at of clicks) await fireEvent.click(group.getAllByTestId('alike-choose')[at] as HTMLElement);
    expect(group.getByTestId('alike-keep')).toHaveProperty('disabled', true);
  });

  it('can be hidden on this device, with undo', async () => {
    const backend = await open();
    const group = await first();
    const before = groups().length;
    const shown = plans(group);
    await fireEvent.click(group.getByTestId('alike-hide'));
    expect(groups()).toHaveLength(before - 1);
    await waitFor(() => expect((document.activeElement as HTMLElement).dataset['testid']).toBe('alike-keep'));
    app?.stop();
    cleanup();
    app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    await waitFor(() => expect(groups()).toHaveLength(before - 1));
    expect(plans(await first())).not.toEqual(shown);
  });

  it('are unhidden by Ctrl+Z while the notice shows; later it undoes edits', async () => {
    const backend = await open();
    const undo = backend.undo.mockClear();
    const group = await first();
    const before = groups().length;
    const ctrlZ = () => fireEvent.keyDown(document.body, { key: 'z', ctrlKey: true });
    await fireEvent.click(group.getByTestId('alike-hide'));
    expect(groups()).toHaveLength(before - 1);
    await ctrlZ();
    await waitFor(() => expect(groups()).toHaveLength(before));
    expect(undo).not.toHaveBeenCalled();
    await fireEvent.click((await first()).getByTestId('alike-hide'));
    await app?.connection.backend.edit(photoId(0), { rating: 3 });
    await ctrlZ();
    await waitFor(() => expect(undo).toHaveBeenCalledOnce());
    expect(groups()).toHaveLength(before - 1);
  });

  it('show the error if merging fails', async () => {
    const backend = await open();
    const group = await first();
    backend.keepBest.mockRejectedValue(DISK_FULL);
    await fireEvent.click(group.getByTestId('alike-keep'));
    expect((await group.findByTestId('alike-fault')).textContent).toContain('The disk is full.');
  });

  it('are loaded in pages', async () => {
    const backend = await open(26);
    await waitFor(() => expect(groups()).toHaveLength(26));
    expect(Math.max(...backend.alike.mock.calls.map(([, limit]) => limit))).toBeLessThanOrEqual(12);
  });

  it('are read again when the library answers again', async () => {
    const backend = await open();
    await first();
    app?.browsing.show({ name: 'photos' });
    await screen.findByTestId('timeline');
    backend.unreachable = true;
    app?.browsing.show({ name: 'alike' });
    expect(await screen.findByTestId('alike-trouble')).toBeTruthy();
    backend.unreachable = false;
    await waitFor(() => expect(groups().length).toBeGreaterThan(0));
  });
});

describe('comparing two of them', () => {
  const right = () => screen.getAllByTestId('compare-photo')[1]?.dataset['photoId'];

  it('is done side by side, with keys, and another one is chosen there', async () => {
    await open();
    const group = await first();
    const [[kept] = [], [second] = [], [third] = []] = plans(group);
    await fireEvent.click(group.getAllByTestId('alike-compare')[1] as HTMLElement);
    const dialog = await screen.findByTestId('alike-dialog');
    const shown = screen.getAllByTestId('compare-photo').map((one) => one.dataset['photoId']);
    expect(shown).toEqual([kept, second]);
    expect(await faults()).toEqual([]);
    await fireEvent.keyDown(dialog, { key: 'ArrowRight' });
    expect(right()).toBe(third);
    await fireEvent.keyDown(dialog, { key: 'ArrowRight' });
    expect(right()).toBe(second);
    await fireEvent.keyDown(dialog, { key: 'ArrowLeft' });
    expect(right()).toBe(third);
    const scale = () => Number(dialog.querySelector<HTMLElement>('[data-scale]')?.dataset['scale']);
    await fireEvent.keyDown(dialog, { key: '+' });
    expect(scale()).toBe(1.5);
    await fireEvent.keyDown(dialog, { key: 'z' });
    expect(scale()).toBe(1);
    await fireEvent.click(screen.getByTestId('compare-choose'));
    expect(plans(group).map(([, plan]) => plan)).toEqual(['trash', 'trash', 'keep']);
    await fireEvent(dialog, new Event('cancel'));
    expect(screen.queryByTestId('alike-dialog')).toBeNull();
  });
});
