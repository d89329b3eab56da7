//! What the minutes of a meeting record besides its votes: its agenda, amendments, decisions without ballots and adjournments, and
//! the secretary's own text. Any text may be empty, and is then left out.

use crate::model::{Headcount, Incident, Quorum, Time};
use crate::own_rules::OwnRules;

/// The course of a meeting. By default its minutes have only its votes.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Proceedings {
    /// Where its first sitting was held.
    pub place: String,
    /// When that was to begin.
    pub announced: Option<Time>,
    /// How many came, once it has opened.
    pub attendance: Option<Attendance>,
    /// What happened, in the order to print. If there is nothing here, the minutes list the meeting's votes.
    pub entries: Vec<Entry>,
    /// The titles of the items that were dropped before the meeting came to them.
    pub not_reached: Vec<String>,
    /// The titles of those that it has yet to come to.
    pub waiting: Vec<String>,
    /// What the secretary has written about the whole meeting.
    pub secretary: SecretaryText,
}

/// The most members who attended at one time.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Attendance {
    /// Those who were present.
    pub present: Headcount,
    /// Those who were represented, if proxies are allowed.
    pub represented: Option<Headcount>,
    /// The nearest that the meeting came to its quorum, if it never had one.
    pub missed_quorum: Option<Quorum>,
}

/// Who was there when something happened.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Presence {
    /// The members who were present.
    pub present: Headcount,
    /// The members who were represented, if proxies are allowed.
    pub represented: Option<Headcount>,
    /// The quorum that applied.
    pub quorum: Quorum,
}

/// The secretary's text on the whole meeting. Nobody can verify it, so the minutes set it apart.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct SecretaryText {
    /// The chair's name.
    pub chair: String,
    /// The secretary's name.
    pub secretary: String,
    /// What stands before the first item.
    pub opening: String,
    /// What stands after the last.
    pub closing: String,
}

/// One thing that the minutes record. Amendments are numbered within their motion, from 1.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum Entry {
    /// The meeting turns to an item. The entries up to the next item or adjournment belong to it.
    Item(Item),
    /// The secretary's text on the item or the amendment above.
    Note(Note),
    /// What stands on a question after all the votes and decisions that follow. The minutes of an election have it too.
    Outcome(Outcome),
    /// A motion's wording before its amendments.
    OriginalWording(String),
    /// An amendment is moved.
    Amendment(Amendment),
    /// The amendment with this number is withdrawn.
    AmendmentWithdrawn(u64),
    /// The amendment with this number has no known outcome.
    AmendmentUndecided(u64),
    /// A motion's wording after its amendments, or `None` if none was carried.
    FinalWording(Option<String>),
    /// So many early ballots do not count, because their motion was amended.
    SetAsideByAmendment(u64),
    /// So many early ballots do not count, because their item was decided without a ballot.
    SetAsideByDecision(u64),
    /// A vote is held.
    Ballot(Ballot),
    /// The chair declares a decision.
    Decision(Declaration),
    /// The item above was dropped without a vote.
    NotPut,
    /// A sitting ends.
    Adjournment(Adjournment),
    /// So many early ballots do not count, because their vote was cancelled.
    SetAsideByCancellation(u64),
    /// So many early ballots counted in their item's first vote, and not in the repeat or run-off.
    SetAsideByRepeat(u64),
}

/// An item of the agenda.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Item {
    /// Its title.
    pub title: String,
    /// Its long text, unless a later entry has that.
    pub text: String,
    /// The name and the SHA-256 of each attached file.
    pub attachments: Vec<(String, String)>,
    /// Whether to say that it was added during the meeting.
    pub is_from_floor: bool,
    /// Whether an earlier sitting began it.
    pub is_continued: bool,
    /// The name of the group that it is for, unless it is for everybody or a later entry says so.
    pub audience: Option<String>,
}

/// What stands on a question in the end.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Outcome {
    /// The question, unless the heading above names it.
    pub title: String,
    /// The outcome, in the minutes' language.
    pub summary: String,
}

