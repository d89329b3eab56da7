//! What minutes record. Nothing here is worded or formatted, and all texts stay text.

/// The minutes of an election or a meeting.
#[derive(Debug, Clone)]
pub struct Minutes {
    /// Whose minutes they are.
    pub organisation: Organisation,
    /// The title of the election or meeting.
    pub title: String,
    /// Its description. May be empty.
    pub description: String,
    /// What was voted on, and the results.
    pub subject: Subject,
    /// How to check the results.
    pub verification: Verification,
}

/// The letterhead.
#[derive(Debug, Clone, Default)]
pub struct Organisation {
    /// Its name.
    pub name: String,
    /// Its postal address, with line breaks. May be empty.
    pub address: String,
    /// The colour of headings, in sRGB. It must be readable on white.
    pub colour: [u8; 3],
    /// Its logo.
    pub logo: Option<Logo>,
}

/// A JPEG with three channels.
#[derive(Debug, Clone)]
pub struct Logo {
    /// In pixels.
    pub width: u16,
    /// In pixels.
    pub height: u16,
    /// The file.
    pub jpeg: Vec<u8>,
}

/// What the minutes are about.
#[derive(Debug, Clone)]
pub enum Subject {
    /// An election that is counted.
    Election(Election),
    /// A meeting, finished or not.
    Meeting(Meeting),
}

/// A time as the reader's clock shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Time {
    /// Year, month from 1, and day from 1.
    pub date: (i32, u32, u32),
    /// Hour from 0 to 23, and minute.
    pub clock: (u32, u32),
    /// The time zone, such as `CET`.
    pub zone: String,
}

/// Some people, and their votes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Headcount {
    /// The number of people.
    pub people: u64,
    /// Their total weight.
    pub votes: u64,
}

/// An election that is counted.
#[derive(Debug, Clone, Default)]
pub struct Election {
    /// When voting opened.
    pub opened: Option<Time>,
    /// When voting closed.
    pub closed: Option<Time>,
    /// Those on the roll.
    pub entitled: Headcount,
    /// The number of voters whose ballot counts.
    pub voted: u64,
    /// Who could read the ballots.
    pub secrecy: Secrecy,
    /// Whether the result still awaits its publication.
    pub is_unpublished: bool,
    /// The result.
    pub count: Count,
}

/// Who could read the ballots.
#[derive(Debug, Clone, Default)]
pub enum Secrecy {
    /// Everybody, under pseudonyms.
    #[default]
    Open,
    /// The server held the key.
    Server,
    /// Trustees shared the key.
    Trustees {
        /// All of them.
        names: Vec<String>,
        /// How many it took to decrypt.
        threshold: u16,
    },
}

/// The certified result of an election, or of a meeting's vote.
#[derive(Debug, Clone, Default)]
pub struct Count {
    /// The questions, in the ballot's order.
    pub questions: Vec<Question>,
    /// What changed after the announcement.
    pub incidents: Vec<Incident>,
    /// Whether secret rankings were shuffled and then decrypted one by one.
    pub is_mixed: bool,
    /// The hash of the certified report.
    pub report: String,
    /// The seed of lots. It is printed only if one was drawn.
    pub lot_seed: String,
}

/// A change after the announcement.
#[derive(Debug, Clone)]
pub enum Incident {
    /// Voters were added to the roll.
    VotersAdded {
        /// When.
        at: Time,
        /// How many.
        voters: u64,
        /// Why.
        reason: String,
    },
    /// An option was withdrawn.
    Withdrawal {
        /// When.
        at: Time,
        /// Its name.
        name: String,
        /// Why.
        reason: String,
    },
    /// The server was restored from a backup.
    Restore {
        /// When.
        at: Time,
        /// When the backup was made.
        copied: Time,
        /// Whether confirmed ballots may be missing.
        may_have_lost_ballots: bool,
        /// The later closing time that the restore set.
        extended_until: Option<Time>,
    },
}

