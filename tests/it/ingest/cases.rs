//! Ordinary files that once came in wrong: each case of `cases/cases.toml` is imported into a library of its own.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::thread;
use std::time::SystemTime;

use harness::library::{Household, ran};
use serde::Deserialize;
use serde_json::{Value, json};

/// Around the properties of a sidecar.
const XMP: [&str; 2] = [
    r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:exif="http://ns.adobe.com/exif/1.0/"
xmlns:photoshop="http://ns.adobe.com/photoshop/1.0/" xmlns:tiff="http://ns.adobe.com/tiff/1.0/"
xmlns:mwg-rs="http://www.metadataworkinggroup.com/schemas/regions/"
xmlns:stArea="http://ns.adobe.com/xmp/sType/Area#">"#,
    "</rdf:Description></rdf:RDF></x:xmpmeta>",
];

/// 2020-02-20T12:00:00Z, in seconds.
const CHANGED: i64 = 1_582_200_000;

/// How far a colour may be off, since previews are compressed.
const COLOUR_TOLERANCE: f64 = 8.0;

const DEGREES_TOLERANCE: f64 = 0.01;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    case: Vec<Case>,
}

/// One line of the table, as its head describes it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    about: String,
    files: BTreeMap<String, String>,
    #[serde(default)]
    texts: BTreeMap<String, String>,
    #[serde(default)]
    later: BTreeMap<String, String>,
    zone: Option<String>,
    changed: Option<String>,
    #[serde(default)]
    photos: BTreeMap<String, BTreeMap<String, Value>>,
    #[serde(default)]
    finds: BTreeMap<String, u64>,
}

#[test]
fn ordinary_files_are_imported_correctly() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("it/ingest/cases");
    let table = fs::read_to_string(folder.join("cases.toml")).unwrap();
    let table: Table = toml_edit::de::from_str(&table).unwrap();
    assert!(table.case.len() > 40);
    let cases = Mutex::new(table.case.iter());
    let wrong = Mutex::new(String::new());
    thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| {
                loop {
                    let Some(case) = cases.lock().unwrap().next() else {
                        return;
                    };
                    let differences = case.differences(&folder.join(&case.name));
                    if !differences.is_empty() {
                        let name = &case.name;
                        let about = &case.about;
                        let _ = writeln!(wrong.lock().unwrap(), "{name}: {about}\n{differences}");
                    }
                }
            });
        }
    });
    let wrong = wrong.into_inner().unwrap();
    assert!(wrong.is_empty(), "{wrong}");
}

impl Case {
    /// Imports its files; says what is not as the table has it.
    fn differences(&self, sources: &Path) -> String {
        let home = Household::found();
        let inbox = home.folder("inbox");
        for (to, from) in &self.files {
            self.write(&inbox, to, &fs::read(sources.join(from)).unwrap());
        }
        let mut ids = self.import(&home, &inbox, &self.texts);
        if !self.later.is_empty() {
            ids.append(&mut self.import(&home, &inbox, &self.later));
        }
        let mut records = BTreeMap::new();
        for id in &ids {
            let record = home.json(["show", id]);
            records.insert(record["name"].as_str().unwrap().to_owned(), record);
        }
        let mut told = String::new();
        for (path, expected) in &self.photos {
            let name = Path::new(path).file_name().unwrap().to_str().unwrap();
            for (field, expected) in expected {
                let actual = shown(&home, &records[name], field);
                if !alike(field, expected, &actual) {
                    let _ = writeln!(told, "  {path}: {field} is {actual}, not {expected}");
                }
            }
        }
        for (query, expected) in &self.finds {
            let total = home.json(["search", query])["total"].as_u64();
            if total != Some(*expected) {
                let _ = writeln!(told, "  {query:?} finds {total:?}, not {expected}");
            }
        }
        told
    }

