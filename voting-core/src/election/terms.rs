//! The rules of an election that its definition has no field for.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::entitlement::Entitlement;
use super::languages::Languages;
use super::limits::MAX_WEIGHT;
use super::meeting::{ProxyRules, Quorum, VoteOf};
use super::questions::{Question, Questions};
use super::{DefinitionError, ElectionDefinition, Timing, Trustees};
use crate::count::MajorityBase;
use crate::count::bylaws::Bylaws;
use crate::english::message;
use crate::ids::Digest;
use crate::sealed::ceremony::{Ceremony, CeremonyPhase, CeremonyRecord};

/// One rule beyond the definition. The order of the variants is part of the encoding: add new ones at the end.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Term {
    ShortCeremony,
    SharedKey(CeremonyRecord),
    Questions(Questions),
    Paper(Precedence),
    Proxies(ProxyRules),
    Meeting(Quorum),
    Vote(VoteOf),
    Languages(Languages),
    Nominations(Digest),
    Bylaws(Vec<Bylaws>),
    Striking,
}

/// The kinds of terms, in their order. An election has at most one of each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Key,
    Questions,
    Paper,
    Proxies,
    Role,
    Languages,
    Nominations,
    Bylaws,
    Striking,
}

impl Term {
    const fn subject(&self) -> Subject {
        match self {
            Self::ShortCeremony | Self::SharedKey(_) => Subject::Key,
            Self::Questions(_) => Subject::Questions,
            Self::Paper(_) => Subject::Paper,
            Self::Proxies(_) => Subject::Proxies,
            Self::Meeting(_) | Self::Vote(_) => Subject::Role,
            Self::Languages(_) => Subject::Languages,
            Self::Nominations(_) => Subject::Nominations,
            Self::Bylaws(_) => Subject::Bylaws,
            Self::Striking => Subject::Striking,
        }
    }

    /// The format version that came with this term.
    const fn format(&self) -> u8 {
        match self {
            Self::ShortCeremony | Self::SharedKey(_) | Self::Questions(_) | Self::Paper(_) => 2,
            Self::Proxies(_) | Self::Meeting(_) | Self::Vote(_) => 3,
            Self::Languages(_) => 4,
            Self::Nominations(_) => 7,
            Self::Bylaws(_) | Self::Striking => 8,
        }
    }
}

/// Which vote counts when somebody votes both online and on paper.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Precedence {
    /// The paper. An earlier online ballot is taken out unread, and a later one is refused.
    PaperWins,
    /// The online ballot, whenever it was cast. The paper is set aside unopened.
    OnlineWins,
    /// Whichever was recorded first.
    FirstWins,
}

/// The rules of an election that its definition has no field for. There are none by default.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Terms(Vec<Term>);

impl Terms {
    /// The trustees make the key with two messages each, instead of five.
    #[must_use]
    pub fn short_ceremony() -> Self {
        Self(vec![Term::ShortCeremony])
    }

    /// The election uses the key of an earlier, finished ceremony of the same trustees.
    #[must_use]
    pub fn shared_key(record: CeremonyRecord) -> Self {
        Self(vec![Term::SharedKey(record)])
    }

    /// Gets the key as `other` does: by a long ceremony, a short one, or from an earlier election.
    #[must_use]
    pub fn with_key_terms_of(self, other: &Self) -> Self {
        self.with(Subject::Key, other.about(Subject::Key).cloned())
    }

    /// Sets the names of the audiences, and one question per contest. [`Charter::with_questions`](super::Charter::with_questions)
    /// also finds the right place for each majority.
    #[must_use]
    pub fn with_questions(self, audiences: Vec<String>, questions: Vec<Question>) -> Self {
        let says_nothing = audiences.is_empty() && questions.iter().all(Question::is_plain);
        self.with(Subject::Questions, (!says_nothing).then_some(Term::Questions(Questions { audiences, questions })))
    }

    /// Allows paper ballots beside online ones, or forbids them.
    #[must_use]
    pub fn with_paper(self, precedence: Option<Precedence>) -> Self {
        self.with(Subject::Paper, precedence.map(Term::Paper))
    }

    /// Lets members vote for each other, or forbids it.
    #[must_use]
    pub fn with_proxies(self, rules: Option<ProxyRules>) -> Self {
        self.with(Subject::Proxies, rules.map(Term::Proxies))
    }

