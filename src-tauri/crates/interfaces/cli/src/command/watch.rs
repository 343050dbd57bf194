//! `kinfolio import --watch` and `--unwatch`. A running app or server does the watching. Without one, this command
//! does, until it is stopped.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use kinfolio_api_types::watched::{NewWatched, WatchedFolder, WatchedFolders};
use kinfolio_common::files;
use kinfolio_environment::StopSignals;
use kinfolio_environment::net::socket;
use kinfolio_http::{Access, router};
use kinfolio_http_server::serve;
use kinfolio_library::import::path_text;
use kinfolio_library::{Library, watched};

use super::import::ImportArgs;
use crate::api::{Api, encoded};
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, grouped, print_error, push_line, safe};

const PATH: &str = "/api/v1/watched";

pub(super) async fn run(root: &Path, args: &ImportArgs, output: &Output) -> Result<ExitCode> {
    let stays = args.watch && !args.paths.is_empty();
    let api = if stays {
        Api::open_and_meet(root).await?
    } else {
        Api::open(root).await?
    };
    let done = async {
        change(&api, args).await?;
        match api.library().filter(|_| stays) {
            Some(library) => watch(library, &api).await,
            None => output.print(&api.get(PATH).await?, describe),
        }
    };
    let done = done.await;
    api.close().await;
    done.map(|()| ExitCode::SUCCESS)
}

async fn change(api: &Api, args: &ImportArgs) -> Result<()> {
    for given in &args.paths {
        let absolute = std::path::absolute(given).map_err(|source| Failure::BadPath {
            path: given.display().to_string(),
            source,
        })?;
        let path = path_text::write(&absolute);
        let _: WatchedFolders = if args.unwatch {
            api.delete(&format!("{PATH}?path={}", encoded(&path)))
                .await?
        } else {
            api.post(
                PATH,
                &NewWatched {
                    path,
                    tags: args.tags.clone(),
                    albums: args.albums.clone(),
                    in_place: false,
                },
            )
            .await?
        };
    }
    Ok(())
}

/// Watches the folders of an import that has left its files in place.
pub(super) async fn follow(api: &Api, paths: &[PathBuf], args: &ImportArgs) -> Result<()> {
    for path in paths.iter().filter(|path| path.is_dir()) {
        let folder = NewWatched {
            path: path_text::write(path),
            tags: args.tags.clone(),
            albums: args.albums.clone(),
            in_place: true,
        };
        let _: WatchedFolders = api.post(PATH, &folder).await?;
    }
    Ok(())
}

/// Watches until a signal comes, and answers other commands meanwhile.
async fn watch(library: &Library, api: &Api) -> Result<()> {
    let mut stop = StopSignals::listen().map_err(Failure::Runtime)?;
    let path = library.core().layout().socket();
    let listener = socket::bind(&path).map_err(|source| Failure::Io {
        doing: "listen on",
        path: path.clone(),
        source,
    })?;
    tokio::spawn(serve::on_socket(
        listener,
        router(library, Access::Local),
        library.core().tasks().closing(),
    ));
    watched::start(library.ingest());
    print_error(
        "Watching until Ctrl-C. Afterwards the app and `kinfolio serve` continue, until `import --unwatch`.",
    );
    let mut told = HashMap::new();
    let ended = loop {
        match api.get::<WatchedFolders>(PATH).await {
            Ok(all) => all.folders.iter().for_each(|folder| {
                let line = line(folder);
                if told.insert(folder.path.clone(), line.clone()).as_ref() != Some(&line) {
                    print_error(&line);
                }
            }),
            Err(failure) => break Err(failure),
        }
        tokio::select! {
            () = stop.received() => break Ok(()),
            () = tokio::time::sleep(Duration::from_secs(2)) => {}
        }
    };
    // A socket that is left behind is replaced at the next start.
    let _ = files::remove_file(path);
    ended
}

fn line(folder: &WatchedFolder) -> String {
    let counts = format!(
        "{} added, {} waiting",
        counted(folder.added, "photo", "photos"),
        counted(folder.waiting, "file", "files")
    );
    let counts = match folder.left_out_count {
        0 => counts,
        count => format!("{counts}, {} left out", grouped(count)),
    };
    let state = match &folder.trouble {
        _ if !folder.active => "watched while the app or `kinfolio serve` runs".to_owned(),
        _ if folder.missing => "not there: connect it again, and watching continues".to_owned(),
        Some(trouble) => format!("{counts}; this is tried again: {}", safe(trouble)),
        None => counts,
    };
    let how = if folder.in_place { " (in place)" } else { "" };
    format!("{}{how}: {state}", safe(&folder.path))
}

fn describe(all: &WatchedFolders) -> String {
    if all.folders.is_empty() {
        return "No folder is watched. Add one with `kinfolio import --watch PATH`.\n".to_owned();
    }
    all.folders.iter().fold(String::new(), |mut text, folder| {
        push_line!(text, "{}", line(folder));
        for (what, files) in [
            ("left out", &folder.left_out),
            ("rejected", &folder.rejected),
        ] {
            for file in files {
                push_line!(
                    text,
                    "  {what}: {}: {}",
                    safe(&file.path),
                    safe(&file.reason)
                );
            }
        }
        text
    })
}
