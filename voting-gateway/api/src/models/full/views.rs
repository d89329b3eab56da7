//! Converts between the complete models and the released views. A new field of a complete model needs no line here.

use serde::Serialize;
use serde_json::{Value, json};
use voting_core::election::{CountMethodId, Terms};

use crate::models::fields::{InvalidField, is_default};
use crate::models::{self as view, full};

/// Implements `From`. The fields before the semicolon are moved, and the rest is part of a struct expression.
macro_rules! convert {
    ($it:ident: $from:ty => $to:ty { $($same:ident)*; $($rest:tt)* }) => {
        impl From<$from> for $to {
            fn from($it: $from) -> Self {
                Self { $($same: $it.$same,)* $($rest)* }
            }
        }
    };
}

convert!(it: full::Election => view::Election {
    id title description start_date end_date closes_at opened_at closed_at created_by eligible_voters phase timing revote
    results secrecy sealing roll_size roll_weight roll_extensions withdrawals certified voted ballots cancel_reason
    frozen_roll context chain ballot_context registrar has_voted eligible managed my_key my_weight my_sequence reason;
    contests: all(it.contests),
    discloses: it.discloses.map(Into::into),
});
convert!(it: full::ContestModel => view::ContestModel {
    title method seats min max allow_blank max_score thresholds order unranked earlier_stages tie_order withdrawn options;
});
convert!(it: full::AudienceList => view::AudienceList {
    contests;
});
convert!(it: full::DisclosureModel => view::DisclosureModel {
    few alike;
});
convert!(it: full::ElectionListItem => view::ElectionListItem {
    id title description start_date end_date has_voted phase eligible managed roll_size voted secrecy;
});
convert!(it: full::Team => view::Team {
    organiser helpers version;
});
convert!(it: full::ElectionProofModel => view::ElectionProofModel {
    election_id proof;
});
convert!(it: full::ElectionResult => view::ElectionResult {
    election_id candidates votes votes_next phase is_final total_votes report lot_seed withdrawals;
    contests: all(it.contests),
});
convert!(it: full::ContestResult => view::ContestResult {
    title method seats options ballots weight blank undervotes decided_by_lot rounds pairs ties verdict decision share_of
    roll;
});
convert!(it: full::Meeting => view::Meeting {
    id title description starts_at opened_at closed_at phase can_be_secret proxies quorum_rule roll present represented
    quorum current height;
    votes: all(it.votes),
});
convert!(it: full::MeetingVote => view::MeetingVote {
    id title phase secret prepared follows ahead called_at closed_at present represented voted_ahead audience entitled
    quorum voted waiting_for cancel_reason;
});
convert!(it: full::MeetingMember => view::MeetingMember {
    label name weight status holder holds steps;
});
convert!(it: full::Standing => view::Standing {
    name pseudonym key next_sequence present holder;
    holds: all(it.holds),
    votes: all(it.votes),
});
convert!(it: full::HeldProxy => view::HeldProxy {
    name number;
});
convert!(it: full::Holder => view::Holder {
    name pseudonym;
});
convert!(it: full::Holders => view::Holders {
    ;
    members: all(it.members),
});
convert!(it: full::StandingVote => view::StandingVote {
    id;
    ballots: all(it.ballots),
});
convert!(it: full::StandingBallot => view::StandingBallot {
    for_member proxy contests last_sequence voted in_person;
});
convert!(it: full::PaperStatus => view::PaperStatus {
    precedence stage marked both_ways online teller contests;
});
convert!(it: full::SecrecyModel => view::SecrecyModel {
    level format short_ceremony shared_key visits due mixes;
});
convert!(it: full::ErasureStatus => view::ErasureStatus {
    erased_at due_at hold report;
});
convert!(it: full::MemberChanges => view::MemberChanges {
    replaces joined changed left total columns dropped_columns;
});
convert!(it: full::MemberReview => view::MemberReview {
    reading;
    changes: it.changes.map(Into::into),
});
convert!(it: full::VotersAdded => view::VotersAdded {
    added already corrected total;
});
convert!(it: full::ListReview => view::ListReview {
    preview reading;
});
convert!(it: full::RollFilled => view::RollFilled {
    added corrected already others removed skipped total errors;
});
convert!(it: full::VotersRemoved => view::VotersRemoved {
    removed absent absent_labels total findings;
});
convert!(it: view::VotersRemoved => full::VotersRemoved {
    removed absent absent_labels total findings;
    ignored: None,
});
convert!(it: full::LateRequest => view::LateRequest {
    number state reason voters asked_by asked_at answered_by answered_at may_agree;
});
convert!(it: full::LateRequests => view::LateRequests {
    ;
    requests: all(it.requests),
});
convert!(it: full::WithdrawalRequest => view::WithdrawalRequest {
    number state contest option name reason asked_by asked_at answered_by answered_at may_agree;
});
convert!(it: full::WithdrawalRequests => view::WithdrawalRequests {
    ;
    requests: all(it.requests),
});
convert!(it: view::NewVoters => full::NewVoters {
    ;
    voters: Some(it.voters),
    members: None,
});
convert!(it: full::MemberExport => view::MemberExport {
    exported_at member_list rolls;
});
convert!(it: full::MemberErased => view::MemberErased {
    still_on remains;
});
convert!(it: full::NewElection => view::NewElection {
    title description start_date end_date candidates timing revote results secrecy sealing;
    contests: it.contests.map(all),
});
convert!(it: full::NewContest => view::NewContest {
    title method seats min max allow_blank max_score majority quorum_percent quorum_of ties order unranked earlier_stages
    tie_order withdrawn options;
});
convert!(it: full::NewVote => view::NewVote {
    title secret paper revote when;
    contests: all(it.contests),
});
convert!(it: full::NewCopySetup => view::NewCopySetup {
    place secret_key;
});
convert!(it: full::ReceiptModel => view::ReceiptModel {
    election_id ballot_hash code height index recorded_at proof;
});
convert!(it: full::BallotStatus => view::BallotStatus {
    ballot_hash code status height index reason_code reason receipt_url;
});
convert!(it: full::BallotEvent => view::BallotEvent {
    position at ballot_hash code;
});
convert!(it: full::Network => view::Network {
    network gateway chain genesis epoch authorities quorum byzantine_safe down_tolerated height head view trustees demo;
});
convert!(it: full::CopySetupState => view::CopySetupState {
    source place is_on_same_disk recovery_key;
});
convert!(it: full::MailingModel => view::MailingModel {
    number kind state by created_at hours_before_end counts trouble;
});
convert!(it: full::Mailings => view::Mailings {
    can_send keeps_mail settings unreached unreached_voters;
    mailings: all(it.mailings),
});
convert!(it: full::MailingPage => view::MailingPage {
    voters next;
    mailing: it.mailing.into(),
});
convert!(it: full::OutboxMail => view::OutboxMail {
    at name to reply_to subject text html;
});
convert!(it: full::MeetingList => view::MeetingList {
    ;
    meetings: all(it.meetings),
});
convert!(it: full::MeetingMembers => view::MeetingMembers {
    ;
    members: all(it.members),
});

