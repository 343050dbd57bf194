/** Texts of the copy of the library on a phone, in English. */
export const offline = {
  'offline.undated': 'Offline · stored photos',
  'offline.as.of': 'Offline · photos as of {when}',
  'offline.other': 'Try {device}',
  'offline.needs.pc': 'This needs one of your computers. It works again when one is on and you are at home.',
  'offline.page': 'This needs a computer',
  'offline.page.how':
    'It works again when one is on and you are in your Wi-Fi. Until then, you can look at your photos, albums and favourites.',
  'offline.older': 'The computer needs an update.',
  'offline.older.open': 'Open anyway',
  'offline.older.how':
    'The computer that is on has an older version of Kinfolio. Update it there, or choose “Open anyway” below.',
  'offline.details': 'The place, the people and the other details are shown when a computer is on.',
  'offline.video': 'Videos play when a computer is on.',
  'offline.photo': 'This photo is not stored here. You can see it when a computer is on.',
  'offline.share':
    'No computer answers, so this sends the copies that are stored here. Those of older photos are very small, unless they are favourites or in an album that you keep. Videos are left out.',
  'offline.cleared':
    'The browser has deleted the photos that were stored here. They come back when a computer is on.',
  'offline.offer': 'See your photos even when the computer is off.',
  'offline.set.up': 'Set up',
  'offline.title': 'Photos without a computer',
  'offline.keep': 'Keep photos on this phone',
  'offline.keep.browser': 'Keep photos in this browser',
  'offline.keep.lead':
    'All photos are kept small. Favourites, the last three months and the albums that you choose are kept large. Hidden photos are never kept.',
  'offline.refused': 'No photos are kept yet',
  'offline.refused.phone': 'This phone has to trust your computers first. That takes two minutes.',
  'offline.refused.browser':
    'Browsers keep photos only from an address with https:// whose certificate they trust, and not in a private window.',
  'offline.size': 'Use at most',
  'offline.used': '{size} in use.',
  'offline.updating': 'Updating…',
  'offline.fetching': {
    one: '{count} picture is still to come. Keep Kinfolio open.',
    other: '{count} pictures are still to come. Keep Kinfolio open.',
  },
  'offline.lacking': {
    one: '{count} picture could not be stored yet.',
    other: '{count} pictures could not be stored yet.',
  },
  'offline.no.room.small': {
    one: '{count} older photo does not fit. Choose a larger size.',
    other: '{count} older photos do not fit. Choose a larger size.',
  },
  'offline.no.room.large': {
    one: '{count} photo fits only small. Choose a larger size to keep it large.',
    other: '{count} photos fit only small. Choose a larger size to keep them large.',
  },
  'offline.full': 'The storage of this device is full, so some photos are missing. Free some space.',
  'offline.albums': 'Albums to keep large',
} as const;
