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
    /// A park, sight, resort, lake or large island. It names the positions in it that are in no town.
    Landmark,
    /// An island such as Mallorca. It is a landmark whose name also follows those of its towns.
    Island,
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
    /// Whether versions before bbfd3aa knew this town.
    pub(crate) was_known: bool,
    /// It ends at this country's border.
    pub(crate) country: Option<u32>,
    /// The region of a town, or the continent of a country.
    pub(crate) region: Option<u32>,
    /// The town of which this one is an outer district.
    pub(crate) part_of: Option<u32>,
    pub(crate) lat: f32,
    pub(crate) lon: f32,
    /// The size of a town, estimated from its population.
    pub(crate) radius_km: f32,
    /// Its code, German name, former names, names and name alone, separated by tabs. Most loaded towns are never asked
    /// for them.
    texts: &'static str,
}

impl Area {
    pub(crate) fn parse(id: u32, line: &str) -> Area {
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
            part_of,
            name_alone,
        ] = std::array::from_fn(|_| fields.next().unwrap_or_default());
        Area {
            id,
            kind: match kind {
                "country" => Kind::Country,
                "state" => Kind::State,
                "region" => Kind::Region,
                "town" => Kind::Town,
                "district" => Kind::District,
                "park" | "sight" | "resort" | "large island" | "lake" => Kind::Landmark,
                "island" => Kind::Island,
                _ => Kind::Other,
            },
            was_known: !former.is_empty() && !former.starts_with('|'),
            country: country.parse().ok(),
            region: region.parse().ok(),
            part_of: part_of.parse().ok(),
            lat: lat.parse().unwrap_or_default(),
            lon: lon.parse().unwrap_or_default(),
            radius_km: radius.parse().unwrap_or_default(),
            texts: [code, german, former, names, name_alone].join("\t").leak(),
        }
    }

    fn text(&self, number: usize) -> &'static str {
        self.texts.split('\t').nth(number).unwrap_or_default()
    }

    /// The ISO code of a country, or of a state that people write after a town. Otherwise empty.
    pub fn code(&self) -> &'static str {
        self.text(0)
    }

    /// Its German name. Empty if that is unknown or the same.
    pub fn german(&self) -> &'static str {
        self.text(1)
    }

    /// Its usual English name.
    pub fn name(&self) -> &'static str {
        self.names().next().unwrap_or_default()
    }

    /// Its name where no town stands before it. That is "New York State", because "New York" reads as the city.
    pub fn name_alone(&self) -> &'static str {
        match self.text(4) {
            "" => self.name(),
            alone => alone,
        }
    }

    /// All its names, the usual one first.
    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text(3).split('|')
    }

    /// What versions before bbfd3aa called it. A town also has the names of its region and county here.
    pub fn former_names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text(2).split('|').filter(|name| !name.is_empty())
    }

    /// Whether it names the positions in it that are in no town.
    pub fn is_landmark(&self) -> bool {
        matches!(self.kind, Kind::Landmark | Kind::Island)
    }

    /// Whether it is a state or a region.
    pub fn is_region(&self) -> bool {
        matches!(self.kind, Kind::State | Kind::Region)
    }
}
