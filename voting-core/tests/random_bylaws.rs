//! Random open elections under bylaws, held on a ledger. They are small, so that ties are common, and some of their rules are unfit.

use serde_json::{Value, json};
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::count::Edition;
use voting_core::count::bylaws::{BallotKind, Bylaws};
use voting_core::election::{
    BallotForm, Charter, Contest, CountMethodId, ElectionDefinition, Entitlement, Headcount, Phase, Question,
};
use voting_core::entry::{Act, Determination, StruckVoter};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{Numbers, TestChain, definition};

use crate::common::elections::do_duties;
use crate::common::pinned::hex;
use crate::peer_statutes::flipped;

const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];
const LISTS: [&str; 3] = ["L", "M", "N"];
const GROUPS: [&str; 2] = ["G", "H"];
/// Names that give options every role.
const CASTS: [[&str; 6]; 8] = [
    NAMES,
    NAMES,
    NAMES,
    ["A", "B", "None of the above", "D", "E", "F"],
    ["A", "None of these", "C", "D", "E", "F"],
    ["A", "B", "No", "Neither of them", "E", "F"],
    ["A", "B", "Abstain", "D", "None of the above", "F"],
    ["Yes", "No", "C", "None of these", "E", "F"],
];

/// Defines an election whose roll is these voters.
pub(crate) fn draft(charter: &Charter, voters: &[Entitlement]) -> Option<SealedChain> {
    let mut election = SealedChain { chain: TestChain::new(1), id: charter.definition.id, dealers: Vec::new() };
    let size = |audience: usize| {
        let members = voters.iter().filter(|voter| voter.is_in(audience));
        Headcount { voters: members.clone().count() as u64, weight: members.map(|voter| voter.weight).sum() }
    };
    let sizes: Vec<_> = (0..charter.terms.audiences().len()).map(size).collect();
    let roll = Act::WeighRoll { size: voters.len() as u64, weight: voters.iter().map(|voter| voter.weight).sum() };
    let acts = [charter.clone().into_act(), roll].into_iter().chain((!sizes.is_empty()).then_some(Act::CountAudiences { sizes }));
    acts.into_iter().try_for_each(|act| election.act(act)).ok().map(|()| election)
}

/// Certifies these voters, who are numbered from 0, and opens the election.
pub(crate) fn open(election: &mut SealedChain, voters: &[Entitlement]) -> Option<()> {
    election.advance(Phase::Ready).ok()?;
    do_duties(election);
    let certified = (0..).zip(voters).map(|(number, voter)| (pseudonym(number), voter.to_certified(), number));
    election.chain.append(&[election.chain.certification(election.id, certified)]).unwrap();
    [Phase::Scheduled, Phase::Open].into_iter().for_each(|to| election.advance(to).unwrap());
    Some(())
}

pub(crate) fn strike(voters: impl IntoIterator<Item = (u64, Entitlement)>) -> Act {
    let voters = voters.into_iter().map(|(number, voter)| StruckVoter::new(pseudonym(number), voter.to_certified())).collect();
    Determination::Strike { voters, reason: "No longer a member".to_owned() }.into_act()
}

pub(crate) fn second_edition() -> Act {
    Determination::Edition(2).into_act()
}

pub(crate) fn leave_list(contest: u16, person: u16) -> Act {
    Determination::Withdrawal { contest, person, reason: "Moved away".to_owned() }.into_act()
}

struct Dice {
    numbers: Numbers,
    names: [&'static str; 6],
    /// Whether there are also answers among the options, contests without bylaws, and more ties that fail.
    is_varied: bool,
}

impl Dice {
    fn new(number: u64) -> Self {
        Self { numbers: Numbers::new(number), names: NAMES, is_varied: false }
    }

    fn below(&mut self, bound: usize) -> usize {
        self.numbers.below(bound as u64) as usize
    }

    fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == 0
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    /// Sets a key of a document in one of so many cases.
    fn maybe<T: Clone + Into<Value>>(&mut self, document: &mut Value, key: &str, cases: usize, values: &[T]) {
        if self.one_in(cases) {
            document[key] = self.pick(values).into();
        }
    }

