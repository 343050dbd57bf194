import { open } from '@tauri-apps/plugin-dialog';
import { pictureDir } from '@tauri-apps/api/path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { chooseFiles, chooseFolder } from './desktop-choose';

vi.mock('@tauri-apps/plugin-dialog', () => ({ open: vi.fn() }));
vi.mock('@tauri-apps/api/path', () => ({ pictureDir: vi.fn() }));

const begun = () => vi.mocked(open).mock.lastCall?.[0]?.defaultPath;

beforeEach(() => {
  localStorage.clear();
  vi.mocked(pictureDir).mockResolvedValue('/home/anna/Bilder');
});

describe('desktop file dialogs', () => {
  it('open in the pictures folder, then in the last used folder', async () => {
    vi.mocked(open).mockResolvedValueOnce(null);
    expect(await chooseFolder('Folder')).toBeNull();
    expect(begun()).toBe('/home/anna/Bilder');
    vi.mocked(open).mockResolvedValueOnce('/media/card/DCIM');
    expect(await chooseFolder('Folder')).toBe('/media/card/DCIM');
    expect(begun()).toBe('/home/anna/Bilder');
    vi.mocked(open).mockResolvedValueOnce(['/photos/a.jpg', '/photos/b.jpg'] as never);
    expect(await chooseFiles('Files')).toHaveLength(2);
    expect(begun()).toBe('/media/card/');
    vi.mocked(open).mockResolvedValueOnce(null);
    expect(await chooseFiles('Files')).toEqual([]);
    expect(begun()).toBe('/photos/');
  });

  it('open even without a pictures folder', async () => {
    vi.mocked(pictureDir).mockRejectedValue(new Error('unknown path'));
    vi.mocked(open).mockResolvedValueOnce(null);
    await chooseFolder('Folder');
    expect(vi.mocked(open).mock.lastCall?.[0]).toEqual({ title: 'Folder', directory: true });
  });
});
