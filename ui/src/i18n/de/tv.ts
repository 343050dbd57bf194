/** Texts of the TV's page, in German. */
import type { tv as english } from '../en/tv';
import type { In } from '../i18n';

export const tv: In<typeof english> = {
  title: 'Fotos auf diesem Fernseher zeigen',
  how: 'Öffnen Sie in Kinfolio auf dem Handy oder Computer ein Album oder eine Erinnerung, wählen Sie „Auf dem Fernseher zeigen“, und geben Sie diesen Code ein.',
  paused: 'Angehalten. Drücken Sie OK, um fortzufahren.',
  empty: 'Es gibt kein Foto mehr zu zeigen.',
  failed: 'Der Computer antwortet nicht',
  'failed.how':
    'Prüfen Sie, ob er eingeschaltet ist und Kinfolio dort läuft. Diese Seite versucht es von selbst erneut.',
  busy: 'Zu viele Fernseher warten',
  'busy.how': 'Diese Seite versucht es von selbst erneut. Das kann fünf Minuten dauern.',
};
