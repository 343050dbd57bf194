//! The index schema: the words and numbers of a photo, but neither its record nor its [marks](crate::marks).

mod document;

use std::sync::Arc;

use kinfolio_catalog::FileHash;
use tantivy::columnar::ColumnValues;
use tantivy::schema::{
    BytesOptions, FAST, Field, INDEXED, IndexRecordOption, STRING, Schema, TextFieldIndexing,
    TextOptions,
};
use tantivy::{DocId, SegmentReader, Term};

use crate::query::Flag;
use crate::rows;

/// Version of the schema, of [`crate::fold`] and of the ids of areas. An index with another version is rebuilt.
pub(crate) const FORMAT: u64 = 23 << 32 | kinfolio_places::DATA_VERSION as u64;

/// Names of columns.
pub(crate) const TAKEN: &str = "taken";
pub(crate) const TAKEN_LAST: &str = "taken_last";
const ID_PARTS: [&str; 4] = ["id_0", "id_1", "id_2", "id_3"];
pub(crate) const LIKENESS: &str = "likeness";
pub(crate) const LAT: &str = "lat";
pub(crate) const LON: &str = "lon";
pub(crate) const CAMERA_NAME: &str = "camera_name";
pub(crate) const PLACE_NAME: &str = "place_name";
pub(crate) const PLACE_LEAF: &str = "place_leaf";
pub(crate) const ADDED: &str = "added";
pub(crate) const SENDER: &str = "sender";
pub(crate) const YEAR: &str = "year";

/// Ids are hashes, so half their length is unique. Each further byte makes the dictionary larger and slower to build.
pub(crate) type ShortId = [u8; 16];

/// The schema and its fields. Labels have terms in some of them too, see [`crate::marks::terms`].
#[derive(Clone)]
pub(crate) struct Fields {
    pub(crate) schema: Schema,
    /// The photo's [`short_id`], used to replace its document.
    id: Field,
    id_parts: [Field; 4],
    /// All words in the name, title, caption, tags, albums, people, camera, lens and custom fields.
    pub(crate) text: Field,
    /// The words in the title, caption, tags and albums, see [`crate::forms`].
    pub(crate) described: Field,
    /// The first one to three letters of each of those words. Short prefixes match so many words that checking each
    /// of them would take too long.
    pub(crate) beginning: Field,
    /// How the words of other fields were typed, see [`crate::as_typed::terms`].
    pub(crate) spelling: Field,
    pub(crate) camera: Field,
    pub(crate) lens: Field,
    /// The words in its first folder, and in all its folders.
    pub(crate) folder: Field,
    pub(crate) folders: Field,
    /// The paths of all its folders, and of those above them.
    pub(crate) folder_path: Field,
    /// See [`crate::place_terms`].
    pub(crate) area: Field,
    /// The country and the region that its trip has given it, in the same form.
    pub(crate) trip_area: Field,
    pub(crate) place_path: Field,
    place_leaf: Field,
    /// Names of places that are no areas: those that a person typed, and those of `Naming::Former`.
    pub(crate) place_words: Field,
    /// Only in labels: a normalised tag, with all its parent tags.
    pub(crate) tag: Field,
    /// Only in labels: a normalised album.
    pub(crate) album: Field,
    /// Only in labels: the words in a person's name.
    pub(crate) person: Field,
    /// Words in custom fields, each prefixed with the field's name.
    pub(crate) own: Field,
    /// The names of custom fields, alone and with their values, see [`crate::own`].
    pub(crate) own_values: Field,
    camera_name: Field,
    place_name: Field,
    pub(crate) flag: Field,
    /// Kind, media type with its parts, and the file extension.
    pub(crate) kind: Field,
    /// The same of the files that belong to it.
    pub(crate) kind_of_parts: Field,
    /// The hex id of the device that added the photo.
    pub(crate) device: Field,
    /// When it was added, in Unix milliseconds; `i64::MAX` if that is not known yet.
    pub(crate) added: Field,
    /// See [`kinfolio_catalog::senders::sender_key_of`].
    pub(crate) sender: Field,
    pub(crate) taken: Field,
    /// The last moment at which it may have been taken; later than `taken` if only the day, month or year is known.
    pub(crate) taken_last: Field,
    /// The days of `taken` and `taken_last`, see [`crate::calendar::day_number`].
    pub(crate) day: Field,
    pub(crate) day_last: Field,
    year: Field,
    pub(crate) bytes: Field,
    pub(crate) pixels: Field,
    pub(crate) width: Field,
    pub(crate) height: Field,
    pub(crate) iso: Field,
    lat: Field,
    lon: Field,
    likeness: Field,
    /// See [`crate::geo::cells_of`].
    pub(crate) cell: Field,
}

