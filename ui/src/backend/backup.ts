/** The calls that find a place for the backup. In a browser, all of them throw `token_needed_again` without `token`. */
import { api, bearer, data } from './http';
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
};

export type Backup = typeof backup;
