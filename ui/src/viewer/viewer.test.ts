import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { Change, Photo } from '../backend/types';
import { Root } from '../test-app';
import { faults as faultsIn } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aPhoto, copiesOn, deviceId, DISK_FULL, ORIGINAL_UNREACHABLE, photoId } from '../testing/fixtures';
import { expectSent, holdNext, onNext } from '../testing/requests';

let app: App;
let backend: ScriptedBackend;

const VIDEO: Partial<Photo> = { kind: 'video', name: 'MOV_1000.MOV', mime: 'video/quicktime' };

/** Opens the viewer with the first photo. `prepare` scripts answers before that. */
async function open(options: BackendOptions = {}, photo: Partial<Photo> = {}, prepare?: () => unknown) {
  backend = scriptedBackend({ photos: 3, devices: 3, ...options });
  backend.setPhotos([photoId(0)], { replicas: copiesOn(1, 0), ...photo });
  prepare?.();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  app.browsing.viewer.open(rowOf(aPhoto(0, photo)), app.browsing.timeline.grid);
  await screen.findByTestId('viewer');
}

afterEach(() => {
  app.stop();
  cleanup();
});

const faults = (testid = 'viewer') => faultsIn(screen.getByTestId(testid));

const openId = () => screen.getByTestId('viewer').dataset['photoId'] ?? '';
const afterEdit = (fields: Partial<Photo>) =>
  onNext(backend.edit, () => backend.setPhotos([photoId(0)], fields));
const expectEdit = (change: Change) => expectSent(backend.edit, photoId(0), change);
const expectTrash = (id: string, trash: boolean) => expectSent(backend.editMany, { ids: [id] }, { trash });
const key = (name: string, target: Element = document.body) => fireEvent.keyDown(target, { key: name });
const pressed = (testid: string) => screen.getByTestId(testid).getAttribute('aria-pressed');
const source = () => screen.queryByTestId('viewer-video')?.getAttribute('src');
const shown = () => screen.findByTestId('info-position');

describe('keys in the viewer', () => {
  it('make it a favourite and rate it at once, wherever the focus is', async () => {
    await open();
    const changes = [{ favorite: true }, { rating: 4 }, { rating: 0 }, { favorite: false }];
    changes.forEach(afterEdit);
    await key('f');
    expect(pressed('viewer-favorite')).toBe('true');
    await key('4');
    expect(screen.getByTestId('viewer-rating').textContent).toContain('4');
    await expectEdit({ rating: 4 });
    await key('0');
    await key('f');
    await waitFor(() => expect(backend.edit.mock.calls).toEqual(changes.map((change) => [openId(), change])));
    expect(pressed('viewer-favorite')).toBe('false');
  });

  it('revert and show the error if the edit fails, with and without the panel', async () => {
    await open();
    await shown();
    backend.edit.mockRejectedValue(DISK_FULL);
    await key('5');
    expect(await screen.findByText('The rating was not saved: The disk is full.')).toBeTruthy();
    expect(screen.getByTestId('rating').dataset['rating']).toBe('0');
    await key('i');
    await key('f');
    const notice = await screen.findByTestId('notices');
    await waitFor(() =>
      expect(notice.textContent).toContain('Your favourite was not saved: The disk is full.'),
    );
    expect(pressed('viewer-favorite')).toBe('false');
  });

  it('open dialogs, which then receive the keys', async () => {
    await open();
    await shown();
    await key('a');
    expect(await screen.findByTestId('ask-albums')).toBeTruthy();
    await key('f');
    await key('ArrowRight');
    expect(pressed('viewer-favorite')).toBe('false');
    app.editing.actions.dismiss();
    await waitFor(() => expect(screen.queryByTestId('ask-albums')).toBeNull());
    await key('d');
    expect(await screen.findByTestId('ask-date')).toBeTruthy();
  });

  it('focus the tag box, opening the panel if needed', async () => {
    await open();
    await key('i');
    expect(screen.queryByTestId('info-panel')).toBeNull();
    await key('t');
    await waitFor(() => expect(document.activeElement).toBe(screen.getByTestId('tag-input')));
    await key('f', screen.getByTestId('tag-input'));
    expect(pressed('viewer-favorite')).toBe('false');
    await key('Escape', screen.getByTestId('tag-input'));
    expect(document.activeElement).toBe(screen.getByTestId('viewer'));
  });

  it('focus the tag box of a photo that is still loading', async () => {
    await open();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    const arrive = holdNext(backend.photo);
    await key('ArrowRight');
    await key('t');
    expect(screen.getByTestId('info-loading')).toBeTruthy();
    expect(screen.getByTestId('viewer-image')).toBeTruthy();
    arrive();
    await waitFor(() => expect(document.activeElement).toBe(screen.getByTestId('tag-input')));
  });

  it('show the list of shortcuts, which traps Tab', async () => {
    await open();
    const tab = () => fireEvent.keyDown(document.body, { key: 'Tab', shiftKey: true });
    expect(await tab()).toBe(false);
    await key('?');
    expect(await screen.findByTestId('keys')).toBeTruthy();
    expect(await tab()).toBe(true);
  });

  it('go on to the next photo after the trash, and the undo brings it back', async () => {
    await open();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    const id = openId();
    const next = app.browsing.viewer.next?.id;
    await key('Delete');
    await waitFor(() => expect(openId()).toBe(next));
    await expectTrash(id, true);
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await expectSent(backend.undo);
  });
});

