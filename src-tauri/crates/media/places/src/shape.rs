//! The part of an area that lies in one cell.

const UNITS_PER_DEGREE: f64 = 10_000.0;

pub(crate) struct Shape {
    pub(crate) area: u32,
    /// Outlines and holes, in units east and north of the cell's corner. There are none if the area fills the cell.
    rings: Box<[Box<[[i16; 2]]>]>,
}

impl Shape {
    /// Reads the area's id and the rings. Each point is given as the step from the one before.
    pub(crate) fn parse(line: &str) -> Option<Shape> {
        let ring = |text: &str| {
            let mut steps = text.split(' ').filter_map(|step| step.parse::<i16>().ok());
            let mut point = [0, 0];
            std::iter::from_fn(|| {
                point = [point[0] + steps.next()?, point[1] + steps.next()?];
                Some(point)
            })
            .collect()
        };
        let mut fields = line.split('\t');
        Some(Shape {
            area: fields.next()?.parse().ok()?,
            rings: fields.map(ring).collect(),
        })
    }

    /// Whether it has the position that is this many degrees north and east of the cell's corner. That is so if a line
    /// from there to the east crosses an odd number of edges.
    pub(crate) fn holds(&self, north: f64, east: f64) -> bool {
        let [x, y] =
            [east, north].map(|part| (part * UNITS_PER_DEGREE).min(UNITS_PER_DEGREE - 1.0) as i16);
        let mut is_inside = self.rings.is_empty();
        for ring in &self.rings {
            let mut from = ring.last().copied().unwrap_or_default();
            for &to in ring {
                if (from[1] > y) != (to[1] > y) {
                    let share = f32::from(y - from[1]) / f32::from(to[1] - from[1]);
                    is_inside ^= f32::from(x - from[0]) < share * f32::from(to[0] - from[0]);
                }
                from = to;
            }
        }
        is_inside
    }
}
