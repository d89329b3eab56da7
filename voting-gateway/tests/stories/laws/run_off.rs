//! A further round is offered for an open seat, and has the right people on its ballot.

use voting_client::api::{OptionAccount, OptionMark, PlainVerdict, QuestionKind, ResultAccount, RunOffOffer};
use voting_core::Contest;

use super::result::name_in;
use crate::fault::{Checked, ensure};
use crate::model::Vote;
use crate::stage::Counted;
use crate::story::{Keep, Name, Question, REOPEN};

/// The ballot of a further round.
pub(crate) struct NextRound {
    pub(crate) questions: Vec<Question>,
    pub(crate) withdrawn: Vec<Name>,
    pub(crate) is_run_off: bool,
}

fn has_open_seat(account: &ResultAccount) -> bool {
    matches!(account.verdict, PlainVerdict::NoMajority | PlainVerdict::Tied)
}

pub(crate) fn check_offers(counted: &Counted<'_>, offers: &[RunOffOffer]) -> Checked {
    for (place, account) in counted.accounts.iter().enumerate() {
        // One office bars the winners of a later question from an earlier one's run-off too.
        let has_one_office = counted.accounts[place..].iter().filter_map(ResultAccount::bylaws).any(|bylaws| bylaws.one_office);
        let is_offered = offers.iter().any(|offer| offer.contest == account.contest);
        let is_settled = !has_open_seat(account) && account.unfilled_seats == 0 && account.verdict != PlainVerdict::NobodyQualified;
        let has_a_choice = account.options.iter().filter(|option| option.mark != Some(OptionMark::Withdrawn)).count() > 1;
        let may_bar_everybody = has_one_office || account.bylaws().is_some_and(|bylaws| !bylaws.limits.is_empty());
        let is_right = if is_offered { !is_settled } else { !has_open_seat(account) || !has_a_choice || may_bar_everybody };
        ensure!(is_right, ARunOffIsFair, "“{}” ends as {:?}, and the offers are {offers:?}.", account.title, account.verdict);
    }
    Ok(())
}

/// Checks the ballot of a further round against the earlier one, which has no count if it was cancelled.
pub(crate) fn check(earlier: &Vote, counted: Option<&Counted<'_>>, keep: Keep, contests: &[Contest]) -> Checked<NextRound> {
    let mut next = NextRound { questions: Vec::new(), withdrawn: Vec::new(), is_run_off: false };
    for contest in contests {
        // The title of an amended motion may be its new wording, which begins with the old title.
        let place = earlier.rules.questions.iter().position(|question| contest.title.starts_with(question.title));
        ensure!(place.is_some(), ARunOffIsFair, "The next round asks “{}”.", contest.title);
        let (place, question) = place.map(|place| (place, &earlier.rules.questions[place])).unwrap();
        let options: Vec<_> = contest.options.iter().map(|option| name_in(question, &option.name)).collect();
        let withdrawn: Vec<_> = contest.withdrawn.iter().map(|option| options[usize::from(*option)]).collect();
        let stands = |name: &str| options.contains(&name) && !withdrawn.contains(&name);
        ensure!(
            !earlier.withdrawn_from(place).iter().any(|name| stands(name)),
            ARunOffIsFair,
            "Somebody who has withdrawn stands again."
        );
        let mut own = question.own.clone();
        if let Some(counted) = counted {
            let account = &counted.accounts[place];
            let is_run_off = contest.seats < question.seats || has_open_seat(account);
            next.is_run_off |= is_run_off;
            let filled: u16 = account.options.iter().map(|option| option.seats).sum();
            // Own rules can leave fewer candidates than open seats.
            let are_the_rest =
                contest.seats + filled == question.seats || (!own.are_none() && contest.seats + filled < question.seats);
            let is_fair = contest.seats == question.seats || (are_the_rest && account.winners().all(|won| !stands(&won.name)));
            ensure!(is_fair, ARunOffIsFair, "{options:?} stand for {} seats, after {filled} were filled.", contest.seats);
            if contest.seats < question.seats && (own.has_limits() || own.has_named_seats) {
                own.sitting.extend(account.winners().map(|won| name_in(question, &won.name)));
            }
            let holders = if contests.len() == 1 { holders_of_other_offices(earlier, counted, place) } else { Vec::new() };
            let is_barred = |option: &OptionAccount| {
                holders.contains(&option.name) || own.keep_apart(name_in(question, &option.name), &own.sitting)
            };
            let in_vain = account.options.iter().find(|option| is_barred(option) && stands(&option.name));
            ensure!(in_vain.is_none(), ARunOffIsFair, "{in_vain:?} stands again, but could not have a seat.");
            let has_lost = |option: &&OptionAccount| option.seats == 0 && option.mark != Some(OptionMark::Withdrawn);
            let losers = || account.options.iter().filter(has_lost).filter(|option| !is_barred(option));
            let votes = |stays: bool| {
                losers().filter(move |option| option.name != REOPEN && stands(&option.name) == stays).map(|option| option.votes)
            };
            let (kept, dropped): (Vec<_>, Vec<_>) = (votes(true).collect(), votes(false).collect());
            let is_fair = match keep {
                Keep::All => dropped.is_empty(),
                // A ranked count has its own order of finishing.
                _ => question.is_ranked() || is_cut_fairly(keep, 2 * usize::from(contest.seats), &kept, &dropped),
            };
            ensure!(is_fair, ARunOffIsFair, "{options:?} stand again, after {:?}.", account.options);
        }
        next.withdrawn.extend(withdrawn);
        own.has_one_office &= contests.len() > 1;
        own.has_spare_seat = usize::from(contest.seats) > options.len() && (own.has_people || !question.method.is_list_method());
        next.questions.push(Question { options, seats: contest.seats, own, ..question.clone() });
    }
    Ok(next)
}

/// Returns the winners of other questions who may not have this one's seat too. The rule of the later question binds both.
fn holders_of_other_offices(earlier: &Vote, counted: &Counted<'_>, place: usize) -> Vec<String> {
    let mut holders = Vec::new();
    for (other, account) in counted.accounts.iter().enumerate() {
        let is_exclusive = other != place && earlier.rules.questions[other.max(place)].own.has_one_office;
        if is_exclusive && account.kind == QuestionKind::Candidates {
            holders.extend(account.winner_names());
        }
    }
    holders
}

/// Candidates with equal votes are all kept or all dropped, so a tie at the cut can go either way.
fn is_cut_fairly(keep: Keep, places: usize, kept: &[u64], dropped: &[u64]) -> bool {
    let all = [kept, dropped].concat();
    let places = if keep == Keep::TopTwo { places } else { all.len() - 1 };
    let is_in_order = kept.iter().min() > dropped.iter().max();
    let has_place = |votes: &u64| all.iter().filter(|other| *other > votes).count() < places;
    let is_safe = |votes: &u64| all.iter().filter(|other| *other >= votes).count() <= places;
    // Nobody wins a run-off by being left alone on its ballot.
    is_in_order
        && (kept.iter().all(has_place) || kept.iter().filter(|votes| has_place(votes)).count() < 2)
        && !dropped.iter().any(is_safe)
}
