//! Applies the decisions about a photo to the faces that a model has found there.

use kinfolio_metadata::{Area, PeopleInPhoto, Verdict};

use super::{GroupId, PhotoFaces};
use crate::Face;

/// A face with the result of all decisions about it.
#[derive(Debug)]
pub(super) struct Decided<'a> {
    pub(super) area: Area,
    /// The face and its cluster; `None` if only people have seen it.
    pub(super) found: Option<(&'a Face, usize)>,
    pub(super) group: Option<GroupId>,
    /// Whether the group follows from the names of the photo alone.
    pub(super) is_inferred: bool,
    rejected: Vec<&'a str>,
    pub(super) hidden: Option<bool>,
    /// The height at which it was chosen as a cover.
    pub(super) cover: Option<u64>,
}

impl<'a> Decided<'a> {
    fn new(area: Area, found: Option<(&'a Face, usize)>) -> Self {
        Self {
            area,
            found,
            group: None,
            is_inferred: false,
            rejected: Vec::new(),
            hidden: None,
            cover: None,
        }
    }

    pub(super) fn cluster(&self) -> Option<usize> {
        self.found.map(|(_, cluster)| cluster)
    }

    pub(super) fn name(&self) -> Option<&str> {
        self.group.as_ref()?.name()
    }

    pub(super) fn may_be(&self, name: &str) -> bool {
        !self.rejected.contains(&name)
    }

    fn reject(&mut self, name: &'a str) {
        self.rejected.push(name);
        self.group.take_if(|group| group.name() == Some(name));
    }
}

pub(super) fn faces<'a>(photo: &PhotoFaces<'a>) -> Vec<Decided<'a>> {
    let found = photo.faces.iter().zip(photo.clusters);
    let mut faces: Vec<_> = found
        .map(|(face, &cluster)| Decided::new(face.area, Some((face, cluster))))
        .collect();
    for (mark, height) in &photo.people.marks {
        let position = mark
            .area
            .same_face(faces.iter().map(|face| face.area))
            .unwrap_or_else(|| {
                faces.push(Decided::new(mark.area, None));
                faces.len() - 1
            });
        let face = &mut faces[position];
        match &mark.verdict {
            Verdict::Is(name) if photo.people.names.contains(name) => {
                (face.group, face.hidden) = (Some(GroupId::Person(name.clone())), None);
            }
            // Taking a person off the photo says that the face is somebody else.
            Verdict::Is(name) => {
                face.group = None;
                face.reject(name);
            }
            Verdict::IsNot(name) => face.reject(name),
            Verdict::Group(number) => face.group = Some(GroupId::Unnamed(*number)),
            Verdict::Hidden(is_hidden) => face.hidden = Some(*is_hidden),
            Verdict::Cover => face.cover = Some(*height),
        }
        if matches!(
            mark.verdict,
            Verdict::Is(_) | Verdict::IsNot(_) | Verdict::Group(_)
        ) {
            face.cover.take_if(|chosen| *chosen < *height);
        }
    }
    faces.retain(|face| face.found.is_some() || face.name().is_some());
    faces
}

/// The faces of a photo that have names. This needs no model.
pub fn named_areas(people: &PeopleInPhoto) -> Vec<(String, Area)> {
    let photo = PhotoFaces {
        photo: kinfolio_metadata::FileHash([0; 32]),
        faces: &[],
        clusters: &[],
        people,
    };
    faces(&photo)
        .iter()
        .filter_map(|face| Some((face.name()?.to_owned(), face.area)))
        .collect()
}
