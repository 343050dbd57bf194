//! Every kind of caller opens every page and tries its controls. None of them leads to a request that is refused.

use harness::desktop::{Failure, Page};
use harness::session::{Kind, Preferences, UiSession, sign_in};
use serde_json::json;

use crate::looks::{faults, for_each_page, organised};
use crate::steps::{TILES, click, named, open_page, until_drawn};

/// Notes each request that is refused. Changes are held back, so that the pages stay as they are, and are looked up in
/// the server's list, which `tests/it/access/permissions.rs` compares with its answers.
const WATCH: &str = r"
    const send = window.fetch;
    const may = send('/api/v1/session').then((answer) => answer.json());
    Object.assign(window, { refused: [], asking: 0 });
    window.fetch = async (...given) => {
        const { method, url } = new Request(...given);
        const request = `${method} ${new URL(url).pathname}`;
        window.asking += 1;
        try {
            if (method === 'GET') {
                const answer = await send(...given);
                // After this code, the page asks for the token and goes on.
                const isRefused = answer.status === 403 && (await answer.clone().json()).code !== 'token_needed_again';
                if (isRefused) refused.push(request);
                // What the answer opens appears only once its body has arrived.
                await answer.clone().arrayBuffer();
                return answer;
            }
            const fits = (route) => new RegExp(`^${route.replace(/\{\w+\}/g, '[^/]+')}$`).test(request);
            if (!(await may).may.some(fits)) refused.push(request);
            return Response.json({ status: 409, code: 'held_back', detail: 'held back' }, { status: 409 });
        } finally {
            window.asking -= 1;
        }
    };
";

/// Presses each button in `scope`, and each one in the menu or the dialog that this opens.
const TRY: &str = "
    const frame = () => new Promise(requestAnimationFrame);
    const isBusy = () => window.asking > 0 || document.querySelector('[data-testid=lazy-coming]');
    const settle = async () => {
        for (let calm = 0; calm < 2; calm = isBusy() ? 0 : calm + 1) await frame();
    };
    const skipped = /sign-out|prefs-|viewer-close|selection-clear|photo-tile/;
    const controls = (within) => [...within.querySelectorAll('button, [role=menuitem], [role=switch]')]
        .filter((one) => one.checkVisibility() && !one.disabled && !skipped.test(one.dataset.testid ?? ''));
    const layers = () => [...document.querySelectorAll('dialog[open], [role=dialog], [role=menu]')];
    const address = location.hash;
    const base = layers();
    const opened = () => layers().findLast((one) => !base.includes(one) && !one.matches(scope));
    const nameOf = (one) => one.dataset.testid ?? one.ariaLabel ?? one.textContent;
    async function press(name, within) {
        const control = within && controls(within).find((one) => nameOf(one) === name);
        control?.click();
        window.tried += Number(Boolean(control));
        await settle();
    }
    async function reset() {
        for (let left = 3; left > 0 && opened(); left -= 1) {
            const layer = opened();
            if (layer instanceof HTMLDialogElement) layer.dispatchEvent(new Event('cancel', { cancelable: true }));
            else layer.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
            await settle();
        }
        document.querySelector('[data-testid=add-photos-cancel]')?.click();
        await settle();
        location.hash = address;
        await settle();
    }
    Object.assign(window, { tried: 0, done: null });
    (async () => {
        await settle();
        for (const details of document.querySelectorAll('main details')) details.open = true;
        const place = () => document.querySelector(scope);
        for (const name of new Set(controls(place()).map(nameOf))) {
            await press(name, place());
            for (const inner of new Set(opened() ? controls(opened()).map(nameOf) : [])) {
                if (!opened()) await press(name, place());
                await press(inner, opened());
                await reset();
            }
            await reset();
        }
    })().then(() => (window.done = 'done'), (error) => (window.done = String(error)));
";

#[test]
fn an_admin_in_a_browser_is_refused_nothing() -> Result<(), Failure> {
    visit_as("admin")
}

#[test]
fn a_family_phone_is_refused_nothing() -> Result<(), Failure> {
    visit_as("family")
}

#[test]
fn a_reader_is_refused_nothing() -> Result<(), Failure> {
    visit_as("read")
}

#[test]
fn soak_those_who_may_add_or_edit_are_refused_nothing() -> Result<(), Failure> {
    ["add", "edit"].into_iter().try_for_each(visit_as)
}

fn visit_as(caller: &str) -> Result<(), Failure> {
    let session = UiSession::at(Kind::Browser, organised(), Preferences::default())?;
    let (page, home) = (&session.page, &session.household);
    let made = if caller == "family" {
        home.run(["phones", "on"]).succeeded();
        home.json(["phones", "add", "Kitchen", "--family"])
    } else {
        let token = json!({ "name": caller, "scope": caller });
        home.at_socket()
            .send("POST", "/api/v1/tokens", &token)
            .is(201)
            .json()
    };
    open_page(page, "settings")?;
    click(page, "sign-out")?;
    page.wait(&named("sign-in"))?;
    sign_in(page, made["token"].as_str().unwrap_or_default())?;
    page.wait("[data-testid=app][data-phase=ready]")?;
    page.eval(WATCH)?;

    let mut tried = 0;
    let mut wrong = Vec::new();
    let mut check = |name: &str, scope: &str| {
        let mut found = faults(page)?;
        tried += try_controls(page, scope)?;
        let refused = page.eval("return refused.splice(0)")?;
        found.extend(serde_json::from_value::<Vec<String>>(refused).expect("a list of requests"));
        wrong.extend(found.iter().map(|what| format!("{name}: {what}")));
        Ok(())
    };
    for_each_page(page, |name| check(name, "main"))?;
    for address in ["years", "places", "alike", "album/Grandparents"] {
        page.eval(&format!("location.hash = '#/{address}'"))?;
        check(address, "main")?;
    }
    open_page(page, "photos")?;
    until_drawn(page)?;
    page.click(&page.wait(TILES)?)?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    check("viewer", &named("viewer"))?;
    assert_eq!(wrong, [""; 0], "{caller}");
    assert!(tried >= 20, "only {tried} controls were tried");
    Ok(())
}

/// Returns how many were pressed.
fn try_controls(page: &Page, scope: &str) -> Result<u64, Failure> {
    page.eval(&format!("const scope = {scope:?}; {TRY}"))?;
    let done = page.until("the end of the controls", || {
        Ok(page.eval("return window.done")?.as_str().map(str::to_owned))
    })?;
    assert_eq!(done, "done");
    Ok(page
        .eval("return window.tried")?
        .as_u64()
        .unwrap_or_default())
}
