//! What the app shows while nobody looks at its window: the tray's status and notifications.
//!
//! The page cannot do this. macOS suspends the page of a hidden window, so a family that keeps Kinfolio in the menu bar
//! would never hear that its backup has been missing for weeks.

mod notices;
pub mod preferences;

use std::sync::Arc;
use std::time::Duration;

use kinfolio_api_types::words::Words;
use kinfolio_library::{Event, Library, LibraryError, import, memories, query};
use kinfolio_status::warnings;
use tauri::{AppHandle, Manager};
use tauri_plugin_notification::NotificationExt;
use tokio::sync::broadcast;
use tokio::time::{Instant, sleep};

use crate::home::LibraryHost;
use crate::tray::{Content, Tray};
use crate::window;
use notices::{Notice, Notified};
use preferences::Preferences;

/// The shortest time between two looks. An import sends many events each second.
const PAUSE_MIN: Duration = Duration::from_secs(2);

/// The longest. A disk that is unplugged sends no event.
const PAUSE_MAX: Duration = Duration::from_secs(15);

/// Photos of earlier years are not worth a notification before this hour.
const MORNING: i8 = 8;

/// Keeps the tray up to date and sends notifications, until the app ends.
pub async fn run(app: AppHandle, home: Arc<LibraryHost>, preferences: Arc<preferences::Store>) {
    let folder = app.path().app_config_dir().ok();
    preferences.keep_in(folder.as_deref());
    let mut changes = preferences.watch();
    let mut stages = home.watch();
    let mut tray = Tray::new(app.clone());
    let mut notified = Notified::read(folder.as_deref());
    loop {
        let preferences = changes.borrow_and_update().clone();
        let words = preferences.words();
        stages.mark_unchanged();
        let mut events = None;
        // The library is not held during the pause, because moving it waits until everybody has let go of it.
        let content = match home.open_library() {
            Some(library) => {
                library.core().tasks().after_first_photos().await;
                events = Some(library.events());
                look(&app, &library, &preferences, &words, &mut notified)
                    .await
                    .ok()
            }
            None => None,
        };
        tray.show(
            content.unwrap_or_else(|| Content::without_library(home.lacks_library(), &words)),
        )
        .await;
        let looked = Instant::now();
        tokio::select! {
            _ = changes.changed() => {}
            _ = stages.changed() => {}
            () = next_event(events) => sleep(PAUSE_MIN.saturating_sub(looked.elapsed())).await,
            () = sleep(PAUSE_MAX) => {}
        }
    }
}

async fn next_event(events: Option<broadcast::Receiver<Event>>) {
    match events {
        // Missed events and a closed library are reasons to look too.
        Some(mut events) => drop(events.recv().await),
        None => std::future::pending().await,
    }
}

/// Sends the notifications that are due, and returns what the tray should show.
async fn look(
    app: &AppHandle,
    library: &Library,
    preferences: &Preferences,
    words: &Words,
    notified: &mut Notified,
) -> Result<Content, LibraryError> {
    let status = kinfolio_status::of(&library.without_hidden()).await?;
    let imports = import::list(library.ingest());
    let finished = notified.newly_finished(&imports);
    let mut due = Vec::new();
    if preferences.notices {
        if !finished.is_empty() && !is_in_view(app).await {
            due.extend(
                finished
                    .into_iter()
                    .map(|job| Notice::of_import(job, words)),
            );
        }
        due.extend(notified.new_warnings(warnings::of(&status, words)));
    }
    let now = query::local_now(library.core());
    if preferences.day_notices
        && now.hour() >= MORNING
        && notified.is_new_day(&now.date().to_string())
    {
        let found = memories::on_this_day(library, now.date())
            .await
            .unwrap_or_default();
        due.extend(Notice::of_day(&found, words));
    }
    for Notice { title, body } in due {
        let body = warnings::notification_body(&body);
        if let Err(error) = app.notification().builder().title(title).body(body).show() {
            tracing::warn!(%error, "a notification could not be shown");
        }
    }
    Ok(Content::of(&status.summary, &imports, words))
}

async fn is_in_view(app: &AppHandle) -> bool {
    let window = app.get_webview_window(window::LABEL);
    // The window's thread answers, which may be busy.
    let ask = move || window.is_some_and(|window| window.is_focused().unwrap_or(false));
    tokio::task::spawn_blocking(ask).await.unwrap_or(false)
}
