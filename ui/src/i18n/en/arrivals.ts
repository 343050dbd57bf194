/** Texts of watched folders, phones and moving in, in English. */
export const arrivals = {
  'card.found': 'The card “{name}” is plugged in.',
  'card.import': 'Import',
  'watched.title': 'Watched folders',
  'watched.add': 'Watch a folder',
  'watched.lead':
    'Photos and videos that appear in it are imported by themselves, while Kinfolio runs on this device. The files stay where they are.',
  'watched.choose': 'Choose a folder…',
  'watched.remove': 'Stop watching',
  'watched.in.place': 'The files stay where they are',
  'watched.nothing': 'Nothing new since Kinfolio started',
  'watched.added': { one: '{count} photo added, {when}', other: '{count} photos added, the last {when}' },
  'watched.waiting': { one: '{count} file is waiting', other: '{count} files are waiting' },
  'watched.missing': 'This folder is not there. Connect its disk or share, and watching continues.',
  'watched.trouble': 'This is tried again: {reason}',
  'phones.inbox': 'Files without a backup',
  'phones.inbox.lead': 'Sync apps have sent these too. They are only on this computer.',
  'phones.title': 'Phones',
  'phones.allow': 'Allow phones on the network',
  'phones.allow.lead':
    'Phones that you connect can use any of your computers that is on. You choose for each one whether it sees your photos.',
  'phones.outdated':
    'The household’s certificate was made at a date that does not fit this PC’s clock. Check the clock, and install the certificate again on phones that refuse to connect.',
  'phones.trouble': 'Phones cannot reach this device: {reason}',
  'phones.connect': 'Connect a phone',
  'phones.connect.lead':
    'One code for looking at photos and for sending them, in the browser or with a backup app.',
  'phones.connect.go': 'Connect…',
  'phones.free':
    'Backup apps such as Immich count a photo as backed up as soon as one computer has it. Let them free up space on the phone only while Kinfolio says that all photos are safe.',
  'phones.name': 'Whose phone is it?',
  'phones.kind': 'What it may do',
  'phones.sender': 'Send only',
  'phones.sender.lead': 'It sends photos, and cannot see the library.',
  'phones.family': 'Family member',
  'phones.family.lead': 'It sees, adds, changes and shares photos. It never sees hidden ones.',
  'phones.add': 'Add photos',
  'phones.this': 'This phone',
  'phones.this.lead': 'Add photos, put an icon on the home screen, or set up a backup app.',
  'phones.this.go': 'Open',
  'phones.offline':
    'The computer does not answer. Check that one is on, and that this phone is in your Wi-Fi.',
  'phones.undo': {
    one: 'This undoes the computer’s last change or import ({count} photo), even if somebody else made it. It does not take back photos that you sent.',
    other:
      'This undoes the computer’s last change or import ({count} photos), even if somebody else made it. It does not take back photos that you sent.',
  },
  'phones.revoke.links':
    'It may have made links to {albums}. They keep working until you revoke them in the album.',
  'phones.other': 'Continue with {device}',
  'phones.scan.family':
    'The phone has to be in your Wi-Fi. Its browser warns that it does not know your household’s certificate: continue. Anybody with this code can see your photos until you revoke the phone.',
  'phones.code': 'Show the code',
  'phones.scan': 'Scan this with the phone',
  'phones.scan.lead':
    'The phone has to be in your Wi-Fi. Its browser warns that it does not know your household’s certificate: continue, and the page says how to install it.',
  'phones.by.address': 'The page does not open: use this computer’s address',
  'phones.no.address':
    'No device has an address in a home network, so there is no code. This is the phone’s token for apps.',
  'phones.uploaded': 'Last upload {when}',
  'phones.unused': 'No uploads yet',
  'phones.revoke.lead': 'It can no longer send or see photos. Those that it has sent stay.',
  'moving.title': 'Moving in',
  'moving.go': 'Import…',
  'moving.google': 'From Google Photos',
  'moving.google.lead': 'Choose all archives of your Takeout at once. You need not unpack them.',
  'moving.apple': 'From Apple Photos',
  'moving.apple.lead': 'Choose the folder that ends with .photoslibrary. It is only read.',
  'moving.digikam': 'From digiKam',
  'moving.digikam.lead': 'Choose the file digikam4.db. It is only read.',
  'moving.immich': 'From Immich',
  'moving.immich.lead': 'Copies the photos of one account, with albums, people, favourites and descriptions.',
  'moving.address': 'Address of Immich',
  'moving.key': 'API key',
  'moving.key.hint': 'Create one in Immich’s account settings. Kinfolio does not keep it.',
} as const;
