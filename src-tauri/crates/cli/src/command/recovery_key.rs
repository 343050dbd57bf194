//! `kinfolio recovery-key`: prints the household's recovery key. It needs no node.

use std::path::Path;
use std::process::ExitCode;

use kinfolio_library::restore::recovery_key;
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, print_error};

#[derive(Serialize)]
struct KeyBody {
    recovery_key: String,
}

pub(crate) fn run(root: &Path, output: &Output) -> Result<ExitCode> {
    let key = recovery_key(root)?;
    let body = KeyBody {
        recovery_key: key.to_text(),
    };
    output.print(&body, |body| format!("{}\n", body.recovery_key))?;
    if !output.is_json() {
        print_error(
            "With this key and the household's bucket you can restore everything if all devices are lost (kinfolio \
            restore). Anyone who has both can read everything. Write the key down, and keep it outside your home \
            and away from the bucket.",
        );
    }
    Ok(ExitCode::SUCCESS)
}