describe('a photo in the trash', () => {
  it('can be restored, or deleted permanently after confirmation', async () => {
    await open();
    backend.setPhotos([openId()], { trashed: true });
    const id = openId();
    const restore = await screen.findByTestId('viewer-restore');
    expect(screen.queryByTestId('viewer-trash')).toBeNull();
    await key('Delete');
    expect(await screen.findByTestId('ask-purge')).toBeTruthy();
    expect(backend.purge).not.toHaveBeenCalled();
    app.editing.actions.dismiss();
    await fireEvent.click(restore);
    await expectTrash(id, false);
  });
});

describe('the information panel', () => {
  it('has a name for every control, and so has the viewer without it', async () => {
    await open({}, { tags: ['garden'], albums: ['Summer'], people: ['Ben'] }, () =>
      backend.fields.mockResolvedValue([
        { name: 'Box', type: 'text' },
        { name: 'Condition', type: 'choice', choices: ['good', 'worn'] },
        { name: 'Scanned', type: 'date' },
      ]),
    );
    await shown();
    await waitFor(() => expect(screen.getAllByTestId('own-field')).toHaveLength(3));
    await fireEvent.click(screen.getByTestId('person-add'));
    await screen.findByTestId('person-input');
    for (const details of document.querySelectorAll('details')) details.open = true;
    expect(await faults()).toEqual([]);
    await key('i');
    expect(await faults()).toEqual([]);
  });

  it('sets the rating by a star, and clears it by the same star', async () => {
    await open();
    await shown();
    afterEdit({ rating: 3 });
    await fireEvent.click(screen.getByTestId('rating-3'));
    expect(screen.getByTestId('rating').dataset['rating']).toBe('3');
    await expectEdit({ rating: 3 });
    await fireEvent.click(screen.getByTestId('rating-3'));
    await expectEdit({ rating: 0 });
    const before = openId();
    await key('ArrowRight', screen.getByTestId('rating-3'));
    expect(openId()).toBe(before);
  });

  it('puts into albums and names people, and takes them away again', async () => {
    await open();
    await shown();
    for (const [name, list, what] of [
      ['album', 'albums', 'Summer at the lake'],
      ['person', 'people', 'Grandma Ilse'],
    ] as const) {
      await fireEvent.click(screen.getByTestId(`${name}-add`));
      const input = await screen.findByTestId(`${name}-input`);
      await fireEvent.input(input, { target: { value: what } });
      afterEdit({ [list]: [what] });
      await fireEvent.keyDown(input, { key: 'Enter' });
      await expectEdit({ [`add_${list}`]: [what] });
      const label = name === 'album' ? `Remove from the album ${what}` : `Remove ${what}`;
      await fireEvent.click(screen.getByRole('button', { name: label }));
      await expectEdit({ [`remove_${list}`]: [what] });
    }
  });

  it('asks for the date, beginning with the one that was set last', async () => {
    await open();
    backend.setPhotos([openId()], { taken_at: '2001-02-03T04:05:06+01:00' });
    await waitFor(() => expect(screen.getByTestId('info-date').textContent).toContain('February 3, 2001'));
    await fireEvent.click(screen.getByTestId('info-date-edit'));
    expect(await screen.findByTestId('ask-day')).toHaveProperty('value', '2001-02-03');
  });

  it('keeps the fields that have been defined since', async () => {
    await open();
    await shown();
    expect(screen.queryByTestId('own-field')).toBeNull();
    backend.fields.mockResolvedValue([{ name: 'Box', type: 'text' }]);
    app.browsing.viewer.onReturn();
    expect((await screen.findByTestId('own-field')).dataset['field']).toBe('Box');
  });
});

