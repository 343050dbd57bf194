/**
 * Gives dropped files their sidecars. The library pairs them by name (`ingest-pipeline/pipeline/upload_plan.rs`). What a JSON
 * file contains is checked here, because the library has not seen it yet.
 */
import type { FileDetails, PlannedUpload } from '../backend/types';
import type { Found } from './uploads';

/** A file with its sidecars. */
export interface FileWithSidecars extends Found {
  beside: readonly File[];
  /** What the export that it is from says about it. */
  details?: FileDetails;
}

type Content = 'photo' | 'trashed' | 'album' | 'other';

/** Larger JSON files are not from an export. */
const JSON_BYTES_MAX = 1 << 20;
/** Besides a title, exports have one of these in the JSON about a photo. */
const PHOTO_KEYS = ['googlePhotosOrigin', 'imageViews', 'creationTime', 'people'];

/** The files to upload. A file that has only the name of a sidecar is uploaded by itself. */
export async function withSidecars(
  found: readonly Found[],
  plan: readonly PlannedUpload[],
  ofExports: readonly FileDetails[] = [],
): Promise<FileWithSidecars[]> {
  const told = new Map(ofExports.map((details) => [details.file, details]));
  const contents = new Map<Found, Content>();
  const alone = new Set<Found>();
  const uploads: FileWithSidecars[] = [];
  for (const planned of plan) {
    const [photo, xmp, json, album] = [planned.file, planned.xmp, planned.json, planned.album].map(
      (position) => found[position ?? -1],
    );
    for (const one of [json, album]) if (one && !contents.has(one)) contents.set(one, await contentOf(one));
    if (!photo || (json && contents.get(json) === 'trashed')) continue;
    const details = told.get(planned.file);
    if (details && !details.sidecar) continue;
    const beside = details?.sidecar ? [new File([details.sidecar], 'details')] : [];
    const add = (one: Found, fits: boolean) => (fits && one.file ? beside.push(one.file) : alone.add(one));
    if (xmp) add(xmp, true);
    if (json) add(json, contents.get(json) === 'photo');
    if (album) add(album, contents.get(album) === 'album');
    uploads.push({ ...photo, beside, details });
  }
  return [...uploads, ...[...alone].map((one) => ({ ...one, beside: [] }))];
}

async function contentOf({ file }: Found): Promise<Content> {
  if (!file || file.size > JSON_BYTES_MAX) return 'other';
  try {
    const json = JSON.parse(await file.text()) as Record<string, unknown>;
    const isPhoto = 'photoTakenTime' in json || ('title' in json && PHOTO_KEYS.some((key) => key in json));
    if (isPhoto) return json['trashed'] === true ? 'trashed' : 'photo';
    return json['title'] || json['albumName'] || json['albumData'] ? 'album' : 'other';
  } catch {
    return 'other';
  }
}
