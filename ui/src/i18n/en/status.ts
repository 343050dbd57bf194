/** Texts of the status, in English. Those that the tray or `kinfolio status` show too are in JSON files. */
import advice from './advice.json';
import line from './status-line.json';

export const status = {
  ...line,
  ...advice,
  'power.battery':
    'This PC runs on its battery. Recognising people, converting videos and checking files wait until it is plugged in.',
  'power.metered':
    'Data may cost money on this PC’s network. Uploads to a cloud and large downloads wait for another network.',
  'power.refused':
    'Kinfolio cannot keep this PC awake. If it goes to sleep, copying continues when you wake it.',
  'power.continue.metered': 'Continue anyway',
  'power.continue.battery': 'Continue on the battery',
  'power.elsewhere': 'To continue anyway, use the Kinfolio app on that PC.',
  'status.label': 'Status',
  'absent.disk': 'the backup disk',
  'absent.disk.other': 'the backup disk {disk}',
  'absent.cloud': 'the cloud backup',
  'absent.seen': 'Kinfolio last saw {name} on {date}.',
  'absent.never': 'Kinfolio has never seen {name} from this PC.',
  'indexing.lead':
    'This page fills in when that is done. Until then, you can look at everything under “Photos”.',
  'safety.go.set_up': 'Set up a backup…',
  'safety.go.move': 'Move the backup…',
} as const;
