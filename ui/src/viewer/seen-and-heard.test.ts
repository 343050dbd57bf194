import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import type { Photo } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPhoto, copiesOn, photoId, UNREACHABLE } from '../testing/fixtures';

let app: App;
let backend: ScriptedBackend;

async function open(photo: Partial<Photo>) {
  backend = scriptedBackend({ photos: 1, desktop: false });
  backend.setPhotos([photoId(0)], { replicas: copiesOn(0), ...photo });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  app.browsing.viewer.open(rowOf(aPhoto(0, photo)), app.browsing.timeline.grid);
}

afterEach(() => {
  app.stop();
  cleanup();
});

it('a video that was started with the mouse leaves the keys to the viewer', async () => {
  await open({ kind: 'video', mime: 'video/mp4' });
  const video = await screen.findByTestId('viewer-video');
  // The page sees the focus on a control as the focus on the video.
  video.tabIndex = 0;
  video.focus();
  const focus = vi.spyOn(video, 'focus');
  await fireEvent.volumeChange(video);
  expect(focus).not.toHaveBeenCalled();
  vi.spyOn(video, 'matches').mockImplementationOnce((selector) => selector === ':hover');
  await fireEvent.play(video);
  expect(focus).toHaveBeenCalledOnce();
  await fireEvent.keyDown(video, { key: 'Escape' });
  await waitFor(() => expect(app.browsing.viewer.row).toBeNull());
});

describe('a picture that is smaller than its preview', () => {
  it.each([
    ['image/gif', true],
    ['image/webp', true],
    ['image/png', true],
    ['image/jpeg', false],
  ])('of type %s loads its original, which may move: %s', async (mime, expected) => {
    await open({ mime, width: 160, height: 120 });
    await fireEvent.load(await screen.findByTestId('viewer-image'));
    await vi.advanceTimersByTimeAsync(1000);
    expect(document.querySelector('[data-quality=original]') !== null).toBe(expected);
  });
});

describe('a video whose picture plays', () => {
  async function load(state: object = {}) {
    const video = await screen.findByTestId<HTMLVideoElement>('viewer-video');
    Object.defineProperty(Object.assign(video, state), 'videoWidth', { value: 320 });
    await fireEvent.loadedMetadata(video);
    await vi.advanceTimersByTimeAsync(100);
    return video;
  }
  const isConverted = () => screen.getByTestId<HTMLVideoElement>('viewer-video').src.endsWith('/converted');

  it.each([
    ['rare', {}, true],
    ['common', {}, false],
    ['common', { mozHasAudio: false }, true],
    ['none', { mozHasAudio: false }, false],
  ] as const)('with the sound "%s" in a player %o is converted: %s', async (sound, player, expected) => {
    await open({ kind: 'video' });
    backend.videoSound.mockResolvedValue(sound);
    await load(player);
    expect(isConverted()).toBe(expected);
  });

  it('starts again with its sound, and is checked only once', async () => {
    await open({ kind: 'video' });
    backend.videoSound.mockResolvedValue('rare');
    await load({ currentTime: 2 });
    await waitFor(() => expect(isConverted()).toBe(true));
    expect((await load()).currentTime).toBe(0);
    expect(backend.videoSound).toHaveBeenCalledOnce();
  });

  it('keeps its sound when its record is loaded again', async () => {
    await open({ kind: 'video' });
    backend.videoSound.mockResolvedValue('rare');
    await load();
    backend.setPhotos([photoId(0)], { favorite: true });
    await app.browsing.viewer.record?.load();
    await vi.advanceTimersByTimeAsync(100);
    expect(isConverted()).toBe(true);
  });

  it('plays on if its sound cannot be checked', async () => {
    await open({ kind: 'video' });
    backend.videoSound.mockRejectedValue(UNREACHABLE);
    await load();
    expect(isConverted()).toBe(false);
  });
});
