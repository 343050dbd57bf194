/** Texts of the bucket, the recovery key and what the household agrees upon, in English. */
export const bucket = {
  'bucket.title': 'Backup',
  'bucket.none': 'No usable address',
  'bucket.stands.well': 'Up to date',
  'bucket.stands.behind': 'Backing up',
  'bucket.stands.looking': 'Checking the connection',
  'bucket.stands.trouble': 'Needs attention',
  'bucket.attention.show': 'Show the backup',
  'bucket.attention': 'The backup needs attention.',
  'bucket.own': 'This device backs up to its own address (KINFOLIO_BUCKET_URL), not to the household’s.',
  'bucket.waiting': 'Still to back up',
  'bucket.failed': 'Failed to back up',
  'bucket.vote.on': 'Confirms changes',
  'bucket.vote.off': 'Doesn’t confirm changes',
  'bucket.vote.lead':
    'If the backup confirms changes too, you can save changes on one of two devices while the other one is off.',
  'bucket.vote.give': 'Let it confirm changes',
  'bucket.vote.end': 'Stop confirming changes',
  'bucket.encrypted': 'encrypted',
  'bucket.encrypted.not': 'not encrypted',
  'bucket.dialog': 'Back up the household',
  'bucket.dialog.lead':
    'The backup holds every original and all changes. If you lose all devices, you can restore everything with the backup and the recovery key.',
  'bucket.address': 'Backup address',
  'bucket.address.how':
    'file:///folder for a disk or NAS, az://container/prefix for Azure, s3://bucket/prefix for S3.',
  'bucket.credentials':
    'Don’t put a password in the address. For cloud storage, set the AZURE_… or AWS_… environment variables on each device before you start Kinfolio.',
  'bucket.encrypt': 'Encrypt the backup',
  'bucket.encrypt.hint':
    'Only for an empty backup location. You need the recovery key to read it. An existing backup stays as it is, encrypted or not.',
  'bucket.leave': 'Don’t back up',
  'bucket.leave.hint': 'Whatever you choose, nothing is deleted from the current backup.',
  'bucket.wrong': 'The backup was not changed: {reason}',
  'bucket.wrong.bucket_plain':
    'this location already holds an unencrypted backup. Choose a new, empty location for an encrypted one, or untick “Encrypt the backup”',
  'bucket.wrong.bucket_encrypted':
    'this location already holds an encrypted backup. Choose a new, empty location for an unencrypted one, or tick “Encrypt the backup”',
  'bucket.saved.looking': 'Saved. Checking the connection…',
  'bucket.saved.trouble': 'Saved, but the backup cannot be used:',
  'bucket.saved.trouble.after':
    'Kinfolio keeps trying, and everything else still works. Fix the problem or enter another address.',
  'bucket.saved.own':
    'Saved for the household. This device still backs up to its own address (KINFOLIO_BUCKET_URL).',
  'bucket.saved': 'Backing up to {bucket}.',
  'bucket.saved.after': 'Originals and changes are copied there in the background.',
  'bucket.again': 'Change the address',
  'disk.refused.empty':
    'The backup folder is empty. Is the backup disk connected? Until it is, nothing is backed up, and no device removes originals that rely on this backup.',
  'disk.refused.foreign':
    'The backup folder holds other files, not your backup. Connect the backup disk. Until then, nothing is backed up.',
  'disk.refused.other_household':
    'The backup folder holds another household’s backup. Connect your own disk or choose another folder. Until then, nothing is backed up.',
  'disk.add': 'Add another disk…',
  'disk.add.ask':
    'Have you connected another backup disk? It gets a full copy. After that you can swap the disks whenever you like.',
  'disk.add.go': 'Start backup',
  'disk.failed': 'The backup was not started: {reason}',
  'disk.list': 'Backup disks',
  'disk.first': 'First disk',
  'disk.other': 'Disk {disk}',
  'disk.here': 'Connected',
  'disk.seen': 'Last connected {when}',
  'disk.never': 'Never connected to this device',
  'disk.holds': { one: '{count} original', other: '{count} originals' },
  'settings.title': 'Household settings',
  'settings.lead': 'These settings apply to every device.',
  'settings.bucket.none': 'None. Your photos are only on the household’s devices.',
  'settings.bucket.set': 'Set up…',
  'settings.change': 'Change…',
  'settings.scrub': 'Check originals',
  'settings.scrub.lead': 'Each device checks its photos for damage and repairs them from another copy.',
  'settings.every': 'Every {time}',
  'settings.prune': 'Offline devices',
  'settings.prune.lead':
    'Changes stop waiting for a device that has been offline this long. It counts again once it is back.',
  'settings.after': 'After {time}',
  'settings.never': 'Never',
  'settings.zone': 'Time zone at home',
  'settings.zone.lead': 'For videos and photos that state their time only in UTC, without a place.',
  'settings.zone.none': 'That of each device',
  'settings.failed': 'The setting was not changed: {reason}',
  'settings.trouble': 'The settings could not be loaded: {reason}',
  'settings.save': 'Save',
  'settings.saving': 'Saving…',
  'key.title': 'Recovery key',
  'key.lead': 'Restores everything from the backup if you lose all devices.',
  'key.open': 'Show…',
  'key.why.back':
    'With this key and the backup, you can restore everything after a fire or a burglary. Without the key, the backup is useless.',
  'key.why.read':
    'Anyone with the key and the backup can see everything. Make sure nobody is looking at your screen.',
  'key.why.where':
    'Write it down or print it, and keep it away from home: in a safe-deposit box, or with someone you trust. Don’t keep it with the backup.',
  'key.show': 'Show key',
  'key.failed': 'The key cannot be shown: {reason}',
  'key.elsewhere':
    'The key cannot be shown in a browser. Open the Kinfolio app on the computer that holds the library, or run this command there:',
  'key.keep':
    'Keep it away from home and away from the backup. All devices of the household have the same key.',
  'key.paper':
    'Kinfolio recovery key. To restore everything from the household’s backup, choose “Restore everything from the backup” on a new device.',
  'key.qr': 'The recovery key as a QR code',
  'key.print': 'Print…',
  'key.save': 'Save to a file…',
  'key.save.title': 'Save the recovery key',
  'key.file': 'Kinfolio recovery key',
  'key.saved': 'Saved as {file}. Move it to a safe place.',
  'key.save.failed': 'The key was not saved: {reason}',
  'restore.ask': 'Lost all devices?',
  'restore.door': 'Restore everything from the backup',
  'restore.door.lead': 'For when all devices are lost and you have the backup and its recovery key',
  'restore.bucket.how':
    'The address that your household used: file:///…, az://… or s3://…. For cloud storage, set the AZURE_… or AWS_… environment variables on this device.',
  'restore.key.how': 'All 72 characters, as printed or saved.',
  'restore.key.file': 'From a file…',
  'restore.go': 'Restore everything',
  'restore.going': 'Restoring',
  'restore.opening': 'Opening the backup…',
  'restore.blocks': {
    one: 'Reading the edit history: {count} block',
    other: 'Reading the edit history: {count} blocks',
  },
  'restore.stop': 'Stop',
  'restore.stopping': 'Stopping…',
  'restore.wrong.beginning': 'This is not a recovery key. A recovery key starts with kinfolio-key1.',
  'restore.wrong.file': 'This file is too large to be a recovery key. Choose another one.',
  'restore.wrong.bad_key': 'This key has a typing mistake or is incomplete. Check it character by character.',
  'restore.wrong.wrong_key':
    'This is the key of another household. Check that the key and the address belong together.',
  'restore.wrong.no_ledger': 'There is no Kinfolio backup at this address. Check the address.',
  'restore.wrong.bucket_address':
    'This is not a backup address. A backup address starts with file:///, az:// or s3:// and contains no password.',
  'restore.wrong.bucket_missing':
    'There is no backup at this address, or its disk is not connected. Check the disk and the address.',
  'restore.wrong.bucket_unreachable':
    'The backup is not responding. Check that this device is online and that the address is right.',
  'restore.wrong.bucket_credentials':
    'The cloud storage rejected the credentials. They are missing, wrong or expired. Set the AZURE_… or AWS_… environment variables again and restart Kinfolio.',
  'restore.wrong.restoring_stopped': 'Stopped. Nothing was restored; you can start again at any time.',
  'restore.wrong.disk_full': 'This device’s disk is full. Free some space and start again.',
  'restore.failed': 'Nothing was restored: {reason}',
  'restored.title': '{household} is back',
  'restored.lead':
    'Your tags, albums, captions and edits are all here. The originals are still downloading, starting with the photos you look at.',
  'restored.as.of':
    'The latest change in this backup is from {date}. Later changes are missing. If you have another backup disk, it may be more recent.',
  'restored.others':
    'The backup holds more than one version of this household. The latest one was restored. The other one:',
  'restored.note':
    'Once you change something here, this device becomes the only one in the household and the old devices are removed. If one of the old devices still works, don’t change anything here: join that household instead.',
  'restored.open': 'Open the library',
  'recover.open.copied': 'Continue with this library…',
  'recover.open': 'The other devices are lost for good…',
  'recover.title': 'Continue without the lost devices?',
  'recover.title.copied': 'Continue with this library?',
  'recover.go.copied': 'Continue here',
  'recover.means.copied':
    'Changes that you make from now on count for the household. Changes made in another copy of this folder are only included if they were backed up.',
  'recover.means.copied.one':
    'Continue with one copy only. If you continue with two, you will have to choose one of them later.',
  'recover.lead.copied':
    'This library’s folder was copied, moved or restored from a backup. If the folder it came from is gone, you can continue here.',
  'recover.lead':
    'A change is final once {needed} of the {voters} devices that confirm changes have it. Too few of them are left. If you can still turn one of the missing devices on, do that instead. Nothing else is needed then.',
  'recover.missed': 'Missing devices',
  'recover.missed.pending': { one: '{count} change not synced', other: '{count} changes not synced' },
  'recover.means': 'What happens next',
  'recover.means.first':
    'This device confirms changes on its own until the other remaining devices have caught up. Your photos and all changes saved so far stay as they are.',
  'recover.means.edits':
    'Changes that exist only on the lost devices are missing. If one of these devices turns up again, it catches up and its changes come back.',
  'recover.means.tips':
    'A lost device that is still running somewhere keeps its old state until it connects to this one.',
  'recover.means.rivals':
    'Do this on one device only. If you do it on two that cannot reach each other, you will have to choose one of them later.',
  'recover.type': 'To continue, type the name of the household: {household}',
  'recover.go': 'Continue without them',
  'recover.going': 'Continuing…',
  'recover.done': 'The household continues without the lost devices.',
  'recover.failed': 'Nothing was changed: {reason}',
  'bucket.key': 'I have saved the recovery key',
  'bucket.key.hint': 'If all your devices are lost, only this key opens the backup.',
  'bucket.key.save': 'Save the recovery key…',
} as const;
