/** The fields of the query language and their typical values. Pure. */

/** In the order of the suggestions. Custom fields are written `field.NAME`. */
export const FIELDS = [
  'tag',
  'album',
  'person',
  'place',
  'camera',
  'lens',
  'taken',
  'thing',
  'text',
  'about',
  'rating',
  'is',
  'has',
  'type',
  'near',
  'in',
  'iso',
  'day',
  'size',
  'pixels',
  'width',
  'height',
  'folder',
  'path',
  'device',
  'added',
  'sender',
  'like',
  'match',
] as const;

export type Field = (typeof FIELDS)[number];

/** All or the most common values of some fields. */
export const VALUES: Partial<Record<Field, readonly string[]>> = {
  has: ['gps', 'people', 'tags', 'albums', 'caption', 'conflict', 'date'],
  is: [
    'favorite',
    'video',
    'duplicate',
    'home',
    'away',
    'safe',
    'only-copy',
    'lost',
    'pending',
    'trashed',
    'archived',
    'portrait',
    'landscape',
    'square',
    'panorama',
  ],
  match: ['trips', 'forms', 'words'],
  type: ['photo', 'raw', 'video', 'file', 'jpeg', 'heic', 'png'],
  rating: ['5', '>=4', '>=3', '0'],
  iso: ['<=200', '>=800', '>=3200'],
};

export function fieldOf(name: string): Field | null {
  const wanted = name.toLowerCase();
  return FIELDS.find((field) => field === wanted) ?? null;
}

/** The custom field in a name such as `field.box`. Null for other fields. */
export function ownFieldOf(name: string): string | null {
  return /^field\../i.test(name) ? name.slice('field.'.length) : null;
}

/** Whether a value is an incomplete version of a known one. Numbers are always complete. */
export function isBeginning(name: string, value: string): boolean {
  const field = fieldOf(name);
  const values = (field && VALUES[field]) ?? [];
  const wanted = value.toLowerCase();
  return !/\d/.test(value) && !values.includes(wanted) && values.some((one) => one.startsWith(wanted));
}
