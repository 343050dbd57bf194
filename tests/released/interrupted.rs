//! An update that is killed half-way, and one that is taken back.

use std::process::Stdio;
use std::thread::sleep;
use std::time::Duration;

use harness::library::Household;
use harness::program::Program;

use crate::records::{all_are_as_released, all_originals_are_whole};
use crate::release::{Release, for_each_program, for_each_release};

for_each_release!(system_an_update_killed_at_any_moment_resumes_at_the_next_start);
for_each_program!(system_an_update_can_be_rolled_back_and_repeated);

/// Whether anything was set aside as damaged.
fn nothing_is_set_aside(home: &Household) {
    let entries = std::fs::read_dir(home.root()).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let aside: Vec<_> = names
        .filter(|name| name.contains("damaged") || name.contains("healed"))
        .collect();
    assert!(aside.is_empty(), "{aside:?}");
}

fn system_an_update_killed_at_any_moment_resumes_at_the_next_start(release: &Release) {
    let home = release.stored();
    for wait_ms in [0, 10, 25, 50, 80, 120, 180, 260, 400] {
        let mut serve = home.command(["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]);
        serve.stdout(Stdio::null()).stderr(Stdio::null());
        let mut node = serve.spawn().unwrap();
        sleep(Duration::from_millis(wait_ms));
        node.kill().unwrap();
        node.wait().unwrap();
    }
    all_are_as_released(release, &home, |_, _| ());
    all_originals_are_whole(release, &home);
    nothing_is_set_aside(&home);
}

fn system_an_update_can_be_rolled_back_and_repeated(release: &Release) {
    let Some(released) = release.program() else {
        return;
    };
    let mut home = Household::found_with(&Program::built());
    let photos = home.sample("photos", 3);
    home.json(["import".as_ref(), photos.as_os_str()]);
    let caption = |home: &Household, text: &str| {
        let edited = home.json(["edit", "type:photo", "--caption", text]);
        assert_eq!(edited["photos"], 3, "{edited}");
    };
    caption(&home, "by the new version");
    for (program, text) in [
        (&released, "by the old version"),
        (&Program::built(), "by the new version again"),
    ] {
        home.install(program);
        let found = home.json(["search", "type:photo"]);
        assert_eq!(found["total"], 3, "{found}");
        caption(&home, text);
        let found = home.json(["search", &format!("\"{text}\"")]);
        assert_eq!(found["total"], 3, "{found}");
        home.run(["verify", "--deep"]).succeeded();
        nothing_is_set_aside(&home);
    }
}
