//! The part of a verified election that nobody can verify: its paper ballots.

use serde::Serialize;
use voting_client::api::UnopenedBallots;
use voting_core::election::Precedence;
use voting_core::state::{ElectionState, PaperContest, StrandedPaper};

use crate::output::pluralize;

/// What rests on the word of the office and its tellers.
#[derive(Serialize)]
pub(super) struct PaperPart<'a> {
    precedence: Precedence,
    /// The paper ballots that count.
    ballots: u64,
    /// The paper ballots that gave way to online ones.
    set_aside: u64,
    /// The online ballots that gave way to paper ones.
    replaced: u64,
    /// Whether the tellers have finished.
    complete: bool,
    /// Everyone whose figures are in the result, each once.
    tellers: Vec<&'a str>,
    contests: Vec<CountedContest<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unopened: Vec<UnopenedBallots>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    uncounted: Vec<UncountedContest<'a>>,
}

/// A contest whose paper is in no result, because it was settled beside too few online ballots without being counted alone.
#[derive(Serialize)]
struct UncountedContest<'a> {
    contest: usize,
    title: &'a str,
    ballots: u64,
}

/// A contest on whose figures two tellers agree.
#[derive(Serialize)]
struct CountedContest<'a> {
    contest: usize,
    ballots: u64,
    weight: u64,
    tellers: [&'a str; 2],
}

impl<'a> PaperPart<'a> {
    pub(super) fn of(election: &'a ElectionState) -> Option<Self> {
        let paper = election.paper()?;
        let uncounted = |StrandedPaper { contest, paper: ballots, .. }| {
            Some(UncountedContest { contest, title: &election.definition().contests.get(contest)?.title, ballots })
        };
        let stranded = if paper.is_settled() { election.stranded_paper() } else { Vec::new() };
        let counted = |(contest, counted): (usize, &'a PaperContest)| {
            let turnout = counted.turnout();
            Some(CountedContest { contest, ballots: turnout.voters, weight: turnout.weight, tellers: counted.agreed()?.0 })
        };
        let contests: Vec<_> = paper.contests().iter().enumerate().filter_map(counted).collect();
        let mut tellers: Vec<&str> = contests.iter().flat_map(|contest| contest.tellers).collect();
        tellers.sort_unstable();
        tellers.dedup();
        Some(Self {
            precedence: paper.precedence(),
            ballots: paper.counted(),
            set_aside: paper.set_aside(),
            replaced: paper.replaced(),
            complete: paper.is_complete(),
            tellers,
            contests,
            unopened: UnopenedBallots::all(election),
            uncounted: stranded.into_iter().filter_map(uncounted).collect(),
        })
    }

    pub(super) fn describe(&self) -> String {
        let mut lines = vec![match self.ballots {
            0 => "No paper ballot counts.".to_owned(),
            ballots => format!(
                "{} on the word of the office and its tellers. No check can show what the paper said.",
                pluralize(ballots, "paper ballot rests", "paper ballots rest")
            ),
        }];
        if !self.tellers.is_empty() {
            lines.push(format!("Tellers: {}", self.tellers.join(", ")));
        }
        if self.ballots > 0 && !self.complete {
            lines.push("The tellers have not finished counting.".to_owned());
        }
        for UncountedContest { title, ballots, .. } in &self.uncounted {
            let ballots = pluralize(*ballots, "paper ballot is", "paper ballots are");
            lines.push(format!("{title}: {ballots} in no result, because too few voted online."));
        }
        for (voters, counts) in [(self.replaced, "paper"), (self.set_aside, "online")] {
            if voters > 0 {
                lines.push(format!(
                    "{} both ways; only the {counts} ballot counts.",
                    pluralize(voters, "voter voted", "voters voted")
                ));
            }
        }
        lines.into_iter().map(|line| line + "\n").collect()
    }
}
