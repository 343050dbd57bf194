//! Problems with files that are imported anyway, as messages for the user.

kinfolio_messages::messages! {
    UNLIKE_ITS_NAME = "neither picture nor film, whatever its name says: it may be damaged, and is kept as a file";
    UNREADABLE = "the stored copy cannot be read: {error}";
    EXIF_DAMAGED = "the EXIF data is damaged ({error}); what could be read was kept";
    EXIF_LOST = "the EXIF data could not be read: its reader gave up";
    XMP_DAMAGED = "the XMP data is damaged ({error})";
    XMP_LOST = "the XMP data could not be read: its reader gave up";
    SIDECAR_UNUSED = "the sidecar {name} was not used: {error}";
    SIDECAR_NOT_KEPT = "the sidecar {name} was read, but is too large to be kept as a whole ({size} KB packed, the limit is {limit} KB): keep the file if you need its other data";
    POSITION_UNREADABLE = "the position in {name} was not used, because its coordinates are not numbers: set the position on the map";
    TAKEOUT_UNUSED = "the Takeout file {name} was not used: {error}";
    HIDDEN_IN_DOUBT = "it was hidden, because the file that says whether it is hidden is too large or cannot be read. Open the page Hidden, and decide whether others may see it";
    PICASA_TOO_LARGE = "Picasa's file in this folder has too many details for the memory, so its albums, people and captions are missing";
    JPEG_CUT = "the JPEG data is damaged ({error}); the preview shows what could be read";
    JPEG_DAMAGED = "no preview: the JPEG data is damaged ({error})";
    PICTURE_DAMAGED = "no preview: the picture data is damaged or of an unknown kind ({error})";
    GAVE_UP = "no preview: its decoder gave up on damaged data";
    NO_PIXELS = "no preview: it claims to have no pixels";
    TOO_MANY_PIXELS = "no preview: it claims {width} × {height} pixels, too many to decode";
    TOO_LARGE = "no preview: the file is too large to decode ({size} MB)";
    UNKNOWN = "no preview: this type of picture is not known";
    HEIC_WITHOUT_SIZE = "no preview: the HEIC file does not say how large it is";
    PRINTING_COLOURS = "no preview: it is a JPEG XL in printing colours (CMYK)";
    RAW_WITHOUT = "no preview: the raw file holds none";
    FILE_CUT = "the end of the file is missing: copy the file from the camera or phone again";
    MOTION_CUT = "the end of the file is missing, so its motion does not play: copy the file from the phone again";
    RAW_CUT = "no preview: the raw file holds none, and its end seems to be missing. Copy it from the camera again";
    NO_FFMPEG = "no preview: videos and AVIF pictures take ffmpeg, which is not installed";
    FFMPEG_FAILED = "no preview: ffmpeg could not be started ({error})";
    FFMPEG_SLOW = "no preview: ffmpeg took longer than {seconds} s";
    FFMPEG_NOTHING = "no preview: ffmpeg found no picture in it";
    SECOND_DECODER = "only ffmpeg could read it, so it may be damaged: look at the photo";
    FFMPEG_DAMAGED = "no preview: ffmpeg found no picture in it. The file may be incomplete or damaged: copy it from the camera or phone again";
    FFMPEG_TILE = "no preview: ffmpeg reads only a tile of this AVIF";
    NOT_DRAWN = "no preview: it could not be drawn ({error})";
}

/// Whether a warning says that a part of the picture or video is missing or damaged.
pub fn is_damage(warning: &kinfolio_messages::Message) -> bool {
    let undecoded = [JPEG_DAMAGED, PICTURE_DAMAGED, GAVE_UP, FFMPEG_DAMAGED];
    is_cut(warning)
        || undecoded
            .iter()
            .any(|damage| warning.sentence() == damage.0)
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
    cut.iter().any(|damage| warning.sentence() == damage.0)
}