    /// Adds the texts and imports the folder; returns the ids of what was found.
    fn import(
        &self,
        home: &Household,
        inbox: &Path,
        texts: &BTreeMap<String, String>,
    ) -> Vec<String> {
        for (path, text) in texts {
            let is_sidecar = path.ends_with(".xmp");
            let [before, after] = if is_sidecar { XMP } else { ["", ""] };
            let text = [before, text, after].concat();
            self.write(inbox, path, text.as_bytes());
        }
        let mut import = home.command(["import", "--json"]);
        import
            .arg(inbox)
            .env("TZ", self.zone.as_deref().unwrap_or("UTC"));
        let receipt = ran(&mut import).json();
        let ids = receipt["ids"].as_array().unwrap().iter();
        ids.map(|id| id.as_str().unwrap().to_owned()).collect()
    }

    fn write(&self, inbox: &Path, path: &str, bytes: &[u8]) {
        let path = inbox.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, bytes).unwrap();
        let changed = self
            .changed
            .as_deref()
            .map(|at| at.parse::<jiff::Timestamp>().unwrap());
        let changed = changed.unwrap_or_else(|| jiff::Timestamp::from_second(CHANGED).unwrap());
        let file = File::options().write(true).open(&path).unwrap();
        file.set_modified(SystemTime::from(changed)).unwrap();
    }
}

/// A field of the record, or what its preview shows.
fn shown(home: &Household, record: &Value, field: &str) -> Value {
    match field {
        "preview" => json!(preview(home, record).exists()),
        "colour" => {
            let Ok(picture) = image::open(preview(home, record)) else {
                return Value::Null;
            };
            let picture = picture.to_rgb8();
            json!(
                picture
                    .get_pixel(picture.width() / 2, picture.height() / 2)
                    .0
            )
        }
        field => record[field].clone(),
    }
}

fn preview(home: &Household, record: &Value) -> PathBuf {
    let id = record["id"].as_str().unwrap();
    let folder = home.root().join("thumbs").join(&id[..2]).join(&id[2..4]);
    folder.join(format!("{id}-1080.jpg"))
}

/// Whether a field has the expected value: the beginning of a date, and about the same numbers in a list.
fn alike(field: &str, expected: &Value, actual: &Value) -> bool {
    let tolerance = match field {
        "taken_at" => {
            let beginning = expected.as_str().unwrap();
            return actual.as_str().is_some_and(|at| at.starts_with(beginning));
        }
        "colour" => COLOUR_TOLERANCE,
        "position" => DEGREES_TOLERANCE,
        _ => return expected == actual,
    };
    let numbers = |value: &Value| -> Option<Vec<f64>> {
        value.as_array()?.iter().map(Value::as_f64).collect()
    };
    let (Some(expected), Some(actual)) = (numbers(expected), numbers(actual)) else {
        return false;
    };
    let mut both = expected.iter().zip(&actual);
    expected.len() == actual.len() && both.all(|(one, other)| (one - other).abs() <= tolerance)
}

#[test]
fn system_the_comparison_with_exiftool_lists_the_differences() {
    let home = Household::found();
    let folder = home.sample("photos", 3);
    let compare = || {
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../scripts/compare-with-exiftool");
        let program = home.command([""; 0]).get_program().to_owned();
        ran(Command::new(script)
            .arg("--kinfolio")
            .arg(program)
            .arg(&folder))
    };
    let same = compare().succeeded().stderr;
    assert!(
        same.ends_with("3 files: 3 equal, 0 explained, 0 different\n"),
        "{same}"
    );
    let photo =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("it/ingest/cases/iptc-date-only/scan.jpg");
    let photo = fs::read(photo).unwrap();
    fs::write(folder.join("cut.jpg"), &photo[..photo.len() - 100]).unwrap();
    let told = compare().exited(1).stdout;
    assert!(
        told.starts_with("cut.jpg\twarning\t") && told.lines().count() == 1,
        "{told}"
    );
}
