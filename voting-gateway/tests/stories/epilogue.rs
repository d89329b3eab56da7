//! What follows a story's last year: its ballots are recounted from files, and its vacancies are filled.

mod vacancies;

use std::collections::BTreeSet;

use crate::fault::Checked;
use crate::laws::{exports, holders};
use crate::site::Site;
use crate::stage::{Counted, Year};
use crate::story::own_rules::OwnQuorum;

/// A case that only some stories come to. Without it, its law would pass in silence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Case {
    ByElection,
    SittingMemberInLimit,
    TwoByElections,
    ByElectionAndRunOff,
    Recount,
    /// The model knows no other reason to hold the result.
    HolderStandsOut,
    /// A quorum by weight, where heads would have given the other answer.
    WeightDecidesQuorum,
    EarlierLabel,
}

impl Case {
    /// Those that the usual seeds must come to. The others have stories by hand.
    pub(crate) const USUAL: [Self; 6] = [
        Self::ByElection,
        Self::SittingMemberInLimit,
        Self::TwoByElections,
        Self::Recount,
        Self::WeightDecidesQuorum,
        Self::EarlierLabel,
    ];
}

/// Returns the cases that the year and its epilogue have come to.
pub(crate) async fn play(site: &Site, year: &Year<'_>, diary: &mut Vec<String>) -> Checked<BTreeSet<Case>> {
    let mut cases = BTreeSet::new();
    let reader = if year.model.story.is_members_only { site.office().client().clone() } else { site.device() };
    for counted in &year.counted {
        if exports::check(&reader, counted).await? {
            cases.insert(Case::Recount);
        }
        let is_held_anyway = counted.model.must_be_held(&counted.model.votes[counted.item]) == Some(true);
        if holders::who_stands_out(counted).is_some() && !is_held_anyway {
            cases.insert(Case::HolderStandsOut);
        }
        if weight_decides_quorum(counted) {
            cases.insert(Case::WeightDecidesQuorum);
        }
    }
    // Without a result, nobody reads the bundle.
    if !year.earlier_labels.is_empty() && !year.counted.is_empty() {
        cases.insert(Case::EarlierLabel);
    }
    if year.model.story.desk.fills_vacancies {
        Box::pin(vacancies::fill(site, year, diary, &mut cases)).await?;
    }
    Ok(cases)
}

fn weight_decides_quorum(counted: &Counted<'_>) -> bool {
    let vote = &counted.model.votes[counted.item];
    let account = &counted.accounts[0];
    let has_the_heads = 100 * account.ballots >= u64::from(OwnQuorum::PERCENT_OF_WEIGHT) * account.roll.voters;
    vote.rules.questions[0].own.quorum == Some(OwnQuorum::Weight) && has_the_heads != counted.model.has_own_quorum(vote, 0)
}
