/** Texts about a stolen device, in English. */
export const theft = {
  'remove.tokens': 'Phones and programs that were connected on it have to be connected again.',
  'remove.stolen': 'It was stolen, or is in other hands',
  'remove.stolen.hint':
    'Ends its links, signs out all browsers, and leads you to a new recovery key and password.',
  'restore.wrong.key_replaced': 'This recovery key was replaced. Enter the newer, longer one.',
  'theft.title': '{device} was stolen',
  'theft.removing': 'It is not removed yet. Turn on your other devices; Kinfolio then goes on by itself.',
  'theft.removed': 'It is removed, and all browsers were signed out. The photos on its disk stay there.',
  'theft.revoked.tokens': 'Phones and programs that no longer have access: {names}',
  'theft.revoked.links': 'Its links to these albums no longer work: {names}',
  'theft.revoked.webhooks': 'Its webhooks were removed: {names}',
  'theft.key':
    'Replace the recovery key. Until then, the stolen device’s key also opens new photos in the backup.',
  'theft.key.again':
    'The household has returned to a time before its recovery key was replaced. Replace it again.',
  'theft.key.outdated': 'The recovery key is not replaced yet. First update and start Kinfolio on {names}.',
  'theft.key.go': 'Replace key…',
  'theft.key.title': 'New recovery key',
  'theft.key.kept': 'I have saved or printed the new key',
  'theft.key.kept.hint': 'From now on you need it to restore. It also opens your older backups.',
  'theft.key.use': 'Use new key',
  'theft.key.pending': 'The new key is used as soon as enough of your devices are online.',
  'theft.key.done': 'The recovery key is replaced.',
  'theft.password': 'Choose a new password. The stolen device may give away the current one.',
  'theft.password.go': 'Change password…',
  'theft.cloud':
    'At your cloud provider, create new sign-in details and delete the old ones, with which the stolen device can read and delete the backup. Enter the new ones on each device.',
  'theft.cloud.go': 'Enter sign-in details…',
  'theft.folder': 'If the backup is on a network drive, change the password of that drive.',
  'theft.plain': 'The backup is not encrypted, so anybody who can reach it can read it without a key.',
  'theft.webhook': 'Give the receiver of the webhook {name} its new secret.',
  'theft.webhook.elsewhere': 'The webhook {name} has a new secret. The app on the PC itself shows it.',
  'theft.others': 'Turn on your other devices, so that they learn of this.',
  'theft.certificate':
    'If phones or browsers have the household’s certificate, remove it there and install the new one.',
  'theft.check':
    'Look through devices, phones, tokens, links and the backup for anything that you did not set up.',
  'theft.former': '{device} is removed too. If it was stolen as well, report that.',
  'theft.former.go': 'Report as stolen…',
  'theft.former.title': 'Report {device} as stolen?',
  'theft.former.confirm': 'Report as stolen',
  'device.reported.stolen': 'It is reported as stolen. Turn on your other devices to finish its removal.',
  'device.reported.unused': 'It is being removed. Turn on your other devices to finish that.',
  'theft.close': 'I have done all this',
} as const;
