/** Texts of inviting a device, in German. */
import type { invite as english } from '../en/invite';
import type { In } from '../i18n';

export const invite: In<typeof english> = {
  'invite.button': 'Gerät hinzufügen',
  'invite.title.computer': 'Computer hinzufügen',
  'invite.title.phone': 'Handy hinzufügen',
  'invite.computer': 'Computer oder Laptop',
  'invite.computer.lead': 'Bekommt eine eigene Kopie aller Fotos.',
  'invite.phone': 'Handy oder Tablet',
  'invite.phone.lead': 'Sendet seine Fotos und kann Ihre ansehen.',
  'invite.step.start': 'Starten Sie Kinfolio auf dem anderen Computer.',
  'invite.step.door': 'Wählen Sie dort „{door}“.',
  'invite.step.choose': 'Wählen Sie „{household}“ aus der Liste.',
  'invite.unlisted':
    'Andere Computer sehen diesen nicht mehr in ihrer Liste. Das geschieht nach zehn Minuten oder nach drei Versuchen beizutreten. Waren es nicht Ihre, hat es jemand anderes in diesem Netzwerk versucht. Geteilt wurde nichts.',
  'invite.elsewhere': 'Nicht in der Liste oder in einem anderen Netzwerk?',
  'invite.validity': 'Gültig für',
  'invite.making': 'Wird erstellt …',
  'invite.offline':
    'Dieser PC ist in keinem Netzwerk, daher können andere PCs diese Einladung nicht nutzen. Verbinden Sie ihn, ziehen Sie die Einladung zurück und erstellen Sie eine neue.',
  'invite.how': 'Wählen Sie auf dem anderen Computer „{paste}“, und fügen Sie dies ein:',
  'invite.text': 'Einladung',
  'invite.copy': 'Kopieren',
  'invite.copied': 'Kopiert',
  'invite.copy.failed': 'Zum Kopieren {key}+C drücken',
  'invite.secret': 'Wer diese Einladung hat, kann den Beitritt anfragen. Geben Sie sie sonst niemandem.',
  'invite.gone': '{device} wartet nicht mehr.',
  'invite.left': 'noch {time}',
  'invite.waiting': 'Er wird erwartet …',
  'invite.joining': '{device} tritt bei …',
  'invite.joined': '{device} ist beigetreten',
  'invite.asking': '{device} möchte beitreten',
  'invite.compare.go': 'Wörter vergleichen',
  'invite.compare': 'Prüfen Sie, ob der andere Computer dieselben Wörter zeigt.',
  'invite.differ':
    'Wenn die Wörter nicht übereinstimmen, hört vielleicht jemand die Verbindung ab. Lehnen Sie das Gerät ab.',
  'invite.let.in': 'Gleich: zulassen',
  'invite.turn.away': 'Verschieden: ablehnen',
  'invite.turned.away': '{device} wurde abgelehnt. Es wurde nichts mit dem Gerät geteilt.',
  'invite.answer.failed': 'Das hat nicht funktioniert: {reason}',
  'invite.joining.lead': 'Falls er danach fragt, bestätigen Sie diese Wörter auch dort.',
  'invite.joined.lead': 'Lassen Sie beide Computer an, während er Ihre Fotos holt.',
  'invite.same': 'Sie sind gleich',
  'invite.remove': 'Sie sind verschieden: entfernen …',
  'invite.expired': 'Die Einladung ist abgelaufen',
  'invite.again': 'Noch einmal einladen',
  'invite.failed': 'Die Einladung konnte nicht erstellt werden: {reason}',
  'invite.failed.too_many_invitations':
    'Es gibt zu viele offene Einladungen. Warten Sie, bis eine verwendet wurde oder abgelaufen ist.',
  'invite.failed.not_listening':
    'Kinfolio ist gerade für andere Geräte nicht erreichbar. Beenden Sie Kinfolio, und starten Sie es neu.',
  'invite.open': 'Es gibt eine offene Einladung',
  'invite.show': 'Anzeigen',
  'invite.withdraw': 'Zurückziehen',
  'invite.withdraw.failed': 'Die Einladung wurde nicht zurückgezogen: {reason}',
  'invite.trouble': 'Der Stand der Einladung konnte nicht geladen werden: {reason}',
};
