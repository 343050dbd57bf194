//! The XML in which Sony's cameras describe a video: inside it, and in a file such as `C0001M01.XML` beside it. Only
//! this has the camera's name and its time zone.

use encoding_rs::UTF_8;
use quick_xml::Reader;
use quick_xml::events::Event;

use super::movie::Movie;
use super::video_texts::Field;

/// The recording time and the camera, as far as they come before a damaged place. `None` for other XML.
pub(super) fn read(xml: &[u8]) -> Option<Movie> {
    let mut reader = Reader::from_reader(xml);
    let mut clip = None;
    loop {
        let element = match reader.read_event() {
            Ok(Event::Start(element) | Event::Empty(element)) => element,
            Ok(Event::Eof) | Err(_) => return clip,
            Ok(_) => continue,
        };
        let attributes: &[(&str, Field)] = match element.local_name().into_inner() {
            "NonRealTimeMeta" => &[],
            _ if clip.is_none() => return None,
            "CreationDate" => &[("value", Field::Date)],
            "Device" => &[("manufacturer", Field::Make), ("modelName", Field::Model)],
            _ => &[],
        };
        let movie: &mut Movie = clip.get_or_insert_default();
        for (name, field) in attributes {
            if let Ok(Some(attribute)) = element.try_get_attribute(name) {
                movie.take(*field, attribute.value.as_bytes(), UTF_8);
            }
        }
    }
}
