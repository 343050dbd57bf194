/** The calls about files that another program has edited or damaged. Only the window may write to a folder. */
import { api, at, data } from './http';
import type { VersionChoice } from './types';

export const changedFiles = {
  /** The versions of a photo, the latest one last. */
  versions: async (id: string) => (await data(api.GET('/api/v1/photos/{id}/versions', at({ id })))).versions,
  /** One undo reverts it. */
  chooseVersion: (id: string, choice: VersionChoice) =>
    data(api.POST('/api/v1/photos/{id}/versions', { ...at({ id }), body: { choice } })),
  /** Begins to write the file of exactly this version into a folder. */
  saveVersion: (id: string, to: string) =>
    data(
      api.POST('/api/v1/exports', {
        body: { ids: [id], to, template: '{name}', files: { format: 'originals' } },
      }),
    ),

  /** The folders of this device that have damaged files. */
  damaged: async () => (await data(api.GET('/api/v1/damaged-files'))).folders,
  /** Begins to write the good files of a folder into another one. */
  getBack: (folder: string, to: string) =>
    data(api.POST('/api/v1/damaged-files/get-back', { body: { folder, to } })),
  dismissDamage: (folder: string) => data(api.POST('/api/v1/damaged-files/dismiss', { body: { folder } })),
};
