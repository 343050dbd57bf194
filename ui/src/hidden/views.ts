/** What the page Hidden can show. Each query has `is:hidden`, so that its requests carry the key. */

/** The tag that `formats/details.rs` gives. */
export const UNDECIDED_TAG = 'Possibly hidden';
export const UNDECIDED = `is:hidden tag:"${UNDECIDED_TAG}"`;

export const VIEWS = {
  photos: { query: 'is:hidden', title: 'page.hidden', empty: 'hidden.empty' },
  trash: { query: 'is:hidden is:trashed', title: 'hidden.trash', empty: 'hidden.trash.empty' },
  undecided: { query: UNDECIDED, title: 'hidden.undecided.title', empty: 'hidden.empty' },
  // Archives and catalogues are listed elsewhere too, but only here can they be saved.
  files: { query: 'is:file (is:hidden OR -is:hidden)', title: 'page.files', empty: 'files.empty' },
} as const;

export type HiddenView = keyof typeof VIEWS;
