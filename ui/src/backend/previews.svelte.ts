/** The addresses of previews. */
import { ONLY_STORED } from '../offline/names';
import type { ThumbnailSize } from './types';

/** Part of the addresses of previews, which browsers keep for a year. A test compares it with that of the library. */
const PREVIEW_REVISION = 4;

/** While no PC answers, the service worker must not wait for one, and gives the best preview that it has. */
export const previews = $state({ onlyStored: false });

/** `adjusted` is that of the photo's row or record. It is in the address, so that an edit shows at once. */
export function previewPath(id: string, size: ThumbnailSize, adjusted?: string): string {
  const adjust = adjusted ? `&adjust=${adjusted}` : '';
  return `/api/v1/photos/${id}/thumbnail?size=${size}&revision=${PREVIEW_REVISION}${adjust}`;
}

/** The address for showing a preview. A `placeholder` may be sent instead of a preview that is not drawn yet. */
export function shownPreview(
  id: string,
  size: ThumbnailSize,
  adjusted?: string,
  placeholder = false,
): string {
  const stored = size !== 256 && previews.onlyStored ? `&${ONLY_STORED}` : '';
  return previewPath(id, size, adjusted) + (placeholder ? '&placeholder=true' : '') + stored;
}