describe('the list of copies', () => {
  it('names who holds the original and when that was seen, this device first', async () => {
    await open();
    await shown();
    const copies = screen.getAllByTestId('where-copy').map((copy) => copy.textContent);
    expect(copies[0]).toMatch(/Study PC.*This device.*checked/s);
    expect(screen.queryByTestId('where-away')).toBeNull();
    expect(screen.getByTestId('where-added').textContent).toMatch(/Added by .* on June 1, 2024/s);
  });

  it('says that the original is downloaded on demand and has only one copy', async () => {
    await open({}, { replicas: [{ device: deviceId(1), verified_at: null }] });
    expect((await screen.findByTestId('where-away')).textContent).toMatch(/Study PC.*Downloaded when/s);
    expect(screen.getByTestId('where-copy').textContent).toMatch(/Kitchen laptop.*not checked yet/s);
    expect(screen.getByTestId('where-lone').textContent).toMatch(/only one copy/);
  });

  it('does not promise to fetch a lost original', async () => {
    await open({}, { replicas: [] });
    expect((await screen.findByTestId('where-lone')).textContent).toMatch(/missing on all devices.*Import/s);
    expect(screen.queryByTestId('where-away')).toBeNull();
  });
});

describe('an original on another device', () => {
  it('is reported as unreachable, and loads when the device returns', async () => {
    await open();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    backend.setPhotos([photoId(1)], { replicas: copiesOn(1) });
    backend.original.mockRejectedValue(ORIGINAL_UNREACHABLE);
    for (const number of [1, 2]) backend.setDevice(number, { reachable: false });
    await key('ArrowRight');
    await fireEvent.load(await screen.findByTestId('viewer-image'));
    const pill = await screen.findByTestId('original-failed');
    expect(pill.dataset['code']).toBe('original_unreachable');
    expect(pill.textContent).toMatch(/last seen just now.* offline\.\s+You are looking at the preview\./);
    expect((await screen.findAllByTestId('where-seen'))[0]?.textContent).toBe('Last seen just now');
    expect(await faults()).toEqual([]);
    backend.original.mockReset();
    for (const number of [1, 2]) backend.setDevice(number, { reachable: true });
    await waitFor(() => expect(app.browsing.viewer.original?.state.is).toBe('loading'));
    const original = document.querySelector('img.original');
    expect(original?.getAttribute('src')).toMatch(/^blob:/);
    await fireEvent.load(original as Element);
    expect(screen.getByTestId('viewer-image').dataset['quality']).toBe('original');
    expect(screen.queryByTestId('original-failed')).toBeNull();
  });
});

