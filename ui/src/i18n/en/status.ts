/** Texts of the status line, in English. */
export const status = {
  'status.one': 'All changes saved',
  'status.pending': 'Saving changes…',
  'status.agree': 'All {count} devices are up to date',
  'status.agree.both': 'Both devices are up to date',
  'status.waiting': 'Recent changes are waiting for {devices}',
  'status.more': { one: '{count} more device', other: '{count} more devices' },
  'status.advice.quorum':
    'Your changes are saved, and shared with the devices that are on. Turn on {devices} too, or use a backup on another disk to carry them over.',
  'status.catching.up': 'Catching up: {percent} %',
  'status.proving': 'Verifying the library: {percent} %',
  'status.coming': { one: 'Downloading {count} original', other: 'Downloading {count} originals' },
  'status.lost': {
    one: '{count} original is missing on all devices',
    other: '{count} originals are missing on all devices',
  },
  'status.lost.advice':
    'They are on none of your devices and not in the backup. If you still have the files, import them again: the photos keep their tags, dates and albums.',
  'status.update': 'Kinfolio needs an update on this device',
  'status.update.advice':
    'Your other devices run a newer version, and some of their changes are not shown here yet. Nothing is lost. Update Kinfolio on this device to see them.',
  'status.restored': 'Restored from the backup',
  'status.late': '{device} is catching up',
  'status.late.more': { one: '{count} device is catching up', other: '{count} devices are catching up' },
  'status.differ': '{device} has a different edit history',
  'status.healing': 'This device’s library is being repaired',
  'status.healing.advice':
    'Its edit history was damaged, or its folder was copied or restored from a backup. Your other devices repair it: turn them on and keep Kinfolio running there. You can carry on as usual.',
  'status.copied': 'This library was copied, moved or restored',
  'status.copied.advice':
    'No other device can tell whether it is complete. You can look at your photos, but changes wait. If the library it was copied from is still in use, close this one. Otherwise, continue with this one on the Household page.',
  'status.superseded': 'Another copy of this device is in use',
  'status.superseded.advice':
    'Its library was copied or restored from a backup. Keep only one copy running. Then remove this device on another device and let it join again with an invitation.',
  'status.removed': 'This device was removed from the household',
  'status.removed.advice':
    'You can still see your photos here, but nothing new is shared. To add this device again, create an invitation on another device and join with an empty library.',
  'status.forked': 'The edit histories of your devices don’t match',
  'status.forked.advice':
    'Kinfolio cannot tell which one is right, so it overwrites none of them. Don’t change the library folders on any device, and turn on all your devices.',
  'status.other': 'This device doesn’t confirm changes at the moment ({standing})',
  'status.open': 'Show the household',
  'status.label': 'Status',
  'status.indexing': 'Preparing the search: {percent} %',
  'status.counting': 'Checking whether your photos are safe…',
  'status.safe': 'All photos are safe',
  'status.in.place': 'Your photos are in your folders and in the backup',
  'status.versions': 'Changed files are not backed up yet',
  'status.versions.advice':
    'Another program has changed many files. Decide whether the backup should store them again.',
  'status.damage': {
    one: '{count} file in “{folder}” is damaged',
    other: '{count} files in “{folder}” are damaged',
  },
  'status.deleted': {
    one: '{count} photo was deleted from your folders',
    other: '{count} photos were deleted from your folders',
  },
  'status.backed.up': 'All photos are safe and backed up',
  'status.backup.behind': 'Backing up…',
  'status.backup.looking': 'Checking the backup…',
  'status.backup.trouble': 'The backup may not be up to date',
  'status.late.changes': 'Changes wait for your decision',
  'status.left.out': 'The backup does not protect this PC’s photos',
  'status.left.out.advice':
    'Your household goes on without this PC on another one, so a restore would leave out what you add or change here. Join the other PC again, or choose another backup here.',
  'status.read.only': 'This PC only looks at the backup',
  'status.read.only.advice':
    'Nothing can be changed here, and the backup stays as it is. To go on with this PC as the family’s PC, restore again with an empty library.',
  'status.file.lost': 'A file of Kinfolio was damaged on this PC',
  'status.access.paused': 'Links and phones are off',
  'status.new.disk': 'Is this a new backup disk?',
  'status.new.disk.advice':
    'Nothing is backed up to the connected disk until you say under “Backup” what it is for.',
  'status.overdue.device': 'Turn on {name}',
  'status.overdue.device.advice': 'Its copies count again once Kinfolio runs there.',
  'status.overdue.disk': 'Connect {name}',
  'status.overdue.disk.advice':
    'Its copies count again once it is connected. If it is gone for good, connect another disk in its place and say so under “Backup”.',
  'status.overdue.cloud': 'Check {name}',
  'status.overdue.cloud.advice':
    'Its copies count again once Kinfolio reaches it. See what is wrong under “Backup”.',
  'absent.disk': 'the backup disk',
  'absent.disk.other': 'the backup disk {disk}',
  'absent.cloud': 'the cloud backup',
  'absent.seen': 'Kinfolio last saw {name} on {date}.',
  'absent.never': 'Kinfolio has never seen {name} from this PC.',
  'indexing.lead':
    'This page fills in when that is done. Until then, you can look at everything under “Photos”.',
  'safety.all': 'Your photos',
  'safety.here': { one: '{what} is only on this PC', other: '{what} are only on this PC' },
  'safety.on': { one: '{what} is only on {device}', other: '{what} are only on {device}' },
  'safety.once': { one: '{what} has only one copy', other: '{what} have only one copy' },
  'safety.set.up':
    'A photo is safe once it has a second copy. Set up a backup on another disk or in a cloud.',
  'safety.set.up.or': 'A photo is safe once it has a second copy. Set up a backup, or turn on {device}.',
  'safety.turn.on': 'Turn on {device} and keep Kinfolio running there, so that a second copy can be made.',
  'safety.connect': 'Connect the backup disk. If it is connected, see what is wrong under “Backup”.',
  'safety.repair': 'The backup has a problem. See what is wrong under “Backup”.',
  'safety.keep':
    'The backup holds the only copy. Choose “Keep all originals” for one of your devices, and turn it on.',
  'status.paused': 'Copying is paused',
  'safety.paused': 'Copying is paused on {device}. Choose “Resume” on its household page.',
  'safety.copying': 'A second copy is being made on {device}. Keep Kinfolio running until it is done.',
  'safety.copying.backup':
    'A second copy is being made in the backup. Keep Kinfolio running until it is done.',
  'safety.in.place': {
    one: '{what} in your own folders is not safe yet',
    other: '{what} in your own folders are not safe yet',
  },
  'safety.in.place.all': 'The photos in your own folders are not safe yet',
  'safety.in.place.set.up':
    'Your own folders can change at any time, so they do not count as a copy. Set up a backup.',
  'safety.in.place.backing.up':
    'They are being backed up. Keep Kinfolio running, and the disk with your folders connected.',
  'safety.in.place.alone':
    'The backup has them, but your own folders do not count as a second copy. Add another computer, or import them again and let Kinfolio copy them.',
  'safety.in.place.others':
    'The backup has them. Keep Kinfolio running on your other computer too, until that has its own copies.',
  'safety.go.set-up': 'Set up a backup…',
  'safety.go.move': 'Move the backup…',
} as const;
