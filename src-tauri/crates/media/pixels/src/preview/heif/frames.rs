//! Cuts and reduces decoded HEVC pictures before their colours are converted.

use heifer::heifer_hevc_dec::recon::Frame;

/// HEVC's numbers for one colour sample in four pixels, and in each pixel.
pub(super) const YUV_420: u8 = 1;
const YUV_444: u8 = 3;

/// The picture at the size of its colour planes; `None` unless it is [`YUV_420`].
pub(super) fn halved(mut frame: Frame) -> Option<Frame> {
    let width = frame.widths[1];
    let height = frame.heights[1];
    if width == 0 || (frame.widths[0], frame.heights[0]) != (width * 2, height * 2) {
        return None;
    }
    let mut brightness = Vec::with_capacity(frame.planes[1].len());
    for rows in frame.planes[0].chunks_exact(width as usize * 4) {
        let (upper, lower) = rows.as_chunks().0.split_at(width as usize);
        brightness.extend(upper.iter().zip(lower).map(|(&[a, b], &[c, d])| {
            ((u32::from(a) + u32::from(b) + u32::from(c) + u32::from(d) + 2) / 4) as u16
        }));
    }
    frame.planes[0] = brightness;
    Some(Frame {
        widths: [width; 3],
        heights: [height; 3],
        chroma_format: YUV_444,
        ..frame
    })
}

/// Some rows of a frame.
pub(super) fn strip(frame: &Frame, top: u32, rows: u32) -> Frame {
    let end = top + rows;
    let mut heights = [rows; 3];
    let planes = [0, 1, 2].map(|n| {
        let width = frame.widths[n] as usize;
        let height = frame.heights[n];
        let step = if height > 0 {
            frame.heights[0].div_ceil(height)
        } else {
            1
        };
        let first = (top / step).min(height);
        let last = end.div_ceil(step).min(height);
        heights[n] = last - first;
        frame.planes[n][first as usize * width..last as usize * width].to_vec()
    });
    Frame {
        heights,
        planes,
        ..*frame
    }
}
