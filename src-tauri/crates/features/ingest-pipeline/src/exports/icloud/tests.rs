//! What iCloud's lists say about each file, and what the receipt says.

use std::fmt::Write;

use kinfolio_formats::messages::HIDDEN_IN_DOUBT;

use crate::exports::tests::Texts;
use crate::messages;

/// Expects a line for each photo, and for each list about which there is something to say. `files` are below an
/// export's folder, and those without a text are photos.
#[track_caller]
fn check(files: &[(&str, &str)], expected: &str) {
    let inside = |(path, text): &(&str, &str)| (format!("iCloud {path}"), (*text).to_owned());
    let infos = Texts::of(files.iter().map(inside)).infos();
    let mut lines = Vec::new();
    for (path, _) in files {
        let info = infos.get(&format!("iCloud {path}")).cloned();
        let (entry, advice) = info
            .map(|info| (info.entry, info.advice))
            .unwrap_or_default();
        let mut line = path.rsplit('/').next().unwrap().to_owned();
        for (is_set, word) in [
            (entry.hidden && !entry.is_in_doubt, " hidden"),
            (entry.is_in_doubt, " waits"),
            (entry.is_deleted, " deleted"),
            (entry.favorite, " favourite"),
        ] {
            line.extend(is_set.then_some(word));
        }
        if let Some(ms) = entry.dated_ms {
            write!(
                line,
                " {:.4}",
                jiff::Timestamp::from_millisecond(ms).unwrap().to_string()
            )
            .unwrap();
        }
        for album in &entry.albums {
            write!(line, " in {album}").unwrap();
        }
        let is_about_doubt = [HIDDEN_IN_DOUBT, messages::HIDDEN_UNCLEAR]
            .iter()
            .any(|text| advice == Some((*text).into()));
        assert_eq!(
            is_about_doubt,
            entry.is_in_doubt && !entry.is_notes(),
            "{path}"
        );
        if let Some(advice) = advice.filter(|_| !is_about_doubt) {
            write!(
                line,
                ": {}",
                advice.to_string().split(['.', ';']).next().unwrap()
            )
            .unwrap();
        }
        if !entry.is_notes() || line.contains(':') {
            lines.push(line);
        }
    }
    let expected = Vec::from_iter(expected.lines().map(str::trim));
    assert_eq!(lines, expected);
}

const HEAD: &str = "imgName,favorite,hidden,deleted,originalCreationDate\n";

#[test]
fn the_rows_of_one_name_go_to_its_files_in_the_order_of_all_lists() {
    let list =
        |favorite: &str, year: u16| format!("{HEAD}a.jpg,{favorite},no,no,{year}-01-02 10:00");
    check(
        &[
            ("1/Photos/Photo Details-10.csv", &list("no", 2023)),
            ("1/Photos/Photo Details-2.csv", &list("yes", 2019)),
            ("1/Photos/Photo Details.csv", &list("no", 2015)),
            ("1/Photos/A.JPG", ""),
            ("1/Photos/A-1.JPG", ""),
            ("1/Photos/A (2).JPG", ""),
        ],
        "A.JPG 2015
        A-1.JPG favourite 2019
        A (2).JPG 2023",
    );
}

#[test]
fn a_photo_is_shown_only_if_every_row_that_may_mean_it_says_so() {
    let first = "imgName,hidden\nboth.jpg,yes\none.jpg,no\nlive.heic,yes\nopen.heic,no\n";
    let second = "imgName,hidden\nboth.jpg,yes\none.jpg,yes\n";
    check(
        &[
            ("1/Photos/Photo Details.csv", first),
            ("1/Photos/Photo Details-1.csv", second),
            ("1/Photos/both.jpg", ""),
            ("1/Photos/both-1.jpg", ""),
            ("1/Photos/one.jpg", ""),
            ("1/Photos/one-1.jpg", ""),
            ("1/Photos/live.heic", ""),
            ("1/Photos/live.mov", ""),
            ("1/Photos/open.heic", ""),
            ("1/Photos/open.mov", ""),
        ],
        "both.jpg hidden
        both-1.jpg hidden
        one.jpg waits
        one-1.jpg waits
        live.heic hidden
        live.mov hidden
        open.heic
        open.mov",
    );
}

