/** Texts of a phone's page for uploads, in English. */
export const phone = {
  title: 'Send photos to {household}',
  loading: 'Connecting…',
  choose: 'Choose photos',
  'choose.files': 'Choose from files',
  stay: 'Keep this page open until all are sent.',
  keep: 'Keep your photos on this phone until Kinfolio on the computer says that they are safe.',
  progress: '{done} of {all} done',
  sent: { one: '{count} photo sent', other: '{count} photos sent' },
  known: { one: '{count} was there already', other: '{count} were there already' },
  failed: { one: '{count} was not sent', other: '{count} were not sent' },
  'state.waiting': 'Waiting',
  'state.sent': 'Sent',
  'state.known': 'Already there',
  'state.empty': 'Not sent: the file is empty or cannot be read. Choose it again.',
  'state.other': 'Not sent: it is not a photo or video.',
  'state.large': 'Not sent: it is too large. Copy it by cable.',
  'state.full': 'Not sent: the computer’s disk is full. Free some space there.',
  'state.refused': 'Not sent: the computer refused it. Copy it by cable.',
  offline:
    'No computer answers. Check that one is on, that it allows phones, and that this phone is in your Wi-Fi. Sending continues by itself.',
  others: 'Or try another address:',
  unknown: 'This phone is not connected',
  'unknown.how': 'On a computer, open “Household” in Kinfolio, choose “Add a device” and scan the code.',
  'unknown.paste': 'Link of the QR code',
  'unknown.paste.hint':
    'If you cannot scan the code, paste its link. This phone’s password for apps works too, but the household’s password does not.',
  'unknown.connect': 'Connect',
  library: 'All photos',
  icon: 'An icon on the home screen',
  'icon.how':
    'Then go back to all photos, and choose “Install” or “Add to Home Screen” in the browser’s menu.',
  off: 'Phones are switched off',
  'off.how': 'On a computer, allow phones in Kinfolio’s settings, then load this page again.',
  places: 'Keeping the places of photos',
  'places.lost': {
    one: '{count} photo came without its place. The browser may have removed it.',
    other: '{count} photos came without their places. The browser may have removed them.',
  },
  'places.how':
    'Phones often remove the place when a web page asks for photos. On an iPhone, tap “Options” while you choose and switch on “Location”. On Android, try “Choose from files”. An app keeps it, if you allow that. A photo that you send again with its place is added as a second one.',
  apps: 'Send automatically, with an app',
  'certificate.how':
    'First install your household’s certificate, so that apps and this browser trust your computers. On an iPhone, also switch it on under Settings, General, About, Certificate Trust Settings. On Android, install it as a CA certificate in the security settings.',
  'certificate.before': 'Before you install it:',
  'certificate.risk':
    'Each of your computers has the key to this certificate. It is limited to home networks, but some Android apps ignore that limit. Somebody with the key could pose as any website to those apps, and read what they send. Remove the certificate from this phone if a computer is stolen or given away. The browser also works without it, after a warning.',
  'certificate.download': 'Download the certificate',
  'apps.webdav': 'Address for WebDAV apps, such as PhotoSync and FolderSync',
  'apps.immich': 'Address for the Immich app (experimental)',
  'apps.immich.free':
    'The Immich app counts a photo as backed up as soon as one computer has it. Use its “Free up space” only while Kinfolio on a computer says that all photos are safe.',
  'apps.password': 'Password, with any user name or email address',
  'apps.others': 'Addresses of the computers',
  copy: 'Copy',
  copied: 'Copied',
} as const;
