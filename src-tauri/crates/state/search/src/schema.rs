//! The index schema: the words, tags and numbers of a photo, but not its record.

use std::collections::BTreeSet;
use std::rc::Rc;

use jiff::civil::Date;
use kinfolio_catalog::{Kind, Naming, Photo, PhotoId, Position};
use tantivy::schema::{
    BytesOptions, FAST, Field, INDEXED, IndexRecordOption, STRING, Schema, TextFieldIndexing,
    TextOptions,
};
use tantivy::{TantivyDocument, Term};

use crate::query::Flag;
use crate::rows::{self, rows};
use crate::words::{self, WordCache, Words};
use crate::{calendar, cameras, fold, geo, own, place_terms};

/// Version of the schema, of [`fold`] and of the ids of areas. An index with another version is rebuilt.
pub(crate) const FORMAT: u64 = 18 << 32 | kinfolio_places::DATA_VERSION as u64;

/// These bits are flipped in the perceptual hash of a video, so that it looks only like other videos.
const VIDEO_LIKENESS: u64 = 0x9e37_79b9_7f4a_7c15;

/// Names of columns.
pub(crate) const TAKEN: &str = "taken";
pub(crate) const ID_PARTS: [&str; 4] = ["id_0", "id_1", "id_2", "id_3"];
pub(crate) const RATING: &str = "rating";
pub(crate) const LIKENESS: &str = "likeness";
pub(crate) const LAT: &str = "lat";
pub(crate) const LON: &str = "lon";
pub(crate) const TAG_NAME: &str = "tag_name";
pub(crate) const CAMERA_NAME: &str = "camera_name";
pub(crate) const ALBUM_NAME: &str = "album_name";
pub(crate) const PERSON_NAME: &str = "person_name";
pub(crate) const PLACE_NAME: &str = "place_name";
pub(crate) const PLACE_LEAF: &str = "place_leaf";
pub(crate) const YEAR: &str = "year";

/// In the field `flag` of a file that belongs to another one. No query can name it.
pub(crate) const PART: &str = "part";