describe('error handling in the viewer', () => {
  it('reports a photo that was trashed meanwhile, and offers to restore it', async () => {
    await open();
    await shown();
    const id = openId();
    backend.setPhotos([id], { trashed: true });
    expect((await screen.findByTestId('viewer-trashed')).textContent).toContain('moved to the trash');
    expect(openId()).toBe(id);
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('viewer-trashed-restore'));
    await expectTrash(id, false);
  });

  it('reports a photo that was permanently deleted meanwhile', async () => {
    await open();
    await shown();
    const id = openId();
    backend.setPhotos([id], { trashed: true });
    await screen.findByTestId('viewer-restore');
    backend.setPhotos([id], { purged: true });
    expect((await screen.findByTestId('viewer-gone')).textContent).toContain('deleted on all devices');
    expect(openId()).toBe(id);
    for (const testid of ['viewer-image', 'viewer-restore', 'viewer-trashed', 'viewer-purge', 'viewer-more'])
      expect(screen.queryByTestId(testid)).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('reports an unknown photo until the library has it', async () => {
    await open();
    backend.photo.mockRejectedValue(new BackendError('photo_unknown', 'No such photo.', { status: 404 }));
    await app.browsing.viewer.record?.load();
    expect(await screen.findByTestId('viewer-gone')).toBeTruthy();
    backend.photo.mockReset();
    backend.setPhotos([openId()], { rating: 1 });
    await waitFor(() => expect(screen.queryByTestId('viewer-gone')).toBeNull());
  });

  it('recovers automatically from an unreachable backend', async () => {
    await open();
    await shown();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    backend.unreachable = true;
    await key('ArrowRight');
    expect(await screen.findByTestId('offline-banner')).toBeTruthy();
    await fireEvent.error(screen.getByTestId('viewer-image'));
    expect(await screen.findByTestId('viewer-unshown')).toBeTruthy();
    backend.unreachable = false;
    await waitFor(() => expect(screen.queryByTestId('info-position')).toBeTruthy());
    expect(await screen.findByTestId('viewer-image')).toBeTruthy();
    expect(screen.queryByTestId('offline-banner')).toBeNull();
  });

  it('offers to retry a failed request', async () => {
    await open();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    backend.photo.mockRejectedValue(new BackendError('internal', 'It broke.', { status: 500 }));
    await key('ArrowRight');
    expect(await screen.findByText('This photo could not be loaded: It broke.')).toBeTruthy();
    backend.photo.mockReset();
    await fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
    await shown();
  });

  it('reports an unplayable video and offers its original', async () => {
    await open({ desktop: false }, VIDEO);
    await fireEvent.error(await screen.findByTestId('viewer-video'));
    await waitFor(() => expect(source()).toContain('/converted'));
    for (let tries = 0; tries < 3; tries++) await fireEvent.error(await screen.findByTestId('viewer-video'));
    const fault = await screen.findByTestId('video-fault');
    expect(fault.textContent).toContain('This type of video cannot be played here.');
    const save = screen.getByTestId('save-original');
    expect(save.getAttribute('href')).toBe(backend.originalUrl(openId()));
    expect(save.getAttribute('download')).toMatch(/\.MOV$/);
    expect(await faults()).toEqual([]);
    backend.original.mockRejectedValue(ORIGINAL_UNREACHABLE);
    await fireEvent.click(save);
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toMatch(/Kitchen laptop.*offline/));
  });

  it('plays a video that has no preview', async () => {
    let arrive: (() => void) | undefined;
    await open({}, VIDEO, () => (arrive = holdNext(backend.photo)));
    await fireEvent.error(screen.getByTestId('viewer-image'));
    arrive?.();
    await fireEvent.click(await screen.findByTestId('video-play'));
    const video = await screen.findByTestId('viewer-video');
    expect(video.getAttribute('src')).toBe(`http://127.0.0.1:1/${openId()}`);
  });

  it('reports a failure to get a video URL, and recovers', async () => {
    await open({}, VIDEO);
    backend.native.openVideo.mockRejectedValueOnce(
      new BackendError('desktop', 'No port is free.', { status: 500 }),
    );
    await fireEvent.click(await screen.findByTestId('video-play'));
    expect((await screen.findByTestId('video-fault')).textContent).toContain('No port is free.');
    await fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
    expect(await screen.findByTestId('viewer-video')).toBeTruthy();
  });

  it('plays an unreachable video when its device returns', async () => {
    await open({ desktop: false }, VIDEO);
    await screen.findByTestId('viewer-video');
    backend.setPhotos([openId()], { replicas: copiesOn(1, 2) });
    for (const number of [1, 2]) backend.setDevice(number, { reachable: false });
    await app.browsing.viewer.record?.load();
    await app.connection.check();
    await fireEvent.error(screen.getByTestId('viewer-video'));
    expect((await screen.findByTestId('video-fault')).dataset['fault']).toBe('away');
    for (const number of [1, 2]) backend.setDevice(number, { reachable: true });
    await app.connection.check();
    expect(await screen.findByTestId('viewer-video')).toBeTruthy();
  });
});

