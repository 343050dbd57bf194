//! Lists photos as CSV (RFC 4180, UTF-8 with a byte order mark) for spreadsheets. `kinfolio search --csv` and the app's
//! *Export list* use it. The list is streamed page by page, so its length does not matter for memory.
//!
//! Each photo is one record, although its texts can have several lines. A spreadsheet runs a text that starts like a
//! formula, and a caption such as `=cmd|…` can come from any imported file. So such texts get an apostrophe in front,
//! as OWASP recommends. Numbers stay numbers.
//!
//! On a terminal, the command shows control characters other than line breaks as U+FFFD. The export dialog chooses the
//! decimal comma by itself.

use std::collections::{BTreeMap, HashSet, VecDeque};
use std::path::Path;

use csv::{QuoteStyle, Terminator, WriterBuilder};
use futures_util::{Stream, StreamExt, stream};
use kinfolio_catalog::{FieldType, FileHash, Kind, PhotoFile, Precision, WallTime};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::photo;
use kinfolio_core::reading::query::{Wanted, search};
use kinfolio_core::reading::selection::Selection;
use kinfolio_environment::random;

use crate::temporary_file::TemporaryFile;
use crate::{ExportId, Exporter, hidden};

/// Photos that are read at a time.
const PAGE_SIZE: usize = 1_000;

/// The longest cell that Excel accepts, in UTF-16 units. Texts are cut to it, because Excel would continue a longer
/// cell in the next row.
const CELL_UNITS_MAX: usize = 32_767;

/// The first columns. One for each custom field follows.
const COLUMNS: [&str; 19] = [
    "id",
    "name",
    "folder",
    "kind",
    "taken_at",
    "latitude",
    "longitude",
    "place",
    "tags",
    "people",
    "albums",
    "caption",
    "rating",
    "favorite",
    "width",
    "height",
    "size",
    "camera",
    "lens",
];

/// How numbers and columns are separated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Separators {
    /// `1.5,2`
    #[default]
    Comma,
    /// `1,5;2`: Excel expects this in countries that write decimals with a comma.
    Semicolon,
}

/// The photos to list.
#[derive(Clone, Debug)]
pub struct ListRequest {
    /// Which photos. Unknown ones are left out.
    pub photos: Selection,
    /// Maximum number of photos.
    pub limit: u64,
    /// The separators.
    pub separators: Separators,
}

/// Streams the list: first the names of the columns, then one record for each photo.
///
/// # Errors
/// The query is invalid.
pub fn photo_list(
    exporter: &Exporter,
    request: ListRequest,
) -> Result<impl Stream<Item = Result<String>> + Send + 'static + use<>> {
    // The first photos of the library are not "everything".
    let is_complete = request.limit == u64::MAX;
    let exporter = &hidden::exporter_for(exporter, &request.photos, is_complete)?;
    let fields = settings(exporter).fields;
    let mut names: Vec<String> = COLUMNS.map(str::to_owned).into();
    names.extend(fields.keys().map(|name| format!("field.{name}")));
    let table = Table {
        separators: request.separators,
        fields,
    };
    let names = names.into_iter().map(Cell::Text).collect();
    let listing = Listing {
        exporter: exporter.clone(),
        header: Some(format!("\u{feff}{}", table.record(names))),
        remaining_limit: request.limit,
        remaining: RemainingPhotos::of(request.photos),
        table,
    };
    Ok(stream::try_unfold(listing, Listing::next))
}

/// Writes the list to a file. An existing file is replaced once the new one is complete.
///
/// # Errors
/// The query is invalid, or the file cannot be written.
pub async fn write_photo_list(
    exporter: &Exporter,
    request: ListRequest,
    path: &Path,
) -> Result<()> {
    let failed = |source| LibraryError::io("write", path, source);
    let mut pieces = std::pin::pin!(photo_list(exporter, request)?);
    let folder = path.parent().unwrap_or(path);
    let mut file = TemporaryFile::create(folder, ExportId(random()))
        .await
        .map_err(failed)?;
    while let Some(piece) = pieces.next().await {
        file.write(piece?.as_bytes()).await.map_err(failed)?;
    }
    file.put(path).await.map_err(failed)
}

/// The state of the stream: what remains to be written.
struct Listing {
    exporter: Exporter,
    /// The byte order mark and the names of the columns, until they are written.
    header: Option<String>,
    /// How many more photos the request's limit allows.
    remaining_limit: u64,
    remaining: RemainingPhotos,
    table: Table,
}

