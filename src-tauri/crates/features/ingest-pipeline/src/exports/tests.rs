//! The limits for exports, and the dates of Instagram.

use std::collections::BTreeMap;

use serde_json::json;

use super::*;

/// Files with these paths and texts.
pub(crate) struct Texts(BTreeMap<PathBuf, String>);

impl Texts {
    pub(crate) fn of<P: Into<PathBuf>, T: Into<String>>(
        files: impl IntoIterator<Item = (P, T)>,
    ) -> Self {
        let files = files.into_iter();
        Self(
            files
                .map(|(path, text)| (path.into(), text.into()))
                .collect(),
        )
    }

    /// What the exports say about each file that they know, after the rules for a browser.
    pub(crate) fn infos(&self) -> BTreeMap<String, ExportInfo> {
        let paths = Vec::from_iter(self.0.keys().map(|path| path.display().to_string()));
        let texts = Vec::from_iter(self.0.values());
        let read = |at: usize| Ok(texts[at].clone().into_bytes());
        let infos = crate::pipeline::dropped::export_infos(&paths, &read);
        let infos = infos.into_iter();
        infos.map(|(at, info)| (paths[at].clone(), info)).collect()
    }
}

/// A Facebook post whose text of 10 kB belongs to each of its photos.
fn post(number: usize, photos: usize) -> (String, String) {
    let photo = |at| json!({ "uri": format!("{number}/{at}.jpg") });
    let post = json!([{
        "data": [{ "post": "word ".repeat(1990) }],
        "attachments": Vec::from_iter((0..photos).map(photo)),
    }]);
    let name = format!("your_facebook_activity/posts_{number}.json");
    (name, post.to_string())
}

fn too_large(files: Vec<(String, String)>) -> Vec<String> {
    let infos = Texts::of(files).infos().into_iter();
    let cut = infos.filter(|(_, info)| info.advice == Some(messages::EXPORT_TOO_LARGE.into()));
    cut.map(|(path, _)| path).collect()
}

#[test]
fn one_text_for_many_photos_is_cut_at_the_limit() {
    let flickr = json!({ "albums": [{ "title": "a".repeat(200), "photos": vec![1; 200_000] }] });
    for file in [
        post(1, 20_000),
        ("albums.json".to_owned(), flickr.to_string()),
    ] {
        assert_eq!(too_large(vec![file.clone()]), [file.0]);
    }
}

#[test]
fn many_files_share_one_limit() {
    let files = Vec::from_iter((0..5).map(|number| post(number, 6_000)));
    assert_eq!(too_large(files), ["your_facebook_activity/posts_4.json"]);
}

#[test]
fn a_file_with_too_many_small_values_is_not_parsed() {
    let name = "your_facebook_activity/posts_1.json".to_owned();
    let text = format!("[{}0]", r#"{"uri":"a"},"#.repeat(300_000));
    assert_eq!(too_large(vec![(name.clone(), text)]), [name]);
}

#[test]
fn instagram_has_the_time_of_the_camera_in_old_and_new_exports() {
    for list in [
        "your_instagram_activity/media/posts_1.json",
        "content/posts_1.json",
    ] {
        for (written, expected) in [
            ("2015:08:09 10:11:12", Some("2015-08-09 10:11:12")),
            ("20150809T101112.000Z", Some("2015-08-09 10:11:12Z")),
            ("0000:00:00 00:00:00", None),
        ] {
            let camera =
                json!({ "exif_data": [{ "iso": 100 }, { "date_time_original": written }] });
            let post = json!([{ "media": [{
                "uri": "media/posts/202107/1.jpg",
                "creation_timestamp": 1_625_400_000,
                "media_metadata": { "photo_metadata": camera },
            }] }]);
            let photo = "anna_20210801/media/posts/202107/1.jpg";
            let files = [
                (format!("anna_20210801/{list}"), post.to_string()),
                (photo.to_owned(), String::new()),
            ];
            let entry = &Texts::of(files).infos()[photo].entry;
            assert_eq!(
                (entry.account().original, entry.dated_ms),
                (
                    expected.and_then(kinfolio_formats::taken::from_iso),
                    Some(1_625_400_000_000)
                ),
                "{list}, {written}"
            );
        }
    }
}

#[test]
fn the_oldest_exports_of_instagram_have_captions_and_dates() {
    let photo = "anna/photos/201807/a.jpg";
    let list = json!({ "photos": [{ "caption": "Café", "taken_at": "2018-07-04T12:00:00", "path": "photos/201807/a.jpg" }] });
    let infos = Texts::of([
        ("anna/media.json", list.to_string()),
        (photo, String::new()),
    ])
    .infos();
    let entry = &infos[photo].entry;
    assert_eq!(
        (entry.caption.as_deref(), entry.dated_ms),
        (Some("Café"), Some(1_530_705_600_000))
    );
}