convert!(it: full::Election => view::ElectionNotes {
    restores least_sequence weights_may_reveal paper awaits_paper proxies meeting meeting_audiences quorum_rule follows
    languages;
    contests: all(it.contests),
    discloses: it.discloses.map(Into::into),
});
convert!(it: full::ContestModel => view::QuestionModel {
    required_majority motion text attachments reopen presentations by_head audience;
});
convert!(it: full::DisclosureModel => view::WeightDisclosure {
    weights weights_undecided few_in;
});
convert!(it: full::ElectionListItem => view::ListItemNotes {
    timing titles;
});
convert!(it: full::ElectionResult => view::ResultNotes {
    ;
    contests: all(it.contests),
});
convert!(it: full::ContestResult => view::ContestResultNotes {
    required_majority motion reopen by_head audience withheld paper;
});

convert!(it: view::Election => full::Election {
    id title description start_date end_date closes_at opened_at closed_at created_by eligible_voters phase timing revote
    results secrecy sealing roll_size roll_weight roll_extensions withdrawals certified voted ballots cancel_reason
    frozen_roll context chain ballot_context registrar has_voted eligible managed my_key my_weight my_sequence reason;
    contests: all(it.contests),
    discloses: it.discloses.map(Into::into),
    ..Self::default()
});
convert!(it: view::ContestModel => full::ContestModel {
    title method seats min max allow_blank max_score thresholds order unranked earlier_stages tie_order withdrawn options;
    ..Self::new(String::new(), it.method)
});
convert!(it: view::DisclosureModel => full::DisclosureModel {
    few alike;
    ..Self::default()
});
convert!(it: view::ElectionListItem => full::ElectionListItem {
    id title description start_date end_date has_voted phase eligible managed roll_size voted secrecy;
    ..Self::default()
});
convert!(it: view::Helpers => full::Helpers {
    helpers;
    ..Self::default()
});
convert!(it: view::NewElection => full::NewElection {
    title description start_date end_date candidates timing revote results secrecy sealing;
    contests: it.contests.map(all),
    ..Self::default()
});
convert!(it: view::NewMeeting => full::NewMeeting {
    title description starts_at quorum proxies trustees secrecy audiences;
    ..Self::default()
});
convert!(it: full::NewMeeting => view::NewMeeting {
    title description starts_at quorum proxies trustees secrecy audiences;
});
convert!(it: view::NewVote => full::NewVote {
    title secret paper revote when;
    contests: all(it.contests),
});
convert!(it: view::NewContest => full::NewContest {
    title method seats min max allow_blank max_score majority quorum_percent quorum_of ties order unranked earlier_stages
    tie_order withdrawn options;
    ..blank_contest()
});