/// The schema and its fields.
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
    pub(crate) camera: Field,
    pub(crate) lens: Field,
    /// The words in its first folder, and in all its folders.
    pub(crate) folder: Field,
    pub(crate) folders: Field,
    /// The paths of all its folders, and of those above them.
    pub(crate) folder_path: Field,
    /// See [`place_terms`].
    pub(crate) area: Field,
    pub(crate) place_path: Field,
    place_leaf: Field,
    /// Names of places that are no areas: those that a person typed, and those of [`Naming::Former`].
    pub(crate) place_words: Field,
    /// Normalised tags, with all their parent tags.
    pub(crate) tag: Field,
    tag_name: Field,
    /// Normalised albums.
    pub(crate) album: Field,
    album_name: Field,
    /// Words in people's names.
    pub(crate) person: Field,
    person_name: Field,
    /// Words in custom fields, each prefixed with the field's name.
    pub(crate) own: Field,
    /// The names of custom fields, alone and with numbers and dates, see [`own`].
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
    pub(crate) taken: Field,
    /// The last moment at which it may have been taken; later than `taken` if only the day, month or year is known.
    pub(crate) taken_last: Field,
    /// The days of `taken` and `taken_last`, see [`calendar::day_number`].
    pub(crate) day: Field,
    pub(crate) day_last: Field,
    year: Field,
    pub(crate) bytes: Field,
    pub(crate) pixels: Field,
    pub(crate) width: Field,
    pub(crate) height: Field,
    pub(crate) iso: Field,
    pub(crate) rating: Field,
    lat: Field,
    lon: Field,
    likeness: Field,
    /// See [`geo::cells_of`].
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
            camera: schema.add_text_field("camera", words.clone()),
            lens: schema.add_text_field("lens", words.clone()),
            folder: schema.add_text_field("folder", words.clone()),
            folders: schema.add_text_field("folders", words.clone()),
            folder_path: schema.add_text_field("folder_path", STRING),
            area: schema.add_text_field("area", STRING),
            place_path: schema.add_text_field("place_path", STRING),
            place_leaf: schema.add_text_field(PLACE_LEAF, column.clone()),
            place_words: schema.add_text_field("place_words", words.clone()),
            person: schema.add_text_field("person", words.clone()),
            own: schema.add_text_field("own", words),
            own_values: schema.add_text_field("own_values", STRING),
            album: schema.add_text_field("album", STRING),
            album_name: schema.add_text_field(ALBUM_NAME, column.clone()),
            person_name: schema.add_text_field(PERSON_NAME, column.clone()),
            tag: schema.add_text_field("tag", STRING),
            tag_name: schema.add_text_field(TAG_NAME, column.clone()),
            camera_name: schema.add_text_field(CAMERA_NAME, column.clone()),
            place_name: schema.add_text_field(PLACE_NAME, column),
            flag: schema.add_text_field("flag", STRING),
            kind: schema.add_text_field("kind", STRING),
            kind_of_parts: schema.add_text_field("kind_of_parts", STRING),
            device: schema.add_text_field("device", STRING),
            taken: schema.add_i64_field(TAKEN, FAST),
            taken_last: schema.add_i64_field("taken_last", FAST),
            day: schema.add_u64_field("day", FAST),
            day_last: schema.add_u64_field("day_last", FAST),
            bytes: schema.add_u64_field("bytes", FAST),
            pixels: schema.add_u64_field("pixels", FAST),
            width: schema.add_u64_field("width", FAST),
            height: schema.add_u64_field("height", FAST),
            year: schema.add_i64_field(YEAR, FAST),
            iso: schema.add_u64_field("iso", FAST),
            rating: schema.add_u64_field(RATING, FAST),
            lat: schema.add_f64_field(LAT, FAST),
            lon: schema.add_f64_field(LON, FAST),
            likeness: schema.add_u64_field(LIKENESS, FAST),
            cell: schema.add_u64_field("cell", INDEXED),
            schema: schema.build(),
        }
    }

    /// The term that only this photo's document has.
    pub(crate) fn id_term(&self, id: &PhotoId) -> Term {
        Term::from_field_bytes(self.id, short_id(id))
    }

    /// The document of a file within its item.
    pub(crate) fn document_in_item(
        &self,
        photo: &Photo,
        is_part: bool,
        parts: &[Photo],
        naming: Naming,
        cache: &mut WordCache,
    ) -> TantivyDocument {
        let mut document = self.document(photo, cache);
        if let Some(position) = photo.position {
            self.add_place(&mut document, photo, position, naming, cache);
        }
        if is_part {
            document.add_text(self.flag, PART);
        }
        // A Live Photo is no video, but a photo with a RAW file is also found as that.
        let kinds = parts.iter().flat_map(kinds);
        let kinds: BTreeSet<_> = kinds.filter(|kind| kind != "video").collect();
        for kind in kinds {
            document.add_text(self.kind_of_parts, kind);
        }
        document
    }

    /// The document of a file, without its place and its item.
    pub(crate) fn document(&self, photo: &Photo, cache: &mut WordCache) -> TantivyDocument {
        let mut document = TantivyDocument::default();
        document.add_bytes(self.id, short_id(&photo.id));
        for (field, part) in self.id_parts.into_iter().zip(photo.id.0.chunks_exact(8)) {
            document.add_u64(
                field,
                part.iter().fold(0, |n, &byte| n << 8 | u64::from(byte)),
            );
        }
        self.add_words(&mut document, photo, cache);
        for tag in &photo.tags {
            document.add_text(self.tag_name, tag);
        }
        let mut above: Vec<_> = photo
            .tags
            .iter()
            .flat_map(|tag| fold::path_and_above(tag))
            .collect();
        above.sort_unstable();
        above.dedup();
        for path in above {
            document.add_text(self.tag, path);
        }
        for album in &photo.albums {
            document.add_text(self.album, fold::path(album));
            document.add_text(self.album_name, album);
        }
        for person in &photo.people {
            document.add_text(self.person_name, person);
        }
        for (name, value) in &photo.fields {
            for token in own::values(name, value) {
                document.add_text(self.own_values, token);
            }
        }
        for flag in flags(photo) {
            document.add_text(self.flag, flag.token());
        }
        for kind in kinds(photo) {
            document.add_text(self.kind, kind);
        }
        document.add_text(self.device, photo.added_by.to_string());
        document.add_i64(self.taken, photo.taken_at.wall_ms);
        document.add_i64(self.taken_last, photo.taken_at.possible_ms().end - 1);
        document.add_i64(self.year, photo.taken_at.month().year.into());
        let (first, last) = days(photo);
        document.add_u64(self.day, calendar::day_number(first));
        document.add_u64(self.day_last, calendar::day_number(last));
        document.add_u64(self.bytes, photo.size);
        let (width, height) = size(photo);
        if width * height > 0 {
            document.add_u64(self.width, width);
            document.add_u64(self.height, height);
            document.add_u64(self.pixels, width * height);
        }
        document.add_u64(self.rating, photo.rating.into());
        if let Some(iso) = photo.metadata.exposure.iso {
            document.add_u64(self.iso, iso.into());
        }
        if let Some(likeness) = photo.metadata.likeness {
            let is_video = photo.metadata.kind == kinfolio_catalog::Kind::Video;
            document.add_u64(
                self.likeness,
                if is_video {
                    likeness ^ VIDEO_LIKENESS
                } else {
                    likeness
                },
            );
        }
        if let Some(position) = photo.position {
            document.add_f64(self.lat, position.lat);
            document.add_f64(self.lon, position.lon);
            for cell in geo::cells_of(position.lat, position.lon) {
                document.add_u64(self.cell, cell);
            }
        }
        document
    }

    fn add_place(
        &self,
        document: &mut TantivyDocument,
        photo: &Photo,
        Position { lat, lon }: Position,
        naming: Naming,
        cache: &mut WordCache,
    ) {
        for own in &photo.own_places {
            document.add_text(self.area, place_terms::of_own(own));
        }
        if naming == Naming::Former {
            let names: Vec<_> = kinfolio_places::former_names(lat, lon)
                .iter()
                .map(|name| cache.words(name))
                .collect();
            document.add_text(self.text, whole(&names));
            document.add_text(self.place_words, whole(&names));
            return document.add_text(self.beginning, words::beginnings(names.iter()));
        }
        let place = kinfolio_places::place(lat, lon);
        let own = photo.own_place();
        for area in &place.areas {
            document.add_text(self.area, area.id.to_string());
        }
        for path in place_terms::levels(&place.path(own)) {
            document.add_text(self.place_path, path);
        }
        if let Some(name) = place.name(own) {
            document.add_text(self.place_name, name);
            document.add_text(self.place_leaf, place_terms::leaf(&place, own));
        }
    }

    fn add_words(&self, document: &mut TantivyDocument, photo: &Photo, cache: &mut WordCache) {
        let metadata = &photo.metadata;
        let camera = metadata.camera_name();
        let common_name =
            cameras::common_name(&metadata.camera_make, &metadata.camera_model).unwrap_or_default();
        let cameras = [&*camera, &metadata.camera_make, &common_name].map(|text| cache.words(text));
        let lens = [cache.words(&metadata.lens)];
        let described = photo
            .tags
            .iter()
            .chain(&photo.albums)
            .chain([&photo.caption, &photo.title]);
        document.add_text(self.described, cache.described(described));
        let people: Vec<_> = photo.people.iter().map(|name| cache.words(name)).collect();
        for (name, value) in &photo.fields {
            let named =
                |tokens: Vec<String>| tokens.iter().map(|token| own::word(name, token)).collect();
            document.add_text(
                self.own,
                rows(fold::spellings(value).into_iter().map(named)),
            );
        }
        let values = photo.fields.iter().map(|(_, value)| value);
        let texts = [&photo.name, &photo.caption, &photo.title]
            .into_iter()
            .chain(&photo.tags)
            .chain(&photo.albums)
            .chain(values);
        let mut texts: Vec<_> = texts.map(|text| cache.words(text)).collect();
        texts.extend(cameras.iter().chain(&lens).cloned());
        if let Some(names) = photo.typed_place() {
            let names = [cache.words(names)];
            document.add_text(self.place_words, whole(&names));
            texts.extend(names);
        }
        // Names of people have no parts: Johanna is not Anna.
        let people_text = whole(&people);
        document.add_text(self.text, whole_and_parts(&texts) + &people_text);
        document.add_text(
            self.beginning,
            words::beginnings(texts.iter().chain(&people)),
        );
        document.add_text(self.person, people_text);
        document.add_text(self.camera, whole_and_parts(&cameras));
        document.add_text(self.lens, whole_and_parts(&lens));
        document.add_text(self.folder, whole_and_parts(&[cache.words(&photo.folder)]));
        for folder in photo.folders() {
            document.add_text(self.folders, whole_and_parts(&[cache.words(folder)]));
            for (end, _) in folder.match_indices('/').chain([(folder.len(), "")]) {
                document.add_text(self.folder_path, &folder[..end]);
            }
        }
        if !camera.is_empty() {
            document.add_text(self.camera_name, camera);
        }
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
        }
    }
}