    fn contest(&mut self, title: &str) -> (Contest, Question) {
        let mut question = Question { is_by_head: self.one_in(4), ..Question::default() };
        question.audience = self.one_in(10).then_some(0);
        if self.one_in(14) {
            question.majority = self.one_in(2).then(|| self.pick(&["3/4", "1/3"]).parse().unwrap());
            return (Contest::motion(title, [self.names[0], self.names[1]]), Question { is_motion: true, ..question });
        }
        let more = [CountMethodId::Approval, CountMethodId::Approval, CountMethodId::WigmStv, CountMethodId::Score];
        let (method, options) = (self.pick(&[&CountMethodId::ALL[..], &more].concat()), 2 + self.below(5));
        let mut contest = Contest::new(title, method, self.names[..options].iter().copied());
        let most = if method.is_list_method() || self.one_in(6) { options + 2 } else { options - 1 };
        contest.seats = if method.fills_one_seat() { 1 } else { 1 + self.below(most) as u16 };
        contest.withdrawn.extend(self.one_in(8).then(|| self.below(options) as u16));
        if method == CountMethodId::Approval && self.one_in(3) {
            contest.max = 1 + self.below(options) as u16;
        }
        let mut flags =
            if method.is_list_method() { self.pick(&[0, 0, 0, 0x80]) } else { self.pick(&[0, 0, 0, 0, 0, 0, 0x10, 0x80]) };
        if self.is_varied && !method.is_list_method() && self.one_in(5) {
            flags = 0x10;
        }
        flags |= if method.compares_pairs() && self.one_in(3) { 0x04 } else { 0 };
        flags |= if method.transfers_votes() && method != CountMethodId::MeekStv && self.one_in(4) { 0x08 } else { 0 };
        let demands = method.takes_thresholds() && self.one_in(6);
        let (majority, percent) = if demands { (self.pick(&[0, 1, 2, 3, 0x20, 0x21]), self.pick(&[0, 50, 80])) } else { (0, 0) };
        contest.thresholds = borsh::from_slice::<_>(&[flags | majority, percent]).unwrap();
        question.reopen = (!method.is_list_method() && self.one_in(6)).then(|| self.below(options) as u16);
        (contest, question)
    }

    fn bylaws(&mut self, contest: &Contest, question: &Question) -> Bylaws {
        if self.is_varied && self.one_in(5) {
            return Bylaws::default();
        }
        let (mut rules, method) = (json!({}), contest.method);
        let for_lists = ["dhondt", "sainte-lague", "largest-remainder"];
        let may_have_lists = !contest.thresholds.demands() && question.reopen.is_none() && !question.is_motion;
        match method {
            CountMethodId::Approval if may_have_lists => {
                rules["ballot"] = self.pick(&["usual", "yes-no", "yes-no-by-share", "people", "strike-outs", "strike-outs"]).into();
            }
            CountMethodId::Approval => rules["ballot"] = self.pick(&["usual", "yes-no", "yes-no-by-share"]).into(),
            CountMethodId::Plurality | CountMethodId::Score if may_have_lists => self.maybe(&mut rules, "ballot", 3, &["people"]),
            CountMethodId::WigmStv => self.maybe(&mut rules, "method", 2, &["ers97"]),
            CountMethodId::Schulze => self.maybe(&mut rules, "method", 2, &["debian"]),
            CountMethodId::Dhondt => self.maybe(&mut rules, "method", 2, &["largest-remainder"]),
            _ => {}
        }
        if method == CountMethodId::Score {
            self.maybe(&mut rules, "total_points", 2, &[3, 5, 8]);
        }
        let is_of_people = rules["ballot"] == "people" || rules["ballot"] == "strike-outs";
        if is_of_people {
            rules["method"] = self.pick(&for_lists).into();
        }
        if rules["method"] == "largest-remainder" {
            rules["quota"] = self.pick(&["hare", "droop", "hagenbach-bischoff"]).into();
        }
        if is_of_people || (method.is_list_method() && !self.one_in(3)) {
            rules["lists"] = self.lists(&rules);
        }
        rules["candidates"] = self.candidates(contest, rules.get("lists").is_some());
        rules["conditions"] = (0..self.pick(&[0, 0, 0, 1, 1, 2])).map(|_| self.condition(contest, question, &rules)).collect();
        if method.form() == BallotForm::Ranking {
            self.maybe(&mut rules, "default_option", 4, &[self.names[0], self.names[1]]);
        }
        if !question.is_motion && (rules.get("lists").is_some() || !method.is_list_method()) {
            self.seats(contest, &mut rules);
        }
        if contest.settings().tie_order.is_empty() && self.one_in(2) {
            rules["ties"] = self.ties(method, question.is_motion);
        }
        serde_json::from_value(rules).unwrap()
    }

