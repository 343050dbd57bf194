/** Disks and clouds in memory, for tests. The library is on `/home`, and clouds refuse the secret `wrong`. */
import { BackendError } from './backend';
import type { Backup } from './backup';
import type { BackupLocation } from './types';

export class MemoryBackup implements Backup {
  prepared: BackupLocation[] = [];
  canVote = true;
  private readonly expectToken: (token?: string) => void;

  constructor(expectToken: (token?: string) => void) {
    this.expectToken = expectToken;
  }

  disks = (token?: string) => Promise.all(['/media/USB', '/home'].map((path) => this.folder(path, token)));

  folder = (path: string, token?: string) => {
    this.expectToken(token);
    return Promise.resolve({
      path,
      folders: [`${path}/Family`],
      backup: `${path}/Kinfolio Backup`,
      has_backup: false,
      free_bytes: 2e12,
      on_library_disk: path.startsWith('/home'),
    });
  };

  test = ({ bucket, credentials }: BackupLocation, _readOnly: boolean, token?: string) => {
    this.expectToken(token);
    if (credentials?.secret === 'wrong') throw new BackendError('bucket_credentials', 'refused');
    return Promise.resolve({ has_backup: false, can_vote: this.canVote && /^(s3|az):/.test(bucket) });
  };

  settleLateChanges = () => Promise.resolve();

  prepare = async (location: BackupLocation, token?: string) => {
    const tested = await this.test(location, false, token);
    this.prepared.push(location);
    return tested;
  };
}
