//! Drags photos out of the window, into a file manager or a mail. Other programs take only files, so the photos are
//! exported into a folder of the library first. The next drag replaces them.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use kinfolio_api_types::Problem;
use kinfolio_common::files;
use kinfolio_library::catalog::FileHash;
use kinfolio_library::edit::Selection;
use kinfolio_library::export::{self, Purpose, Request, Template};
use serde::{Deserialize, Serialize};
use tauri::WebviewWindow;
use tokio::sync::Mutex;

use crate::home::LibraryHost;
use crate::problem::{closing, failed};

/// What a drag needs.
pub struct DragOut {
    home: Arc<LibraryHost>,
    /// Set once the window is open.
    pub window: OnceLock<WebviewWindow>,
    exporting: Mutex<()>,
}

impl DragOut {
    /// Nothing is dragged yet.
    pub fn new(home: Arc<LibraryHost>) -> Self {
        Self {
            home,
            window: OnceLock::new(),
            exporting: Mutex::default(),
        }
    }
}

/// The route that begins a drag.
pub fn router(drag: Arc<DragOut>) -> Router {
    Router::new()
        .route("/shell/drag", post(begin))
        .with_state(drag)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Photos {
    ids: Vec<FileHash>,
}

/// The dragged files. The page does not import them if they are dropped on it.
#[derive(Serialize)]
struct Files {
    paths: Vec<PathBuf>,
}

async fn begin(
    State(drag): State<Arc<DragOut>>,
    Json(photos): Json<Photos>,
) -> Result<Json<Files>, Problem> {
    let library = drag.home.library().await.ok_or_else(closing)?;
    let window = drag.window.get().ok_or_else(closing)?;
    let _alone = drag.exporting.lock().await;
    let folder = std::path::absolute(library.core().layout().dragged()).map_err(failed)?;
    let removed = files::ignore_missing(files::nonblocking::remove_dir_all(&folder).await);
    removed.map_err(failed)?;
    let request = Request {
        photos: Selection::Ids(photos.ids),
        to: folder.clone(),
        purpose: Purpose::Export,
        template: Template::default(),
        sidecars: false,
        adobe_names: false,
        embed: false,
        file_times: true,
        album: None,
        every_album: None,
    };
    let job = export::start(library.exporter(), request).await?;
    let job = export::ended(library.exporter(), job.id).await?;
    let first_failure = job.failed.first().map(|file| &file.reason);
    if let Some(reason) = first_failure.or(job.error.as_ref()) {
        return Err(failed(reason));
    }
    let entries = std::fs::read_dir(&folder).map_err(failed)?;
    let mut paths: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    let source = window.clone();
    let files = paths.clone();
    window
        .run_on_main_thread(move || offer(&source, &files))
        .map_err(|_| closing())?;
    Ok(Json(Files { paths }))
}

/// Continues the drag of the mouse with these files, unless its button was released in the meantime.
#[cfg(target_os = "linux")]
fn offer(window: &WebviewWindow, files: &[PathBuf]) {
    use std::cell::RefCell;
    use std::rc::Rc;

    use gtk::gdk::{DragAction, ModifierType};
    use gtk::prelude::*;

    let Ok(window) = window.gtk_window() else {
        return;
    };
    let pointer = window
        .display()
        .default_seat()
        .and_then(|seat| seat.pointer());
    let buttons = window
        .window()
        .zip(pointer)
        .map(|(surface, pointer)| surface.device_position(&pointer).3);
    if !buttons.is_some_and(|buttons| buttons.contains(ModifierType::BUTTON1_MASK)) {
        return;
    }
    let uris: Vec<_> = files
        .iter()
        .map(|file| gtk::gio::File::for_path(file).uri())
        .collect();
    let targets = gtk::TargetList::new(&[]);
    targets.add_uri_targets(0);
    if window
        .drag_begin_with_coordinates(&targets, DragAction::COPY, 1, None, -1, -1)
        .is_none()
    {
        return;
    }
    let handlers = Rc::new(RefCell::new(Vec::new()));
    let connected = Rc::clone(&handlers);
    *handlers.borrow_mut() = vec![
        window.connect_drag_data_get(move |_, _, data, _, _| {
            data.set_uris(&uris.iter().map(AsRef::as_ref).collect::<Vec<_>>());
        }),
        window.connect_drag_end(move |window, _| {
            for handler in connected.take() {
                window.disconnect(handler);
            }
        }),
    ];
}

/// Continues the drag of the mouse with these files.
#[cfg(not(target_os = "linux"))]
fn offer(window: &WebviewWindow, files: &[PathBuf]) {
    let icon = drag::Image::Raw(include_bytes!("../../icons/32x32.png").to_vec());
    let files = drag::DragItem::Files(files.to_vec());
    if let Err(error) = drag::start_drag(window, files, icon, |_, _| (), drag::Options::default()) {
        tracing::warn!(%error, "the photos could not be dragged out of the window");
    }
}
