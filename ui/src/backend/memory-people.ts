/** Faces, birthdays and the status of recognition in memory. Faces are part of the photos' records, so undo works. */
import { BackendError } from './backend';
import type { MemoryLibrary } from './memory-library';
import type { People, Switch } from './people';
import type { Decided, FaceBody, FaceDecision, FaceGroup, FaceRef, Photo, RecognitionStatus } from './types';

type Face = FaceBody & { hidden?: boolean; cover?: boolean };

const LISTED_MIN = 5;
const NAMED = 'person:';
const VERDICTS = {
  name: 'is',
  merge: 'group',
  split: 'group',
  reject: 'is_not',
  hide: 'hidden',
  show: 'shown',
  cover: 'cover',
} as const;

export class MemoryPeople implements People {
  status: RecognitionStatus = {
    jobs: (['faces', 'things', 'text', 'scenes'] as const).map((job) => ({
      job,
      enabled: job !== 'text',
      done: 0,
      total: 0,
      processed_here: 0,
      model: job === 'scenes' ? null : job,
      problem: job === 'scenes' ? { code: 'no_model', detail: '' } : null,
      other_models: [],
    })),
    waiting_for: null,
    folder: '/home/anna/Kinfolio/models',
  };

  private readonly born = new Map<string, string>();
  private readonly library: MemoryLibrary;
  private readonly changed: () => void;
  private made = 0;

  constructor(library: MemoryLibrary, changed: () => void) {
    this.library = library;
    this.changed = changed;
  }

  /** Simulates that a face was found in each photo. In the group of a person, it is a suggestion. */
  find(group: string, ids: readonly string[]): void {
    const found = ids.map((id) => {
      const photo = this.library.photo(id);
      const left = (photo.faces?.length ?? 0) * 2000;
      const area = [left, 1000, left + 1500, 3000];
      const face = { photo: id, area, group, person: null, suggested: nameOf(group) };
      return withFaces(photo, [...(photo.faces ?? []), face]);
    });
    this.library.replace(found);
    this.changed();
  }

  groups = async () => this.all().filter(({ name, photos }) => name !== null || photos >= LISTED_MIN);

  group = async (id: string, from: number, limit: number) => {
    const group = this.all().find((one) => one.id === id);
    if (!group) throw new BackendError('group_unknown', 'There is no such group.', { status: 404 });
    const faces = this.faces()
      .filter((face) => face.group === id)
      .sort((a, b) => Number(a.person !== null) - Number(b.person !== null));
    return { group, faces: faces.slice(from, from + limit), total: faces.length };
  };

  faceUrl = ({ photo }: FaceRef) => this.library.picture(photo);
  birthdays = async () => [...this.born].map(([name, birthday]) => ({ name, birthday }));
  recognition = async () => structuredClone(this.status);

  setBirthday = async (name: string, birthday: string | null) => {
    if (birthday === null) this.born.delete(name);
    else this.born.set(name, birthday);
    return this.library.replace([]).state;
  };

  switchRecognition = async (what: Switch, on: boolean) => {
    for (const job of this.status.jobs)
      if ((job.job === 'scenes' ? 'things' : job.job) === what) job.enabled = on;
    this.changed();
    return 'committed' as const;
  };

  decide({ action, groups = [], faces = [], name }: FaceDecision): Decided {
    const isMeant = (face: Face) =>
      groups.includes(face.group) ||
      faces.some(({ photo, area }) => photo === face.photo && area.join() === face.area.join());
    const meant = this.faces().filter(isMeant);
    if (meant.length === 0) throw new BackendError('face_unknown', 'There is no such face.', { status: 404 });
    const fresh = (this.made += 1).toString(16).padStart(16, '0');
    const targets: Partial<Record<FaceDecision['action'], string>> = {
      name: NAMED + name,
      merge: groups.find((id) => nameOf(id) !== null) ?? groups[0],
      split: fresh,
      reject: fresh,
    };
    const group = targets[action];
    const decided = (face: Face): Face => {
      if (group) return { ...face, group, person: nameOf(group), suggested: null };
      return action === 'cover' ? { ...face, cover: true } : { ...face, hidden: action === 'hide' };
    };
    const photos = [...new Set(meant.map(({ photo }) => photo))].map((id) => {
      const photo = this.library.photo(id);
      return withFaces(photo, photo.faces?.map((face) => (isMeant(face) ? decided(face) : face)) ?? []);
    });
    const change = meant.map(({ area, person }) => ({
      area,
      verdict: VERDICTS[action],
      name: name ?? person,
    }));
    return { ...this.library.replace(photos, { faces: change }), group: group ?? null };
  }

  private faces(): Face[] {
    return [...this.library.newest()].flatMap(({ faces }) => faces ?? []);
  }

  private all(): FaceGroup[] {
    const faces = this.faces();
    const named = new Map(this.library.labels('people').map(({ name, count }) => [NAMED + name, count]));
    return [...new Set([...named.keys(), ...faces.map(({ group }) => group)])].map((id) => {
      const own = faces.filter(({ group }) => group === id);
      const name = nameOf(id);
      return {
        id,
        name,
        photos: named.get(id) ?? own.length,
        suggestions: own.filter(({ suggested }) => suggested).length,
        cover: own.find(({ cover }) => cover) ?? own[0] ?? null,
        hidden: own.some(({ hidden }) => hidden),
        birthday: this.born.get(name ?? '') ?? null,
      };
    });
  }
}

/** A null `to` leaves the faces without a name. */
export function withRenamedFaces(photo: Photo, from: string, to: string | null): Photo {
  const group = to === null ? 'f'.repeat(16) : NAMED + to;
  const faces = photo.faces?.map((face) => (face.person === from ? { ...face, group, person: to } : face));
  return faces ? { ...photo, faces } : photo;
}

function withFaces(photo: Photo, faces: Face[]): Photo {
  const faceless = photo.people.filter((name) => !photo.faces?.some(({ person }) => person === name));
  const people = [...new Set([...faceless, ...faces.flatMap(({ person }) => person ?? [])])].sort();
  return { ...photo, faces, people, suggested_people: faces.flatMap(({ suggested }) => suggested ?? []) };
}

function nameOf(group: string): string | null {
  return group.startsWith(NAMED) ? group.slice(NAMED.length) : null;
}
