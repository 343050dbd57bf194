//! The app's lifecycle: window, start and exit.
//!
//! The window opens while the library is still opening; the page's first requests wait for the library. If the start
//! fails, a message tells the user what to do. The app exits only after the library is sealed, whether the exit comes
//! from the window, a signal or the end of the session.

use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use axum::extract::State;
use axum::routing::get;
use axum::{Json, Router};
use kinfolio_common::platform::{StopSignals, System};
use kinfolio_library::LibraryError;
use tauri::async_runtime::{block_on, spawn};
use tauri::http::{Request, Response};
use tauri::{AppHandle, Manager, RunEvent, Window, WindowEvent};
use tauri_plugin_dialog::{DialogExt, MessageDialogKind};
use tauri_plugin_window_state::StateFlags;

use crate::desktop_integration::{self, DesktopIntegration};
use crate::drag_out::{self, DragOut};
use crate::home::LibraryHost;
use crate::media::{self, PlayingVideos};
use crate::options::Options;
use crate::{background, events, library_folder, protocol, single, window};

/// Runs the app until it ends.
pub fn run(options: Options) -> ExitCode {
    // Without this check, the window library would panic.
    #[cfg(target_os = "linux")]
    if gtk::init().is_err() {
        eprintln!(
            "kinfolio-desktop: cannot open a display: start the app on a desktop, or use `kinfolio serve`"
        );
        return ExitCode::FAILURE;
    }
    let Some(data) = options
        .data
        .or_else(kinfolio_library::layout::default_folder)
    else {
        eprintln!(
            "kinfolio-desktop: no folder for the library: set HOME, or give a folder with --data"
        );
        return ExitCode::FAILURE;
    };
    let desktop = Arc::new(DesktopIntegration::new(&data, options.background));
    let here = std::env::current_dir().unwrap_or_default();
    desktop.opened_files.add(&options.paths, &here);
    match build(&data, &desktop) {
        Ok((app, home)) => {
            let code = app.run_return(move |app, event| match event {
                #[cfg(target_os = "macos")]
                RunEvent::Reopen { .. } => window::raise(app),
                #[cfg(target_os = "macos")]
                RunEvent::Opened { urls } => {
                    let paths =
                        Vec::from_iter(urls.iter().filter_map(|url| url.to_file_path().ok()));
                    desktop.opened_files.add(&paths, &here);
                    events::tell_handed(app);
                    window::raise(app);
                }
                event => seal_on_exit(app, event, &home),
            });
            ExitCode::from(u8::try_from(code).unwrap_or(1))
        }
        Err(error) => {
            eprintln!("kinfolio-desktop: cannot open the window: {error}");
            ExitCode::FAILURE
        }
    }
}

fn build(
    data: &Path,
    desktop: &Arc<DesktopIntegration>,
) -> tauri::Result<(tauri::App, Arc<LibraryHost>)> {
    let home = Arc::new(LibraryHost::new(data.to_path_buf()));
    let playing = Arc::new(PlayingVideos::new(Arc::clone(&home)));
    let drag = Arc::new(DragOut::new(Arc::clone(&home)));
    let page = Page {
        home: Arc::clone(&home),
        first_start: home.welcome(),
        shell: desktop_integration::router(Arc::clone(desktop))
            .merge(drag_out::router(Arc::clone(&drag)))
            .merge(crate::mail::router(Arc::clone(&home)))
            .merge(crate::check::router(Arc::clone(&home)))
            .merge(library_folder::router(Arc::clone(&home)))
            .merge(opening_progress(Arc::clone(&home)))
            .merge(media::router(Arc::clone(&playing))),
        playing,
    };
    let remembered =
        StateFlags::SIZE | StateFlags::POSITION | StateFlags::MAXIMIZED | StateFlags::FULLSCREEN;
    let starting = Arc::clone(&home);
    let opening = Arc::clone(desktop);
    let closing = Arc::clone(desktop);
    let mut context = tauri::generate_context!();
    let usual = kinfolio_library::layout::default_folder();
    context.config_mut().identifier = single::app_id(System::CURRENT, data, usual.as_deref());
    let app = tauri::Builder::default()
        .plugin(single::per_library(data, Arc::clone(desktop)))
        .plugin(
            tauri_plugin_window_state::Builder::new()
                .with_state_flags(remembered)
                .build(),
        )
        .plugin(tauri_plugin_dialog::init())
        .plugin(tauri_plugin_notification::init())
        .plugin(
            tauri_plugin_opener::Builder::new()
                .open_js_links_on_click(false)
                .build(),
        )
        .on_window_event(move |window, event| on_window_event(window, event, &closing))
        .register_asynchronous_uri_scheme_protocol(
            protocol::SCHEME,
            move |_window, request, responder| {
                let page = page.clone();
                spawn(async move { responder.respond(page.answer(request).await) });
            },
        )
        .setup(move |app| {
            spawn(start(app.handle().clone(), Arc::clone(&starting)));
            spawn(background::run(
                app.handle().clone(),
                starting,
                Arc::clone(&opening.preferences),
            ));
            let window = window::open(app.handle(), !opening.is_in_background())?;
            drag.window.get_or_init(|| window);
            Ok(())
        })
        .build(context)?;
    Ok((app, home))
}

