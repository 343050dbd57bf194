/** Messages of the library in German. The API sends the English text with each of them. */
import type { components } from '../../generated/api';

export type MessageText = components['schemas']['SaidBody']['sentence'];

export const libraryMessages: Record<MessageText, string> = {
  'the query is {length} characters long; at most {max} are allowed':
    'die Suche ist {length} Zeichen lang; erlaubt sind höchstens {max}',
  'a smart album cannot ask for trips or home, because Kinfolio learns from your photos where you live, and that can change: name a place or a time instead':
    'ein intelligentes Album kann nicht nach Reisen oder dem Zuhause fragen, denn Kinfolio lernt aus Ihren Fotos, wo Sie wohnen, und das kann sich ändern. Nennen Sie stattdessen einen Ort oder eine Zeit',
  'everybody with a link to “{albums}” will see one more photo':
    'wer einen Link zu „{albums}“ hat, sieht dann ein weiteres Foto',
  'everybody with a link to “{albums}” will see {count} more photos':
    'wer einen Link zu „{albums}“ hat, sieht dann {count} weitere Fotos',
  'its details stay as they are here, because a link would show the photo with the new ones: set them in Kinfolio if you want that':
    'seine Angaben bleiben hier unverändert, weil ein Link das Foto mit den neuen zeigen würde: Setzen Sie sie in Kinfolio, wenn Sie das möchten',
  'a part of its change is held, because a link would show more: apply or discard it under Held changes':
    'ein Teil seiner Änderung wartet, weil ein Link sonst mehr zeigen würde: Übernehmen oder verwerfen Sie ihn unter „Wartende Änderungen“',
  'it was deleted before, and came back hidden because a link would show it: show it again on the page Hidden if visitors may see it':
    'es war gelöscht und ist jetzt verborgen, weil ein Link es zeigen würde: Zeigen Sie es auf der Seite „Verborgen“ wieder an, wenn Besucher es sehen dürfen',
  'it is damaged, and Kinfolio has imported the good file from this place before: the page Household or `kinfolio damaged` gets that back':
    'sie ist beschädigt, und Kinfolio hat von dieser Stelle früher die gute Datei importiert: Auf der Seite „Haushalt“ holen Sie diese zurück',
  'the query is nested more than {max} deep':
    'die Suche hat mehr als {max} Ebenen von Klammern; verwenden Sie weniger',
  'the query has more than {max} words and fields':
    'die Suche hat mehr als {max} Wörter und Felder; verwenden Sie weniger',
  'this `)` closes nothing; remove it or put a `(` before':
    'zu dieser `)` fehlt die öffnende Klammer; entfernen Sie sie, oder setzen Sie eine `(` davor',
  'this `(` is not closed; add a `)`': 'zu dieser `(` fehlt die schließende Klammer; ergänzen Sie eine `)`',
  'there is nothing between `(` and `)`': 'zwischen `(` und `)` steht nichts',
  '`OR` needs something on its right': 'rechts von `OR` fehlt etwas',
  '`OR` needs something on its left': 'links von `OR` fehlt etwas',
  '`-` must stand right before what it leaves out': '`-` muss direkt vor dem stehen, was es ausschließt',
  'this quotation mark is not closed; add a `"`':
    'das schließende Anführungszeichen fehlt; ergänzen Sie ein `"`',
  'put a value with parentheses in quotes, as in {field}:"a (b)"':
    'setzen Sie einen Wert mit Klammern in Anführungszeichen, wie in {field}:"a (b)"',
  'put the whole value in quotes, as in {field}:"a b"':
    'setzen Sie den ganzen Wert in Anführungszeichen, wie in {field}:"a b"',
  '`{given}` holds no letter or digit to search for':
    '`{given}` enthält weder Buchstaben noch Ziffern, nach denen gesucht werden kann',
  '`like:` needs the id of a photo':
    '`like:` braucht die ID eines Fotos; öffnen Sie eines, und wählen Sie „Mehr davon“',
  'the name of a field is missing before this `:`': 'vor diesem `:` fehlt der Name eines Feldes',
  'there is no field `{given}`; the fields are {fields} (put words with a colon in quotes)':
    'es gibt kein Feld `{given}`; die Felder sind {fields} (Wörter mit Doppelpunkt in Anführungszeichen setzen)',
  'a value is missing after `{field}:`': 'nach `{field}:` fehlt ein Wert',
  '`match:` takes `forms` or `words`': 'nach `match:` steht `words`, `forms` oder `trips`',
  'the tag has an empty part beside a `/`': 'neben einem `/` im Tag fehlt ein Name',
  "the field's name is missing between `field.` and `:`":
    'zwischen `field.` und `:` fehlt der Name des Feldes',
  '`{given}` compares with no number or day; write >12, 3..5, <2019-07 or 2018..2019':
    '`{given}` ist weder Zahl noch Tag; schreiben Sie >12, 3..5, <2019-07 oder 2018..2019',
  'after `has:` stands gps, caption, conflict, tags, albums or people':
    'nach `has:` ist möglich: date, gps, caption, conflict, tags, albums oder people',
  'after `is:` stands favorite, trashed, pending, video or duplicate':
    'nach `is:` ist möglich: favorite, trashed, hidden, archived, pending, safe, only-copy, lost, video, duplicate, home, away, portrait, landscape, square oder panorama',
  '`{given}` is not between 0 and {max}': '`{given}` liegt nicht zwischen 0 und {max}',
  '`{given}` is not a whole number; write 400, >400, <=400 or 100..400':
    '`{given}` ist keine ganze Zahl; schreiben Sie 400, >400, <=400 oder 100..400',
  '`{given}` is not an amount; write 12{unit}, >12{unit} or 5..12{unit}':
    '`{given}` ist keine Größenangabe; schreiben Sie 12{unit}, >12{unit} oder 5..12{unit}',
  '`{given}` is not a day of the year; write 12-24, 06..08 or easter':
    '`{given}` ist kein Tag im Jahr; schreiben Sie 12-24, 06..08 oder easter',
  'the range {given} runs backwards':
    'im Bereich {given} liegt das Ende vor dem Anfang; tauschen Sie die beiden Werte',
  'write it as near:48.85,2.35,10km (latitude, longitude, distance)':
    'schreiben Sie near:48.85,2.35,10km (Breite, Länge, Entfernung)',
  'write it as in:48,2,49,3 (south, west, north, east)':
    'schreiben Sie in:48,2,49,3 (Süden, Westen, Norden, Osten)',
  'the south is north of the north; write south,west,north,east':
    'der südliche Wert liegt nördlich des nördlichen; schreiben Sie Süden,Westen,Norden,Osten',
  '`{given}` is not a latitude from -90 to 90': '`{given}` ist kein Breitengrad von -90 bis 90',
  '`{given}` is not a longitude from -180 to 180': '`{given}` ist kein Längengrad von -180 bis 180',
  '`{given}` is not a unit; write km, m or mi': '`{given}` ist keine Einheit; schreiben Sie km, m oder mi',
  '`{given}` is not a distance; write 10km or 500m':
    '`{given}` ist keine Entfernung; schreiben Sie 10km oder 500m',
  '`{given}` is not a date; write 2019, 2019-07, 2019-07-14 or 2019-07..2019-08':
    '`{given}` ist kein Datum; schreiben Sie 2019, 2019-07, 2019-07-14 oder 2019-07..2019-08',
  'the household has no field `{field}`; it has {fields}':
    'der Haushalt hat kein Feld `{field}`; er hat {fields}',
  'the household has defined no field `{field}`, nor any other':
    'der Haushalt hat kein Feld `{field}`; legen Sie es zuerst in den Einstellungen an',
  '`{field}` holds numbers: write 5, >5 or 3..8': 'in `{field}` stehen Zahlen: schreiben Sie 5, >5 oder 3..8',
  '`{field}` holds days: write 2019-07-14, 2019-07, <2019 or 2018..2019':
    'in `{field}` stehen Tage: schreiben Sie 2019-07-14, 2019-07, <2019 oder 2018..2019',
  'it is empty (0 bytes)': 'sie ist leer (0 Byte)',
  'it changed while it was being read; import it again when it is no longer written to':
    'sie wurde beim Lesen geändert; importieren Sie sie noch einmal, wenn kein Programm mehr hineinschreibt',
  'permission denied':
    'Ihnen fehlt die Berechtigung, sie zu lesen; ändern Sie ihre Zugriffsrechte, und importieren Sie sie noch einmal',
  'it does not exist': 'es gibt sie nicht',
  'it cannot be read: {error}': 'sie lässt sich nicht lesen: {error}',
  'it is a named pipe, not a file': 'das ist eine benannte Pipe, keine Datei',
  'it is a socket, not a file': 'das ist ein Socket, keine Datei',
  'it is a device, not a file': 'das ist ein Gerät, keine Datei',
  'it is something special, not a file': 'das ist keine gewöhnliche Datei',
  'the link leads back to {path}, a loop': 'der Link führt im Kreis zurück zu {path}',
  'it is only a small preview that another program has made: import the photo itself. If the preview is all that is left, copy it to another folder and import the copy':
    'es ist nur eine kleine Vorschau, die ein anderes Programm erstellt hat: Importieren Sie das Foto selbst. Wenn nur noch die Vorschau übrig ist, kopieren Sie sie in einen anderen Ordner, und importieren Sie die Kopie',
  'Photos handed over only a small preview, and the original is not in its library: it may be only in iCloud, or on another disk. In Photos, choose File, Export, Export Unmodified Original, and import that folder':
    '„Fotos“ hat nur eine kleine Vorschau übergeben, und das Original fehlt in der Mediathek: Es liegt vielleicht nur in iCloud oder auf einer anderen Festplatte. Wählen Sie in „Fotos“ Ablage, Exportieren, Unbearbeitetes Original exportieren, und importieren Sie diesen Ordner',
  'Photos handed over only a small preview, and macOS does not let Kinfolio read the original. In Photos, choose File, Export, Export Unmodified Original, and import that folder':
    '„Fotos“ hat nur eine kleine Vorschau übergeben, und macOS lässt Kinfolio das Original nicht lesen. Wählen Sie in „Fotos“ Ablage, Exportieren, Unbearbeitetes Original exportieren, und importieren Sie diesen Ordner',
  'another program keeps its small previews in {name}':
    'ein anderes Programm speichert in {name} seine kleinen Vorschauen',
  'a system or another program keeps {name} for itself. If you want it, import it by itself':
    'ein System oder ein anderes Programm legt {name} für sich an. Wenn Sie sie möchten, importieren Sie sie einzeln',
  'it only accompanies a photo or video, and is not kept as a file':
    'sie begleitet nur ein Foto oder Video und wird nicht als Datei aufbewahrt',
  'it is in the trash of the program that it comes from':
    'sie liegt im Papierkorb des Programms, aus dem sie stammt',
  'its photo was deleted for good. Import the file by hand to bring it back':
    'ihr Foto wurde endgültig gelöscht. Importieren Sie die Datei von Hand, um es zurückzuholen',
  'Kinfolio keeps its own copies here: do not delete it':
    'hier bewahrt Kinfolio seine eigenen Kopien auf: bitte nicht löschen',
  'it belongs to an encrypted backup of Kinfolio, which cannot be imported. To get its photos, restore the backup with its recovery key':
    'sie gehört zu einem verschlüsselten Backup von Kinfolio, das sich nicht importieren lässt. Stellen Sie es mit seinem Wiederherstellungsschlüssel wieder her, um seine Fotos zu bekommen',
  'this folder holds snapshots of the disk, and was not opened':
    'dieser Ordner enthält Schnappschüsse des Laufwerks und wurde nicht geöffnet',
  'it belongs to a library of Kinfolio, of which only the originals are imported':
    'das gehört zu einer Bibliothek von Kinfolio, von der nur die Originale importiert werden',
  'another path leads to the same folder, which is read only once':
    'ein anderer Pfad führt zum selben Ordner, der nur einmal gelesen wird',
  'the download of this archive is not finished: wait for it, or download it again':
    'der Download dieses Archivs ist nicht abgeschlossen: warten Sie darauf, oder laden Sie es erneut herunter',
  'this archive holds {count} photos or videos, and is kept as one file. To see them, drop it on the app, or import it with --unpack':
    'dieses Archiv enthält {count} Fotos oder Videos und wird als eine Datei aufbewahrt. Um sie zu sehen, ziehen Sie es auf die App',
  'this archive is inside another archive, and is kept as one file. To see its photos, unpack the outer one and import the folder':
    'dieses Archiv liegt in einem anderen Archiv und wird als eine Datei aufbewahrt. Um seine Fotos zu sehen, entpacken Sie das äußere und importieren Sie den Ordner',
  'this archive has a password, so its photos cannot be shown: unpack it with another program, and import the folder':
    'dieses Archiv hat ein Passwort, deshalb lassen sich seine Fotos nicht zeigen: Entpacken Sie es mit einem anderen Programm und importieren Sie den Ordner',
  'this archive is compressed in a way that Kinfolio cannot read: unpack it with another program, and import the folder':
    'dieses Archiv ist so komprimiert, dass Kinfolio es nicht lesen kann: Entpacken Sie es mit einem anderen Programm und importieren Sie den Ordner',
  'this archive holds the library of another program, and is kept as one file. Unpack it and import the folder, so that its albums come along and its trash does not':
    'dieses Archiv enthält die Mediathek eines anderen Programms und wird als eine Datei aufbewahrt. Entpacken Sie es und importieren Sie den Ordner, damit die Alben mitkommen und der Papierkorb nicht',
  'its name may be wrong, because the archive does not say which character set (code page) its names have. The file itself is complete':
    'der Name kann falsch sein, weil das Archiv nicht angibt, welchen Zeichensatz seine Namen haben. Die Datei selbst ist vollständig',
  'this database cannot be read, so albums, tags and people from it are missing. It may be from a version of its program that Kinfolio does not know: update Kinfolio, or export the photos from there with sidecars':
    'diese Datenbank ist nicht lesbar, deshalb fehlen ihre Alben, Tags und Personen. Vielleicht stammt sie aus einer Programmversion, die Kinfolio nicht kennt: Aktualisieren Sie Kinfolio, oder exportieren Sie die Fotos dort mit Begleitdateien',
  'this archive is kept as one file. To see its photos, unpack it and import the folder':
    'dieses Archiv wird als eine Datei aufbewahrt. Um seine Fotos zu sehen, entpacken Sie es und importieren Sie den Ordner',
  'not all details in this file of an export could be used ({error}): download the export again, and import it unchanged':
    'nicht alle Angaben in dieser Datei eines Exports ließen sich verwenden ({error}): laden Sie den Export erneut herunter und importieren Sie ihn unverändert',
  'this file of an export has too many details for the memory, so some albums, captions, favourites and dates are missing. If the export has several parts, import fewer at a time':
    'diese Datei eines Exports hat zu viele Angaben für den Arbeitsspeicher, deshalb fehlen einige Alben, Beschreibungen, Favoriten und Aufnahmedaten. Wenn der Export mehrere Teile hat, importieren Sie weniger auf einmal',
  'it was hidden, because the file that says whether it is hidden is too large or cannot be read. Open the page Hidden, and decide whether others may see it':
    'die Datei wurde verborgen, weil die Datei, in der steht, ob sie verborgen ist, zu groß ist oder sich nicht lesen lässt. Öffnen Sie die Seite „Verborgen“ und entscheiden Sie, ob andere sie sehen dürfen',
  "it was hidden, because iCloud's lists leave open whether it is one of the hidden photos. Open the page Hidden, and decide whether others may see it":
    'die Datei wurde verborgen, weil die Listen von iCloud offenlassen, ob sie zu den verborgenen Fotos gehört. Öffnen Sie die Seite „Verborgen“ und entscheiden Sie, ob andere sie sehen dürfen',
  'it was hidden, because a browser cannot tell which photos of Apple Photos are hidden. Open the page Hidden, and decide whether others may see it. To get albums and names, import the library in the app on a PC':
    'die Datei wurde verborgen, weil ein Browser nicht erkennen kann, welche Fotos in Apple Fotos verborgen sind. Öffnen Sie die Seite „Verborgen“ und entscheiden Sie, ob andere sie sehen dürfen. Alben und Namen bekommen Sie, wenn Sie die Mediathek in der App an einem PC importieren',
  'the columns of this list are not those that Apple writes, such as imgName and hidden. Download the export again, and import it unchanged':
    'diese Liste hat nicht die Spalten, die Apple schreibt, etwa imgName und hidden. Laden Sie den Export noch einmal herunter und importieren Sie ihn unverändert',
  'rows of this list have no file among those imported ({count}): {names}. If the export has further parts, import all together':
    'zu Zeilen dieser Liste gibt es keine importierte Datei ({count}): {names}. Hat der Export weitere Teile, importieren Sie alle zusammen',
  'names in this list fit several photos ({count}): {names}. Look whether the album has the right ones':
    'Namen in dieser Liste passen zu mehreren Fotos ({count}): {names}. Sehen Sie nach, ob das Album die richtigen enthält',
  'this list of iCloud says which photos are hidden, but it came without them, so they may be shown: import its whole folder':
    'diese Liste von iCloud sagt, welche Fotos verborgen sind, kam aber ohne sie; vielleicht werden sie deshalb gezeigt. Importieren Sie ihren ganzen Ordner',
  "iCloud's lists do not have its name, so it has no date or favourite from there":
    'ihr Name steht nicht in den Listen von iCloud, deshalb hat sie von dort weder ein Datum noch eine Markierung als Favorit',
  'it may be one that was deleted in iCloud, because several photos have its name. Look whether you want it':
    'die Datei wurde in iCloud vielleicht gelöscht, denn mehrere Fotos haben ihren Namen. Sehen Sie nach, ob Sie sie behalten möchten',
  'this track has more than {max} MB, so it is kept but gives no photo a place: split it into shorter ones, and import these':
    'dieser Track hat mehr als {max} MB; er wird aufbewahrt, gibt aber keinem Foto einen Ort. Teilen Sie ihn in kürzere auf und importieren Sie diese',
  'the track {name} covers {first} to {last} (UTC). Tidy up proposes places for the photos of that time':
    'der Track {name} reicht von {first} bis {last} (UTC). Beim Aufräumen werden Orte für die Fotos dieser Zeit vorgeschlagen',
  'this track covers {first} to {last}, but does not name its time zone. It counts as UTC unless local time fits your photos better: check the places that Tidy up proposes':
    'dieser Track reicht von {first} bis {last}, nennt aber keine Zeitzone. Er gilt als UTC, außer die Ortszeit passt besser zu Ihren Fotos. Prüfen Sie die Orte, die beim Aufräumen vorgeschlagen werden',
  'this track has no points with times, so it is kept but gives no photo a place: export the recorded activity, not the planned route':
    'dieser Track hat keine Punkte mit Uhrzeit; er wird aufbewahrt, gibt aber keinem Foto einen Ort. Exportieren Sie die aufgezeichnete Tour, nicht die geplante Route',
  'this archive has more than {max} levels of folders, so nothing in it was imported. If you trust it, unpack it and import the folder':
    'dieses Archiv hat mehr als {max} Ebenen von Ordnern, deshalb wurde nichts daraus importiert. Wenn Sie ihm vertrauen, entpacken Sie es und importieren Sie den Ordner',
  'the file {name} of this PC was lost or damaged, so no password works here and hidden photos stay locked. Turn on another PC of the household, or set or remove the password in the settings':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt. Deshalb gilt hier kein Passwort, und verborgene Fotos bleiben gesperrt. Schalten Sie einen anderen PC des Haushalts ein, oder legen Sie das Passwort in den Einstellungen neu fest oder entfernen Sie es',
  'the file {name} of this PC was lost or damaged, so all browsers were signed out. Sign in again':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt. Deshalb wurden alle Browser abgemeldet. Melden Sie sich neu an',
  'the file {name} of this PC was lost or damaged, so it may not find photos that were left in place. Import their folders again':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt. Vielleicht findet er deshalb Fotos nicht, die an ihrem Platz geblieben sind. Importieren Sie deren Ordner noch einmal',
  'the file {name} of this PC was lost or damaged, so it has a new token, and all browsers were signed out. Give the new token to the programs that used the old one':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt. Deshalb hat er ein neues Token, und alle Browser wurden abgemeldet. Geben Sie das neue Token den Programmen, die das alte benutzt haben',
  'the file {name} of this PC is empty, so its limits and addresses are the usual ones. If you had changed them, enter them again':
    'die Datei {name} dieses PCs ist leer, deshalb gelten die üblichen Grenzen und Adressen. Falls Sie sie geändert hatten, tragen Sie sie neu ein',
  'the file {name} of this PC was lost or damaged, and was put back from its copy. If that happens again, have the disk checked':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt und wurde aus ihrer Kopie wiederhergestellt. Wenn das noch einmal geschieht, lassen Sie die Festplatte prüfen',
  'the file {name} of this PC was lost or damaged, and so was its copy. Look whether your devices, watched and updated folders and backup are as you left them':
    'die Datei {name} dieses PCs ging verloren oder war beschädigt, ihre Kopie ebenso. Sehen Sie nach, ob Ihre Geräte, die beobachteten und aktuell gehaltenen Ordner und das Backup noch so eingestellt sind wie zuvor',
  "Picasa's file in this folder has too many details for the memory, so its albums, people and captions are missing":
    'die Datei von Picasa in diesem Ordner hat zu viele Angaben für den Arbeitsspeicher, deshalb fehlen ihre Alben, Personen und Beschreibungen',
  'the photo that it describes has not arrived. If the Takeout has another part, import that too':
    'das Foto, das sie beschreibt, ist nicht angekommen. Wenn das Takeout einen weiteren Teil hat, importieren Sie auch diesen',
  'it is only in OneDrive or iCloud, and was not downloaded':
    'sie liegt nur in OneDrive oder iCloud und wurde nicht heruntergeladen',
  'another program has it open: close that program, then try again':
    'ein anderes Programm hat sie geöffnet: schließen Sie es, und versuchen Sie es erneut',
  'only ffmpeg could read it, so it may be damaged: look at the photo':
    'nur ffmpeg konnte sie lesen, sie ist also vielleicht beschädigt: sehen Sie sich das Foto an',
  'it only stands for a file in iCloud: download that file, then try again':
    'sie steht nur für eine Datei in iCloud: laden Sie diese herunter, und versuchen Sie es erneut',
  'it only stands for a file on the server of a sync program, such as Nextcloud: download that file, then try again':
    'sie steht nur für eine Datei auf dem Server eines Sync-Programms wie Nextcloud: laden Sie diese herunter, und versuchen Sie es erneut',
  'its end is missing. It is imported when it is complete, or after a day as it is':
    'ihr Ende fehlt. Sie wird importiert, sobald sie vollständig ist, oder nach einem Tag so, wie sie ist',
  'it is neither a photo nor a video, whatever its name says: it may be damaged. If you want it, import it by hand':
    'sie ist trotz ihres Namens weder Foto noch Video: vielleicht ist sie beschädigt. Wenn Sie sie behalten wollen, importieren Sie sie von Hand',
  'the database lists it, but it is outside of what you chose: import its folder too':
    'die Datenbank führt sie auf, aber sie liegt außerhalb Ihrer Auswahl: importieren Sie auch ihren Ordner',
  'the database lists it, but it is not there: connect its disk, and import its folder':
    'die Datenbank führt sie auf, aber sie ist nicht da: schließen Sie ihr Laufwerk an, und importieren Sie ihren Ordner',
  'it is only in a shared album: add it to the library in Photos, then import again':
    'sie ist nur in einem geteilten Album: fügen Sie sie in Fotos zur Mediathek hinzu, und importieren Sie erneut',
  'its name is that of a hidden or unfinished file':
    'ihr Name ist der einer versteckten oder unfertigen Datei',
  'it is neither a photo nor a video. If you want it, import it by hand':
    'sie ist weder Foto noch Video. Wenn Sie sie möchten, importieren Sie sie von Hand',
  'it has a second copy': 'sie hat eine zweite Kopie',
  'the household has only one copy: connect the backup or start another PC':
    'der Haushalt hat nur eine Kopie: schließen Sie die Sicherung an, oder starten Sie einen weiteren PC',
  'it was left in its folder, and the household has no copy: set up a backup, or import it as a copy':
    'sie wurde in ihrem Ordner gelassen, und der Haushalt hat keine Kopie: richten Sie ein Backup ein, oder importieren Sie sie als Kopie',
  'it was left in its folder, and the household has only one copy besides: import it as a copy before you delete it':
    'sie wurde in ihrem Ordner gelassen, und der Haushalt hat sonst nur eine Kopie: importieren Sie sie als Kopie, bevor Sie sie löschen',
  'its copy in the library is missing or damaged: import it again':
    'ihre Kopie in der Bibliothek fehlt oder ist beschädigt: importieren Sie sie erneut',
  'it is not in the library: import it': 'sie ist nicht in der Bibliothek: importieren Sie sie',
  'this folder has no files: connect its disk, or check without it':
    'dieser Ordner enthält keine Dateien: schließen Sie seinen Datenträger an, oder prüfen Sie ohne ihn',
  'this is a library of Apple Photos: import it by hand, so that its albums come along and its trash does not':
    'dies ist eine Mediathek von Apple Fotos: importieren Sie sie von Hand, damit ihre Alben mitkommen und ihr Papierkorb nicht',
  'its photo is in the trash': 'ihr Foto liegt im Papierkorb',
  'it was tidied up as a copy, and the better photo is safe':
    'sie wurde als Kopie aufgeräumt, und das bessere Foto ist sicher',
  'it belongs to another account: import it with the key of that account':
    'sie gehört zu einem anderen Konto: importieren Sie sie mit dessen Schlüssel',
  'some details are missing, because the key lacks the permission {permission}: add it, and import again':
    'einige Angaben fehlen, weil dem Schlüssel die Berechtigung {permission} fehlt: ergänzen Sie sie, und importieren Sie erneut',
  'the server did not say how many photos it has: compare the numbers yourself, or give the key the permission asset.statistics':
    'der Server hat nicht gesagt, wie viele Fotos er hat: vergleichen Sie die Zahlen selbst, oder geben Sie dem Schlüssel die Berechtigung asset.statistics',
  'photos in the trash and in the locked folder of Immich are not copied':
    'Fotos im Papierkorb und im gesperrten Ordner von Immich werden nicht kopiert',
  'not all of this archive was read, because names repeat in it or other data comes before it: unpack it with another program':
    'dieses Archiv wurde nicht ganz gelesen, weil sich Namen darin wiederholen oder andere Daten davor stehen: entpacken Sie es mit einem anderen Programm',
  'files were added to this folder or taken out while it was being read: try again':
    'in diesem Ordner kamen Dateien hinzu oder fielen weg, während er gelesen wurde: versuchen Sie es erneut',
  'the link leads nowhere': 'das Ziel des Links gibt es nicht',
  'it has no preview yet, because its file could not be read again: connect its disk, or import it again':
    'es gibt noch keine Vorschau, weil die Datei nicht mehr zu lesen war; schließen Sie das Laufwerk an oder importieren Sie sie noch einmal',
  'its original was being purged: import it again':
    'das Original wurde gerade endgültig gelöscht; importieren Sie die Datei noch einmal',
  'neither picture nor film, whatever its name says: it may be damaged, and is kept as a file':
    'sie ist trotz ihres Namens weder Foto noch Video und vielleicht beschädigt; sie wird als Datei gespeichert',
  'the stored copy cannot be read: {error}': 'die gespeicherte Kopie lässt sich nicht lesen: {error}',
  'the EXIF data is damaged ({error}); what could be read was kept':
    'die EXIF-Daten sind beschädigt ({error}); der lesbare Teil wurde übernommen',
  'the EXIF data could not be read: its reader gave up': 'die EXIF-Daten ließen sich nicht lesen',
  'the XMP data is damaged ({error})': 'die XMP-Daten sind beschädigt ({error})',
  'the XMP data could not be read: its reader gave up': 'die XMP-Daten ließen sich nicht lesen',
  'the sidecar {name} was not used: {error}': 'die Begleitdatei {name} wurde nicht verwendet: {error}',
  'the sidecar {name} was read, but is too large to be kept as a whole ({size} KB packed, the limit is {limit} KB): keep the file if you need its other data':
    'die Begleitdatei {name} wurde gelesen, ist aber zu groß, um ganz aufbewahrt zu werden (gepackt {size} KB, erlaubt sind {limit} KB): behalten Sie sie, wenn Sie ihre übrigen Daten brauchen',
  'the position in {name} was not used, because its coordinates are not numbers: set the position on the map':
    'die Position in {name} wurde nicht verwendet, weil ihre Koordinaten keine Zahlen sind: Legen Sie die Position auf der Karte fest',
  'the Takeout file {name} was not used: {error}': 'die Takeout-Datei {name} wurde nicht verwendet: {error}',
  'the JPEG data is damaged ({error}); the preview shows what could be read':
    'die JPEG-Daten sind beschädigt ({error}); die Vorschau zeigt den lesbaren Teil',
  'no preview: the JPEG data is damaged ({error})':
    'keine Vorschau: die JPEG-Daten sind beschädigt ({error})',
  'no preview: the picture data is damaged or of an unknown kind ({error})':
    'keine Vorschau: die Bilddaten sind beschädigt oder haben ein unbekanntes Format ({error})',
  'no preview: its decoder gave up on damaged data': 'keine Vorschau: die Bilddaten sind zu stark beschädigt',
  'no preview: it claims to have no pixels': 'keine Vorschau: das Bild hat angeblich keine Pixel',
  'no preview: it claims {width} × {height} pixels, too many to decode':
    'keine Vorschau: das Bild hat angeblich {width} × {height} Pixel, zu viele zum Öffnen',
  'no preview: the file is too large to decode ({size} MB)':
    'keine Vorschau: die Datei ist zu groß zum Öffnen ({size} MB)',
  'no preview: this type of picture is not known': 'keine Vorschau: dieses Bildformat wird nicht unterstützt',
  'no preview: the HEIC file does not say how large it is':
    'keine Vorschau: in der HEIC-Datei fehlt die Bildgröße',
  'no preview: it is a JPEG XL in printing colours (CMYK)':
    'keine Vorschau: JPEG XL mit Druckfarben (CMYK) wird nicht unterstützt',
  'no preview: the raw file holds none': 'keine Vorschau: die RAW-Datei enthält keine',
  'the end of the file is missing: copy the file from the camera or phone again':
    'das Ende der Datei fehlt; kopieren Sie die Datei erneut von Kamera oder Handy',
  'the end of the file is missing, so its motion does not play: copy the file from the phone again':
    'das Ende der Datei fehlt, daher wird die Bewegung nicht abgespielt; kopieren Sie die Datei erneut vom Handy',
  'no preview: the raw file holds none, and its end seems to be missing. Copy it from the camera again':
    'keine Vorschau: die RAW-Datei enthält keine, und ihr Ende scheint zu fehlen. Kopieren Sie sie erneut von der Kamera',
  'no preview: videos and AVIF pictures take ffmpeg, which is not installed':
    'keine Vorschau: für Videos und AVIF-Bilder wird ffmpeg benötigt; installieren Sie es auf diesem Gerät',
  'no preview: ffmpeg could not be started ({error})':
    'keine Vorschau: ffmpeg ließ sich nicht starten ({error})',
  'no preview: ffmpeg took longer than {seconds} s': 'keine Vorschau: ffmpeg brauchte länger als {seconds} s',
  'no preview: ffmpeg found no picture in it': 'keine Vorschau: ffmpeg hat darin kein Bild gefunden',
  'no preview: ffmpeg found no picture in it. The file may be incomplete or damaged: copy it from the camera or phone again':
    'keine Vorschau: ffmpeg hat darin kein Bild gefunden. Die Datei ist vielleicht unvollständig oder beschädigt: Kopieren Sie sie noch einmal von der Kamera oder vom Telefon',
  'no preview: ffmpeg reads only a tile of this AVIF':
    'keine Vorschau: ffmpeg liest nur einen Teil dieses AVIF',
  'no preview: it could not be drawn ({error})': 'keine Vorschau: sie konnte nicht erstellt werden ({error})',
  'its title was not changed; the file says: {told}':
    'der Titel wurde nicht geändert; in der Datei steht: {told}',
  'its caption stays as it is here; the file says: {told}':
    'die Beschreibung bleibt unverändert; in der Datei steht: {told}',
  'its rating stays as it is here; the file says {told}':
    'die Bewertung bleibt unverändert; in der Datei steht {told}',
  'it stays no favourite here; the file says that it is one':
    'das Foto bleibt kein Favorit; in der Datei ist es einer',
  'its date stays as it is here; the file says {told}':
    'das Datum bleibt unverändert; in der Datei steht {told}',
  'its place stays as it is here; the file says {told}':
    'der Ort bleibt unverändert; in der Datei steht {told}',
  'its field `{field}` stays as it is here; the file says {told}':
    'das Feld `{field}` bleibt unverändert; in der Datei steht {told}',
  '{path} is not there any more. What was imported is safe, and the rest waits: connect it again, or put it back, and the import goes on by itself':
    '{path} ist nicht mehr verfügbar. Bereits importierte Fotos bleiben erhalten. Schließen Sie das Laufwerk wieder an, oder legen Sie den Ordner zurück, dann geht der Import von selbst weiter',
  'this device was restored from {backup}, and cannot add photos before it has checked there that no other device continues the household. Connect that backup, and the import goes on by itself. If it is permanently gone, run `kinfolio devices recover`':
    'dieses Gerät wurde aus {backup} wiederhergestellt. Bevor es Fotos hinzufügen kann, muss es dort prüfen, ob ein anderes Gerät seinen Platz eingenommen hat. Schließen Sie dieses Backup an, dann geht der Import von selbst weiter. Gibt es das Backup nicht mehr, führen Sie `kinfolio devices recover` aus',
  'the files hold values of fields that the household has not defined: {fields}. The values are kept, and show once you define these fields':
    'die Dateien enthalten Werte für Felder, die es in Ihrem Haushalt noch nicht gibt: {fields}. Die Werte bleiben erhalten und erscheinen, sobald Sie diese Felder anlegen',
  'the clock of this device says {day}: set it right. Photos without a date of their own may have got a wrong one, and nothing is lost':
    'die Uhr dieses Geräts steht auf {day}. Stellen Sie sie richtig. Fotos ohne eigenes Datum haben vielleicht ein falsches bekommen; es ist nichts verloren',
  'the end of this archive is missing, so not all of its photos were imported: download it again':
    'das Ende dieses Archivs fehlt, deshalb wurden nicht alle seine Fotos importiert; laden Sie es noch einmal herunter',
  'this archive unpacks to more than {max} times its size, so nothing in it was imported. If you trust it, unpack it and import the folder':
    'dieses Archiv ist entpackt mehr als {max}-mal so groß, deshalb wurde nichts daraus importiert. Wenn Sie ihm vertrauen, entpacken Sie es und importieren Sie den Ordner',
  'this archive has more than {max} files, so nothing in it was imported. If you trust it, unpack it and import the folder':
    'dieses Archiv enthält mehr als {max} Dateien, deshalb wurde nichts daraus importiert. Wenn Sie ihm vertrauen, entpacken Sie es und importieren Sie den Ordner',
  'a name or header in this archive is too long, so nothing in it was imported. If you trust it, unpack it and import the folder':
    'ein Name oder Dateikopf in diesem Archiv ist zu lang, deshalb wurde nichts daraus importiert. Wenn Sie ihm vertrauen, entpacken Sie es und importieren Sie den Ordner',
  'reading this database takes too much time or memory, so albums, tags and people from it are missing: export the photos from its program with sidecars':
    'das Lesen dieser Datenbank braucht zu viel Zeit oder Speicher, deshalb fehlen ihre Alben, Tags und Personen; exportieren Sie die Fotos aus ihrem Programm mit Begleitdateien',
  'this archive is damaged ({error}), so nothing in it was imported: download it again':
    'dieses Archiv ist beschädigt ({error}), deshalb wurde nichts daraus importiert; laden Sie es noch einmal herunter',
  'this part of the Takeout was not among the archives. If you have not imported it yet, import it next: its photos and their details are added then':
    'dieser Teil des Takeouts war nicht unter den Archiven. Falls Sie ihn noch nicht importiert haben, importieren Sie ihn als Nächstes: Seine Fotos und ihre Angaben werden dann ergänzt',
  'this database cannot be read ({error}), so albums, tags and people from it are missing. Close its program and import it again, or export the photos from there with sidecars':
    'diese Datenbank ist nicht lesbar ({error}), deshalb fehlen ihre Alben, Tags und Personen. Schließen Sie ihr Programm und importieren Sie sie noch einmal, oder exportieren Sie die Fotos dort mit Begleitdateien',
  'this folder of digiKam was not found: connect its disk and import the database again':
    'dieser Ordner von digiKam wurde nicht gefunden; schließen Sie seine Festplatte an und importieren Sie die Datenbank noch einmal',
  'its original is not in this library: in the settings of Photos, choose to download originals to the Mac, then import the library again':
    'das Original ist nicht in dieser Mediathek; lassen Sie in den Einstellungen von Fotos die Originale auf den Mac laden und importieren Sie die Mediathek noch einmal',
  'it could not be downloaded ({error}): import again, which skips what is here':
    'der Download ist fehlgeschlagen ({error}); importieren Sie noch einmal, Vorhandenes wird übersprungen',
  'its second copy is on {device}, which was last seen on {day}':
    'die zweite Kopie liegt auf {device}, zuletzt gesehen am {day}',
  'its second copy is in the backup, which was last seen on {day}':
    'die zweite Kopie liegt im Backup, zuletzt gesehen am {day}',
  'a copy is on {device}, which was not seen since {day}: start Kinfolio there, and check again':
    'eine Kopie liegt auf {device}, zuletzt gesehen am {day}; starten Sie dort Kinfolio und prüfen Sie noch einmal',
  'a copy is in the backup, which was not seen since {day}: connect it, and check again':
    'eine Kopie liegt im Backup, zuletzt gesehen am {day}; schließen Sie es an und prüfen Sie noch einmal',
  'the backup is not on the disk or in the cloud that is in its place: connect the right disk, or start a new backup there':
    'auf der angeschlossenen Festplatte oder in der Cloud liegt das Backup nicht; schließen Sie die richtige Festplatte an oder beginnen Sie dort ein neues Backup',
  'its copy in the backup is missing or damaged: leave Kinfolio running until it is stored again, and check again':
    'die Kopie im Backup fehlt oder ist beschädigt; lassen Sie Kinfolio laufen, bis sie neu gesichert ist, und prüfen Sie noch einmal',
  'its copy in the backup may be on the same disk as the other one: put the backup on another disk':
    'die Kopie im Backup liegt vielleicht auf derselben Festplatte wie die andere; verlegen Sie das Backup auf eine andere Festplatte',
  'it is empty (0 bytes): if it should be a photo, get it again from its camera or cloud and import it. Otherwise delete it, and check again':
    'die Datei ist leer (0 Bytes). Sollte sie ein Foto sein, holen Sie es noch einmal von der Kamera oder aus der Cloud und importieren Sie es. Sonst löschen Sie die Datei und prüfen Sie noch einmal',
  'your account may not read it: change its access rights, and check again':
    'Ihr Benutzerkonto darf die Datei nicht lesen; ändern Sie ihre Zugriffsrechte und prüfen Sie noch einmal',
  'it cannot be read ({error}): connect its disk again or try another card reader, and check again':
    'die Datei ist nicht lesbar ({error}); schließen Sie ihren Datenträger neu an oder nehmen Sie einen anderen Kartenleser, und prüfen Sie noch einmal',
  'cannot use {path}: {error}': 'der Zugriff auf {path} ist fehlgeschlagen: {error}',
  'the backup {bucket} is full: free some space there, or raise its quota':
    'das Backup {bucket} ist voll. Schaffen Sie dort Platz, oder erhöhen Sie das Speicherkontingent',
  'the backup {bucket} does not permit this ({detail}): allow these credentials to read, write and list there':
    'das Backup {bucket} lässt den Zugriff nicht zu ({detail}). Erlauben Sie dort das Lesen, Schreiben und Auflisten',
  'the backup {bucket} failed ({detail}): try again later':
    'beim Backup {bucket} ist ein Fehler aufgetreten ({detail}). Versuchen Sie es später noch einmal',
  'the system denies access': 'vom Betriebssystem verweigert',
  'no error code': 'ohne Fehlercode',
  'no reason was given': 'ohne Angabe eines Grundes',
  'segment {number} of the ledger in the backup {bucket} is damaged: a device that has its blocks writes it again while Kinfolio runs there':
    'Abschnitt {number} des Änderungsverlaufs im Backup {bucket} ist beschädigt. Ein Gerät, das ihn noch hat, schreibt ihn neu, sobald Kinfolio dort läuft',
  'the ledger in the backup {bucket} needs a newer version of Kinfolio (segment {number}: {reason}): update Kinfolio on this device; nothing was changed':
    'das Backup {bucket} braucht eine neuere Version von Kinfolio (Abschnitt {number}: {reason}). Es wurde nichts geändert. Aktualisieren Sie Kinfolio auf diesem Gerät',
  "a part of the household's ledger is missing in the backup {bucket}: it was reset to an older state, or something in it was deleted. This device writes the missing part again. Make sure that no person and no lifecycle rule deletes anything there":
    'im Backup {bucket} fehlt ein Teil des Änderungsverlaufs: Es wurde auf einen älteren Stand zurückgesetzt, oder darin wurde etwas gelöscht. Dieses Gerät schreibt den fehlenden Teil neu. Sorgen Sie dafür, dass dort weder eine Person noch eine Lebenszyklusregel etwas löscht',
  'the backup {bucket} holds the ledger of another household (segment {number}): use another address, or an empty folder in this one':
    'das Backup {bucket} gehört zu einem anderen Haushalt (Abschnitt {number}). Verwenden Sie eine andere Adresse oder dort einen leeren Ordner',
  "segment {number} of the ledger in the backup {bucket} was rejected: {reason}; either it was modified or there are two histories: keep the backup and this device's folder as they are, and compare with the household's other devices (`kinfolio verify`, `kinfolio devices`)":
    'Abschnitt {number} des Änderungsverlaufs im Backup {bucket} wurde abgelehnt ({reason}). Entweder wurde er verändert, oder es gibt zwei Verläufe. Lassen Sie das Backup und den Ordner dieses Geräts unverändert, und vergleichen Sie mit den anderen Geräten (`kinfolio verify`, `kinfolio devices`)',
  'a part of the ledger in the backup {bucket} is missing or was replaced (segment {number} begins at block {found}, not {expected}): if the backup keeps older versions of its files, restore them':
    'ein Teil des Änderungsverlaufs im Backup {bucket} fehlt oder wurde ersetzt (Abschnitt {number} beginnt bei Block {found} statt {expected}). Falls das Backup ältere Versionen seiner Dateien aufbewahrt, stellen Sie diese wieder her',
  'segment {number} of the ledger in the backup': 'Abschnitt {number} des Änderungsverlaufs im Backup',
  'segment {number} of branch {branch} of the ledger in the backup':
    'Abschnitt {number} in Zweig {branch} des Änderungsverlaufs im Backup',
  '{segment} is missing or damaged, so the changes in block {first} are left out':
    '{segment} fehlt oder ist beschädigt. Deshalb fehlen die Änderungen aus Block {first}',
  '{segment} is missing or damaged, so the changes in blocks {first} to {last} are left out':
    '{segment} fehlt oder ist beschädigt. Deshalb fehlen die Änderungen aus den Blöcken {first} bis {last}',
  '{segment} is missing or damaged, so its changes from block {first} on are left out':
    '{segment} fehlt oder ist beschädigt. Deshalb fehlen seine Änderungen ab Block {first}',
  '{segment} has changes from block {first} on that no known device of this household signed, so they are left out':
    '{segment} enthält ab Block {first} Änderungen, die kein bekanntes Gerät dieses Haushalts signiert hat. Sie werden nicht übernommen',
  'an unknown device': '(unbekannt)',
  "this device was removed, so it no longer uses the household's backup":
    'dieses Gerät wurde entfernt und verwendet das Backup des Haushalts nicht mehr',
  "a restore from this backup would leave out this device's photos and changes, because another PC has replaced the recovery key or removed this device. So the backup is no copy of them. Join that PC again, or choose another backup here":
    'dieses Backup würde die Fotos und Änderungen dieses Geräts nicht zurückbringen, weil ein anderer PC den Wiederherstellungsschlüssel ersetzt oder dieses Gerät entfernt hat. Treten Sie dessen Haushalt wieder bei, oder wählen Sie hier ein anderes Backup',
  '{count} originals that the household had stored are missing in the backup {bucket}, for example {first}. Make sure that no person and no lifecycle rule deletes anything there. If you have another copy of them, import it':
    'im Backup {bucket} fehlen schon gesicherte Originale (Anzahl: {count}), zum Beispiel {first}. Sorgen Sie dafür, dass dort weder eine Person noch eine Lebenszyklusregel etwas löscht. Falls Sie eine andere Kopie haben, importieren Sie diese',
  'the earlier backup {earlier} has the only copy of {count} of your originals, and they cannot be read there: connect it, so that they are copied to {bucket}':
    'das frühere Backup {earlier} hat die einzige Kopie von {count} Ihrer Originale und ist nicht lesbar. Schließen Sie es an, damit alles nach {bucket} kopiert wird',
  '{loss}. If you replaced the backup with an older copy, its originals are checked as well and stored again if they are missing. Leave the disk connected until nothing is waiting any more':
    '{loss}. Falls Sie das Backup durch eine ältere Kopie ersetzt haben, werden auch die Originale geprüft und fehlende neu gesichert. Lassen Sie die Festplatte angeschlossen, bis alles gesichert ist',
  'a file with changes from {name} in the backup {bucket} is not used, because {why}':
    'eine Datei mit Änderungen des Geräts {name} im Backup {bucket} wird nicht verwendet, weil {why}',
  'a file with changes from {name} in the backup was left out, because {why}':
    'eine Datei mit Änderungen des Geräts {name} wurde nicht aus dem Backup übernommen, weil {why}',
  'it is damaged': 'sie beschädigt ist',
  'a later version of Kinfolio wrote it': 'sie von einer neueren Version von Kinfolio stammt',
  'no device of this household signed it': 'kein Gerät dieses Haushalts sie signiert hat',
  'it builds on changes of the household that this device does not have':
    'sie auf Änderungen aufbaut, die diesem Gerät fehlen',
  '{why}: update Kinfolio on this device': '{why}. Aktualisieren Sie Kinfolio auf diesem Gerät',
  '{why}: that device is removed, so import its last photos again from where they came':
    '{why}. Das genannte Gerät wurde entfernt. Importieren Sie seine letzten Fotos noch einmal von ihrer Quelle',
  '{why}: switch that device on with the backup connected, so that it stores them again':
    '{why}. Schalten Sie das genannte Gerät mit angeschlossenem Backup ein, damit es die Änderungen neu sichert',
  'earlier changes are missing there: switch that device on with the backup connected':
    'dort frühere Änderungen fehlen. Schalten Sie das genannte Gerät mit angeschlossenem Backup ein',
  '{name} runs an older version of Kinfolio: update it there':
    'auf {name} eine ältere Version von Kinfolio läuft. Aktualisieren Sie Kinfolio dort',
  'some changes from {name} build on earlier ones that the backup lacks, so photos or edits may be missing':
    'einige Änderungen des Geräts {name} bauen auf früheren auf, die nicht im Backup sind. Deshalb können Fotos oder Änderungen fehlen',
  'the file {file} of the backup, which lists a branch of the ledger, is missing or damaged':
    'die Datei {file} des Backups, die einen Zweig des Änderungsverlaufs verzeichnet, fehlt oder ist beschädigt',
  'the backup has a part of the ledger to which no other file leads':
    'das Backup enthält einen Teil des Änderungsverlaufs, auf den keine andere Datei verweist',
  'links and tokens are off, because what is missing may have hidden a photo or revoked one of them: hide again what must be hidden, then switch them on in the app or with `kinfolio resume-access`':
    'Links und Tokens sind abgeschaltet, weil die fehlenden Änderungen ein Foto verborgen oder einen Zugang widerrufen haben könnten. Verbergen Sie wieder, was verborgen sein muss, und schalten Sie Links und Tokens dann in der App oder mit `kinfolio resume-access` ein',
  'the original {id} has no record, and is damaged in the backup':
    'das Original {id} ist nirgends verzeichnet und im Backup beschädigt',
  '1 original has no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden':
    '1 Original ist im Backup nicht verzeichnet. Es liegt ohne Namen und Alben auf der Seite „Verborgen“, weil es verborgen gewesen sein könnte',
  '{count} originals have no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden':
    '{count} Originale sind im Backup nicht verzeichnet. Sie liegen ohne Namen und Alben auf der Seite „Verborgen“, weil sie verborgen gewesen sein könnten',
  '{what}: start Kinfolio, and accept or dismiss them':
    '{what}. Öffnen Sie die Bibliothek, und übernehmen oder verwerfen Sie die Änderungen',
  'the removed device {name} has left photos or changes in the backup':
    'das entfernte Gerät {name} hat Fotos oder Änderungen im Backup hinterlassen',
  'changes from {name} could unhide photos or make a link show more':
    'durch Änderungen des Geräts {name} könnten verborgene Fotos sichtbar werden oder Links mehr zeigen',
  '{path} is not there, or is not the folder that was chosen: connect its disk, or choose it again':
    '{path} fehlt oder ist nicht der gewählte Ordner. Schließen Sie seine Festplatte an, oder wählen Sie ihn noch einmal',
  '{path} was left as it is, because it is not kept up to date: check the path':
    '{path} bleibt unverändert, weil dieser Ordner nicht aktuell gehalten wird. Prüfen Sie den Pfad',
  '{path} was left as it is, because it is a link: replace it with a folder':
    '{path} ist eine Verknüpfung und bleibt unverändert. Ersetzen Sie sie durch einen Ordner',
  "{path} was left as it is, because the library's copy is damaged: import this one":
    '{path} bleibt erhalten, weil die Kopie in der Bibliothek beschädigt ist. Importieren Sie diese Datei',
  "{path} was left as it is, because somebody else wrote or changed it, so it lacks the photo's details: delete it to get a new one":
    '{path} wurde von jemand anderem geschrieben oder geändert und bleibt erhalten. Deshalb fehlen darin die Angaben zum Foto. Löschen Sie die Datei, um eine neue zu bekommen',
  '{path}: {reason}': '{path}: {reason}',
  '{variable} is not valid: write it like {example}':
    '{variable} ist ungültig. Schreiben Sie den Wert wie {example}',
  'cannot listen on {address} ({error}): close the program that uses it, or set {variable}':
    'die Adresse {address} lässt sich nicht verwenden ({error}). Beenden Sie das Programm, das sie belegt, oder setzen Sie {variable}',
  'it refuses this device: {why}': 'Es lehnt dieses Gerät ab und meldet aus seiner Sicht: {why}',
  'the other device runs an older version of Kinfolio (protocol {there} there, {here} here): update Kinfolio there':
    'Auf dem anderen Gerät läuft eine ältere Version von Kinfolio (Protokoll {there} dort, {here} hier). Aktualisieren Sie Kinfolio dort',
  'the other device runs a newer version of Kinfolio (protocol {there} there, {here} here): update Kinfolio on this device':
    'Auf dem anderen Gerät läuft eine neuere Version von Kinfolio (Protokoll {there} dort, {here} hier). Aktualisieren Sie Kinfolio auf diesem Gerät',
  'it belongs to household {id}': 'Es gehört zum Haushalt {id}',
  'its library is a copy of this one. Stop one of the two, and invite that PC as a new device':
    'Seine Bibliothek ist eine Kopie von dieser. Beenden Sie eine der beiden, und laden Sie deren PC als neues Gerät ein',
  'a copy of its library runs elsewhere. Stop one of the two, and invite that PC as a new device':
    'Eine Kopie seiner Bibliothek läuft anderswo. Beenden Sie eine der beiden, und laden Sie deren PC als neues Gerät ein',
  'its library is older than before: it was restored from a backup, or is a copy. It catches up before it votes again. If the original library is still in use, stop one of the two':
    'Seine Bibliothek ist älter als zuvor: Sie wurde aus einem Backup zurückgespielt oder ist eine Kopie. Das Gerät holt auf, bevor es wieder Änderungen bestätigt. Falls die ursprüngliche Bibliothek noch läuft, beenden Sie eine der beiden',
  'its block {height} is {hash}, which differs from the block of this device':
    'Sein Änderungsverlauf weicht in Block {height} ({hash}) von dem dieses Geräts ab',
  'it did not join the recovery after block {fork}, and continues with the devices that were considered lost. To make it join, run this command on it: kinfolio devices follow {device}':
    'Es war an der Wiederherstellung nach Block {fork} nicht beteiligt und arbeitet mit den Geräten weiter, die als verloren galten. Damit es sich anschließt, führen Sie dort diesen Befehl aus: kinfolio devices follow {device}',
  'it was recovered after block {fork} and continues without the devices that still use the earlier ledger. To join it, run: kinfolio devices follow {device}':
    'Es wurde nach Block {fork} wiederhergestellt und arbeitet ohne die Geräte weiter, die noch den früheren Änderungsverlauf verwenden. Um sich ihm anzuschließen, führen Sie diesen Befehl aus: kinfolio devices follow {device}',
  'it was recovered after block {fork}, and so was this device, so there are two ledgers. Choose one, and run this command on the other device: kinfolio devices follow {device}':
    'Es wurde wie dieses Gerät nach Block {fork} wiederhergestellt, deshalb gibt es zwei Änderungsverläufe. Wählen Sie einen, und führen Sie auf dem anderen Gerät diesen Befehl aus: kinfolio devices follow {device}',
};
