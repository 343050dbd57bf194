/** Texts of histories, conflicts and undo, in English. */
export const history = {
  'undo.done': {
    one: 'Undone: {what} change on {count} photo.',
    other: 'Undone: {what} change on {count} photos.',
  },
  'undo.trash': {
    one: 'Undone: {count} photo restored from the trash.',
    other: 'Undone: {count} photos restored from the trash.',
  },
  'undo.trash.not': {
    one: 'Undone: {count} photo moved back to the trash.',
    other: 'Undone: {count} photos moved back to the trash.',
  },
  'undo.added': {
    one: 'Import undone: {count} photo moved to the trash.',
    other: 'Import undone: {count} photos moved to the trash.',
  },
  'undo.skipped': {
    one: '{count} photo has been changed since then and stays as it is.',
    other: '{count} photos have been changed since then and stay as they are.',
  },
  'undo.none': 'Nothing was undone: these photos have been changed since then.',
  'undo.label.made': 'Undone: the {kind} “{to}” is removed again.',
  'undo.label.renamed': 'Undone: the {kind} “{to}” is called “{from}” again.',
  'undo.label.removed': 'Undone: the {kind} “{from}” is back.',
  'undo.waits': 'Devices that are off get this later.',
  'undo.gone': {
    one: 'Not undone yet: no device has the original of {count} photo any more ({names}). It would come back without its file. If you still have the file, import it again first.',
    other:
      'Not undone yet: no device has the originals of {count} photos any more ({names}). They would come back without their files. If you still have the files, import them again first.',
  },
  'undo.gone.go': 'Undo anyway',
  'undo.reread': {
    one: 'Undone: {count} photo has its earlier date and place again.',
    other: 'Undone: {count} photos have their earlier dates and places again.',
  },
  'undo.reread.ask': {
    one: 'Not undone yet: the last change came with an update, which found a better date or place for {count} photo.',
    other:
      'Not undone yet: the last change came with an update, which found better dates or places for {count} photos.',
  },
  'undo.nothing': 'There is nothing to undo.',
  'undo.failed': 'Nothing was undone: {reason}',
  'history.title': 'History',
  'history.failed': 'The history could not be loaded: {reason}',
  'history.all': { one: 'Show {count} change', other: 'Show all {count} changes' },
  'history.loading': 'Loading…',
  'history.added': 'Added to the library',
  'history.added_again': 'Imported again',
  'history.reread': 'Read again from the file: {what}',
  'history.file_changed': 'Another program changed the file: {what}',
  'history.file_changed.other': 'Another program changed the file',
  'history.purged': 'Original deleted on all devices',
  'history.undone': 'Undone: {what}',
  'history.undone.unknown': 'Undid an earlier change',
  'history.removedPhone': 'A phone that was removed',
  'history.by': '{device}, {time}',
  'history.waits': '{device}, {time}, not confirmed yet',
  'history.unseen': 'Made without knowing of {value}, which {device} had set at the same time',
  'conflict.title': 'Two values for {field}',
  'conflict.lead': 'Choose the right one. Both stay in the history.',
  'conflict.shown': 'Shown now',
  'conflict.use': 'Use this',
  'conflict.use.of': 'Use {value} from {device}',
  'conflict.failed': 'The choice was not saved: {reason}',
  'redo.nothing': 'There is nothing to redo.',
  'redo.none': 'Nothing was redone: the photos have been changed since.',
  'redo.failed': 'Could not redo: {reason}',
  'redo.label': 'Redone: {what}.',
  'redo.done': {
    one: 'Redone: {what} change on {count} photo.',
    other: 'Redone: {what} change on {count} photos.',
  },
  'undo.arrangement':
    'The order, cover and folder of an album cannot be undone. Undo again to take back the change before that.',
} as const;
