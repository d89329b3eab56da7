//! The rules that an organisation adds to a question. Every candidate has the same labels in every story.

use voting_core::CountMethodId;
use voting_core::count::Comparison;
use voting_core::count::bylaws::{
    BallotKind, Bar, Base, Bylaws, Condition, FurtherMethod, IfTooFew, Labelled, Limit, ListOrder, Lists, Measure, NamedSeats,
    StvLimits, TieStep, Unit,
};

use super::{Audience, CANDIDATES, Item, Name, Question, REOPEN, Story};

/// The name of the group that conditions are about.
pub(crate) const YOUTH: &str = "Youth";
/// The option that every candidate of a ranking may have to beat.
pub(crate) const DEFAULT: Name = "Further discussion";
pub(crate) const FIRST_SEAT: Name = "long term";
pub(crate) const OTHER_SEATS: Name = "short term";
/// What a voter gives their first and their second choice, if a ballot has a total.
pub(super) const POINTS: [u16; 2] = [3, 1];
/// The region that a minimum is for.
pub(crate) const SOUTH: &str = "South";
/// The employer, the region and the year of birth of each of the [`CANDIDATES`]. The two eldest are as old as each other.
const PROFILES: [[&str; 3]; 4] =
    [["Acme", "North", "1960"], ["Acme", SOUTH, "1970"], ["Zenith", "North", "1960"], ["Zenith", SOUTH, "1980"]];
/// If the [`CANDIDATES`] are lists, these stand on them. The second of each is from the south.
const PEOPLE: [[Name; 2]; 4] = [["Una", "Uri"], ["Val", "Vic"], ["Wes", "Wyn"], ["Yan", "Yul"]];
/// With a seat to spare, more options would make too many winners for each to have a quarter of the votes.
const MOST_OPTIONS_WITH_SPARE_SEAT: usize = 3;

/// A question's own rules. By default, it has none.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct OwnRules {
    /// Whether no two winners may have the same employer.
    pub(crate) has_maximum: bool,
    /// Present if one winner must be from the south.
    pub(crate) minimum: Option<IfTooFew>,
    pub(crate) has_one_office: bool,
    pub(crate) has_named_seats: bool,
    pub(crate) substitutes: u16,
    /// Whether there are more seats than options.
    pub(crate) has_spare_seat: bool,
    pub(crate) quorum: Option<OwnQuorum>,
    /// Whether a motion also needs more than half of the youth's votes, and anybody else a quarter of them.
    pub(crate) needs_youth: bool,
    /// Whether the same share is needed by heads, or by weight if the question counts heads.
    pub(crate) needs_both_units: bool,
    pub(crate) ties: Option<TieChain>,
    /// Whether voters say yes and no in turn. A winner then needs more yes than no.
    pub(crate) is_yes_no: bool,
    pub(crate) has_total: bool,
    /// Whether people stand on its lists.
    pub(crate) has_people: bool,
    /// Present if the candidates stand on their employers' lists, and get the seats of those in the order of their votes.
    pub(crate) open_lists: Option<OpenLists>,
    /// Whether a winner must beat the [`DEFAULT`] option.
    pub(crate) has_default: bool,
    /// Whether a count by transfers starts again when a limit passes a winner over.
    pub(crate) recounts: bool,
    /// ERS97, largest remainders, or the divisors for open lists.
    pub(crate) method: Option<FurtherMethod>,
    /// In a run-off, those who have won a seat already.
    pub(crate) sitting: Vec<Name>,
}

/// Who must make up two thirds of those on the roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OwnQuorum {
    Turnout,
    /// The same, among the youth alone.
    YouthTurnout,
    Attendance,
    /// The voters' weight, although the question counts heads. It is asked for as a plain quorum, so it is a whole percentage.
    Weight,
}

impl OwnQuorum {
    pub(crate) const PERCENT_OF_WEIGHT: u8 = 67;
}

/// How voters choose among the people on lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpenLists {
    /// Their marks or points for people also count for those people's lists.
    People,
    /// They take the list of their first choice, and strike out those whom they do not name.
    StrikeOuts,
}

/// How a tie is broken. The person picks the last on the ballot, or carries the motion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TieChain {
    Person,
    EldestThenPerson,
}

impl OwnRules {
    /// Returns the name of the seat for the winner in this place, if the seats have names.
    pub(crate) fn seat_name(&self, place: usize) -> Name {
        if place == 0 && self.sitting.is_empty() { FIRST_SEAT } else { OTHER_SEATS }
    }

