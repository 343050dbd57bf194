//! Something with a name in which a photo can be taken.

/// What an area is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A country, or a territory with its own ISO code.
    Country,
    /// A part of a country with exact borders.
    State,
    /// A part of a country whose borders can be a few kilometres off.
    Region,
    /// A city, town or village.
    Town,
    /// A part of a town.
    District,
    /// A park, sight, resort, island or lake. It names the positions in it that are in no town.
    Landmark,
    /// A continent, sea, coast, landscape or province. It is only searched for.
    Other,
}

/// A country, a town, a lake or the like.
#[derive(Debug)]
pub struct Area {
    /// Its number in this [`DATA_VERSION`](crate::DATA_VERSION).
    pub id: u32,
    /// What it is.
    pub kind: Kind,
    /// The ISO code of a country, or of a state that people write after a town. Otherwise empty.
    pub code: &'static str,
    /// Its German name. Empty if that is unknown or the same.
    pub german: &'static str,
    /// It ends at this country's border.
    pub(crate) country: Option<u32>,
    /// The region of a town, or the continent of a country.
    pub(crate) region: Option<u32>,
    pub(crate) lat: f32,
    pub(crate) lon: f32,
    /// The size of a town, estimated from its population.
    pub(crate) radius_km: f32,
    names: &'static str,
    former: &'static str,
}

impl Area {
    pub(crate) fn parse(id: u32, line: &'static str) -> Area {
        let mut fields = line.split('\t');
        let [
            kind,
            country,
            region,
            code,
            german,
            lat,
            lon,
            radius,
            _importance,
            names,
            former,
        ] = std::array::from_fn(|_| fields.next().unwrap_or_default());
        Area {
            id,
            kind: match kind {
                "country" => Kind::Country,
                "state" => Kind::State,
                "region" => Kind::Region,
                "town" => Kind::Town,
                "district" => Kind::District,
                "park" | "sight" | "resort" | "island" | "lake" => Kind::Landmark,
                _ => Kind::Other,
            },
            code,
            german,
            country: country.parse().ok(),
            region: region.parse().ok(),
            lat: lat.parse().unwrap_or_default(),
            lon: lon.parse().unwrap_or_default(),
            radius_km: radius.parse().unwrap_or_default(),
            names,
            former,
        }
    }

    /// Its usual English name.
    pub fn name(&self) -> &'static str {
        self.names().next().unwrap_or_default()
    }

    /// All its names, the usual one first.
    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.names.split('|')
    }

    /// What released versions called it. A town also has the names of its region and county here.
    pub fn former_names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.former.split('|').filter(|name| !name.is_empty())
    }

    /// Whether released versions knew this town.
    pub(crate) fn was_known(&self) -> bool {
        !self.former.is_empty() && !self.former.starts_with('|')
    }

    /// Whether it is a state or a region.
    pub fn is_region(&self) -> bool {
        matches!(self.kind, Kind::State | Kind::Region)
    }
}
