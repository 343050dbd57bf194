//! Titles are edited, searched, exported and imported again.

use std::fs;

use harness::library::{Household, ran};
use serde_json::json;

use crate::export::sidecars::exiftool;
use crate::library::adjustments::gradient;

#[test]
fn a_title_is_edited_and_comes_back_from_an_export() {
    let home = Household::found();
    let file = home.folder("a.jpg");
    fs::write(&file, gradient(0)).unwrap();
    exiftool(&["-XMP:Title=Harvest", "-XMP:Description=October"], &file);
    ran(home.command(["import"]).arg(&file)).succeeded();
    let texts = |home: &Household| {
        let photo = home.json([
            "show",
            home.json(["search", "type:photo"])["photos"][0]["id"]
                .as_str()
                .unwrap(),
        ]);
        json!([photo["title"], photo["caption"]])
    };
    for (number, [title, caption]) in [
        ["Pumpkins & <co>", "October"],
        ["", "October"],
        ["Harvest", ""],
    ]
    .into_iter()
    .enumerate()
    {
        home.run(["edit", "a.jpg", "--title", title, "--caption", caption])
            .succeeded();
        home.finds("pumpkins", u64::from(number == 0));
        let out = home.folder(&number.to_string());
        let other = Household::found();
        ran(home
            .command(["export", "a.jpg", "--sidecars", "--to"])
            .arg(&out))
        .succeeded();
        assert_eq!(
            exiftool(&["-q", "-r", "-s3", "-ext", "xmp", "-Title"], &out).trim(),
            title
        );
        ran(other.command(["import"]).arg(out)).succeeded();
        assert_eq!(texts(&other), json!([title, caption]));
        home.run(["undo"]).succeeded();
        assert_eq!(texts(&home), json!(["Harvest", "October"]));
    }
}
