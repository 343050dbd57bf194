//! Videos in the window: they move, jump, and leave no port open.

use std::ffi::OsStr;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;

use harness::desktop::{Desktop, ESCAPE, Failure, run, wait_for};
use harness::library::TIMEOUT;
use harness::videos::{film, jumps, moves};

const TILE: &str = "[data-testid=timeline] [data-testid=photo-tile]";

#[test]
fn a_video_plays_seeks_and_closes_its_port() -> Result<(), Failure> {
    let desktop = Desktop::start()?;
    let library = desktop.folder("library");
    let clip = desktop.folder("clip.mov");
    film(&clip, &["-c:v", "libx264", "-pix_fmt", "yuv420p"]);
    import(&desktop, &library, &clip)?;

    let app = desktop.open(&library)?;
    let page = &app.page;
    page.click(&page.wait(TILE)?)?;
    page.click(&page.wait("[data-testid=video-play]")?)?;
    page.wait("[data-testid=viewer-video]")?;
    let first = moves(page)?;
    assert!(first < 15.0, "it begins at its beginning, not at {first}");
    page.picture("video-plays")?;

    jumps(page, 40.0)?;
    page.picture("video-jumped")?;

    let url = page.eval("return document.querySelector('video').src")?;
    let url = url.as_str().unwrap_or_default().to_owned();
    let rest = url
        .strip_prefix("http://127.0.0.1:")
        .expect("an address of this computer");
    let port: u16 = rest
        .split('/')
        .next()
        .unwrap_or_default()
        .parse()
        .expect("a port");
    let said = without_secret(port)?;
    assert!(
        said.starts_with("HTTP/1.1 404") && said.ends_with("\r\n\r\n"),
        "{said}"
    );

    page.press(&[ESCAPE])?;
    wait_for("the end of the port", TIMEOUT, || {
        Ok(TcpStream::connect(("127.0.0.1", port))
            .is_err()
            .then_some(()))
    })
}

#[test]
fn a_video_that_webkit_does_not_play_is_converted() -> Result<(), Failure> {
    let desktop = Desktop::start()?;
    let library = desktop.folder("library");
    let clip = desktop.folder("clip.mts");
    film(
        &clip,
        &["-c:v", "mpeg2video", "-c:a", "mp2", "-f", "mpegts"],
    );
    import(&desktop, &library, &clip)?;

    let app = desktop.open(&library)?;
    let page = &app.page;
    page.click(&page.wait(TILE)?)?;
    page.click(&page.wait("[data-testid=video-play]")?)?;
    moves(page)?;
    page.picture("video-converted")?;
    page.until("the end of the conversion", || {
        // WebKit keeps a wrong length if it is asked for one before it has read the file's header.
        let finished = page.eval(
            "const video = document.querySelector('video');
            const converting = document.querySelector('[data-testid=video-converting]');
            return !converting && video?.readyState > 0 && video.duration > 50",
        )?;
        Ok((finished == true).then_some(()))
    })?;
    jumps(page, 40.0)?;
    Ok(())
}

/// What the port answers to a request that does not know the address.
fn without_secret(port: u16) -> Result<String, Failure> {
    let mut stream = TcpStream::connect(("127.0.0.1", port))?;
    write!(
        stream,
        "GET / HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n\r\n"
    )?;
    let mut said = String::new();
    stream.read_to_string(&mut said)?;
    Ok(said)
}

fn import(desktop: &Desktop, library: &Path, file: &Path) -> Result<(), Failure> {
    let commands: [&[&OsStr]; 2] = [
        &["init", "--name", "Test", "--device", "Here"].map(OsStr::new),
        &["import".as_ref(), file.as_os_str()],
    ];
    for command in commands {
        let mut program = desktop.program("kinfolio")?;
        run(program.arg("--data").arg(library).args(command))?;
    }
    Ok(())
}
