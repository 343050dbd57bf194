/** Texts of a phone's page for uploads, in German. */
import type { phone as english } from '../en/phone';
import type { In } from '../i18n';

export const phone: In<typeof english> = {
  title: 'Fotos an {household} senden',
  loading: 'Verbinden …',
  choose: 'Fotos wählen',
  'choose.files': 'Aus Dateien wählen',
  stay: 'Lassen Sie diese Seite offen, bis alle gesendet sind.',
  keep: 'Behalten Sie Ihre Fotos auf dem Handy, bis Kinfolio am Computer anzeigt, dass sie sicher sind.',
  progress: '{done} von {all} fertig',
  sent: { one: '{count} Foto gesendet', other: '{count} Fotos gesendet' },
  known: { one: '{count} war schon da', other: '{count} waren schon da' },
  failed: { one: '{count} wurde nicht gesendet', other: '{count} wurden nicht gesendet' },
  'state.waiting': 'Wartet',
  'state.sent': 'Gesendet',
  'state.known': 'Schon da',
  'state.empty': 'Nicht gesendet: Die Datei ist leer oder nicht lesbar. Wählen Sie sie noch einmal.',
  'state.other': 'Nicht gesendet: Das ist kein Foto und kein Video.',
  'state.large': 'Nicht gesendet: zu groß. Kopieren Sie die Datei per Kabel.',
  'state.full': 'Nicht gesendet: Die Festplatte des Computers ist voll. Schaffen Sie dort Platz.',
  'state.refused': 'Nicht gesendet: Der Computer hat die Datei abgelehnt. Kopieren Sie sie per Kabel.',
  offline:
    'Kein Computer antwortet. Prüfen Sie, ob einer läuft, Handys erlaubt sind und dieses Handy in Ihrem WLAN ist. Das Senden geht von selbst weiter.',
  others: 'Oder versuchen Sie eine andere Adresse:',
  unknown: 'Dieses Handy ist nicht verbunden',
  'unknown.how':
    'Öffnen Sie am Computer in Kinfolio „Haushalt“, wählen Sie „Gerät hinzufügen“ und scannen Sie den Code.',
  'unknown.paste': 'Link des QR-Codes',
  'unknown.paste.hint':
    'Können Sie den Code nicht scannen, fügen Sie seinen Link ein. Das App-Passwort dieses Handys geht auch, das Passwort des Haushalts aber nicht.',
  'unknown.connect': 'Verbinden',
  library: 'Alle Fotos',
  off: 'Handys sind ausgeschaltet',
  'off.how':
    'Erlauben Sie am Computer in den Einstellungen von Kinfolio Handys und laden Sie diese Seite dann neu.',
  places: 'Aufnahmeorte behalten',
  'places.lost': {
    one: '{count} Foto kam ohne Aufnahmeort. Vielleicht hat der Browser ihn entfernt.',
    other: '{count} Fotos kamen ohne Aufnahmeort. Vielleicht hat der Browser ihn entfernt.',
  },
  'places.how':
    'Handys entfernen oft den Aufnahmeort, wenn eine Webseite Fotos anfordert. Tippen Sie auf dem iPhone beim Auswählen auf „Optionen“ und schalten Sie „Standort“ ein. Versuchen Sie unter Android „Aus Dateien wählen“. Eine App behält ihn, wenn Sie das erlauben. Ein Foto, das Sie mit Ort noch einmal senden, kommt als zweites hinzu.',
  apps: 'Automatisch senden, mit einer App',
  'certificate.how':
    'Installieren Sie zuerst das Zertifikat Ihres Haushalts, damit Apps und dieser Browser Ihren Computern vertrauen. Schalten Sie es auf dem iPhone außerdem unter Einstellungen, Allgemein, Info, Zertifikats\u00advertrauens\u00adeinstellungen ein. Unter Android installieren Sie es in den Sicherheitseinstellungen als CA-Zertifikat.',
  'certificate.short':
    'Installieren Sie es nur auf Handys Ihrer Familie, und entfernen Sie es, wenn ein Computer gestohlen oder weggegeben wird.',
  'certificate.before': 'Was ist das Risiko?',
  'certificate.risk':
    'Jeder Ihrer Computer hat den Schlüssel zu diesem Zertifikat. Es gilt nur für Heimnetze, aber manche Android-Apps beachten das nicht. Wer den Schlüssel hat, könnte sich diesen Apps gegenüber als jede Website ausgeben und mitlesen, was sie senden. Entfernen Sie das Zertifikat von diesem Handy, wenn ein Computer gestohlen oder weggegeben wird. Der Browser funktioniert nach einer Warnung auch ohne das Zertifikat.',
  'certificate.download': 'Zertifikat laden',
  'apps.webdav': 'Adresse für WebDAV-Apps wie PhotoSync und FolderSync',
  'apps.immich': 'Adresse für die Immich-App (experimentell)',
  'apps.immich.free':
    'Für die Immich-App ist ein Foto gesichert, sobald ein Computer es hat. Lassen Sie sie nur dann Speicherplatz freigeben, wenn Kinfolio an einem Computer sagt, dass alle Fotos sicher sind.',
  'apps.password': 'Passwort, mit beliebigem Benutzernamen oder beliebiger E-Mail-Adresse',
  'apps.others': 'Adressen der Computer',
  copy: 'Kopieren',
  copied: 'Kopiert',
  'unknown.tv': 'Ist das ein Fernseher? Seinen Code anzeigen.',
  'state.safe': 'sicher',
  'state.not.safe': 'noch nicht sicher',
  'safe.all': {
    one: 'Das Foto, das dieses Handy gesendet hat, ist sicher.',
    other: 'Alle {count} Fotos, die dieses Handy gesendet hat, sind sicher.',
  },
  'safe.means':
    'Ihr Haushalt hat jedes an zwei Orten. Gezählt werden nur Fotos, die neu waren, als dieses Handy sie gesendet hat.',
  'safe.waiting': {
    one: '{count} Foto von diesem Handy ist noch nicht sicher.',
    other: '{count} Fotos von diesem Handy sind noch nicht sicher.',
  },
  'safe.keep': 'Behalten Sie Ihre Fotos auf dem Handy, bis ein zweiter Computer oder das Backup sie hat.',
  'safe.others': { one: '{count} anderes ist sicher.', other: '{count} andere sind sicher.' },
  'safe.which': 'Welche?',
  trust: 'Fotos auf diesem Handy behalten',
  'trust.lead':
    'Um Ihre Fotos zu zeigen, wenn die Computer aus sind, muss dieses Handy dem Zertifikat Ihres Haushalts vertrauen. Das ist nur einmal nötig.',
  'trust.system': 'Art des Handys',
  'trust.iphone': 'iPhone',
  'trust.android': 'Android',
  'trust.iphone.1': 'Laden Sie das Zertifikat in Safari, und erlauben Sie das Profil.',
  'trust.iphone.1.screen': 'Konfigurationsprofil',
  'trust.iphone.1.line': 'Erlauben',
  'trust.iphone.2':
    'Öffnen Sie die Einstellungen, tippen Sie auf „Profil geladen“ und dann auf „Installieren“.',
  'trust.iphone.2.screen': 'Einstellungen',
  'trust.iphone.2.line': 'Profil geladen',
  'trust.iphone.3':
    'Öffnen Sie in den Einstellungen Allgemein, Info, Zertifikats\u00advertrauens\u00adeinstellungen. Schalten Sie Kinfolio ein.',
  'trust.iphone.3.screen': 'Zertifikats\u00advertrauen',
  'trust.iphone.3.line': 'Kinfolio',
  'trust.iphone.icon':
    'Für ein Symbol öffnen Sie alle Fotos, tippen in Safari auf „Teilen“ und dann auf „Zum Home-Bildschirm“. Öffnen Sie das Symbol einmal zu Hause.',
  'trust.iphone.icon.screen': 'Teilen',
  'trust.iphone.icon.line': 'Zum Home-Bildschirm',
  'trust.android.1': 'Laden Sie das Zertifikat. Schließen Sie eine Meldung dazu.',
  'trust.android.1.screen': 'Downloads',
  'trust.android.1.line': 'kinfolio-ca.crt',
  'trust.android.2': 'Öffnen Sie die Einstellungen, suchen Sie nach „CA-Zertifikat“, und tippen Sie darauf.',
  'trust.android.2.screen': 'Zertifikat installieren',
  'trust.android.2.line': 'CA-Zertifikat',
  'trust.android.3': 'Tippen Sie auf „Trotzdem installieren“, und wählen Sie die Datei kinfolio-ca.crt.',
  'trust.android.3.screen': 'Ihre Daten sind nicht privat',
  'trust.android.3.line': 'Trotzdem installieren',
  'trust.android.icon':
    'Für ein Symbol öffnen Sie alle Fotos, tippen auf das Menü des Browsers und dann auf „Zum Startbildschirm hinzufügen“.',
  'trust.android.icon.screen': 'Menü',
  'trust.android.icon.line': 'Zum Startbildschirm',
  'trust.waiting':
    'Noch nicht eingerichtet. Diese Seite merkt, wenn es geklappt hat. Falls nicht, starten Sie den Browser neu.',
  'trust.done': 'Dieses Handy vertraut Ihren Computern',
  'trust.done.how':
    'Öffnen Sie jetzt alle Fotos, und bleiben Sie ein paar Minuten in Ihrem WLAN, während das Handy sie speichert.',
};