/// Ids are hashes, so half their length is unique. Each further byte makes the dictionary larger and slower to build.
fn short_id(id: &PhotoId) -> &[u8] {
    &id.0[..16]
}

/// The first and the last day on which it may have been taken.
fn days(photo: &Photo) -> (Date, Date) {
    let possible = photo.taken_at.possible_ms();
    (
        calendar::date_of(possible.start),
        calendar::date_of(possible.end - 1),
    )
}

fn size(photo: &Photo) -> (u64, u64) {
    let (width, height) = photo.shown_size();
    (width.into(), height.into())
}

fn flags(photo: &Photo) -> impl Iterator<Item = Flag> {
    let (width, height) = size(photo);
    let (first, last) = days(photo);
    let easter = calendar::easter(first.year());
    let flags = [
        (Flag::Favorite, photo.favorite),
        (Flag::Trashed, photo.trashed),
        (Flag::Hidden, photo.hidden),
        (Flag::Archived, photo.archived),
        (Flag::Gps, photo.position.is_some()),
        (Flag::Date, photo.has_date),
        (Flag::OtherFile, photo.metadata.kind == Kind::File),
        (Flag::Caption, !photo.caption.is_empty()),
        (Flag::Conflict, !photo.conflicts.is_empty()),
        (Flag::Tags, !photo.tags.is_empty()),
        (Flag::Albums, !photo.albums.is_empty()),
        (Flag::People, !photo.people.is_empty()),
        (Flag::Video, photo.metadata.kind == Kind::Video),
        (Flag::Pending, photo.pending),
        (Flag::Portrait, width < height),
        (Flag::Landscape, width > height),
        (Flag::Square, width == height && width > 0),
        // The screens of phones, and so their screenshots, are up to 21:9.
        (Flag::Panorama, width * 5 >= height * 12 && height > 0),
        (
            Flag::Easter,
            easter.is_some_and(|(friday, monday)| friday <= first && last <= monday),
        ),
    ];
    flags
        .into_iter()
        .filter_map(|(flag, set)| set.then_some(flag))
}

/// All values of `type:` that match the photo.
fn kinds(photo: &Photo) -> Vec<String> {
    let kind = match photo.metadata.kind {
        Kind::Photo => "photo",
        Kind::Raw => "raw",
        Kind::Video => "video",
        Kind::File => "file",
    };
    let mut kinds = vec![kind.to_owned()];
    let mime = fold::fold(&photo.metadata.mime);
    if let Some((_, subtype)) = mime.split_once('/') {
        kinds.push(subtype.to_owned());
        kinds.push(mime);
    }
    if let Some((_, extension)) = photo.name.rsplit_once('.') {
        kinds.push(fold::fold(extension));
    }
    kinds.sort_unstable();
    kinds.dedup();
    kinds
}

fn whole(texts: &[Rc<Words>]) -> String {
    texts.iter().map(|words| words.whole.as_str()).collect()
}

fn whole_and_parts(texts: &[Rc<Words>]) -> String {
    texts
        .iter()
        .flat_map(|words| [words.whole.as_str(), &words.parts])
        .collect()
}
