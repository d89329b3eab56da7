//! What a story consists of: an organisation, its rules, and what its people do.

pub(crate) mod own_rules;

use std::fmt;

use voting_client::api::DecidedBy;
use voting_core::CountMethodId;
use voting_core::count::{BallotForm, RequiredMajority};
use voting_core::election::Precedence;

use self::own_rules::{OwnRules, POINTS};

/// A member, by their place on the list, or the [`GUEST`].
pub(crate) type Who = usize;
/// The name of an option.
pub(crate) type Name = &'static str;
/// The options that a voter chooses, the best first. An empty answer is a blank.
pub(crate) type Answer = Vec<Name>;
/// What a voter thinks of each question. Names that are not on the ballot, and those beyond its limit, are passed over.
pub(crate) type Mind = Vec<Answer>;

pub(crate) const CANDIDATES: [Name; 4] = ["Ada", "Bob", "Cyd", "Dee"];
pub(crate) const REOPEN: Name = "Re-open nominations";
pub(crate) const FOR: Name = "For";
pub(crate) const AGAINST: Name = "Against";
/// The only name in an answer that the tellers cannot read.
pub(crate) const SPOILT: Name = "spoilt";
/// A voter's first choice gets this score, and each further one a point less.
pub(crate) const TOP_SCORE: u16 = 3;
/// Somebody who holds proxies without being a member.
pub(crate) const GUEST: Who = Who::MAX;
const GUEST_NAME: &str = "Lex Law";
/// The title of the motion that is amended. Each of its wordings begins with it.
pub(crate) const MOTION: &str = "Dues";
pub(crate) const AMENDMENT: &str = "Amendment";
/// What a motion's text should have said. It has no word by which the laws find their way through a record.
pub(crate) const MISSING_TEXT: &str = "It applies from next spring";
/// What a title should have ended with.
pub(crate) const MISSING_YEAR: &str = "2099";
pub(crate) const PLACE: &str = "Boathouse";
pub(crate) const NEW_PLACE: &str = "Town hall";
pub(crate) const NEW_TIME: &str = "2099-03-01T18:00:00Z";
pub(crate) const NEXT_SITTING: &str = "2099-04-01T18:00:00Z";
/// The proposer, the nominee and the seconder. They are always on the roll.
pub(crate) const NOMINATORS: [Who; 3] = [0, 1, 2];
/// The name under which the seconder stands in vain.
pub(crate) const REFUSED_NOMINEE: &str = "Zed Quill";
const MEMBERS: [&str; 13] = [
    "Ann Lee",
    "Ben Roy",
    "Cem Kaya",
    "Dora Fox",
    "Eli Marsh",
    "Fay Wong",
    "Gus Holt",
    "Hal Berg",
    "Ida Moss",
    "Jo Park",
    "Kim Dunn",
    "Lou Vega",
    "Max Orr",
];

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Story {
    pub(crate) members: Vec<Member>,
    /// Whether the list has the last member first.
    pub(crate) is_listed_backwards: bool,
    pub(crate) occasion: Occasion,
    pub(crate) secrecy: Secrecy,
    pub(crate) is_members_only: bool,
    pub(crate) proxies: Option<Caps>,
    pub(crate) procedure: Procedure,
    pub(crate) desk: Desk,
    /// An election has one item.
    pub(crate) agenda: Vec<Item>,
    pub(crate) steps: Vec<Step>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Member {
    /// The weight, in hundredths of a vote.
    pub(crate) hundredths: u64,
    pub(crate) is_youth: bool,
    /// Whether they have the same name as the first member.
    pub(crate) is_namesake: bool,
    pub(crate) has_address: bool,
    /// Whether they are missing from the roll until somebody adds them.
    pub(crate) is_forgotten: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Occasion {
    Election { has_fixed_times: bool },
    Meeting { quorum: Option<Quorum> },
}

/// Half of the members, or half of the votes.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Quorum {
    pub(crate) is_by_weight: bool,
    pub(crate) counts_proxies: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Secrecy {
    Open,
    Server,
    Trustees {
        with_server: bool,
    },
    /// Another organisation's server holds half the key.
    Partner,
}

/// What one member may hold.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Caps {
    pub(crate) most_held: u16,
    pub(crate) most_percent: Option<u8>,
    pub(crate) either: bool,
}

/// What a meeting has besides its quorum and its proxies. By default, nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct Procedure {
    pub(crate) has_place: bool,
    pub(crate) has_casting_vote: bool,
    /// The number of members who must attend once a sitting has been adjourned without its quorum.
    pub(crate) second_call: Option<usize>,
    /// Whether the [`GUEST`] may hold proxies.
    pub(crate) has_representative: bool,
    /// Whether next year's meeting is a copy of this one.
    pub(crate) is_copied: bool,
}

