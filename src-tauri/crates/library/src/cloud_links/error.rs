//! Why a link cannot be put into the cloud.

use kinfolio_backup::link_files::Obstacle;
use kinfolio_core::error::{Code, FeatureError};

/// Why a link cannot be put into the cloud.
#[derive(Debug, thiserror::Error)]
pub enum CloudLinkError {
    /// The household has no cloud.
    #[error(
        "the backup is in no cloud, and no bucket is named for links: send the photos as files, or name a bucket"
    )]
    NoCloud,
    /// The cloud or the credentials do not allow links.
    #[error("no link was made, because {}", advice(*.0))]
    Unfit(Obstacle),
    /// No copy of any photo could be made.
    #[error(
        "no link was made, because none of the photos can be read right now: connect the disk or start the PC that has them"
    )]
    NothingReadable,
    /// Only videos were chosen, and each is too large.
    #[error("no link was made, because these videos are too large for a link: send them as files")]
    OnlyLargeVideos,
    /// Somebody has revoked the link during its upload.
    #[error("the link was revoked before it was ready: make a new one if you need it")]
    Revoked,
    /// This device's credentials lead to another provider than the one that has the link's files.
    #[error(
        "the files of this link are at {0}, and this PC's credentials lead elsewhere: delete them there, or wait until the link expires"
    )]
    OtherCloud(String),
}

fn advice(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::CannotSign => {
            "this PC's credentials for the cloud cannot sign links, as is the case with a SAS token: enter the account's key"
        }
        Obstacle::TemporaryCredentials => {
            "this PC's credentials for the cloud are temporary, and the link would end with them: enter a permanent key"
        }
        Obstacle::PlainHttp => {
            "the cloud's address begins with http://, where browsers cannot decrypt: use https://"
        }
        Obstacle::Clock => {
            "this PC's clock differs from the cloud's: set its date, time and time zone"
        }
        Obstacle::Refused => {
            "the cloud refuses signed addresses: allow them at your provider, or name another bucket for links"
        }
        Obstacle::NoPages => {
            "this provider does not let browsers open pages from a bucket: name a bucket at another provider for links"
        }
        Obstacle::Public => {
            "anybody can read this bucket, so the link would never end: make the bucket private at your provider"
        }
    }
}

impl FeatureError for CloudLinkError {
    fn code(&self) -> Code {
        match self {
            Self::NoCloud => Code::Conflict("no_cloud"),
            Self::Unfit(Obstacle::CannotSign) => Code::Conflict("cloud_cannot_sign"),
            Self::Unfit(Obstacle::TemporaryCredentials) => Code::Conflict("cloud_key_temporary"),
            Self::Unfit(Obstacle::PlainHttp) => Code::Conflict("cloud_without_tls"),
            Self::Unfit(Obstacle::Clock) => Code::Conflict("cloud_clock"),
            Self::Unfit(Obstacle::Refused) => Code::Conflict("cloud_refuses_links"),
            Self::Unfit(Obstacle::NoPages) => Code::Conflict("cloud_without_pages"),
            Self::Unfit(Obstacle::Public) => Code::Conflict("cloud_public"),
            Self::NothingReadable => Code::Conflict("nothing_readable"),
            Self::OnlyLargeVideos => Code::Conflict("only_large_videos"),
            Self::Revoked => Code::Conflict("link_revoked"),
            Self::OtherCloud(_) => Code::Conflict("other_cloud"),
        }
    }
}
