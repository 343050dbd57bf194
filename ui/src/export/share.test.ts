import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { CloudLinkBody, Links } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

const ESTIMATE = { photos: 3, bytes: 9e6, large_videos: 0, video_bytes_max: 5e8 };
const CLOUD_LINK: CloudLinkBody = {
  id: '01',
  title: 'Pond',
  album: 'Lake',
  state: 'open',
  created_at: '2026-07-01T10:00:00Z',
  expires_at: '2026-07-08T10:00:00Z',
  photos: 3,
  photos_to_remove: 0,
};

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));

async function shareAlbum(cloud: Partial<Links['cloud']> = {}, photos = 3): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos });
  backend.albums.list.mockResolvedValue([anAlbum('Lake')]);
  backend.albums.photos.mockImplementation(async (_name, options) => aPage(backend.photos, options));
  backend.links.list.mockResolvedValue({
    public_address: null,
    links: [],
    cloud: { bucket: null, named: false, links: [], uploads: [], ...cloud },
  });
  app = new App(backend);
  app.browsing.show({ name: 'album', label: 'Lake' });
  render(Root, { app });
  await app.connection.check();
  await click('album-share');
  await screen.findByTestId('share-dialog');
  return backend;
}

describe('the dialog Share', () => {
  it('begins with who is to get the photos, and leads back there', async () => {
    await shareAlbum();
    screen.getByRole('heading', { name: 'Who is to get the photos?' });
    expect(await faults()).toEqual([]);
    for (const [recipient, shown] of [
      ['people', 'share-mail'],
      ['visitors', 'link-unreachable'],
      ['self', 'export-originals'],
    ] as const) {
      await click(`share-to-${recipient}`);
      await screen.findByTestId(shown);
      expect(screen.getByTestId('share-dialog').contains(document.activeElement)).toBe(true);
      expect(await faults()).toEqual([]);
      await click('share-back');
    }
  });

  it('exports a whole album', async () => {
    const backend = await shareAlbum();
    await click('share-to-self');
    await click('ask-go');
    await expectSent(backend.native.startExport, { query: 'album:"Lake"' }, '/home/anna/Pictures');
    expect(backend.native.startExport.mock.lastCall?.[3].album).toBe('Lake');
  });

  it('puts only the best photos of a large album into an e-mail', async () => {
    const backend = await shareAlbum({}, 60);
    backend.highlights.mockResolvedValue(aPage(backend.photos.slice(5, 7), { limit: 40 }));
    backend.exported.mockResolvedValue(new File(['jpeg'], 'a.jpg'));
    await click('share-to-people');
    expect(screen.getByTestId('share-best').textContent).toContain('40 best photos');
    await click('share-mail');
    await waitFor(() => expect(backend.native.openMail).toHaveBeenCalled());
    expect(backend.exported.mock.calls.map(([id]) => id)).toEqual(
      backend.photos.slice(5, 7).map(({ id }) => id),
    );
  });

  it('lists the cloud link of an album that was renamed', async () => {
    const other = { ...CLOUD_LINK, id: '02', title: 'Lake', album: null };
    const backend = await shareAlbum({ links: [CLOUD_LINK, other] });
    await click('cloud-revoke');
    await expectSent(backend.links.revoke, '01');
  });

  it.each([
    ['small', 1280, 'X-Amz-Signature=0', true],
    ['large', 2560, 'sig=0', false],
    ['full', undefined, 'sig=0', false],
  ])('makes a cloud link in the size %s', async (name, size, signature, isFragile) => {
    const backend = await shareAlbum({ bucket: 's3://home' });
    const url = `https://cloud.example.org/index.html?${signature}#key`;
    backend.links.estimate.mockResolvedValue(ESTIMATE);
    backend.links.upload.mockResolvedValue({ id: '01', estimate: ESTIMATE, uploaded: 3, left_out: 0, url });
    await click('share-to-visitors');
    await click(`share-size-${name}`);
    await expectSent(backend.links.estimate, { album: 'Lake' }, size);
    expect(screen.getByTestId('cloud-afterwards').textContent).toContain('error page of your cloud provider');
    await click('cloud-create');
    await screen.findByTestId('cloud-text');
    await expectSent(backend.links.upload, { album: 'Lake' }, size);
    expect(screen.queryByTestId('cloud-fragile') !== null).toBe(isFragile);
    expect(screen.queryByTestId('share-back')).toBeNull();
  });
});
