//! Copies each count of a question with transfers into the minutes' model.

use voting_api::ResultAccount;
use voting_core::count::{self, CountMethodId, Outcome};
use voting_core::formats::sheet::{Cell, Change, stages};
use voting_core::state::ElectionState;
use voting_minutes::{Pile, Sheet, Stage, Step};

use super::question::rows;

/// Returns the counts in order. There are none if the method transfers no votes, or if the result is withheld.
pub(super) fn of(account: &ResultAccount, election: &ElectionState) -> Vec<Sheet> {
    if !CountMethodId::from(account.method).transfers_votes() {
        return Vec::new();
    }
    let Some((working, last)) = account.working(election).zip(election.outcomes().get(usize::from(account.contest))) else {
        return Vec::new();
    };
    let order: Vec<u16> = account.options.iter().map(|option| option.option).collect();
    let mut sheets: Vec<Sheet> = working.earlier.iter().map(|count| sheet(&count.outcome, &count.left_out, &order)).collect();
    sheets.push(sheet(last, &working.left_out, &order));
    // Without a quorum or a valid ballot, nothing was counted.
    sheets.retain(|sheet| !sheet.stages.is_empty());
    sheets
}

/// `order` is that of the options in the minutes.
fn sheet(outcome: &Outcome, left_out: &[u16], order: &[u16]) -> Sheet {
    let mut sheet = Sheet::default();
    sheet.left_out = rows(left_out, order);
    for counted in stages(outcome) {
        let round = counted.round;
        let mut stage = Stage::new(step(&round.step, order));
        if let count::Step::Surplus { value, .. } = &round.step {
            stage.transfer_value = Some(value.to_string());
        }
        let votes = |option: &u16| counted.cells.get(usize::from(*option)).map(pile).unwrap_or_default();
        stage.votes = order.iter().map(votes).collect();
        stage.exhausted = pile(&counted.exhausted);
        stage.lost = pile(&counted.lost);
        stage.quota = round.quota.map(|quota| quota.to_string());
        stage.chosen = rows(&round.elected, order);
        sheet.stages.push(stage);
    }
    sheet
}

fn pile(cell: &Cell) -> Pile {
    let mut pile = Pile::default();
    pile.votes = cell.votes.to_string();
    match cell.change {
        Some(Change::Gain(votes)) => pile.gained = Some(votes.to_string()),
        Some(Change::Loss(votes)) => pile.given_up = Some(votes.to_string()),
        None => {}
    }
    pile
}

fn step(step: &count::Step, order: &[u16]) -> Step {
    match step {
        count::Step::First => Step::First,
        count::Step::Surplus { option, .. } => Step::Surplus(rows(&[*option], order)),
        count::Step::Exclude { options } => Step::Exclusion(rows(options, order)),
        count::Step::Adjust => Step::Adjustment,
        count::Step::Fill | count::Step::Seat { .. } => Step::Fill,
    }
}
