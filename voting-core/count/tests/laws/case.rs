//! One small election, and its count.

use std::collections::BTreeMap;
use std::fmt;

use voting_count::bylaws::{BallotKind, Bylaws, FurtherMethod, Labelled, ListOrder, Lists, StvLimits, TieDecision, TieStep};
use voting_count::internal::{Counted, Crowd, Figures, OfficeHolder, Question};
use voting_count::ranking::Ranking;
use voting_count::{BallotForm, Contest, CountMethodId, Digest, Edition, Lot, Method, Profile};

use super::ballots::Ballot;
use super::rules::Rule;
use super::{Bound, Size};

/// Each with their sex, firm, region and year of birth.
const PEOPLE: [[&str; 5]; 6] = [
    ["Ada", "m", "Acme", "north", "1960"],
    ["Bob", "f", "Acme", "south", "1960"],
    ["Cyd", "m", "Bolt", "north", "1970"],
    ["Dan", "f", "Bolt", "west", "1950"],
    ["Eve", "m", "Acme", "west", "1970"],
    ["Fay", "m", "Cork", "south", "1980"],
];
const ROLL: u64 = 12;

/// A method with its ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Motion,
    Plurality,
    Approval,
    Score,
    YesNo,
    YesNoByShare,
    InstantRunoff,
    Scottish,
    Wigm,
    Meek,
    Ers97,
    Schulze,
    Debian,
    RankedPairs,
    Borda,
    Dhondt,
    SainteLague,
    LargestRemainder,
    ClosedLists,
    OpenLists,
}

pub(super) const KINDS: [Kind; 20] = {
    use Kind::*;
    [
        Motion,
        Plurality,
        Approval,
        Score,
        YesNo,
        YesNoByShare,
        InstantRunoff,
        Scottish,
        Wigm,
        Meek,
        Ers97,
        Schulze,
        Debian,
        RankedPairs,
        Borda,
        Dhondt,
        SainteLague,
        LargestRemainder,
        ClosedLists,
        OpenLists,
    ]
};

impl Kind {
    const fn method(self) -> CountMethodId {
        match self {
            Self::Motion | Self::Plurality => CountMethodId::Plurality,
            Self::Approval | Self::YesNo | Self::YesNoByShare | Self::OpenLists => CountMethodId::Approval,
            Self::Score => CountMethodId::Score,
            Self::InstantRunoff => CountMethodId::InstantRunoff,
            Self::Scottish => CountMethodId::ScottishStv,
            Self::Wigm | Self::Ers97 => CountMethodId::WigmStv,
            Self::Meek => CountMethodId::MeekStv,
            Self::Schulze | Self::Debian => CountMethodId::Schulze,
            Self::RankedPairs => CountMethodId::RankedPairs,
            Self::Borda => CountMethodId::Borda,
            Self::Dhondt | Self::LargestRemainder | Self::ClosedLists => CountMethodId::Dhondt,
            Self::SainteLague => CountMethodId::SainteLague,
        }
    }

    fn bylaws(self) -> Bylaws {
        let mut bylaws = Bylaws::default();
        match self {
            Self::YesNo => bylaws.ballot = BallotKind::YesNo,
            Self::YesNoByShare => bylaws.ballot = BallotKind::YesNoByShare,
            Self::Ers97 => bylaws.method = Some(FurtherMethod::Ers97),
            Self::Debian => bylaws.method = Some(FurtherMethod::Debian),
            Self::LargestRemainder => bylaws.method = Some(FurtherMethod::LargestRemainder),
            Self::ClosedLists => bylaws.lists = Some(Lists::default()),
            Self::OpenLists => {
                bylaws.ballot = BallotKind::People;
                bylaws.method = Some(FurtherMethod::Dhondt);
                bylaws.lists.insert(Lists::default()).order = ListOrder::Votes;
            }
            _ => {}
        }
        bylaws
    }

    pub(super) fn is_ranked(self) -> bool {
        self.method().form() == BallotForm::Ranking
    }

    pub(super) const fn transfers(self) -> bool {
        self.method().transfers_votes()
    }

    pub(super) fn has_lists(self) -> bool {
        self.method().is_list_method() || self == Self::OpenLists
    }

    pub(super) const fn has_one_mark(self) -> bool {
        self.method().is_single_choice()
    }

    pub(super) const fn is_yes_no(self) -> bool {
        matches!(self, Self::YesNo | Self::YesNoByShare)
    }

