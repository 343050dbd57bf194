import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BackendError } from '../backend/backend';
import type { Photo } from '../backend/types';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPhoto, copiesOn, deviceId, ORIGINAL_UNREACHABLE } from '../testing/fixtures';
import { holdNext } from '../testing/requests';
import { OriginalState } from './original.svelte';

describe('an original', () => {
  let backend: ScriptedBackend;
  let photo: Photo;
  let original: OriginalState;
  const trouble = vi.fn();

  beforeEach(() => {
    backend = scriptedBackend();
    photo = aPhoto(0, { replicas: copiesOn(1, 2) });
    original = new OriginalState(backend, photo.id, trouble);
  });

  afterEach(() => {
    original.stop();
    vi.restoreAllMocks();
  });

  const here = () => deviceId(0);

  it('on this device is loaded by URL, with an indicator if it is slow', async () => {
    photo.replicas = [{ device: here(), verified_at: null }];
    original.want(photo, here());
    expect(original.state).toEqual({ is: 'loading', url: backend.originalUrl(photo.id), slow: false });
    await vi.advanceTimersByTimeAsync(300);
    expect(original.state).toMatchObject({ is: 'loading', slow: true });
    original.onDrawn();
    expect(original.state.is).toBe('shown');
  });

  it('that the library cannot draw says so if the disk of its folder is away', async () => {
    backend.inPlace.expectOriginal.mockRejectedValue(new BackendError('in_place_away', 'It is away.'));
    original.wantPicture();
    original.onUndrawn();
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state).toMatchObject({ is: 'failed', code: 'in_place_away' });
  });

  it('of another device comes with its progress', async () => {
    const finish = holdNext(backend.original);
    original.want(photo, here());
    backend.original.mock.lastCall?.[2](0.5);
    await vi.advanceTimersByTimeAsync(510);
    expect(original.state).toEqual({ is: 'fetching', share: 0.5, slow: true });
    finish();
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state).toMatchObject({ is: 'loading', url: expect.stringMatching(/^blob:/) as string });
    original.onDrawn();
    expect(original.state.is).toBe('shown');
  });

  it('is drawn by the library where browsers do not show it', async () => {
    original.wantPicture();
    expect(original.state).toMatchObject({ is: 'loading', url: backend.pictureUrl(photo.id) });
    original.onUndrawn();
    expect(original.state).toMatchObject({ is: 'failed', code: 'undrawn' });
    original.retry();
    original.onDrawn();
    expect(original.state).toMatchObject({ is: 'shown', url: backend.pictureUrl(photo.id) });
  });

  it('is cancelled and freed when the viewer closes', async () => {
    backend.original.mockImplementationOnce(
      (_id, signal) => new Promise((_, reject) => (signal.onabort = () => reject(signal.reason))),
    );
    original.want(photo, here());
    await vi.advanceTimersByTimeAsync(300);
    original.stop();
    expect(backend.original.mock.calls.map(([, signal]) => signal.aborted)).toEqual([true]);
    await vi.advanceTimersByTimeAsync(5000);
    expect(original.state.is).toBe('fetching');

    const revoked = vi.spyOn(URL, 'revokeObjectURL');
    original = new OriginalState(backend, photo.id, trouble);
    original.want(photo, here());
    await vi.advanceTimersByTimeAsync(0);
    const { state } = original;
    expect(state.is).toBe('loading');
    original.stop();
    expect(revoked).toHaveBeenCalledExactlyOnceWith(state.is === 'loading' && state.url);
  });

  it('is reported as unreachable, and loads when a device returns', async () => {
    backend.original.mockRejectedValue(ORIGINAL_UNREACHABLE);
    original.want(photo, here());
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state).toMatchObject({ is: 'failed', code: 'original_unreachable' });
    original.retry();
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state.is).toBe('failed');
    backend.original.mockReset();
    original.retry();
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state.is).toBe('loading');
  });

  it('is requested to find the cause if the image fails to load', async () => {
    photo.replicas = [{ device: here(), verified_at: null }];
    backend.original.mockRejectedValue(ORIGINAL_UNREACHABLE);
    original.want(photo, here());
    original.onUndrawn();
    await vi.advanceTimersByTimeAsync(0);
    expect(original.state).toMatchObject({ is: 'failed', code: 'original_unreachable' });
  });

  it('that came and cannot be drawn is not asked for again', async () => {
    original.want(photo, here());
    await vi.advanceTimersByTimeAsync(0);
    original.onUndrawn();
    expect(original.state).toMatchObject({ is: 'failed', code: 'undrawn' });
    original.retry();
    expect(original.state.is).toBe('failed');
  });

  it('is loaded by URL if it is too large for memory', () => {
    original.want({ ...photo, size: 300_000_000 }, here());
    expect(original.state).toMatchObject({ is: 'loading', url: backend.originalUrl(photo.id) });
  });
});
