//! Takes the tellers' figures to the ledger.

use std::collections::BTreeMap;

use voting_api::codes::Code;
use voting_api::{CountedRanking, FiguresModel, Scale};
use voting_core::election::MAX_OPTIONS;
use voting_core::entry::{MAX_ENTRY_BYTES, PaperStep};
use voting_core::ids::ElectionId;
use voting_core::ranking::Ranking;
use voting_core::state::{ElectionState, PaperState};
use voting_core::tally::PaperFigures;
use voting_gateway_base::problem::Problem;

use super::plausible;
use super::service::Paper;
use super::teller::Teller;

/// The room for rankings in an entry, after the teller's name, the other figures and the signature.
const MAX_RANKINGS_BYTES: usize = MAX_ENTRY_BYTES - 1_024;

impl Paper {
    /// Records a teller's figures for a question, in place of their earlier ones.
    pub async fn count(&self, id: ElectionId, contest: u16, teller: &Teller, model: FiguresModel) -> Result<(), Problem> {
        let election = self.ledgers.current(id)?;
        let figures = parse(model)?;
        plausible::check(&election, contest.into(), &figures, self.scale(&election, contest).await)?;
        let due = |paper: &PaperState| {
            let is_recorded = paper.contests().get(usize::from(contest)).is_some_and(|count| match count.agreed() {
                Some((_, agreed)) => *agreed == figures,
                None => count.tellers().iter().any(|(name, entered)| name == teller.name() && *entered == figures),
            });
            Ok((!is_recorded).then(|| PaperStep::Count { contest, teller: teller.name().to_owned(), figures: figures.clone() }))
        };
        self.take(id, due).await.map(drop)
    }

    /// Returns the scale of a question's figures.
    pub async fn scale(&self, election: &ElectionState, contest: u16) -> Scale {
        self.rolls.units(election).await.scale().in_contest(election.terms(), contest.into())
    }
}

/// Converts figures to the ledger's form, in which equal counts are equal, whatever the order of their rankings.
fn parse(FiguresModel { valid, blank, invalid, votes, rankings }: FiguresModel) -> Result<PaperFigures, Problem> {
    let mut merged = BTreeMap::<Ranking, u64>::new();
    for CountedRanking { ranking, weight } in rankings.unwrap_or_default().into_iter().filter(|counted| counted.weight > 0) {
        if let Some(option) = ranking.iter().flatten().find(|option| usize::from(**option) >= MAX_OPTIONS) {
            return Err(Problem::worded(Code::PaperFigures, "refusal-paper-no-option", &[("option", &option.to_string())]));
        }
        let sum = merged.entry(Ranking::from_tiers(ranking)).or_default();
        *sum = sum.saturating_add(weight);
    }
    let figures = PaperFigures { valid, blank, invalid, votes: votes.unwrap_or_default(), rankings: merged.into_iter().collect() };
    check_size(&figures)?;
    Ok(figures)
}

/// Checks that figures fit into one entry of the ledger.
pub(super) fn check_size(PaperFigures { votes, rankings, .. }: &PaperFigures) -> Result<(), Problem> {
    if votes.len() > MAX_OPTIONS {
        return Err(Problem::worded(Code::PaperFigures, "refusal-paper-too-many-options", &[("number", &votes.len().to_string())]));
    }
    // A length, the options and the weight.
    let bytes = |(ranking, _): &(Ranking, u64)| 4 + 2 * ranking.tiers().map(|tier| tier.options().len().max(1)).sum::<usize>() + 8;
    let total = 8 * votes.len() + rankings.iter().map(bytes).sum::<usize>();
    if total <= MAX_RANKINGS_BYTES {
        return Ok(());
    }
    let (given, room) = (rankings.len(), rankings.len() * MAX_RANKINGS_BYTES / total);
    Err(Problem::worded(
        Code::PaperRankings,
        "refusal-paper-too-many-rankings",
        &[("given", &given.to_string()), ("room", &room.to_string())],
    ))
}

/// Converts figures from the ledger's form.
pub fn figures_model(figures: &PaperFigures) -> FiguresModel {
    let counted = |(ranking, weight): &(Ranking, u64)| CountedRanking {
        ranking: ranking.tiers().map(|tier| tier.options().collect()).collect(),
        weight: *weight,
    };
    let is_ranked = figures.votes.is_empty();
    FiguresModel {
        valid: figures.valid,
        blank: figures.blank,
        invalid: figures.invalid,
        votes: (!is_ranked).then(|| figures.votes.clone()),
        rankings: is_ranked.then(|| figures.rankings.iter().map(counted).collect()),
    }
}
