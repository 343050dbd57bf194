//! How much people like a photo. Highlights and stacks both put that before its looks.

const FAVOURITE: f32 = 4.0;
const STAR: f32 = 0.8;
const EDITED: f32 = 1.0;

/// What people have done with a photo, as a number.
pub(crate) fn liking(is_favourite: bool, rating: u8, is_edited: bool) -> f32 {
    // One or two stars are no praise.
    let stars = if rating == 0 {
        0.0
    } else {
        f32::from(rating) - 2.0
    };
    FAVOURITE * f32::from(is_favourite) + STAR * stars + EDITED * f32::from(is_edited)
}
