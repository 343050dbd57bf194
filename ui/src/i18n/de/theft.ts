/** Texts about a stolen device, in German. */
import type { theft as english } from '../en/theft';
import type { In } from '../i18n';

export const theft: In<typeof english> = {
  'remove.tokens': 'Handys und Programme, die dort verbunden wurden, müssen Sie neu verbinden.',
  'remove.stolen': 'Es wurde gestohlen oder ist in fremden Händen',
  'remove.stolen.hint':
    'Beendet seine Links, meldet alle Browser ab und führt Sie zu einem neuen Wiederherstellungsschlüssel und Passwort.',
  'restore.wrong.key_replaced':
    'Dieser Wiederherstellungsschlüssel wurde ersetzt. Geben Sie den neueren, längeren ein.',
  'theft.title': '{device} wurde gestohlen',
  'theft.removing':
    'Es ist noch nicht entfernt. Schalten Sie Ihre anderen Geräte ein; Kinfolio macht dann von selbst weiter.',
  'theft.removed':
    'Es ist entfernt, und alle Browser wurden abgemeldet. Die Fotos auf dem Gerät bleiben dort.',
  'theft.revoked.tokens': 'Handys und Programme, die keinen Zugang mehr haben: {names}',
  'theft.revoked.links': 'Seine Links zu diesen Alben funktionieren nicht mehr: {names}',
  'theft.revoked.webhooks': 'Seine Webhooks wurden entfernt: {names}',
  'theft.key':
    'Ersetzen Sie den Wiederherstellungsschlüssel. Bis dahin öffnet der Schlüssel des gestohlenen Geräts auch neue Fotos im Backup.',
  'theft.key.again':
    'Der Haushalt ist wieder auf einem Stand, auf dem sein Wiederherstellungsschlüssel noch nicht ersetzt war. Ersetzen Sie ihn noch einmal.',
  'theft.key.outdated':
    'Der Wiederherstellungsschlüssel ist noch nicht ersetzt. Aktualisieren und starten Sie zuerst Kinfolio auf {names}.',
  'theft.key.go': 'Schlüssel ersetzen …',
  'theft.key.title': 'Neuer Wiederherstellungsschlüssel',
  'theft.key.kept': 'Ich habe den neuen Schlüssel gespeichert oder gedruckt',
  'theft.key.kept.hint':
    'Ab jetzt brauchen Sie ihn zum Wiederherstellen. Er öffnet auch Ihre älteren Backups.',
  'theft.key.use': 'Schlüssel verwenden',
  'theft.key.pending': 'Der neue Schlüssel gilt, sobald genug Ihrer Geräte online sind.',
  'theft.key.done': 'Der Wiederherstellungsschlüssel ist ersetzt.',
  'theft.password': 'Wählen Sie ein neues Passwort. Das gestohlene Gerät könnte das bisherige verraten.',
  'theft.password.go': 'Passwort ändern …',
  'theft.cloud':
    'Erstellen Sie bei Ihrem Cloud-Anbieter neue Zugangsdaten, und löschen Sie die alten: Mit ihnen kann das gestohlene Gerät das Backup lesen und löschen. Geben Sie die neuen auf jedem Gerät ein.',
  'theft.cloud.go': 'Zugangsdaten eingeben …',
  'theft.folder': 'Liegt das Backup auf einem Netzlaufwerk, ändern Sie dessen Passwort.',
  'theft.plain': 'Das Backup ist nicht verschlüsselt. Wer es erreicht, kann es ohne Schlüssel lesen.',
  'theft.webhook': 'Geben Sie dem Empfänger des Webhooks {name} den neuen Signaturschlüssel.',
  'theft.webhook.elsewhere':
    'Der Webhook {name} hat einen neuen Signaturschlüssel. Die App auf dem PC selbst zeigt ihn.',
  'theft.others': 'Schalten Sie Ihre anderen Geräte ein, damit sie davon erfahren.',
  'theft.certificate':
    'Haben Handys oder Browser das Zertifikat des Haushalts, entfernen Sie es dort, und installieren Sie das neue.',
  'theft.check':
    'Prüfen Sie Geräte, Handys, Tokens, Links und das Backup auf Einträge, die nicht von Ihnen sind.',
  'theft.former': '{device} ist ebenfalls entfernt. Melden Sie es, falls auch dieses Gerät gestohlen wurde.',
  'theft.former.go': 'Als gestohlen melden …',
  'theft.former.title': '{device} als gestohlen melden?',
  'theft.former.confirm': 'Als gestohlen melden',
  'device.reported.stolen':
    'Es ist als gestohlen gemeldet. Schalten Sie Ihre anderen Geräte ein, damit es entfernt wird.',
  'device.reported.unused': 'Es wird entfernt. Schalten Sie dafür Ihre anderen Geräte ein.',
  'theft.close': 'Ich habe alles erledigt',
};
