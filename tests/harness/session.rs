//! Where a person sits before the UI: at the desktop's window, or at Chromium against `kinfolio
//! serve`. A journey that is the same at both is written once.

use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::json;
use tempfile::TempDir;

use crate::desktop::{App, Desktop, Failure, Group, Page, run, wait_for};
use crate::library::{Household, Node, TIMEOUT, state};
use crate::tools::free_port;

/// Where the window on Windows has its page. That window is a Chromium too, so the journeys use its origin.
const WINDOWS_HOST: &str = "kinfolio.localhost";

/// Which of the two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The real window, with WebKit.
    Window,
    /// Chromium. In `make test` it is the headless shell, which has the same engine and needs less processor time.
    Browser,
    /// Always the complete Chromium, for what the headless shell lacks.
    FullBrowser,
}

/// What the person's system is like.
#[derive(Clone, Copy, Debug, Default)]
pub struct Preferences {
    /// German; else English.
    pub german: bool,
    /// Dark; else light.
    pub dark: bool,
}

/// A person before the UI of one device's library.
pub struct UiSession {
    /// What they see.
    pub page: Page,
    /// The device.
    pub household: Household,
    kind: Kind,
    running: Running,
}

/// What runs as long as somebody sits there.
enum Running {
    Window {
        _driver: Group,
        desktop: Desktop,
    },
    Browser {
        _chromium: Chromium,
        node: Option<Node>,
    },
}

impl UiSession {
    /// Sits down before a device's library, whose node does not run yet.
    ///
    /// # Errors
    /// The window or the browser does not start.
    pub fn at(kind: Kind, household: Household, preferences: Preferences) -> Result<Self, Failure> {
        let session = match kind {
            Kind::Window => Self::at_a_window(household, preferences)?,
            Kind::Browser | Kind::FullBrowser => {
                let node = household.serve();
                let (page, chromium) = Chromium::start(kind, preferences, Some(&node))?;
                page.go(&format!("http://{WINDOWS_HOST}/"))?;
                page.show_on_this_day(false)?;
                sign_in(&page, node.token())?;
                let running = Running::Browser {
                    _chromium: chromium,
                    node: Some(node),
                };
                Self {
                    page,
                    household,
                    kind,
                    running,
                }
            }
        };
        session.page.wait("[data-testid=app][data-phase=ready]")?;
        Ok(session)
    }

    /// Drags files onto the window with the mouse.
    ///
    /// # Errors
    /// The drag fails, or this is a browser.
    pub fn drop_files(&self, files: &[PathBuf]) -> Result<(), Failure> {
        self.desktop()?.drop_files(files, "(.+ – )?Kinfolio")
    }

    /// Clicks a button that opens the system's dialog with this title, and chooses a folder without subfolders there.
    ///
    /// # Errors
    /// The dialog does not open, or this is a browser.
    pub fn choose_folder(&self, button: &str, title: &str, folder: &Path) -> Result<(), Failure> {
        let desktop = self.desktop()?;
        // The dialog opens in the folder that the page remembers.
        self.page.eval(&format!(
            "localStorage.setItem('kinfolio.chosen', {})",
            json!(folder)
        ))?;
        self.page.click(&self.page.wait(button)?)?;
        desktop.accept_dialog(title)
    }

    /// Clicks a button that opens the system's dialog with this title, and saves there under the proposed `name`.
    /// Returns the path to which the app then writes. The file is gone with this session.
    ///
    /// # Errors
    /// The dialog does not open, or this is a browser.
    pub fn save_file(&self, button: &str, title: &str, name: &str) -> Result<PathBuf, Failure> {
        let desktop = self.desktop()?;
        self.page.click(&self.page.wait(button)?)?;
        desktop.accept_dialog(title)?;
        Ok(desktop.folder(name))
    }

    fn desktop(&self) -> Result<&Desktop, Failure> {
        match &self.running {
            Running::Window { desktop, .. } => Ok(desktop),
            Running::Browser { .. } => {
                Err(std::io::Error::other("a browser has no desktop").into())
            }
        }
    }

    /// Sits down before a device that has no library yet: its window shows the doors.
    ///
    /// # Errors
    /// The window does not start.
    pub fn at_a_new_window(preferences: Preferences) -> Result<Self, Failure> {
        Self::at_a_window(Household::nowhere(), preferences)
    }