    fn lists(&mut self, rules: &Value) -> Value {
        let mut lists = json!({ "if_exhausted": self.pick(&["pass-on", "vacant"]) });
        if rules.get("ballot").is_some() {
            let orders = ["listed", "votes", "promote", "demote"];
            let order = self.pick(&orders[..if rules["ballot"] == "people" { 3 } else { 4 }]);
            lists["order"] = order.into();
            lists["average"] = (rules["method"] != "largest-remainder" && self.one_in(2)).into();
            if orders[2..].contains(&order) {
                lists["bar"] = self.pick(&["1/2", "more than 1/3", "11/10"]).into();
            }
        }
        lists
    }

    fn candidates(&mut self, contest: &Contest, has_lists: bool) -> Value {
        let cast = self.names;
        let options = &cast[..contest.options.len()];
        let are_options = !has_lists || !contest.method.is_list_method();
        let names = self.numbers.order(if are_options { options.to_vec() } else { vec!["A", "B", "p", "q", "r", "s", "t"] });
        let candidate = |name| {
            let mut row = json!({ "name": name });
            if has_lists {
                row["list"] = self.pick(if are_options { &LISTS } else { options }).into();
            }
            self.maybe(&mut row, "sex", 1, &["f", "m", "m"]);
            let cases = self.pick(&[1, 1, 2]);
            self.maybe(&mut row, "firm", cases, &["x", "y", "z"]);
            self.maybe(&mut row, "born", 2, &["9", "10", "11"]);
            self.maybe(&mut row, "person", 12, &NAMES);
            row
        };
        names.into_iter().map(candidate).collect()
    }

    fn condition(&mut self, contest: &Contest, question: &Question, rules: &Value) -> Value {
        let last = if contest.method.form() == BallotForm::Ranking { "above-default" } else { "votes" };
        let measure = self.pick(&["turnout", "valid-ballots", "votes", "votes", last, last]);
        let mut condition = json!({ "measure": measure, "needs": self.pick(&["1/5", "1/4", "more than 1/3", "1/2", "2/3"]) });
        let is_yes_no = rules["ballot"] == "yes-no" || rules["ballot"] == "yes-no-by-share";
        let bases = ["entitled", "root-of-entitled", "with-abstentions", "cast", "for-and-against"];
        let bases = match measure {
            "turnout" => &bases[..2],
            "valid-ballots" => &bases[..3],
            "votes" if rules.get("lists").is_some() => &bases[3..4],
            "votes" if !is_yes_no => &bases[..4],
            _ => &bases,
        };
        if self.one_in(5) {
            condition["needs"] = self.pick(&["2", "more than 1", "4"]).into();
        } else {
            self.maybe(&mut condition, "of", 2, bases);
        }
        if question.audience.is_none() {
            self.maybe(&mut condition, "among", 4, &GROUPS);
        }
        self.maybe(&mut condition, "by", 3, &["heads", "weight"]);
        if measure == last || measure == "votes" {
            let items = [json!(["A"]), json!(["sex=f"]), json!(["B", "firm=x"])];
            ["only", "except"].into_iter().for_each(|key| self.maybe(&mut condition, key, 7, &items));
        }
        condition
    }

    fn seats(&mut self, contest: &Contest, rules: &mut Value) {
        let has_lists = rules.get("lists").is_some();
        let limit = |_| {
            let (label, values) = self.pick(&[("sex", ["f", "m"]), ("firm", ["x", "y"])]);
            let mut limit = json!({ "label": label, "if_too_few": self.pick(&["lapse", "vacant"]) });
            let (least, most) = self.pick(&[(0, Some(1)), (0, Some(2)), (1, None), (2, None), (1, Some(2)), (3, None)]);
            (limit["at_least"], limit["at_most"]) =
                if has_lists { (least.max(1).into(), Value::Null) } else { (least.into(), most.into()) };
            self.maybe(&mut limit, "value", if has_lists { 1 } else { 2 }, &values);
            self.maybe(&mut limit, "held", 5, &values.map(|value| json!({ value: 1 })));
            limit
        };
        let mut limits: Vec<_> = (0..3).map(limit).collect();
        limits.truncate(if has_lists { self.below(2) } else { self.pick(&[0, 0, 1, 1, 2, 3]) });
        if contest.method.transfers_votes() && !limits.is_empty() {
            rules["stv_limits"] = self.pick(&["move-up", "recount"]).into();
        }
        rules["limits"] = limits.into();
        self.maybe(rules, "one_office", 2, &[true]);
        self.maybe(rules, "substitutes", 3, &[1, 2]);
        if !has_lists && contest.seats > 1 && self.one_in(3) {
            let first = 1 + self.below(usize::from(contest.seats) - 1) as u16;
            rules["named_seats"] = json!([{ "name": "long", "seats": first }, { "name": "short", "seats": contest.seats - first }]);
        }
    }