#[test]
fn a_file_whose_own_name_has_a_number_keeps_its_row() {
    let list = "imgName,favorite,hidden\na.jpg,no,no\na-1.jpg,yes,no\na.jpg,no,no\n";
    let files = ["1/Photos/a.jpg", "1/Photos/a-1.jpg", "1/Photos/a-2.jpg"].map(|path| (path, ""));
    check(
        &[&[("1/Photos/Photo Details.csv", list)], &files[..]].concat(),
        "a.jpg\na-1.jpg favourite\na-2.jpg",
    );
    // Here the second `a.jpg` may have taken the name `a-1.jpg`.
    let list = "imgName,hidden\na.jpg,no\na.jpg,yes\na-1.jpg,no\n";
    let files = ["1/Photos/a.jpg", "1/Photos/a-1.jpg", "1/Photos/a-1-1.jpg"].map(|path| (path, ""));
    check(
        &[&[("1/Photos/Photo Details.csv", list)], &files[..]].concat(),
        "Photo Details.csv hidden: rows of this list have no file among those imported (1): a
        a.jpg waits
        a-1.jpg waits
        a-1-1.jpg waits",
    );
}

#[test]
fn a_photo_is_left_out_only_if_every_row_of_its_name_calls_it_deleted() {
    let list = "imgName,deleted\ngone.jpg,yes\ngone.jpg,yes\none.jpg,yes\none.jpg,no\n";
    check(
        &[
            ("1/Photos/Photo Details.csv", list),
            ("1/Photos/gone.jpg", ""),
            ("1/Photos/gone-1.jpg", ""),
            ("1/Photos/one.jpg", ""),
        ],
        "Photo Details.csv: rows of this list have no file among those imported (1): one
        gone.jpg deleted
        gone-1.jpg deleted
        one.jpg: it may be one that was deleted in iCloud, because several photos have its name",
    );
}

#[test]
fn columns_are_found_in_any_order_and_below_titles() {
    for list in [
        "Hidden;Favorite;imgName\nyes;no;a.jpg\nno;yes;b.jpg",
        "sep=;\r\nPhoto Details;;\r\n;;\r\n\"imgName\";favorite;hidden\r\na.jpg;no;yes\r\nb.jpg;yes;no\r\n;;",
        "Images\n\nfavorite\timg name\thidden\nFALSE\ta.jpg\tTRUE\nTRUE\tb.jpg\tFALSE\n",
    ] {
        for name in ["1/Photos/Photo Details.csv", "1/Photos/Fotodetails.csv"] {
            check(
                &[(name, list), ("1/Photos/a.jpg", ""), ("1/Photos/b.jpg", "")],
                "a.jpg hidden\nb.jpg favourite",
            );
        }
    }
}

#[test]
fn the_photos_of_a_list_that_is_not_understood_wait() {
    for (name, list) in [
        ("Photo Details.csv", " "),
        ("Photo Details.csv", "imgName,Ausgeblendet\na.jpg,nein"),
        ("Fotodetails.csv", "Bildname;Ausgeblendet\na.jpg;ja"),
    ] {
        check(
            &[(&format!("1/Photos/{name}"), list), ("1/Photos/a.jpg", "")],
            &format!(
                "{name} waits: the columns of this list are not those that Apple writes, such as imgName and hidden\na.jpg waits"
            ),
        );
    }
    // A row that is cut off does not say no.
    check(
        &[
            (
                "1/Photos/Photo Details.csv",
                "imgName,favorite,hidden\nb.jpg,no,no\na.jpg,no",
            ),
            ("1/Photos/a.jpg", ""),
            ("1/Photos/b.jpg", ""),
        ],
        "a.jpg waits\nb.jpg",
    );
    // A person's own list hides nothing.
    check(
        &[
            ("Drive/Trip/order.csv", "a.jpg,2\n"),
            ("Drive/Trip/a.jpg", ""),
        ],
        "order.csv\na.jpg",
    );
}

#[test]
fn what_stays_unmatched_is_named() {
    let files = |list| {
        [
            ("1/Photos/Photo Details.csv", list),
            ("1/Photos/12_30.jpg", ""),
        ]
    };
    check(
        &files("imgName,hidden\n12:30,no"),
        "Photo Details.csv: rows of this list have no file among those imported (1): 12:30
        12_30.jpg: iCloud's lists do not have its name, so it has no date or favourite from there",
    );
    check(
        &files("imgName,hidden\n12:30,yes"),
        "Photo Details.csv hidden: rows of this list have no file among those imported (1): 12:30
        12_30.jpg waits",
    );
}

#[test]
fn a_row_finds_its_photo_in_another_part() {
    check(
        &[
            (
                "1/Photos/Photo Details.csv",
                "imgName,hidden\na.jpg,no\nb.jpg,yes",
            ),
            ("1/Photos/a.jpg", ""),
            ("2/Photos/b.jpg", ""),
        ],
        "a.jpg\nb.jpg hidden",
    );
}

