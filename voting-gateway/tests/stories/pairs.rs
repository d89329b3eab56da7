//! Which features have met. Two features meet in a question that was counted or declared decided, if it had both or if they were
//! used on the way. A motion and its amendments go the same way. A count of which the model cannot say who wins brings nothing together.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write as _};

use voting_client::api::DecidedBy;
use voting_core::count::BallotForm;
use voting_core::count::bylaws::FurtherMethod;
use voting_core::{CountMethodId, Digest};

use crate::model::{Model, Phase, Session};
use crate::story::own_rules::OpenLists;
use crate::story::{Audience, GUEST, Matter, REOPEN, Step, Story};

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
    Election, FixedTimes, Replacement, Meeting, MembersOnly, OpenBallots, ServerKey, Trustees, Partner,
    Motion, Majority, Quorum, Seats, Reopen, ByHead, Paper, Proxies, Revoting,
    Leaving, Revoking, EarlyVoting, OtherDevice, Withdrawal, LateVoter, Repeat, RunOff, Restart, Restore, Erasure, NextYear,
    DeclinedProxy, Correction, Nominations, SingleMember, Practice, ShortLinks,
    Place, NewNotice, Topic, Reordering, Representative, Adjournment, SecondCall,
    Hands, Unopposed, InPlaceOfBallot, CastingVote, Retraction, AmendmentBallot, WithdrawnAmendment, AmendedMotion, Copying,
    Striking, OwnQuorum, GroupCondition, BothUnits, TieChain,
    OneOffice, Maximum, Minimum, NamedSeats, Substitutes, SpareSeat, YesNo, PointsTotal,
    DefaultOption, Recount, VotesForPeople, StrikeOuts, Ers97, ListPeople, LargestRemainder,
}

/// The features that a year's steps have used, in one item or in all.
#[derive(Clone, Default)]
pub(crate) struct Used(BTreeSet<(Option<usize>, Feature)>);

impl Used {
    pub(crate) fn note(&mut self, item: Option<usize>, feature: Feature) {
        self.0.insert((item, feature));
    }

    /// Notes a step that was allowed and has worked. `model` has yet to follow it.
    pub(crate) fn note_step(&mut self, model: &Model<'_>, step: &Step) {
        let item = step.clone().item_mut().map(|item| model.story.motion_of(*item));
        for feature in proceedings_in(model, step).into_iter().chain(feature_of(step)) {
            self.note(item, feature);
        }
        if matches!(step, Step::AddLate { .. }) && model.story.desk.adds_singly {
            self.note(None, Feature::SingleMember);
        }
    }

    /// Whatever a year has had is something that its copy must keep or leave behind.
    pub(crate) fn note_copy(&mut self, story: &Story) {
        if story.procedure.is_copied {
            self.note(None, Feature::Copying);
        }
    }

    /// Next year's roll is copied from an election that has been through some of these.
    pub(crate) fn next_year(&self) -> Self {
        use Feature::{Copying, Erasure, LateVoter, Restart, Restore, Striking};
        let mut next = self.clone();
        next.0.retain(|(_, feature)| matches!(feature, LateVoter | Striking | Restart | Restore | Erasure | Copying));
        next.note(None, Feature::NextYear);
        next
    }

    /// Returns the features of each question that was judged. `counted` has the model, the item and the lots' seed of each count.
    pub(crate) fn in_questions<'a>(
        &self,
        last: &Model<'_>,
        counted: impl Iterator<Item = (&'a Model<'a>, usize, Digest)>,
    ) -> Vec<BTreeSet<Feature>> {
        let mut all = Vec::new();
        for (model, item, lot) in counted {
            for (place, features) in features_of(model, item).iter().enumerate() {
                if model.outcome(&model.votes[item], place, lot).decision.is_some() {
                    all.push(features | &self.on_the_way(model, item));
                }
            }
        }
        for item in (0..last.votes.len()).filter(|item| last.is_decided(*item) && !last.votes[*item].is_counted()) {
            all.push(&features_of(last, item)[0] | &self.on_the_way(last, item));
        }
        all
    }

    fn on_the_way(&self, model: &Model<'_>, item: usize) -> BTreeSet<Feature> {
        let motion = model.story.motion_of(item);
        self.0.iter().filter(|(item, _)| item.is_none_or(|item| item == motion)).map(|(_, feature)| *feature).collect()
    }
}

