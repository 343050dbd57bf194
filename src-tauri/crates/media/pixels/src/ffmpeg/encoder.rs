//! Chooses the encoder for videos. Some builds of ffmpeg lack x264 because of its patents, such as Fedora's.

use std::process::Stdio;
use std::time::Duration;

use kinfolio_common::platform;
use kinfolio_environment::TimeLimit;
use kinfolio_environment::threads::outside;
use tokio::process::Command;

use super::find;
use super::video::Quality;

const ANSWER_TIME: Duration = Duration::from_secs(20);

/// An encoder whose videos browsers play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoder {
    /// H.264 with the smallest files.
    X264,
    /// H.264 from Cisco.
    OpenH264,
    /// VP9, which older iPhones do not play.
    Vp9,
}

impl Encoder {
    /// The best encoder that works here. If none does, this is x264, so that ffmpeg's own error names what is missing.
    pub async fn find() -> Self {
        let listed = output(&["-encoders"]).await.unwrap_or_default();
        let is_listed =
            |encoder: Self| listed.split_whitespace().any(|word| word == encoder.name());
        if is_listed(Self::X264) {
            return Self::X264;
        }
        for encoder in [Self::OpenH264, Self::Vp9] {
            // Fedora's ffmpeg lists OpenH264 even while only a placeholder for Cisco's library is installed.
            if is_listed(encoder) && encoder.works().await {
                return encoder;
            }
        }
        Self::X264
    }

    /// What ffmpeg calls it.
    pub fn name(self) -> &'static str {
        match self {
            Self::X264 => "libx264",
            Self::OpenH264 => "libopenh264",
            Self::Vp9 => "libvpx-vp9",
        }
    }

    pub(super) fn options(self, quality: Quality) -> Vec<&'static str> {
        let settings = match (self, quality) {
            (Self::X264, Quality::Playing) => "-preset veryfast -crf 23",
            (Self::X264, Quality::Keeping) => "-preset veryfast -crf 18",
            (Self::OpenH264, Quality::Playing) => "-b:v 6M",
            (Self::OpenH264, Quality::Keeping) => "-b:v 20M",
            (Self::Vp9, Quality::Playing) => {
                "-deadline realtime -cpu-used 8 -row-mt 1 -b:v 0 -crf 33"
            }
            (Self::Vp9, Quality::Keeping) => {
                "-deadline realtime -cpu-used 6 -row-mt 1 -b:v 0 -crf 22"
            }
        };
        ["-c:v", self.name()]
            .into_iter()
            .chain(settings.split(' '))
            .collect()
    }

    async fn works(self) -> bool {
        let one_frame = ["-f", "lavfi", "-i", "color=s=64x64", "-frames:v", "1"];
        let encoding = ["-c:v", self.name(), "-f", "null", "-"];
        output(&[one_frame.as_slice(), &encoding].concat())
            .await
            .is_some()
    }
}

/// What ffmpeg prints for these arguments, if it succeeds. They name no file of a user.
pub async fn output(arguments: &[&str]) -> Option<String> {
    let mut command = Command::from(platform::command(&find().ok()?, false));
    command.args(["-nostdin", "-hide_banner"]).args(arguments);
    command.stdin(Stdio::null()).kill_on_drop(true);
    let ran = TimeLimit::new(ANSWER_TIME)
        .wait(outside(command.output()))
        .await?
        .ok()?;
    ran.status
        .success()
        .then(|| String::from_utf8_lossy(&ran.stdout).into_owned())
}