    /// Sits down before a device's window, whatever that shows.
    ///
    /// # Errors
    /// The window does not start.
    pub fn at_a_window(household: Household, preferences: Preferences) -> Result<Self, Failure> {
        Self::at_a_window_with(household, preferences, &[])
    }

    /// The same with these variables in the program's environment.
    ///
    /// # Errors
    /// The window does not start.
    pub fn at_a_window_with(
        household: Household,
        preferences: Preferences,
        variables: &[(String, String)],
    ) -> Result<Self, Failure> {
        let desktop = Desktop::start()?;
        let mut all = window(preferences);
        all.extend(
            variables
                .iter()
                .map(|(name, value)| (name.as_str(), value.clone())),
        );
        let App { page, driver } = desktop.open_in(household.root(), &[], &all)?;
        Ok(Self {
            page,
            household,
            kind: Kind::Window,
            running: Running::Window {
                _driver: driver,
                desktop,
            },
        })
    }

    /// What answers a browser is killed, and something is done before it runs again.
    ///
    /// # Errors
    /// What is done fails.
    ///
    /// # Panics
    /// Not at a browser: a window is its own backend.
    pub fn without_backend<T>(
        &mut self,
        done: impl FnOnce(&Page) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let node = match &mut self.running {
            Running::Browser { node, .. } => Some(node),
            Running::Window { .. } => None,
        };
        let node = node.expect("a browser");
        let killed = node.take().expect("a backend");
        let address = killed.address.clone();
        killed.kill();
        let outcome = done(&self.page);
        *node = Some(self.household.serve_api(&address));
        outcome
    }

    /// Enters the API token where a browser is asked for it again; a window never is.
    ///
    /// # Errors
    /// The browser is not asked.
    pub fn give_token_again(&self) -> Result<(), Failure> {
        let Running::Browser { node, .. } = &self.running else {
            return Ok(());
        };
        let input = self.page.wait("[data-testid=token-dialog] input")?;
        self.picture("token-again")?;
        let token = node.as_ref().map(Node::token).unwrap_or_default();
        self.page.type_into(&input, token)?;
        self.page
            .click(&self.page.wait("[data-testid=token-go]:enabled")?)
    }

    /// The address that the browser is at; `None` at a window.
    #[must_use]
    pub fn address(&self) -> Option<&str> {
        match &self.running {
            Running::Browser { node, .. } => node.as_ref().map(Node::api),
            Running::Window { .. } => None,
        }
    }

    /// Keeps a picture as `target/shots/NAME-window.png`, or `-browser`.
    ///
    /// # Errors
    /// It cannot be taken or written.
    pub fn picture(&self, name: &str) -> Result<(), Failure> {
        let kind = match self.kind {
            Kind::Window => "window",
            Kind::Browser | Kind::FullBrowser => "browser",
        };
        self.page.picture(&format!("{name}-{kind}"))
    }
}

fn window(preferences: Preferences) -> Vec<(&'static str, String)> {
    // What the command line has noted of the library outside of it, the window finds again.
    let state = state().to_string_lossy().into_owned();
    let mut variables = vec![("XDG_STATE_HOME", state)];
    if preferences.german {
        variables.push(("LANGUAGE", "de".to_owned()));
        variables.push(("LANG", "de_DE.UTF-8".to_owned()));
    }
    if preferences.dark {
        variables.push(("GTK_THEME", "Adwaita:dark".to_owned()));
    }
    variables
}

/// Joins a household by an invitation at the doors of the first start, as the device of this name.
///
/// # Errors
/// The page has no such door.
pub fn join(page: &Page, invitation: &str, device: &str) -> Result<(), Failure> {
    page.wait("[data-testid=first-start]")?;
    page.click(&page.wait("label:has([data-testid=door-join])")?)?;
    let fold = page.wait("[data-testid=join-paste]")?;
    if page.all("details[open] textarea")?.is_empty() {
        page.click(&fold)?;
    }
    let text = page.wait("[data-testid=first-start] textarea[name=invitation]")?;
    page.type_into(&text, invitation)?;
    let name = page.wait("[data-testid=first-start] input[name=device]")?;
    page.clear(&name)?;
    page.type_into(&name, device)?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)
}

/// Signs in with a token or a password.
///
/// # Errors
/// The page does not ask for one.
pub fn sign_in(page: &Page, token: &str) -> Result<(), Failure> {
    let input = page.wait("[data-testid=sign-in] input")?;
    page.type_into(&input, token)?;
    page.click(&page.wait("[data-testid=sign-in] button[type=submit]")?)
}

