/** Texts of the bucket, the recovery key and what the household agrees upon, in English. */
export const bucket = {
  'bucket.title': 'Backup',
  'bucket.none': 'No usable address',
  'bucket.stands.well': 'Up to date',
  'bucket.stands.same-disk': 'On the library’s disk',
  'bucket.stands.behind': 'Backing up',
  'bucket.stands.metered': 'Waits for another network',
  'bucket.stands.looking': 'Checking the connection',
  'bucket.stands.trouble': 'Needs attention',
  'bucket.attention.show': 'Show the backup',
  'bucket.own': 'This device backs up to its own address, not to the household’s.',
  'bucket.check.disk': 'Check that the backup disk is connected and has free space.',
  'bucket.details': 'What went wrong',
  'bucket.waiting': 'Still to back up',
  'bucket.changes': 'Latest changes',
  'bucket.changes.behind': 'not backed up yet',
  'bucket.failed': 'Failed to back up',
  'bucket.tested': 'Last tested',
  'bucket.tested.never': 'Not yet',
  'bucket.test': 'Test the backup now',
  'bucket.testing': 'Testing the backup. This can take a few minutes.',
  'bucket.test.ok': 'The backup works. Everything in it can be restored.',
  'bucket.test.repaired': {
    one: '{count} damaged or missing file was repaired.',
    other: '{count} damaged or missing files were repaired.',
  },
  'bucket.test.lost': {
    one: '{count} original is damaged or missing in the backup. Keep Kinfolio running so that it is backed up again, then repeat the test.',
    other:
      '{count} originals are damaged or missing in the backup. Keep Kinfolio running so that they are backed up again, then repeat the test.',
  },
  'bucket.test.failed': 'The backup could not be tested. {reason}',
  'bucket.shared':
    'Another PC uses this backup separately from this one. Its photos and edits arrive here, but its links, phones and settings don’t. To bring the two together, wait until one has all photos. Then choose “Add a device” there, and join on the other one with an empty library.',
  'cloud.archived': {
    one: 'Your provider has archived {count} original. It cannot be restored from there, so it does not count as backed up. On your provider’s website, turn archiving off and move the file back.',
    other:
      'Your provider has archived {count} originals. They cannot be restored from there, so they do not count as backed up. On your provider’s website, turn archiving off and move the files back.',
  },
  'cloud.keeps_versions':
    'This cloud keeps deleted files as earlier versions. Photos that you delete permanently stay there, and you pay for them. On your provider’s website, you can have earlier versions deleted after some days.',
  'cloud.refuses_deletion':
    'This cloud does not let Kinfolio delete files. Everything is backed up, but photos that you delete permanently stay there. You can allow deleting on your provider’s website.',
  'cloud.keeps_unfinished_uploads':
    'This cloud does not let Kinfolio clear away interrupted uploads, and you pay for their space. You can allow that on your provider’s website.',
  'cloud.token_expires': 'The sign-in details on this device expire on {date}. Enter new ones before then.',
  'bucket.vote.on': 'Confirms changes',
  'bucket.vote.off': 'Doesn’t confirm changes',
  'bucket.vote.lead':
    'If the backup confirms changes too, they become final on one of two devices while the other one is off.',
  'bucket.vote.offer':
    'With two devices, a change is final only once both are on. This cloud can confirm changes in place of the one that is off.',
  'bucket.vote.both': 'Turn on the other device to set this up. You can also do it later, under “Advanced”.',
  'bucket.vote.given': 'The backup now confirms changes.',
  'bucket.vote.give': 'Let it confirm changes',
  'bucket.vote.end': 'Stop confirming changes',
  'bucket.encrypted': 'encrypted',
  'bucket.encrypted.not': 'not encrypted',
  'bucket.dialog': 'Back up the household',
  'bucket.dialog.lead':
    'The backup holds every original and all changes. If you lose all devices, you can restore everything with the backup and the recovery key.',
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
  'bucket.saved.own': 'Saved for the household. This device still backs up to its own address.',
  'bucket.saved': 'Backing up to {bucket}.',
  'bucket.saved.after': 'Originals and changes are copied there in the background.',
  'bucket.saved.here':
    'This device uses the backup from now on. Your other devices follow once they are on at the same time as this one, or if you choose the same backup there.',
  'bucket.again': 'Change the address',
  'location.kind': 'Where the backup is kept',
  'location.kind.file': 'Disk',
  'location.kind.s3': 'S3 cloud',
  'location.kind.az': 'Azure',
  'location.lead.s3':
    'For Amazon, Backblaze, Hetzner and others. Your provider’s website shows these details.',
  'location.lead.az': 'For Microsoft’s Azure Blob Storage. The Azure portal shows these details.',
  'location.name.file': 'Backup folder',
  'location.name.s3': 'Bucket name',
  'location.name.az': 'Container name',
  'location.disks': 'Connected disks',
  'location.system': 'System disk',
  'location.free': '{size} free',
  'location.has.backup': 'holds a backup',
  'location.has.library': 'holds your library',
  'location.looking': 'Looking for disks…',
  'location.again': 'Look for disks again',
  'location.choose': 'Choose…',
  'location.choose.title': 'Choose the backup folder',
  'location.up': 'Up one folder',
  'location.use': 'Use this folder',
  'location.back': 'Show disks',
  'location.same.disk':
    'This folder is on the same disk as your library. If that disk fails, you lose both. Another disk is safer.',
  'location.endpoint': 'Server (endpoint)',
  'location.endpoint.s3': 'Empty for Amazon',
  'location.endpoint.az': 'Usually empty',
  'location.region': 'Region',
  'location.account.s3': 'Access key ID',
  'location.account.az': 'Storage account',
  'location.secret.s3': 'Secret key',
  'location.secret.az': 'Key or SAS token',
  'location.private': 'These sign-in details stay on this device. Keep a copy: you need them to restore.',
  'location.test': 'Test connection',
  'location.testing': 'Testing…',
  'location.works': 'The connection works.',
  'location.folder.bucket_address':
    'This path is incomplete or too long. Choose a disk, or a folder with a shorter path.',
  'location.folder.bucket_missing': 'This folder does not exist. Connect its disk, or choose another folder.',
  'location.folder.bucket_credentials': 'Kinfolio is not allowed to use this folder. Choose another one.',
  'location.cloud.bucket_address': 'This name cannot be used. Enter only the name, such as family-photos.',
  'location.cloud.bucket_missing':
    'Your provider has no storage with this name. Check the name, or create it there first.',
  'location.cloud.bucket_credentials':
    'The cloud rejected these sign-in details. Check them, and that they allow reading and writing.',
  'location.cloud.bucket_unreachable':
    'The backup is not responding. Check that this device is online and that the server is right.',
  'location.cloud.bucket_no_credentials': 'Enter the sign-in details from your provider.',
  'location.cloud.bucket_region': 'The bucket is in another region. Enter the one that your provider shows.',
  'credentials.missing': 'This device needs the sign-in details for the cloud.',
  'credentials.open': 'Enter sign-in details…',
  'credentials.title': 'Sign in to the cloud',
  'credentials.lead': 'Your household backs up to {bucket}. Each device needs the sign-in details once.',
  'credentials.others': 'Enter the sign-in details on your other devices too, under Household → Backup.',
  'disk.refused.empty':
    'The backup folder is empty. Is the backup disk connected? Until it is, nothing is backed up, and no device removes originals that rely on this backup.',
  'disk.refused.foreign':
    'The backup folder holds other files, not your backup. Connect the backup disk. Until then, nothing is backed up.',
  'disk.refused.other_household':
    'The backup folder holds another household’s backup. Connect your own disk or choose another folder. Until then, nothing is backed up.',
  'disk.new':
    'The connected disk does not hold your backup yet. Does it replace the old disk, or do they take turns? Either way, everything is copied to it.',
  'disk.new.replaces': 'It replaces the old disk',
  'disk.new.replaces.one': 'It replaces “{disk}”',
  'disk.new.turns': 'They take turns',
  'disk.remove': 'This disk is gone…',
  'disk.replace.title': 'Continue without “{disk}”?',
  'disk.replace.meaning':
    'The copies on that disk no longer count. If you connect it again, it is a backup again.',
  'disk.replace.sole': {
    one: '{count} original is only on that disk, and will be missing. If the disk still works, connect it first and choose “Keep all originals” for one of your devices.',
    other:
      '{count} originals are only on that disk, and will be missing. If the disk still works, connect it first and choose “Keep all originals” for one of your devices.',
  },
  'disk.replace.go': 'Continue without it',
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
  'settings.title': 'If something breaks',
  'settings.all': 'For all devices',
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
  'settings.after.days': { one: 'After {count} day', other: 'After {count} days' },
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
  'restore.door.lead':
    'For when all devices are lost, or to try the backup on a spare PC. You need the recovery key.',
  'restore.key.how': 'All 72 characters, as printed or saved.',
  'restore.key.file': 'From a file…',
  'restore.use': 'What is this PC for?',
  'restore.use.family': 'It goes on as the family’s PC',
  'restore.use.family.hint': 'It takes the place of the lost devices, and continues the backup.',
  'restore.use.spare': 'It only looks at the backup',
  'restore.use.spare.hint':
    'For a spare PC. You see your photos, but nothing can be changed, and the backup stays as it is.',
  'restore.go': 'Restore everything',
  'restore.going': 'Restoring',
  'restore.opening': 'Opening the backup…',
  'restore.blocks': {
    one: 'Reading the edit history: {count} step',
    other: 'Reading the edit history: {count} steps',
  },
  'restore.stop': 'Stop',
  'restore.stopping': 'Stopping…',
  'restore.wrong.beginning': 'This is not a recovery key. A recovery key starts with kinfolio-key1.',
  'restore.wrong.file': 'This file is too large to be a recovery key. Choose another one.',
  'restore.wrong.bad_key': 'This key has a typing mistake or is incomplete. Check it character by character.',
  'restore.wrong.wrong_key':
    'This is the key of another household. Check that the key and the address belong together.',
  'restore.wrong.no_ledger': 'There is no Kinfolio backup at this address. Check the address.',
  'restore.wrong.restoring_stopped': 'Stopped. Nothing was restored; you can start again at any time.',
  'restore.wrong.disk_full': 'This device’s disk is full. Free some space and start again.',
  'restore.failed': 'Nothing was restored: {reason}',
  'restored.title': '{household} is back',
  'restored.lead':
    'Your tags, albums, captions and edits are all here. The originals are still downloading, starting with the photos you look at.',
  'restored.lead.partly':
    'Not everything could be restored. The rest is here, and its originals are still downloading.',
  'restored.left.out':
    'A part of the backup is damaged or missing, so some photos or changes may be missing too. Keep the backup and any old device that you still have. If you have another backup disk, it may hold them.',
  'restored.unrecorded': {
    one: '{count} photo came back without its name and albums. It is on the page “Hidden”, because it may have been hidden before.',
    other:
      '{count} photos came back without their names and albums. They are on the page “Hidden”, because they may have been hidden before.',
  },
  'restored.paused':
    'Links and phones are off until you have checked what must be hidden. Then turn them on again on the Household page.',
  'restored.waiting': 'Some changes from another PC wait for your decision on the Household page.',
  'restored.as.of':
    'The latest change in this backup is from {date}. Later changes are missing. If you have another backup disk, it may be more recent.',
  'restored.others':
    'More than one PC has used this backup separately. The photos and edits of the others are included too.',
  'restored.without': 'A backup does not hold {things}. If you used them, set them up again.',
  'restored.without.password': 'your password',
  'restored.without.certificate': 'the certificate for phones and browsers',
  'restored.without.webhooks': 'webhooks',
  'restored.without.watched_folders': 'watched folders whose photos are copied',
  'restored.note':
    'Once you change something here, this device becomes the only one in the household and the old devices are removed. If one of the old devices still works, don’t change anything here: join that household instead.',
  'restored.open': 'Open the library',
  'recover.open.copied': 'Continue with this library…',
  'recover.open': 'Are the other devices lost for good?',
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
  'recover.means.stolen':
    'This does not lock out a thief. If a device was stolen, first remove it and tick “It was stolen”.',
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
  'bucket.stands.away': 'Not connected',
} as const;
