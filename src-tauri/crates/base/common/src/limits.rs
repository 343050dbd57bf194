//! The limits on input from outside: requests, uploads, files and other programs' libraries. A test compares them with
//! `docs/reference/limits.md`, which also says what happens beyond each.

use std::time::Duration;

macro_rules! limits {
    ($($(#[$about:meta])* $name:ident: $kind:ty = $value:expr;)*) => {
        $($(#[$about])* pub const $name: $kind = $value;)*

        #[cfg(test)]
        const ALL: &[(&str, &dyn std::fmt::Debug)] = &[$((stringify!($name), &$name)),*];
    };
}

limits! {
    // Requests.

    /// A body before sign-in, also in Immich's protocol.
    SIGN_IN_BYTES_MAX: usize = 64 << 10;
    /// A JSON body after sign-in.
    JSON_BYTES_MAX: usize = 16 << 20;
    /// The time for the headers of a request.
    HEADERS_TIME_MAX: Duration = Duration::from_secs(30);
    /// The time for a JSON body of `/api/v1`, or the XML of WebDAV.
    BODY_TIME_MAX: Duration = Duration::from_secs(60);
    /// A pause within any body, such as a stalled upload.
    BODY_SILENCE_MAX: Duration = Duration::from_secs(120);
    /// Open connections of one port or socket.
    CONNECTIONS_MAX: usize = 256;
    /// The XML of a WebDAV request.
    DAV_XML_BYTES_MAX: usize = 64 << 10;
    /// Levels of that XML.
    DAV_XML_DEPTH_MAX: usize = 32;
    /// Elements of that XML.
    DAV_XML_ELEMENTS_MAX: usize = 512;
    /// Namespaces of one element, each of which has its own copy.
    DAV_NAMESPACE_BYTES_MAX: usize = 2 << 10;
    /// Characters of a query.
    QUERY_CHARS_MAX: usize = 4_000;
    /// Words and fields of a query.
    QUERY_TERMS_MAX: usize = 100;
    /// Levels of a query.
    QUERY_DEPTH_MAX: usize = 50;
    /// Tags, albums or people that one change adds, or removes.
    CHANGE_LABELS_MAX: usize = 1_000;

    // Uploads.

    /// One file, unless `upload_bytes_max` in `library.toml` is set.
    UPLOAD_BYTES_MAX: u64 = 64 << 30;
    /// The name of an uploaded file.
    UPLOAD_NAME_BYTES_MAX: usize = 1_000;
    /// That name with its folders.
    UPLOAD_PATH_BYTES_MAX: usize = 8 << 10;
    /// A path in a phone's WebDAV inbox.
    INBOX_PATH_BYTES_MAX: usize = 1_000;
    /// Files in one form.
    FORM_FILES_MAX: usize = 1_000;
    /// A text field of an upload in Immich's protocol.
    FORM_FIELD_BYTES_MAX: u64 = 64 << 10;
    /// One file of a guest.
    GUEST_FILE_BYTES_MAX: u64 = 2_000_000_000;
    /// What guests add with one link, including running uploads.
    LINK_BYTES_MAX: u64 = 20_000_000_000;
    /// Uploads of guests at the same time.
    GUEST_UPLOADS_MAX: usize = 4;
    /// Disk space that guests, tus and an inbox's other files leave free.
    FREE_BYTES_MIN: u64 = 1_000_000_000;

    // Files.

    /// A picture that is read into memory.
    DECODED_FILE_BYTES_MAX: u64 = 256 << 20;
    /// Pixels of a picture that cannot be decoded at a smaller scale.
    PIXELS_MAX: u64 = 300_000_000;
    /// Pixels of a baseline JPEG.
    BASELINE_PIXELS_MAX: u64 = 1_000_000_000;
    /// Pixels of a progressive JPEG, which needs up to 6 bytes for each.
    PROGRESSIVE_PIXELS_MAX: u64 = 80_000_000;
    /// The formats that ffmpeg may open. Playlists would open other files.
    FFMPEG_FORMATS: &str = "asf,avi,dv,flv,ivf,live_flv,m4v,matroska,mov,mpeg,mpegts,mpegvideo";
    /// The time that ffmpeg gets for a preview.
    FFMPEG_TIME_MAX: Duration = Duration::from_secs(20);
    /// A sidecar or XMP packet, and all sidecars of one upload.
    SIDECAR_BYTES_MAX: usize = 16 << 20;
    /// Levels of XMP, and of the folders in an archive.
    READER_DEPTH_MAX: usize = 64;
    /// Namespace prefixes of XMP that are bound at once.
    XMP_BINDINGS_MAX: usize = 256;
    /// Tags, albums or people that are read from one file.
    FILE_LABELS_MAX: usize = 256;
    /// What is hashed to recognise the picture in a file, as a multiple of the file's size.
    PICTURE_HASH_GROWTH_MAX: u64 = 4;
    /// What may be hashed on top of that. The pages of a scanned book can all name one colour table.
    PICTURE_HASH_EXTRA_BYTES: u64 = 16 << 20;
    /// Images and tiles in a HEIC or AVIF file. One of 200 megapixels has about 800 tiles.
    HEIF_ITEMS_MAX: usize = 4096;
    /// Pages and previews in a TIFF or RAW file.
    TIFF_DIRECTORIES_MAX: usize = 4096;

    // Moving in.

    /// A JSON file of a Takeout.
    TAKEOUT_JSON_BYTES_MAX: u64 = 1 << 20;
    /// The memory for parsing one text file of an export or of Picasa, as estimated from its brackets and lines.
    EXPORT_PARSING_BYTES_MAX: usize = 128 << 20;
    /// The details from one such file. A text counts once for each photo that gets it.
    EXPORT_FILE_DETAILS_BYTES_MAX: usize = 64 << 20;
    /// The details from all exports in one import.
    EXPORT_DETAILS_BYTES_MAX: usize = 256 << 20;
    /// The text files of exports in one folder that is dropped on a browser.
    DROPPED_LISTS_BYTES_MAX: u64 = 256 << 20;
    /// Files in one drop on a browser. The details of each take about 2 kB of memory, however short its path is.
    DROPPED_FILES_MAX: usize = 200_000;
    /// A GPX track. A day with one point in each second has about 10 MB.
    TRACK_BYTES_MAX: u64 = 64 << 20;
    /// The unpacked size of an archive, as a multiple of its own.
    ARCHIVE_GROWTH_MAX: u64 = 100;
    /// What any archive may unpack to on top of that.
    ARCHIVE_EXTRA_BYTES: u64 = 64 << 20;
    /// Files in one archive.
    ARCHIVE_FILES_MAX: u64 = 1_000_000;
    /// A name in an archive, with its folders.
    ARCHIVE_NAME_BYTES_MAX: usize = 4 << 10;
    /// Headers and padding between two files of a `.tgz`.
    ARCHIVE_HEADER_BYTES_MAX: u64 = 4 << 20;
    /// Rows that are read from another program's database.
    DATABASE_ROWS_MAX: u64 = 20_000_000;
    /// What is read from such a database, as a multiple of its size.
    DATABASE_GROWTH_MAX: u64 = 20;
    /// SQLite's own memory.
    DATABASE_MEMORY_BYTES_MAX: u64 = 64 << 20;
    /// The time for reading such a database.
    DATABASE_TIME_MAX: Duration = Duration::from_secs(300);
    /// A JSON answer of an Immich server.
    IMMICH_ANSWER_BYTES_MAX: usize = 256 << 20;

    // Stored values. Edits in the ledger are decoded with these, so a lower one would make stored edits unreadable,
    // and a higher one could give an effect to an edit that was skipped.

    /// Characters of a tag, an album or a person's name.
    LABEL_CHARS_MAX: usize = 200;
    /// Levels of a tag.
    TAG_PARTS_MAX: usize = 16;
    /// Characters of a caption.
    CAPTION_CHARS_MAX: usize = 10_000;
    /// Characters of the name of a custom field.
    FIELD_NAME_CHARS_MAX: usize = 40;
    /// Characters of its value.
    FIELD_VALUE_CHARS_MAX: usize = 1_000;

    // Files in place.

    /// The files and folders among which files in place are looked for after they have moved.
    SEARCHED_ENTRIES_MAX: usize = 2_000_000;

    // Street maps.

    /// A tile or a directory in a map file, before and after it is unpacked.
    MAP_PIECE_BYTES_MAX: u64 = 16 << 20;
    /// The directories of a map file between its header and a tile.
    MAP_DEPTH_MAX: usize = 4;
    /// One answer of a tile server, also after it is unpacked. A tile of a large city has about 2 MB.
    TILE_BYTES_MAX: usize = 8 << 20;
    /// The time for that answer as a whole.
    TILE_TIME_MAX: Duration = Duration::from_secs(10);
    /// Its redirects.
    TILE_REDIRECTS_MAX: usize = 3;
}

#[cfg(test)]
mod tests {
    /// A value of the docs, as `Debug` prints it.
    fn plain(value: &str) -> String {
        let (number, unit) = value.split_once(' ').unwrap_or((value, ""));
        match (number.replace(',', "").parse::<u64>(), unit) {
            (Ok(number), "" | "bytes") => number.to_string(),
            (Ok(number), "KiB") => (number << 10).to_string(),
            (Ok(number), "MiB") => (number << 20).to_string(),
            (Ok(number), "GiB") => (number << 30).to_string(),
            (Ok(number), "GB") => (number * 1_000_000_000).to_string(),
            (Ok(number), "s") => format!("{number}s"),
            (Ok(number), "min") => format!("{}s", number * 60),
            _ => format!("{:?}", value.replace(' ', "")),
        }
    }

    #[test]
    fn the_docs_have_the_same_limits() {
        let page = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../../../docs/reference/limits.md"
        );
        let page = std::fs::read_to_string(page).unwrap();
        let rows = page.lines().filter_map(|line| {
            let (cells, name) = line.strip_suffix("` |")?.rsplit_once(" | `")?;
            Some((name, plain(cells.split(" | ").nth(1)?)))
        });
        let rows: Vec<_> = rows.collect();
        for (row, (name, value)) in rows.iter().zip(super::ALL) {
            assert_eq!(*row, (*name, format!("{value:?}")));
        }
        assert_eq!(rows.len(), super::ALL.len());
    }
}