    pub(super) fn takes_majority(self) -> bool {
        !self.is_ranked() && !self.has_lists()
    }

    pub(super) fn highest_figure(self) -> usize {
        if self == Self::Score || self.is_yes_no() { 2 } else { 1 }
    }

    pub(super) fn sizes(self, bound: &Bound) -> &'static [Size] {
        match self {
            Self::Motion => &[(2, 5)],
            _ if self.has_one_mark() => bound.single,
            Self::Approval | Self::OpenLists => bound.several,
            _ => bound.others,
        }
    }
}

/// The seats of options and of people on closed lists, by name.
pub(super) type Seats = BTreeMap<String, u16>;

#[derive(Clone)]
pub(super) struct Case {
    pub(super) edition: Edition,
    pub(super) kind: Kind,
    pub(super) rules: Vec<Rule>,
    pub(super) contest: Contest,
    pub(super) bylaws: Bylaws,
    pub(super) holders: Vec<OfficeHolder>,
    pub(super) ballots: Vec<Ballot>,
    pub(super) decisions: Vec<TieDecision>,
    pub(super) seed: u8,
}

impl Case {
    /// Returns the elections with these rules that a ledger accepts, without ballots. Limits under STV can be met in two ways.
    pub(super) fn all(edition: Edition, kind: Kind, options: usize, seats: u16, rules: &[Rule]) -> Vec<Self> {
        let Some(case) = Self::new(edition, kind, options, seats, rules) else { return Vec::new() };
        let ways = [None, Some(StvLimits::MoveUp), Some(StvLimits::Recount)];
        ways.into_iter().filter_map(|way| case.clone().completed(way)).collect()
    }

    fn new(edition: Edition, kind: Kind, options: usize, seats: u16, rules: &[Rule]) -> Option<Self> {
        let method = kind.method();
        let names = (0..options).map(|at| if method.is_list_method() { format!("List {at}") } else { PEOPLE[at][0].to_owned() });
        let mut contest = Contest { seats, ..Contest::new("Board", method, names) };
        contest.max_score = contest.max_score.min(2);
        if kind == Kind::Motion {
            contest = Contest::motion("Motion", ["For", "Against"]);
            contest.thresholds = contest.thresholds.as_motion();
        }
        let most = if kind == Kind::Motion || method.fills_one_seat() { 1 } else { options };
        if options != contest.options.len() || (usize::from(seats) > most && !method.is_list_method()) {
            return None;
        }
        let mut case = Self {
            edition,
            kind,
            rules: rules.to_vec(),
            contest,
            bylaws: kind.bylaws(),
            holders: Vec::new(),
            ballots: Vec::new(),
            decisions: Vec::new(),
            seed: 0,
        };
        for rule in rules {
            rule.apply(&mut case)?;
        }
        Some(case)
    }

    /// Gives the people their labels, if the rules use any. Returns `None` if a ledger would refuse the rules.
    pub(super) fn completed(mut self, way: Option<StvLimits>) -> Option<Self> {
        self.bylaws.stv_limits = way;
        let goes_by_age = self.bylaws.ties.iter().any(|step| matches!(step, TieStep::Lowest(_)));
        if self.bylaws.lists.is_some() || !self.bylaws.limits.is_empty() || goes_by_age {
            let lists = if self.kind == Kind::ClosedLists { self.contest.options.len() } else { 2 };
            self.bylaws.candidates.clear();
            for (at, [name, sex, firm, region, born]) in PEOPLE.into_iter().enumerate() {
                if self.kind == Kind::ClosedLists || self.contest.options.iter().any(|option| option.name == name) {
                    let person = Labelled::new(name).with("sex", sex).with("firm", firm).with("region", region).with("born", born);
                    self.bylaws.candidates.push(person.with("list", format!("List {}", at / 2 % lists)).with("member", "yes"));
                }
            }
        }
        (self.bylaws.is_empty() || self.bylaws.check_applicable(&self.contest).is_ok()).then_some(self)
    }

    pub(super) fn name(&self, option: usize) -> &str {
        &self.contest.options[option].name
    }