    pub(crate) fn are_none(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn has_limits(&self) -> bool {
        self.has_maximum || self.minimum.is_some()
    }

    pub(crate) fn mention_youth(&self) -> bool {
        self.needs_youth || self.quorum == Some(OwnQuorum::YouthTurnout)
    }

    /// Whether some votes are added up a second time.
    pub(crate) fn have_further_sums(&self) -> bool {
        self.needs_youth || self.needs_both_units
    }

    pub(crate) fn use_labels(&self) -> bool {
        self.has_limits() || self.ties == Some(TieChain::EldestThenPerson)
    }

    /// Whether the maximum keeps somebody from sitting with these winners.
    pub(crate) fn keep_apart(&self, name: Name, winners: &[Name]) -> bool {
        self.has_maximum
            && employer_of(name).is_some()
            && winners.iter().any(|&other| other != name && employer_of(other) == employer_of(name))
    }
}

fn profile_of(name: Name) -> Option<[&'static str; 3]> {
    CANDIDATES.iter().position(|other| *other == name).map(|place| PROFILES[place])
}

pub(crate) fn employer_of(name: Name) -> Option<Name> {
    profile_of(name).map(|[employer, ..]| employer)
}

pub(crate) fn is_from_the_south(name: Name) -> bool {
    profile_of(name).is_some_and(|[_, region, _]| region == SOUTH) || PEOPLE.iter().any(|[_, second]| *second == name)
}

pub(crate) fn birth_of(name: Name) -> Option<&'static str> {
    profile_of(name).map(|[.., born]| born)
}

impl Question {
    /// Whether its seats go to lists.
    pub(crate) fn apportions(&self) -> bool {
        self.method.is_list_method() || self.own.open_lists.is_some()
    }

    /// Returns those between whom its seats are shared out: its open lists, or else its options.
    pub(crate) fn rivals(&self) -> Vec<Name> {
        if self.own.open_lists.is_none() {
            return self.options.clone();
        }
        let mut lists: Vec<Name> = self.options.iter().filter_map(|name| employer_of(name)).collect();
        lists.dedup();
        lists
    }

    /// Returns the people on a list, in order.
    pub(crate) fn people_on(&self, list: Name) -> Vec<Name> {
        if self.own.open_lists.is_some() {
            return self.options.iter().copied().filter(|name| employer_of(name) == Some(list)).collect();
        }
        let lists = CANDIDATES.into_iter().zip(PEOPLE).filter(|(name, _)| *name == list && self.own.has_people);
        lists.flat_map(|(_, people)| people).collect()
    }

    /// Returns the people who stand. A list is none, although it has a candidate's name.
    pub(crate) fn people(&self) -> Vec<Name> {
        if self.apportions() {
            return self.rivals().into_iter().flat_map(|list| self.people_on(list)).collect();
        }
        self.options.iter().copied().filter(|name| CANDIDATES.contains(name)).collect()
    }

    /// Whether these are enough for a condition on the youth or on the other unit: over half for a motion, and otherwise a quarter.
    pub(crate) fn is_its_share(&self, votes: u64, possible: u64) -> bool {
        if self.is_motion() { 2 * votes > possible } else { votes > 0 && 4 * votes >= possible }
    }

    /// Writes its own rules down, as its organiser would.
    pub(crate) fn bylaws(&self) -> Bylaws {
        let (own, mut bylaws) = (&self.own, Bylaws::default());
        bylaws.ballot = match own.open_lists {
            Some(OpenLists::People) => BallotKind::People,
            Some(OpenLists::StrikeOuts) => BallotKind::StrikeOuts,
            None if own.is_yes_no => BallotKind::YesNo,
            None => BallotKind::Usual,
        };
        bylaws.default_option = own.has_default.then(|| DEFAULT.to_owned());
        bylaws.total_points = own.has_total.then_some(POINTS[0] + POINTS[1]);
        (bylaws.conditions, bylaws.method, bylaws.lists) = (self.conditions(), own.method, own.has_people.then(Lists::default));
        if own.open_lists.is_some() {
            bylaws.lists.insert(Lists::default()).order = ListOrder::Votes;
        }
        bylaws.limits.extend(own.has_maximum.then(|| Limit::at_most("employer", 1)));
        if let Some(if_too_few) = own.minimum {
            let mut limit = Limit::at_least("region", 1).only_for(SOUTH);
            limit.if_too_few = if_too_few;
            bylaws.limits.push(limit);
        }
        let stv_limits = if own.recounts { StvLimits::Recount } else { StvLimits::MoveUp };
        bylaws.stv_limits = (own.has_limits() && self.method.transfers_votes()).then_some(stv_limits);
        (bylaws.one_office, bylaws.substitutes) = (own.has_one_office, own.substitutes);
        let first = u16::from(own.sitting.is_empty());
        for (name, seats) in [(FIRST_SEAT, first), (OTHER_SEATS, self.seats - first)] {
            bylaws.named_seats.extend((own.has_named_seats && seats > 0).then(|| NamedSeats::new(name, seats)));
        }
        bylaws.ties.extend((own.ties == Some(TieChain::EldestThenPerson)).then(|| TieStep::Lowest("born".to_owned())));
        bylaws.ties.extend(own.ties.map(|_| TieStep::Person));
        bylaws.candidates = self.options.iter().copied().flat_map(|option| self.labels(option)).collect();
        bylaws
    }