/// Chromium without a screen, with a profile of its own.
pub struct Chromium {
    driver: Group,
    /// `None` if the profile outlasts the browser.
    _profile: Option<TempDir>,
}

impl Chromium {
    /// Starts it on an empty page of 1280 × 800 px.
    ///
    /// # Errors
    /// It is not installed, or does not start.
    pub fn open(preferences: Preferences) -> Result<(Page, Self), Failure> {
        Self::start(Kind::Browser, preferences, None)
    }

    fn start(
        kind: Kind,
        preferences: Preferences,
        node: Option<&Node>,
    ) -> Result<(Page, Self), Failure> {
        let profile = TempDir::new()?;
        let (page, driver) = Self::start_in(profile.path(), kind, preferences, node)?;
        let chromium = Self {
            driver,
            _profile: Some(profile),
        };
        Ok((page, chromium))
    }

    /// Starts the complete Chromium with a touch screen, and with what it has stored in this folder before.
    ///
    /// # Errors
    /// It is not installed, or does not start.
    pub fn on_phone(profile: &Path, preferences: Preferences) -> Result<(Page, Self), Failure> {
        let (page, driver) = Self::start_in(profile, Kind::FullBrowser, preferences, None)?;
        touch_screen(&page, 390, 844)?;
        let chromium = Self {
            driver,
            _profile: None,
        };
        Ok((page, chromium))
    }

    /// Closes it as a person does, so that it writes its cookies into its profile first.
    ///
    /// # Errors
    /// It does not end.
    pub fn close(self, page: &Page) -> Result<(), Failure> {
        // The browser may end before it has answered.
        let _ = devtools(page, "Browser.close", &json!({}));
        // Chromium releases the lock on its profile before its network process has written the cookies. So this waits
        // for all its processes. If they were killed any sooner, a phone would be signed out after its restart.
        wait_for("the end of Chromium", TIMEOUT, || {
            Ok(self.driver.is_leader_alone()?.then_some(()))
        })
    }

    fn start_in(
        profile: &Path,
        kind: Kind,
        preferences: Preferences,
        node: Option<&Node>,
    ) -> Result<(Page, Group), Failure> {
        let port = free_port();
        let mut command = Command::new("chromedriver");
        // Chromium is killed, so it does not remove its temporary files.
        command.arg(format!("--port={port}")).env("TMPDIR", profile);
        // Otherwise a Chromium that ends at its start leaves no reason in the test's output.
        command.arg("--enable-chrome-logs");
        if kind == Kind::FullBrowser {
            // The certificates that it trusts are in the home folder.
            command.env("HOME", profile);
        }
        let mut driver = Group::spawn(&mut command)?;
        let language = if preferences.german { "de" } else { "en" };
        let mut args = vec![
            "--headless".to_owned(),
            "--no-sandbox".to_owned(),
            "--disable-gpu".to_owned(),
            "--disable-background-networking".to_owned(),
            "--disable-component-update".to_owned(),
            "--disable-sync".to_owned(),
// Chromium's own pages and a spare process would take a third of the time to start.
"--disable-features=PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,SpareRendererForSitePerProcess".to_owned(),
            "--window-size=1280,800".to_owned(),
            format!("--lang={language}"),
            format!("--user-data-dir={}", profile.display()),
        ];
        args.extend(node.map(|node| {
            format!(
                "--host-resolver-rules=MAP {WINDOWS_HOST}:80 {}",
                node.address
            )
        }));
        let mut options = json!({ "prefs": { "intl.accept_languages": language } });
        let mut browser = "chrome";
        if kind == Kind::Browser
            && crate::size(true, false)
            && let Some(shell) = headless_shell()
        {
            browser = "chrome-headless-shell";
            options["binary"] = json!(shell);
            args.push(format!("--accept-lang={language}"));
            args.push("--force-prefers-reduced-motion".to_owned());
            // Fewer processes start sooner, and a page lives too briefly to gain from optimising its scripts.
            args.extend(
                [
                    "--in-process-gpu",
                    "--enable-features=NetworkServiceInProcess2",
                    "--js-flags=--no-turbofan --no-maglev",
                ]
                .map(str::to_owned),
            );
        }
        options["args"] = json!(args);
        let request = json!({ "browserName": browser, "goog:chromeOptions": options });
        let page = Page::open(port, &request, || driver.has_ended())?;
        resize(&page, 1280, 800)?;
        if preferences.dark {
            let dark = json!({ "name": "prefers-color-scheme", "value": "dark" });
            devtools(
                &page,
                "Emulation.setEmulatedMedia",
                &json!({ "features": [dark] }),
            )?;
        }
        Ok((page, driver))
    }
}

