//! Counts under both editions, pinned in `vectors/editions.json`, and compared with the Python verifier on many more random elections.
//!
//! `VOTING_BLESS=1` writes the situations anew, and the random elections whose numbers the file has.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::election::{BallotForm, Contest, CountMethodId, Phase, Question};
use voting_core::entry::Act;

use crate::bylaws_vectors::{compare, shown};
use crate::common::pinned::{hex, is_blessing, to_file, vector_path};
use crate::peer_bylaws::{charter, voter};
use crate::random_bylaws::{case_with_edition, conclude, draft, open, second_edition};

const NONE: &str = "None of the above";

/// Some of what the vectors must show, as the ends of paths.
const REQUIRED: &str = "left_list withdrawn_later other_result.winners ended_by=fail ended_by=person purpose=exclusion \
    caused_recount=true leaves_vacant=true leaves_vacant=false seated.seat substitutes.who method=debian method=ers97";

/// An election whose result the first edition gets wrong, or whose report depends on one particular rule.
struct Situation {
    name: &'static str,
    contests: Vec<(Contest, Question, Value)>,
    /// Each voter's weight, and the options that they mark or rank in every contest.
    ballots: &'static [(u64, &'static [u16])],
    withdrawn_later: Option<u16>,
    /// Who has the seats of the last contest under the second edition, in alphabetical order. An open tie goes to the first listed.
    winners: &'static str,
}

