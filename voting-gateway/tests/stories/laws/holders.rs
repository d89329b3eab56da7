//! Secret rankings are decrypted one by one, so a holder's alike ballots can stand out among them.

use std::collections::BTreeMap;

use voting_client::api::PlainVerdict;

use crate::fault::{Checked, ensure};
use crate::stage::Counted;
use crate::story::{Answer, Person, Who};

/// A result that has just been counted is held if it gives a holder away.
pub(crate) fn check(counted: &Counted<'_>) -> Checked {
    let Some(holder) = who_stands_out(counted) else { return Ok(()) };
    ensure!(counted.is_held, RevealingFiguresAreHeld, "Only one ranking was cast as often as {} has voted.", Person(holder));
    Ok(())
}

/// Returns somebody who has cast several ballots, all alike, if no other ranking was cast so often. Paper hides nobody, because the
/// ledger has its figures apart. A unanimous vote singles nobody out.
pub(crate) fn who_stands_out(counted: &Counted<'_>) -> Option<Who> {
    let vote = &counted.model.votes[counted.item];
    if !counted.model.story.is_secret(&vote.rules) {
        return None;
    }
    for (place, account) in counted.accounts.iter().enumerate() {
        let is_opened = account.unopened.is_none() && account.verdict != PlainVerdict::Withheld;
        if !is_opened || !vote.rules.questions[place].is_ranked() {
            continue;
        }
        let mut times: BTreeMap<&Answer, usize> = BTreeMap::new();
        let mut by_caster: BTreeMap<Who, Vec<&Answer>> = BTreeMap::new();
        for (_, ballot) in vote.counted_online() {
            if let Some(ranking) = &ballot.answers[place] {
                *times.entry(ranking).or_default() += 1;
                by_caster.entry(ballot.caster).or_default().push(ranking);
            }
        }
        for (caster, own) in by_caster {
            let are_alike = own.iter().all(|ranking| *ranking == own[0]);
            let as_frequent = times.values().filter(|times| **times >= own.len()).count();
            if own.len() > 1 && are_alike && as_frequent == 1 && times.len() > 1 {
                return Some(caster);
            }
        }
    }
    None
}