/// Installs a root certificate for the complete Chromium with this profile, as a person does in a phone's settings.
///
/// # Errors
/// `certutil` is not installed, or refuses the file.
pub fn trust(profile: &Path, certificate: &Path) -> Result<(), Failure> {
    let store = profile.join(".pki/nssdb");
    std::fs::create_dir_all(&store)?;
    // The store refuses a nickname that another certificate has, such as the one before a replacement.
    let mut nickname = DefaultHasher::new();
    nickname.write(&std::fs::read(certificate)?);
    let mut add = Command::new("certutil");
    add.args([
        "-A",
        "-n",
        &nickname.finish().to_string(),
        "-t",
        "C,,",
        "-i",
    ])
    .arg(certificate);
    run(add.arg("-d").arg(format!("sql:{}", store.display()))).map(drop)
}

fn headless_shell() -> Option<PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH")?)
        .map(|folder| folder.join("chromium-headless-shell"))
        .find(|program| program.exists())
}

/// Makes the page in a Chromium as large as a screen of this size.
///
/// # Errors
/// It is no Chromium.
pub fn resize(page: &Page, width: u32, height: u32) -> Result<(), Failure> {
    let metrics =
        json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
    devtools(page, "Emulation.setDeviceMetricsOverride", &metrics).map(|_| ())
}

/// Gives the browser a touch screen of this size.
///
/// # Errors
/// It is no Chromium.
pub fn touch_screen(page: &Page, width: u32, height: u32) -> Result<(), Failure> {
    let touch = json!({ "enabled": true, "maxTouchPoints": 5 });
    devtools(page, "Emulation.setTouchEmulationEnabled", &touch)?;
    let metrics =
        json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": true });
    devtools(page, "Emulation.setDeviceMetricsOverride", &metrics).map(drop)
}

/// Keeps a finger on this point until `wait` returns. A busy browser may handle the end of a touch before a timer that
/// is due, so no fixed time is long enough.
///
/// # Errors
/// It is no Chromium, or `wait` fails.
pub fn long_press(
    page: &Page,
    (x, y): (f64, f64),
    wait: impl FnOnce() -> Result<(), Failure>,
) -> Result<(), Failure> {
    let down = json!({ "type": "touchStart", "touchPoints": [{ "x": x, "y": y }] });
    devtools(page, "Input.dispatchTouchEvent", &down)?;
    wait()?;
    let up = json!({ "type": "touchEnd", "touchPoints": [] });
    devtools(page, "Input.dispatchTouchEvent", &up).map(drop)
}

/// Cuts the browser's network, or limits its uploads; -1 means no limit.
///
/// # Errors
/// It is no Chromium.
pub fn network(page: &Page, is_offline: bool, bytes_per_second: i32) -> Result<(), Failure> {
    devtools(page, "Network.enable", &json!({}))?;
    // The household's certificate is not installed.
    devtools(
        page,
        "Security.setIgnoreCertificateErrors",
        &json!({ "ignore": true }),
    )?;
    let conditions = json!({ "offline": is_offline, "latency": 0, "downloadThroughput": -1, "uploadThroughput": bytes_per_second });
    devtools(page, "Network.emulateNetworkConditions", &conditions).map(drop)
}

/// What keeps the browser from installing the page as an app.
///
/// # Errors
/// It is no Chromium.
pub fn installation_errors(page: &Page) -> Result<Vec<String>, Failure> {
    let found = devtools(page, "Page.getInstallabilityErrors", &json!({}))?;
    let errors = found["installabilityErrors"]
        .as_array()
        .into_iter()
        .flatten();
    Ok(errors.map(|error| error["errorId"].to_string()).collect())
}

/// A command of the DevTools protocol.
///
/// # Errors
/// It is no Chromium, or it refuses.
pub fn devtools(
    page: &Page,
    command: &str,
    parameters: &serde_json::Value,
) -> Result<serde_json::Value, Failure> {
    let request = json!({ "cmd": command, "params": parameters });
    page.call("POST", "/goog/cdp/execute", Some(&request))
}