/// The route that tells which share of the catalogue is built. It answers null if opening need not build it.
fn opening_progress(home: Arc<LibraryHost>) -> Router {
    let share = async |State(home): State<Arc<LibraryHost>>| {
        let progress = home.rebuilding();
        Json(progress.map(|progress| progress.done as f64 / progress.of as f64))
    };
    Router::new()
        .route("/shell/opening", get(share))
        .with_state(home)
}

/// Answers the page's requests in every state of the library.
#[derive(Clone)]
struct Page {
    home: Arc<LibraryHost>,
    first_start: Router,
    /// The routes of the shell itself.
    shell: Router,
    playing: Arc<PlayingVideos>,
}

impl Page {
    async fn answer(&self, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
        if Path::new(request.uri().path()).starts_with(desktop_integration::ROUTES) {
            return protocol::answer(self.shell.clone(), request).await;
        }
        if request.uri().path() == "/" {
            self.playing.close_all();
        }
        // The page has to load first, so that it can show how far the library is.
        let path = request.uri().path();
        let is_of_page = matches!(path, "/" | "/kinfolio.svg") || path.starts_with("/assets/");
        if is_of_page && self.home.is_slow_to_open().await {
            return protocol::answer(kinfolio_http::ui(), request).await;
        }
        let router = self.home.router().await;
        let router = router.unwrap_or_else(|| self.first_start.clone());
        protocol::answer(router, request).await
    }
}

async fn start(app: AppHandle, home: Arc<LibraryHost>) {
    spawn(exit_on_signal(app.clone()));
    if let Err(error) = home.open().await {
        return fail(&app, &error);
    }
    // There is another library after starting over.
    while let Some(library) = home
        .library()
        .await
        .filter(|library| !library.core().tasks().closing().is_cancelled())
    {
        if let Some(stale) = home.stale_events() {
            let mut stale = stale.lock().await;
            events::forward(app.clone(), library, &mut stale).await;
        }
    }
}

/// Shows why the library cannot be opened. The app exits when the user closes the message.
fn fail(app: &AppHandle, error: &LibraryError) {
    tracing::error!(%error, "the library could not be opened");
    eprintln!("kinfolio-desktop: {error}");
    let told = app.clone();
    let reason = error.to_string();
    // The window may still be opening; its thread runs this afterwards.
    if let Err(error) = app.run_on_main_thread(move || tell_and_exit(&told, reason)) {
        tracing::error!(%error, "the window is already closed");
        app.exit(1);
    }
}

fn tell_and_exit(app: &AppHandle, reason: String) {
    if let Some(Err(error)) = app
        .get_webview_window(window::LABEL)
        .map(|window| window.hide())
    {
        tracing::debug!(%error, "the empty window could not be closed");
    }
    let ended = app.clone();
    app.dialog()
        .message(reason)
        .title("Kinfolio cannot open this library")
        .kind(MessageDialogKind::Error)
        .show(move |_read| ended.exit(1));
}

/// A signal closes the app in the same way as its window does.
async fn exit_on_signal(app: AppHandle) {
    let Ok(mut signals) = StopSignals::listen().and_then(StopSignals::with_hangup) else {
        return tracing::warn!(
            "cannot listen for signals: a signal ends this app without sealing the library"
        );
    };
    signals.received().await;
    app.exit(0);
}

/// Closing the window ends the app, unless it stays in the tray. The menu is hidden in full-screen mode.
fn on_window_event(window: &Window, event: &WindowEvent, desktop: &DesktopIntegration) {
    let done = match event {
        WindowEvent::CloseRequested { api, .. } if desktop.stays_in_tray() => {
            api.prevent_close();
            window.hide()
        }
        WindowEvent::Resized(_) => fit_menu(window),
        _ => Ok(()),
    };
    if let Err(error) = done {
        tracing::warn!(%error, "cannot update the window");
    }
}

fn fit_menu(window: &Window) -> tauri::Result<()> {
    let full = window.is_fullscreen()?;
    if window.menu().is_none() || window.is_menu_visible()? != full {
        return Ok(());
    }
    if full {
        window.hide_menu()
    } else {
        window.show_menu()
    }
}

/// Delays the exit until the library is sealed.
fn seal_on_exit(app: &AppHandle, event: RunEvent, home: &Arc<LibraryHost>) {
    match event {
        RunEvent::ExitRequested { code, api, .. } if !home.is_closed() => {
            api.prevent_exit();
            let app = app.clone();
            let home = Arc::clone(home);
            spawn(async move {
                home.close().await;
                app.exit(code.unwrap_or(0));
            });
        }
        // The shutdown of Windows and Quit in the Dock do not ask first.
        RunEvent::Exit if !home.is_closed() => block_on(home.close()),
        _ => {}
    }
}