    /// Makes the election a meeting. [`Charter::into_meeting`](super::Charter::into_meeting) also adjusts the definition.
    #[must_use]
    pub fn with_meeting(self, quorum: Quorum) -> Self {
        self.with(Subject::Role, Some(Term::Meeting(quorum)))
    }

    /// Makes the election one vote of a meeting.
    #[must_use]
    pub fn with_vote(self, vote: VoteOf) -> Self {
        self.with(Subject::Role, Some(Term::Vote(vote)))
    }

    /// Gives the election's texts in further languages. Without a translation, the election has no such term.
    #[must_use]
    pub fn with_languages(self, languages: Option<Languages>) -> Self {
        let sorted = |mut languages: Languages| {
            languages.translations.sort_by(|one, other| one.language.cmp(&other.language));
            Term::Languages(languages)
        };
        self.with(Subject::Languages, languages.filter(|languages| !languages.translations.is_empty()).map(sorted))
    }

    /// Commits to the record of the nominations that led to the options, by its salted hash. The record itself names those who
    /// proposed, and stays off the ledger.
    #[must_use]
    pub fn with_nominations(self, record: Option<Digest>) -> Self {
        self.with(Subject::Nominations, record.map(Term::Nominations))
    }

    /// Sets the bylaws, one for each contest. [`Charter::with_bylaws`](super::Charter::with_bylaws) also completes them.
    #[must_use]
    pub fn with_bylaws(self, bylaws: Vec<Bylaws>) -> Self {
        self.with(Subject::Bylaws, (!bylaws.iter().all(Bylaws::is_empty)).then_some(Term::Bylaws(bylaws)))
    }

    /// Announces that ineligible voters may be struck from the roll, or that they may not.
    #[must_use]
    pub fn with_striking(self, is_allowed: bool) -> Self {
        self.with(Subject::Striking, is_allowed.then_some(Term::Striking))
    }

    fn with(mut self, subject: Subject, term: Option<Term>) -> Self {
        self.0.retain(|other| other.subject() != subject);
        self.0.extend(term);
        self.0.sort_by_key(Term::subject);
        self
    }

    fn about(&self, subject: Subject) -> Option<&Term> {
        self.0.iter().find(|term| term.subject() == subject)
    }

    /// Whether there are no terms.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the election holds a short ceremony.
    #[must_use]
    pub fn has_short_ceremony(&self) -> bool {
        self.0.contains(&Term::ShortCeremony)
    }

    /// The ceremony whose key the election shares, if it does.
    #[must_use]
    pub fn key_record(&self) -> Option<&CeremonyRecord> {
        if let Some(Term::SharedKey(record)) = self.about(Subject::Key) { Some(record) } else { None }
    }

    /// The rule for those who vote both ways, if the election takes paper ballots.
    #[must_use]
    pub fn paper(&self) -> Option<Precedence> {
        if let Some(Term::Paper(precedence)) = self.about(Subject::Paper) { Some(*precedence) } else { None }
    }

    /// The caps on proxies, if they are allowed. A vote has none of its own: those of its meeting apply.
    #[must_use]
    pub fn proxies(&self) -> Option<ProxyRules> {
        if let Some(Term::Proxies(rules)) = self.about(Subject::Proxies) { Some(*rules) } else { None }
    }

    /// The quorum, if the election is a meeting.
    #[must_use]
    pub fn quorum(&self) -> Option<Quorum> {
        if let Some(Term::Meeting(quorum)) = self.about(Subject::Role) { Some(*quorum) } else { None }
    }

    /// The meeting, if the election is one of its votes.
    #[must_use]
    pub fn vote(&self) -> Option<VoteOf> {
        if let Some(Term::Vote(vote)) = self.about(Subject::Role) { Some(*vote) } else { None }
    }

    /// The translations, if the election has any.
    #[must_use]
    pub fn languages(&self) -> Option<&Languages> {
        if let Some(Term::Languages(languages)) = self.about(Subject::Languages) { Some(languages) } else { None }
    }

    /// The salted hash of the nominations' record, if the election has one.
    #[must_use]
    pub fn nominations(&self) -> Option<Digest> {
        if let Some(Term::Nominations(record)) = self.about(Subject::Nominations) { Some(*record) } else { None }
    }

