//! Measures searches in a large library. `search_bench make FOLDER RECORDS SEED CROWD` generates
//! the ledger of a library with RECORDS records, of which CROWD are from one month, and builds the
//! catalogue and the index from it. `search_bench ask FOLDER RECORDS SEED QUESTIONS` opens the library
//! in a separate process and searches it, once for each line on stdin. Both print JSON. The records
//! and the queries are also written beside the library, as `records.jsonl` and `questions.jsonl`, so
//! that another engine can answer the same queries.

#![allow(clippy::print_stdout, reason = "it is run to be read")]

mod ask;
mod make;
mod question;
mod record;

use std::error::Error;
use std::path::Path;

use record::World;

kinfolio_common::use_jemalloc!();

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let runtime = tokio::runtime::Runtime::new()?;
    let report = match args[..] {
        ["make", folder, records, seed, crowd] => {
            let world = World::new(seed.parse()?, crowd.parse()?);
            runtime.block_on(make::make(Path::new(folder), &world, records.parse()?))?
        }
        ["ask", folder, records, seed, questions] => {
            let seed = seed.parse()?;
            let asker = question::Asker::new(World::new(seed, 0), records.parse()?, seed);
            runtime.block_on(ask::ask(Path::new(folder), asker, questions.parse()?))?
        }
        _ => {
            return Err(
                "usage: `make FOLDER RECORDS SEED CROWD` or `ask FOLDER RECORDS SEED QUESTIONS`"
                    .into(),
            );
        }
    };
    println!("{report}");
    Ok(())
}
