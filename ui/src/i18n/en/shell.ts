/** Texts of the desktop around the window: menu, tray, notifications and their settings, in English. */
import desktop from './desktop.json';

export const shell = {
  ...desktop,
  'window.title': '{household} – Kinfolio',
  'menu.file': '&File',
  'menu.edit': '&Edit',
  'menu.view': '&View',
  'menu.window': 'Window',
  'menu.Cut': 'Cut',
  'menu.Copy': 'Copy',
  'menu.Paste': 'Paste',
  'menu.Hide': 'Hide Kinfolio',
  'menu.HideOthers': 'Hide others',
  'menu.Minimize': 'Minimise',
  'menu.Fullscreen': 'Full screen',
  'menu.help': '&Help',
  'menu.about': 'About Kinfolio',

  'menu.check': 'Check this PC…',
  'doctor.title': 'Check this PC',
  'doctor.running':
    'Kinfolio is trying what it needs on this PC, with test pictures. This can take a minute.',
  'doctor.library': 'Creating a library',
  'doctor.previews': 'Photos',
  'doctor.video': 'Playing videos',
  'doctor.models': 'Recognising people and things',
  'doctor.disks': 'Telling disks apart',
  'doctor.renaming': 'Saving files',
  'doctor.network': 'Network',
  'doctor.power': 'Staying awake',
  'doctor.works': 'Works',
  'doctor.limited': 'Limited',
  'doctor.failed': 'Does not work',
  'doctor.saved':
    'The details are saved in “{name}”. The file has no names of your photos or folders and no passwords, and nothing was sent. If you ask for help, send it along.',
  'doctor.show': 'Show the file',
  'doctor.unsaved': 'The report was not saved: {reason}',
  'about.title': 'About Kinfolio',
  'about.version': 'Version {version}',
  'about.what': 'Your family’s photos, on your own devices.',
  'about.licence': 'Free software under the MIT or Apache 2.0 licence, at your choice.',

  'handed.missing': {
    one: 'Not imported because it no longer exists: {names}',
    other: '{count} items were not imported because they no longer exist: {names}',
  },
  'handed.more': { one: '{count} more', other: '{count} more' },
  'handed.failed': 'Some files could not be imported: {reason}',

  'firewall.windows':
    'On this PC, open Windows Security, then “Firewall & network protection” and “Allow an app through firewall”.',
  'firewall.macos':
    'On this Mac, open System Settings, then “Privacy & Security” and “Local Network”, and allow Kinfolio.',

  'desktop.title': 'On this computer',
  'desktop.login': 'Open when you log in',
  'desktop.login.tray': 'Kinfolio starts in the tray, without its window.',
  'desktop.login.bar': 'Kinfolio starts minimised.',
  'desktop.tray': 'Keep running in the tray',
  'desktop.tray.hint': 'When you close the window, Kinfolio keeps syncing with your other devices.',
  'desktop.tray.none': 'This desktop has no tray. Closing the window quits Kinfolio.',
  'desktop.notices': 'Notifications',
  'desktop.notices.hint': 'When an import has finished or a device needs attention.',
  'desktop.offer': 'Show Kinfolio in the file manager’s “Open with” menu',
  'desktop.offer.hint': 'Opening photos with Kinfolio imports them.',
  'desktop.failed': 'The setting was not changed: {reason}',
  'desktop.trouble': 'Something went wrong on this desktop: {reason}',
} as const;
