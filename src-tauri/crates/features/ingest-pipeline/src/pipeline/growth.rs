//! Tests that no reader of exports, archives or databases is quadratic. Each reader runs at a usual size and at ten
//! times that size, and its allocations must grow no faster than its input.

use std::cell::Cell;
use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use kinfolio_stores::Cancel;
use serde_json::json;

use super::scan::Scan;
use super::walk::Found;
use super::{dropped, upload_plan};

/// The number of photos in the smaller input.
const USUAL: usize = 60;

/// Expects that `read` describes as many photos as `make` has written, at a cost that grows with their number.
#[track_caller]
fn check_with(make: impl Fn(&Path, usize), read: impl Fn(&Path) -> usize) {
    let [usual, large] = [USUAL, 10 * USUAL].map(|count| {
        let folder = tempfile::tempdir().unwrap();
        make(folder.path(), count);
        let mut described = 0;
        let cost = allocation_counter::measure(|| described = read(folder.path()));
        assert_eq!(described, count);
        cost
    });
    let calls = large.count_total as f64 / usual.count_total as f64;
    let bytes = large.bytes_total as f64 / usual.bytes_total as f64;
    // Tables double their size, so their bytes can be ahead by that much. A quadratic reader is near 100.
    assert!(
        calls <= 11.0 && bytes <= 20.0,
        "{calls:.1} times the allocations, {bytes:.1} times the bytes"
    );
}

#[track_caller]
fn check(make: impl Fn(&Path, usize)) {
    check_with(make, scan);
}

/// Searches a folder as an import does, and counts the photos that have details.
fn scan(folder: &Path) -> usize {
    let library = tempfile::tempdir().unwrap();
    let blobs = library.path().join("blobs");
    let described = Cell::new(0);
    let count = |found, _unpacked| {
        if let Found::File {
            path,
            describing_files: Some(describing_files),
            ..
        } = found
            && path.extension().is_some_and(|ending| ending == "jpg")
        {
            let details = describing_files.read().details.united();
            let has_details =
                details.favorite || details.caption.is_some() || !details.albums.is_empty();
            described.set(described.get() + usize::from(has_details));
        }
    };
    let scan = Scan {
        outside: None,
        store_dirs: [&blobs, &blobs],
        scratch: library.path(),
        stop: &Cancel::new(),
        downloads_online_files: false,
        should_unpack: &|path| super::archives::stem(path).is_some(),
        emit: &count,
    };
    scan.run(vec![folder.to_owned()]).unwrap();
    described.get()
}

fn put(folder: &Path, name: &str, text: impl AsRef<[u8]>) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

fn photos(folder: &Path, count: usize, name: impl Fn(usize) -> String) {
    (0..count).for_each(|at| put(folder, &name(at), "photo"));
}

fn each(count: usize, text: impl Fn(usize) -> String) -> String {
    (0..count).map(text).collect()
}

/// In the statements, the table `n` has a row for each photo.
fn database(folder: &Path, name: &str, count: usize, statements: &str) {
    put(folder, name, "");
    let numbers = format!(
        "CREATE TEMP TABLE n AS WITH RECURSIVE r(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM r WHERE i + 1 < {count})
        SELECT i FROM r;"
    );
    let database = rusqlite::Connection::open(folder.join(name)).unwrap();
    database.execute_batch(&(numbers + statements)).unwrap();
}

fn icloud(folder: &Path, count: usize) {
    photos(folder, count, |at| format!("iCloud/Photos/{at}.jpg"));
    let rows = each(count, |at| {
        format!("{at}.jpg,yes,no,2019-07-12 10:00\nabsent {at}.jpg,no,no,\n")
    });
    let list = format!("imgName,favorite,hidden,originalCreationDate\n{rows}");
    put(folder, "iCloud/Photos/Photo Details.csv", list);
    for album in 0..count / 10 {
        let names = each(10, |at| format!("{}.jpg\n", album * 10 + at));
        put(
            folder,
            &format!("iCloud/Albums/{album}.csv"),
            format!("Images\n{names}"),
        );
    }
}

/// Each service and each program has a module of its own. A new one fails here until a test begins with its name.
#[test]
fn every_reader_has_a_test_here() {
    const HELPERS: [&str; 4] = ["database", "files", "tag_tree", "tests"];
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut readers = Vec::new();
    for folder in ["exports", "other_libraries"] {
        for entry in fs::read_dir(source.join(folder)).unwrap() {
            let path = entry.unwrap().path();
            readers.push(path.file_stem().unwrap().to_string_lossy().into_owned());
        }
    }
    readers.retain(|name| !HELPERS.contains(&name.as_str()));
    assert!(readers.len() >= 7, "{readers:?}");
    let tests = include_str!("growth.rs");
    readers.retain(|name| !tests.contains(&format!("#[test]\nfn {name}")));
    assert_eq!(readers, [""; 0], "these readers have no test");
}

#[test]
fn icloud_lists() {
    check(icloud);
}

