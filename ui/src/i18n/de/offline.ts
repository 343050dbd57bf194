/** Texts of the copy of the library on a phone, in German. */
import type { offline as english } from '../en/offline';
import type { In } from '../i18n';

export const offline: In<typeof english> = {
  'offline.undated': 'Offline · gespeicherte Fotos',
  'offline.as.of': 'Offline · Fotos vom Stand {when}',
  'offline.other': 'Zu {device}',
  'offline.needs.pc':
    'Dafür braucht es einen Ihrer Computer. Es geht wieder, wenn einer läuft und Sie zu Hause sind.',
  'offline.page': 'Dafür braucht es einen Computer',
  'offline.page.how':
    'Es geht wieder, wenn einer läuft und Sie in Ihrem WLAN sind. Bis dahin können Sie Ihre Fotos, Alben und Favoriten ansehen.',
  'offline.older': 'Der Computer braucht ein Update.',
  'offline.older.open': 'Trotzdem öffnen',
  'offline.older.how':
    'Der Computer, der gerade läuft, hat eine ältere Version von Kinfolio. Aktualisieren Sie sie dort, oder wählen Sie unten „Trotzdem öffnen“.',
  'offline.details': 'Ort, Personen und weitere Angaben sehen Sie, wenn ein Computer läuft.',
  'offline.video': 'Videos lassen sich abspielen, wenn ein Computer läuft.',
  'offline.photo': 'Dieses Foto ist hier nicht gespeichert. Sie sehen es, wenn ein Computer läuft.',
  'offline.share':
    'Kein Computer antwortet, deshalb werden die hier gespeicherten Kopien gesendet. Die von älteren Fotos sind sehr klein, außer bei Favoriten und bei Alben, die Sie behalten. Videos werden ausgelassen.',
  'offline.cleared':
    'Der Browser hat die hier gespeicherten Fotos gelöscht. Sie kommen zurück, wenn ein Computer läuft.',
  'offline.offer': 'Fotos auch sehen, wenn der Computer aus ist.',
  'offline.set.up': 'Einrichten',
  'offline.title': 'Fotos ohne Computer',
  'offline.keep': 'Fotos auf diesem Handy behalten',
  'offline.keep.browser': 'Fotos in diesem Browser behalten',
  'offline.keep.lead':
    'Alle Fotos werden klein gespeichert. Favoriten, die letzten drei Monate und Alben Ihrer Wahl werden groß gespeichert. Verborgene Fotos werden nie gespeichert.',
  'offline.refused': 'Noch werden keine Fotos behalten',
  'offline.refused.phone': 'Dieses Handy muss zuerst Ihren Computern vertrauen. Das dauert zwei Minuten.',
  'offline.refused.browser':
    'Browser behalten Fotos nur von einer Adresse mit https://, deren Zertifikat sie vertrauen, und nicht in einem privaten Fenster.',
  'offline.size': 'Höchstens belegen',
  'offline.used': '{size} belegt.',
  'offline.updating': 'Wird aktualisiert …',
  'offline.fetching': {
    one: '{count} Bild kommt noch. Lassen Sie Kinfolio offen.',
    other: '{count} Bilder kommen noch. Lassen Sie Kinfolio offen.',
  },
  'offline.lacking': {
    one: '{count} Bild konnte noch nicht gespeichert werden.',
    other: '{count} Bilder konnten noch nicht gespeichert werden.',
  },
  'offline.no.room.small': {
    one: '{count} älteres Foto passt nicht hinein. Wählen Sie mehr Platz.',
    other: '{count} ältere Fotos passen nicht hinein. Wählen Sie mehr Platz.',
  },
  'offline.no.room.large': {
    one: '{count} Foto passt nur klein hinein. Wählen Sie mehr Platz, um es groß zu behalten.',
    other: '{count} Fotos passen nur klein hinein. Wählen Sie mehr Platz, um sie groß zu behalten.',
  },
  'offline.full': 'Der Speicher dieses Geräts ist voll, deshalb fehlen Fotos. Schaffen Sie Platz.',
  'offline.albums': 'Alben, die groß gespeichert werden',
};
