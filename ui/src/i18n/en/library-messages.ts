/** Messages of the library with a newer wording. Ledgers store the old one, so it stays the key. */
import type { MessageText } from '../de/library-messages';

export const libraryMessages: Partial<Record<MessageText, string>> = {
  'the query is nested more than {max} deep':
    'the search has more than {max} levels of parentheses; use fewer',
  'the query has more than {max} words and fields':
    'the search has more than {max} words and fields; use fewer',
  '`-` must stand right before what it leaves out': 'write `-` directly before the word that it excludes',
  '`{given}` compares with no number or day; write >12, 3..5, <2019-07 or 2018..2019':
    '`{given}` is neither a number nor a day; write >12, 3..5, <2019-07 or 2018..2019',
  'after `has:` stands gps, caption, conflict, tags, albums or people':
    'after `has:`, write date, gps, caption, conflict, tags, albums or people',
  'after `is:` stands favorite, trashed, pending, video or duplicate':
    'after `is:`, write favorite, trashed, pending, safe, only-copy, lost, video, duplicate, home, away, portrait, landscape, square or panorama',
  '`match:` takes `forms` or `words`': 'after `match:`, write words, forms or trips',
  'the range {given} runs backwards': 'the range {given} ends before it begins; swap the two values',
  'the south is north of the north; write south,west,north,east':
    'the southern latitude is north of the northern one; write south,west,north,east',
  'the household has defined no field `{field}`, nor any other':
    'the household has no field `{field}`; define it in the settings first',
  'permission denied': 'you don’t have permission to read it; change its permissions, then import it again',
  'it is something special, not a file': 'it is not an ordinary file',
  'the link leads back to {path}, a loop': 'the link leads back to {path}',
  'the link leads nowhere': 'the file that the link points to does not exist',
  'its original was being purged: import it again':
    'its original was just being deleted permanently; import it again',
  'neither picture nor film, whatever its name says: it may be damaged, and is kept as a file':
    'despite its name, it is neither a photo nor a video and may be damaged; it is stored as a file',
  'the EXIF data could not be read: its reader gave up': 'the EXIF data could not be read',
  'the XMP data could not be read: its reader gave up': 'the XMP data could not be read',
  'no preview: its decoder gave up on damaged data': 'no preview: the picture data is too damaged',
  'no preview: it claims to have no pixels': 'no preview: according to the file, the picture has no pixels',
  'no preview: it claims {width} × {height} pixels, too many to decode':
    'no preview: according to the file, the picture has {width} × {height} pixels, too many to open',
  'no preview: this type of picture is not known': 'no preview: this type of picture is not supported',
  'no preview: it is a JPEG XL in printing colours (CMYK)':
    'no preview: JPEG XL with printing colours (CMYK) is not supported',
  'no preview: the raw file holds none': 'no preview: the raw file contains none',
  'no preview: videos and AVIF pictures take ffmpeg, which is not installed':
    'no preview: videos and AVIF pictures need ffmpeg; install it on this device',
  'no preview: it could not be drawn ({error})': 'no preview: it could not be created ({error})',
  'this archive holds {count} photos or videos, and is kept as one file. To see them, drop it on the app, or import it with --unpack':
    'this archive holds {count} photos or videos, and is kept as one file. To see them, drop it on the app',
  'its caption stays as it is here; the file says: {told}':
    'its caption was not changed; the file says: {told}',
  'its rating stays as it is here; the file says {told}': 'its rating was not changed; the file says {told}',
  'it stays no favourite here; the file says that it is one':
    'it was not made a favourite, although it is one in the file',
  'its date stays as it is here; the file says {told}': 'its date was not changed; the file says {told}',
  'its place stays as it is here; the file says {told}': 'its place was not changed; the file says {told}',
  'its field `{field}` stays as it is here; the file says {told}':
    'its field `{field}` was not changed; the file says {told}',
  '{path} is not there any more. What was imported is safe, and the rest waits: connect it again, or put it back, and the import goes on by itself':
    '{path} is no longer available. Photos already imported are kept. Connect the drive again, or put the folder back, and the import continues by itself',
  'this device was restored from {backup}, and cannot add photos before it has checked there that no other device continues the household. Connect that backup, and the import goes on by itself. If it is permanently gone, run `kinfolio devices recover`':
    'this device was restored from {backup}. Before it can add photos, it has to check there that no other device has taken its place. Connect that backup, and the import continues by itself. If the backup is permanently gone, run `kinfolio devices recover`',
  'the files hold values of fields that the household has not defined: {fields}. The values are kept, and show once you define these fields':
    'the files contain values for fields that your household does not have yet: {fields}. The values are kept, and appear once you define these fields',
  'the clock of this device says {day}: set it right. Photos without a date of their own may have got a wrong one, and nothing is lost':
    'the clock of this device is set to {day}. Correct it. Photos without a date of their own may have got a wrong one; nothing is lost',
};
