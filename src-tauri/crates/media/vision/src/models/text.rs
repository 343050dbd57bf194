//! Finds lines of text and reads them, with the two models of PP-OCR.

use std::f32::consts::FRAC_PI_4;
use std::path::Path;

use super::VisionError;
use super::network::{Network, Runtime};
use super::picture::{Channels, Picture, View};

pub(super) const DETECTOR: &str = "detect.onnx";
pub(super) const RECOGNISER: &str = "read.onnx";

const BGR: Channels = Channels {
    is_bgr: true,
    mean: [127.5; 3],
    deviation: [127.5; 3],
};

/// The detector's value from which a pixel belongs to a line, and the least mean of a line's pixels.
const PIXEL_MIN: f32 = 0.3;
const LINE_MIN: f32 = 0.6;
/// The detector marks only the middle of a line. Its margin is this times its area, divided by its perimeter.
const MARGIN: f32 = 1.6;
/// The recogniser's mean probability below which a line is dropped. Patterns are often read as letters.
const CONFIDENCE_MIN: f32 = 0.85;

/// The height of the recogniser's input, and its greatest width.
const LINE_PX: usize = 48;
const LINE_WIDTH_PX_MAX: usize = 3200;
/// Limits for one picture. The largest lines are read first.
const LINES_MAX: usize = 120;
const WIDTHS_PX_MAX: usize = 64_000;
const CHARACTERS_MAX: usize = 4000;

pub(super) struct TextReader {
    detector: Network,
    recogniser: Network,
    /// What each of the recogniser's classes stands for. The first is the gap between two characters.
    alphabet: Vec<String>,
}

/// A turned rectangle around a line of text, in pixels.
#[derive(Clone, Copy)]
struct Line {
    centre: [f32; 2],
    angle: f32,
    length: f32,
    height: f32,
}

impl TextReader {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<TextReader, VisionError> {
        let detector = runtime.load(folder.join(DETECTOR))?;
        let recogniser = runtime.load(folder.join(RECOGNISER))?;
        let characters = recogniser.metadata("character");
        let characters =
            characters.ok_or_else(|| recogniser.unsuitable("it does not list its characters"))?;
        let alphabet = [""]
            .into_iter()
            .chain(characters.lines())
            .chain([" "])
            .map(str::to_owned)
            .collect();
        Ok(TextReader {
            detector,
            recogniser,
            alphabet,
        })
    }

    pub(super) fn try_out(&mut self) -> Result<(), VisionError> {
        self.lines(&Picture::grey(96, 64))?;
        self.recognise(&Picture::grey(2 * LINE_PX, LINE_PX))
            .map(drop)
    }

    pub(super) fn read(&mut self, picture: &Picture) -> Result<String, VisionError> {
        let mut lines = self.lines(picture)?;
        lines.sort_by(|a, b| (b.length * b.height).total_cmp(&(a.length * a.height)));
        let mut read = Vec::new();
        let mut widths_px = 0;
        for line in lines.into_iter().take(LINES_MAX) {
            // Text that runs up or down may begin at either end.
            let directions = if line.angle.abs() > FRAC_PI_4 { 2 } else { 1 };
            let mut best = (CONFIDENCE_MIN, None);
            for line in [line, line.reversed()].into_iter().take(directions) {
                let input = line.cut(picture)?;
                widths_px += input.width;
                let (text, confidence) = self.recognise(&input)?;
                if confidence >= best.0
                    && text
                        .chars()
                        .filter(|letter| letter.is_alphanumeric())
                        .count()
                        >= 2
                {
                    best = (confidence, Some((line, text)));
                }
            }
            read.extend(best.1);
            if widths_px >= WIDTHS_PX_MAX {
                break;
            }
        }
        Ok(in_reading_order(read)
            .chars()
            .take(CHARACTERS_MAX)
            .collect())
    }

    fn lines(&mut self, picture: &Picture) -> Result<Vec<Line>, VisionError> {
        let input = picture.tensor(BGR, 32);
        let height = input.shape[2];
        let width = input.shape[3];
        let name = self.detector.output(&[]);
        let [mut map] = self.detector.run(input, [&name])?;
        if map.shape != [1, 1, height, width] {
            return Err(self.detector.wrong_shape(&map));
        }
        let mut lines = Vec::new();
        for start in 0..map.values.len() {
            if map.values[start] > PIXEL_MIN {
                let (pixels, mean) = take_region(&mut map.values, width, start);
                lines.extend(Line::around(&pixels).filter(|_| mean >= LINE_MIN));
            }
        }
        Ok(lines)
    }