#[test]
fn icloud_lists_with_one_name_for_all_photos() {
    check(|folder, count| {
        photos(folder, count, |at| format!("iCloud/Photos/a-{at}.jpg"));
        let list = format!("imgName,favorite\n{}", "a.jpg,yes\n".repeat(count));
        put(folder, "iCloud/Photos/Photo Details.csv", list);
        put(
            folder,
            "iCloud/Albums/A.csv",
            format!("Images\n{}", "a.jpg\n".repeat(count)),
        );
    });
}

#[test]
fn a_drop_on_a_browser() {
    check_with(icloud, |folder| {
        let files = walkdir::WalkDir::new(folder).into_iter().flatten();
        let files = files.filter(|file| file.file_type().is_file());
        let paths = Vec::from_iter(files.map(|file| file.path().to_string_lossy().into_owned()));
        let lists = dropped::lists(&paths).unwrap().len();
        assert_eq!(upload_plan::plan(&paths).len(), paths.len());
        dropped::details(&paths, &|at| Ok(fs::read(&paths[at]).unwrap())).len() - lists
    });
}

#[test]
fn meta_posts_of_facebook_and_instagram() {
    check(|folder, count| {
        photos(folder, count, |at| {
            format!("your_facebook_activity/media/{at}.jpg")
        });
        let post = |at| {
            let photo = json!({ "uri": format!("media/{at}.jpg") });
            json!({ "data": [{ "post": "At sea" }], "attachments": [photo] })
        };
        let posts = serde_json::to_vec(&Vec::from_iter((0..count).map(post))).unwrap();
        put(folder, "your_facebook_activity/posts_1.json", posts);
    });
}

#[test]
fn flickr() {
    check(|folder, count| {
        let ids = Vec::from_iter(100_000..100_000 + count);
        for id in &ids {
            put(folder, &format!("data-download-1/sea_{id}_o.jpg"), "photo");
            let about =
                json!({ "id": id, "description": "At sea", "date_taken": "2019-07-12 10:00:00" });
            put(
                folder,
                &format!("account/photo_{id}.json"),
                about.to_string(),
            );
        }
        let albums = json!({ "albums": [{ "title": "Sea", "photos": ids }] });
        put(folder, "account/albums.json", albums.to_string());
    });
}

