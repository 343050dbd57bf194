//! Opens and raises the app's only window.

use kinfolio_common::platform::System;
use tauri::webview::NewWindowResponse;
use tauri::{AppHandle, Manager, Url, WebviewUrl, WebviewWindowBuilder};

use crate::protocol;

/// The name by which Tauri knows the window.
pub const LABEL: &str = "main";

/// Opens the window with the page.
pub fn open(app: &AppHandle, visible: bool) -> tauri::Result<tauri::WebviewWindow> {
    let page = Url::parse(protocol::START)
        .map_err(|_| tauri::Error::InvalidWebviewUrl(protocol::START))?;
    WebviewWindowBuilder::new(app, LABEL, WebviewUrl::CustomProtocol(page))
        .title("Kinfolio")
        .inner_size(1280.0, 860.0)
        .min_inner_size(420.0, 420.0)
        .visible(visible)
        .initialization_script(languages())
        // Links in captions or names must not lead out of the app.
        .on_navigation(|to| protocol::is_own_page(System::CURRENT, to))
        .on_new_window(|_to, _features| NewWindowResponse::Deny)
        .build()
}

/// The languages that the user prefers, for the page. WebKit would ask the C library, which knows only the locales
/// installed on the machine.
fn languages() -> String {
    let chosen: Vec<_> = sys_locale::get_locales().collect();
    let json = serde_json::to_string(&chosen).unwrap_or_else(|_| "[]".to_owned());
    format!("window.kinfolioLanguages = {json};")
}

/// Brings the window to the front, also if it is minimised.
pub fn raise(app: &AppHandle) {
    let Some(window) = app.get_webview_window(LABEL) else {
        return;
    };
    for done in [window.unminimize(), window.show(), window.set_focus()] {
        if let Err(error) = done {
            tracing::warn!(%error, "the window could not be raised");
        }
    }
}
