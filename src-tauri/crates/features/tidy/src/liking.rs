//! Scores how much people like a photo, from its favourite mark, its stars and whether it was edited.
//!
//! Highlights and stacks both rank this score above sharpness. If a parent has marked the slightly blurred shot in
//! which the child laughs, that shot is on top of its stack.

/// The points for a favourite, which exceed those for five stars and an edit together.
const FAVOURITE: f32 = 4.0;
/// The points for each star above two.
const STAR: f32 = 0.8;
/// The points for a photo that somebody has rotated, cropped or otherwise adjusted.
const EDITED: f32 = 1.0;

/// The score of a photo. It is 0 for a photo that nobody has touched, and can be negative.
pub(crate) fn liking(is_favourite: bool, rating: u8, is_edited: bool) -> f32 {
    // Two stars count like no rating, and one star counts against the photo.
    let stars = if rating == 0 {
        0.0
    } else {
        f32::from(rating) - 2.0
    };
    FAVOURITE * f32::from(is_favourite) + STAR * stars + EDITED * f32::from(is_edited)
}
