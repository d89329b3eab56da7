//! Converts between the complete models and the released notes and charters. A new field of a complete model needs no line here.

use serde::Serialize;
use serde_json::{Value, json};
use voting_core::election::{CountMethodId, Terms};

use crate::models::declare::each;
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

convert!(it: full::Election => view::ElectionNotes {
    restores least_sequence weights_may_reveal paper awaits_paper proxies meeting meeting_audiences quorum_rule follows
    languages;
    contests: each(it.contests),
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
    contests: each(it.contests),
});
convert!(it: full::ContestResult => view::ContestResultNotes {
    required_majority motion reopen by_head audience withheld paper;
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
