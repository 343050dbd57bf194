//! The timer with which the event loop waits for the engine's next deadline.

use std::pin::Pin;

use tokio::time::{Instant, Sleep, sleep_until};

/// A timer that stays set from one turn to the next.
///
/// Each block moves the loop's next deadline back and forth. Setting an earlier timer interrupts tokio's driver, which
/// takes two system calls. So the alarm keeps an earlier deadline, and is set again only when that one has passed.
#[derive(Default)]
pub(super) struct Alarm(Option<Pin<Box<Sleep>>>);

impl Alarm {
    /// Waits until `deadline`, or for ever if there is none. The caller may stop waiting at any time.
    pub(super) async fn wait(&mut self, deadline: Option<Instant>) {
        let Some(deadline) = deadline else {
            self.0 = None;
            return std::future::pending().await;
        };
        let timer = self
            .0
            .get_or_insert_with(|| Box::pin(sleep_until(deadline)));
        // The timer is set too early. It runs out first, and is then set to the real deadline.
        if timer.deadline() < deadline {
            timer.as_mut().await;
        }
        if timer.deadline() != deadline {
            timer.as_mut().reset(deadline);
        }
        timer.await;
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use futures_util::FutureExt;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn the_alarm_rings_at_the_last_deadline_that_it_was_given() {
        for (first_s, last_s) in [(1, 5), (5, 1), (3, 3)] {
            let began = Instant::now();
            let after = |seconds| Some(began + Duration::from_secs(seconds));
            let mut alarm = Alarm::default();
            assert_eq!(alarm.wait(after(first_s)).now_or_never(), None);
            alarm.wait(after(last_s)).await;
            assert_eq!(began.elapsed().as_secs(), last_s);
            assert_eq!(alarm.wait(None).now_or_never(), None);
        }
    }
}
