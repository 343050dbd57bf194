/** Texts of the status, in English. `kinfolio status` prints the status line too, so its sentences are a JSON file. */
import line from './status-line.json';

export const status = {
  ...line,
  'advice.lost':
    'They are on none of your devices and not in the backup. If you still have the files, import them again: the photos keep their tags, dates and albums.',
  'advice.update':
    'Your other devices run a newer version, and some of their changes are not shown here yet. Nothing is lost. Update Kinfolio on this device to see them.',
  'advice.repairing':
    'Its folder was damaged, copied or restored from a backup. Your other PCs repair it: turn them on and keep Kinfolio running there. You can carry on as usual.',
  'advice.copied':
    'No other device can tell whether it is complete. You can look at your photos, but changes wait. If the library it was copied from is still in use, close this one. Otherwise, continue with this one on the Household page.',
  'advice.superseded':
    'What you add here does not reach your other PCs. Keep only one copy running. Then remove this PC on another one, and let it join again with an invitation.',
  'advice.removed':
    'You can still see your photos here, but nothing new is shared. To add this device again, create an invitation on another device and join with an empty library.',
  'advice.disagree':
    'Kinfolio cannot tell which one is right, so it overwrites none of them. Don’t change the library folders on any device, and turn on all your devices.',
  'advice.left_out':
    'Another PC has taken over the backup, so a restore would leave out what you add or change here. Join that PC, or choose another backup here.',
  'advice.read_only':
    'Nothing can be changed here, and the backup stays as it is. To go on with this PC as the family’s PC, restore again with an empty library.',
  'advice.links_to_clean':
    'Its visitors can see them until a computer reaches your cloud. Check the connection to the internet, and that this computer has the cloud’s key. The settings list the links.',
  'advice.much_damage':
    'This can be ransomware or a failing disk. Unplug your backup disk, and have this PC checked before you go on.',
  'advice.new_versions':
    'Another program has changed many files. Decide whether the backup should store them again.',
  'advice.new_disk':
    'Nothing is backed up to the connected disk until you say under “Backup” what it is for.',
  'advice.device_overdue': 'Its copies count again once Kinfolio runs there.',
  'advice.disk_overdue':
    'Its copies count again once it is connected. If it is gone for good, connect another disk in its place and say so under “Backup”.',
  'advice.cloud_overdue':
    'Its copies count again once Kinfolio reaches it. See what is wrong under “Backup”.',
  'advice.folders_missing': 'Kinfolio deletes nothing, and waits until you say where the photos are now.',
  'advice.folders_overdue':
    'A disk in a drawer can break unnoticed. Connect it, or say where the photos are now.',
  'advice.folders_trouble': 'They are not in the backup yet, so keep them where they are.',
  'advice.folders_coming': 'Keep Kinfolio running, with the backup and the folder’s disk connected.',
  'advice.set_up':
    'A photo is safe once it has a second copy. Set up a backup on another disk or in a cloud.',
  'advice.set_up_or_turn_on':
    'A photo is safe once it has a second copy. Set up a backup, or turn on {name}.',
  'advice.turn_on': 'Turn on {name} and keep Kinfolio running there, so that a second copy can be made.',
  'advice.wait_for_device':
    'They get their second copy when {name} is on again. Until then, keep them on your phone or camera too.',
  'advice.wait_for_disk':
    'They get their second copy when you connect the backup disk. Until then, keep them on your phone or camera too.',
  'advice.connect_disk': 'Connect the backup disk. New photos have waited for it for several days.',
  'advice.repair': 'See what is wrong under “Backup”.',
  'advice.same_disk':
    'The backup is on the same disk as your library. If that disk fails, you lose both. Move the backup to another disk or to a cloud.',
  'advice.keep_originals':
    'The backup holds the only copy. Choose “Keep all originals” for one of your devices, and turn it on.',
  'advice.resume': 'Copying is paused on {name}. Choose “Resume” on its household page.',
  'advice.copying_to_device':
    'A second copy is being made on {name}. Keep Kinfolio running until it is done.',
  'advice.copying_to_backup':
    'A second copy is being made in the backup. Keep Kinfolio running until it is done.',
  'advice.set_up_for_folders':
    'Your own folders can change at any time, so they do not count as a copy. Set up a backup.',
  'advice.backing_up_folders':
    'They are being backed up. Keep Kinfolio running, and the disk with your folders connected.',
  'advice.folders_and_one_pc':
    'The backup has them, but your own folders do not count as a second copy. Add another computer, or import them again and let Kinfolio copy them.',
  'advice.folders_and_other_pc':
    'The backup has them. Keep Kinfolio running on your other computer too, until that has its own copies.',
  'advice.await_folder': 'The backup has them, so take good care of it until their folder is back.',
  'advice.last_seen': 'Kinfolio last saw it on {date}.',
  'advice.folders_elsewhere':
    'Kinfolio deletes nothing, and waits until you say where the photos are now. The app on your PC asks for that under “Household”.',
  'status.open': 'Show the household',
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
