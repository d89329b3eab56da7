//! Which features have met. Two features meet in a question that was counted or declared decided, if it had both or if they were
//! used on the way. A motion and its amendments go the same way.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write as _};

use voting_client::api::DecidedBy;
use voting_core::CountMethodId;
use voting_core::count::BallotForm;
use voting_core::count::bylaws::FurtherMethod;

use crate::model::{Model, Phase, Session};
use crate::story::{Audience, GUEST, Matter, REOPEN, Step};

macro_rules! features {
    ($($feature:ident),+ $(,)?) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Feature {
            $($feature,)+
            /// A count method, by its place in [`CountMethodId::ALL`].
            Method(usize),
        }

        fn all() -> Vec<Feature> {
            [$(Feature::$feature),+].into_iter().chain((0..CountMethodId::ALL.len()).map(Feature::Method)).collect()
        }
    };
}

features! {
    Weights, Decimals, Groups, Namesakes, NoAddress,
    Election, FixedTimes, Replacement, Meeting, MembersOnly, OpenBallots, ServerKey, Trustees,
    Motion, Majority, Quorum, Seats, Reopen, ByHead, Paper, Proxies, Revoting,
    Leaving, Revoking, EarlyVoting, OtherDevice, Withdrawal, LateVoter, Repeat, RunOff, Restart, Restore, Erasure, NextYear,
    DeclinedProxy, Correction, Nominations, SingleMember, Practice,
    Place, NewNotice, Topic, Reordering, Representative, Adjournment, SecondCall,
    Hands, Unopposed, InPlaceOfBallot, CastingVote, Retraction, AmendmentBallot, WithdrawnAmendment, AmendedMotion, Copying,
    Striking, OwnQuorum, GroupCondition, BothUnits, TieChain,
    OneOffice, Maximum, Minimum, NamedSeats, Substitutes, SpareSeat, YesNo, PointsTotal, Ers97, ListPeople, LargestRemainder,
}

/// The feature that a step uses, where the count does not show it.
pub(crate) fn feature_of(step: &Step) -> Option<Feature> {
    Some(match step {
        Step::Leave { .. } => Feature::Leaving,
        Step::Revoke { .. } => Feature::Revoking,
        Step::OpenEarly { .. } => Feature::EarlyVoting,
        Step::ChangeDevice { .. } => Feature::OtherDevice,
        Step::AddLate { .. } => Feature::LateVoter,
        Step::Strike { .. } => Feature::Striking,
        Step::Restart => Feature::Restart,
        Step::Restore => Feature::Restore,
        Step::Erase => Feature::Erasure,
        Step::CorrectTitle | Step::Correct { .. } => Feature::Correction,
        Step::AnnounceReplacement => Feature::Replacement,
        Step::EditMember { .. } => Feature::SingleMember,
        Step::Practise => Feature::Practice,
        _ => return None,
    })
}

/// The features of proceedings that an accepted step uses. `model` has yet to follow it.
pub(crate) fn proceedings_in(model: &Model<'_>, step: &Step) -> Vec<Feature> {
    let is_amendment = |item: usize| model.story.agenda[item].is_amendment;
    let is_uncalled = |item: usize| matches!(model.votes[item].phase, Phase::Waiting | Phase::Early);
    match *step {
        Step::Decline { .. } => vec![Feature::DeclinedProxy],
        Step::ChangeNotice => vec![Feature::NewNotice],
        Step::AddTopic => vec![Feature::Topic],
        Step::Reorder => vec![Feature::Reordering],
        Step::Cast { caster: GUEST, .. } => vec![Feature::Representative],
        Step::Adjourn if model.session == Session::Open && !model.has_quorum() && model.story.procedure.second_call.is_some() => {
            vec![Feature::Adjournment, Feature::SecondCall]
        }
        Step::Adjourn => vec![Feature::Adjournment],
        Step::Decide { matter: Matter::Item(item), .. } if model.votes[item].is_counted() => vec![Feature::CastingVote],
        Step::Decide { matter, declaration } => {
            let manner = if declaration.by == DecidedBy::Unopposed { Feature::Unopposed } else { Feature::Hands };
            let is_on_vote = matches!(matter, Matter::Item(item) if !is_amendment(item));
            [manner].into_iter().chain(is_on_vote.then_some(Feature::InPlaceOfBallot)).collect()
        }
        Step::Retract { .. } => vec![Feature::Retraction],
        Step::WithdrawAmendment { .. } => vec![Feature::WithdrawnAmendment],
        Step::Open { item } if is_amendment(item) => vec![Feature::AmendmentBallot],
        Step::Open { item } if is_uncalled(item) && model.amended_wording(item).is_some() => vec![Feature::AmendedMotion],
        _ => Vec::new(),
    }
}

