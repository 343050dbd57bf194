/** What the user looks at: the page, the search, the open photo and the selection. It changes no photo. */
import { News } from '../arrivals/news.svelte';
import type { Album } from '../backend/types';
import { MapState } from '../map/map.svelte';
import { OnThisDay } from '../memories/on-this-day.svelte';
import { Stories } from '../memories/stories.svelte';
import { Navigation } from '../navigation/navigation.svelte';
import type { Page } from '../navigation/pages';
import { SavedSearches } from '../search/saved.svelte';
import { SearchState } from '../search/search.svelte';
import { DragState } from '../selection/drag.svelte';
import { SelectionState } from '../selection/selection.svelte';
import { Preferences } from '../settings/preferences.svelte';
import { photosFirst } from '../timeline/marks';
import { TimelineState } from '../timeline/timeline-state.svelte';
import { GridZoom } from '../timeline/zoom.svelte';
import { ViewerState } from '../viewer/viewer-state.svelte';
import type { Connection } from './connection.svelte';
import type { Notices } from './notices.svelte';

export class Browsing {
  readonly navigation: Navigation;
  readonly timeline: TimelineState;
  readonly onThisDay: OnThisDay;
  readonly stories: Stories;
  readonly news: News;
  readonly search: SearchState;
  readonly saved: SavedSearches;
  readonly viewer: ViewerState;
  readonly map: MapState;
  readonly selection = new SelectionState();
  readonly drag = new DragState();
  readonly zoom = new GridZoom();
  readonly preferences = new Preferences();

  /** The album for which photos are being picked. */
  pickingFor = $state.raw<Album | null>(null);
  /** Whether the list of keyboard shortcuts is open. */
  keysShown = $state(false);
  /** Whether the page Hidden shows its photos that are in the trash. */
  showsHiddenTrash = $state(false);

  private readonly offline: Connection['offline'];

  constructor({ backend, trouble, phone, offline }: Connection, notices: Notices) {
    this.offline = offline;
    this.timeline = new TimelineState(backend, trouble);
    this.onThisDay = new OnThisDay(backend, () => this.timeline.months);
    this.stories = new Stories(backend, notices);
    this.news = new News(backend, () => phone.about?.name);
    this.search = new SearchState(backend, trouble, (query) => this.navigation.noteSearch(query));
    this.saved = new SavedSearches(backend, {
      notify: (text, tone, action) => notices.notify(text, tone, action),
      trouble,
    });
    this.viewer = new ViewerState(backend, trouble, (photo) => this.navigation.notePhoto(photo));
    this.map = new MapState(backend, trouble);
    this.navigation = new Navigation({
      leave: () => this.leave(),
      search: (query) => this.search.type(query),
      open: (photo) => void this.openPhoto(photo),
      close: () => this.viewer.leave(),
    });
  }

  get showsTrash(): boolean {
    return !this.search.active && (this.navigation.page.name === 'trash' || this.showsHiddenTrash);
  }

  /** Whether the open photo, or else the selection, is in the trash. */
  get inTrash(): boolean {
    const shown = this.showsTrash;
    return this.viewer.row ? (this.viewer.record?.photo?.trashed ?? shown) : shown;
  }

  show(page: Page): void {
    this.leave();
    this.navigation.go(page);
  }

  /** Opens the page of a clicked link, unless the browser opens it in a new tab. */
  follow(event: MouseEvent, page: Page): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.show(page);
  }

  /** Closes the open photo and shows the results of a search. */
  searchFor(query: string): void {
    this.show(this.navigation.page);
    this.search.type(query);
    this.search.enter();
  }

  /** Shows the timeline, on which a click then picks a photo. The choice lasts across searches and pages. */
  pickFor(album: Album): void {
    this.show({ name: 'photos' });
    this.pickingFor = album;
    this.selection.isPicking = true;
  }

  /** Returns to the album. */
  endPicking(): void {
    const label = this.pickingFor?.name;
    this.pickingFor = null;
    this.selection.isPicking = false;
    if (label !== undefined) this.show({ name: 'album', label });
  }

  /** Opens the newest photos first. Other requests wait until they are shown. */
  async loadFirst(open: () => void): Promise<void> {
    await this.timeline.begin();
    open();
    if (this.navigation.page.name === 'photos' && this.timeline.total > 0) await photosFirst();
  }

  /** Restores the search and the photo from the address. */
  openAddress(): void {
    const { searched, photo } = this.navigation;
    if (searched !== '') this.search.type(searched);
    if (photo !== '') void this.openPhoto(photo);
  }

  stop(): void {
    this.saved.stop();
    this.onThisDay.stop();
    this.stories.close();
    this.news.stop();
    this.navigation.stop();
  }

  /** Opens the photo from the address within the current page. */
  private async openPhoto(photo: string): Promise<void> {
    await this.viewer.openAt(photo, this.offline.isRead ? this.offline.rowOf(photo) : undefined);
    const { row } = this.viewer;
    if (row && !this.search.active && this.navigation.page.name === 'photos') await this.timeline.bring(row);
  }

  /** Closes the open photo, the search and the selection. They belong to the page that is left. */
  private leave(): void {
    this.viewer.leave();
    this.stories.close();
    this.search.leave();
    this.selection.clear();
  }
}
