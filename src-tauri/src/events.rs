//! Forwards the library's events to the page as window events named `kinfolio`. The JSON is the same as in
//! `/api/v1/events`, with the event's name in `type`.

use kinfolio_api_types::event::named;
use kinfolio_http::StaleEvents;
use kinfolio_library::{CoreEvent, Event, Library};
use tauri::{AppHandle, Emitter};
use tokio::sync::broadcast::error::RecvError;

const NAME: &str = "kinfolio";
const HANDED: &str = "handed";
const COMMAND: &str = "command";

/// Lets the page run a command of its keymap that was chosen in the tray.
pub fn tell_command(app: &AppHandle, command: &str) {
    if let Err(error) = app.emit(COMMAND, command) {
        tracing::warn!(%error, command, "a command did not reach the window");
    }
}

/// Notifies the page that files wait for it. The page then requests the list.
pub fn tell_handed(app: &AppHandle) {
    if let Err(error) = app.emit(HANDED, ()) {
        tracing::warn!(%error, "the window was not notified of opened files");
    }
}

/// Forwards events to the page until the library closes.
pub async fn forward(app: AppHandle, library: Library, stale: &mut StaleEvents) {
    let mut events = library.events();
    let closing = library.core().tasks().closing();
    loop {
        let event = tokio::select! {
            event = events.recv() => event,
            Some(event) = stale.recv() => {
                emit(&app, event.named());
                continue;
            }
            () = closing.cancelled() => return,
        };
        let event = match event {
            Ok(event) => event,
            // After missed events, the page reads everything again.
            Err(RecvError::Lagged(_)) => Event::Core(CoreEvent::Photos {
                height: library.core().projection().height(),
                ids: None,
            }),
            Err(RecvError::Closed) => return,
        };
        emit(&app, named(&event, &library.without_hidden(), true));
    }
}

fn emit(app: &AppHandle, (name, mut body): (&str, serde_json::Value)) {
    if let Some(fields) = body.as_object_mut() {
        fields.insert("type".to_owned(), name.into());
    }
    if let Err(error) = app.emit(NAME, body) {
        tracing::warn!(%error, "an event could not be sent to the window");
    }
}
