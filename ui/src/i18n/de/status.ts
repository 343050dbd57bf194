/** Texts of the status, in German. */
import type { status as english } from '../en/status';
import type { In } from '../i18n';
import advice from './advice.json';
import line from './status-line.json';

export const status: In<typeof english> = {
  ...line,
  ...advice,
  'power.battery':
    'Dieser PC läuft im Akkubetrieb. Das Erkennen von Personen, das Umwandeln von Videos und das Prüfen der Dateien warten, bis er am Strom hängt.',
  'power.metered':
    'Im Netzwerk dieses PCs können Daten Geld kosten. Uploads in eine Cloud und große Downloads warten auf ein anderes Netzwerk.',
  'power.refused':
    'Kinfolio kann diesen PC nicht wach halten. Wenn er in den Ruhezustand geht, wird nach dem Aufwecken weiterkopiert.',
  'power.continue.metered': 'Trotzdem fortsetzen',
  'power.continue.battery': 'Im Akkubetrieb fortsetzen',
  'power.elsewhere': 'Um trotzdem fortzusetzen, verwenden Sie die Kinfolio-App auf jenem PC.',
  'status.label': 'Status',
  'absent.disk': 'die Backup-Festplatte',
  'absent.disk.other': 'die Backup-Festplatte {disk}',
  'absent.cloud': 'das Cloud-Backup',
  'absent.seen': 'Kinfolio hat {name} zuletzt am {date} gesehen.',
  'absent.never': 'Kinfolio hat {name} von diesem PC aus noch nie gesehen.',
  'indexing.lead': 'Danach füllt sich diese Seite. Bis dahin können Sie unter „Fotos“ alles ansehen.',
  'safety.go.set_up': 'Backup einrichten …',
  'safety.go.move': 'Backup verlegen …',
};
