import { fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { beforeEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { Photo } from '../backend/types';
import { Root } from '../test-app';
import { offers } from '../design/offers';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { DISK_FULL } from '../testing/fixtures';
import { Drafts } from './drafts';
import { expectSent, holdNext, onNext } from '../testing/requests';

describe('tag suggestions', () => {
  const known = ['greece', 'holiday', 'holiday/greece', 'green garden'].map((name, index) => ({
    name,
    count: index,
  }));
  const names = (typed: string, present: string[] = []) =>
    offers(typed, known, present).map((offer) => (offer.kind === 'create' ? `+${offer.name}` : offer.name));

  it('are tags that match, the closest first, and a new one last', () => {
    expect(names('gre')).toEqual(['green garden', 'greece', 'holiday/greece', '+gre']);
    expect(names('Greece')).toEqual(['greece', 'holiday/greece', '+Greece']);
  });

  it('do not create what exists, nor offer what the photo has', () => {
    expect(names('greece')).toEqual(['greece', 'holiday/greece']);
    expect(names('greece', ['greece'])).toEqual(['holiday/greece']);
    expect(names('  ')).toEqual([]);
  });

  it('find a label by its translated name, and do not create that again', () => {
    const shown = (name: string) => name.replace('greece', 'Griechenland');
    expect(offers('Griechenland', known, [], false, shown).map(({ name }) => name)).toEqual([
      'greece',
      'holiday/greece',
    ]);
  });
});

describe('tags in the viewer', () => {
  let backend: ScriptedBackend;
  let app: App;

  beforeEach(async () => {
    backend = scriptedBackend({ photos: 2 });
    backend.labels.mockResolvedValue([{ name: 'garden', count: 3 }]);
    app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    const [tile] = await screen.findAllByTestId('photo-tile');
    await fireEvent.click(tile as HTMLElement);
    await screen.findByTestId('tag-input');
    return () => app.stop();
  });

  const chips = () => screen.queryAllByTestId('tag-chip').map((chip) => chip.dataset['tag']);
  const openId = () => screen.getByTestId('viewer').dataset['photoId'] ?? '';

  const afterEdit = (fields: Partial<Photo>) =>
    onNext(backend.edit, () => backend.setPhotos([openId()], fields));

  async function type(text: string) {
    const input = screen.getByTestId('tag-input');
    await fireEvent.focus(input);
    await fireEvent.input(input, { target: { value: text } });
    return input;
  }

  it('are made by typing and Enter, shown at once and stored', async () => {
    const input = await type('grandma’s 80th');
    holdNext(backend.edit);
    await fireEvent.keyDown(input, { key: 'Enter' });
    expect(chips()).toContain('grandma’s 80th');
    await expectSent(backend.edit, openId(), { add_tags: ['grandma’s 80th'] });
    expect(screen.getByTestId('tag-input')).toHaveProperty('value', '');
  });

  it('are found among those that exist', async () => {
    const known = 'garden';
    await type(known.slice(0, 4));
    const options = await screen.findAllByTestId('tag-option');
    await fireEvent.click(options.find((option) => option.textContent.startsWith(known)) as HTMLElement);
    await expectSent(backend.edit, openId(), { add_tags: [known] });
  });

  it('are removed by their button', async () => {
    backend.setPhotos([openId()], { tags: ['mistake'] });
    await screen.findByTestId('tag-chip');
    afterEdit({ tags: [] });
    const chip = screen
      .getAllByTestId('tag-chip')
      .find((candidate) => candidate.dataset['tag'] === 'mistake');
    await fireEvent.click(within(chip as HTMLElement).getByRole('button'));
    await expectSent(backend.edit, openId(), { remove_tags: ['mistake'] });
    expect(chips()).not.toContain('mistake');
  });

  it('are reverted with an error if the edit fails', async () => {
    backend.edit.mockRejectedValue(DISK_FULL);
    const before = chips();
    await fireEvent.keyDown(await type('lost'), { key: 'Enter' });
    expect(await screen.findByText(/lost.*The disk is full\./)).toBeTruthy();
    expect(chips()).toEqual(before);
  });

  it('leave the caption alone, which is saved by leaving its field', async () => {
    const caption = screen.getByTestId('caption-input');
    await fireEvent.focus(caption);
    await fireEvent.input(caption, { target: { value: 'On the way to the lake' } });
    afterEdit({ caption: 'On the way to the lake' });
    await fireEvent.blur(caption);
    await waitFor(() => expect(screen.getByTestId('caption-state').dataset['state']).toBe('saved'));
    await expectSent(backend.edit, openId(), { caption: 'On the way to the lake' });
  });

  it('keep what was typed as a caption when it cannot be saved, and Escape brings back the old one', async () => {
    backend.edit.mockRejectedValue(DISK_FULL);
    const caption = screen.getByTestId<HTMLTextAreaElement>('caption-input');
    await fireEvent.focus(caption);
    await fireEvent.input(caption, { target: { value: 'gone' } });
    await fireEvent.blur(caption);
    await waitFor(() => expect(screen.getByTestId('caption-state').dataset['state']).toBe('failed'));
    expect(caption.value).toBe('gone');
    await fireEvent.focus(caption);
    expect(caption.value).toBe('gone');
    await fireEvent.keyDown(caption, { key: 'Escape' });
    await waitFor(() => expect(caption.value).toBe(''));
  });

  async function typeCaption(value: string): Promise<HTMLElement> {
    const caption = screen.getByTestId('caption-input');
    await fireEvent.focus(caption);
    await fireEvent.input(caption, { target: { value } });
    return caption;
  }

  it('save a caption once if the viewer is closed while it is typed', async () => {
    const id = openId();
    await typeCaption('At the lake ');
    onNext(backend.edit, () => backend.setPhotos([id], { caption: 'At the lake' }));
    app.browsing.viewer.close();
    await expectSent(backend.edit, id, { caption: 'At the lake' });
    await app.editing.drafts.send();
    expect(backend.edit).toHaveBeenCalledTimes(1);
  });

  it('save a caption later that was typed for an earlier photo while the PC was away', async () => {
    const id = openId();
    const caption = await typeCaption('At the lake');
    afterEdit({ caption: 'At the lake' });
    backend.unreachable = true;
    await fireEvent.blur(caption);
    await screen.findByTestId('offline-banner');
    await fireEvent.keyDown(document.body, { key: 'ArrowRight' });
    await waitFor(() => expect(openId()).not.toBe(id));
    // Only this tab has the caption, so closing it is a question.
    expect(dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
    backend.edit.mockClear();
    backend.unreachable = false;
    await expectSent(backend.edit, id, { caption: 'At the lake' });
    await waitFor(() => expect(app.editing.drafts.of({ id, field: 'caption' })).toBeUndefined());
  });

  it('save a caption after a reload that came while it was typed', async () => {
    await typeCaption('At the lake');
    afterEdit({ caption: 'At the lake' });
    await new Drafts(backend, () => {}).send();
    await expectSent(backend.edit, openId(), { caption: 'At the lake' });
  });

  it('save a caption once if its photo is opened while it is being sent', async () => {
    const id = openId();
    app.browsing.viewer.close();
    await waitFor(() => expect(screen.queryByTestId('caption-input')).toBeNull());
    await app.editing.drafts.send();
    const answer = holdNext(backend.edit);
    app.editing.drafts.set({ id, field: 'caption' }, 'At the lake');
    void app.editing.drafts.send();
    await expectSent(backend.edit, id, { caption: 'At the lake' });
    await fireEvent.click(screen.getAllByTestId('photo-tile')[0] as HTMLElement);
    await screen.findByTestId('caption-input');
    answer();
    await app.editing.drafts.send();
    expect(backend.edit).toHaveBeenCalledTimes(1);
  });

  it('do not save a caption that Escape has taken back', async () => {
    await fireEvent.keyDown(await typeCaption('Wrong photo'), { key: 'Escape' });
    await new Drafts(backend, () => {}).send();
    expect(backend.edit).not.toHaveBeenCalled();
  });

  it('save a caption once the backend is reachable again', async () => {
    const caption = screen.getByTestId<HTMLTextAreaElement>('caption-input');
    await fireEvent.focus(caption);
    await fireEvent.input(caption, { target: { value: 'On the way back' } });
    backend.unreachable = true;
    await fireEvent.blur(caption);
    expect(await screen.findByTestId('offline-banner')).toBeTruthy();
    expect(screen.getByTestId('caption-state').textContent).toContain('is not responding');
    expect(caption.value).toBe('On the way back');
    afterEdit({ caption: 'On the way back' });
    backend.unreachable = false;
    await waitFor(() => expect(screen.getByTestId('caption-state').dataset['state']).toBe('saved'));
    await expectSent(backend.edit, openId(), { caption: 'On the way back' });
    expect(caption.value).toBe('On the way back');
  });
});