#[test]
fn picasa() {
    check(|folder, count| {
        photos(folder, count, |at| format!("Pictures/{at}.jpg"));
        let notes = each(count, |at| {
            format!("[{at}.jpg]\nstar=yes\nfaces=rect64(1),{at}\n")
        });
        put(folder, "Pictures/.picasa.ini", notes);
        let people = each(count, |at| {
            format!(r#"<contact id="{at}" name="Person {at}"/>"#)
        });
        put(
            folder,
            "contacts.xml",
            format!("<contacts>{people}</contacts>"),
        );
    });
}

fn takeout(count: usize) -> impl Iterator<Item = (String, String)> {
    (0..count).flat_map(|at| {
        let taken = json!({ "timestamp": "1563000000" });
        let about =
            json!({ "title": format!("{at}.jpg"), "photoTakenTime": taken, "favorited": true });
        let path = format!("Takeout/Google Photos/Trip/{at}.jpg");
        [
            (format!("{path}.json"), about.to_string()),
            (path, "x".to_owned()),
        ]
    })
}

#[test]
fn a_takeout_in_a_zip_file() {
    check(|folder, count| {
        let mut zip = zip::ZipWriter::new(File::create(folder.join("takeout-001.zip")).unwrap());
        for (path, text) in takeout(count) {
            zip.start_file(path, zip::write::SimpleFileOptions::default())
                .unwrap();
            zip.write_all(text.as_bytes()).unwrap();
        }
    });
}

#[test]
fn a_takeout_in_a_tar_file() {
    check(|folder, count| {
        let file = File::create(folder.join("takeout-001.tgz")).unwrap();
        let mut tar = tar::Builder::new(flate2::write::GzEncoder::new(
            file,
            flate2::Compression::fast(),
        ));
        for (path, text) in takeout(count) {
            let mut header = tar::Header::new_gnu();
            header.set_size(text.len() as u64);
            tar.append_data(&mut header, path, text.as_bytes()).unwrap();
        }
    });
}

#[test]
fn a_sidecar_with_many_values() {
    let make = |folder: &Path, count| {
        let properties = each(count, |at| {
            format!("<a:p{at}><rdf:Bag><rdf:li>{at}</rdf:li></rdf:Bag></a:p{at}>")
        });
        let words = each(count / 10, |at| format!("<rdf:li>word {at}</rdf:li>"));
        let packet = format!(
            r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
            <rdf:Description xmlns:a="urn:a" xmlns:dc="http://purl.org/dc/elements/1.1/">{properties}
            <dc:subject><rdf:Bag>{words}</rdf:Bag></dc:subject></rdf:Description></rdf:RDF></x:xmpmeta>"#
        );
        put(folder, "a.xmp", packet);
    };
    check_with(make, |folder| {
        let sidecar = fs::read(folder.join("a.xmp")).unwrap().into();
        let read = kinfolio_formats::sidecars::SidecarDetails::sent("a.jpg", &[sidecar]);
        10 * read.details.united().tags.len()
    });
}

#[test]
fn lightroom_with_a_root_and_a_collection_for_each_photo() {
    check(|folder, count| {
        photos(folder, count, |at| format!("{at}/a.jpg"));
        let statements = "
            CREATE TABLE AgLibraryRootFolder AS
                SELECT i id_local, '/gone' absolutePath, '' || i name, i || '/' relativePathFromCatalog FROM n;
            CREATE TABLE AgLibraryFolder AS SELECT i id_local, i rootFolder, '' pathFromRoot FROM n;
            CREATE TABLE AgLibraryFile AS
                SELECT i id_local, i folder, 'a.jpg' idx_filename, 'xmp' sidecarExtensions FROM n;
            CREATE TABLE Adobe_images AS SELECT i id_local, i rootFile, 4 rating, NULL captureTime FROM n;
            CREATE TABLE AgLibraryKeyword (id_local, name, parent);
            CREATE TABLE AgLibraryCollection AS
                SELECT i id_local, 'Album ' || i name, NULL parent,
                    'com.adobe.ag.library.collection' creationId, 0 systemOnly FROM n;
            CREATE TABLE AgLibraryCollectionImage AS SELECT i image, i collection FROM n;";
        database(folder, "Catalog.lrcat", count, statements);
    });
}

#[test]
fn digikam() {
    check(|folder, count| {
        photos(folder, count, |at| format!("2019/{at}.jpg"));
        let statements = "
            CREATE TABLE AlbumRoots AS SELECT 1 id, 'volumeid:?uuid=1' identifier, '/gone' specificPath;
            CREATE TABLE Albums AS SELECT 1 id, 1 albumRoot, '/2019' relativePath;
            CREATE TABLE Images AS SELECT i id, 1 album, i || '.jpg' name FROM n;
            CREATE TABLE ImageInformation (imageid, rating, creationDate);
            CREATE TABLE ImagePositions (imageid, latitudeNumber, longitudeNumber);
            CREATE TABLE ImageComments AS SELECT i imageid, 1 type, 'x-default' language, 'At sea' comment FROM n;
            CREATE TABLE Tags AS SELECT i + 1 id, 0 pid, 'Tag ' || i name FROM n;
            CREATE TABLE TagProperties (tagid, property);
            CREATE TABLE ImageTags AS SELECT i imageid, i + 1 tagid FROM n;";
        database(folder, "digikam4.db", count, statements);
    });
}

#[test]
fn shotwell() {
    check(|folder, count| {
        photos(folder, count, |at| format!("Pictures/{at}.jpg"));
        let statements = "
            CREATE TABLE PhotoTable AS SELECT i id, '/home/gone/Pictures/' || i || '.jpg' filename, NULL title,
                'At sea' comment, NULL event_id, 0 flags, 0 rating FROM n;
            CREATE TABLE VideoTable AS SELECT * FROM PhotoTable WHERE 0;
            CREATE TABLE EventTable (id, name);
            CREATE TABLE TagTable AS SELECT 'Sea' name, group_concat(printf('thumb%016x', i)) photo_id_list FROM n;";
        database(folder, "shotwell/data/photo.db", count, statements);
    });
}

#[test]
fn apple_photos() {
    check(|folder, count| {
        photos(folder, count, |at| {
            format!("A.photoslibrary/originals/0/{at:036}.jpg")
        });
        let statements = "
            CREATE TABLE ZASSET AS SELECT i Z_PK, '0' ZDIRECTORY, printf('%036d.jpg', i) ZFILENAME, 1 ZFAVORITE,
                0 ZTRASHEDSTATE, 0 ZHIDDEN, 0 ZDATECREATED, NULL ZLATITUDE, NULL ZLONGITUDE FROM n;
            CREATE TABLE ZADDITIONALASSETATTRIBUTES
                (Z_PK, ZASSET, ZORIGINALFILENAME, ZTIMEZONEOFFSET, ZTITLE, ZASSETDESCRIPTION);
            CREATE TABLE ZASSETDESCRIPTION (Z_PK, ZLONGDESCRIPTION);
            CREATE TABLE ZGENERICALBUM AS SELECT i Z_PK, 2 ZKIND, 'Album ' || i ZTITLE, 0 ZTRASHEDSTATE FROM n;
            CREATE TABLE Z_28ASSETS AS SELECT i Z_28ALBUMS, i Z_3ASSETS FROM n;
            CREATE TABLE ZKEYWORD (Z_PK, ZTITLE);
            CREATE TABLE Z_1KEYWORDS (Z_1ASSETATTRIBUTES, Z_41KEYWORDS);
            CREATE TABLE ZPERSON (Z_PK, ZFULLNAME);
            CREATE TABLE ZDETECTEDFACE (ZASSETFORFACE, ZPERSONFORFACE);";
        database(
            folder,
            "A.photoslibrary/database/Photos.sqlite",
            count,
            statements,
        );
    });
}
