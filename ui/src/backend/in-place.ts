/** The calls about folders whose photos are left in place. Only the window may `choose` and `getBack`. */
import { api, at, data } from './http';

export const inPlace = {
  /** The folders of all devices, those with a question first. */
  list: async () => (await data(api.GET('/api/v1/in-place'))).folders,
  /** Throws `too_few_files` if `path` has less than half of the files, unless it is meant `anyway`. */
  choose: (id: string, path: string, anyway: boolean) =>
    data(api.POST('/api/v1/in-place/{id}/choose', { ...at({ id }), body: { path, anyway } })),
  /** Begins to write the missing files into a new folder in `path`. */
  getBack: (id: string, path: string) =>
    data(api.POST('/api/v1/in-place/{id}/get-back', { ...at({ id }), body: { path } })),
  giveUp: (id: string, deleted: boolean) =>
    data(api.POST('/api/v1/in-place/{id}/give-up', { ...at({ id }), body: { deleted } })),
  /** Begins to delete the library's copies of the folder's files. */
  freeRoom: (id: string) => data(api.POST('/api/v1/in-place/{id}/free-room', at({ id }))),

  /** Throws what keeps the original of a photo from being read. It loads only one byte. */
  expectOriginal: async (id: string): Promise<void> => {
    const options = { ...at({ id }), headers: { range: 'bytes=0-0' }, parseAs: 'blob' } as const;
    await api.GET('/api/v1/photos/{id}/original', options);
  },
};