impl Situation {
    fn new(name: &'static str, contest: Contest, rules: Value, ballots: &'static [(u64, &'static [u16])]) -> Self {
        let reopen = contest.options.iter().position(|option| option.name == "RON").map(|option| option as u16);
        let contests = vec![(contest, Question { reopen, ..Question::default() }, rules)];
        Self { name, contests, ballots, withdrawn_later: None, winners: "" }
    }

    fn elects(self, winners: &'static str) -> Self {
        Self { winners, ..self }
    }

    fn hold(&self, edition: u8) -> Value {
        let charter = charter(&[], self.contests.clone());
        let voters: Vec<_> = self.ballots.iter().map(|(weight, _)| voter((*weight, 0))).collect();
        let mut election = draft(&charter, &voters).unwrap_or_else(|| panic!("{}: {:?}", self.name, charter.check_acceptable()));
        if edition == 2 {
            election.act(second_edition()).unwrap();
        }
        open(&mut election, &voters).unwrap();
        let mut described = Vec::new();
        let mut entries = Vec::new();
        for (number, (weight, options)) in (0..).zip(self.ballots) {
            let selections: Vec<_> = self.contests.iter().map(|(contest, ..)| selection(contest, options)).collect();
            described.push(json!({ "weight": weight, "audiences": 0, "selections": selections, "bytes": hex(&selections) }));
            entries.push(election.vote(number, 1, selections));
        }
        election.chain.append(&entries).unwrap();
        election.advance(Phase::Closed).unwrap();
        let mut case =
            json!({ "name": self.name, "edition": edition, "charter": hex(&charter), "acceptable": true, "voters": described });
        if let Some(option) = self.withdrawn_later {
            election.act(Act::Withdraw { contest: 0, option, reason: "Stands down".to_owned() }).unwrap();
            case["withdrawn_later"] = option.into();
        }
        conclude(case, &mut election, |among| among)
    }
}

fn selection(contest: &Contest, options: &[u16]) -> Selection {
    if options.is_empty() {
        Selection::Blank
    } else if contest.method.form() == BallotForm::Ranking {
        Selection::Ranking(Ranking::strict(options.iter().copied()))
    } else {
        Selection::Marks(options.to_vec())
    }
}

pub(crate) fn board(method: CountMethodId, seats: u16, names: &[&str]) -> Contest {
    Contest { seats, ..Contest::new("Board", method, names.iter().copied()) }
}

fn with_flags(flags: u8, contest: Contest) -> Contest {
    Contest { thresholds: borsh::from_slice(&[flags, 0]).unwrap(), ..contest }
}

/// Candidates from rows such as `Ada Red f`, whose further words are the values of these labels.
pub(crate) fn people(labels: &[&str], rows: &[&str]) -> Value {
    let person = |row: &&str| ["name"].iter().chain(labels).copied().zip(row.split(' ')).collect::<Value>();
    rows.iter().map(person).collect()
}

fn situations_of_roles() -> Vec<Situation> {
    use CountMethodId::{Approval, Plurality, WigmStv};
    let woman = json!([{ "label": "sex", "value": "f", "at_least": 1 }]);
    let mut offices = Situation::new(
        "an answer holds no office",
        board(Plurality, 1, &["Bob", NONE]),
        json!({ "one_office": true }),
        &[(4, &[1]), (1, &[0])],
    );
    offices.contests.insert(0, (Contest::new("Chair", Plurality, ["Ada", NONE]), Question::default(), json!({})));
    let second: &[(u64, &[u16])] = &[(4, &[0]), (3, &[1]), (2, &[2]), (1, &[3])];
    let absolute = || with_flags(3, Contest { max: 2, ..board(Plurality, 2, &["Ada", "RON", "Bob", "Cyd"]) });
    let failing = |names| with_flags(0x10, board(Approval, 2, names));
    vec![
        offices.elects(NONE),
        Situation::new(
            "a rejection gives way to no minimum",
            board(Plurality, 1, &["Ada", NONE]),
            json!({ "limits": woman, "candidates": people(&["sex"], &["Ada f"]) }),
            &[(4, &[1]), (1, &[0])],
        )
        .elects(NONE),
        Situation::new(
            "a reserved seat is not lost to re-opening",
            board(WigmStv, 3, &["Ben", "Dev", "Huw", "Chloe", "RON"]),
            json!({ "method": "ers97", "stv_limits": "recount", "limits": woman, "candidates": people(&["sex"], &["Chloe f"]) }),
            &[(5, &[0, 3]), (5, &[1, 3]), (4, &[2, 3]), (2, &[4])],
        )
        .elects("Ben Chloe Dev"),
        Situation::new(
            "a seat that a cap frees is tied with a rejection",
            board(Plurality, 2, &[NONE, "Ada", "Bob", "Cyd"]),
            json!({ "limits": [{ "label": "firm", "at_most": 1 }], "ties": ["person"], "candidates": people(&["firm"], &["Ada X", "Bob X"]) }),
            &[(5, &[1]), (4, &[2]), (2, &[3]), (2, &[0])],
        )
        .elects("Ada"),
        Situation::new(
            "a minimum settles a tie with a rejection",
            board(Plurality, 1, &[NONE, "Ada", "Bob"]),
            json!({ "limits": woman, "ties": ["fail"], "candidates": people(&["sex"], &["Ada f"]) }),
            &[(5, &[2]), (2, &[1]), (2, &[0])],
        )
        .elects("Ada"),
        Situation::new("re-opening needs the majority too", absolute(), json!({}), second),
        Situation::new("a substitute re-opens nothing", absolute(), json!({ "substitutes": 1 }), second),
        Situation::new(
            "a substitute unseats nobody",
            failing(&["Ada", "RON", "Bob"]),
            json!({ "substitutes": 1 }),
            &[(5, &[0, 1]), (1, &[2])],
        )
        .elects("Ada RON"),
        Situation::new(
            "the order of names decides no seat",
            failing(&["RON", "Ada", "Cyd"]),
            json!({}),
            &[(2, &[0]), (2, &[1]), (1, &[2])],
        )
        .elects("Ada RON"),
    ]
}

fn situations_of_ties() -> Vec<Situation> {
    use CountMethodId::{Dhondt, Plurality, ScottishStv};
    let lists = people(&["list", "sex"], &["Al Red m", "Ann Red f", "Bob Blue m", "Bea Blue f"]);
    let by_votes = people(&["list"], &["Ada Red", "Bob Red", "Cyd Blue"]);
    let firms = people(&["firm"], &["Ada X", "Bob Y", "Cyd Z"]);
    vec![
        Situation::new(
            "a person decides which list gives way",
            board(Dhondt, 2, &["Red", "Blue"]),
            json!({ "lists": {}, "ties": ["person"], "limits": [{ "label": "sex", "value": "f", "at_least": 1 }], "candidates": lists }),
            &[(2, &[0]), (2, &[1])],
        )
        .elects("Ann Bob"),
        Situation::new(
            "a person decides between equals on one list",
            board(Plurality, 1, &["Ada", "Bob", "Cyd"]),
            json!({ "ballot": "people", "method": "dhondt", "lists": { "order": "votes" }, "ties": ["person"], "candidates": by_votes }),
            &[(2, &[0]), (2, &[1]), (1, &[2])],
        )
        .elects("Ada"),
        Situation::new(
            "a list fills the seat that it keeps before the one that it gains",
            board(Plurality, 2, &["Al", "Bob", "Bea", "Bia"]),
            json!({
                "ballot": "people", "method": "dhondt", "lists": { "order": "votes" }, "limits": [{ "label": "sex", "value": "f", "at_least": 2 }],
                "candidates": people(&["list", "sex"], &["Al Red m", "Bob Blue m", "Bea Blue f", "Bia Blue f"])
            }),
            &[(12, &[0]), (10, &[1]), (5, &[2]), (3, &[3])],
        )
        .elects("Bea Bia"),
        Situation::new(
            "an idle cap unseats nobody",
            board(ScottishStv, 2, &["Ada", "Bob", "Cyd"]),
            json!({ "limits": [{ "label": "firm", "at_most": 1 }], "stv_limits": "move-up", "ties": ["fail"], "candidates": firms }),
            &[(4, &[0]), (1, &[1]), (1, &[2])],
        )
        .elects("Ada"),
        Situation::new(
            "a tie about a seat's name unseats nobody",
            board(Plurality, 3, &["Ada", "Bob", "Cyd", "Dan"]),
            json!({ "named_seats": [{ "name": "long", "seats": 1 }, { "name": "short", "seats": 2 }], "ties": ["fail"] }),
            &[(6, &[0]), (6, &[1]), (5, &[2]), (1, &[3])],
        )
        .elects("Ada Bob Cyd"),
    ]
}

fn other_situations() -> Vec<Situation> {
    use CountMethodId::{Plurality, ScottishStv, WigmStv};
    let quorum = Situation::new(
        "a withdrawal keeps the quorum",
        board(Plurality, 1, &["Ada", "Bob", "Cyd"]),
        json!({ "conditions": [{ "measure": "valid-ballots", "needs": "1/2" }] }),
        &[(4, &[0]), (2, &[1]), (4, &[])],
    );
    let cap = json!([{ "label": "firm", "at_most": 1 }]);
    let colleagues = people(&["firm"], &["Ada Acme", "Bob Acme", "Cyd Acme"]);
    vec![
        Situation { withdrawn_later: Some(1), ..quorum }.elects("Ada"),
        Situation::new("blank ballots elect nobody", board(ScottishStv, 2, &["Ada", "Bob", "Cyd"]), json!({}), &[(3, &[])]),
        Situation::new(
            "a recount keeps the winner whom the limit allowed",
            board(ScottishStv, 2, &["Ada", "Bob", "Cyd", "Dan"]),
            json!({ "limits": cap, "stv_limits": "recount", "candidates": colleagues }),
            &[(5, &[0]), (4, &[1, 2]), (2, &[2]), (1, &[3])],
        )
        .elects("Ada Dan"),
        Situation::new(
            "a recount fills a reserved seat",
            board(WigmStv, 3, &["Ben", "Dev", "Farhan", "Huw", "Chloe", "Grace"]),
            json!({ "method": "ers97", "stv_limits": "recount", "limits": [{ "label": "sex", "value": "f", "at_least": 1 }],
                "candidates": people(&["sex"], &["Chloe f", "Grace f"]) }),
            &[(8, &[0, 1, 2]), (4, &[1, 3]), (9, &[2, 1, 3]), (7, &[3, 2, 5]), (4, &[4, 5]), (2, &[5, 4])],
        )
        .elects("Farhan Grace Huw"),
    ]
}

fn situations_of_answers() -> Vec<Situation> {
    use CountMethodId::Plurality;
    let falling: &[(u64, &[u16])] = &[(4, &[0]), (3, &[1]), (2, &[2]), (1, &[3])];
    vec![
        Situation::new(
            "a beginning is whole words, with either apostrophe",
            board(Plurality, 3, &["Aucune dette", "Aucun d’entre eux", "Ada", "Bob"]),
            json!({}),
            falling,
        )
        .elects("Aucun d’entre eux Aucune dette"),
        Situation::new(
            "beside yes and no, none of these is an answer",
            board(Plurality, 2, &["None of these", "Yes", "No"]),
            json!({}),
            &[(4, &[0]), (3, &[1]), (2, &[2])],
        )
        .elects("None of these Yes"),
        Situation::new(
            "a limit moves no abstention up",
            board(Plurality, 2, &["Ada", "Bob", "Abstain", "Cyd"]),
            json!({ "limits": [{ "label": "firm", "at_most": 1 }], "candidates": people(&["firm"], &["Ada X", "Bob X"]) }),
            falling,
        )
        .elects("Ada Cyd"),
        Situation::new(
            "an answer can win a tie for the last seat",
            board(Plurality, 2, &["Ada", "Abstain", "Bob"]),
            json!({ "ties": ["listed"] }),
            &[(3, &[0]), (2, &[1]), (2, &[2])],
        )
        .elects("Abstain Ada"),
    ]
}

fn situations_of_lists() -> Vec<Situation> {
    use CountMethodId::Approval;
    let woman = json!([{ "label": "sex", "value": "f", "at_least": 1 }]);
    let two_lists = people(&["list", "sex"], &["Abe Red m", "Al Red m", "Art Red m", "Bob Blue m", "Bea Blue f"]);
    let ranked = people(&["list", "sex", "rank"], &["Abe Red m 2", "Al Red m 1", "Ann Red f 3"]);
    vec![
        Situation::new(
            "equal holders who are not at risk are no tie",
            board(Approval, 4, &["Abe", "Al", "Art", "Bob", "Bea"]),
            json!({ "ballot": "people", "method": "dhondt", "lists": { "order": "votes" }, "ties": ["fail"],
                "limits": woman, "candidates": two_lists }),
            &[(10, &[0, 1, 2]), (9, &[3])],
        )
        .elects("Abe Al Art Bea"),
        Situation::new(
            "the chain orders equal holders who are at risk",
            board(Approval, 2, &["Abe", "Al", "Ann"]),
            json!({ "ballot": "people", "method": "dhondt", "lists": { "order": "votes" }, "ties": [{ "lowest": "rank" }, "fail"],
                "limits": woman, "candidates": ranked }),
            &[(3, &[0, 1])],
        )
        .elects("Al Ann"),
        Situation::new(
            "nobody is promoted without a vote",
            board(Approval, 2, &["Ada", "Bob", "Cyd"]),
            json!({ "ballot": "people", "method": "dhondt", "lists": { "order": "promote", "bar": "11/10" }, "ties": ["fail"],
                "candidates": people(&["list"], &["Ada Red", "Bob Red", "Cyd Red"]) }),
            &[(2, &[0])],
        )
        .elects("Ada Bob"),
    ]
}

fn situations_of_rankings() -> Vec<Situation> {
    use CountMethodId::{Borda, RankedPairs, Schulze, ScottishStv};
    let four = ["Ada", "Bob", "Cyd", "Dan"];
    let cap = json!([{ "label": "firm", "at_most": 1 }]);
    let two_colleagues = people(&["firm"], &["Ada X", "Bob X"]);
    let capped = json!({ "limits": cap, "ties": ["fail"], "allows_vacancies": true, "candidates": two_colleagues });
    let tied_at_the_top: &[(u64, &[u16])] = &[(1, &[0, 1, 2, 3]), (1, &[1, 0, 2, 3])];
    vec![
        Situation::new("twenty seats are tried either way", board(Borda, 20, &four), capped.clone(), tied_at_the_top).elects("Cyd"),
        Situation::new("twenty-one seats are not tried", board(Borda, 21, &four), capped, tied_at_the_top),
        Situation::new(
            "the report has the lot of an earlier count",
            board(ScottishStv, 2, &["Ada", "Bob", "Cyd", "Dan", "Eve"]),
            json!({ "limits": cap, "stv_limits": "recount", "candidates": people(&["firm"], &["Ada X", "Bob X", "Cyd X", "Eve X"]) }),
            &[(6, &[0]), (5, &[1]), (1, &[2]), (4, &[3]), (1, &[4])],
        )
        .elects("Ada Dan"),
        Situation::new(
            "Debian decides where Schulze has a tie",
            board(Schulze, 1, &["Ada", "Bob", "Cyd"]),
            json!({ "method": "debian", "ties": ["fail"] }),
            &[(4, &[0, 2, 1]), (3, &[2]), (4, &[2, 1]), (4, &[1, 0, 2])],
        )
        .elects("Cyd"),
        Situation::new(
            "earlier stages order those who are elected together",
            with_flags(0x80, board(ScottishStv, 2, &four)),
            json!({}),
            &[(5, &[0]), (6, &[1]), (2, &[2, 0]), (1, &[2, 1]), (4, &[3])],
        )
        .elects("Ada Bob"),
        Situation::new(
            "ranked pairs stops at equal victories",
            with_flags(0x10, board(RankedPairs, 2, &four)),
            json!({}),
            &[(1, &[0, 1, 2, 3]), (1, &[0, 2, 3, 1]), (1, &[0, 3, 1, 2])],
        )
        .elects("Ada"),
    ]
}

fn situations() -> impl Iterator<Item = Situation> {
    let kinds = [
        situations_of_roles(),
        situations_of_ties(),
        other_situations(),
        situations_of_answers(),
        situations_of_lists(),
        situations_of_rankings(),
    ];
    kinds.into_iter().flatten()
}

/// Those who have the seats of a case's last contest: the people on closed lists, and otherwise the options.
fn winners(case: &Value) -> String {
    let contest = case["contests"].as_array().unwrap().last().unwrap();
    let mut names = BTreeSet::new();
    if contest["rules"].get("lists").is_some() {
        names.extend(contest["findings"]["seated"].as_array().unwrap().iter().filter_map(|seat| seat["who"]["name"].as_str()));
    } else {
        for line in contest["lines"].as_array().unwrap().iter().filter(|line| line[3] != 0) {
            names.extend(contest["contest"]["options"][line[0].as_u64().unwrap() as usize]["name"].as_str());
        }
    }
    Vec::from_iter(names).join(" ")
}

#[test]
fn every_situation_has_its_right_winners() {
    let found = situations().map(|situation| (situation.name, winners(&situation.hold(2)), situation.winners));
    let wrong: Vec<_> = found.filter(|(_, found, right)| found != right).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_pinned_counts_are_what_the_library_makes() {
    let path = vector_path("editions.json");
    let read = || serde_json::from_slice::<Vec<Value>>(&std::fs::read(&path).unwrap()).unwrap();
    let mut made: Vec<_> = situations().flat_map(|situation| [situation.hold(1), situation.hold(2)]).collect();
    made.extend(read().iter().filter_map(|vector| case_with_edition(vector["number"].as_u64()?)));
    if is_blessing() {
        std::fs::write(&path, to_file(&made)).unwrap();
    }
    let pinned = read();
    assert_eq!(made.len(), pinned.len());
    made.iter().zip(&pinned).for_each(|(made, pinned)| assert_eq!(made, pinned));
    let paths: BTreeSet<_> = pinned.iter().flat_map(shown).collect();
    let missed: Vec<_> = REQUIRED.split_whitespace().filter(|end| !paths.iter().any(|path| path.ends_with(end))).collect();
    assert!(missed.is_empty(), "no vector shows {missed:?}");
}

#[test]
fn random_elections_of_both_editions_are_counted_alike() {
    compare("editions", case_with_edition);
}
