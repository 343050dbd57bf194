/** Texts of inviting a device, in German. */
import type { invite as english } from '../en/invite';
import type { In } from '../i18n';

export const invite: In<typeof english> = {
  'invite.button': 'Gerät hinzufügen',
  'invite.title': 'Gerät hinzufügen',
  'invite.lead':
    'Die Einladung gilt für ein Gerät. Sie ist so lange gültig, wie Sie hier wählen, solange Kinfolio auf diesem Gerät läuft.',
  'invite.validity': 'Gültig für',
  'invite.observer': 'Nicht auf dieses Gerät warten',
  'invite.make': 'Einladung erstellen',
  'invite.making': 'Wird erstellt …',
  'invite.offline':
    'Dieser PC ist in keinem Netzwerk, daher können andere PCs diese Einladung nicht nutzen. Verbinden Sie ihn, ziehen Sie die Einladung zurück und erstellen Sie eine neue.',
  'invite.how':
    'Starten Sie Kinfolio auf dem neuen Gerät, wählen Sie „Mit Einladung beitreten“, und fügen Sie dies ein:',
  'invite.text': 'Einladung',
  'invite.copy': 'Kopieren',
  'invite.copied': 'Kopiert',
  'invite.copy.failed': 'Zum Kopieren {key}+C drücken',
  'invite.qr': 'Die Einladung als QR-Code',
  'invite.secret': 'Wer diese Einladung hat, kann den Beitritt anfragen. Geben Sie sie sonst niemandem.',
  'invite.gone': '{device} wartet nicht mehr. Sie können die Einladung noch einmal verwenden.',
  'invite.left': 'noch {time}',
  'invite.waiting': 'Neues Gerät wird erwartet …',
  'invite.joining': '{device} tritt bei …',
  'invite.joined': '{device} ist beigetreten',
  'invite.asking': '{device} möchte beitreten',
  'invite.compare.go': 'Wörter vergleichen',
  'invite.compare': 'Prüfen Sie, ob das neue Gerät dieselben Wörter zeigt.',
  'invite.differ':
    'Wenn die Wörter nicht übereinstimmen, hört vielleicht jemand die Verbindung ab. Lehnen Sie das Gerät ab.',
  'invite.let.in': 'Gleich: zulassen',
  'invite.turn.away': 'Verschieden: ablehnen',
  'invite.turned.away': '{device} wurde abgelehnt. Es wurde nichts mit dem Gerät geteilt.',
  'invite.answer.failed': 'Das hat nicht funktioniert: {reason}',
  'invite.joined.voter': 'Änderungen warten auf das Gerät, sobald es auf dem neuesten Stand ist.',
  'invite.joined.observer': 'Änderungen warten nicht auf das Gerät.',
  'invite.same': 'Sie sind gleich',
  'invite.remove': 'Sie sind verschieden: entfernen …',
  'invite.expired': 'Die Einladung ist abgelaufen',
  'invite.expired.lead': 'Erstellen Sie eine neue, um ein Gerät hinzuzufügen.',
  'invite.again': 'Neue Einladung erstellen',
  'invite.failed': 'Die Einladung konnte nicht erstellt werden: {reason}',
  'invite.failed.too_many_invitations':
    'Es gibt zu viele offene Einladungen. Warten Sie, bis eine verwendet wurde oder abgelaufen ist.',
  'invite.failed.not_listening':
    'Kinfolio ist gerade für andere Geräte nicht erreichbar. Beenden Sie Kinfolio, und starten Sie es neu.',
  'invite.open': 'Es gibt eine offene Einladung',
  'invite.open.observer': 'Es gibt eine offene Einladung für ein Gerät, auf das Änderungen nicht warten',
  'invite.show': 'Anzeigen',
  'invite.withdraw': 'Zurückziehen',
  'invite.withdraw.failed': 'Die Einladung wurde nicht zurückgezogen: {reason}',
  'invite.trouble': 'Der Stand der Einladung konnte nicht geladen werden: {reason}',
};
