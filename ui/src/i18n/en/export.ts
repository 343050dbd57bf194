/** Texts of exporting photos, in English. */
export const exporting = {
  'ask.export': { one: 'Export {count} photo', other: 'Export {count} photos' },
  'export.lead': 'Copies the originals into a folder of your choice.',
  'export.lead.browser': 'Downloads the originals with your browser. Several photos come as one ZIP file.',
  'export.filing': 'Folders',
  'export.filing.plain': 'All in one folder',
  'export.filing.month': 'By year and month',
  'export.filing.album': 'By album',
  'export.sidecars': 'Include tags and captions',
  'export.sidecars.hint':
    'Saves tags, captions, ratings and places in an XMP file next to each photo, for other programs.',
  'export.adobe': 'Name XMP files for Lightroom',
  'export.adobe.hint': 'The XMP file of Nikon.NEF is called Nikon.xmp. Otherwise it is Nikon.NEF.xmp.',
  'export.embed': 'Write them into the copies too',
  'export.embed.hint':
    'Changes the metadata of exported JPEG, PNG and WebP files. Other files get an XMP file. The photos in your library stay as they are.',
  'export.embed.not': {
    one: '{count} file cannot contain tags and captions. It got an XMP file instead.',
    other: '{count} files cannot contain tags and captions. They got XMP files instead.',
  },
  'export.list': 'Export list…',
  'export.list.title': 'Save a list of the photos',
  'export.list.file': 'photos.csv',
  'export.list.done': 'The list is saved. Excel and other spreadsheets can open it.',
  'export.choose': 'Choose a folder…',
  'export.folder': 'Choose a folder to export to',
  'export.download': 'Download',
  'export.all': 'Export all…',
  'export.all.browser': 'Download all…',
  'export.zip': 'Photos',
  'export.zip.started':
    'The download has started. If any photos are missing, a text file in the ZIP lists them.',
  'export.running': '{processed} of {found} exported',
  'export.progress': 'Export progress',
  'export.background': 'Continue in the background',
  'export.done': { one: '{count} file exported', other: '{count} files exported' },
  'export.present': { one: '{count} was already there.', other: '{count} were already there.' },
  'export.sidecars.left': {
    one: '{count} XMP file from another program was left unchanged.',
    other: '{count} XMP files from other programs were left unchanged.',
  },
  'export.sidecars.damaged': {
    one: '{count} XMP file was already damaged when it was imported. It is next to the new one, with “.damaged” at the end of its name.',
    other:
      '{count} XMP files were already damaged when they were imported. They are next to the new ones, with “.damaged” at the end of their names.',
  },
  'export.cancelled': 'Export stopped. Photos exported so far are kept.',
  'export.failed': 'The export stopped: {reason}',
  'export.missing': { one: '{count} could not be exported:', other: '{count} could not be exported:' },
  'export.warned': 'Please check these copies:',
  'export.originals': 'Ignore edits',
  'export.originals.hint':
    'Exports the originals of edited photos too. Otherwise they are exported as JPEG, as you see them.',
  'export.edited': {
    one: '{count} edited photo was saved as JPEG.',
    other: '{count} edited photos were saved as JPEG.',
  },
  'updated.title': 'Your photos without Kinfolio',
  'updated.add': 'Keep a folder up to date',
  'updated.lead':
    'Kinfolio copies all photos and their details into ordinary folders, and follows your changes. Hidden photos and the trash are left out, so this is no backup.',
  'updated.by.date': 'By date…',
  'updated.by.album': 'By album…',
  'updated.waiting': { one: '{count} file to go', other: '{count} files to go' },
  'updated.done': 'Up to date',
  'updated.stop': 'Stop updating',
} as const;
