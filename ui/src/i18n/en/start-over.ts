/** Texts about starting over, and about a backup that somebody tries to import, in English. */
export const startOver = {
  'over.offer': 'To join again, or to start a new household, this device needs an empty library.',
  'over.offer.spare': 'When you have finished looking, you can start over with an empty library.',
  'over.row': 'Did you mean to restore a backup, or to join a household?',
  'over.row.lead': 'Both need an empty library. Kinfolio sets this one aside, and deletes nothing.',
  'over.open': 'Start over…',
  'over.go': 'Start over',
  'over.title': 'Start over with an empty library?',
  'over.meaning': 'Kinfolio then starts as it did the first time.',
  'over.kept':
    'Nothing is deleted: this library stays on its disk, in a folder with today’s date in its name.',
  'over.photos': {
    one: '{count} photo is only on this PC. It stays in that folder, and is not in your next library. Export it first if you want to bring it along.',
    other:
      '{count} photos are only on this PC. They stay in that folder, and are not in your next library. Export them first if you want to bring them along.',
  },
  'over.photos.unknown':
    'Photos that only this PC has stay in that folder. Export them first if you want to bring them along.',
  'over.others': {
    one: '{devices} keeps its library, but is not told, and still counts on this PC and its copies. Remove {device} there, under “Household”.',
    other:
      '{devices} keep their libraries, but are not told, and still count on this PC and its copies. Remove {device} on one of them, under “Household”.',
  },
  'over.pending': 'Some recent changes may not have reached your other PCs yet. Turn those on first.',
  'over.backup':
    'The backup stays as it is, and this PC no longer adds to it. To restore it you need its recovery key, so save that first under “Household”.',
  'over.backup.behind': 'The backup may not have your latest photos and changes yet.',
  'over.backup.spare': 'The backup stays as it is.',
  'over.folders':
    'Your own folders stay as they are. Keep them, because the library has no copies of their photos.',
  'over.rest':
    'Albums, tags and the trash stay with this library. Phones and watched folders no longer add photos on this PC.',
  'over.inside':
    'Some of your own photos are inside the library’s folder, so nothing was changed. Move them to another folder, and try again.',
  'over.failed': 'Could not start over: {reason}',
  'over.aside': 'Your earlier library is kept in {path}.',
  'dropped.title': 'This is a backup of Kinfolio',
  'dropped.title.among': 'There is a backup of Kinfolio among these files',
  'dropped.encrypted': 'It is encrypted, so its files cannot be imported as photos.',
  'dropped.plain':
    'An import would add its photos without their names and albums, and would show hidden and trashed ones too.',
  'dropped.restore':
    'To get its photos back with all albums and tags, start over, and then choose “Restore everything from the backup”. You need its recovery key for that.',
  'dropped.own': 'It is the backup of this household, so you have its photos already.',
  'dropped.import.others': 'Import the other files',
  'dropped.import.anyway': 'Import anyway',
  'dropped.file':
    'It belongs to an encrypted backup of Kinfolio, which cannot be imported. To get its photos, restore the backup with its recovery key.',
} as const;