/// A question, its rule and its figures. Other fields refer to an option by its index in `options`.
#[derive(Debug, Clone, Default)]
pub struct Question {
    /// The question.
    pub title: String,
    /// Its long text, such as a motion's wording. May be empty.
    pub wording: String,
    /// The name and the SHA-256 of each attached file.
    pub attachments: Vec<(String, String)>,
    /// What its options are.
    pub kind: Kind,
    /// How it is decided.
    pub rule: Rule,
    /// The name and size of the group that could answer, unless everybody could.
    pub audience: Option<(String, u64)>,
    /// The ballots that answer it, including blank and invalid ones.
    pub ballots: Headcount,
    /// The weight of the blank ballots.
    pub blank: u64,
    /// The weight of the invalid ballots.
    pub invalid: u64,
    /// The number of paper ballots, and their tellers.
    pub paper: Option<(u64, Vec<String>)>,
    /// The options, in the order to print. A motion has *for*, then *against*.
    pub options: Vec<Choice>,
    /// The votes or points that are 100 %, if the options have shares.
    pub share_of: Option<u64>,
    /// The outcome.
    pub decision: Decision,
    /// The steps of a count with transfers, starting with the first preferences.
    pub steps: Vec<Step>,
    /// The ties that affected the outcome.
    pub ties: Vec<Tie>,
}

/// What a question's options are.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Kind {
    /// People, or other things that are elected.
    #[default]
    Candidates,
    /// Party lists, which win any number of seats.
    Lists,
    /// Answers such as *yes* and *no*.
    Answers,
    /// *For* and *against*. The motion is carried exactly if the first has a seat.
    Motion,
}

/// How a question is decided.
#[derive(Debug, Clone, Default)]
pub struct Rule {
    /// The count method's id, such as `plurality`. One that no catalogue names is printed as it is.
    pub method: String,
    /// What the options' `votes` are.
    pub unit: Unit,
    /// The number of seats.
    pub seats: u16,
    /// The majority that a winner needs, unless the most votes win.
    pub majority: Option<Majority>,
    /// The least turnout, and the actual one. A 0 means that there is no such condition.
    pub quorum: Option<Quorum>,
    /// Whether everybody had one vote, whatever their weight.
    pub is_by_head: bool,
}

/// What is summed from the ballots.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Unit {
    /// Marks.
    #[default]
    Votes,
    /// Scores.
    Points,
    /// The tops of rankings.
    FirstPreferences,
}

/// A required majority.
#[derive(Debug, Clone, Copy)]
pub struct Majority {
    /// Numerator and denominator.
    pub fraction: (u16, u16),
    /// Whether exactly that fraction is enough.
    pub is_inclusive: bool,
    /// What it is a fraction of.
    pub base: Base,
    /// The fewest votes or points that reach it, if known.
    pub needed: Option<u64>,
}

/// What a majority is a fraction of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Base {
    /// The votes cast, without abstentions.
    Cast,
    /// The votes cast, with abstentions.
    WithAbstentions,
    /// The votes of everybody on the roll.
    Entitled,
    /// The votes of those who were present or represented, or had voted early.
    Present,
}

/// A condition on turnout or attendance.
#[derive(Debug, Clone, Copy, Default)]
pub struct Quorum {
    /// The least that is enough. A 0 means that there is no such condition.
    pub needed: Headcount,
    /// What counted towards it.
    pub counted: Headcount,
}

/// An option and its figures. Decimals are written with a point.
#[derive(Debug, Clone, Default)]
pub struct Choice {
    /// Its name.
    pub name: String,
    /// Its votes, points or first preferences.
    pub votes: u64,
    /// Those as a percentage of the question's `share_of`.
    pub share: Option<String>,
    /// The figure that decides a ranking.
    pub total: Option<String>,
    /// Its votes after each of the question's `steps`.
    pub after_steps: Vec<String>,
    /// The votes that prefer it to each option, if the method compares pairs.
    pub preferred_to: Vec<u64>,
    /// The seats that it won.
    pub seats: u16,
    /// Whether it means "re-open nominations", so that its seats stay vacant.
    pub reopens: bool,
    /// Whether it was withdrawn.
    pub is_withdrawn: bool,
}

