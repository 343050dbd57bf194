//! Faces, their groups, decisions about them, and birthdays.

use kinfolio_library::LibraryError;
use kinfolio_library::catalog::{Area, FaceMark, FileHash, Verdict};
use kinfolio_library::recognition::RecognitionError;
use kinfolio_library::recognition::decisions::{Decision, Faces};
use kinfolio_library::recognition::people::Person;
use kinfolio_library::vision::groups::{GroupId, Member};
use serde::{Deserialize, Serialize};

use super::State;

/// The place of a face.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FaceRef {
    /// The photo's id.
    #[cfg_attr(feature = "openapi", schema(value_type = String))]
    pub photo: FileHash,
    /// Left, top, right and bottom, in ten-thousandths of the upright picture without adjustments.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<u16>, min_items = 4, max_items = 4))]
    pub area: Area,
}

/// A face.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FaceBody {
    /// The photo's id.
    pub photo: String,
    /// Left, top, right and bottom, in ten-thousandths of the upright picture without adjustments.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<u16>, min_items = 4, max_items = 4))]
    pub area: Area,
    /// The id of its group.
    pub group: String,
    /// Who it is, if the photo has that name.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub person: Option<String>,
    /// Who it resembles, if nobody has confirmed that.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub suggested: Option<String>,
}

impl From<&Member> for FaceBody {
    fn from(member: &Member) -> Self {
        let name = member.group.name().map(str::to_owned);
        Self {
            photo: member.photo.to_string(),
            area: member.area,
            group: member.group.to_string(),
            person: name.clone().filter(|_| !member.is_suggested),
            suggested: name.filter(|_| member.is_suggested),
        }
    }
}

/// A person, with or without a name.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FaceGroup {
    /// `person:NAME`, or a number in hexadecimal. The same on all devices.
    pub id: String,
    /// The person's name.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub name: Option<String>,
    /// Number of photos, including suggestions.
    pub photos: u64,
    /// Number of faces that nobody has confirmed.
    pub suggestions: u64,
    /// The face that stands for it.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub cover: Option<FaceRef>,
    /// Whether somebody has hidden it.
    pub hidden: bool,
    /// `YYYY-MM-DD`.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub birthday: Option<String>,
}

impl From<Person> for FaceGroup {
    fn from(person: Person) -> Self {
        Self {
            id: person.id.to_string(),
            name: person.id.name().map(str::to_owned),
            photos: person.photos,
            suggestions: person.suggestions,
            cover: person
                .cover
                .map(|Member { photo, area, .. }| FaceRef { photo, area }),
            hidden: person.is_hidden,
            birthday: person.birthday.map(|day| day.to_string()),
        }
    }
}

/// The household's people.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FaceGroups {
    /// Those with names first.
    pub groups: Vec<FaceGroup>,
}

/// A page of a group's faces.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct GroupFaces {
    /// The group.
    pub group: FaceGroup,
    /// Suggestions first.
    pub faces: Vec<FaceBody>,
    /// Number of all its faces.
    pub total: u64,
}

/// Which part of a list of faces to return.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct FacesParams {
    /// Number of faces to skip.
    #[serde(default)]
    pub from: u32,
    /// Most faces to return: 200 unless given.
    #[serde(default)]
    pub limit: Option<u32>,
}

/// Names one face of a photo.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct AreaParams {
    /// The face's `area`, with commas.
    pub area: String,
}

/// What is decided about faces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum FaceAction {
    /// They are the person `name`.
    Name,
    /// The groups are one person: the first that has a name.
    Merge,
    /// They are a person of their own.
    Split,
    /// They do not belong to their groups.
    Reject,
    /// Their groups, which have no names, are hidden.
    Hide,
    /// Their groups are shown again.
    Show,
    /// The face stands for its group.
    Cover,
}

