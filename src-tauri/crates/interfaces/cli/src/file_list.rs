//! The complete list of an import or a check. A long one goes through a temporary file, so that memory stays bounded.

use std::fs::File;
use std::io::{self, BufReader, BufWriter, Seek, Write};

use kinfolio_api_types::check::{FileListBody, ListName};
use kinfolio_api_types::import::Rejected;
use serde::ser::{Error, SerializeSeq};
use serde::{Serialize, Serializer};

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{grouped, print_error, safe, unless_reader_left};

pub(crate) struct FileList {
    pub(crate) count: u64,
    /// Empty if there is a `file`.
    first: Vec<Rejected>,
    file: Option<File>,
}

impl FileList {
    /// Fetches the list if the job has only the `first` of its files. If that fails, it says so and keeps these.
    pub(crate) async fn of(
        api: &Api,
        job: &str,
        name: ListName,
        count: u64,
        first: Vec<Rejected>,
    ) -> Self {
        let fetch = async {
            let file = tempfile::tempfile().map_err(Failure::Print)?;
            let body = FileListBody {
                jobs: vec![job.to_owned()],
                list: Some(name),
                to: None,
            };
            api.copy("/api/v1/file-list", &body, &mut BufWriter::new(&file))
                .await?;
            Ok::<_, Failure>(file)
        };
        if count > first.len() as u64 {
            match fetch.await {
                Ok(file) => {
                    return Self {
                        count,
                        first: Vec::new(),
                        file: Some(file),
                    };
                }
                Err(error) => print_error(&format!(
                    "kinfolio: not all of the {} files are listed: {error}",
                    grouped(count)
                )),
            }
        }
        Self {
            count,
            first,
            file: None,
        }
    }

    fn files(&self) -> io::Result<impl Iterator<Item = serde_json::Result<Rejected>>> {
        self.file.iter().try_for_each(|mut file| file.rewind())?;
        let stored = self.file.iter().flat_map(|file| {
            serde_json::Deserializer::from_reader(BufReader::new(file)).into_iter()
        });
        Ok(self.first.iter().cloned().map(Ok).chain(stored))
    }

    /// Writes a line for each file, which begins with `what`.
    pub(crate) fn print(&self, what: &str, out: impl Write) -> Result<()> {
        let mut out = BufWriter::new(out);
        let mut print = || {
            for file in self.files()? {
                let file = file?;
                writeln!(out, "{what}: {}: {}", safe(&file.path), safe(&file.reason))?;
            }
            out.flush()
        };
        print().or_else(unless_reader_left)
    }
}

impl Serialize for FileList {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        let mut list = serializer.serialize_seq(None)?;
        for file in self.files().map_err(Error::custom)? {
            list.serialize_element(&file.map_err(Error::custom)?)?;
        }
        list.end()
    }
}