/// A question's outcome.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Decision {
    /// The options with seats have won.
    #[default]
    Decided,
    /// The turnout was too low.
    NoQuorum,
    /// No option has the required majority.
    NoMajority,
    /// The leading options are tied.
    Tied,
    /// No option received a vote.
    NoVotes,
    /// So few answered that their ballots were not decrypted. No figure is printed.
    Withheld,
}

/// A step of a count with transfers.
#[derive(Debug, Clone)]
pub enum Step {
    /// The first preferences were counted.
    First,
    /// This option's surplus was transferred.
    Surplus(Vec<usize>),
    /// These options were excluded.
    Exclusion(Vec<usize>),
    /// The shares that options keep were adjusted.
    Adjustment,
    /// The remaining seats were filled.
    Fill,
}

/// A tie, and how it was broken.
#[derive(Debug, Clone)]
pub struct Tie {
    /// The tied options.
    pub between: Vec<usize>,
    /// The options that were picked.
    pub picked: Vec<usize>,
    /// What they were picked for.
    pub purpose: Purpose,
    /// What picked them.
    pub by: TieBreak,
}

/// What a tie-break picks options for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To come first.
    Precedence,
    /// To be excluded.
    Exclusion,
    /// To have their surplus transferred first.
    Surplus,
}

/// What breaks a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TieBreak {
    /// A lot.
    Lot,
    /// An order that was drawn beforehand.
    Order,
    /// The totals of an earlier step. For lists, these are their votes before any division.
    EarlierStep,
    /// Nothing: none of the tied options wins.
    Nothing,
}

/// A meeting and its votes.
#[derive(Debug, Clone, Default)]
pub struct Meeting {
    /// When it was opened.
    pub opened: Option<Time>,
    /// When it was closed. Without this, the minutes say that they are incomplete.
    pub closed: Option<Time>,
    /// Whether it was cancelled.
    pub is_cancelled: bool,
    /// All members.
    pub members: Headcount,
    /// Who could read the ballots of its secret votes.
    pub secrecy: Secrecy,
    /// What changed after the announcement.
    pub incidents: Vec<Incident>,
    /// The votes that were called, in that order.
    pub votes: Vec<Vote>,
    /// The titles of the votes that were dropped without a call.
    pub not_called: Vec<String>,
}

/// A vote in a meeting.
#[derive(Debug, Clone)]
pub struct Vote {
    /// Its title.
    pub title: String,
    /// Whether it is secret, rather than by name.
    pub is_secret: bool,
    /// Whether its subject came up during the meeting.
    pub is_from_floor: bool,
    /// The index of the vote that it repeats, or whose run-off it is.
    pub follows: Option<usize>,
    /// When it was called.
    pub called: Time,
    /// When it was closed.
    pub closed: Option<Time>,
    /// The members who were present.
    pub present: Headcount,
    /// The members who were represented, if proxies are allowed.
    pub represented: Option<Headcount>,
    /// The number of other members, who had voted early.
    pub early: u64,
    /// Those who could vote.
    pub entitled: Headcount,
    /// The meeting's quorum at the call.
    pub quorum: Quorum,
    /// How it ended.
    pub end: End,
}

/// How a meeting's vote ended.
#[derive(Debug, Clone)]
pub enum End {
    /// It has no result yet.
    Unfinished,
    /// It was cancelled, for this reason.
    Cancelled(String),
    /// It has a result.
    Counted {
        /// The result.
        count: Count,
        /// How each member voted. Empty unless the minutes name them.
        names: Vec<NamedBallot>,
    },
}

/// How one member voted.
#[derive(Debug, Clone)]
pub struct NamedBallot {
    /// Their name. May be empty.
    pub name: String,
    /// Their address or number.
    pub label: String,
    /// Whether their proxy cast it.
    pub is_by_proxy: bool,
    /// Their answer to each question. An empty text is an abstention.
    pub choices: Vec<String>,
}

/// What a reader needs to check the results.
#[derive(Debug, Clone, Default)]
pub struct Verification {
    /// The page on which a browser verifies them.
    pub address: String,
    /// The id of the election or meeting.
    pub id: String,
    /// The fingerprint of the network.
    pub network: String,
}
