//! Analyses one picture at a time on one core.
//!
//! Several cores each get a picture of their own, instead of sharing one run of a model. Small models such as the
//! detector for faces gain little from more threads, and the number of cores can change without loading anything.

use std::panic::{self, AssertUnwindSafe};

use kinfolio_common::platform::lower_thread_priority;
use rayon_core::{ThreadPool, ThreadPoolBuilder};

use super::files::Files;
use super::picture::Picture;
use super::{Analyser, Kept, VisionError, unusable};
use crate::Findings;

/// The C library keeps freed memory for each thread, so models that run on changing threads need it many times.
pub(super) struct OwnThread(Option<ThreadPool>);

impl OwnThread {
    pub(super) fn start(name: &'static str, prepare: fn()) -> Self {
        let builder = ThreadPoolBuilder::new()
            .num_threads(1)
            .thread_name(move |_| name.to_owned())
            .start_handler(move |_| prepare())
            .stack_size(8 << 20);
        Self(builder.build().ok())
    }

    /// If the system had no thread to spare, the work runs on the caller's.
    pub(super) fn run<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        match &self.0 {
            Some(thread) => thread.install(work),
            None => work(),
        }
    }
}

/// A thread with a low priority, and the models of the job that it has done last.
pub(super) struct Analyst {
    models: Kept<Analyser>,
    thread: OwnThread,
}

impl Analyst {
    pub(super) fn new() -> Self {
        Self {
            models: Kept::empty(),
            thread: OwnThread::start("analyst", lower_thread_priority),
        }
    }

    /// Calls `load` unless the models from these `sources` are loaded already.
    pub(super) fn analyse(
        &self,
        sources: Vec<Files>,
        load: impl FnOnce() -> Result<Analyser, VisionError> + Send,
        picture: impl FnOnce() -> Result<Picture, VisionError> + Send,
    ) -> Result<Findings, VisionError> {
        self.thread.run(|| {
            let picture = picture()?;
            let folder = sources
                .first()
                .map(|files| files.folder.clone())
                .unwrap_or_default();
            self.models.with(sources, load, |models| {
                find_fault(&picture, |picture| {
                    let result = panic::catch_unwind(AssertUnwindSafe(|| models.analyse(picture)));
                    result.unwrap_or_else(|_| Err(unusable(&folder, "the program has an error")))
                })
            })
        })
    }
}

/// Runs `analyse`. If that fails, a grey picture tells whether the fault is in the picture or in the model. A picture
/// with a fault is given up in the end, which must not happen to every photo because of a damaged model.
fn find_fault(
    picture: &Picture,
    mut analyse: impl FnMut(&Picture) -> Result<Findings, VisionError>,
) -> Result<Findings, VisionError> {
    match analyse(picture) {
        Err(error @ VisionError::Unusable { .. }) => {
            analyse(&Picture::harmless())?;
            Err(VisionError::FailsOnPicture(error.to_string()))
        }
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn a_failure_is_the_fault_of_the_picture_only_if_a_grey_one_works() {
        let mut black = Picture::grey(8, 8);
        black.rgb.fill(0);
        let error = || unusable(Path::new("model.onnx"), "its results are not numbers");
        let fails_on_black = |picture: &Picture| match picture.rgb[0] {
            0 => Err(error()),
            _ => Ok(Findings::default()),
        };
        let fault_of_picture = VisionError::FailsOnPicture(error().to_string());
        assert_eq!(find_fault(&black, fails_on_black), Err(fault_of_picture));
        assert_eq!(find_fault(&black, |_| Err(error())), Err(error()));
    }
}
