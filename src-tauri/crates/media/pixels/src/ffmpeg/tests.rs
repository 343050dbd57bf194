//! Tests with shell scripts in place of `ffmpeg`.

#![cfg(unix)]

use tokio::time::Instant;

use super::*;

/// Runs a script that may make no progress for `timeout`. Returns its output.
async fn run_script(script: &str, timeout: Duration) -> Result<Vec<u8>, FfmpegError> {
    let mut command = Command::new("sh");
    command.args(["-c", script]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command.kill_on_drop(true);
    let mut output = Vec::new();
    run(command, timeout, &mut output, |_| ()).await?;
    Ok(output)
}

const LONG: Duration = Duration::from_secs(60);

#[tokio::test]
async fn the_output_is_passed_on() {
    let output = run_script("printf abc; echo out_time=1 >&2; printf def", LONG);
    assert_eq!(output.await.unwrap(), b"abcdef");
}

#[tokio::test]
async fn the_last_error_lines_are_reported_as_the_reason() {
    let check = async |script: &str, expect: &str| {
        let failed = run_script(script, LONG).await;
        let Err(FfmpegError::Failed { reason }) = failed else {
            panic!("{script}: {failed:?}");
        };
        assert_eq!(reason, expect, "{script}");
    };
    let script =
        "printf 'frame=1\\none\\ntwo\\nUnknown encoder libx264\\nprogress=end\\n' >&2; exit 1";
    check(script, "two Unknown encoder libx264").await;
    check("exit 3", "exit status: 3").await;
    let long = "head -c 1000000 /dev/zero | tr '\\0' x >&2; echo >&2; exit 1";
    check(long, &"x".repeat(MESSAGE_BYTES_MAX)).await;
}

#[tokio::test]
async fn system_a_stalled_process_is_killed() {
    let timeout = Duration::from_secs(1);
    for script in [
        "printf abc; exec sleep 600",
        "while :; do echo out_time=5 >&2; echo speed=0 >&2; sleep 0.1; done",
        "exec >&- 2>&-; exec sleep 600",
    ] {
        let began = Instant::now();
        let ended = run_script(script, timeout).await;
        assert!(
            matches!(ended, Err(FfmpegError::Stalled { seconds: 1 })),
            "{ended:?}"
        );
        assert!(began.elapsed() < LONG, "{script}");
    }
    let slow = "for i in $(seq 15); do echo out_time=$i >&2; sleep 0.3; done; printf done";
    assert_eq!(run_script(slow, timeout * 4).await.unwrap(), b"done");
}