/// A decision about all faces of `groups`, and about `faces`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FaceDecision {
    /// What is decided.
    pub action: FaceAction,
    /// Ids of groups.
    #[serde(default)]
    pub groups: Vec<String>,
    /// Single faces.
    #[serde(default)]
    pub faces: Vec<FaceRef>,
    /// With `name`: the person. If there is one with this name, the faces are added.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// Parses the id of a group of faces.
pub fn group_id(text: &str) -> Result<GroupId, LibraryError> {
    text.parse()
        .map_err(|_| RecognitionError::GroupUnknown.into())
}

impl TryFrom<FaceDecision> for (Decision, Faces) {
    type Error = LibraryError;

    fn try_from(body: FaceDecision) -> Result<Self, LibraryError> {
        let decision = match (body.action, body.name) {
            (FaceAction::Name, Some(name)) => Decision::Name(name),
            (FaceAction::Name, None) | (_, Some(_)) => {
                return Err(RecognitionError::BadDecision(
                    "give `name` with the action `name`, and only then",
                )
                .into());
            }
            (FaceAction::Merge, _) => Decision::Merge,
            (FaceAction::Split, _) => Decision::Split,
            (FaceAction::Reject, _) => Decision::Reject,
            (FaceAction::Hide, _) => Decision::Hide(true),
            (FaceAction::Show, _) => Decision::Hide(false),
            (FaceAction::Cover, _) => Decision::Cover,
        };
        let groups = body
            .groups
            .iter()
            .map(|id| group_id(id))
            .collect::<Result<_, _>>()?;
        let single = body
            .faces
            .into_iter()
            .map(|face| (face.photo, face.area))
            .collect();
        Ok((decision, Faces { groups, single }))
    }
}

/// The result of a decision.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Decided {
    /// Whether it is in the chain.
    pub state: State,
    /// The height that shows it.
    pub height: u64,
    /// Number of photos with a face that it is about.
    pub photos: u64,
    /// Pass it to `POST /undo` to take back exactly this decision. Absent if there is nothing to undo.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub action: Option<String>,
    /// The id of the group that the faces are in now, if they are in one.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub group: Option<String>,
}

/// What a decision says about one face.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum FaceVerdict {
    /// It is the person `name`.
    Is,
    /// It is not.
    IsNot,
    /// It was put into a group without a name.
    Group,
    /// Its group was hidden.
    Hidden,
    /// Its group was shown again.
    Shown,
    /// It stands for its group.
    Cover,
}

/// A recorded decision about a face.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FaceMarkBody {
    /// Where the face is.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<u16>, min_items = 4, max_items = 4))]
    pub area: Area,
    /// What was decided.
    pub verdict: FaceVerdict,
    /// The person that it names.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub name: Option<String>,
}

impl From<&FaceMark> for FaceMarkBody {
    fn from(mark: &FaceMark) -> Self {
        let (verdict, name) = match mark.verdict.clone() {
            Verdict::Is(name) => (FaceVerdict::Is, Some(name)),
            Verdict::IsNot(name) => (FaceVerdict::IsNot, Some(name)),
            Verdict::Group(_) => (FaceVerdict::Group, None),
            Verdict::Hidden(true) => (FaceVerdict::Hidden, None),
            Verdict::Hidden(false) => (FaceVerdict::Shown, None),
            Verdict::Cover => (FaceVerdict::Cover, None),
        };
        Self {
            area: mark.area,
            verdict,
            name,
        }
    }
}

/// A person's new birthday.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct BirthdayChange {
    /// `YYYY-MM-DD`; `null` removes it.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    #[serde(deserialize_with = "Option::deserialize")]
    pub birthday: Option<String>,
}

/// A person's birthday.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BirthdayBody {
    /// The person.
    pub name: String,
    /// `YYYY-MM-DD`.
    pub birthday: String,
}

/// The known birthdays.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Birthdays {
    /// By name.
    pub birthdays: Vec<BirthdayBody>,
}
