//! Estimates how long the analysis will take, for the time left that *Settings* shows.
//!
//! The estimate is a moving average of this device's recent speed. Work is measured in units of one photo's faces, so
//! the speed of one job also gives an estimate for the jobs that have not begun.

use std::time::Duration;

use kinfolio_vision::Job;

/// The weight of a round halves after this many seconds of further work. A short slowdown, as when somebody uses the
/// app, then hardly changes the estimate.
const HALF_LIFE_SECONDS: f64 = 60.0;

/// No estimate is given before this much work. The first rounds also load the models, and would give far too long a
/// time.
const MEASURED_SECONDS_MIN: f64 = 6.0;

/// How long a job takes for one photo, as a multiple of the time for faces.
fn effort(job: Job) -> f64 {
    match job {
        Job::Faces => 1.0,
        Job::Things => 1.3,
        Job::Scenes => 4.5,
        Job::Text => 6.0,
    }
}

/// The time that this device has recently worked and the [`effort`] that it got done. Both sums decay with
/// [`HALF_LIFE_SECONDS`].
#[derive(Clone, Copy, Default)]
pub(crate) struct Pace {
    seconds: f64,
    effort: f64,
}

impl Pace {
    /// Records that a round has analysed this many photos in this time.
    pub(crate) fn note(&mut self, job: Job, photos: u32, time: Duration) {
        let decay = 0.5_f64.powf(time.as_secs_f64() / HALF_LIFE_SECONDS);
        self.seconds = self.seconds * decay + time.as_secs_f64();
        self.effort = self.effort * decay + effort(job) * f64::from(photos);
    }

    /// How long this device would need for this many photos. Returns `None` until it has worked for
    /// [`MEASURED_SECONDS_MIN`], and if it has finished no photo.
    pub(crate) fn time_for(self, job: Job, photos: u64) -> Option<Duration> {
        let seconds = photos as f64 * effort(job) * self.seconds / self.effort;
        Duration::try_from_secs_f64(seconds)
            .ok()
            .filter(|_| self.seconds >= MEASURED_SECONDS_MIN)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_estimate_follows_the_recent_speed_and_covers_jobs_that_have_not_begun() {
        let mut pace = Pace::default();
        let minutes =
            |pace: Pace, job| Some(pace.time_for(job, 6_000)?.as_secs_f64().round() as u64 / 60);
        pace.note(Job::Faces, 20, Duration::from_secs(2));
        assert_eq!(minutes(pace, Job::Faces), None);
        pace.note(Job::Faces, 100, Duration::from_secs(10));
        assert_eq!(minutes(pace, Job::Faces), Some(10));
        assert_eq!(minutes(pace, Job::Scenes), Some(45));
        // Another program takes half of the cores for ten minutes.
        (0..300).for_each(|_| pace.note(Job::Faces, 10, Duration::from_secs(2)));
        assert_eq!(minutes(pace, Job::Faces), Some(20));
    }

    #[test]
    fn rounds_in_which_every_photo_failed_give_no_estimate() {
        let mut pace = Pace::default();
        pace.note(Job::Faces, 0, Duration::from_secs(60));
        assert_eq!(pace.time_for(Job::Faces, 10), None);
    }
}
