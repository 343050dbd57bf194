//! Problems with files that are imported anyway, as messages for the user.

kinfolio_messages::messages! {
    UNLIKE_ITS_NAME = "media.unlike_its_name", "neither picture nor film, whatever its name says: it may be damaged, and is kept as a file";
    UNREADABLE = "media.unreadable", "the stored copy cannot be read: {error}";
    EXIF_DAMAGED = "media.exif_damaged", "the EXIF data is damaged ({error}); what could be read was kept";
    EXIF_LOST = "media.exif_lost", "the EXIF data could not be read: its reader gave up";
    XMP_DAMAGED = "media.xmp_damaged", "the XMP data is damaged ({error})";
    XMP_LOST = "media.xmp_lost", "the XMP data could not be read: its reader gave up";
    SIDECAR_UNUSED = "media.sidecar_unused", "the sidecar {name} was not used: {error}";
    SIDECAR_NOT_KEPT = "media.sidecar_not_kept", "the sidecar {name} was read, but is too large to be kept as a whole ({size} KB packed, the limit is {limit} KB): keep the file if you need its other data";
    POSITION_UNREADABLE = "media.position_unreadable", "the position in {name} was not used, because its coordinates are not numbers: set the position on the map";
    TAKEOUT_UNUSED = "media.takeout_unused", "the Takeout file {name} was not used: {error}";
    HIDDEN_IN_DOUBT = "media.hidden_in_doubt", "it was hidden, because the file that says whether it is hidden is too large or cannot be read. Open the page Hidden, and decide whether others may see it";
    PICASA_TOO_LARGE = "media.picasa_too_large", "Picasa's file in this folder has too many details for the memory, so its albums, people and captions are missing";
    JPEG_CUT = "media.jpeg_cut", "the JPEG data is damaged ({error}); the preview shows what could be read";
    JPEG_DAMAGED = "media.jpeg_damaged", "no preview: the JPEG data is damaged ({error})";
    PICTURE_DAMAGED = "media.picture_damaged", "no preview: the picture data is damaged or of an unknown kind ({error})";
    GAVE_UP = "media.decoder_gave_up", "no preview: its decoder gave up on damaged data";
    NO_PIXELS = "media.no_pixels", "no preview: it claims to have no pixels";
    TOO_MANY_PIXELS = "media.too_many_pixels", "no preview: it claims {width} × {height} pixels, too many to decode";
    TOO_LARGE = "media.too_large", "no preview: the file is too large to decode ({size} MB)";
    UNKNOWN = "media.unknown_type", "no preview: this type of picture is not known";
    HEIC_WITHOUT_SIZE = "media.heic_without_size", "no preview: the HEIC file does not say how large it is";
    PRINTING_COLOURS = "media.printing_colours", "no preview: it is a JPEG XL in printing colours (CMYK)";
    RAW_WITHOUT = "media.raw_without_preview", "no preview: the raw file holds none";
    FILE_CUT = "media.file_cut", "the end of the file is missing: copy the file from the camera or phone again";
    MOTION_CUT = "media.motion_cut", "the end of the file is missing, so its motion does not play: copy the file from the phone again";
    RAW_CUT = "media.raw_cut", "no preview: the raw file holds none, and its end seems to be missing. Copy it from the camera again";
    NO_FFMPEG = "media.no_ffmpeg", "no preview: videos and AVIF pictures take ffmpeg, which is not installed";
    FFMPEG_FAILED = "media.ffmpeg_failed", "no preview: ffmpeg could not be started ({error})";
    FFMPEG_SLOW = "media.ffmpeg_slow", "no preview: ffmpeg took longer than {seconds} s";
    FFMPEG_NOTHING = "media.ffmpeg_nothing", "no preview: ffmpeg found no picture in it";
    SECOND_DECODER = "media.second_decoder", "only ffmpeg could read it, so it may be damaged: look at the photo";
    FFMPEG_DAMAGED = "media.ffmpeg_damaged", "no preview: ffmpeg found no picture in it. The file may be incomplete or damaged: copy it from the camera or phone again";
    FFMPEG_TILE = "media.ffmpeg_tile", "no preview: ffmpeg reads only a tile of this AVIF";
    NOT_DRAWN = "media.not_drawn", "no preview: it could not be drawn ({error})";
}

/// Whether a warning says that a part of the picture or video is missing or damaged.
pub fn is_damage(warning: &kinfolio_messages::Message) -> bool {
    let undecoded = [JPEG_DAMAGED, PICTURE_DAMAGED, GAVE_UP, FFMPEG_DAMAGED];
    is_cut(warning) || undecoded.iter().any(|damage| warning.is(*damage))
}

/// Whether it says that the decoder lacks a feature, such as a kind of compression. Decoders have no code for that.
pub fn is_unsupported(warning: &kinfolio_messages::Message) -> bool {
    let says_so = |text: &str| {
        ["support", "not implemented"]
            .iter()
            .any(|word| text.to_lowercase().contains(word))
    };
    warning.values().any(|(_, text)| says_so(text))
}

/// Whether it says that the data breaks off. A decoder that only lacks a feature never says that.
pub fn is_cut(warning: &kinfolio_messages::Message) -> bool {
    let cut = [JPEG_CUT, FILE_CUT, MOTION_CUT, RAW_CUT];
    cut.iter().any(|damage| warning.is(*damage))
}
