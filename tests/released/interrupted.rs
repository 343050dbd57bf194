//! An update that is killed half-way.

use std::process::Stdio;
use std::thread::sleep;
use std::time::Duration;

use harness::library::Household;

use crate::records::{all_are_as_released, all_originals_are_whole};
use crate::release::{Release, for_each_release};

for_each_release!(system_an_update_killed_at_any_moment_resumes_at_the_next_start);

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
