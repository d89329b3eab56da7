//! A further round is offered for an open seat, and has the right people on its ballot.

use voting_client::api::{OptionAccount, OptionMark, PlainVerdict, ResultAccount, RunOffKeep, RunOffOffer};
use voting_core::Contest;

use super::result::name_in;
use crate::fault::{Checked, ensure};
use crate::model::Model;
use crate::stage::{Counted, Year};
use crate::story::own_rules::is_from_the_south;
use crate::story::{Keep, Name, Question, REOPEN};

/// The ballot of a further round.
pub(crate) struct NextRound {
    pub(crate) questions: Vec<Question>,
    pub(crate) withdrawn: Vec<Vec<Name>>,
}

fn has_open_seat(account: &ResultAccount) -> bool {
    matches!(account.verdict, PlainVerdict::NoMajority | PlainVerdict::Tied)
}

/// Returns the place of the first question that has a run-off, and whether that can drop the last.
pub(crate) fn check_offers(counted: &Counted<'_>, offers: &[RunOffOffer], year: &Year<'_>) -> Checked<Option<(usize, bool)>> {
    let questions = &counted.model.votes[counted.item].rules.questions;
    for (account, question) in counted.accounts.iter().zip(questions) {
        let has_one_office = !year.model.offices_against(counted.item, question.title, &[]).holders.is_empty();
        let is_offered = offers.iter().any(|offer| offer.contest == account.contest);
        if (account.contest == 0 && year.casting_vote(counted.id).is_some()) || question.own.has_default || question.apportions() {
            ensure!(!is_offered, ARunOffIsFair, "“{}” can have no run-off, but the offers are {offers:?}.", account.title);
            continue;
        }
        let is_settled = !has_open_seat(account) && account.unfilled_seats == 0 && account.verdict != PlainVerdict::NobodyQualified;
        let has_a_choice = account.options.iter().filter(|option| option.mark != Some(OptionMark::Withdrawn)).count() > 1;
        let may_bar_everybody = has_one_office || account.bylaws().is_some_and(|bylaws| !bylaws.limits.is_empty());
        let is_right = if is_offered { !is_settled } else { !has_open_seat(account) || !has_a_choice || may_bar_everybody };
        ensure!(is_right, ARunOffIsFair, "“{}” ends as {:?}, and the offers are {offers:?}.", account.title, account.verdict);
    }
    let can_drop_last = |offer: &RunOffOffer| offer.choices.iter().any(|choice| choice.keep == RunOffKeep::DropLast);
    Ok(offers.first().map(|offer| (offer.contest.into(), can_drop_last(offer))))
}

