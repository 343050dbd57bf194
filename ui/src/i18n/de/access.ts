/** Texts about the password, tokens and signing out, in German. */
import type { access as english } from '../en/access';
import type { In } from '../i18n';

export const access: In<typeof english> = {
  'access.title': 'Zugang',
  'access.lead': 'Wer diese Bibliothek im Browser nutzen darf.',
  'access.lead.app':
    'Wer diese Bibliothek im Browser nutzen darf. Browser erreichen sie auf einem PC, auf dem „kinfolio serve“ läuft.',
  'access.done': 'Fertig',
  'access.once': 'Kopieren Sie es jetzt. Es wird nicht noch einmal angezeigt.',
  'access.browser': 'Dieser Browser',
  'access.signout': 'Abmelden',
  'access.code': 'Weiteren Browser anmelden',
  'access.code.here':
    'Diese Adresse gilt nur auf diesem Computer, einmal und fünf Minuten lang. Wählen Sie für ein Handy unter „Haushalt“ „Gerät hinzufügen“.',
  'access.code.lead':
    'Scannen Sie diesen Code mit dem anderen Gerät, oder öffnen Sie dort die Adresse. Er gilt einmal und fünf Minuten lang.',
  'access.code.qr': 'QR-Code zum Anmelden',
  'access.code.wrong':
    'Dieser QR-Code wurde schon benutzt oder ist abgelaufen. Lassen Sie einen neuen anzeigen, oder melden Sie sich hier an.',
  'access.password': 'Passwort des Haushalts',
  'access.password.lead': 'Wer es kennt, kann Fotos ansehen, hinzufügen und ändern.',
  'access.password.none': 'Legen Sie eines fest, damit sich die Familie ohne Zugangscode anmelden kann.',
  'access.password.set': 'Passwort festlegen',
  'access.password.change': 'Ändern',
  'access.password.remove': 'Entfernen',
  'access.password.remove.title': 'Passwort entfernen?',
  'access.password.remove.lead': 'Browser, die damit angemeldet sind, werden abgemeldet.',
  'access.password.new': 'Neues Passwort',
  'access.password.repeat': 'Noch einmal',
  'access.password.hint':
    'Mindestens {min} Zeichen. Browser, die mit einem früheren Passwort angemeldet sind, werden abgemeldet.',
  'access.password.differs': 'Die beiden Passwörter sind verschieden.',
  'access.password.save': 'Speichern',
  'access.browsers': 'Zugangscode und Browser',
  'access.admin': 'Zugangscode dieses PCs',
  'access.admin.lead': 'Er erlaubt alles. Sie finden ihn in der Datei „api-token“ im Ordner der Bibliothek.',
  'access.admin.renew': 'Erneuern',
  'access.admin.renew.title': 'Zugangscode erneuern?',
  'access.admin.renew.lead':
    'Programme mit dem alten Code funktionieren nicht mehr, und alle anderen Browser werden abgemeldet.',
  'access.admin.renewed': 'Der neue Zugangscode',
  'access.everywhere': 'Angemeldete Browser',
  'access.everywhere.lead':
    'Nach dem Abmelden müssen sich alle Browser, die diesen PC nutzen, neu anmelden. Verbundene Handys bleiben, bis Sie sie widerrufen.',
  'access.everywhere.go': 'Alle abmelden',
  'access.everywhere.title': 'Alle Browser abmelden?',
  'access.everywhere.done': 'Alle Browser sind abgemeldet.',
  'access.scope.metrics': 'Darf nur Messwerte lesen',
  'access.scope.read': 'Darf Fotos ansehen',
  'access.scope.add': 'Darf Fotos ansehen und hinzufügen',
  'access.scope.edit': 'Darf Fotos ansehen, hinzufügen und ändern',
  'access.scope.family': 'Darf Fotos ansehen, hinzufügen und ändern, außer verborgenen',
  'access.scope.admin': 'Darf alles',
  'access.tokens': 'Tokens für Programme',
  'access.tokens.lead': 'Geben Sie jedem Programm ein eigenes. Jeder PC des Haushalts akzeptiert sie.',
  'access.tokens.none': 'Es gibt noch keine Tokens.',
  'access.token.new': 'Neues Token',
  'access.token.name': 'Wofür ist es?',
  'access.token.scope': 'Berechtigung',
  'access.token.lifetime': 'Gültigkeit',
  'access.token.forever': 'Unbegrenzt',
  'access.token.create': 'Erstellen',
  'access.token.created': 'Token für {name}',
  'access.token.expires': 'gilt bis {day}',
  'access.token.expired': 'abgelaufen am {day}',
  'access.token.used': 'auf diesem PC zuletzt benutzt am {day}',
  'access.token.unused': 'auf diesem PC nie benutzt',
  'access.token.pending': 'gilt bisher nur auf diesem PC',
  'access.token.pending.long':
    'Es gilt nur auf diesem PC, bis genug Geräte online sind, um es zu bestätigen.',
  'access.token.revoke': 'Widerrufen',
  'access.token.revoke.of': '{name} widerrufen',
  'access.token.revoke.title': 'Token für {name} widerrufen?',
  'access.token.revoke.lead':
    'Das Programm, das es benutzt, funktioniert dann nicht mehr. Das lässt sich nicht rückgängig machen.',
  'access.token.revoked': 'Das Token ist widerrufen.',
  'access.token.revoked.pending':
    'Das Token ist auf diesem PC widerrufen. Die anderen akzeptieren es, bis genug Geräte online sind.',
  'access.scope.phone': 'Kann nur hochladen',
};
