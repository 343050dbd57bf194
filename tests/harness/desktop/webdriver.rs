//! The few WebDriver commands that the tests need (<https://www.w3.org/TR/webdriver2/>).

use std::fs;
use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

use super::{Failure, shots, wait_for};
use crate::library::TIMEOUT;

/// The key under which an element's reference is sent; WebDriver's own constant.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// WebDriver's error for an element that is no longer on the page.
const STALE: &str = "stale element reference";

/// How long the mouse takes from one point to the next, in milliseconds.
const MOVE_MS: u64 = 60;

/// How long a picture waits for a page at rest.
const REST_LIMIT: Duration = Duration::from_secs(2);

/// The page in the app's window, or in a browser.
pub struct Page {
    agent: ureq::Agent,
    session: String,
}

/// An element of the page, and how to find it again if the page has replaced it.
#[derive(Clone, Debug)]
pub struct Element {
    reference: String,
    selector: String,
    /// Its position among the elements that the selector found.
    index: usize,
}

impl Page {
    /// Switches *On this day* on or off. It is off at first, so that tests see the same page on every day of the year.
    ///
    /// # Errors
    /// No page is loaded.
    pub fn show_on_this_day(&self, on: bool) -> Result<(), Failure> {
        let script = format!(
            "if (location.protocol === 'about:') return false; localStorage['kinfolio.day.shown'] = {on}; return true"
        );
        self.until("a page", || Ok((self.eval(&script)? == true).then_some(())))
    }

    /// Has the driver at `port` start what `request` asks for, unless the driver `has_ended`.
    pub(crate) fn open(
        port: u16,
        request: &Value,
        mut has_ended: impl FnMut() -> bool,
    ) -> Result<Self, Failure> {
        let config = ureq::Agent::config_builder()
            .http_status_as_error(false)
            .timeout_global(Some(TIMEOUT))
            .build();
        let agent = ureq::Agent::new_with_config(config);
        let driver = format!("http://127.0.0.1:{port}");
        let request = json!({ "capabilities": { "alwaysMatch": request } });
        let started = wait_for("the WebDriver session", TIMEOUT, || {
            match call(&agent, "POST", &format!("{driver}/session"), Some(&request)) {
                Ok(started) => Ok(Some(started)),
                // It does not listen yet.
                Err(Failure::Unreachable { .. }) if !has_ended() => Ok(None),
                Err(refused) => Err(refused),
            }
        })?;
        let id = started["sessionId"].as_str().unwrap_or_default();
        Ok(Self {
            agent,
            session: format!("{driver}/session/{id}"),
        })
    }