/// How the organiser goes about ballot and roll. By default, they type the one and upload the other.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct Desk {
    /// Whether members nominate a candidate, if [an item](Story::nominated_item) can take one.
    pub(crate) has_nominations: bool,
    /// Whether a late voter comes from the member list, and not from a file.
    pub(crate) adds_singly: bool,
    /// Whether the election announces that voters may be struck from its roll.
    pub(crate) allows_striking: bool,
    /// Whether members come in by short links, as from a membership application.
    pub(crate) has_short_links: bool,
    /// Whether an earlier version of the draft has candidates with labels.
    pub(crate) drops_labels: bool,
    /// Whether by-elections follow the last year.
    pub(crate) fills_vacancies: bool,
}

/// An election's ballot, or one vote of a meeting.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Item {
    pub(crate) questions: Vec<Question>,
    pub(crate) paper: Option<Precedence>,
    pub(crate) allows_revoting: bool,
    pub(crate) is_by_name: bool,
    pub(crate) is_from_the_floor: bool,
    /// Whether it amends the last item before it that is no amendment. It exists only once it is moved.
    pub(crate) is_amendment: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Question {
    pub(crate) title: &'static str,
    /// If it is empty, the title is the wording.
    pub(crate) text: &'static str,
    pub(crate) method: CountMethodId,
    pub(crate) options: Vec<Name>,
    pub(crate) seats: u16,
    pub(crate) majority: Option<RequiredMajority>,
    /// The turnout that an election needs, in per cent.
    pub(crate) quorum: u8,
    pub(crate) ties_fail: bool,
    pub(crate) is_by_head: bool,
    pub(crate) audience: Audience,
    pub(crate) own: OwnRules,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Audience {
    Everyone,
    Youth,
    AllBut(Who),
}

/// Who records a step: the member on their own device, or the office.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Hand {
    Own,
    Office,
}

/// Who stands again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keep {
    All,
    DropLast,
    TopTwo,
}

/// What a meeting deals with.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Matter {
    Item(usize),
    /// The one item that is no vote.
    Topic,
    /// A matter that is not on the agenda. Each decision brings up another.
    Floor,
}

/// What the chair declares. In an election, the model says who is elected if it is carried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Declaration {
    pub(crate) by: DecidedBy,
    pub(crate) is_carried: bool,
    /// The hands for and against.
    pub(crate) hands: Option<(u32, u32)>,
    /// Whether the chair confirms that early ballots will not count.
    pub(crate) sets_aside: bool,
}

/// Something that somebody tries, whether or not it makes sense. `item` is a place on the agenda, and means its latest round.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Step {
    /// Opens the meeting, or resumes it.
    OpenMeeting,
    Arrive {
        who: Who,
        hand: Hand,
    },
    Leave {
        who: Who,
        hand: Hand,
    },
    Grant {
        who: Who,
        holder: Who,
        hand: Hand,
    },
    Revoke {
        who: Who,
        hand: Hand,
    },
    /// The holder declines the proxy of `who`.
    Decline {
        who: Who,
    },
    AddLate {
        who: Who,
    },
    /// Two organisers strike a voter from the election's roll.
    Strike {
        who: Who,
    },
    ChangeDevice {
        who: Who,
    },
    OpenEarly {
        item: usize,
    },
    Open {
        item: usize,
    },
    /// `caster` casts the ballot of `who`, which may be their own.
    Cast {
        item: usize,
        who: Who,
        caster: Who,
        mind: Mind,
    },
    HandInPaper {
        item: usize,
        who: Who,
        mind: Mind,
    },
    Unmark {
        item: usize,
        who: Who,
    },
    Withdraw {
        item: usize,
        option: Name,
    },
    Close {
        item: usize,
    },
    /// The roll is declared final if it has to be. Tellers and trustees do their part, and a person decides the ties that are theirs.
    Count {
        item: usize,
    },
    AnnounceOutcome {
        item: usize,
    },
    Publish {
        item: usize,
    },
    /// A run-off, or a meeting's repeat of a vote.
    Again {
        item: usize,
        keep: Keep,
    },
    Cancel {
        item: usize,
    },
    /// Moves the meeting to another time and place.
    ChangeNotice,
    AddTopic,
    /// Puts the last item of the agenda first.
    Reorder,
    MoveAmendment {
        item: usize,
    },
    WithdrawAmendment {
        item: usize,
    },
    /// The chair does whatever it takes to settle an amendment that is still pending.
    ClearTheWay,
    Decide {
        matter: Matter,
        declaration: Declaration,
    },
    /// Takes back the last decision that stands on a matter.
    Retract {
        matter: Matter,
    },
    Adjourn,
    CloseMeeting,
    /// Corrects the title of the election or meeting.
    CorrectTitle,
    /// Corrects the text of an item's motion, or else the name of its first candidate.
    Correct {
        item: usize,
        /// Whether a second correction restores the name.
        takes_back: bool,
    },
    /// Makes a draft to replace the election.
    PrepareReplacement {
        stops: bool,
    },
    /// Announces that draft, and opens it.
    AnnounceReplacement,
    /// Gives a member a new postal address, in the member list and on the roll. The list also gets another weight.
    EditMember {
        who: Who,
    },
    /// Starts a practice, lets its simulated voters take part, and ends it.
    Practise,
    Restart,
    BackUp,
    Restore,
    /// The organiser closes and counts whatever is left, and reads the records.
    Finish,
    /// Erases the meeting, or the first round of the election.
    Erase,
    /// Copies the meeting, or sets the same up again with a copy of the roll.
    NextYear,
}

