//! Tasks that several devices want, and devices that disconnect while they hold one.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_node::{
    Height, Node, SubmitError, TaskAnswer, TaskClaim, TaskName, TaskOutcome, TaskState, Term,
};
use tokio::time::Instant;

use crate::household::Household;
use crate::simulation::{TIMEOUT, pass, simulate, until};

const SECOND: u64 = 1_000;
const DAY: u64 = 86_400 * SECOND;

fn name(text: &str) -> TaskName {
    TaskName::new(text.as_bytes()).expect("a name")
}

fn term(ms: u64) -> Term {
    Term::from_ms(ms).expect("a term")
}

/// Repeats a request about a task until the chain has decided its outcome.
async fn judged<F>(say: impl Fn() -> F) -> TaskOutcome
where
    F: Future<Output = Result<TaskAnswer, SubmitError>>,
{
    loop {
        if let TaskAnswer::Judged(judgement) = say().await.expect("answered") {
            return judgement;
        }
        pass(Duration::from_millis(20)).await;
    }
}

/// Marks a task as done, either with this request or with an earlier one that was answered too
/// late.
async fn finish(node: &Node, task: &TaskName, token: Height) {
    let judgement = judged(|| node.finish(task.clone(), token)).await;
    let done = matches!(judgement, TaskOutcome::Finished | TaskOutcome::Done);
    assert!(done, "{task}: {judgement:?}");
}

/// Claims a task until it is known which device has it. Returns the token if it is this device,
/// which may have won with a claim that was not answered in time.
async fn try_for(node: &Node, task: &TaskName, ms: u64) -> Option<Height> {
    let me = node.status().device.id;
    loop {
        match node.claim(task.clone(), term(ms)).await.expect("answered") {
            TaskAnswer::Judged(TaskOutcome::Won { token }) => return Some(token),
            TaskAnswer::Judged(TaskOutcome::Held { by, token }) => {
                return (by == me).then_some(token);
            }
            TaskAnswer::Judged(_) => return None,
            TaskAnswer::Undecided => pass(Duration::from_millis(20)).await,
        }
    }
}

#[test]
fn three_devices_race_for_tasks_and_each_has_one_winner() {
    simulate(async {
        let household = Household::found(3);
        let tasks: Vec<_> = (0..200).map(|k| name(&format!("task {k}"))).collect();
        let mut races = tokio::task::JoinSet::new();
        for (k, task) in tasks.iter().enumerate() {
            for n in 0..3 {
                // Not always the same device first.
                let n = (n + k) % 3;
                let task = task.clone();
                let node = household.node(n);
                races.spawn(async move { (k, n, try_for(&node, &task, DAY).await) });
            }
        }
        let mut winners = BTreeMap::new();
        for (k, n, token) in races.join_all().await {
            if let Some(token) = token {
                let other = winners.insert(k, (n, token));
                assert_eq!(other, None, "two devices think that task {k} is theirs");
            }
        }
        assert_eq!(winners.len(), tasks.len());
        household.agree(0).await;
        for (k, task) in tasks.iter().enumerate() {
            let (n, won_at) = winners[&k];
            for node in household.nodes.iter().flatten() {
                let state = node.task(task.clone()).await.expect("told");
                let TaskState::Held(TaskClaim { holder, token, .. }) = state else {
                    panic!("task {k} is {state:?}");
                };
                assert_eq!((holder, token), (household.devices[n], won_at), "task {k}");
            }
        }
        let mut names = tasks.clone();
        names.sort();
        for node in household.nodes.iter().flatten() {
            let listed = node.tasks().await.expect("told");
            let listed: Vec<_> = listed.into_iter().map(|(task, _)| task).collect();
            assert_eq!(listed, names);
        }
        for (k, (n, token)) in winners {
            let node = household.node(n);
            finish(&node, &tasks[k], token).await;
        }
        household.agree(0).await;
        for node in household.nodes.iter().flatten() {
            assert_eq!(node.tasks().await.expect("told"), []);
            for task in [&tasks[0], &tasks[199]] {
                let again = judged(|| node.claim(task.clone(), term(DAY))).await;
                assert_eq!(again, TaskOutcome::Done);
            }
        }
    });
}

#[test]
fn an_offline_device_loses_its_task_to_another_and_returns_too_late() {
    simulate(async {
        let mut household = Household::found(3);
        let task = name("a memory of last summer");
        let first = try_for(&household.node(0), &task, SECOND).await;
        let first = first.expect("nobody else wants it");
        household.close(0).await;

        let other = household.node(1);
        let deadline = Instant::now() + TIMEOUT;
        let second = loop {
            if let Some(token) = try_for(&other, &task, SECOND).await {
                break token;
            }
            assert!(Instant::now() < deadline, "it does not lapse");
            pass(Duration::from_millis(100)).await;
        };
        assert!(
            second > first,
            "the token {second} is not greater than {first}"
        );

        household.start(0);
        let back = household.node(0);
        until("a quorum", || back.status().quorum).await;
        let by = household.devices[1];
        let token = second;
        let late = judged(|| back.finish(task.clone(), first)).await;
        assert_eq!(late, TaskOutcome::Held { by, token });
        let late = judged(|| back.renew(task.clone(), first, term(DAY))).await;
        assert_eq!(late, TaskOutcome::Held { by, token });
        // The claim may have expired by now, but no other device has the task.
        finish(&other, &task, second).await;
        let again = judged(|| back.claim(task.clone(), term(DAY))).await;
        assert_eq!(again, TaskOutcome::Done);
    });
}

#[test]
fn claims_need_a_quorum_and_completions_are_committed_once_it_returns() {
    simulate(async {
        let mut household = Household::found(3);
        let held = name("held");
        let wanted = name("wanted");
        let node = household.node(0);
        let token = try_for(&node, &held, DAY).await.expect("won");
        for n in [1, 2] {
            household.close(n).await;
        }
        until("no quorum", || !node.status().quorum).await;
        let answer = node.claim(wanted.clone(), term(DAY)).await;
        assert_eq!(answer.expect("answered"), TaskAnswer::Undecided);
        assert_eq!(node.status().pending, 0, "it is not written");
        let answer = node.finish(held.clone(), token).await;
        assert_eq!(answer.expect("answered"), TaskAnswer::Undecided);
        assert_eq!(node.status().pending, 1);

        household.start(1);
        let other = household.node(1);
        for node in [&node, &other] {
            let deadline = Instant::now() + TIMEOUT;
            while node.task(held.clone()).await.expect("told") != TaskState::Done {
                assert!(Instant::now() < deadline, "it is not done everywhere");
                pass(Duration::from_millis(20)).await;
            }
            let free = node.task(wanted.clone()).await.expect("told");
            assert_eq!(free, TaskState::Free);
        }
    });
}