    /// Whether any contest has bylaws.
    #[must_use]
    pub fn have_bylaws(&self) -> bool {
        self.about(Subject::Bylaws).is_some()
    }

    /// The bylaws of each contest, or none at all if no contest has any.
    #[must_use]
    pub fn all_bylaws(&self) -> &[Bylaws] {
        if let Some(Term::Bylaws(bylaws)) = self.about(Subject::Bylaws) { bylaws } else { &[] }
    }

    /// The bylaws of a contest, which are empty if it has none.
    #[must_use]
    pub fn bylaws(&self, contest: usize) -> &Bylaws {
        self.all_bylaws().get(contest).unwrap_or_else(|| Bylaws::none())
    }

    /// Whether ineligible voters may be struck from the roll.
    #[must_use]
    pub fn allow_striking(&self) -> bool {
        self.about(Subject::Striking).is_some()
    }

    /// Whether members take steps in this election: it is a meeting, or has proxies.
    #[must_use]
    pub fn have_attendance(&self) -> bool {
        self.proxies().is_some() || self.quorum().is_some()
    }

    /// Whether a ballot's sequence number [names a proxy](crate::ballot::split_sequence).
    #[must_use]
    pub fn allow_proxy_ballots(&self) -> bool {
        self.proxies().is_some() || self.vote().is_some()
    }

    fn of_questions(&self) -> Option<&Questions> {
        if let Some(Term::Questions(questions)) = self.about(Subject::Questions) { Some(questions) } else { None }
    }

    /// One question per contest, or none at all if no contest has terms.
    #[must_use]
    pub fn questions(&self) -> &[Question] {
        self.of_questions().map_or(&[], |term| &term.questions)
    }

    /// The question of a contest, which is plain if it has no terms.
    #[must_use]
    pub fn question(&self, contest: usize) -> &Question {
        self.questions().get(contest).unwrap_or(Question::PLAIN)
    }

    /// The names of the audiences: the groups of voters to whom questions are limited.
    #[must_use]
    pub fn audiences(&self) -> &[String] {
        self.of_questions().map_or(&[], |term| &term.audiences)
    }

    /// The name of the audience that may answer a contest, or `None` if everyone may.
    #[doc(hidden)]
    #[must_use]
    pub fn audience_name(&self, contest: usize) -> Option<&str> {
        self.audiences().get(usize::from(self.question(contest).audience?)).map(String::as_str)
    }

    /// Whether the terms affect who is counted or how, and not only the key, the texts or their origin.
    pub(crate) fn affect_the_count(&self) -> bool {
        self.0.iter().any(|term| match term.subject() {
            Subject::Key | Subject::Languages | Subject::Nominations => false,
            Subject::Questions | Subject::Paper | Subject::Proxies | Subject::Role | Subject::Bylaws | Subject::Striking => true,
        })
    }

    /// The lowest format version that has all these terms.
    pub(super) fn format(&self) -> u8 {
        self.0.iter().map(Term::format).fold(1, u8::max)
    }

    /// Reads the weight field of a certification or a mark. Without audiences, all of it is the weight.
    #[must_use]
    pub fn entitlement(&self, certified: u64) -> Entitlement {
        match self.audiences() {
            [] => Entitlement { weight: certified, audiences: 0 },
            _ => Entitlement { weight: certified & u64::from(u32::MAX), audiences: (certified >> 32) as u32 },
        }
    }

    /// Whether a voter can have this entitlement: its weight is in range, and its audiences exist.
    pub(crate) fn allow(&self, entitlement: Entitlement) -> bool {
        let highest_audience = (u32::BITS - entitlement.audiences.leading_zeros()) as usize;
        (1..=MAX_WEIGHT).contains(&entitlement.weight) && highest_audience <= self.audiences().len()
    }

    /// Whether a voter may answer a contest.
    #[must_use]
    pub fn may_answer(&self, contest: usize, voter: Entitlement) -> bool {
        self.question(contest).audience.is_none_or(|audience| voter.is_in(audience.into()))
    }