impl Fields {
    pub(crate) fn new() -> Fields {
        let mut schema = Schema::builder();
        let words = TextFieldIndexing::default()
            .set_tokenizer(rows::TOKENIZER)
            .set_fieldnorms(false);
        let beginnings = TextOptions::default().set_indexing_options(words.clone());
        let words = words.set_index_option(IndexRecordOption::WithFreqsAndPositions);
        let words = TextOptions::default().set_indexing_options(words);
        let column = TextOptions::default().set_fast("raw");
        Fields {
            id: schema.add_bytes_field("id", BytesOptions::default().set_indexed()),
            id_parts: ID_PARTS.map(|name| schema.add_u64_field(name, FAST)),
            text: schema.add_text_field("text", words.clone()),
            described: schema.add_text_field("described", beginnings.clone()),
            beginning: schema.add_text_field("beginning", beginnings),
            spelling: schema.add_text_field("spelling", STRING),
            camera: schema.add_text_field("camera", words.clone()),
            lens: schema.add_text_field("lens", words.clone()),
            folder: schema.add_text_field("folder", words.clone()),
            folders: schema.add_text_field("folders", words.clone()),
            folder_path: schema.add_text_field("folder_path", STRING),
            area: schema.add_text_field("area", STRING),
            trip_area: schema.add_text_field("trip_area", STRING),
            place_path: schema.add_text_field("place_path", STRING),
            place_leaf: schema.add_text_field(PLACE_LEAF, column.clone()),
            place_words: schema.add_text_field("place_words", words.clone()),
            person: schema.add_text_field("person", words.clone()),
            own: schema.add_text_field("own", words),
            own_values: schema.add_text_field("own_values", STRING),
            album: schema.add_text_field("album", STRING),
            tag: schema.add_text_field("tag", STRING),
            camera_name: schema.add_text_field(CAMERA_NAME, column.clone()),
            place_name: schema.add_text_field(PLACE_NAME, column),
            flag: schema.add_text_field("flag", STRING),
            kind: schema.add_text_field("kind", STRING),
            kind_of_parts: schema.add_text_field("kind_of_parts", STRING),
            device: schema.add_text_field("device", STRING),
            added: schema.add_i64_field(ADDED, FAST),
            sender: schema.add_u64_field(SENDER, FAST),
            taken: schema.add_i64_field(TAKEN, FAST),
            taken_last: schema.add_i64_field(TAKEN_LAST, FAST),
            day: schema.add_u64_field("day", FAST),
            day_last: schema.add_u64_field("day_last", FAST),
            bytes: schema.add_u64_field("bytes", FAST),
            pixels: schema.add_u64_field("pixels", FAST),
            width: schema.add_u64_field("width", FAST),
            height: schema.add_u64_field("height", FAST),
            year: schema.add_i64_field(YEAR, FAST),
            iso: schema.add_u64_field("iso", FAST),
            lat: schema.add_f64_field(LAT, FAST),
            lon: schema.add_f64_field(LON, FAST),
            likeness: schema.add_u64_field(LIKENESS, FAST),
            cell: schema.add_u64_field("cell", INDEXED),
            schema: schema.build(),
        }
    }

    /// The term that only this photo's document has.
    pub(crate) fn id_term(&self, id: &FileHash) -> Term {
        Term::from_field_bytes(self.id, &short_id(id))
    }
}

impl Flag {
    pub(crate) fn token(self) -> &'static str {
        match self {
            Flag::Favorite => "favorite",
            Flag::Trashed => "trashed",
            Flag::Hidden => "hidden",
            Flag::Archived => "archived",
            Flag::Gps => "gps",
            Flag::Date => "date",
            Flag::OtherFile => "file",
            Flag::Caption => "caption",
            Flag::Conflict => "conflict",
            Flag::Tags => "tags",
            Flag::Albums => "albums",
            Flag::People => "people",
            Flag::Video => "video",
            Flag::Pending => "pending",
            Flag::Duplicate => "duplicate",
            Flag::Portrait => "portrait",
            Flag::Landscape => "landscape",
            Flag::Square => "square",
            Flag::Panorama => "panorama",
            Flag::Easter => "easter",
            Flag::Home => "home",
            Flag::Away => "away",
        }
    }
}

pub(crate) fn short_id(id: &FileHash) -> ShortId {
    std::array::from_fn(|at| id.0[at])
}

/// The ids of a segment's documents.
pub(crate) struct IdColumns([Arc<dyn ColumnValues<u64>>; 4]);

impl IdColumns {
    pub(crate) fn of(segment: &SegmentReader) -> tantivy::Result<IdColumns> {
        let column = |part: usize| {
            segment
                .fast_fields()
                .column_first_or_default(ID_PARTS[part])
        };
        Ok(IdColumns([column(0)?, column(1)?, column(2)?, column(3)?]))
    }

    /// An id as four big-endian numbers.
    pub(crate) fn parts(&self, document: DocId) -> [u64; 4] {
        self.0.each_ref().map(|part| part.get_val(document))
    }

    pub(crate) fn id(&self, document: DocId) -> FileHash {
        let bytes = self.parts(document).map(u64::to_be_bytes);
        FileHash(std::array::from_fn(|at| bytes[at / 8][at % 8]))
    }

    pub(crate) fn short_id(&self, document: DocId) -> ShortId {
        let [high, low] = [0, 1].map(|part| u128::from(self.0[part].get_val(document)));
        (high << 64 | low).to_be_bytes()
    }
}