impl Story {
    /// Returns a number below `limit`, or 0. It follows from the members, so it needs no draw, and keeps its share of the way while
    /// the steps are made simpler.
    pub(crate) fn pick(&self, purpose: &str, limit: usize) -> usize {
        let members = format!("{:?}", self.members);
        let digest = voting_core::Digest::of_parts("voting/story-pick", &[purpose.as_bytes(), members.as_bytes()]);
        usize::from(digest.0[0]) * limit / 256
    }

    pub(crate) fn is_meeting(&self) -> bool {
        matches!(self.occasion, Occasion::Meeting { .. })
    }

    pub(crate) fn has_fixed_times(&self) -> bool {
        self.occasion == Occasion::Election { has_fixed_times: true }
    }

    pub(crate) fn is_secret(&self, item: &Item) -> bool {
        self.secrecy != Secrecy::Open && !item.is_by_name
    }

    pub(crate) fn has_trustees(&self) -> bool {
        matches!(self.secrecy, Secrecy::Trustees { .. })
    }

    pub(crate) fn has_partner(&self) -> bool {
        self.secrecy == Secrecy::Partner
    }

    /// Whether the server cannot decrypt alone.
    pub(crate) fn is_guarded(&self) -> bool {
        self.has_trustees() || self.has_partner()
    }

    pub(crate) fn questions(&self) -> impl Iterator<Item = &Question> {
        self.agenda.iter().flat_map(|item| &item.questions)
    }

    /// Whether the story is one year long, and can be played again on the same server.
    pub(crate) fn is_repeatable(&self) -> bool {
        !self.steps.iter().any(|step| matches!(step, Step::NextYear | Step::BackUp | Step::Restart))
    }

    /// The item whose first question gets its last candidate by nomination.
    pub(crate) fn nominated_item(&self) -> Option<usize> {
        let takes_nominees =
            |item: &Item| item.is_prepared() && !item.questions[0].is_motion() && !item.questions[0].method.is_list_method();
        self.agenda.iter().rposition(takes_nominees).filter(|_| self.desk.has_nominations)
    }

    pub(crate) fn name_of(&self, who: Who) -> &'static str {
        self.members.get(who).map_or(GUEST_NAME, |member| MEMBERS[if member.is_namesake { 0 } else { who }])
    }

    pub(crate) fn title_of(&self, matter: Matter) -> &'static str {
        match matter {
            Matter::Item(item) => self.agenda[item].questions[0].title,
            Matter::Topic => "Annual report",
            Matter::Floor => "Thanks to the cooks",
        }
    }

    /// The motion of an amendment. Any other item is its own.
    pub(crate) fn motion_of(&self, item: usize) -> usize {
        self.agenda[..=item].iter().rposition(|rules| !rules.is_amendment).unwrap()
    }
}

impl Member {
    /// Their group in the member list.
    pub(crate) fn section(self) -> &'static str {
        if self.is_youth { "Youth" } else { "Adults" }
    }
}

impl Item {
    /// Whether it is on the agenda when the meeting is announced.
    pub(crate) fn is_prepared(&self) -> bool {
        !self.is_from_the_floor && !self.is_amendment
    }

    /// An amendment needs more than half of the votes cast, and is put like its motion, but without that one's own rules.
    pub(crate) fn amendment(&self, text: &'static str) -> Self {
        let (majority, own) = (Some(RequiredMajority::SIMPLE), OwnRules::default());
        let question = Question { title: AMENDMENT, text, majority, own, ..self.questions[0].clone() };
        Self { questions: vec![question], is_amendment: true, ..self.clone() }
    }
}

impl Declaration {
    pub(crate) const fn carried(by: DecidedBy) -> Self {
        Self { by, is_carried: true, hands: None, sets_aside: true }
    }
}

/// The member number.
pub(crate) fn label_of(who: Who) -> String {
    (101 + who).to_string()
}

