//! Estimates how long the analysis will take, from the speed of its last minutes.

use std::time::Duration;

use kinfolio_vision::Job;

/// The weight of a round halves after this much further work. A parent's few clicks then hardly change the estimate.
const HALF_LIFE_SECONDS: f64 = 60.0;

/// The first rounds also load the models, so they would give far too long a time.
const MEASURED_SECONDS_MIN: f64 = 6.0;

/// How long a job takes for a photo, compared with faces. That gives an estimate for a job that has not begun.
fn effort(job: Job) -> f64 {
    match job {
        Job::Faces => 1.0,
        Job::Things => 1.3,
        Job::Scenes => 4.5,
        Job::Text => 6.0,
    }
}

/// The recent work of this device.
#[derive(Clone, Copy, Default)]
pub(crate) struct Pace {
    seconds: f64,
    effort: f64,
}

impl Pace {
    /// Notes that a round has done this many photos.
    pub(crate) fn note(&mut self, job: Job, photos: u32, time: Duration) {
        let kept = 0.5_f64.powf(time.as_secs_f64() / HALF_LIFE_SECONDS);
        self.seconds = self.seconds * kept + time.as_secs_f64();
        self.effort = self.effort * kept + effort(job) * f64::from(photos);
    }

    /// How long this device would need for these photos. `None` until it has worked for a while.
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