/// The photos that are not listed yet.
enum RemainingPhotos {
    Ids(VecDeque<FileHash>),
    Query {
        query: String,
        except: HashSet<FileHash>,
        of_whole_photos: bool,
        cursor: Option<String>,
    },
    Nothing,
}

impl RemainingPhotos {
    fn of(photos: Selection) -> Self {
        match photos {
            // A photo with several files gets only the row of the file that was selected.
            Selection::Ids(ids) | Selection::WholePhotos(ids) => Self::Ids(ids.into()),
            Selection::Query {
                query,
                except,
                of_whole_photos,
            } => Self::Query {
                query,
                except,
                of_whole_photos,
                cursor: None,
            },
        }
    }
}

impl Listing {
    /// Returns the next piece of the list with the new state, or `None` at the end.
    async fn next(mut self) -> Result<Option<(String, Self)>> {
        if let Some(header) = self.header.take() {
            return Ok(Some((header, self)));
        }
        let limit = PAGE_SIZE.min(usize::try_from(self.remaining_limit).unwrap_or(PAGE_SIZE));
        if limit == 0 {
            return Ok(None);
        }
        let photos = match &mut self.remaining {
            RemainingPhotos::Nothing => return Ok(None),
            RemainingPhotos::Ids(ids) => {
                let ids: Vec<_> = ids.drain(..limit.min(ids.len())).collect();
                if ids.is_empty() {
                    return Ok(None);
                }
                let photos = self.exporter.read(move |view| Ok(view.photos(&ids)?));
                photos.await?
            }
            RemainingPhotos::Query {
                query,
                except,
                of_whole_photos,
                cursor,
            } => {
                let wanted = Wanted {
                    without_archive: false,
                    query: query.clone(),
                    limit,
                    cursor: cursor.take(),
                    sort: None,
                    forms: false,
                    of_whole_photos: *of_whole_photos,
                };
                let mut page = search(&self.exporter.searcher, wanted).await?;
                page.photos.retain(|photo| !except.contains(&photo.id));
                *cursor = page.next;
                if cursor.is_none() {
                    self.remaining = RemainingPhotos::Nothing;
                }
                page.photos
            }
        };
        self.remaining_limit -= (photos.len() as u64).min(self.remaining_limit);
        let records = photos.iter().map(|photo| self.table.photo(photo));
        Ok(Some((records.collect(), self)))
    }
}

enum Cell {
    Text(String),
    /// A number with a point before the decimals.
    Number(String),
}

/// Formats the records of one list.
struct Table {
    separators: Separators,
    /// The household's custom fields, each of which has a column.
    fields: BTreeMap<String, FieldType>,
}

impl Table {
    /// The record of one photo, in the order of [`COLUMNS`].
    fn photo(&self, photo: &PhotoFile) -> String {
        let metadata = &photo.metadata;
        let text = |text: &str| Cell::Text(text.to_owned());
        let list = |labels: &[String]| Cell::Text(labels.join("; "));
        let number = |number: u64| Cell::Number(number.to_string());
        let known = |number: u32| match number {
            0 => Cell::Text(String::new()),
            known => Cell::Number(known.to_string()),
        };
        let degrees = |degrees: Option<f64>| match degrees {
            Some(degrees) => Cell::Number(format!("{degrees:.6}")),
            None => Cell::Text(String::new()),
        };
        let mut cells = vec![
            text(&photo.id.to_string()),
            text(&photo.name),
            text(&photo.folder),
            text(kind(metadata.kind)),
            Cell::Text(date(photo.taken_at)),
            degrees(photo.position.map(|position| position.lat)),
            degrees(photo.position.map(|position| position.lon)),
            Cell::Text(photo::place(photo).unwrap_or_default()),
            list(&photo.tags),
            list(&photo.people),
            list(&photo.albums),
            text(&photo.caption),
            known(photo.rating.into()),
            text(if photo.favorite { "yes" } else { "" }),
            known(metadata.width),
            known(metadata.height),
            number(photo.size),
            Cell::Text(metadata.camera_name()),
            text(&metadata.lens),
        ];
        cells.extend(self.fields.iter().map(|(name, field_type)| {
            let value = photo.fields.iter().find(|field| field.0 == *name);
            let value = value.map(|field| field.1.clone()).unwrap_or_default();
            match field_type {
                FieldType::Number if is_number(&value) => Cell::Number(value),
                _ => Cell::Text(value),
            }
        }));
        self.record(cells)
    }

