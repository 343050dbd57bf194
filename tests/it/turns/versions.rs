//! Households in which the release before bundles still runs, or ran until now.

use harness::program::Program;

use super::family::{Family, backed_up};

fn released() -> Option<Family> {
    Some(Family::of(&Program::released("088a1b0")?).set_backup("no"))
}

#[test]
fn system_an_updated_pc_backs_up_without_meeting_the_other_and_the_old_one_agrees_later() {
    let Some(mut family) = released() else { return };
    family.work(&family.start(0));
    family.pcs[0].install(&Program::built());
    family.take_turn(0);
    family.restore();
    family.import(&family.start(1));
    family.meet();
}

#[test]
fn system_two_pcs_that_are_updated_and_never_meet_see_each_other() {
    let Some(mut family) = released() else { return };
    family.import(&family.start(1));
    family
        .pcs
        .iter_mut()
        .for_each(|pc| pc.install(&Program::built()));
    backed_up(&family.start(1));
    (0..3).for_each(|turn| family.take_turn(turn % 2));
    family.meet();
}