    fn ties(&mut self, method: CountMethodId, is_motion: bool) -> Value {
        let steps =
            [json!("more-votes"), json!({ "lowest": "born" }), json!("beats-more"), json!("earlier-stages"), json!("first-stages")];
        let fitting = if method.transfers_votes() { 5 } else { 2 + usize::from(method.form() == BallotForm::Ranking) };
        let mut steps = self.numbers.order(steps[..fitting].to_vec());
        steps.truncate(if is_motion { 0 } else { self.below(3) });
        steps.push(self.pick(&["person", "fail", "person", "lot", "listed"][..if is_motion { 2 } else { 5 }]).into());
        steps.into()
    }

    fn charter(&mut self) -> Charter {
        let titles = &["First", "Second"][..self.pick(&[1, 1, 2])];
        let (contests, questions): (Vec<_>, Vec<_>) = titles.iter().map(|title| self.contest(title)).unzip();
        let bylaws: Vec<_> = contests.iter().zip(&questions).map(|(contest, question)| self.bylaws(contest, question)).collect();
        let has_audience = questions.iter().any(|question| question.audience.is_some());
        let is_named = |group: &&str| bylaws.iter().any(|bylaws| bylaws.groups().contains(group));
        let groups = GROUPS.into_iter().filter(|group| is_named(group) || (has_audience && *group == GROUPS[0]));
        let groups = groups.map(str::to_owned).collect();
        let charter = Charter::from(ElectionDefinition { contests, ..definition(1, &[]) });
        let Charter { definition, terms } = charter.with_questions(groups, questions).with_bylaws(bylaws);
        let mut bylaws = terms.all_bylaws().to_vec();
        match self.below(8) {
            0 if !bylaws.is_empty() => bylaws = self.pick(&flipped(&bylaws)),
            1 if bylaws.len() > 1 => bylaws[0] = Bylaws::default(),
            _ => {}
        }
        Charter { definition, terms: terms.with_bylaws(bylaws).with_striking(self.one_in(8)) }
    }

    fn selection(&mut self, contest: &Contest, bylaws: &Bylaws) -> Selection {
        let (cells, lists) = (bylaws.cells(contest), bylaws.list_indexes(contest));
        let mut attempt = || match self.numbers.selection(&cells) {
            Selection::Marks(_) if bylaws.ballot == BallotKind::StrikeOuts => {
                let list = self.pick(&lists);
                let kept = (0..).zip(&lists).filter(|(_, own)| **own == list && !self.one_in(3)).map(|(option, _)| option);
                Selection::Marks(kept.chain([lists.len() as u16 + list]).collect())
            }
            selection => selection,
        };
        (0..20).map(|_| attempt()).find(|selection| selection.check_under(contest, bylaws).is_ok()).unwrap_or(Selection::Blank)
    }