    /// Goes to an address.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn go(&self, url: &str) -> Result<(), Failure> {
        self.call("POST", "/url", Some(&json!({ "url": url })))
            .map(|_| ())
    }

    /// Presses keys one after the other, each with those that are held for it: `["Control", "a"]`
    /// as [`CONTROL`] and `a`.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn press(&self, keys: &[&str]) -> Result<(), Failure> {
        let down = keys
            .iter()
            .map(|key| json!({ "type": "keyDown", "value": key }));
        let up = keys
            .iter()
            .rev()
            .map(|key| json!({ "type": "keyUp", "value": key }));
        let keys: Vec<_> = down.chain(up).collect();
        let request = json!({ "actions": [{ "type": "key", "id": "keys", "actions": keys }] });
        self.call("POST", "/actions", Some(&request)).map(|_| ())
    }

    /// Moves the mouse to each of these points of the page, with the button held from the first to
    /// the last.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn drag(&self, points: &[(f64, f64)]) -> Result<(), Failure> {
        self.mouse(points, true)
    }

    /// Moves the mouse to a point of the page.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn hover(&self, at: (f64, f64)) -> Result<(), Failure> {
        self.mouse(&[at], false)
    }

    /// Puts fingers on the page at the same time, moves each along its points, and lifts them.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn touch(&self, fingers: &[&[(f64, f64)]]) -> Result<(), Failure> {
        let finger = |(n, points): (usize, &&[(f64, f64)])| {
            let moves = points.iter().map(|(x, y)| {
                json!({ "type": "pointerMove", "x": x.round(), "y": y.round(), "duration": MOVE_MS })
            });
            let mut steps: Vec<_> = moves.collect();
            steps.insert(1, json!({ "type": "pointerDown", "button": 0 }));
            // Fingers that are lifted in motion can start a fling, and Chromium drops the tap that ends a fling.
            if fingers.len() > 1 {
                steps.push(json!({ "type": "pause", "duration": 2 * MOVE_MS }));
            }
            steps.push(json!({ "type": "pointerUp", "button": 0 }));
            let id = format!("finger-{n}");
            json!({ "type": "pointer", "id": id, "parameters": { "pointerType": "touch" }, "actions": steps })
        };
        let actions: Vec<_> = fingers.iter().enumerate().map(finger).collect();
        self.call("POST", "/actions", Some(&json!({ "actions": actions })))
            .map(drop)
    }

    /// Opens the same address in a new tab, and goes on there.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn open_again_in_new_tab(&self) -> Result<(), Failure> {
        let url = self.call("GET", "/url", None)?;
        let tab = self.call("POST", "/window/new", Some(&json!({ "type": "tab" })))?;
        self.call("POST", "/window", Some(&json!({ "handle": tab["handle"] })))?;
        self.go(url.as_str().unwrap_or_default())
    }

    fn mouse(&self, points: &[(f64, f64)], held: bool) -> Result<(), Failure> {
        let mut steps = Vec::new();
        for (index, (x, y)) in points.iter().enumerate() {
            let x = x.round();
            let y = y.round();
            steps.push(json!({ "type": "pointerMove", "x": x, "y": y, "duration": MOVE_MS }));
            if held && index == 0 {
                steps.push(json!({ "type": "pointerDown", "button": 0 }));
            }
        }
        if held {
            steps.push(json!({ "type": "pause", "duration": MOVE_MS }));
            steps.push(json!({ "type": "pointerUp", "button": 0 }));
        }
        let request = json!({ "actions": [{
            "type": "pointer",
            "id": "mouse",
            "parameters": { "pointerType": "mouse" },
            "actions": steps,
        }] });
        self.call("POST", "/actions", Some(&request)).map(|_| ())
    }

    /// Clicks on an element with a key held.
    ///
    /// # Errors
    /// It is not there.
    pub fn click_with(&self, key: &str, element: &Element) -> Result<(), Failure> {
        let (x, y) = self.middle(element)?;
        let keys = [
            json!({ "type": "keyDown", "value": key }),
            rest(),
            rest(),
            rest(),
            json!({ "type": "keyUp", "value": key }),
        ];
        let mouse = [
            json!({ "type": "pointerMove", "x": x.round(), "y": y.round(), "duration": MOVE_MS }),
            rest(),
            json!({ "type": "pointerDown", "button": 0 }),
            json!({ "type": "pointerUp", "button": 0 }),
        ];
        let parameters = json!({ "pointerType": "mouse" });
        let request = json!({ "actions": [
            { "type": "key", "id": "keys", "actions": keys },
            { "type": "pointer", "id": "mouse", "parameters": parameters, "actions": mouse },
        ] });
        self.call("POST", "/actions", Some(&request)).map(|_| ())
    }

    /// The middle of an element, in the page's pixels.
    ///
    /// # Errors
    /// It is not there.
    pub fn middle(&self, element: &Element) -> Result<(f64, f64), Failure> {
        let place = self.call_on(element, "GET", "rect", None)?;
        let number = |name: &str| place[name].as_f64().unwrap_or_default();
        Ok((
            number("x") + number("width") / 2.0,
            number("y") + number("height") / 2.0,
        ))
    }

    /// All elements that a CSS selector finds now.
    ///
    /// # Errors
    /// The driver refuses.
    pub fn all(&self, selector: &str) -> Result<Vec<Element>, Failure> {
        let request = json!({ "using": "css selector", "value": selector });
        let found = self.call("POST", "/elements", Some(&request))?;
        let references = found.as_array().map(Vec::as_slice).unwrap_or_default();
        Ok(references
            .iter()
            .filter_map(|one| one[ELEMENT].as_str())
            .enumerate()
            .map(|(index, reference)| Element {
                reference: reference.to_owned(),
                selector: selector.to_owned(),
                index,
            })
            .collect())
    }

    /// The first element that a CSS selector finds, as soon as there is one.
    ///
    /// # Errors
    /// None comes in time; a picture of the page is kept then.
    pub fn wait(&self, selector: &str) -> Result<Element, Failure> {
        self.until(selector, || Ok(self.all(selector)?.into_iter().next()))
    }

    /// Waits until `ask` has an answer.
    ///
    /// # Errors
    /// None comes in time; a picture of the page is kept then.
    pub fn until<T>(
        &self,
        what: &str,
        mut ask: impl FnMut() -> Result<Option<T>, Failure>,
    ) -> Result<T, Failure> {
        // A page that is being loaded again, or that has just removed an element, has no answer yet.
        let ask = || match ask() {
            Err(Failure::Driver { error, .. }) if error == "no such frame" || error == STALE => {
                Ok(None)
            }
            answer => answer,
        };
        // Somebody who works on a journey need not wait five minutes for each failure.
        let limit = std::env::var("KINFOLIO_WAIT_SECONDS")
            .ok()
            .and_then(|seconds| seconds.parse().ok());
        wait_for(what, limit.map_or(TIMEOUT, Duration::from_secs), ask).inspect_err(|failure| {
            // The log is often all that is left of a failure on another machine.
            let summary = "return {
                alerts: [...document.querySelectorAll('[role=alert]')].map(one => one.innerText),
                address: location.href,
                text: document.body.innerText.slice(0, 300),
            }";
            if let Ok(summary) = self.eval(summary) {
                eprintln!("the page's state: {summary}");
            }
            if self.screenshot("failed").is_err() {
                eprintln!("no picture could be taken of the page on which {failure}");
            }
        })
    }

    /// Clicks in the middle of an element.
    ///
    /// # Errors
    /// It cannot be clicked.
    pub fn click(&self, element: &Element) -> Result<(), Failure> {
        self.call_on(element, "POST", "click", Some(&json!({})))
            .map(|_| ())
    }

    /// Types into an element. Special keys are WebDriver's, e.g. [`ENTER`].
    ///
    /// # Errors
    /// It cannot be typed into.
    pub fn type_into(&self, element: &Element, text: &str) -> Result<(), Failure> {
        // The page is drawn after each key, and people paste keys and invitations anyway.
        if text.len() > crate::size(40, usize::MAX)
            && text.chars().all(|one| matches!(one, ' '..='~'))
        {
            let script = "const [field, text] = arguments;
                if (field.type === 'file' || field.value !== '') return false;
                field.focus();
                return document.activeElement === field && document.execCommand('insertText', false, text)";
            let request =
                json!({ "script": script, "args": [{ ELEMENT: element.reference }, text] });
            if self
                .call("POST", "/execute/sync", Some(&request))
                .is_ok_and(|pasted| pasted == true)
            {
                return Ok(());
            }
        }
        let request = json!({ "text": text });
        self.call_on(element, "POST", "value", Some(&request))
            .map(|_| ())
    }

    /// Empties a text field.
    ///
    /// # Errors
    /// It is none.
    pub fn clear(&self, element: &Element) -> Result<(), Failure> {
        self.call_on(element, "POST", "clear", Some(&json!({})))
            .map(|_| ())
    }

    /// An attribute as the page's source has it; empty when it is absent.
    ///
    /// # Errors
    /// The element has gone.
    pub fn attribute(&self, element: &Element, name: &str) -> Result<String, Failure> {
        let value = self.call_on(element, "GET", &format!("attribute/{name}"), None)?;
        Ok(value.as_str().unwrap_or_default().to_owned())
    }

    /// What a person reads in an element.
    ///
    /// # Errors
    /// The element has gone.
    pub fn text(&self, element: &Element) -> Result<String, Failure> {
        let value = self.call_on(element, "GET", "text", None)?;
        Ok(value.as_str().unwrap_or_default().to_owned())
    }

    /// What a function body returns in the page.
    ///
    /// # Errors
    /// It throws.
    pub fn eval(&self, body: &str) -> Result<Value, Failure> {
        self.call(
            "POST",
            "/execute/sync",
            Some(&json!({ "script": body, "args": [] })),
        )
    }

    /// Whether nothing visible is animated. WebKit lists a finished transition until it has drawn its end, which never
    /// happens inside a closed `details`.
    ///
    /// # Errors
    /// The page does not answer.
    pub fn is_still(&self) -> Result<bool, Failure> {
        let script =
            "return document.getAnimations().every(a => !a.effect.target.checkVisibility())";
        Ok(self.eval(script)? == true)
    }

    /// Keeps a picture of the page as `target/shots/NAME.png`, once nothing on it moves any more. Without
    /// `KINFOLIO_SHOTS` it only waits for that.
    ///
    /// # Errors
    /// It cannot be taken or written.
    pub fn picture(&self, name: &str) -> Result<(), Failure> {
        // Something that turns for ever is no reason to take no picture.
        let _ = wait_for("a page at rest", REST_LIMIT, || {
            Ok(self.is_still()?.then_some(()))
        });
        // What the page has decided is on the screen some frames later.
        self.eval("window.isDrawn = false; requestAnimationFrame(() => requestAnimationFrame(() => { window.isDrawn = true }))")?;
        // A hidden window draws no frames.
        let _ = wait_for("two frames", REST_LIMIT, || {
            Ok((self.eval("return window.isDrawn")? == true).then_some(()))
        });
        match std::env::var_os("KINFOLIO_SHOTS") {
            Some(_) => self.screenshot(name),
            None => Ok(()),
        }
    }

    fn screenshot(&self, name: &str) -> Result<(), Failure> {
        let taken = self.call("GET", "/screenshot", None)?;
        let png = BASE64_STANDARD
            .decode(taken.as_str().unwrap_or_default())
            .unwrap_or_default();
        let path = shots()?.join(format!("{name}.png"));
        fs::write(&path, png)
            .map_err(|source| Failure::io(format!("write {}", path.display()), source))
    }

    /// Sends a command about an element. If the element is stale, the command had no effect, so it is sent again for
    /// the element that has taken its place.
    fn call_on(
        &self,
        element: &Element,
        method: &str,
        command: &str,
        body: Option<&Value>,
    ) -> Result<Value, Failure> {
        let mut reference = element.reference.clone();
        wait_for(&element.selector, TIMEOUT, || {
            let answer = self.call(method, &format!("/element/{reference}/{command}"), body);
            if matches!(&answer, Err(Failure::Driver { error, .. }) if error == STALE)
                && let Some(new) = self.all(&element.selector)?.into_iter().nth(element.index)
            {
                reference = new.reference;
                return Ok(None);
            }
            answer.map(Some)
        })
    }

    pub(crate) fn call(
        &self,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Value, Failure> {
        call(
            &self.agent,
            method,
            &format!("{}{path}", self.session),
            body,
        )
    }
}

