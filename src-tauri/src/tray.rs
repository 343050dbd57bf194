//! The icon in the tray or the menu bar, with the status and a few commands.

mod host;

use kinfolio_api_types::ledger::summary::{Summary, Tone};
use kinfolio_api_types::words::Words;
use kinfolio_library::import::{Job, JobState};
use tauri::menu::{Menu, MenuEvent, MenuItem, PredefinedMenuItem};
use tauri::tray::{TrayIcon, TrayIconBuilder};
use tauri::{AppHandle, Wry};

use crate::{events, window};
pub use host::is_shown;

/// The window's menu sends its events to the same handlers, so these ids have a prefix.
const STATUS: &str = "tray:status";
const SHOW: &str = "tray:show";
const HOUSEHOLD: &str = "tray:go.household";
const IMPORT: &str = "tray:import.files";
const QUIT: &str = "tray:quit";

/// What the tray shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Content {
    /// The status, the commands, and *Quit*, with a separator between these groups.
    groups: [Vec<Line>; 3],
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Line {
    id: &'static str,
    text: String,
    is_enabled: bool,
}

impl Content {
    /// While the library is being opened, or before there is one.
    pub fn without_library(is_first_start: bool, words: &Words) -> Self {
        let status = words.text(if is_first_start {
            "tray.first"
        } else {
            "tray.opening"
        });
        Self::new(vec![status], None, words)
    }

    /// The status line, and the progress of the imports.
    pub fn of(summary: &Summary, imports: &[Job], words: &Words) -> Self {
        let running = imports.iter().rfind(|job| !job.state.is_over());
        let progress = running.map(|job| match job.state {
            JobState::Scanning => words.text("tray.scanning"),
            _ => {
                let (processed, found) = (words.number(job.processed()), words.number(job.found));
                words.filled(
                    "tray.importing",
                    0,
                    &[("processed", &processed), ("found", &found)],
                )
            }
        });
        let status = [words.status_line(summary)].into_iter().chain(progress);
        Self::new(status.collect(), Some(summary.tone), words)
    }

    /// `tone` is `None` without a library.
    fn new(status: Vec<String>, tone: Option<Tone>, words: &Words) -> Self {
        let command = |id, key, is_enabled| Line {
            id,
            text: words.text(key),
            is_enabled,
        };
        let mut commands = vec![command(SHOW, "tray.show", true)];
        if tone >= Some(Tone::Warning) {
            commands.push(command(HOUSEHOLD, "status.open", true));
        }
        commands.push(command(IMPORT, "command.import.files", tone.is_some()));
        let status = status.into_iter().map(|text| Line {
            id: STATUS,
            text,
            is_enabled: false,
        });
        Self {
            groups: [
                status.collect(),
                commands,
                vec![command(QUIT, "command.window.quit", true)],
            ],
        }
    }

    fn lines(&self) -> impl Iterator<Item = &Line> {
        self.groups.iter().flatten()
    }

    fn has_same_commands(&self, other: &Self) -> bool {
        let shape = |line: &Line| (line.id, line.is_enabled);
        self.lines().map(shape).eq(other.lines().map(shape))
    }

    fn tooltip(&self) -> String {
        let status = self.groups[0].iter().map(|line| line.text.as_str());
        Vec::from_iter(["Kinfolio"].into_iter().chain(status)).join("\n")
    }
}

impl Line {
    /// A single `&` would mark the next letter as the key of the line.
    fn label(&self) -> String {
        self.text.replace('&', "&&")
    }
}

/// The app's icon in the tray.
pub struct Tray {
    app: AppHandle,
    shown: Option<Shown>,
}

#[derive(Clone)]
struct Shown {
    icon: TrayIcon,
    items: Vec<MenuItem<Wry>>,
    content: Content,
}

impl Tray {
    /// Shows nothing yet.
    pub fn new(app: AppHandle) -> Self {
        app.on_menu_event(on_choice);
        Self { app, shown: None }
    }

    /// Shows this, if the desktop has a tray. After a login, it may get one only later.
    pub async fn show(&mut self, content: Content) {
        if self
            .shown
            .as_ref()
            .is_some_and(|shown| shown.content == content)
        {
            return;
        }
        let (app, before) = (self.app.clone(), self.shown.clone());
        // Each call waits for the window's thread.
        let update = move || is_shown().then(|| update(&app, before, content));
        match tokio::task::spawn_blocking(update).await {
            Ok(Some(Ok(shown))) => self.shown = Some(shown),
            Ok(Some(Err(error))) => tracing::warn!(%error, "the tray could not be updated"),
            Ok(None) | Err(_) => {}
        }
    }
}

