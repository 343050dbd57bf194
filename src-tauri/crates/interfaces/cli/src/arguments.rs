//! Kinds of argument that several commands share.

use clap::ValueEnum;

/// Removes the spaces before a query.
pub(crate) fn query(text: &str) -> Result<String, std::convert::Infallible> {
    Ok(text.trim_start().to_owned())
}

/// On or off.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(crate) enum OnOff {
    On,
    Off,
}

impl From<OnOff> for bool {
    fn from(answer: OnOff) -> Self {
        matches!(answer, OnOff::On)
    }
}

/// Yes or no.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(crate) enum YesNo {
    Yes,
    No,
}

impl From<YesNo> for bool {
    fn from(answer: YesNo) -> Self {
        matches!(answer, YesNo::Yes)
    }
}