impl From<(view::NewContest, view::NewQuestion)> for full::NewContest {
    fn from((contest, question): (view::NewContest, view::NewQuestion)) -> Self {
        Self::from(contest).with(question)
    }
}

impl From<view::NewCharter> for full::NewElection {
    fn from(view::NewCharter { election, notes }: view::NewCharter) -> Self {
        let mut election = Self { paper: notes.paper, proxies: notes.proxies, languages: notes.languages, ..Self::from(election) };
        if !notes.contests.iter().all(is_default) {
            election.contests = Some(paired(election.contests.take().unwrap_or_default(), notes.contests));
        }
        election
    }
}

impl From<view::NewVoteCharter> for full::NewVote {
    fn from(view::NewVoteCharter { vote, notes }: view::NewVoteCharter) -> Self {
        let vote = Self::from(vote);
        Self { contests: paired(vote.contests, notes.contests), ..vote }
    }
}

impl full::NewElection {
    /// Returns the request in the form whose bytes never change, because stored idempotency keys have their digest. Its fields are
    /// in alphabetical order, unless the view has them all.
    #[must_use]
    pub fn in_stable_order(&self) -> impl Serialize + Send + Sync + use<> {
        #[derive(Serialize)]
        #[serde(untagged)]
        enum Order {
            Declared(Box<view::NewElection>),
            Alphabetical(Value),
        }
        let (json, plain) = (json!(self), view::NewElection::from(self.clone()));
        if json == json!(plain) { Order::Declared(Box::new(plain)) } else { Order::Alphabetical(json) }
    }
}

impl full::NewContest {
    fn with(self, question: view::NewQuestion) -> Self {
        let view::NewQuestion { required_majority, motion, text, attachments, reopen, presentations, by_head, audience } = question;
        Self { required_majority, motion, text, attachments, reopen, presentations, by_head, audience, ..self }
    }
}

impl view::ElectionNotes {
    /// Rebuilds the terms, like [`full::Election::terms`], but only those that this view has.
    pub fn terms(&self) -> Result<Terms, InvalidField> {
        let contest = |question: view::QuestionModel| {
            let view::QuestionModel { required_majority, motion, text, attachments, reopen, presentations, by_head, audience } =
                question;
            let blank = full::ContestModel::new(String::new(), CountMethodId::Plurality.into());
            full::ContestModel { required_majority, motion, text, attachments, reopen, presentations, by_head, audience, ..blank }
        };
        let Self { contests, paper, proxies, meeting, meeting_audiences, quorum_rule, follows, languages, .. } = self.clone();
        let contests = contests.into_iter().map(contest).collect();
        full::Election {
            contests,
            paper,
            proxies,
            meeting,
            meeting_audiences,
            quorum_rule,
            follows,
            languages,
            ..Default::default()
        }
        .terms()
    }
}

fn all<T: Into<U>, U>(items: Vec<T>) -> Vec<U> {
    items.into_iter().map(Into::into).collect()
}

/// Gives each contest its question. One that has no contest gets a blank one, so that the gateway refuses the request.
fn paired(mut contests: Vec<full::NewContest>, mut questions: Vec<view::NewQuestion>) -> Vec<full::NewContest> {
    let len = contests.len().max(questions.len());
    contests.resize_with(len, blank_contest);
    questions.resize_with(len, Default::default);
    contests.into_iter().zip(questions).map(|(contest, question)| contest.with(question)).collect()
}

fn blank_contest() -> full::NewContest {
    full::NewContest::new(String::new(), CountMethodId::Plurality, &[])
}
