/** Texts of the status line, in English. */
export const status = {
  'status.one': 'All changes saved',
  'status.pending': { one: 'Saving {count} change…', other: 'Saving {count} changes…' },
  'status.agree': 'All {count} devices are up to date',
  'status.agree.both': 'Both devices are up to date',
  'status.reach': '{count} of {total} devices online',
  'status.waiting': {
    one: 'Waiting for {devices} to save {count} change',
    other: 'Waiting for {devices} to save {count} changes',
  },
  'status.more': { one: '{count} more device', other: '{count} more devices' },
  'status.advice.quorum':
    'Your changes are kept on this device. They are shared once {devices} can be reached.',
  'status.catching.up': 'Catching up: {block} of {top}',
  'status.proving': 'Verifying the library: {block} of {top}',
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
} as const;
