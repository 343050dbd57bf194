/**
 * The current page, the search and the open photo. All are part of the URL, so that Back and reload work as expected.
 */
import { addressOf, pageOf, photoAt, samePage, searchedAt, type Page } from './pages';

interface Around {
  /** Called before Back or a typed URL leads to another page or search. */
  leave: () => void;
  /** Called if the new URL contains a search. */
  search: (query: string) => void;
  /** Called if the new URL contains a photo. */
  open: (photo: string) => void;
  /** Called if only the photo was closed. */
  close: () => void;
}

/** Marks a history entry that opened a search or a photo. The entry before it is the page without them. */
const OVER = 'over';

export class Navigation {
  page = $state.raw<Page>(pageOf(location.hash));
  /** The search in the URL. */
  searched = searchedAt(location.hash);
  /** The id of the photo in the URL. */
  photo = photoAt(location.hash);
  private readonly around: Around;
  /** Whether the browser is still going back after a search or a photo was closed. It takes a moment. */
  private returning = false;

  constructor(around: Around) {
    this.around = around;
    this.correct();
    addEventListener('hashchange', this.follow);
  }

  private get address(): string {
    return addressOf(this.page, this.searched, this.photo);
  }

  go(page: Page): void {
    const before = this.address;
    this.page = page;
    this.searched = '';
    this.photo = '';
    if (this.address !== before && !this.returning) history.pushState(null, '', this.address);
  }

  /** Follows a page to its new address. Back skips the old one. */
  replace(page: Page): void {
    this.page = page;
    if (!this.returning) this.correct();
  }

  /** Stores the search in the URL. Starting a search adds a history entry, changing it does not. */
  noteSearch(searched: string): void {
    const before = this.searched;
    this.searched = searched;
    this.note(before, searched);
  }

  /** Stores the open photo in the URL. Opening a photo adds a history entry, moving to the next one does not. */
  notePhoto(photo: string): void {
    const before = this.photo;
    this.photo = photo;
    this.note(before, photo);
  }

  stop(): void {
    removeEventListener('hashchange', this.follow);
  }

  private note(before: string, now: string): void {
    if (now === before || this.returning) return;
    if (before === '') history.pushState(OVER, '', this.address);
    else if (now === '' && history.state === OVER) {
      this.returning = true;
      history.back();
    } else history.replaceState(history.state, '', this.address);
  }

  private readonly follow = (event: Event) => {
    if (this.returning) {
      // Nobody has pressed Back, so a dialog that was opened meanwhile must stay.
      event.stopImmediatePropagation();
      this.arrive();
      return;
    }
    const [page, searched, photo] = [
      pageOf(location.hash),
      searchedAt(location.hash),
      photoAt(location.hash),
    ];
    const moved = !samePage(page, this.page) || searched !== this.searched;
    const other = moved || photo !== this.photo;
    if (moved) this.around.leave();
    this.page = page;
    this.searched = searched;
    this.photo = photo;
    this.correct();
    if (moved && searched !== '') this.around.search(searched);
    if (other && photo !== '') this.around.open(photo);
    else if (other) this.around.close();
  };

  /** Applies what was opened while the browser was still going back. */
  private arrive(): void {
    this.returning = false;
    const over = samePage(this.page, pageOf(location.hash)) ? OVER : null;
    if (location.hash !== this.address) history.pushState(over, '', this.address);
  }

  /** Replaces an invalid URL with that of the page shown instead. */
  private correct(): void {
    if (location.hash !== this.address) history.replaceState(history.state, '', this.address);
  }
}
