//! Two programs each write a sidecar of their own.

use super::*;

fn xmp(stars: u8, tags: &[&str]) -> Vec<u8> {
    let items = String::from_iter(
        tags.iter()
            .map(|tag| ["<rdf:li>", tag, "</rdf:li>"].concat()),
    );
    let empty = String::from_utf8(sidecar("xmp:Rating", &stars.to_string())).unwrap();
    let content = format!("><dc:subject><rdf:Bag>{items}</rdf:Bag></dc:subject></rdf:Description>");
    empty.replace("/>", &content).into_bytes()
}

#[test]
fn a_value_follows_the_sidecar_that_has_changed_it() {
    const ADOBE: &str = "a.xmp";
    const DARKTABLE: &str = "a.png.xmp";
    for way in WAYS {
        let family = Family::with_pictures(way);
        for (name, stars, tags, expected) in [
            (
                ADOBE,
                4,
                &["garden", "party"][..],
                json!([4, ["garden", "party"]]),
            ),
            (DARKTABLE, 1, &[], json!([4, ["garden", "party"]])),
            (
                DARKTABLE,
                1,
                &["garden", "cake"],
                json!([4, ["cake", "garden", "party"]]),
            ),
            (
                DARKTABLE,
                2,
                &["garden", "cake"],
                json!([2, ["cake", "garden", "party"]]),
            ),
            (ADOBE, 4, &["party"], json!([2, ["cake", "party"]])),
            (ADOBE, 5, &["party"], json!([5, ["cake", "party"]])),
        ] {
            family.write(name, &xmp(stars, tags));
            let record = family.record(&picture(1));
            assert_eq!(
                json!([record["rating"], record["tags"]]),
                expected,
                "{way:?} {name} {tags:?}"
            );
        }
    }
}
