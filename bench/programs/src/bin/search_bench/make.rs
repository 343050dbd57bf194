//! Creates a library with a large ledger but without files, and measures how fast the catalogue and
//! the index are built from it. Unlike a library that opens, it builds one after the other.

use std::error::Error;
use std::fs::{self, File};
use std::io::{BufWriter, Write};
use std::path::Path;
use std::time::{Duration, Instant};

use kinfolio_library::catalog::{Catalog, LibraryEdit, PhotoAdded};
use kinfolio_library::node::Node;
use kinfolio_library::{Founding, founding};
use kinfolio_search::{Index, folded};
use kinfolio_stores::PreviewStore;
use serde_json::{Value, json};

use crate::record::World;

/// Photos per block, as in a fast import.
const BLOCK_PHOTOS: u64 = 100;
/// Blocks that are read at once.
const BLOCKS_PER_STEP: usize = 64;

pub(crate) async fn make(
    folder: &Path,
    world: &World,
    records: u64,
) -> Result<Value, Box<dyn Error>> {
    let library = folder.join("library");
    let founding = Founding {
        household: "A large household".to_owned(),
        device: "Study PC".to_owned(),
    };
    founding::found(&library, &founding)?;
    write_records(&folder.join("records.jsonl"), world, records)?;
    let node = Node::open(&library)?;
    for first in (0..records).step_by(BLOCK_PHOTOS as usize) {
        let some = first..(first + BLOCK_PHOTOS).min(records);
        let edits = some.map(|n| LibraryEdit::PhotoAdded(Box::new(world.photo(n))).encode());
        node.submit(edits.collect()).await?;
    }
    node.close().await?;

    let node = Node::open(&library)?;
    let began = Instant::now();
    let catalog = Catalog::open(&library.join("catalog"))?;
    while catalog.height() < Some(node.tip().height) {
        let mut update = catalog.update()?;
        while !update.is_full() && update.next_height() <= node.tip().height {
            update.blocks(&node.blocks(update.next_height(), BLOCKS_PER_STEP)?)?;
        }
        update.commit()?;
    }
    catalog.sync()?;
    let catalogued = began.elapsed();
    let began = Instant::now();
    let index = Index::open(&library.join("index"))?;
    index.follow(&catalog.view()?)?;
    let indexed = began.elapsed();
    let blocks = node.tip().height;
    drop((index, catalog));
    // Otherwise the library would look for the previews of every photo while it is measured.
    PreviewStore::open(&library)?.note_renewed(blocks)?;
    node.close().await?;
    let per_s = |took: Duration| (records as f64 / took.as_secs_f64()).round();
    Ok(json!({
        "records": records,
        "blocks": blocks,
        "naming_us": naming_us(world, records),
        "catalog_records_per_s": per_s(catalogued),
        "index_records_per_s": per_s(indexed),
        "records_per_s": per_s(catalogued + indexed),
        "ledger_bytes": bytes_in(&library.join("ledger"))?,
        "catalog_bytes": bytes_in(&library.join("catalog"))?,
        "index_bytes": bytes_in(&library.join("index"))?,
    }))
}

fn write_records(path: &Path, world: &World, records: u64) -> std::io::Result<()> {
    let mut out = BufWriter::new(File::create(path)?);
    for n in 0..records {
        writeln!(out, "{}", line(&world.photo(n)))?;
    }
    out.flush()
}

/// The mean time to name the position of a photo, in microseconds. Its part of the data is unpacked already.
fn naming_us(world: &World, records: u64) -> f64 {
    let positions: Vec<_> = (0..records)
        .step_by(10)
        .filter_map(|n| world.photo(n).metadata.position)
        .collect();
    let began = Instant::now();
    for at in &positions {
        std::hint::black_box(kinfolio_places::place(at.lat, at.lon).name(None));
    }
    began.elapsed().as_secs_f64() * 1e6 / positions.len() as f64
}

/// A record for another engine. Its texts are folded like ours, so that both index the same words.
fn line(photo: &PhotoAdded) -> Value {
    let fold_all = |labels: &[String]| labels.iter().map(|one| folded(one)).collect::<Vec<_>>();
    let at = photo.metadata.position;
    let areas = at
        .into_iter()
        .flat_map(|at| kinfolio_places::place(at.lat, at.lon).areas);
    let place: Vec<_> = areas.map(|area| folded(area.name())).collect();
    json!({
        "id": photo.id,
        "name": folded(&photo.name),
        "caption": folded(&photo.caption),
        "tags": fold_all(&photo.tags),
        "albums": fold_all(&photo.albums),
        "people": fold_all(&photo.people),
        "place": place,
        "camera": folded(&format!("{} {}", photo.metadata.camera_make, photo.metadata.camera_model)),
        "lens": folded(&photo.metadata.lens),
        "iso": photo.metadata.exposure.iso,
        "rating": photo.rating,
        "favorite": photo.favorite,
        "taken": photo.metadata.taken.at.wall_ms,
        "position": at.map(|at| [at.lat, at.lon]),
        "shown": {
            "exif": photo.metadata.exif,
            "folder": photo.folder,
            "size": photo.size,
            "mime": photo.metadata.mime,
        },
    })
}

fn bytes_in(folder: &Path) -> std::io::Result<u64> {
    let mut bytes = 0;
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let kind = entry.file_type()?;
        bytes += if kind.is_dir() {
            bytes_in(&entry.path())?
        } else {
            entry.metadata()?.len()
        };
    }
    Ok(bytes)
}