    /// The text, and the mean probability of its characters.
    fn recognise(&mut self, line: &Picture) -> Result<(String, f32), VisionError> {
        let name = self.recogniser.output(&[]);
        let [output] = self.recogniser.run(line.tensor(BGR, 8), [&name])?;
        if !matches!(output.shape[..], [1, _, classes] if classes == self.alphabet.len()) {
            return Err(self.recogniser.wrong_shape(&output));
        }
        let mut text = String::new();
        let mut sum = 0.0;
        let mut count = 0_u16;
        let mut previous = 0;
        for column in output.values.chunks(self.alphabet.len()) {
            let best = column
                .iter()
                .copied()
                .enumerate()
                .max_by(|a, b| a.1.total_cmp(&b.1));
            let (class, probability) = best.unwrap_or_default();
            // A character can span several columns.
            if class != 0 && class != previous {
                text.push_str(&self.alphabet[class]);
                (sum, count) = (sum + probability, count.saturating_add(1));
            }
            previous = class;
        }
        Ok((text.trim().to_owned(), sum / f32::from(count.max(1))))
    }
}

/// Clears the marked pixels that are connected with `start`. Returns their middles and their mean value.
fn take_region(map: &mut [f32], width: usize, start: usize) -> (Vec<[f32; 2]>, f32) {
    let mut pixels = Vec::new();
    let mut sum = 0.0;
    let mut open = vec![start];
    while let Some(at) = open.pop() {
        if map.get(at).is_some_and(|value| *value > PIXEL_MIN) {
            sum += std::mem::take(&mut map[at]);
            let x = at % width;
            let y = at / width;
            pixels.push([x as f32 + 0.5, y as f32 + 0.5]);
            let left = (x > 0).then(|| at - 1);
            let right = (x + 1 < width).then_some(at + 1);
            open.extend(
                [left, right, at.checked_sub(width), Some(at + width)]
                    .into_iter()
                    .flatten(),
            );
        }
    }
    let mean = sum / pixels.len() as f32;
    (pixels, mean)
}

impl Line {
    /// Along the direction in which the pixels spread most. `None` if they are too few to be text.
    fn around(pixels: &[[f32; 2]]) -> Option<Line> {
        let mean = |of: &dyn Fn([f32; 2]) -> f32| {
            (pixels
                .iter()
                .map(|pixel| f64::from(of(*pixel)))
                .sum::<f64>()
                / pixels.len() as f64) as f32
        };
        let x = mean(&|pixel| pixel[0]);
        let y = mean(&|pixel| pixel[1]);
        let xx = mean(&|pixel| (pixel[0] - x).powi(2));
        let yy = mean(&|pixel| (pixel[1] - y).powi(2));
        let xy = mean(&|pixel| (pixel[0] - x) * (pixel[1] - y));
        // A short word has no clear direction.
        let is_long = (2.0 * xy).hypot(xx - yy) > 0.5 * (xx + yy);
        let angle = if is_long {
            (2.0 * xy).atan2(xx - yy) / 2.0
        } else {
            0.0
        };
        let [(along, length), (across, height)] = [0, 1].map(|axis| {
            let positions = pixels.iter().map(|pixel| turned(*pixel, -angle)[axis]);
            let (low, high) = positions.fold((f32::MAX, f32::MIN), |(low, high), at| {
                (low.min(at), high.max(at))
            });
            ((low + high) / 2.0, high - low + 1.0)
        });
        let margins = MARGIN * length * height / (length + height);
        (length.min(height) >= 3.0).then(|| Line {
            centre: turned([along, across], angle),
            angle,
            length: length + margins,
            height: height + margins,
        })
    }

    fn reversed(self) -> Line {
        Line {
            angle: self.angle + std::f32::consts::PI,
            ..self
        }
    }

    fn cut(&self, picture: &Picture) -> Result<Picture, VisionError> {
        let scale = self.height / LINE_PX as f32;
        let view = View {
            centre: self.centre,
            step: turned([scale, 0.0], self.angle),
        };
        let line = picture.cut(view, ((self.length / scale) as usize).max(LINE_PX), LINE_PX);
        line.resized(line.width.min(LINE_WIDTH_PX_MAX), LINE_PX)
    }
}

fn turned([x, y]: [f32; 2], angle: f32) -> [f32; 2] {
    let (sin, cos) = angle.sin_cos();
    [x * cos - y * sin, x * sin + y * cos]
}

/// Rows from top to bottom as the first line is turned. Parts of one row are joined by spaces.
fn in_reading_order(mut lines: Vec<(Line, String)>) -> String {
    let angle = lines.first().map_or(0.0, |(line, _)| line.angle);
    let place = |line: &Line| turned(line.centre, -angle);
    lines.sort_by(|a, b| place(&a.0)[1].total_cmp(&place(&b.0)[1]));
    let is_same_row = |a: &Line, b: &Line| place(b)[1] - place(a)[1] < 0.4 * a.height.min(b.height);
    let rows = lines
        .chunk_by_mut(|a, b| is_same_row(&a.0, &b.0))
        .map(|row| {
            row.sort_by(|a, b| place(&a.0)[0].total_cmp(&place(&b.0)[0]));
            row.iter()
                .map(|(_, text)| text.as_str())
                .collect::<Vec<_>>()
                .join(" ")
        });
    rows.collect::<Vec<_>>().join("\n")
}