describe('a video in the window', () => {
  it('keeps its URL from playback until it is closed', async () => {
    await open({}, VIDEO);
    const play = await screen.findByTestId('video-play');
    expect(await faults()).toEqual([]);
    expect(backend.native.openVideo).not.toHaveBeenCalled();
    await fireEvent.click(play);
    await screen.findByTestId('viewer-video');
    expect(backend.native.openVideo).toHaveBeenCalledExactlyOnceWith(openId(), false, false);
    expect(backend.native.closeVideo).not.toHaveBeenCalled();
    await key('Escape');
    await expectSent(backend.native.closeVideo, 1);
  });

  it('releases a URL that arrives after it was closed', async () => {
    await open({}, VIDEO);
    const play = await screen.findByTestId('video-play');
    const answer = holdNext(backend.native.openVideo);
    await fireEvent.click(play);
    await key('Escape');
    await waitFor(() => expect(screen.queryByTestId('viewer')).toBeNull());
    answer();
    await expectSent(backend.native.closeVideo, 1);
  });
});

describe('a video that the browser does not play', () => {
  it('plays while it is converted, and continues at the same place when that is finished', async () => {
    await open({ desktop: false }, VIDEO);
    const original = await screen.findByTestId('viewer-video');
    backend.prepareVideo.mockResolvedValue({ state: 'converting' });
    await fireEvent.error(original);
    await waitFor(() => expect(source()).toBe(backend.videoUrl(openId())));
    expect(screen.getByTestId('video-converting').textContent).toContain('being converted');
    const before = screen.getByTestId<HTMLVideoElement>('viewer-video');
    before.currentTime = 7;
    backend.prepareVideo.mockResolvedValue({ state: 'ready' });
    await waitFor(() => expect(screen.queryByTestId('video-converting')).toBeNull());
    const after = screen.getByTestId<HTMLVideoElement>('viewer-video');
    expect(after).not.toBe(before);
    Object.defineProperty(after, 'videoWidth', { value: 640 });
    await fireEvent.loadedMetadata(after);
    expect(after.currentTime).toBe(7);
  });

  it('shows the progress and then plays, if the browser refuses a video without ranges', async () => {
    await open({ desktop: false }, VIDEO);
    backend.prepareVideo.mockResolvedValue({ state: 'converting', progress: 0.425 });
    await fireEvent.error(await screen.findByTestId('viewer-video'));
    await waitFor(() => expect(source()).toBe(backend.videoUrl(openId())));
    await fireEvent.error(screen.getByTestId('viewer-video'));
    await waitFor(() => expect(screen.getByTestId('video-converting').textContent).toContain('42 %'));
    expect(screen.queryByTestId('viewer-video')).toBeNull();
    backend.prepareVideo.mockResolvedValue({ state: 'ready' });
    await waitFor(() => expect(source()).toBe(backend.videoUrl(openId())));
    expect(screen.queryByTestId('video-fault')).toBeNull();
  });

  it('says why it cannot be converted, and tries again', async () => {
    await open({}, VIDEO);
    await fireEvent.click(await screen.findByTestId('video-play'));
    backend.prepareVideo.mockRejectedValue(
      new BackendError('ffmpeg_missing', 'Install ffmpeg.', { status: 409 }),
    );
    await fireEvent.error(await screen.findByTestId('viewer-video'));
    expect((await screen.findByTestId('video-fault')).textContent).toContain('Install ffmpeg.');
    await expectSent(backend.native.closeVideo, 1);
    backend.prepareVideo.mockResolvedValue({ state: 'ready' });
    await fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
    await waitFor(() => expect(source()).toBe(`http://127.0.0.1:1/${openId()}/converted`));
  });
});