fn update(app: &AppHandle, before: Option<Shown>, content: Content) -> tauri::Result<Shown> {
    let (icon, items) = match before {
        // A new menu would close the one that somebody has open.
        Some(Shown {
            icon,
            items,
            content: old,
        }) if old.has_same_commands(&content) => {
            for (item, line) in items.iter().zip(content.lines()) {
                item.set_text(line.label())?;
            }
            (icon, items)
        }
        Some(Shown { icon, .. }) => {
            let (menu, items) = menu(app, &content)?;
            icon.set_menu(Some(menu))?;
            (icon, items)
        }
        None => {
            let (menu, items) = menu(app, &content)?;
            // On Linux the id names the icon's file, which two libraries must not share.
            let mut builder =
                TrayIconBuilder::with_id(format!("kinfolio-{}", std::process::id())).menu(&menu);
            if let Some(picture) = app.default_window_icon() {
                builder = builder.icon(picture.clone());
            }
            (builder.build(app)?, items)
        }
    };
    icon.set_tooltip(Some(content.tooltip()))?;
    Ok(Shown {
        icon,
        items,
        content,
    })
}

fn menu(app: &AppHandle, content: &Content) -> tauri::Result<(Menu<Wry>, Vec<MenuItem<Wry>>)> {
    let (menu, mut items) = (Menu::new(app)?, Vec::new());
    for group in &content.groups {
        if !items.is_empty() {
            menu.append(&PredefinedMenuItem::separator(app)?)?;
        }
        for line in group {
            let item =
                MenuItem::with_id(app, line.id, line.label(), line.is_enabled, None::<&str>)?;
            menu.append(&item)?;
            items.push(item);
        }
    }
    Ok((menu, items))
}

#[expect(clippy::needless_pass_by_value, reason = "Tauri calls it so")]
fn on_choice(app: &AppHandle, event: MenuEvent) {
    match event.id().as_ref() {
        QUIT => app.exit(0),
        SHOW => window::raise(app),
        id @ (HOUSEHOLD | IMPORT) => {
            window::raise(app);
            events::tell_command(app, id.trim_start_matches("tray:"));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use kinfolio_api_types::ledger::summary::SentenceId;

    use super::*;

    fn texts(content: &Content) -> Vec<String> {
        let text = |line: &Line| {
            format!(
                "{}{}",
                line.text,
                if line.is_enabled { "" } else { " (off)" }
            )
        };
        content.lines().map(text).collect()
    }

    #[test]
    fn a_warning_offers_the_household_and_nothing_is_imported_without_a_library() {
        let summary = Summary {
            tone: Tone::Warning,
            sentences: vec![SentenceId::ConnectDisk.into()],
            ..Summary::default()
        };
        let content = Content::of(&summary, &[], &Words::new(["en"]));
        assert_eq!(
            texts(&content),
            [
                "Connect the backup disk (off)",
                "Show Kinfolio",
                "Show the household",
                "Import files…",
                "Quit"
            ]
        );
        assert_eq!(content.tooltip(), "Kinfolio\nConnect the backup disk");
        assert_eq!(
            texts(&Content::without_library(true, &Words::new(["de"]))),
            [
                "Noch nicht eingerichtet (off)",
                "Kinfolio anzeigen",
                "Dateien importieren … (off)",
                "Beenden"
            ]
        );
    }

    #[test]
    fn no_english_is_built_into_the_menu() {
        let words = Words::pseudo();
        let summary = Summary {
            tone: Tone::Warning,
            sentences: vec![SentenceId::ConnectDisk.into()],
            ..Summary::default()
        };
        for content in [
            Content::of(&summary, &[], &words),
            Content::without_library(true, &words),
            Content::without_library(false, &words),
        ] {
            for line in content.lines() {
                let text = &line.text;
                let has_english = text.contains(|letter: char| letter.is_ascii_alphabetic());
                assert!(text.contains('ж') && !has_english, "{text}");
            }
        }
    }
}
