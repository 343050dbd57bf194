/** Texts of the household’s page, in English. */
export const household = {
  'household.label': 'Household',
  'household.devices': 'Devices',
  'household.alone.title': 'Your photos are on one device only',
  'household.alone':
    'Add another one. Each device can hold your whole library, and none of them is in charge.',
  'household.majority':
    'A change is final once {needed} of the {voters} devices that confirm changes have it.',
  'household.majority.both': 'A change is final once both devices that confirm changes have it.',
  'household.unheard': 'This is the last known state. Kinfolio is not responding at the moment.',
  'household.hash': 'Latest block: {block} · {tip}',
  'household.conflicts': {
    one: '{count} photo was changed on two devices at once. Choose which version is right.',
    other: '{count} photos were changed on two devices at once. Choose which version is right.',
  },
  'household.conflicts.badge': {
    one: '{count} photo changed on two devices',
    other: '{count} photos changed on two devices',
  },
  'household.conflicts.show': 'Show photos',
  'household.lone': {
    one: '{count} original is on one device only. If you lose that device, you lose the photo. Let another device keep all originals, or set up a backup.',
    other:
      '{count} originals are on one device only. If you lose that device, you lose the photos. Let another device keep all originals, or set up a backup.',
  },
  'household.lone.bucket': 'Set up a backup…',
  'settings.apart.search': 'Two devices saved the search “{name}”',
  'settings.apart.field': 'Two devices changed the field “{name}”',
  'settings.apart.placement': 'Two devices changed which originals {name} keeps',
  'settings.apart.bucket': 'Two devices changed the backup',
  'settings.apart.scrub': 'Two devices changed how often originals are checked',
  'settings.apart.prune': 'Two devices changed how long changes wait for offline devices',
  'settings.apart.zone': 'Two devices changed the time zone',
  'device.here': 'This device',
  'device.online': 'Online',
  'device.seen': 'Last seen {when}',
  'device.never': 'Not connected yet',
  'device.now': 'just now',
  'device.role': 'Confirms changes',
  'device.role.voter': 'Yes',
  'device.role.observer': 'No',
  'device.role.silent': 'Not while it is offline',
  'device.silent': { one: 'Offline for a day.', other: 'Offline for {count} days.' },
  'device.silent.until': {
    one: 'Offline for a day. Changes stop waiting for it on {date}.',
    other: 'Offline for {count} days. Changes stop waiting for it on {date}.',
  },
  'device.silent.over': 'Offline since {date}. Changes no longer wait for it.',
  'device.silent.over.long': 'Offline for a long time. Changes no longer wait for it.',
  'device.full':
    'Its disk is full, so new photos and changes don’t arrive there. Free some space on it, and it continues by itself.',
  'device.clock.ahead':
    'Its clock is {far} ahead of the other devices. Check which clock is wrong and correct it.',
  'device.clock.wrong': 'This device’s clock is at least {far} slow. Correct it.',
  'device.clock.behind':
    'Its clock is {far} behind the other devices. Check which clock is wrong and correct it.',
  'device.outdated':
    'It runs an older version of Kinfolio. Update it, because some new features only work once all devices are up to date.',
  'device.placement': 'Originals',
  'device.placement.all': 'All',
  'device.placement.recent': 'Favourites and recent',
  'device.placement.on-demand': 'On demand',
  'device.keep.all': 'Keep all originals',
  'device.keep.recent': 'Keep favourites and recent',
  'device.keep.recent.hint': 'Includes the last 90 days. Other originals are downloaded when you open them',
  'device.keep.on-demand': 'Keep no originals',
  'device.keep.on-demand.hint': 'Originals are downloaded when you open them. The last copy is always kept',
  'device.ledger': 'Edit history',
  'device.pending': 'Changes to sync',
  'device.pending.none': 'None',
  'device.free': 'Free space',
  'device.block': 'Block {block}',
  'device.current': 'up to date',
  'device.behind': { one: '{count} block behind', other: '{count} blocks behind' },
  'device.unheard': 'Unknown',
  'device.more': 'Options for {device}',
  'device.rename': 'Rename',
  'device.name': 'Device name',
  'device.observe': 'Don’t wait for this device',
  'device.observe.hint':
    'It keeps everything and can make changes, but changes become final without it. Good for a device that is rarely on.',
  'device.vote': 'Wait for this device',
  'device.vote.hint':
    'Changes are final once more than half of these devices have them. Good for a device that is often on.',
  'device.last.voter':
    'At least one device has to confirm changes. Choose “Wait for this device” on another one first.',
  'device.remove': 'Remove…',
  'device.waits': 'This change takes effect once enough devices are online.',
  'device.failed': '{device} was not changed: {reason}',
  'device.failed.members_change': 'another device is being added or changed right now. Try again',
  'device.failed.device_unknown': 'it is no longer part of the household',
  'keep.title': 'Keep fewer originals on {device}?',
  'keep.lone':
    'Fewer than two devices would keep all originals, and there is no backup. Some photos could end up on one device only. If you lost it, they would be gone.',
  'keep.instead': 'To be safe, let another device keep all originals first, or set up a backup.',
  'keep.once': {
    one: '{count} original would then exist only once. If you lost that copy, it would be gone.',
    other: '{count} originals would then exist only once. If you lost that copy, they would be gone.',
  },
  'keep.once.most': {
    one: '{count} original might then exist only once. If you lost that copy, it would be gone.',
    other: 'Up to {count} originals might then exist only once. If you lost that copy, they would be gone.',
  },
  'keep.instead.bucket': 'To be safe, let another device keep all originals first.',
  'keep.go': 'Keep fewer anyway',
  'remove.title': 'Remove {device}?',
  'remove.key': 'It won’t get new photos and changes any more. To add it again, you have to invite it.',
  'remove.sole': {
    one: 'As far as we know, {count} of its originals is on no other device. Copy it to another device or a backup first, or your household loses it.',
    other:
      'As far as we know, {count} of its originals are on no other device. Copy them to another device or a backup first, or your household loses them.',
  },
  'remove.lost.edits': 'You also lose the changes that exist only on that device.',
  'remove.lost': 'You lose the photos and changes that exist only on that device.',
  'remove.behind':
    'It was last online {when} and was not up to date then. It may have photos that no other device has. If you can, turn it on first.',
  'remove.away':
    'It is offline, so Kinfolio cannot tell which photos are only there. If you can, turn it on first and let it catch up.',
  'remove.kept': 'The photos on its own disk are not deleted.',
  'remove.go': 'Remove device',
  'remove.going': 'Removing…',
  'remove.gone.title': 'Is {device} gone for good?',
  'remove.gone':
    'Remove it now only if it is broken, lost or stolen. If it still works, cancel and turn it on first: it may have photos that are nowhere else.',
  'remove.gone.go': 'It is gone: remove it',
  'remove.backup': 'The photos and changes that it left in the backup are kept.',
  'remove.backup.away':
    'If the backup is not connected, connect it first. Otherwise you are asked later about the photos and changes that the device left there.',
  'over.offer': 'To join again, or to start a new household, this device needs an empty library.',
  'over.go': 'Start over',
  'over.title': 'Start over with an empty library?',
  'over.meaning': 'Kinfolio then starts as it did the first time.',
  'over.kept':
    'Nothing is deleted. The library’s folder is kept, with “-until-” and today’s date at the end of its name. Photos that only this device has stay there: export them first if you want to bring them along.',
  'over.failed': 'Could not start over: {reason}',
  'late.text':
    '{device} was removed, but new photos or changes from it have turned up in the backup. Accept them if your family made them. If the device was stolen or given away, dismiss them.',
  'late.accept': 'Accept changes',
  'late.dismiss': 'Dismiss',
  'late.accepted': 'The changes were added to your library.',
  'late.dismissed': 'The changes were not added to your library.',
  'late.failed': 'Your answer was not saved: {reason}',
} as const;
