//! The same choices give the same verdict, however they are cast.

use voting_client::api::{PlainVerdict, ResultAccount, TieEnding};
use voting_core::CountMethodId;
use voting_core::count::bylaws::TieStep;
use voting_core::election::Precedence;

use super::own_rules::effects_of;
use crate::draw::sensible;
use crate::fault::{Checked, ensure};
use crate::stage::Counted;
use crate::story::own_rules::OwnQuorum;
use crate::story::{Caps, Desk, Hand, Item, Mind, Occasion, Procedure, Secrecy, Step, Story, Who};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Guise {
    OtherSecrecy,
    OnPaper,
    Online,
    ByProxy,
    TenTimesTheWeight,
    InReverse,
}

impl Guise {
    pub(crate) const ALL: [Self; 6] =
        [Self::OtherSecrecy, Self::OnPaper, Self::Online, Self::ByProxy, Self::TenTimesTheWeight, Self::InReverse];
}

/// Returns a plain story in which the same voters make the choices that were counted. There is none if the guides say that the
/// verdict may differ.
pub(crate) fn retell(counted: &Counted<'_>, guise: Guise) -> Option<Story> {
    let (story, vote) = (counted.model.story, &counted.model.votes[counted.item]);
    let is_chance = |account: &ResultAccount| account.verdict == PlainVerdict::Withheld || may_depend_on_lot(account);
    // A quota is rounded to whole votes or to a few decimals, so it does not grow in proportion.
    let has_quota = |method| matches!(method, CountMethodId::ScottishStv | CountMethodId::WigmStv | CountMethodId::MeekStv);
    let is_rounded = guise == Guise::TenTimesTheWeight && vote.rules.questions.iter().any(|question| has_quota(question.method));
    // A story withdraws people only from a first question. Others leave a later one because they have won another office.
    if vote.withdrawn.iter().skip(1).any(|names| !names.is_empty()) {
        return None;
    }
    // Everybody attends the twin, including those who only voted early.
    let needs_attendance = vote.rules.questions.iter().any(|question| question.own.quorum == Some(OwnQuorum::Attendance));
    if needs_attendance && vote.attending != vote.entitled {
        return None;
    }
    // Only paper can be spoilt.
    if counted.accounts.iter().any(|account| is_chance(account) || account.invalid > 0) || is_rounded {
        return None;
    }
    let online = vote.counted_online().map(|(who, ballot)| (who, &ballot.answers));
    let mut minds: Vec<(Who, Mind)> = online
        .chain(vote.counted_paper())
        .filter(|(_, answers)| answers.iter().any(Option::is_some))
        .map(|(who, answers)| (who, answers.iter().map(|answer| answer.clone().unwrap_or_default()).collect()))
        .collect();
    let holder = minds.first()?.0;
    let mut twin = Story {
        is_listed_backwards: guise == Guise::InReverse,
        occasion: if story.is_meeting() {
            Occasion::Meeting { quorum: None }
        } else {
            Occasion::Election { has_fixed_times: false }
        },
        secrecy: if story.is_secret(&vote.rules) == (guise == Guise::OtherSecrecy) { Secrecy::Open } else { Secrecy::Server },
        proxies: (guise == Guise::ByProxy).then_some(Caps {
            most_held: story.members.len() as u16,
            most_percent: None,
            either: false,
        }),
        procedure: Procedure::default(),
        desk: Desk::default(),
        agenda: vec![Item {
            paper: (guise == Guise::OnPaper).then_some(Precedence::FirstWins),
            is_by_name: false,
            is_amendment: false,
            ..vote.rules.clone()
        }],
        steps: Vec::new(),
        ..story.clone()
    };
    for (who, member) in twin.members.iter_mut().enumerate() {
        member.is_forgotten = !vote.roll.contains(&who);
        member.is_namesake = false;
        member.hundredths *= if guise == Guise::TenTimesTheWeight { 10 } else { 1 };
    }
    if guise == Guise::InReverse {
        minds.reverse();
    }
    let (item, hand) = (0, Hand::Office);
    let is_represented = |who: &Who| guise == Guise::ByProxy && *who != holder && minds.iter().any(|(voter, _)| voter == who);
    twin.steps.extend(vote.entitled.iter().filter(|who| is_represented(who)).map(|&who| Step::Grant { who, holder, hand }));
    twin.steps.push(Step::OpenMeeting);
    twin.steps.extend(vote.entitled.iter().filter(|who| !is_represented(who)).map(|&who| Step::Arrive { who, hand }));
    twin.steps.push(Step::Open { item });
    twin.steps.extend(minds.iter().cloned().map(|(who, mind)| match guise {
        Guise::OnPaper => Step::HandInPaper { item, who, mind },
        _ => Step::Cast { item, who, caster: if is_represented(&who) { holder } else { who }, mind },
    }));
    twin.steps.extend(vote.withdrawn[0].iter().map(|&option| Step::Withdraw { item, option }));
    twin.steps.extend([Step::Close { item }, Step::Count { item }, Step::Publish { item }]);
    (sensible(twin.clone()) == twin).then_some(twin)
}

/// Only the findings have the lots between open lists. Beside unopened ballots, a lot can decide whether the paper is enough.
pub(crate) fn may_depend_on_lot(account: &ResultAccount) -> bool {
    account.ties.iter().any(|tie| tie.ended_by == TieEnding::Lot)
        || account.findings().unwrap_or_default().ties.iter().any(|tie| tie.ended_by == TieStep::Lot)
        || account.unopened.is_some()
}

pub(crate) fn check(guise: Guise, first: &[ResultAccount], second: &[ResultAccount]) -> Checked {
    let verdict = |account: &ResultAccount| {
        let mut seats: Vec<_> = account.options.iter().map(|option| (option.name.clone(), option.seats)).collect();
        seats.sort();
        (account.verdict, seats, effects_of(account))
    };
    let [first, second] = [first, second].map(|accounts| accounts.iter().map(verdict).collect::<Vec<_>>());
    ensure!(first == second, TheGuiseDoesNotMatter, "The verdict was {first:?}. In the guise {guise:?}, it is {second:?}.");
    Ok(())
}
