//! Groups of generated faces.

use kinfolio_metadata::{Area, FaceMark, PeopleInPhoto, Verdict};

use super::{GroupId, Groups, PhotoFaces, named_areas};
use crate::clusters::tests::{face, photo};
use crate::{Clusters, Face};

/// Photos, each with the faces of generated people from left to right.
struct Album(Vec<(Vec<Face>, PeopleInPhoto)>);

fn area(position: usize) -> Area {
    let left = position as u16 * 2000;
    [left, 0, left + 1500, 1500].try_into().unwrap()
}

impl Album {
    fn of(photos: &[&[u64]]) -> Album {
        let mut noise = fastrand::Rng::with_seed(9);
        let mut new = |(at, &person)| Face {
            area: area(at),
            quality: 100,
            embedding: face(person, &mut noise),
        };
        let photos = photos
            .iter()
            .map(|people| people.iter().enumerate().map(&mut new).collect());
        Album(
            photos
                .map(|faces| (faces, PeopleInPhoto::default()))
                .collect(),
        )
    }

    fn label(&mut self, photo: usize, name: &str) {
        self.0[photo].1.names.push(name.to_owned());
    }

    fn mark(&mut self, photo: usize, position: usize, verdict: Verdict) {
        if let Verdict::Is(name) = &verdict {
            self.label(photo, name);
        }
        self.0[photo].1.marks.push((
            FaceMark {
                area: area(position),
                verdict,
            },
            1,
        ));
    }

    fn groups(&self) -> Groups {
        let numbered = || self.0.iter().enumerate();
        let all = numbered().flat_map(|(n, one)| {
            one.0
                .iter()
                .map(move |face| (photo(n), face.embedding.clone()))
        });
        let clusters = Clusters::default().of(&all.collect::<Vec<_>>());
        let mut rest = clusters.as_slice();
        let photos = numbered().map(|(n, (faces, people))| PhotoFaces {
            photo: photo(n),
            faces,
            clusters: rest.split_off(..faces.len()).unwrap(),
            people,
        });
        Groups::of(&photos.collect::<Vec<_>>())
    }

    /// The names of all faces, with `?` after suggestions, `-` for none, and `|` between photos.
    fn names(&self) -> String {
        let groups = self.groups();
        let names = (0..self.0.len()).map(|n| {
            let names = groups.in_photo(&photo(n)).iter().map(|one| {
                format!(
                    "{}{}",
                    one.group.name().unwrap_or("-"),
                    if one.is_suggested { "?" } else { "" }
                )
            });
            names.collect::<Vec<_>>().join(" ")
        });
        names.collect::<Vec<_>>().join("|")
    }
}

fn is(name: &str) -> Verdict {
    Verdict::Is(name.to_owned())
}

#[test]
fn one_named_face_suggests_the_others_until_they_are_rejected() {
    let mut album = Album::of(&[&[1], &[2, 1], &[1], &[2]]);
    album.mark(0, 0, is("A"));
    assert_eq!(album.names(), "A|- A?|A?|-");
    album.mark(2, 0, Verdict::IsNot("A".to_owned()));
    assert_eq!(album.names(), "A|- A?|-|-");
    album.mark(1, 1, is("A"));
    album.0[1].1.names.clear();
    assert_eq!(album.names(), "A|- -|-|-");
}

#[test]
fn a_child_has_several_clusters() {
    let mut album = Album::of(&[&[1], &[1], &[2], &[2]]);
    album.mark(0, 0, is("A"));
    album.mark(2, 0, is("A"));
    assert_eq!(album.names(), "A|A?|A|A?");
}

#[test]
fn twins_keep_their_names_and_nobody_is_suggested_twice_in_a_photo() {
    let mut album = Album::of(&[&[1], &[1], &[1, 1]]);
    album.mark(0, 0, is("A"));
    album.mark(1, 0, is("B"));
    let names = album.names();
    assert!(
        names.starts_with("A|B|")
            && names.matches('A').count() <= 2
            && names.matches('B').count() <= 2,
        "{names}"
    );
}

#[test]
fn names_without_rectangles_find_their_faces_unless_that_is_ambiguous() {
    let mut album = Album::of(&[&[1, 2], &[2, 1], &[1, 3], &[1], &[4, 5], &[5, 4], &[6]]);
    for (photo, names) in [
        (0, "AB"),
        (1, "AB"),
        (2, "A"),
        (4, "CD"),
        (5, "CD"),
        (6, "E"),
    ] {
        names
            .chars()
            .for_each(|name| album.label(photo, &name.to_string()));
    }
    assert_eq!(album.names(), "A -|- A|A -|A?|- -|- -|E");
}

#[test]
fn a_named_face_stays_if_the_model_does_not_find_it() {
    let mut album = Album::of(&[&[]]);
    album.mark(0, 1, is("A"));
    album.mark(0, 2, Verdict::Cover);
    assert_eq!(album.names(), "A");
    assert_eq!(named_areas(&album.0[0].1), [("A".to_owned(), area(1))]);
}

#[test]
fn a_group_is_listed_from_five_photos_on_and_stays_hidden_while_it_grows() {
    let only = |album: &Album| album.groups().all.pop_first().unwrap();
    let (id, group) = only(&Album::of(&[&[1_u64] as &[u64]; 4]));
    assert!(!group.is_listed());
    let mut album = Album::of(&[&[1_u64] as &[u64]; 5]);
    album.mark(0, 0, Verdict::Hidden(true));
    album.mark(1, 0, Verdict::Cover);
    let (later, group) = only(&album);
    assert!(later == id && group.is_listed() && group.is_hidden());
    assert_eq!(group.cover().unwrap().photo, photo(1));
}

#[test]
fn each_face_is_always_in_one_group_and_the_last_decision_wins() {
    for seed in 0..200 {
        let mut random = fastrand::Rng::with_seed(seed);
        let people: Vec<_> = (0..8).map(|_| [random.u64(..3), random.u64(..3)]).collect();
        let mut album = Album::of(&people.iter().map(|one| &one[..]).collect::<Vec<_>>());
        for _ in 0..12 {
            let n = random.usize(..8);
            let position = random.usize(..2);
            let name = ["A", "B"][random.usize(..2)];
            let verdicts = [
                is(name),
                Verdict::IsNot(name.to_owned()),
                Verdict::Group(random.u64(..2)),
            ];
            let verdict = verdicts[random.usize(..3)].clone();
            album.mark(n, position, verdict.clone());
            let groups = album.groups();
            assert_eq!(
                groups
                    .all
                    .values()
                    .map(|group| group.members.len())
                    .sum::<usize>(),
                16
            );
            let group = &groups.in_photo(&photo(n))[position].group;
            match verdict {
                Verdict::Group(number) => assert_eq!(*group, GroupId::Unnamed(number)),
                other => assert_eq!(group.name() == Some(name), other == is(name), "seed {seed}"),
            }
        }
    }
}