#[test]
fn albums_have_any_header_and_count_for_all_parts() {
    check(
        &[
            ("1/Albums/A.csv", "Images\na.jpg\nb, c.jpg"),
            ("1/Albums/B.csv", "imgName\na.jpg\na.jpg"),
            (
                "1/Albums/C.csv",
                "Summer\n\nnumber,imageName\n1,\"b, c.jpg\"\n2,gone.jpg",
            ),
            ("1/Albums/D.csv", "Bilder\nb, c.jpg"),
            ("1/Memories/E.csv", "imageName\nb, c.jpg"),
            (
                "1/Photos/Photo Details.csv",
                "imgName,hidden\na.jpg,no\na.jpg,no",
            ),
            ("1/Photos/a.jpg", ""),
            ("1/Photos/a-1.jpg", ""),
            ("2/Photos/b, c.jpg", ""),
        ],
        "A.csv: names in this list fit several photos (1): a
        C.csv: rows of this list have no file among those imported (1): gone
        a.jpg in A in B
        a-1.jpg in B
        b, c.jpg in A in C in D",
    );
}

#[test]
fn a_photo_without_a_row_waits_in_every_part_if_a_list_may_have_lost_rows() {
    for (name, list) in [
        ("Photo Details.csv", "imgName,hidden,deleted"),
        (
            "Photo Details.csv",
            "imgName,hidden,deleted,importDate\nb.jpg,no,no",
        ),
        (
            "Photo Details.csv",
            "imgName,hidden,importDate\nb.jpg,no,\"Monday January 2,2",
        ),
        (
            "Photo Details.csv",
            "imgName,hidden,importDate\nb.jpg,no,\"x\na.jpg,yes,y\nc.jpg,yes,z\"",
        ),
        ("Photo Details-1.csv", "imgName,hidden\nb.jpg,no"),
    ] {
        check(
            &[
                (&format!("1/Photos/{name}"), list),
                ("1/Photos/a.jpg", ""),
                ("2/Photos/c.jpg", ""),
            ],
            &format!(
                "{}a.jpg waits\nc.jpg waits",
                if list.contains("b.jpg") {
                    format!("{name}: rows of this list have no file among those imported (1): b\n")
                } else {
                    String::new()
                }
            ),
        );
    }
}

#[test]
fn a_row_that_is_not_clear_neither_shows_a_photo_nor_leaves_one_out() {
    let files = |list| {
        [
            ("1/Photos/Photo Details.csv", list),
            ("1/Photos/a.jpg", ""),
            ("1/Photos/a.jpg,2.jpg", ""),
        ]
    };
    check(
        &files("imgName,favorite,hidden\na.jpg,no,\n\"a.jpg,2.jpg\",no,no"),
        "a.jpg waits\na.jpg,2.jpg",
    );
    check(
        &files("imgName,hidden\na.jpg,\n\"a.jpg,2.jpg\",yes"),
        "a.jpg\na.jpg,2.jpg hidden",
    );
    check(
        &files("imgName,hidden,deleted\na.jpg,2.jpg,yes,no"),
        "a.jpg waits\na.jpg,2.jpg waits",
    );
    for list in [
        "imgName,hidden,hidden\na.jpg,no,yes",
        "imgName,favorite,\na.jpg,no,yes",
        "imgName,favorite,hidden\nimgName,hidden,favorite\na.jpg,yes,no",
    ] {
        check(
            &files(list),
            "Photo Details.csv waits: the columns of this list are not those that Apple writes, such as imgName and hidden
            a.jpg waits
            a.jpg,2.jpg waits",
        );
    }
}

#[test]
fn a_deleted_row_leaves_out_no_file_that_another_row_may_mean() {
    const KEPT: &str =
        "it may be one that was deleted in iCloud, because several photos have its name";
    check(
        &[
            (
                "1/Photos/Photo Details.csv",
                "imgName,deleted\nScan.jpg,yes\na.jpg,no\na.jpg,no\na-1.jpg,yes",
            ),
            ("1/Photos/Scan 2.jpg", ""),
            ("1/Photos/a.jpg", ""),
            ("1/Photos/a-1.jpg", ""),
        ],
        &format!(
            "Photo Details.csv: rows of this list have no file among those imported (1): a
            Scan 2.jpg: {KEPT}
            a.jpg
            a-1.jpg: {KEPT}"
        ),
    );
}

#[test]
fn the_doubt_about_a_name_reaches_its_file_in_another_part() {
    check(
        &[
            (
                "1/Photos/Photo Details.csv",
                "imgName,hidden\na.jpg,yes\na.jpg,no",
            ),
            ("1/Photos/a.jpg", ""),
            ("2/Photos/a-1.jpg", ""),
        ],
        "a.jpg waits\na-1.jpg waits",
    );
}
