//! Fills the fields of the schema from a photo's record.

use std::collections::BTreeSet;
use std::rc::Rc;

use jiff::civil::Date;
use kinfolio_catalog::{Kind, Naming, PhotoFile, Position, name_order};
use tantivy::TantivyDocument;

use super::{Fields, short_id};
use crate::query::Flag;
use crate::rows::rows;
use crate::words::{self, WordCache, Words};
use crate::{as_typed, calendar, cameras, fold, folder_years, geo, own, place_terms};

/// These bits are flipped in the perceptual hash of a video, so that it looks only like other videos.
const VIDEO_LIKENESS: u64 = 0x9e37_79b9_7f4a_7c15;

/// Most documents fit into this, so their buffer never has to grow.
const DOCUMENT_BYTES_USUAL: usize = 1_536;

impl Fields {
    /// The document of a file within its photo.
    pub(crate) fn document_in_whole_photo(
        &self,
        photo: &PhotoFile,
        parts: &[PhotoFile],
        naming: Naming,
        cache: &mut WordCache,
    ) -> TantivyDocument {
        let mut document = self.document(photo, cache);
        if let Some(position) = photo.position {
            self.add_place(&mut document, photo, position, naming, cache);
        }
        let on_trip = photo.trip_area.map(place_terms::of_trip);
        for area in on_trip.iter().flat_map(|place| &place.areas) {
            document.add_text(self.trip_area, area.id.to_string());
        }
        // A Live Photo is no video, but a photo with a RAW file is also found as that.
        let kinds = parts.iter().flat_map(kinds);
        let kinds: BTreeSet<_> = kinds.filter(|kind| kind != "video").collect();
        for kind in kinds {
            document.add_text(self.kind_of_parts, kind);
        }
        document
    }

    /// The document of a file, without its place and its photo.
    pub(crate) fn document(&self, photo: &PhotoFile, cache: &mut WordCache) -> TantivyDocument {
        let mut document = TantivyDocument::with_capacity(DOCUMENT_BYTES_USUAL);
        document.add_bytes(self.id, &short_id(&photo.id));
        for (field, part) in self.id_parts.into_iter().zip(photo.id.0.chunks_exact(8)) {
            document.add_u64(
                field,
                part.iter().fold(0, |n, &byte| n << 8 | u64::from(byte)),
            );
        }
        self.add_words(&mut document, photo, cache);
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
        document.add_i64(self.added, photo.arrived_ms.unwrap_or(i64::MAX));
        document.add_u64(self.sender, kinfolio_catalog::senders::sender_key_of(photo));
        document.add_i64(self.taken, photo.taken_at.wall_ms);
        document.add_i64(self.taken_last, photo.taken_at.possible_ms().end - 1);
        let order = name_order::of(photo);
        if order != 0 {
            document.add_u64(self.name_order[0], (order >> 64) as u64);
            document.add_u64(self.name_order[1], order as u64);
        }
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
        photo: &PhotoFile,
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

    fn add_words(&self, document: &mut TantivyDocument, photo: &PhotoFile, cache: &mut WordCache) {
        let metadata = &photo.metadata;
        let camera = metadata.camera_name();
        let common_name =
            cameras::common_name(&metadata.camera_make, &metadata.camera_model).unwrap_or_default();
        let cameras = [&*camera, &metadata.camera_make, &common_name].map(|text| cache.words(text));
        let lens = [cache.words(&metadata.lens)];
        let described = [&photo.caption, &photo.title].into_iter();
        document.add_text(self.described, cache.described(described));
        for (name, value) in &photo.fields {
            let named =
                |tokens: Vec<String>| tokens.iter().map(|token| own::word(name, token)).collect();
            document.add_text(
                self.own,
                rows(fold::spellings(value).into_iter().map(named)),
            );
        }
        self.add_spellings(
            document,
            photo,
            &[&*camera, &metadata.camera_make, &common_name],
        );
        let values = photo.fields.iter().map(|(_, value)| value);
        let texts = [&photo.name, &photo.caption, &photo.title]
            .into_iter()
            .chain(values);
        let mut texts: Vec<_> = texts.map(|text| cache.words(text)).collect();
        texts.extend(cameras.iter().chain(&lens).cloned());
        if let Some(names) = photo.typed_place() {
            let names = [cache.words(names)];
            document.add_text(self.place_words, whole(&names));
            texts.extend(names);
        }
        document.add_text(self.text, whole_and_parts(&texts));
        document.add_text(self.beginning, words::beginnings(texts.iter()));
        document.add_text(self.camera, whole_and_parts(&cameras));
        document.add_text(self.lens, whole_and_parts(&lens));
        document.add_text(self.folder, whole_and_parts(&[cache.words(&photo.folder)]));
        for folder in photo.folders() {
            document.add_text(self.folders, whole_and_parts(&[cache.words(folder)]));
            for term in folder_years::terms(folder, cache) {
                document.add_text(self.folder_years, term);
            }
            for (end, _) in folder.match_indices('/').chain([(folder.len(), "")]) {
                document.add_text(self.folder_path, &folder[..end]);
            }
        }
        if !camera.is_empty() {
            document.add_text(self.camera_name, camera);
        }
    }

    fn add_spellings(&self, document: &mut TantivyDocument, photo: &PhotoFile, cameras: &[&str]) {
        let lens = photo.metadata.lens.as_str();
        let mut texts: Vec<&str> = vec![&photo.name, &photo.caption, &photo.title, lens];
        texts.extend(photo.fields.iter().map(|(_, value)| value.as_str()));
        texts.extend(cameras);
        texts.extend(photo.typed_place());
        let folders: Vec<_> = photo.folders().map(String::as_str).collect();
        for (field, texts) in [
            (self.text, &texts[..]),
            (self.camera, cameras),
            (self.lens, &[lens][..]),
            (self.folder, &[photo.folder.as_str()][..]),
            (self.folders, &folders[..]),
        ] {
            for term in as_typed::terms(field, texts) {
                document.add_text(self.spelling, term);
            }
        }
    }
}

/// The first and the last day on which it may have been taken.
fn days(photo: &PhotoFile) -> (Date, Date) {
    let possible = photo.taken_at.possible_ms();
    (
        calendar::date_of(possible.start),
        calendar::date_of(possible.end - 1),
    )
}

fn size(photo: &PhotoFile) -> (u64, u64) {
    let (width, height) = photo.shown_size();
    (width.into(), height.into())
}

/// The flags that are no marks.
fn flags(photo: &PhotoFile) -> impl Iterator<Item = Flag> {
    let (width, height) = size(photo);
    let (first, last) = days(photo);
    let easter = calendar::easter(first.year());
    let flags = [
        (Flag::Gps, photo.position.is_some()),
        (Flag::Date, photo.has_date),
        (Flag::Away, photo.trip_area.is_some()),
        (Flag::OtherFile, photo.metadata.kind == Kind::File),
        (Flag::Caption, !photo.caption.is_empty()),
        (Flag::Video, photo.metadata.kind == Kind::Video),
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
fn kinds(photo: &PhotoFile) -> Vec<String> {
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
