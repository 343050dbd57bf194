//! Decides what the status says and when it warns, for the app and for `kinfolio status`.
//!
//! The first sentence of its line always says whether any photo is at risk. At most one concern follows, the most
//! urgent one. Normal life is no warning: a PC that is off and a backup disk in a drawer become one only when photos
//! have waited for days. [`warnings`] picks what is worth a notification.

mod concerns;
mod risks;
pub mod warnings;

use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::ledger::summary::{
    AdviceId, Risk, RiskKind, Sentence, SentenceId, Summary, Tone,
};
use kinfolio_library::{Library, LibraryError, ledger};

use concerns::Concern;

/// The status of a library, with its line.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn of(library: &Library) -> Result<LedgerStatus, LibraryError> {
    let status = ledger::status(library).await?;
    Ok(LedgerStatus::new(&status, summary))
}

/// Decides from all other fields of the status.
fn summary(status: &LedgerStatus) -> Summary {
    let mut summary = of_photos(status);
    if status.power.keeps_awake {
        summary.sentences.push(SentenceId::KeepingAwake.into());
    }
    summary
}

fn of_photos(status: &LedgerStatus) -> Summary {
    let risks = risks::of(status);
    let worst = risks.first();
    let has_lost = worst.is_some_and(|risk| risk.kind == RiskKind::Lost);
    let urgent = concerns::fault(status)
        .or_else(|| concerns::catching_up(status))
        .or_else(|| concerns::damage(status))
        .or_else(|| concerns::before_risks(status).filter(|_| !has_lost));
    let asks = urgent
        .as_ref()
        .is_some_and(|one| one.tone >= Tone::Warning || one.verdict.is_some());
    if let Some(risk) = worst.filter(|_| !asks) {
        let work = urgent.or_else(|| concerns::progress(status));
        let sentences = [risk.sentence.clone()]
            .into_iter()
            .chain(work.map(|one| one.sentence))
            .chain((risk.advice.id == AdviceId::Metered).then(|| SentenceId::Metered.into()));
        return Summary {
            tone: risk.tone,
            sentences: sentences.collect(),
            advice: Some(risk.advice.clone()),
            tells_risk: true,
            risks,
        };
    }
    let concern = urgent
        .or_else(|| concerns::progress(status))
        .or_else(|| concerns::at_rest(status));
    about(status, concern, risks)
}

/// The summary that leaves the details of the risks to their own list.
fn about(status: &LedgerStatus, concern: Option<Concern>, risks: Vec<Risk>) -> Summary {
    let verdict = match (concern.as_ref().and_then(|one| one.verdict), risks.first()) {
        (Some(verdict), _) if verdict != SentenceId::NotSafe => verdict,
        (_, Some(risk)) if risk.kind == RiskKind::Lost => SentenceId::Unsure,
        (Some(_), _) | (_, Some(_)) => SentenceId::NotSafe,
        (None, None) => without_risk(status, concern.as_ref()),
    };
    let least = if verdict == SentenceId::Counting {
        Tone::Waiting
    } else {
        Tone::Good
    };
    // Work that ends a risk is no warning, but nothing makes lost photos less urgent.
    let lost = risks.first().filter(|risk| risk.kind == RiskKind::Lost);
    let least = lost.map_or(least, |risk| risk.tone);
    let tone = concern.as_ref().map_or(least, |one| one.tone.max(least));
    let (sentence, advice) = concern.map(|one| (one.sentence, one.advice)).unzip();
    // "All changes saved" says nothing beside another sentence, and there is no photo to speak of.
    let first = Some(verdict).filter(|id| *id != SentenceId::Empty || sentence.is_none());
    let progress = concerns::progress(status).filter(|_| verdict == SentenceId::InBackup);
    let away = status
        .safety
        .and_then(|safety| safety.folders_away)
        .filter(|_| tone == Tone::Good);
    let sentences = first.map(Sentence::from).into_iter().chain(sentence);
    Summary {
        tone: progress.as_ref().map_or(tone, |one| one.tone.max(tone)),
        sentences: sentences
            .chain(progress.map(|one| one.sentence))
            .chain(away.map(|count| SentenceId::FoldersAway.counting(count)))
            .collect(),
        advice: advice.flatten(),
        tells_risk: false,
        risks,
    }
}

/// The first sentence if no photo is known to be at risk.
fn without_risk(status: &LedgerStatus, concern: Option<&Concern>) -> SentenceId {
    let has_backup = status
        .bucket
        .as_ref()
        .is_some_and(|bucket| !bucket.on_library_disk);
    match status.safety {
        None => SentenceId::Counting,
        Some(safety) if safety.photos == 0 => SentenceId::Empty,
        Some(_) if status.in_place_backed_up > Some(0) => SentenceId::InFolders,
        // Without a concern, the backup is known to have everything.
        Some(_) if has_backup && concern.is_none() => SentenceId::BackedUp,
        Some(_) => SentenceId::Safe,
    }
}

#[cfg(test)]
mod tests;