/// The features of each question of an item's latest round.
pub(crate) fn features_of(model: &Model<'_>, item: usize) -> Vec<BTreeSet<Feature>> {
    let (story, vote) = (model.story, &model.votes[item]);
    let members = || vote.entitled.iter().map(|who| story.members[*who]);
    let is_secret = story.is_secret(&vote.rules);
    let has_quorum = matches!(story.occasion, crate::story::Occasion::Meeting { quorum: Some(_) });
    let of_question = |(place, question): (usize, &crate::story::Question)| {
        let own = &question.own;
        let uses = [
            (Feature::Weights, members().any(|member| member.hundredths != 100)),
            (Feature::Decimals, model.decimals > 0),
            (Feature::Groups, question.audience != Audience::Everyone),
            (Feature::Namesakes, members().any(|member| member.is_namesake)),
            (Feature::NoAddress, members().any(|member| !member.has_address)),
            (if story.is_meeting() { Feature::Meeting } else { Feature::Election }, true),
            (Feature::FixedTimes, story.has_fixed_times()),
            (Feature::MembersOnly, story.is_members_only),
            (Feature::OpenBallots, !is_secret),
            (if story.has_trustees() { Feature::Trustees } else { Feature::ServerKey }, is_secret),
            (Feature::Motion, question.is_motion()),
            (Feature::Majority, question.majority.is_some()),
            (Feature::Quorum, question.quorum > 0 || has_quorum),
            (Feature::Seats, question.seats > 1),
            (Feature::Reopen, question.options.contains(&REOPEN)),
            (Feature::ByHead, question.is_by_head),
            (Feature::Paper, !model.paper_answers(vote, place).is_empty()),
            (Feature::Proxies, vote.counted_online().any(|(who, ballot)| ballot.caster != who)),
            (Feature::Revoting, vote.rules.allows_revoting),
            (Feature::Withdrawal, !vote.withdrawn_from(place).is_empty()),
            (Feature::Nominations, model.nominated == Some(item) && question.title == story.title_of(Matter::Item(item))),
            (Feature::Place, !model.proceedings.notice.place.is_empty()),
            (Feature::OwnQuorum, own.quorum.is_some()),
            (Feature::GroupCondition, own.mention_youth()),
            (Feature::BothUnits, own.needs_both_units),
            (Feature::TieChain, own.ties.is_some()),
            // The earlier question has a part in this too.
            (Feature::OneOffice, vote.rules.questions.iter().any(|other| other.own.has_one_office)),
            (Feature::Maximum, own.has_maximum),
            (Feature::Minimum, own.minimum.is_some()),
            (Feature::NamedSeats, own.has_named_seats),
            (Feature::Substitutes, own.substitutes > 0),
            (Feature::SpareSeat, own.has_spare_seat),
            (Feature::YesNo, own.is_yes_no),
            (Feature::PointsTotal, own.has_total),
            (Feature::Ers97, own.method == Some(FurtherMethod::Ers97)),
            (Feature::ListPeople, own.has_people),
            (Feature::LargestRemainder, own.method == Some(FurtherMethod::LargestRemainder)),
            (Feature::Method(CountMethodId::ALL.iter().position(|method| *method == question.method).unwrap()), true),
        ];
        uses.into_iter().filter(|(_, is_used)| *is_used).map(|(feature, _)| feature).collect()
    };
    vote.rules.questions.iter().enumerate().map(of_question).collect()
}

/// Whether the guides rule out that one question has both. `one` comes first in the list.
fn exclude_each_other(one: Feature, other: Feature) -> bool {
    use Feature::*;
    match (one, other) {
        (Election | FixedTimes | Replacement, Meeting | Leaving | EarlyVoting | Repeat) => true,
        (Election | FixedTimes | Replacement, feature) if (Place..=Copying).contains(&feature) => true,
        // Only a vote on one motion can be amended.
        (Seats | Reopen | Withdrawal | RunOff | Nominations, AmendmentBallot | WithdrawnAmendment | AmendedMotion) => true,
        (OpenBallots | ServerKey, ServerKey | Trustees)
        | (Motion, Seats | Reopen | Withdrawal | Nominations)
        | (Method(_), Method(_)) => true,
        (_, rule) if (Striking..=LargestRemainder).contains(&rule) => excludes_own_rule(one, rule),
        (feature, Method(place)) => {
            let method = CountMethodId::ALL[place];
            match feature {
                Motion | AmendmentBallot | WithdrawnAmendment | AmendedMotion => method != CountMethodId::Plurality,
                Majority => method.form() == BallotForm::Ranking || method.is_list_method(),
                Seats => method.fills_one_seat(),
                // Lists need ballots. They always draw lots, so no seat stays open.
                Reopen | RunOff | InPlaceOfBallot | CastingVote => method.is_list_method(),
                // Only people can be nominated.
                Nominations => method.is_list_method(),
                TieChain => method == CountMethodId::RankedPairs,
                Maximum => method.is_list_method(),
                NamedSeats => method.is_list_method() || method.fills_one_seat(),
                SpareSeat => method.fills_one_seat(),
                ListPeople => !method.is_list_method(),
                _ => method_of(feature).is_some_and(|needed| needed != method),
            }
        }
        _ => false,
    }
}

