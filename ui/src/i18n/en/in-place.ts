/** Texts about folders whose photos are left in place, in English. */
export const inPlace = {
  'own.notice.go': 'Say where it is',
  'own.notice.open': 'Open “Household” in Kinfolio to say where the photos are now.',
  'own.title': 'Your own folders',
  'own.lead': 'Kinfolio reads these photos where they are, and never changes them.',
  'own.list.failed': 'Your folders could not be listed: {reason}',
  'own.unnamed': 'Single files',
  'own.device.gone': 'An earlier PC',
  'own.disk': 'Disk {name}',
  'own.share': 'Network folder {name}',
  'own.files': { one: '{count} file', other: '{count} files' },
  'own.state.here': 'Connected',
  'own.state.away': 'Not connected',
  'own.state.missing': 'Missing',
  'own.state.given_up': 'Given up',
  'own.seen': 'last seen {when}',
  'own.followed': 'New photos are added automatically.',
  'own.not.followed': 'New photos are not added automatically.',
  'own.trouble': 'Kinfolio cannot add the new photos in {path}, and keeps trying. The reason is: {reason}',
  'own.watched.gone':
    'The watched folder {path} is not there. If it has moved, open Settings, stop watching it, and watch it at its new place.',
  'own.ask': 'The disk is replaced or lost…',
  'own.question': 'Where is this folder now?',
  'own.why.folder_gone': 'The disk of “{name}” is connected, but the folder is no longer there.',
  'own.why.files_gone': 'Kinfolio cannot find {count} of the files that were in “{name}”.',
  'own.why.files_gone.in':
    'Kinfolio cannot find {count} of the files that were in “{name}”. They were in “{inside}”.',
  'own.why.files_moved':
    'Photos of “{name}” have moved to another folder, from which new photos are not added yet.',
  'own.why.copy_found':
    'The disk with “{name}” is not connected, and another disk has a folder with many of its photos. If that is only a copy, you need not answer.',
  'own.why.unreadable': 'This PC does not allow Kinfolio to read “{name}”.',
  'own.why.two_disks': 'Two connected disks have “{name}”, and Kinfolio cannot tell them apart.',
  'own.why.overdue':
    'The disk of “{name}” was last connected on {date}, so its photos may be only in the backup.',
  'own.why.overdue.unknown':
    'The disk of “{name}” has not been connected for a long time, so its photos may be only in the backup.',
  'own.why.device_gone': '“{name}” was on a PC that is no longer in your household.',
  'own.why.away': 'The disk of “{name}” is not connected.',
  'own.why.elsewhere': '{device} cannot find “{name}”, or many of its files.',
  'own.was': 'It was last at {path}.',
  'own.connect': 'If you still have its disk, connect it now.',
  'own.suggestion': 'It seems to be at {path}.',
  'own.suggestion.other': 'The other folder is {path}.',
  'own.answer.there': 'To answer, open “Household” in the Kinfolio app on {device}.',
  'own.answer.app': 'To choose the folder or get its photos back, open the Kinfolio app on {device}.',
  'own.use': 'Use this folder',
  'own.choose': 'Choose the folder…',
  'own.choose.other': 'Choose another folder…',
  'own.choose.title': 'Choose the folder with these photos',
  'own.keep': 'Leave it as it is',
  'own.get.back': 'Get the photos back…',
  'own.give.up': 'Give it up…',
  'own.looking': 'This can take a while for a large folder.',
  'own.too.few': '{path} has less than half of the missing files, so nothing was changed.',
  'own.too.few.followed': 'If you use it anyway, all other photos in it are added to your library.',
  'own.anyway': 'Use it anyway',
  'own.chosen': '“{name}” is in place again.',
  'own.chosen.partly': {
    one: 'Kinfolio found {found} of {count} file there, and still asks for it.',
    other: 'Kinfolio found {found} of {count} files there, and still asks for the others.',
  },
  'own.failed': 'That did not work: {reason}',
  'own.wrong.folder_unknown': 'Kinfolio no longer asks for this folder. Somebody may have answered already.',
  'own.wrong.not_a_folder':
    'Kinfolio cannot open that folder, or it is a part of the library. Choose another one.',
  'own.wrong.folder_not_empty':
    'That place already has a folder with this name and with files in it. Kinfolio writes only into a new folder, so choose another place.',
  'own.wrong.no_room': 'That disk does not have enough room for the photos. Choose a place on a larger one.',
  'own.wrong.nothing_to_get':
    'There is nothing to get back. The missing photos are hidden or in the trash, or neither the backup nor another PC has them.',
  'own.back.title': 'Get “{name}” back',
  'own.back.how': {
    one: 'Kinfolio writes {count} file from the backup or another PC into a new folder, with the name that it had.',
    other:
      'Kinfolio writes {count} files from the backup or another PC into a new folder, with the names and subfolders that they had.',
  },
  'own.back.size': 'That needs {size}.',
  'own.back.hidden': 'Hidden photos and those in the trash are left out, because anybody can open a folder.',
  'own.back.choose': 'Choose a place…',
  'own.back.choose.other': 'Choose another place…',
  'own.back.choose.title': 'Choose a disk or folder for the photos',
  'own.back.place': 'The new folder is made in {path}.',
  'own.back.go': 'Get them back',
  'own.back.going': 'Checking the room…',
  'own.coming.title': 'Getting “{name}” back',
  'own.coming.progress': {
    one: '{done} of {count} file is in {path}.',
    other: '{done} of {count} files are in {path}.',
  },
  'own.coming.away': 'The disk of the new folder is not connected. Connect it, and Kinfolio goes on.',
  'own.coming.trouble':
    'Some files could not be written yet. Check that the backup is connected and that the disk has room. Kinfolio keeps trying.',
  'own.coming.done.title': '“{name}” is back',
  'own.coming.done': { one: '{count} file is back in {path}.', other: '{count} files are back in {path}.' },
  'own.coming.left.out': {
    one: '{count} file is left out. Its photo is hidden or in the trash and stays in Kinfolio, or there is no copy of it.',
    other:
      '{count} files are left out. Their photos are hidden or in the trash and stay in Kinfolio, or there is no copy of them.',
  },
  'own.coming.lost': 'Show photos without a copy',
  'own.up.title': 'Give up “{name}”?',
  'own.up.title.part': 'Give up the missing files of “{name}”?',
  'own.up.meaning': 'Kinfolio stops asking. The photos stay in Kinfolio, with their albums and tags.',
  'own.up.unfollowed': 'New photos in this folder are no longer added.',
  'own.up.copies':
    'If this PC keeps all originals, it copies them into its library from the backup or another PC. A photo that neither has keeps only its preview.',
  'own.up.size': 'The copies need up to {size}.',
  'own.up.lost': {
    one: 'You have no backup. Unless you find the file again, only a preview is left of {count} photo.',
    other:
      'You have no backup. Unless you find the files again, only previews are left of up to {count} photos.',
  },
  'own.up.deleted': 'I deleted these photos on purpose',
  'own.up.deleted.hint': 'Kinfolio then asks whether they should go to its trash too.',
  'own.up.go': 'Give up',
  'own.spare': {
    one: 'The library also has a copy of {count} of these files.',
    other: 'The library also has copies of {count} of these files.',
  },
  'own.spare.kept': {
    one: '{count} copy was kept, because Kinfolio could not confirm the file in your folder or in the backup.',
    other:
      '{count} copies were kept, because Kinfolio could not confirm the files in your folder or in the backup.',
  },
  'own.free': 'Free {size}…',
  'own.free.title': 'Free {size} on this PC?',
  'own.free.how': {
    one: 'Kinfolio deletes its own copy of {count} file that is also in “{name}”. It first checks that your folder and the backup both have that file intact.',
    other:
      'Kinfolio deletes its own copies of {count} files that are also in “{name}”. It first checks that your folder and the backup both have each file intact.',
  },
  'own.free.safety':
    'Unless another PC has them, these photos are then only in your folder and in the backup, and no longer count as safe. If the folder is changed or deleted, the backup has the only copy.',
  'own.free.go': 'Free the room',
  'own.free.trouble':
    'Kinfolio could not check the files, so it kept their copies. Connect the backup, and try again.',
  'own.freeing': {
    one: 'Kinfolio is checking the files, and has deleted {count} copy so far.',
    other: 'Kinfolio is checking the files, and has deleted {count} copies so far.',
  },
  'own.freed': {
    one: '{count} copy was deleted from the library.',
    other: '{count} copies were deleted from the library.',
  },
  'restored.lead.folders': 'Your tags, albums, captions and edits are all here.',
  'restored.folders': {
    one: 'The old PC read photos from one of your own folders. Next, Kinfolio asks where that folder is now, and does not copy its photos before you answer.',
    other:
      'The old PC read photos from {count} of your own folders. Next, Kinfolio asks where they are now, and does not copy their photos before you answer.',
  },
} as const;
