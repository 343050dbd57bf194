/** The calls about the backup. In a browser, those that take `token` throw `token_needed_again` without it. */
import { api, at, bearer, data } from './http';
import type { BackupLocation } from './types';

export const backup = {
  disks: (token?: string) => data(api.GET('/api/v1/backup/disks', { headers: bearer(token) })),
  /** This folder, or the nearest one above it that exists. */
  folder: (path: string, token?: string) =>
    data(api.GET('/api/v1/backup/folder', { params: { query: { path } }, headers: bearer(token) })),
  test: (body: BackupLocation, read_only: boolean, token?: string) =>
    data(api.POST('/api/v1/backup/test', { params: { query: { read_only } }, body, headers: bearer(token) })),
  /** Creates the folder or saves the credentials, and throws if the place does not work. */
  prepare: (body: BackupLocation, token?: string) =>
    data(api.POST('/api/v1/backup/prepare', { body, headers: bearer(token) })),
  /** Reads all that a restore needs, and repairs it. That can take minutes. */
  rehearse: () => data(api.POST('/api/v1/backup/rehearsal')),
  /** The links, tokens and phones that a restore has switched off. */
  pausedAccess: async () => (await data(api.GET('/api/v1/backup/paused-access'))).paused,
  /** Switches them on, and revokes those with the ids in `except`. */
  resumeAccess: (except: string[]) =>
    data(api.POST('/api/v1/backup/resume-access', { params: { query: { except: except.join(',') } } })),
  /** Accepts or dismisses the changes of a device that wait for a person. */
  settleLateChanges: async (id: string, accept: boolean) => {
    await api.POST('/api/v1/devices/{id}/late-changes', { ...at({ id }), body: { accept } });
  },
};

export type Backup = typeof backup;