    pub(super) fn ask<T>(&self, ask: impl FnOnce(&Question<'_>) -> T) -> T {
        ask(&Question {
            edition: self.edition,
            contest: &self.contest,
            settings: &self.contest.settings(),
            bylaws: &self.bylaws,
            is_by_head: true,
            draws_list_ties: false,
            figures: &self.figures(),
            views: &[],
            office_holders: &self.holders,
            decisions: &self.decisions,
            lot: Lot { seed: Digest([self.seed; 32]), contest: 0 },
        })
    }

    pub(super) fn count(&self) -> Counted {
        self.ask(|question| question.count())
    }

    pub(super) fn seats(&self) -> Seats {
        self.seats_in(&self.count())
    }

    pub(super) fn seats_in(&self, counted: &Counted) -> Seats {
        let options = counted.outcome.seats.iter().enumerate().filter(|(_, seats)| **seats > 0);
        let people = counted.findings.iter().flat_map(|findings| &findings.seated).map(|seated| (seated.who.name.clone(), 1));
        people.chain(options.map(|(option, seats)| (self.name(option).to_owned(), *seats))).collect()
    }

    /// The figures as a ledger has them.
    fn figures(&self) -> Figures {
        let options = self.contest.options.len();
        let stands = |option: &usize| !self.contest.withdrawn.contains(&(*option as u16));
        let voting = |names: &dyn Fn(&usize) -> bool| {
            self.ballots.iter().filter(|ballot| (0..options).any(|option| ballot[option] > 0 && names(&option))).count() as u64
        };
        let as_cast = voting(&|_| true);
        let valid = if self.kind.is_ranked() || self.kind.has_one_mark() { voting(&stands) } else { as_cast };
        let crowd = Crowd { voted: self.ballots.len() as u64, present: Some(ROLL), entitled: Some(ROLL), ahead: 0 };
        let mut figures = Figures { heads: crowd, weight: crowd, valid, emptied: as_cast - valid, ..Figures::default() };
        if let Method::Ranked(method) = self.contest.method.implementation() {
            let rankings: Vec<Ranking> = self.ballots.iter().map(ranking).collect();
            let weighted = rankings.iter().map(|ranking| (ranking, 1));
            let profile = Profile::read(&self.contest.settings(), method, options as u16, &self.contest.withdrawn, weighted);
            return figures.with_profile(profile.unwrap());
        }
        figures.sums = vec![0; if self.kind.is_yes_no() { 2 * options } else { options }];
        for ballot in &self.ballots {
            for option in (0..options).filter(stands) {
                match (self.kind.is_yes_no(), ballot[option]) {
                    (true, 1) => figures.sums[options + option] += 1,
                    (true, 2) => figures.sums[option] += 1,
                    (_, figure) => figures.sums[option] += u64::from(figure),
                }
            }
        }
        figures
    }

    /// The same election with its options, its ballots and its labels in the opposite order. A closed list keeps its order.
    pub(super) fn reversed(&self) -> Self {
        let mut case = self.clone();
        let last = case.contest.options.len() as u16 - 1;
        case.contest.options.reverse();
        case.contest.withdrawn = self.contest.withdrawn.iter().map(|option| last - option).collect();
        if let Some(reopen) = self.contest.thresholds.reopen() {
            case.contest.thresholds = case.contest.thresholds.with_reopen(last - reopen);
        }
        if self.kind != Kind::ClosedLists {
            case.bylaws.candidates.reverse();
        }
        case.ballots.reverse();
        for ballot in &mut case.ballots {
            ballot.reverse();
        }
        case
    }
}

fn ranking(ballot: &Ballot) -> Ranking {
    let tier = |rank: u8| (0..).zip(ballot).filter(move |(_, given)| **given == rank).map(|(option, _)| option);
    Ranking::from_tiers((1..=ballot.len() as u8).map(tier))
}

impl fmt::Display for Case {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, rules, ballots, .. } = self;
        let names: Vec<&str> = self.contest.options.iter().map(|option| option.name.as_str()).collect();
        let way = self.bylaws.stv_limits;
        write!(
            f,
            "{kind:?} for {} seats, {rules:?} {way:?}, {names:?}, {ballots:?}, which gives {:?}",
            self.contest.seats,
            self.seats()
        )
    }
}

#[test]
fn the_laws_are_tried_on_every_method() {
    for method in CountMethodId::ALL {
        assert!(KINDS.iter().any(|kind| kind.method() == method), "add {method} to KINDS");
    }
    for method in FurtherMethod::ALL {
        let is_tried = |kind: &Kind| kind.bylaws().method_name(kind.method()) == method.as_str();
        assert!(KINDS.iter().any(is_tried), "add {method:?} to KINDS");
    }
}
