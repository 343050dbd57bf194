//! What goes into packages besides the programs. `make test-packages` installs the packages themselves.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::library::{kinfolio, ran};

use crate::rules::project::sources;

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).unwrap()
}

#[test]
fn every_command_has_a_manual_page() {
    let folder = tempfile::tempdir().unwrap();
    let pages = folder.path().join("man1");
    ran(kinfolio().args(["manual", "--to"]).arg(&pages)).succeeded();
    let help = ran(kinfolio().arg("--help")).succeeded().stdout;
    let listed = help.lines().take_while(|line| *line != "Options:");
    let listed = listed.filter(|line| line.starts_with("  "));
    let commands: Vec<_> = listed
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert!(commands.len() > 25, "{commands:?}");
    for command in commands {
        assert!(
            pages.join(format!("kinfolio-{command}.1")).exists(),
            "{command}"
        );
    }
    let serve = fs::read_to_string(pages.join("kinfolio-serve.1")).unwrap();
    assert!(
        serve.contains("KINFOLIO_ADVERTISE") && serve.contains("KINFOLIO_JOIN_FILE"),
        "{serve}"
    );
}

#[test]
fn bash_completes_commands_and_options() {
    let script = ran(kinfolio().args(["completions", "bash"]))
        .succeeded()
        .stdout;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("kinfolio");
    fs::write(&path, script).unwrap();
    let complete = |words: &[&str]| {
        let line = r#"source "$0"; COMP_WORDS=(kinfolio "$@"); COMP_CWORD=$#
            _kinfolio kinfolio "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"; echo "${COMPREPLY[@]}""#;
        ran(Command::new("bash")
            .args(["-c", line])
            .arg(&path)
            .args(words))
        .succeeded()
        .stdout
    };
    assert_eq!(complete(&["imp"]), "import\n");
    assert_eq!(complete(&["serve", "--adv"]), "--advertise\n");
}

#[test]
fn the_desktop_file_offers_the_same_types_as_the_app() {
    let code = read("src-tauri/src/open_with.rs");
    let list = code
        .split("const TYPES")
        .nth(1)
        .unwrap()
        .split("];")
        .next()
        .unwrap();
    let types: String = list
        .split('"')
        .skip(1)
        .step_by(2)
        .flat_map(|name| [name, ";"])
        .collect();
    assert!(types.starts_with("image/jpeg;"), "{types}");
    let entry = read("deploy/desktop/app.kinfolio.desktop.desktop");
    assert!(entry.contains(&format!("\nMimeType={types}\n")), "{types}");
}

#[test]
fn code_for_one_operating_system_is_in_the_platform_module() {
    let exceptions = ["common/src/files.rs", "build.rs", "conformance.rs"];
    let mut found = Vec::new();
    for path in sources() {
        let is_in = |folder: &str| path.iter().any(|part| part == folder);
        let is_test = ["tests", "tests.rs", "examples"].into_iter().any(is_in);
        if is_test || is_in("platform") || exceptions.iter().any(|end| path.ends_with(end)) {
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]").next().unwrap();
        if [
            "os::unix",
            "signal::unix",
            "os::windows",
            "fs::rename",
            "fs::remove_file",
            "fs::remove_dir_all",
        ]
        .iter()
        .any(|name| code.contains(name))
        {
            found.push(path);
        }
    }
    assert!(
        found.is_empty(),
        "use `platform` or `files` of kinfolio_common in {found:?}"
    );
}