/// The secretary's text on an item or an amendment. Nobody can verify it, so the minutes set it apart.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Note {
    /// Who moved it.
    pub mover: String,
    /// Who seconded it.
    pub seconder: String,
    /// Anything else.
    pub text: String,
}

/// A proposal to reword a motion.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Amendment {
    /// Its number.
    pub number: u64,
    /// Each passage that it strikes out, and what it puts there. One of the two may be empty.
    pub changes: Vec<(String, String)>,
    /// The whole motion as it reads if the amendment is carried.
    pub wording: String,
}

/// The place of a vote in the proceedings.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Ballot {
    /// Its index in [`Meeting::votes`](crate::Meeting::votes). Its number is one more.
    pub vote: usize,
    /// The number of the amendment, if the vote is on one.
    pub amendment: Option<u64>,
    /// The index of each tied question that the chair has decided, and that decision.
    pub casting_votes: Vec<(usize, Declaration)>,
    /// Whether it has a tie that the chair may still decide.
    pub awaits_casting_vote: bool,
    /// The index of each question that has rules of its own, and those rules. The minutes of an election take them from their first
    /// such entry.
    pub own_rules: Vec<(usize, OwnRules)>,
    /// The index of each question whose verdict is not the last word, and what to say in its place, in the minutes' language.
    pub summaries: Vec<(usize, String)>,
    /// Who withdrew from it. They are printed if it was cancelled, because a count has them among its incidents.
    pub withdrawals: Vec<Incident>,
}

impl Ballot {
    pub(crate) fn rules_of(&self, question: usize) -> &OwnRules {
        self.own_rules.iter().find(|(at, _)| *at == question).map_or(OwnRules::none(), |(_, rules)| rules)
    }

    pub(crate) fn summary(&self, question: usize) -> Option<&String> {
        self.summaries.iter().find(|(at, _)| *at == question).map(|(_, summary)| summary)
    }

    pub(crate) fn casting_vote(&self, question: usize) -> Option<&Declaration> {
        self.casting_votes.iter().find(|(tied, _)| *tied == question).map(|(_, declaration)| declaration)
    }
}

/// A decision that is the chair's word.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Declaration {
    /// The outcome and how it was reached, as a sentence in the minutes' language.
    pub outcome: String,
    /// The sentence which says that no ballots prove it.
    pub caveat: String,
    /// When it was recorded.
    pub at: Time,
    /// Who was there.
    pub presence: Presence,
    /// The title of the matter, unless it is that of the item.
    pub title: String,
    /// The wording that was decided on, unless it stands above.
    pub wording: String,
    /// The number of the amendment, if the decision is on one.
    pub amendment: Option<u64>,
    /// When it was taken back, and why.
    pub retraction: Option<(Time, String)>,
    /// For a casting vote: the earlier ones on the same tie, which were taken back.
    pub replaces: Vec<Self>,
    /// The rules that it had to meet, as sentences in the minutes' language.
    pub rules: Vec<String>,
}

impl Declaration {
    /// Creates a decision on the item above it.
    #[must_use]
    pub const fn new(outcome: String, caveat: String, at: Time, presence: Presence) -> Self {
        Self {
            outcome,
            caveat,
            at,
            presence,
            title: String::new(),
            wording: String::new(),
            amendment: None,
            retraction: None,
            replaces: Vec::new(),
            rules: Vec::new(),
        }
    }
}

/// The end of a sitting.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Adjournment {
    /// When the meeting was adjourned.
    pub at: Time,
    /// When it was to go on.
    pub until: Time,
    /// Who was there until then.
    pub presence: Presence,
    /// Where it was to go on, if that is another place.
    pub place: String,
    /// When it went on.
    pub resumed: Option<Time>,
    /// The least attendance from then on, if this adjournment brought in the quorum of a second call. A 0 means no condition.
    pub second_call: Option<Headcount>,
}

impl Adjournment {
    /// Creates the adjournment of a meeting that has not resumed.
    #[must_use]
    pub const fn new(at: Time, until: Time, presence: Presence) -> Self {
        Self { at, until, presence, place: String::new(), resumed: None, second_call: None }
    }
}
