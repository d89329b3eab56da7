//! Counts a question whose seats go to lists.

use std::cmp::Reverse;

use super::allotment::{Allotment, Rule};
use super::slates::{Person, Slate};
use super::{Pipeline, Sheet};
use crate::bylaws::{FurtherMethod, IfExhausted, Quota, TieStep};
use crate::chain::Chain;
use crate::findings::{Findings, ListResult, Seated};
use crate::sorting::SortOptions as _;
use crate::ties::Draw;
use crate::{Amount, Outcome, Round, Step, Ties};

impl Pipeline<'_> {
    pub(super) fn apportion(&self, chain: Chain<'_>, sheet: &mut Sheet) {
        let question = self.question;
        let bylaws = question.bylaws;
        let slates = self.slates(&mut sheet.findings);
        let votes: Vec<u64> = slates.iter().map(|slate| slate.votes).collect();
        let labels: Vec<_> = slates.iter().map(|_| None).chain(bylaws.candidates.iter().map(Some)).collect();
        let follows_list = bylaws.ties.is_empty() && question.contest.thresholds.ties() != Ties::Fail;
        let mut allotment = Allotment {
            rule: self.rule(&slates),
            drawn: self.places_in_draw(slates.len()),
            slates,
            chain: Chain { votes: &votes, labels: &labels, ..chain },
            steps_for_people: if follows_list { &[TieStep::Listed] } else { chain.steps },
            seats: Vec::new(),
            ties: Vec::new(),
        };
        let passes_on = bylaws.lists.as_ref().is_some_and(|lists| lists.if_exhausted == IfExhausted::PassOn);
        let people = passes_on.then(|| allotment.waiting(|_| true));
        let mut seats = allotment.allot(question.contest.seats.into(), people.as_deref());
        allotment.fill(&mut seats, |_| true);
        allotment.seats = seats;
        let rounds = if question.contest.method.is_list_method() { rounds(&allotment) } else { Vec::new() };
        if let Rule::Quota(votes, seats) = allotment.rule {
            sheet.findings.quota = (!allotment.seats.is_empty()).then(|| cut_off(votes, seats));
        }
        if let Some(limit) = bylaws.limits.first().filter(|_| !allotment.seats.is_empty()) {
            allotment.meet_minimum(limit, question.contest.seats, &mut sheet.findings);
        }
        sheet.is_undecided = chain.has_stopped();
        self.write_up_lists(&allotment, &mut sheet.findings);
        // A tie between lists whose people are the options has no place among ties between options.
        let ties = if bylaws.ballot.is_for_people_on_lists() { Vec::new() } else { allotment.ties };
        sheet.outcome = Outcome { rounds, ties, ..self.outcome_of_lists(&sheet.findings, &allotment.drawn) };
    }

    fn rule(&self, slates: &[Slate<'_>]) -> Rule {
        let question = self.question;
        let votes: u128 = slates.iter().filter(|slate| slate.competes).map(|slate| u128::from(slate.votes)).sum();
        let seats = u128::from(question.contest.seats);
        match question.bylaws.method {
            Some(FurtherMethod::LargestRemainder) => match question.bylaws.quota {
                Quota::Hare => Rule::Quota(votes, seats),
                Quota::Droop => Rule::Quota(votes / (seats + 1) + 1, 1),
                Quota::HagenbachBischoff => Rule::Quota(((2 * votes + seats + 1) / (2 * (seats + 1))).max(1), 1),
            },
            // No wildcard: a new method would be counted as its carrier.
            None | Some(FurtherMethod::Dhondt | FurtherMethod::SainteLague | FurtherMethod::Ers97 | FurtherMethod::Debian) => {
                Rule::Divisors(question.divisor_step())
            }
        }
    }

    fn places_in_draw(&self, lists: usize) -> Vec<usize> {
        let order = Draw::new(self.question.settings, self.question.lot).order((0..).take(lists));
        let mut places = vec![0; lists];
        for (place, list) in order.into_iter().enumerate() {
            places[usize::from(list)] = place;
        }
        places
    }

    fn write_up_lists(&self, allotment: &Allotment<'_>, findings: &mut Findings) {
        let bylaws = self.question.bylaws;
        let seated = |slate: &Slate<'_>, person: &Person<'_>| Seated {
            who: person.who.clone(),
            seat: None,
            list: Some(slate.who.name.clone()),
        };
        let mut won = vec![0; allotment.slates.len()];
        for seat in &allotment.seats {
            won[usize::from(seat.list)] += 1;
            findings.seated.extend(seat.holder.iter().map(|holder| seated(&allotment.slates[usize::from(seat.list)], holder)));
        }
        let substitutes = if bylaws.substitutes == 0 { usize::MAX } else { bylaws.substitutes.into() };
        let averages = bylaws.lists.as_ref().is_some_and(|lists| lists.average);
        for (slate, seats) in allotment.slates.iter().zip(won) {
            let average = averages.then(|| cut_off(slate.strength.0.into(), slate.strength.1.into()));
            findings.lists.push(ListResult { who: slate.who.clone(), votes: slate.votes, average, seats });
            if seats > 0 && !allotment.chain.has_stopped() {
                findings.substitutes.extend(slate.waiting.iter().take(substitutes).map(|person| seated(slate, person)));
            }
        }
    }

    /// Lists come by seats, then by votes, and winners then by the draw. People come in the order in which they won, and then by votes.
    fn outcome_of_lists(&self, findings: &Findings, drawn: &[usize]) -> Outcome {
        let mut outcome = self.question.by_sums();
        if self.question.contest.method.is_list_method() {
            outcome.seats = findings.lists.iter().map(|list| list.seats).collect();
            outcome.order.sort_options_by_key(|list| {
                let ListResult { seats, votes, .. } = findings.lists[usize::from(*list)];
                (Reverse(seats), Reverse(votes), (seats > 0).then_some(drawn[usize::from(*list)]))
            });
            return outcome;
        }
        let winners: Vec<u16> = findings.seated.iter().filter_map(|seated| seated.who.option).collect();
        for &option in &winners {
            outcome.seats[usize::from(option)] = 1;
        }
        outcome.order.sort_options_by_cached_key(|option| winners.iter().position(|winner| winner == option).unwrap_or(usize::MAX));
        outcome
    }
}

/// Returns one round for each seat under highest averages.
fn rounds(allotment: &Allotment<'_>) -> Vec<Round> {
    let Rule::Divisors(step) = allotment.rule else { return Vec::new() };
    let mut won = vec![0; allotment.slates.len()];
    let mut rounds = Vec::new();
    for seat in &allotment.seats {
        let at = usize::from(seat.list);
        let step = Step::Seat { option: seat.list, votes: allotment.slates[at].votes, divisor: step * won[at] + 1 };
        won[at] += 1;
        let votes = won.iter().copied().map(Amount::whole).collect();
        let nothing = Amount::default();
        rounds.push(Round {
            step,
            votes,
            exhausted: nothing,
            lost: nothing,
            quota: None,
            keep: Vec::new(),
            elected: vec![seat.list],
        });
    }
    rounds
}

/// Divides to two decimals, or to none if the quotient is whole.
fn cut_off(numerator: u128, denominator: u128) -> Amount {
    if numerator.is_multiple_of(denominator) {
        Amount::new(numerator / denominator, 0)
    } else {
        Amount::new(100 * numerator / denominator, 2)
    }
}