    /// The weight of a voter's answer to a contest, or in a [further sum](Terms::further_sums). It is 0 if they have no part in it.
    #[must_use]
    pub fn weight_in(&self, contest: usize, voter: Entitlement) -> u64 {
        let sum = self.weighing(contest);
        if sum.audience.is_none_or(|audience| voter.is_in(audience.into())) { sum.weigh(1, voter.weight) } else { 0 }
    }

    /// Puts the questions' rules for the count into the contests' thresholds.
    pub(crate) fn complete(&self, mut definition: ElectionDefinition) -> ElectionDefinition {
        for (contest, question) in definition.contests.iter_mut().zip(self.questions()) {
            contest.thresholds = question.complete(contest.thresholds);
        }
        definition
    }

    /// The ceremony as it stands when the act with this `sequence` makes the election ready.
    pub(crate) fn first_record(&self, trustees: &Trustees, context: Digest, sequence: u32) -> CeremonyRecord {
        self.key_record().cloned().unwrap_or_else(|| {
            let setup = trustees.ceremony(context, sequence);
            CeremonyRecord { setup: if self.has_short_ceremony() { setup.shortened() } else { setup }, events: Vec::new() }
        })
    }

    pub(super) fn check(&self, definition: &ElectionDefinition) -> Result<(), DefinitionError> {
        self.check_order_and_key(definition.secrecy.trustees()).map_err(|reason| DefinitionError::Terms { reason })?;
        self.check_meeting(definition).map_err(|reason| DefinitionError::Terms { reason })?;
        let shares_audiences = self.about(Subject::Role).is_some();
        let groups: Vec<&str> = self.all_bylaws().iter().flat_map(Bylaws::groups).collect();
        // From the last, because a fault in the languages is reported before one in the questions.
        for term in self.0.iter().rev() {
            match term {
                Term::Languages(languages) => languages.check(&definition.contests)?,
                Term::Questions(questions) => questions.check(&definition.contests, shares_audiences, &groups)?,
                // These are checked above, and bylaws in `check_bylaws`.
                Term::ShortCeremony | Term::SharedKey(_) | Term::Meeting(_) | Term::Vote(_) | Term::Bylaws(_) => {}
                Term::Paper(_) | Term::Proxies(_) | Term::Striking => {}
                // Any hash is valid.
                Term::Nominations(_) => {}
            }
        }
        Ok(())
    }

    fn check_meeting(&self, definition: &ElectionDefinition) -> Result<(), &'static str> {
        self.proxies().map_or(Ok(()), ProxyRules::check)?;
        if self.allow_striking() && (self.about(Subject::Role).is_some() || self.proxies().is_some()) {
            return Err(message!("terms-striking"));
        }
        let mut majorities = self.questions().iter().filter_map(|question| question.majority);
        match self.about(Subject::Role) {
            Some(_) if definition.timing != Timing::Officer => Err(message!("terms-meeting-timing")),
            Some(Term::Vote(_)) if self.proxies().is_some() => Err(message!("terms-vote-proxies")),
            Some(Term::Vote(_)) if definition.contests.iter().any(|contest| contest.thresholds.quorum_percent > 0) => {
                Err(message!("terms-vote-quorum"))
            }
            Some(Term::Vote(_)) => Ok(()),
            _ if majorities.any(|majority| majority.base() == MajorityBase::Present) => Err(message!("terms-majority-present")),
            Some(_) if self.paper().is_some() => Err(message!("terms-meeting-paper")),
            _ => self.quorum().map_or(Ok(()), Quorum::check),
        }
    }

    fn check_order_and_key(&self, trustees: Option<&Trustees>) -> Result<(), &'static str> {
        if !self.0.is_sorted_by(|one, next| one.subject() < next.subject()) {
            return Err(message!("terms-order"));
        }
        match (self.about(Subject::Key), trustees) {
            (Some(_), None) => Err(message!("terms-open-key")),
            (Some(Term::SharedKey(record)), Some(trustees)) => {
                if trustees.ceremony(record.setup.context, record.setup.attempt) != record.setup {
                    return Err(message!("terms-other-key"));
                }
                let is_done = Ceremony::replay(record).is_ok_and(|ceremony| ceremony.phase() == CeremonyPhase::Done);
                if is_done { Ok(()) } else { Err(message!("terms-unfinished-key")) }
            }
            _ => Ok(()),
        }
    }
}