    /// Lets most voters vote, and strikes some if that is allowed.
    fn vote(&mut self, election: &mut SealedChain, Charter { definition, terms }: &Charter, voters: &[Entitlement]) -> Vec<Value> {
        let (mut described, mut entries, mut struck) = (Vec::new(), Vec::new(), Vec::new());
        for (number, voter) in (0..).zip(voters) {
            let mut row = json!({ "weight": voter.weight, "audiences": voter.audiences });
            if !self.one_in(6) {
                let answer = |(at, contest)| match terms.may_answer(at, *voter) {
                    true => self.selection(contest, terms.bylaws(at)),
                    false => Selection::absent(),
                };
                let selections: Vec<_> = definition.contests.iter().enumerate().map(answer).collect();
                (row["selections"], row["bytes"]) = (json!(selections), hex(&selections).into());
                entries.push(election.vote(number, 1, selections));
            }
            if terms.allow_striking() && self.one_in(4) {
                row["struck"] = true.into();
                struck.push((number, *voter));
            }
            described.push(row);
        }
        entries.extend((!struck.is_empty()).then(|| election.chain.act(election.id, strike(struck))));
        election.chain.append(&entries).unwrap();
        described
    }
}

/// Holds the election with this number, and describes it as `docs/SPEC.md`, section 30.10, does. Returns `None` if its roll is inadequate.
pub(crate) fn case(number: u64) -> Option<Value> {
    hold(&mut Dice::new(number), json!({ "number": number }), Edition::First)
}

/// Like [`case`], for section 32.10. A fifth of these elections have the first edition.
pub(crate) fn case_with_edition(number: u64) -> Option<Value> {
    let mut dice = Dice::new(number);
    dice.is_varied = true;
    dice.names = dice.pick(&CASTS);
    let edition = if dice.one_in(5) { 1 } else { 2 };
    hold(&mut dice, json!({ "number": number, "edition": edition }), Edition::numbered(edition)?)
}

fn hold(dice: &mut Dice, mut case: Value, edition: Edition) -> Option<Value> {
    let charter = dice.charter();
    case["charter"] = hex(&charter).into();
    case["acceptable"] = charter.check_acceptable().is_ok().into();
    if case["acceptable"] == false {
        return Some(case);
    }
    let (heaviest, masks) = (dice.pick(&[1, 1, 3, 20]), 1 << charter.terms.audiences().len());
    let size = 2 + dice.below(9);
    let voter = |_| Entitlement { weight: 1 + dice.below(heaviest) as u64, audiences: dice.below(masks) as u32 };
    let voters: Vec<_> = (0..size).map(voter).collect();
    let mut election = draft(&charter, &voters)?;
    if edition > Edition::First {
        election.act(second_edition()).unwrap();
    }
    open(&mut election, &voters)?;
    case["voters"] = dice.vote(&mut election, &charter, &voters).into();
    election.advance(Phase::Closed).unwrap();
    let option = dice.below(NAMES.len()) as u16;
    if dice.one_in(6) && election.act(Act::Withdraw { contest: 0, option, reason: "Moved away".to_owned() }).is_ok() {
        case["withdrawn_later"] = option.into();
    }
    if dice.is_varied && dice.one_in(2) {
        let person = dice.below(NAMES.len()) as u16;
        if election.act(leave_list(0, person)).is_ok() {
            case["left_list"] = person.into();
        }
    }
    Some(conclude(case, &mut election, |among| dice.numbers.order(among)))
}

/// Takes a closed election to its result, and adds that to its description. An open tie goes to those whom `prefer` puts first.
pub(crate) fn conclude(mut case: Value, election: &mut SealedChain, mut prefer: impl FnMut(Vec<u16>) -> Vec<u16>) -> Value {
    let charter = election.election().charter();
    let final_roll = charter.terms.allow_striking().then(|| election.chain.act(election.id, Determination::FinalRoll.into_act()));
    election.chain.append(final_roll.as_slice()).unwrap();
    let mut decisions = Vec::new();
    while let Some((contest, tie)) = election.election().open_tie() {
        let decision = tie.decide(prefer(tie.among.clone())[..tie.places.into()].to_vec(), "The chair");
        decisions.push(json!({ "contest": contest, "decision": decision }));
        election.act(Determination::Tie { contest, decision }.into_act()).unwrap();
    }
    election.chain.certify_and_publish(election.id).unwrap();
    let (state, terms) = (election.election(), &charter.terms);
    let report = state.report().unwrap();
    let contest = |(at, result): (usize, &voting_core::tally::ContestReport)| {
        let lines: Vec<_> = result.options.iter().map(|line| json!([line.option, line.votes, line.total, line.seats])).collect();
        json!({ "contest": state.rules().contests[at], "rules": terms.bylaws(at), "bytes": hex(terms.bylaws(at)), "lines": lines,
            "decided_by_lot": result.decided_by_lot, "verdict": result.verdict, "findings": state.findings(at) })
    };
    case["contests"] = report.contests.iter().enumerate().map(contest).collect();
    (case["decisions"], case["seed"], case["report"]) = (decisions.into(), json!(report.seed), json!(report.digest()));
    if case.get("edition").is_some() {
        for at in 0..report.contests.len() {
            case["contests"][at]["other_result"] = json!(state.other_result(at));
        }
    }
    case
}
