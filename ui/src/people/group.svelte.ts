/** The faces on the page of one person or group: loaded in pages, selected and decided about. */
import { SvelteSet } from 'svelte/reactivity';
import type { Browsing } from '../app/browsing.svelte';
import type { Editing } from '../app/editing';
import { codeOf } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { FaceBody, FaceDecision, GroupFaces, Row } from '../backend/types';
import { GridState } from '../timeline/grid-state.svelte';
import { tryToDecide } from './actions';
import { keyOf } from './faces';
import { Live } from '../backend/live.svelte';

const PAGE = 120;

export class GroupState {
  /** Null once the group is gone. */
  readonly live: Live<GroupFaces | null>;
  /** Keys of faces. */
  readonly selection = new SvelteSet<string>();

  private readonly editing: Editing;
  private readonly browsing: Browsing;
  private readonly id: string;
  private pages = 1;
  private anchor: string | null = null;
  /** Faces that were decided about here. They do not tell where the rest of the group is. */
  private readonly moved = new Set<string>();

  constructor(editing: Editing, browsing: Browsing, id: string) {
    this.editing = editing;
    this.browsing = browsing;
    this.id = id;
    this.live = new Live(editing.connection, () => this.read());
  }

  get faces(): readonly FaceBody[] {
    return this.live.value?.faces ?? [];
  }

  get selected(): FaceBody[] {
    return this.faces.filter((face) => this.selection.has(keyOf(face)));
  }

  more(): void {
    this.pages += 1;
    void this.live.load();
  }

  /** `range` also selects the faces between this one and the one that was toggled before. */
  toggle(face: FaceBody, range: boolean): void {
    const key = keyOf(face);
    const keys = this.faces.map(keyOf);
    const [from, to] = [keys.indexOf(this.anchor ?? ''), keys.indexOf(key)];
    if (range && from >= 0)
      for (const one of keys.slice(Math.min(from, to), Math.max(from, to) + 1)) this.selection.add(one);
    else if (!this.selection.delete(key)) this.selection.add(key);
    this.anchor = key;
  }

  async decide(action: FaceDecision['action'], faces: FaceBody[], name?: string): Promise<void> {
    for (const face of faces) this.moved.add(keyOf(face));
    if (!(await tryToDecide(this.editing, { action, faces, name }))) return;
    for (const face of faces) this.selection.delete(keyOf(face));
    await this.live.load();
  }

  /** Opens the page that the group has now, unless the user is elsewhere by then. */
  moveTo(group: string | null | undefined): void {
    const { page } = this.browsing.navigation;
    if (group && group !== this.id && 'group' in page && page.group === this.id)
      this.browsing.navigation.replace({ name: 'person', group });
  }

  async open({ photo }: FaceBody): Promise<void> {
    const [row] = await this.rows([photo]);
    if (row) this.browsing.viewer.open(row, gridOf([row]));
  }

  /** Gives the viewer the photos before and after this one. A face has no row, so they are loaded at each step. */
  async surround(photo: string): Promise<void> {
    const photos = [...new Set(this.faces.map((face) => face.photo))];
    const at = photos.indexOf(photo);
    if (at < 0) return;
    const rows = await this.rows(photos.slice(Math.max(0, at - 1), at + 2));
    if (this.browsing.viewer.row?.id === photo) this.browsing.viewer.findIn(gridOf(rows));
  }

  private async rows(ids: string[]): Promise<Row[]> {
    try {
      return await Promise.all(ids.map(async (id) => rowOf(await this.editing.connection.backend.photo(id))));
    } catch (error) {
      this.editing.connection.trouble(error);
      return [];
    }
  }

  private async read(): Promise<GroupFaces | null> {
    const page = (number: number) =>
      this.editing.connection.backend.people.group(this.id, number * PAGE, PAGE);
    try {
      const first = await page(0);
      const faces = [...first.faces];
      for (let number = 1; number < this.pages && faces.length < first.total; number += 1)
        faces.push(...(await page(number)).faces);
      // Pages overlap if faces arrive in between.
      return { ...first, faces: [...new Map(faces.map((face) => [keyOf(face), face])).values()] };
    } catch (error) {
      if (codeOf(error) !== 'group_unknown') throw error;
      this.moveTo(await this.successor());
      return null;
    }
  }

  /** Where the faces are now. The id of a group changes with its name, after an undo, and while photos are added. */
  private async successor(): Promise<string | undefined> {
    const known = this.faces.findLast((face) => !this.moved.has(keyOf(face)));
    if (!known) return undefined;
    const photo = await this.editing.connection.backend.photo(known.photo).catch(() => null);
    return photo?.faces?.find((face) => keyOf(face) === keyOf(known))?.group;
  }
}

function gridOf(rows: Row[]): GridState {
  const grid = new GridState({ dated: false, onWant: () => undefined, load: () => Promise.resolve() });
  grid.setSections([{ key: 'faces', count: rows.length, rows }]);
  return grid;
}
