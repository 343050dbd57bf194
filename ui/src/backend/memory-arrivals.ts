/** Watched folders, cards and phones in memory, for tests. */
import type { Arrivals } from './arrivals';
import { BackendError } from './backend';
import type { Phones, WatchedFolder } from './types';

export class MemoryArrivals implements Arrivals {
  folders: WatchedFolder[] = [];
  plugged: string[] = [];
  private known: Phones = { allowed: false, addresses: [], phones: [] };

  watched = () => Promise.resolve([...this.folders]);
  cards = () => Promise.resolve([...this.plugged]);
  phones = () => Promise.resolve(this.known);
  importFromImmich = () => Promise.reject(new BackendError('internal', 'there is no Immich here'));

  watch = (path: string) => {
    this.folders.push({ path, tags: [], albums: [], active: true, missing: false, waiting: 0, added: 0 });
    return this.watched();
  };

  unwatch = (path: string) => {
    this.folders = this.folders.filter((folder) => folder.path !== path);
    return this.watched();
  };

  allowPhones = (allowed: boolean) => Promise.resolve((this.known = { ...this.known, allowed }));

  connectPhone = (name: string) => {
    this.known = { ...this.known, phones: [...this.known.phones, { name, state: 'committed' }] };
    return Promise.resolve({
      token: 'kf_1',
      links: [{ url: 'https://kinfolio.local/phone#kf_1', qr: '<svg/>' }],
    });
  };
}