pub(crate) fn address_of(who: Who) -> String {
    format!("member{who}@example.org")
}

/// Writes a number of hundredths, or of other parts, as people do: `1.25`, `3`.
pub(crate) fn decimal(units: u64, decimals: u8) -> String {
    let whole = 10_u64.pow(decimals.into());
    let text = format!("{}.{:0width$}", units / whole, units % whole, width = decimals.into());
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// What a candidate's name should have been.
pub(crate) fn full_name(name: &str) -> String {
    format!("{name} Smith")
}

impl Question {
    /// A motion for everybody, which needs more votes for than against.
    pub(crate) fn plain_motion(title: &'static str) -> Self {
        Self {
            title,
            text: "",
            method: CountMethodId::Plurality,
            options: vec![FOR, AGAINST],
            seats: 1,
            majority: None,
            quorum: 0,
            ties_fail: true,
            is_by_head: false,
            audience: Audience::Everyone,
            own: OwnRules::default(),
        }
    }

    pub(crate) fn is_motion(&self) -> bool {
        self.options[0] == FOR
    }

    pub(crate) fn wording(&self) -> &'static str {
        if self.text.is_empty() { self.title } else { self.text }
    }

    pub(crate) fn last_candidate(&self) -> Name {
        self.options.iter().copied().rfind(|name| CANDIDATES.contains(name)).unwrap()
    }

    pub(crate) fn is_ranked(&self) -> bool {
        self.method.form() == BallotForm::Ranking
    }

    pub(crate) fn is_scored(&self) -> bool {
        self.method.form() == BallotForm::Scores
    }

    /// Whether a ballot gives an option one vote or none, as a hand does.
    pub(crate) fn takes_marks(&self) -> bool {
        matches!(self.method, CountMethodId::Plurality | CountMethodId::Approval)
    }

    /// The most options that one answer has.
    pub(crate) fn most_choices(&self) -> usize {
        match self.method {
            CountMethodId::Plurality => self.options.len().min(self.seats.into()),
            method if method.is_list_method() => 1,
            _ => self.options.len(),
        }
    }

    /// What an answer adds to the sum of an option, for each vote that it weighs.
    pub(crate) fn worth(&self, answer: &[Name], option: Name) -> u64 {
        match answer.iter().position(|name| *name == option) {
            None => 0,
            Some(_) if self.says_no(answer, option) => 0,
            Some(place) if self.own.has_total => POINTS.get(place).copied().map_or(0, u64::from),
            Some(place) if self.is_scored() => u64::from(TOP_SCORE).saturating_sub(place as u64),
            Some(place) => u64::from(place == 0 || !self.is_ranked()),
        }
    }

    /// On a ballot with yes and no, every second name of an answer gets a no.
    pub(crate) fn says_no(&self, answer: &[Name], option: Name) -> bool {
        self.own.is_yes_no && answer.iter().skip(1).step_by(2).any(|name| *name == option)
    }
}

impl Step {
    /// Calls `visit` with each member whom the step names.
    pub(crate) fn visit_members(&mut self, mut visit: impl FnMut(&mut Who)) {
        match self {
            Self::Grant { who, holder: other, .. } | Self::Cast { who, caster: other, .. } => {
                [who, other].into_iter().for_each(visit)
            }
            Self::Arrive { who, .. }
            | Self::Leave { who, .. }
            | Self::Revoke { who, .. }
            | Self::Decline { who }
            | Self::AddLate { who }
            | Self::Strike { who }
            | Self::EditMember { who }
            | Self::ChangeDevice { who }
            | Self::HandInPaper { who, .. }
            | Self::Unmark { who, .. } => visit(who),
            _ => {}
        }
    }

    pub(crate) fn item_mut(&mut self) -> Option<&mut usize> {
        match self {
            Self::OpenEarly { item }
            | Self::Open { item }
            | Self::Cast { item, .. }
            | Self::HandInPaper { item, .. }
            | Self::Unmark { item, .. }
            | Self::Withdraw { item, .. }
            | Self::Close { item }
            | Self::Count { item }
            | Self::AnnounceOutcome { item }
            | Self::Publish { item }
            | Self::Again { item, .. }
            | Self::Cancel { item }
            | Self::Correct { item, .. }
            | Self::MoveAmendment { item }
            | Self::WithdrawAmendment { item }
            | Self::Decide { matter: Matter::Item(item), .. }
            | Self::Retract { matter: Matter::Item(item) } => Some(item),
            _ => None,
        }
    }
}

/// A member as a story names them. Namesakes keep their own first names here.
pub(crate) struct Person(pub(crate) Who);

impl fmt::Display for Person {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(MEMBERS.get(self.0).unwrap_or(&GUEST_NAME).split(' ').next().unwrap())
    }
}
