/** Texts about hidden and archived photos, in English. */
export const hidden = {
  'hidden.locked': 'Hidden photos',
  'hidden.password.lead': 'Enter the household’s password to see them.',
  'hidden.no.password':
    'Anyone who uses this PC can open this page. To have it ask for a password, set one in the settings.',
  'hidden.password': 'Password',
  'hidden.wrong': 'The password is wrong. Try again.',
  'hidden.refused': 'Hidden photos are not shown here. Open them on one of your PCs.',
  'hidden.unlock': 'Show hidden photos',
  'hidden.lock': 'Lock',
  'hidden.back': 'Back',
  'hidden.trash': 'Hidden, in the trash',
  'hidden.trash.empty': 'No hidden photos are in the trash',
  'hidden.files':
    'Archives, catalogues and the lists of exports may contain or describe hidden photos. So you can save them only from here.',
  'hidden.undecided': {
    one: '{count} photo waits for your decision. Its import could not tell whether you had hidden it.',
    other: '{count} photos wait for your decision. Their import could not tell whether you had hidden them.',
  },
  'hidden.undecided.title': 'Waiting for your decision',
  'hidden.undecided.look': 'Look at them',
  'hidden.undecided.show': 'Show them to everyone',
  'hidden.undecided.keep': 'Keep them hidden',
  'hidden.empty': 'No hidden photos',
  'hidden.how': 'To hide photos, select them and choose Hide in the menu.',
  'hidden.not.encrypted':
    'Hiding is not encryption. Anyone who can open the files or the settings on one of your PCs can get to these photos.',
  'hidden.older': {
    one: '{devices} has an older version of Kinfolio and shows hidden photos like any other, also to phones and through links. Update it.',
    other:
      '{devices} have an older version of Kinfolio and show hidden photos like any other, also to phones and through links. Update them.',
  },
  'hide.title': { one: 'Hide {count} photo?', other: 'Hide {count} photos?' },
  'hide.lead':
    'Hidden photos appear only on the page Hidden, and not in searches, albums or links or on phones. They are still backed up. To export them, use that page.',
  'hide.go': 'Hide',
  'hide.not': 'Unhide',
  'archive.go': 'Archive',
  'archive.not': 'Put back on the timeline',
  'archive.empty': 'The archive is empty',
  'archive.how':
    'Archived photos leave the timeline and stay in albums and searches. Select photos and choose Archive in the menu.',
  'actions.hidden': {
    one: '{count} photo is now on the page Hidden.',
    other: '{count} photos are now on the page Hidden.',
  },
  'actions.hidden.here': {
    one: '{count} photo is hidden here. Your other devices hide it once they get this change.',
    other: '{count} photos are hidden here. Your other devices hide them once they get this change.',
  },
  'actions.unhidden': { one: '{count} photo is shown again.', other: '{count} photos are shown again.' },
  'actions.kept.hidden': { one: '{count} photo stays hidden.', other: '{count} photos stay hidden.' },
  'actions.archived': { one: 'Archived {count} photo.', other: 'Archived {count} photos.' },
  'actions.unarchived': {
    one: '{count} photo is back on the timeline.',
    other: '{count} photos are back on the timeline.',
  },
  'change.hidden': 'hidden',
  'change.hidden.not': 'shown again',
  'change.archived': 'archived',
  'change.archived.not': 'put back on the timeline',
  'value.is.archived': 'archived',
} as const;