    /// The same for a count that leaves out those who miss a condition or hold another office.
    pub(crate) fn bylaws_of_count(&self) -> Bylaws {
        let mut bylaws = self.bylaws();
        bylaws.conditions.clear();
        bylaws.default_option = None;
        bylaws.one_office = false;
        bylaws.allows_vacancies = self.own.has_spare_seat;
        for limit in &mut bylaws.limits {
            for [employer, region, _] in self.own.sitting.iter().filter_map(|name| profile_of(name)) {
                let value = if limit.label == "employer" { employer } else { region };
                if limit.value.as_deref().is_none_or(|only| only == value) {
                    *limit.held.entry(value.to_owned()).or_default() += 1;
                }
            }
        }
        bylaws
    }

    /// Whether an option needs some share of the votes.
    pub(crate) fn has_threshold(&self) -> bool {
        self.majority.is_some() || self.own.is_yes_no || self.own.have_further_sums()
    }

    /// Whether its election may have to name the edition of the count.
    pub(crate) fn depends_on_edition(&self) -> bool {
        let has_usual_winner = !self.ties_fail && self.seats == 1;
        !self.own.are_none()
            || match self.method {
                CountMethodId::InstantRunoff | CountMethodId::Schulze | CountMethodId::RankedPairs => !has_usual_winner,
                _ => self.is_ranked() || (self.seats > 1 && self.options.contains(&REOPEN)),
            }
    }

    fn conditions(&self) -> Vec<Condition> {
        let (own, mut conditions) = (&self.own, Vec::new());
        if let Some(quorum) = own.quorum.filter(|quorum| *quorum != OwnQuorum::Weight) {
            let measure = if quorum == OwnQuorum::Attendance { Measure::Attendance } else { Measure::Turnout };
            let mut condition = Condition::new(measure, Bar::share(Comparison::AtLeast, 2, 3));
            condition.among = (quorum == OwnQuorum::YouthTurnout).then(|| YOUTH.to_owned());
            conditions.push(condition);
        }
        let most = Bar::share(Comparison::MoreThan, 1, 2);
        let share = if self.is_motion() { most } else { Bar::share(Comparison::AtLeast, 1, 4) };
        let [mut of_youth, mut in_other_unit, mut more_yes] = [share, share, most].map(|bar| Condition::new(Measure::Votes, bar));
        of_youth.among = Some(YOUTH.to_owned());
        in_other_unit.by = Some(if self.is_by_head { Unit::Weight } else { Unit::Heads });
        more_yes.of = Some(Base::ForAndAgainst);
        conditions.extend(own.needs_youth.then_some(of_youth));
        conditions.extend(own.needs_both_units.then_some(in_other_unit));
        conditions.extend(own.is_yes_no.then_some(more_yes));
        conditions.extend(own.has_default.then(|| Condition::new(Measure::AboveDefault, most)));
        conditions
    }

    /// Returns the labels of a candidate, or those of the people on a list.
    fn labels(&self, option: Name) -> Vec<Labelled> {
        let own = &self.own;
        let region = |person: Name| if is_from_the_south(person) { SOUTH } else { "North" };
        let listed = |person: Name, list: Name| Labelled::new(person).with("list", list).with("region", region(person));
        if own.has_people {
            return self.people_on(option).into_iter().map(|person| listed(person, option)).collect();
        }
        if own.open_lists.is_some() {
            return employer_of(option).map(|list| listed(option, list)).into_iter().collect();
        }
        let Some([employer, region, born]) = profile_of(option).filter(|_| own.use_labels()) else { return Vec::new() };
        vec![Labelled::new(option).with("employer", employer).with("region", region).with("born", born)]
    }
}

/// Drops the rules that the guides exclude for a question, and those with which a later round or year could not be announced.
pub(crate) fn make_sensible(story: &mut Story) {
    story.desk.allows_striking &= !story.is_meeting() && story.proxies.is_none();
    let setting = story.clone();
    for (item, rules) in setting.agenda.iter().enumerate() {
        for (place, question) in story.agenda[item].questions.iter_mut().enumerate() {
            let nominee = (place == 0 && setting.nominated_item() == Some(item)).then(|| question.last_candidate());
            fit_conditions(question, &setting, rules);
            fit_open_lists(question);
            fit_ballot(question);
            fit_ties(question, nominee);
            fit_seats(question, item + place > 0, nominee);
            let own = &mut question.own;
            own.sitting.clear();
            own.recounts &= own.has_limits() && question.method.transfers_votes();
            // Ranked pairs needs its lot once it has any rules.
            let needs_lot = own.ties.is_some() || (question.method == CountMethodId::RankedPairs && !own.are_none());
            question.ties_fail &= question.is_motion() || !needs_lot;
        }
    }
}