/// Checks the ballot of a further round against an item's latest one. With that one's count it is a run-off, and otherwise the same again.
pub(crate) fn check(
    model: &Model<'_>,
    item: usize,
    counted: Option<&Counted<'_>>,
    keep: Keep,
    contests: &[Contest],
) -> Checked<NextRound> {
    let earlier = &model.votes[item];
    let mut next = NextRound { questions: Vec::new(), withdrawn: Vec::new() };
    let questions = if counted.is_some() { 1 } else { earlier.rules.questions.len() };
    ensure!(contests.len() == questions, ADerivedVoteIsUpToDate, "The next round asks {contests:?}.");
    for contest in contests {
        // The title of an amended motion may be its new wording, which begins with the old title.
        let place = earlier.rules.questions.iter().position(|question| contest.title.starts_with(question.title));
        ensure!(place.is_some(), ARunOffIsFair, "The next round asks “{}”.", contest.title);
        let (place, question) = place.map(|place| (place, &earlier.rules.questions[place])).unwrap();
        let options: Vec<_> = contest.options.iter().map(|option| name_in(question, &option.name)).collect();
        let withdrawn: Vec<_> = contest.withdrawn.iter().map(|option| options[usize::from(*option)]).collect();
        let stands = |name: &str| options.contains(&name) && !withdrawn.contains(&name);
        let is_back = earlier.withdrawn[place].iter().find(|name| stands(name));
        ensure!(is_back.is_none(), ADerivedVoteIsUpToDate, "{is_back:?} has withdrawn, but stands again.");
        let holders = model.offices_against(item, question.title, &[]).holders;
        let mut own = question.own.clone();
        if let Some(counted) = counted {
            let account = &counted.accounts[place];
            let filled: u16 = account.options.iter().map(|option| option.seats).sum();
            // Own rules can leave fewer candidates than open seats.
            let are_the_rest =
                contest.seats + filled == question.seats || (!own.are_none() && contest.seats + filled < question.seats);
            let is_fair = contest.seats == question.seats || (are_the_rest && account.winners().all(|won| !stands(&won.name)));
            ensure!(is_fair, ARunOffIsFair, "{options:?} stand for {} seats, after {filled} were filled.", contest.seats);
            if contest.seats < question.seats && (own.has_limits() || own.has_named_seats) {
                own.sitting.extend(account.winners().map(|won| name_in(question, &won.name)));
            }
            let is_barred = |option: &OptionAccount| {
                holders.contains(&option.name.as_str()) || own.keep_apart(name_in(question, &option.name), &own.sitting)
            };
            let in_vain = account.options.iter().find(|option| is_barred(option) && stands(&option.name));
            ensure!(in_vain.is_none(), ARunOffIsFair, "{in_vain:?} stands again, but could not have a seat.");
            let has_lost = |option: &&OptionAccount| option.seats == 0 && option.mark != Some(OptionMark::Withdrawn);
            let losers = || account.options.iter().filter(has_lost).filter(|option| !is_barred(option));
            let votes = |stays: bool| {
                losers().filter(move |option| option.name != REOPEN && stands(&option.name) == stays).map(|option| option.votes)
            };
            let (kept, dropped): (Vec<_>, Vec<_>) = (votes(true).collect(), votes(false).collect());
            let is_southern = |option: &&OptionAccount| is_from_the_south(name_in(question, &option.name));
            let mut southerners = losers().filter(is_southern).peekable();
            let needs_one = own.minimum.is_some() && !own.sitting.iter().any(|name| is_from_the_south(name));
            let is_out_of_reach = needs_one && southerners.peek().is_some() && !southerners.any(|option| stands(&option.name));
            ensure!(!is_out_of_reach, LimitsHoldAcrossRounds, "None of {options:?} can meet the minimum.");
            let is_fair = match keep {
                Keep::All => dropped.is_empty(),
                // A ranked count has its own order of finishing.
                _ if question.is_ranked() => true,
                _ => is_cut_fairly(keep, 2 * usize::from(contest.seats), &kept, &dropped, own.has_limits()),
            };
            ensure!(is_fair, ARunOffIsFair, "{options:?} stand again, after {:?}.", account.options);
        } else {
            let is_there = |name: &Name| stands(name) || holders.contains(name);
            let is_the_same = contest.seats == question.seats && earlier.standing(place).iter().all(is_there);
            ensure!(is_the_same, ADerivedVoteIsUpToDate, "{options:?} stand for {} seats of “{}”.", contest.seats, contest.title);
        }
        next.withdrawn.push(withdrawn);
        own.has_one_office &= contests.len() > 1;
        own.has_spare_seat = usize::from(contest.seats) > options.len() && (own.has_people || !question.method.is_list_method());
        next.questions.push(Question { options, seats: contest.seats, own, ..question.clone() });
    }
    Ok(next)
}

/// Candidates with equal votes are all kept or all dropped, so a tie at the cut can go either way.
fn is_cut_fairly(keep: Keep, places: usize, kept: &[u64], dropped: &[u64], has_limits: bool) -> bool {
    let all = [kept, dropped].concat();
    let places = if keep == Keep::TopTwo { places } else { all.len() - 1 };
    let is_in_order = kept.iter().min() > dropped.iter().max();
    let has_place = |votes: &u64| all.iter().filter(|other| *other > votes).count() < places;
    let is_safe = |votes: &u64| all.iter().filter(|other| *other >= votes).count() <= places;
    // Nobody wins a run-off by being left alone on its ballot. Whoever a limit would seat stays, however far behind.
    let keeps_no_others = is_in_order && (kept.iter().all(has_place) || kept.iter().filter(|votes| has_place(votes)).count() < 2);
    (keeps_no_others || has_limits) && !dropped.iter().any(is_safe)
}