/// The feature that a step uses, where the count does not show it.
fn feature_of(step: &Step) -> Option<Feature> {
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
fn proceedings_in(model: &Model<'_>, step: &Step) -> Vec<Feature> {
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
fn features_of(model: &Model<'_>, item: usize) -> Vec<BTreeSet<Feature>> {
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
            (Feature::ServerKey, is_secret && !story.is_guarded()),
            (Feature::Trustees, is_secret && story.has_trustees()),
            (Feature::Partner, is_secret && story.has_partner()),
            (Feature::Motion, question.is_motion()),
            (Feature::Majority, question.majority.is_some()),
            (Feature::Quorum, question.quorum > 0 || has_quorum),
            (Feature::Seats, question.seats > 1),
            (Feature::Reopen, question.options.contains(&REOPEN)),
            (Feature::ByHead, question.is_by_head),
            (Feature::Paper, !model.paper_answers(vote, place).is_empty()),
            (Feature::Proxies, vote.counted_online().any(|(who, ballot)| ballot.caster != who)),
            (Feature::Revoting, vote.rules.allows_revoting),
            (Feature::Withdrawal, !vote.withdrawn[place].is_empty()),
            (Feature::Nominations, model.nominated == Some(item) && question.title == story.title_of(Matter::Item(item))),
            (Feature::ShortLinks, story.desk.has_short_links),
            (Feature::Place, !model.proceedings.notice.place.is_empty()),
            (Feature::OwnQuorum, own.quorum.is_some()),
            (Feature::GroupCondition, own.mention_youth()),
            (Feature::BothUnits, own.needs_both_units),
            (Feature::TieChain, own.ties.is_some()),
            // The earlier question has a part in this too.
            (Feature::OneOffice, story.agenda[item].questions.iter().any(|other| other.own.has_one_office)),
            (Feature::Maximum, own.has_maximum),
            (Feature::Minimum, own.minimum.is_some()),
            (Feature::NamedSeats, own.has_named_seats),
            (Feature::Substitutes, own.substitutes > 0),
            (Feature::SpareSeat, own.has_spare_seat),
            (Feature::YesNo, own.is_yes_no),
            (Feature::PointsTotal, own.has_total),
            (Feature::DefaultOption, own.has_default),
            (Feature::Recount, own.recounts),
            (Feature::VotesForPeople, own.open_lists == Some(OpenLists::People)),
            (Feature::StrikeOuts, own.open_lists == Some(OpenLists::StrikeOuts)),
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
        (OpenBallots | ServerKey | Trustees, ServerKey | Trustees | Partner)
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
                _ => !is_counted_by(feature, method),
            }
        }
        _ => false,
    }
}

/// Whether a feature can go with a method, as far as it needs a particular one.
fn is_counted_by(feature: Feature, method: CountMethodId) -> bool {
    match feature {
        Feature::YesNo | Feature::StrikeOuts => method == CountMethodId::Approval,
        Feature::PointsTotal => method == CountMethodId::Score,
        Feature::DefaultOption => method.form() == BallotForm::Ranking,
        Feature::Recount => method.transfers_votes(),
        Feature::VotesForPeople => method.form() != BallotForm::Ranking && !method.is_list_method(),
        Feature::Ers97 => method == CountMethodId::WigmStv,
        Feature::ListPeople => method.is_list_method(),
        Feature::LargestRemainder => method == CountMethodId::Dhondt || is_counted_by(Feature::VotesForPeople, method),
        _ => true,
    }
}

/// Like [`exclude_each_other`], where the second is striking or one of a question's own rules.
fn excludes_own_rule(one: Feature, rule: Feature) -> bool {
    use Feature::*;
    let mut methods = (0..CountMethodId::ALL.len()).filter(|place| is_counted_by(rule, CountMethodId::ALL[*place]));
    match (one, rule) {
        (Meeting | Proxies | Leaving | Revoking | EarlyVoting | Repeat | DeclinedProxy, Striking) => true,
        (_, Striking) => (Place..=Copying).contains(&one),
        // A question for one group has no conditions for groups, and tellers count one pile.
        (Groups, GroupCondition) | (Paper, BothUnits) => true,
        (Motion, _) => rule > OneOffice,
        (AmendmentBallot | WithdrawnAmendment | AmendedMotion, _) => rule >= OneOffice,
        // What holds for closed lists holds for open ones.
        (
            Majority | Reopen | RunOff | InPlaceOfBallot | CastingVote | Maximum | NamedSeats | YesNo,
            VotesForPeople | StrikeOuts | LargestRemainder,
        ) => true,
        // A question has one kind of ballot, and its default option decides what stays open.
        (VotesForPeople, StrikeOuts) | (RunOff, DefaultOption) => true,
        _ => methods.all(|place| exclude_each_other(one, Method(place))),
    }
}

/// In how many stories each pair has met.
#[derive(Default)]
pub(crate) struct Meetings(BTreeMap<(Feature, Feature), u32>);

impl Meetings {
    pub(crate) fn add_story(&mut self, questions: &[BTreeSet<Feature>]) {
        for pair in pairs_in(questions).collect::<BTreeSet<_>>() {
            *self.0.entry(pair).or_default() += 1;
        }
    }

    /// The possible pairs that have not met, in words.
    pub(crate) fn unmet(&self) -> Vec<String> {
        self.possible().iter().filter(|(stories, ..)| *stories == 0).map(|(_, one, other)| format!("{one} with {other}")).collect()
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

/// Each feature also makes a pair with itself.
fn pairs_in(questions: &[BTreeSet<Feature>]) -> impl Iterator<Item = (Feature, Feature)> {
    questions.iter().flat_map(|features| features.iter().flat_map(|one| features.range(one..).map(|other| (*one, *other))))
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
