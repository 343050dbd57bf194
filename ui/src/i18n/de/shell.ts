/** Texts of the desktop around the window: menu, tray, notifications and their settings, in German. */
import type { shell as english } from '../en/shell';
import type { In } from '../i18n';
import desktop from './desktop.json';

export const shell: In<typeof english> = {
  ...desktop,
  'window.title': '{household} – Kinfolio',
  'menu.file': '&Datei',
  'menu.edit': '&Bearbeiten',
  'menu.view': '&Ansicht',
  'menu.window': 'Fenster',
  'menu.Cut': 'Ausschneiden',
  'menu.Copy': 'Kopieren',
  'menu.Paste': 'Einsetzen',
  'menu.Hide': 'Kinfolio ausblenden',
  'menu.HideOthers': 'Andere ausblenden',
  'menu.Minimize': 'Im Dock ablegen',
  'menu.Fullscreen': 'Vollbild',
  'menu.help': '&Hilfe',
  'menu.about': 'Über Kinfolio',

  'menu.check': 'Diesen PC prüfen …',
  'doctor.title': 'Diesen PC prüfen',
  'doctor.running':
    'Kinfolio probiert mit Testbildern aus, was es auf diesem PC braucht. Das kann eine Minute dauern.',
  'doctor.library': 'Bibliothek anlegen',
  'doctor.previews': 'Fotos',
  'doctor.video': 'Videos abspielen',
  'doctor.models': 'Personen und Dinge erkennen',
  'doctor.disks': 'Festplatten unterscheiden',
  'doctor.renaming': 'Dateien speichern',
  'doctor.network': 'Netzwerk',
  'doctor.power': 'Wach bleiben',
  'doctor.works': 'Funktioniert',
  'doctor.limited': 'Eingeschränkt',
  'doctor.failed': 'Funktioniert nicht',
  'doctor.saved':
    'Die Einzelheiten stehen in „{name}“. Die Datei enthält keine Namen Ihrer Fotos oder Ordner und keine Passwörter, und es wurde nichts gesendet. Wenn Sie um Hilfe bitten, schicken Sie sie mit.',
  'doctor.show': 'Datei anzeigen',
  'doctor.unsaved': 'Der Bericht wurde nicht gespeichert: {reason}',
  'about.title': 'Über Kinfolio',
  'about.version': 'Version {version}',
  'about.what': 'Die Fotos Ihrer Familie, auf Ihren eigenen Geräten.',
  'about.licence': 'Freie Software unter der MIT- oder der Apache-2.0-Lizenz, nach Ihrer Wahl.',

  'handed.missing': {
    one: 'Nicht importiert, weil nicht mehr vorhanden: {names}',
    other: '{count} Elemente wurden nicht importiert, weil sie nicht mehr vorhanden sind: {names}',
  },
  'handed.more': { one: '{count} weiterer', other: '{count} weitere' },
  'handed.failed': 'Einige Dateien konnten nicht importiert werden: {reason}',

  'firewall.windows':
    'Öffnen Sie auf diesem PC die Windows-Sicherheit, dann „Firewall- & Netzwerkschutz“ und „Zugriff von App durch Firewall zulassen“.',
  'firewall.macos':
    'Öffnen Sie auf diesem Mac die Systemeinstellungen, dann „Datenschutz & Sicherheit“ und „Lokales Netzwerk“, und erlauben Sie Kinfolio.',

  'desktop.title': 'Auf diesem Computer',
  'desktop.login': 'Beim Anmelden starten',
  'desktop.login.tray': 'Kinfolio startet im Infobereich, ohne Fenster.',
  'desktop.login.bar': 'Kinfolio startet minimiert.',
  'desktop.tray': 'Im Infobereich weiter ausführen',
  'desktop.tray.hint':
    'Wenn Sie das Fenster schließen, synchronisiert sich Kinfolio weiter mit Ihren anderen Geräten.',
  'desktop.tray.none':
    'Dieser Desktop hat keinen Infobereich. Wenn Sie das Fenster schließen, wird Kinfolio beendet.',
  'desktop.notices': 'Benachrichtigungen',
  'desktop.notices.hint': 'Wenn ein Import abgeschlossen ist oder es bei einem Gerät ein Problem gibt.',
  'desktop.offer': 'Kinfolio im Dateimanager unter „Öffnen mit“ anzeigen',
  'desktop.offer.hint': 'Fotos, die Sie mit Kinfolio öffnen, werden importiert.',
  'desktop.failed': 'Die Einstellung wurde nicht geändert: {reason}',
  'desktop.trouble': 'Auf diesem Desktop ist ein Fehler aufgetreten: {reason}',
};