    /// Joins cells to one CSV record, including its line break.
    fn record(&self, cells: Vec<Cell>) -> String {
        let (separator, decimal) = match self.separators {
            Separators::Comma => (b',', "."),
            Separators::Semicolon => (b';', ","),
        };
        let cells = cells.into_iter().map(|cell| match cell {
            Cell::Number(number) => number.replace('.', decimal),
            Cell::Text(text) => escape_for_spreadsheet(&text),
        });
        // Every text gets quotes, because a spreadsheet may split at another separator than ours. Without them, the
        // caption `a;=cmd|…` would end up as a formula in a cell of its own.
        let mut writer = WriterBuilder::new()
            .delimiter(separator)
            .terminator(Terminator::CRLF)
            .quote_style(QuoteStyle::NonNumeric)
            .from_writer(Vec::new());
        writer.write_record(cells).expect("memory takes any record");
        let record = writer.into_inner().expect("memory takes any record");
        String::from_utf8(record).expect("the cells are UTF-8")
    }
}

/// The local time in a form that spreadsheets recognise, or the part of it that is known.
fn date(at: WallTime) -> String {
    let known = at.known_part();
    match at.precision {
        Precision::Time => known.get(..19).unwrap_or(&known).replace('T', " "),
        Precision::Day | Precision::Month | Precision::Year => known,
    }
}

fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Photo => "photo",
        Kind::Raw => "raw",
        Kind::Video => "video",
        Kind::File => "file",
    }
}

/// Whether a text is a plain decimal number, such as `-12.5`.
fn is_number(text: &str) -> bool {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let (whole, decimals) = digits.split_once('.').unwrap_or((digits, "0"));
    !digits.is_empty() && is_digits(whole) && is_digits(decimals) && digits != "."
}

/// Makes a text safe for one cell: a spreadsheet does not take it for a formula, and it is not too long.
fn escape_for_spreadsheet(text: &str) -> String {
    // Line breaks of Windows and of old Macs can end a record even in quotes.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let starts_formula = |c: char| {
        matches!(
            c,
            '=' | '+' | '-' | '@' | '\t' | '\n' | '＝' | '＋' | '－' | '＠'
        )
    };
    let is_formula = text.starts_with(starts_formula) && !is_number(&text);
    let text = if is_formula { format!("'{text}") } else { text };
    let mut units = 0;
    let fitting = text.chars().take_while(|c| {
        units += c.len_utf16();
        units <= CELL_UNITS_MAX
    });
    fitting.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_quoted_and_formulas_are_escaped() {
        let table = Table {
            separators: Separators::Comma,
            fields: BTreeMap::new(),
        };
        let check = |text: &str, expect: &str| {
            let record = table.record(vec![Cell::Text(text.to_owned())]);
            assert_eq!(record, format!("{expect}\r\n"));
        };
        check("plain", "\"plain\"");
        check("a;=1\t=2", "\"a;=1\t=2\"");
        check("a, b; \"c\"", "\"a, b; \"\"c\"\"\"");
        check("two\r\nlines\rthree", "\"two\nlines\nthree\"");
        check("=1+1", "\"'=1+1\"");
        check("@SUM(A1)", "\"'@SUM(A1)\"");
        check("\t=1", "\"'\t=1\"");
        check("\r=1", "\"'\n=1\"");
        check("-cmd|' /C calc'!A0", "\"'-cmd|' /C calc'!A0\"");
        check("+49 170", "\"'+49 170\"");
        check("＝1", "\"'＝1\"");
        for number in ["-12.5", "+3", "0"] {
            check(number, number);
        }
        for other in ["-", "-.", "+", "-1-1", "-1e3"] {
            check(other, &format!("\"'{other}\""));
        }
        assert_eq!(
            escape_for_spreadsheet(&"🌞".repeat(20_000)).chars().count(),
            16_383
        );
    }

    #[test]
    fn numbers_and_dates_are_recognised() {
        let table = |separators| Table {
            separators,
            fields: BTreeMap::new(),
        };
        let cells = || vec![Cell::Number("-35.5".to_owned()), Cell::Text("a".to_owned())];
        assert_eq!(table(Separators::Comma).record(cells()), "-35.5,\"a\"\r\n");
        assert_eq!(
            table(Separators::Semicolon).record(cells()),
            "\"-35,5\";\"a\"\r\n"
        );
        let check = |text: &str, expect: &str| assert_eq!(date(text.parse().unwrap()), expect);
        check("2019-07-12T10:20:30.250+02:00", "2019-07-12 10:20:30");
        check("1965", "1965");
        check("1965-08", "1965-08");
    }
}