/// The method that an own rule needs. People may stand on the lists of either method, but they exclude the same.
fn method_of(rule: Feature) -> Option<CountMethodId> {
    match rule {
        Feature::YesNo => Some(CountMethodId::Approval),
        Feature::PointsTotal => Some(CountMethodId::Score),
        Feature::Ers97 => Some(CountMethodId::WigmStv),
        Feature::ListPeople | Feature::LargestRemainder => Some(CountMethodId::Dhondt),
        _ => None,
    }
}

/// Like [`exclude_each_other`], where the second is striking or one of a question's own rules.
fn excludes_own_rule(one: Feature, rule: Feature) -> bool {
    use Feature::*;
    let place = method_of(rule).and_then(|needed| CountMethodId::ALL.iter().position(|method| *method == needed));
    match (one, rule) {
        (Meeting | Proxies | Leaving | Revoking | EarlyVoting | Repeat | DeclinedProxy, Striking) => true,
        (_, Striking) => (Place..=Copying).contains(&one),
        // A question for one group has no conditions for groups, and tellers count one pile.
        (Groups, GroupCondition) | (Paper, BothUnits) => true,
        (Motion, _) => rule > OneOffice,
        (AmendmentBallot | WithdrawnAmendment | AmendedMotion, _) => rule >= OneOffice,
        // Several questions need ballots.
        (InPlaceOfBallot, OneOffice) => true,
        // A person's decision leaves no tie, and with a seat for everybody there is none for the last.
        (CastingVote, TieChain | SpareSeat) | (Nominations, SpareSeat) => true,
        _ => place.is_some_and(|place| exclude_each_other(one, Method(place))),
    }
}

/// In how many stories each pair has met.
#[derive(Default)]
pub(crate) struct Meetings(BTreeMap<(Feature, Feature), u32>);

impl Meetings {
    pub(crate) fn add_story(&mut self, questions: &[BTreeSet<Feature>]) {
        let pairs =
            questions.iter().flat_map(|features| features.iter().flat_map(|one| features.range(one..).map(|other| (*one, *other))));
        pairs.collect::<BTreeSet<_>>().into_iter().for_each(|pair| *self.0.entry(pair).or_default() += 1);
    }

    pub(crate) fn unused(&self) -> Vec<Feature> {
        all().into_iter().filter(|feature| !self.0.contains_key(&(*feature, *feature))).collect()
    }

    /// The possible pairs, each with its number of stories, the rarest first.
    pub(crate) fn possible(&self) -> Vec<(u32, Feature, Feature)> {
        let pairs =
            all().into_iter().flat_map(|one| all().into_iter().filter(move |other| one < *other).map(move |other| (one, other)));
        let possible = pairs.filter(|(one, other)| !exclude_each_other(*one, *other));
        let mut counted: Vec<_> = possible.map(|pair| (self.0.get(&pair).copied().unwrap_or(0), pair.0, pair.1)).collect();
        counted.sort_unstable();
        counted
    }

    /// A table for a spreadsheet. A pair that is impossible and has not met has a dash.
    pub(crate) fn table(&self) -> String {
        let mut table = all().iter().fold(String::new(), |row, feature| format!("{row},{feature}"));
        for one in all() {
            write!(table, "\n{one}").unwrap();
            for (low, high) in all().into_iter().map(|other| (one.min(other), one.max(other))) {
                let none = if low != high && exclude_each_other(low, high) { "-" } else { "0" };
                write!(table, ",{}", self.0.get(&(low, high)).map_or(none.to_owned(), u32::to_string)).unwrap();
            }
        }
        table + "\n"
    }
}

impl fmt::Display for Feature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Method(place) => write!(f, "{}", CountMethodId::ALL[*place]),
            other => write!(f, "{other:?}"),
        }
    }
}

#[test]
fn features_meet_only_in_the_same_question() {
    let mut meetings = Meetings::default();
    meetings.add_story(&[[Feature::Paper, Feature::Proxies].into(), [Feature::Paper, Feature::Proxies, Feature::RunOff].into()]);
    meetings.add_story(&[[Feature::Paper].into(), [Feature::Motion].into()]);
    let stories =
        |pair| meetings.possible().into_iter().find(|(_, one, other)| (*one, *other) == pair).map(|(stories, ..)| stories);
    let pairs = [(Feature::Paper, Feature::Proxies), (Feature::Motion, Feature::Paper), (Feature::Election, Feature::Meeting)];
    assert_eq!(pairs.map(stories), [Some(1), Some(0), None]);
}