fn fit_conditions(question: &mut Question, story: &Story, item: &Item) {
    let fewest = if story.is_guarded() { 3 } else { 1 };
    let listed = |is_youth: bool| story.members.iter().filter(|member| member.is_youth == is_youth && !member.is_forgotten).count();
    // A meeting's groups are fixed when it is announced.
    let may_name_youth = question.audience == Audience::Everyone && !item.is_from_the_floor && listed(true) >= fewest;
    let hides_the_others = !story.is_guarded() || listed(false) >= fewest || story.members.iter().all(|member| member.is_youth);
    let has_one_sum = item.paper.is_some() || (question.is_ranked() && story.is_secret(item));
    let own = &mut question.own;
    own.needs_youth &= !has_one_sum && may_name_youth && hides_the_others;
    own.needs_both_units &= !has_one_sum;
    own.quorum = own.quorum.map(|quorum| match quorum {
        OwnQuorum::YouthTurnout if !may_name_youth => OwnQuorum::Turnout,
        OwnQuorum::Attendance if !story.is_meeting() => OwnQuorum::Turnout,
        OwnQuorum::Weight if !question.is_by_head => OwnQuorum::Turnout,
        possible => possible,
    });
    if own.quorum == Some(OwnQuorum::Weight) {
        question.quorum = 0;
    }
}

fn fit_open_lists(question: &mut Question) {
    let is_possible = |ballot: &OpenLists| match ballot {
        OpenLists::People => question.takes_marks() || question.is_scored(),
        OpenLists::StrikeOuts => question.method == CountMethodId::Approval,
    };
    if question.is_motion() || !question.own.open_lists.as_ref().is_some_and(is_possible) {
        question.own.open_lists = None;
    }
    if question.own.open_lists.is_some() {
        question.options.retain(|option| *option != REOPEN);
        question.majority = None;
        question.ties_fail = false;
    }
}

fn fit_ballot(question: &mut Question) {
    question.own.has_default &= question.is_ranked();
    question.options.retain(|option| *option != DEFAULT);
    if question.own.has_default {
        // A nominee joins at the end, so this stays out of their way.
        question.options.insert(1, DEFAULT);
    }
    let (method, own) = (question.method, &mut question.own);
    own.is_yes_no &= method == CountMethodId::Approval && own.open_lists.is_none();
    own.has_total &= method == CountMethodId::Score;
    own.has_people &= method.is_list_method();
    let has_divisors = |further: &FurtherMethod| matches!(further, FurtherMethod::Dhondt | FurtherMethod::SainteLague);
    own.method = match own.open_lists {
        Some(_) => own.method.filter(|further| further.carrier().is_list_method()).or(Some(FurtherMethod::Dhondt)),
        None => own.method.filter(|further| further.carrier() == method && !has_divisors(further)),
    };
}

fn fit_ties(question: &mut Question, nominee: Option<Name>) {
    let has_ages = !question.is_motion() && !question.apportions() && nominee != Some(question.options[0]);
    // A tied motion has no majority.
    let is_possible = question.method != CountMethodId::RankedPairs && !(question.is_motion() && question.majority.is_some());
    question.own.ties = question.own.ties.filter(|_| is_possible).map(|chain| if has_ages { chain } else { TieChain::Person });
}

fn fit_seats(question: &mut Question, follows_another: bool, nominee: Option<Name>) {
    let (method, options) = (question.method, question.options.len());
    let has_lists = question.apportions();
    let elects_people = !question.is_motion() && (question.own.has_people || !method.is_list_method());
    let has_labels = elects_people && nominee != Some(question.options[0]);
    let own = &mut question.own;
    own.has_spare_seat &= elects_people && !method.fills_one_seat() && options <= MOST_OPTIONS_WITH_SPARE_SEAT;
    question.seats = if own.has_spare_seat { options as u16 + 1 } else { question.seats.min(2) };
    own.has_maximum &= has_labels && !has_lists;
    own.minimum = own.minimum.filter(|_| has_labels);
    own.has_one_office &= elects_people && follows_another;
    own.has_named_seats &= question.seats > 1 && !has_lists;
    own.substitutes *= u16::from(elects_people);
}