fn rest() -> Value {
    json!({ "type": "pause", "duration": MOVE_MS })
}

/// The Control key.
pub const CONTROL: &str = "\u{e009}";

/// The Shift key.
pub const SHIFT: &str = "\u{e008}";

/// The Delete key.
pub const DELETE: &str = "\u{e017}";

/// The End key.
pub const END: &str = "\u{e010}";

/// The Home key.
pub const HOME: &str = "\u{e011}";

/// The Enter key.
pub const ENTER: &str = "\u{e007}";

/// The Escape key.
pub const ESCAPE: &str = "\u{e00c}";

fn call(
    agent: &ureq::Agent,
    method: &str,
    url: &str,
    body: Option<&Value>,
) -> Result<Value, Failure> {
    let command = || format!("{method} {url}");
    let unreachable = |source| Failure::Unreachable {
        command: command(),
        source: Box::new(source),
    };
    let answered = match body {
        Some(body) => agent.post(url).send_json(body),
        None => agent.get(url).call(),
    };
    let mut answered = answered.map_err(unreachable)?;
    let text = answered.body_mut().read_to_string().map_err(unreachable)?;
    let mut answer: Value = serde_json::from_str(&text).unwrap_or_default();
    if answered.status().is_success() {
        return Ok(answer["value"].take());
    }
    let said = |field: &str| answer["value"][field].as_str().unwrap_or(&text).to_owned();
    Err(Failure::Driver {
        command: command(),
        error: said("error"),
        message: said("message"),
    })
}
