//! How the container of a HEIC or AVIF file crops and turns an image.

use heifer::heifer_isobmff::boxes::Property;

use super::{Picture, Pixels, Reason, damaged};

/// The first pixel and the number of pixels along one edge.
type Extent = (u32, u32);

impl Picture<'_> {
    /// Crops the picture, and notes how it has to be turned.
    pub(super) fn transformed<'b>(&self, mut pixels: Pixels<'b>) -> Result<Pixels<'b>, Reason> {
        let ([across, down], turns) = self.transforms(pixels.full)?;
        if (across.1, down.1) != pixels.full {
            pixels = pixels.cropped(across, down);
        }
        pixels.orientation = Some(turns.orientation());
        Ok(pixels)
    }

    /// Its dimensions once it is cropped and turned.
    pub(super) fn shown_size(&self) -> Result<(u32, u32), Reason> {
        let ([(_, width), (_, height)], turns) = self.transforms(self.full)?;
        Ok(if turns.quarters % 2 == 1 {
            (height, width)
        } else {
            (width, height)
        })
    }

    fn transforms(&self, full: (u32, u32)) -> Result<([Extent; 2], Turns), Reason> {
        let mut kept = [(0, full.0), (0, full.1)];
        let mut turns = Turns::default();
        for property in self.file.item_properties(self.id).map_err(damaged)? {
            match property {
                Property::CleanAperture {
                    width,
                    height,
                    horiz_offset,
                    vert_offset,
                } => {
                    for (edge, (size, offset)) in kept
                        .iter_mut()
                        .zip([(width, horiz_offset), (height, vert_offset)])
                    {
                        let (first, length) =
                            aperture(edge.1, *size, *offset).ok_or_else(|| damaged("its crop"))?;
                        *edge = (edge.0 + first, length);
                    }
                }
                Property::Rotation(quarters) => turns.rotate(*quarters),
                Property::Mirror(top_bottom) => turns.mirror(*top_bottom),
                _ => {}
            }
        }
        Ok((kept, turns))
    }
}

/// The first pixel and the number of pixels that a clean aperture leaves (ISO/IEC 14496-12, 12.1.4).
fn aperture(full: u32, size: (u32, u32), offset: (i32, u32)) -> Option<(u32, u32)> {
    if size.1 == 0 || offset.1 == 0 {
        return None;
    }
    let size = f64::from(size.0) / f64::from(size.1);
    let middle = f64::from(offset.0) / f64::from(offset.1) + f64::from(full) / 2.0;
    let first = (middle - size / 2.0).round().max(0.0) as u32;
    let size = (size.round() as u32).min(full.checked_sub(first)?);
    (size > 0).then_some((first, size))
}

/// Rotations and reflections, one after the other: a reflection that exchanges left and right or none, and then a
/// number of quarter turns clockwise.
#[derive(Default)]
struct Turns {
    mirrored: bool,
    quarters: u8,
}

impl Turns {
    /// Rotates anticlockwise.
    fn rotate(&mut self, quarters: u8) {
        self.quarters = (self.quarters + 4 - quarters % 4) % 4;
    }

    fn mirror(&mut self, top_bottom: bool) {
        self.mirrored = !self.mirrored;
        self.quarters = (4 - self.quarters) % 4;
        if top_bottom {
            self.rotate(2);
        }
    }

    /// The same as an EXIF orientation.
    fn orientation(&self) -> u8 {
        let orientations = if self.mirrored {
            [2, 7, 4, 5]
        } else {
            [1, 6, 3, 8]
        };
        orientations[usize::from(self.quarters)]
    }
}
