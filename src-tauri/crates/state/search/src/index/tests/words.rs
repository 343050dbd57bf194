//! Forms of words, and words that are no typos.

use kinfolio_catalog::PhotoAdded;

use super::library::{Library, at, photo, tags};

fn tagged(all: &[&str]) -> Library {
    Library::of((1..).zip(all).map(|(number, tag)| PhotoAdded {
        tags: tags(&[tag]),
        ..photo(&format!("{number}"), "2019-07-01")
    }))
}

#[test]
fn other_forms_are_found_only_where_they_are_asked_for() {
    let long = format!("{}ทะเล", "พาหมาไป".repeat(10));
    let pairs = [
        ("babies", "baby"),
        ("beach", "beaches"),
        ("Häuser", "haus"),
        ("child", "children"),
        ("Hochzeitsfeier", "hochzeit"),
        ("Kindergeburtstagskuchen", "geburtstag"),
        ("Ski-Urlaub", "skiurlaub"),
        ("Sommerfest", "sommer-fest"),
        ("Zoobesuch", "zoo"),
        ("가족여행", "여행"),
        (&long, "ทะเล"),
    ];
    let library = tagged(&pairs.map(|(tag, _)| tag));
    for (number, (_, typed)) in (1..).zip(pairs) {
        library.finds(&[
            (&format!("match:forms {typed} 2019"), &format!("{number}")),
            (&format!("{typed} 2019"), ""),
            (&format!("match:forms \"{typed}\""), ""),
        ]);
    }
}

#[test]
fn arabic_and_hebrew_words_are_found_with_a_joined_article_and_from_any_keyboard() {
    let captions = [
        "الأولاد على البحر",
        "ילדים בים",
        "سفر با عل\u{6cc}",
        "وبالحديقة",
        "כלב",
        "מים",
        "\u{6a9}يك ٢٠ شمعة",
    ];
    let library = Library::of((1..).zip(captions).map(|(number, caption)| PhotoAdded {
        caption: caption.to_owned(),
        ..photo(&format!("{number}"), "2019-07-01")
    }));
    for (typed, found) in [
        ("بحر", "1"),
        ("اولاد", "1"),
        ("بالبحر", "1"),
        ("הילדים", "2"),
        ("בים", "2"),
        ("حديقه", "4"),
        ("הכלב", "5"),
        ("מים", "6"),
        ("\u{643}يك 20", "7"),
    ] {
        library.finds(&[(&format!("match:forms {typed} 2019"), found)]);
    }
    assert!(library.find("match:forms ים ").contains(&"2".to_owned()));
    assert!(library.find("عل\u{64a} ").contains(&"3".to_owned()));
    // A query that acts takes only the word as it is typed.
    library.finds(&[("match:words بحر", "")]);
}

#[test]
fn the_exact_word_comes_before_its_plural_and_its_compounds() {
    let library = tagged(&["Hund", "Hunde", "Hundekuchen", "vacation", "training"]);
    assert_eq!(library.find("match:forms hund "), ["1", "2", "3"]);
    library.finds(&[("hund ", "1 2"), ("match:forms (cat OR rain)", "")]);
}

#[test]
fn near_misses_of_a_person_or_a_country_are_offered_and_not_found() {
    let mut photos: Vec<_> = (1..)
        .zip(["Anna", "Anne", "Hanna", "Annabel", "Rose"])
        .map(|(number, name)| PhotoAdded {
            people: tags(&[name]),
            ..photo(&format!("{number}"), "2019-07-01")
        })
        .collect();
    photos[0].metadata.position = at(53.34, -6.26);
    photos[4].caption = "Annas babies".to_owned();
    let library = Library::of(photos);
    library.finds(&[
        ("Anna ", "1"),
        ("match:forms Anna", "1 5"),
        ("-Anna ", "2 3 4"),
        ("match:forms Rose -baby", "5"),
        ("Anno", "1 2"),
        ("Ann", "1 2 4 5"),
        ("match:forms Rosens", ""),
        ("Iceland", ""),
    ]);
    let offered = |text: &str| {
        let found = library.index.alternatives(
            &library.catalog.view().unwrap(),
            &library.query(text),
            text,
        );
        Vec::from_iter(found.unwrap().into_iter().map(|one| one.query))
    };
    assert_eq!(
        offered("anna 2019"),
        ["Annabel 2019", "Anne 2019", "Hanna 2019"]
    );
    assert_eq!(offered("Iceland"), ["Ireland"]);
    assert_eq!(offered("Ireland"), [""; 0]);
}

#[test]
fn a_year_finds_a_folder_together_with_another_word_of_its_name() {
    let folders = [
        "Scans/Omas Album 1974",
        "1974 Hochzeit",
        "Backup 1974/Hochzeit",
        "Opas Dias/1974",
        "Urlaub1974",
        "Ferien 1974-1980",
    ];
    let library = Library::of((1..).zip(folders).map(|(number, folder)| PhotoAdded {
        folder: folder.to_owned(),
        ..photo(&format!("{number}"), "2021-03-04")
    }));
    library.finds(&[
        ("match:forms Omas Album 1974", "1"),
        ("match:forms 1974 omas", "1"),
        ("match:forms 1974 Hoch", "2"),
        ("match:forms Hochzeit 1974", "2"),
        ("match:forms Opas Dias 1974", "4"),
        ("match:forms Urlaub1974", "5"),
        ("match:forms Ferien 1974-1980", "6"),
        ("match:forms Omas Album 2021", "1"),
        ("match:forms Omas Album 1975", ""),
        ("match:forms 1974", ""),
        ("Omas Album 1974", ""),
    ]);
}
