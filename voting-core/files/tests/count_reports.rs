//! Counting files with settings and statutes: their precedence, their errors, and how reports show them.

use serde_json::json;
use voting_ballot_files::ballots::{BallotFile, Ballots, Format};
use voting_ballot_files::blt::Blt;
use voting_ballot_files::rankings_csv::RankingsCsv;
use voting_ballot_files::{FileCountError, Source};
use voting_count::{
    CountMethodId, Digest, Overvote, Rules, RulesError, STATUTES, Setting, Settings, SkippedRanks, Statute, Ties, Unranked,
};

use crate::support::json;

/// Three ballots of five have no opinion of Ada.
const NO_OPINION: &str = "Ada,Bob,Cyd\n1,2,3\n1,3,2\n-,1,2\n-,1,2\n-,2,1\n";
const OVERVOTE: &str = "rank1,rank2,count\nAda,,4\nBob,,3\novervote,Bob,2\n";
const TWO_SKIPPED: &str = "rank1,rank2,rank3,count\nAda,,,4\nBob,,,3\n,,Bob,2\n";
/// Bob and Cyd are tied after Dan's exclusion.
const TIED: &str = "4 1\n5 1 0\n4 2 3 0\n3 3 2 0\n1 4 3 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Dan\"\n\"Tied in stage 2\"\n";

fn source(text: &str) -> Source {
    let file = if text.starts_with(|c: char| c.is_ascii_digit()) {
        let blt = Blt::parse(text.as_bytes()).unwrap();
        BallotFile::new(Format::Blt, blt.candidates, Ballots::Rankings(blt.ballots), 1)
    } else {
        let csv = RankingsCsv::parse(text.as_bytes()).unwrap();
        BallotFile::new(Format::CsvRanks, csv.candidates, Ballots::Rankings(csv.ballots), 1)
    };
    Source { name: "ballots".to_owned(), digest: Digest([7; 32]), file }
}

fn by(name: &str) -> Rules {
    let statute = Statute::named(name).unwrap();
    Rules { statute: Some(statute), ..Rules::of(statute.method) }
}

fn ordered(method: CountMethodId, names: &[&str]) -> Rules {
    Rules { tie_order: names.iter().map(|name| (*name).to_owned()).collect(), ..Rules::of(method) }
}

fn elected(text: &str, rules: Rules) -> String {
    source(text).count(&rules).unwrap().elected().join(", ")
}

fn refused(text: &str, rules: Rules) -> FileCountError {
    source(text).count(&rules).unwrap_err()
}

#[test]
fn a_setting_decides_who_is_elected() {
    let irv = |settings| Rules { settings, ..Rules::of(CountMethodId::InstantRunoff) };
    assert_eq!(elected(OVERVOTE, irv(Settings::default())), "Ada");
    assert_eq!(elected(OVERVOTE, irv(Settings { overvote: Some(Overvote::NextRank), ..Settings::default() })), "Bob");
    assert_eq!(elected(TWO_SKIPPED, irv(Settings::default())), "Bob");
    let skipped_ranks = Some(SkippedRanks::AtMost(1));
    assert_eq!(elected(TWO_SKIPPED, irv(Settings { skipped_ranks, ..Settings::default() })), "Ada");
    for method in [CountMethodId::Schulze, CountMethodId::RankedPairs] {
        let unranked = |unranked| Rules { settings: Settings { unranked, ..Settings::default() }, ..Rules::of(method) };
        assert_eq!(elected(NO_OPINION, unranked(None)), "Bob");
        assert_eq!(elected(NO_OPINION, unranked(Some(Unranked::NoOpinion))), "Ada");
    }
    assert_eq!(elected(TIED, Rules::of(CountMethodId::WigmStv)), "Bob");
    assert_eq!(elected(TIED, ordered(CountMethodId::WigmStv, &["Bob,Cyd,Ada,Dan"])), "Cyd");
}

#[test]
fn a_statute_says_what_nobody_else_says() {
    let winners = |text| STATUTES.each_ref().map(|statute| (statute.name, elected(text, by(statute.name))));
    let of =
        |names: [&'static str; 6], winners: [&str; 6]| -> Vec<_> { names.into_iter().zip(winners.map(str::to_owned)).collect() };
    let names = STATUTES.each_ref().map(|statute| statute.name);
    assert_eq!(winners(OVERVOTE).to_vec(), of(names, ["Ada", "Ada", "Bob", "Ada", "Ada", "Ada"]));
    assert_eq!(winners(TWO_SKIPPED).to_vec(), of(names, ["Ada", "Ada", "Bob", "Bob", "Bob", "Ada"]));
    let settings = Settings { skipped_ranks: Some(SkippedRanks::Any), ..Settings::default() };
    let other = source(TWO_SKIPPED).count(&Rules { settings, ..by("maine") }).unwrap();
    assert_eq!(other.elected(), ["Bob"], "what is said beside it goes before it");
    assert!(other.text().contains("21-A M.R.S. §723-A, but for what is set otherwise\n"), "{}", other.text());
    let error = refused(TWO_SKIPPED, Rules { method: CountMethodId::Schulze, ..by("maine") });
    let (setting, method) = (Setting::Overvote, CountMethodId::Schulze);
    assert_eq!(error, RulesError::MeaninglessSetting { setting, method, statute: Some("maine") }.into());
}

#[test]
fn a_report_names_only_those_whom_the_lot_chose_between() {
    // After Dan's exclusion, Ada, Bob and Cyd have four votes each. Cyd had more than the other two before.
    let ballots = "5 1\n3 1 0\n3 2 0\n4 3 0\n1 4 1 0\n1 4 2 0\n7 5 0\n0\nAda\nBob\nCyd\nDan\nEve\n";
    let text = |rules| source(ballots).count(&rules).unwrap().text();
    let tied = "Stage 2: Ada, Bob and Cyd were tied. ";
    let irv = CountMethodId::InstantRunoff;
    let narrowed = text(Rules::of(irv));
    let picked = |name| {
        format!("{tied}Earlier stages narrowed the tie to Ada and Bob. The tie was decided by lot, and {name} left the count.")
    };
    assert!(narrowed.contains(&picked("Ada")) || narrowed.contains(&picked("Bob")), "{narrowed}");
    for all_in_the_lot in [by("maine"), Rules::of(CountMethodId::MeekStv)].map(text) {
        assert!(
            all_in_the_lot.contains(&format!("{tied}The tie was decided by lot, and ")) && !all_in_the_lot.contains("narrowed"),
            "{all_in_the_lot}"
        );
    }
    let level = source("2 1\n1 1 0\n1 2 0\n0\nAda\nBob\n").count(&Rules::of(CountMethodId::Schulze)).unwrap().text();
    assert!(level.contains("Ada and Bob were tied. The tie was decided by lot, in favour of Bob."), "{level}");
}

#[test]
fn reports_tell_what_was_set_and_the_command_says_it_again() {
    let counted = source(TIED).count(&Rules { tie_order: vec!["bob , CYD,Ada,Dan".to_owned()], ..by("maine") }).unwrap();
    let text = counted.text();
    for line in [
        "rules           Maine, state and federal offices: 21-A M.R.S. §723-A\n",
        "skipped ranks   passed over; more than 1 in a row end the ballot\n",
        "order for ties  Bob, Cyd, Ada, Dan\n",
        "Stage 2: Bob and Cyd were tied. The tie was decided by the order drawn beforehand, and Bob left the count.",
    ] {
        assert!(text.contains(line), "{line}{text}");
    }
    let report = json(&counted);
    let order = ["Bob", "Cyd", "Ada", "Dan"];
    let settings = json!({ "overvote": "exhaust", "skipped_ranks": "1", "earlier_stages": "ignore", "tie_order": order });
    assert_eq!((&report["rules"], &report["settings"]), (&json!("maine"), &settings));
    assert_eq!(report["outcome"]["ties"][0]["by"], json!({ "kind": "order" }));
    let command = "voting count ballots --method instant-runoff --rules maine --overvote exhaust --skipped-ranks 1 \
                   --earlier-stages ignore --tie-order 'Bob,Cyd,Ada,Dan' --seats 1";
    assert_eq!(report["command"], command);
    let usual = json(&source(TIED).count(&Rules::of(CountMethodId::InstantRunoff)).unwrap());
    assert!(usual.get("rules").is_none() && usual.get("settings").is_none(), "{usual}");
}

#[test]
fn an_order_for_ties_names_everybody_once() {
    let wrong = |names: &[&str]| refused(TIED, ordered(CountMethodId::WigmStv, names)).to_string();
    assert_eq!(wrong(&["Bob,Cyd,Ada,Eve", "Fay"]), "ballots has no candidate called `Eve`, `Fay`");
    assert_eq!(wrong(&["Bob,Cyd"]), "the tie-break order leaves out `Ada`, `Dan`");
    assert_eq!(wrong(&["Bob,Cyd,Ada,Dan", "Bob"]), "the tie-break order names `Bob` twice");
    // Names that contain commas are passed as separate strings. Withdrawn candidates may be omitted.
    let commas = TIED.replace("Bob", "Moor, Bob").replace("Cyd", "Lark, Cyd");
    let order = ordered(CountMethodId::WigmStv, &["Moor, Bob", "Lark, Cyd", "Ada"]);
    let counted = source(&commas).count(&Rules { withdrawn: vec!["Dan".to_owned()], ..order }).unwrap();
    let command = json(&counted)["command"].as_str().unwrap().to_owned();
    assert!(command.contains("--tie-order 'Moor, Bob' --tie-order 'Lark, Cyd' --tie-order Ada"), "{command}");
    let fails = Rules { ties: Some(Ties::Fail), ..ordered(CountMethodId::WigmStv, &["Bob,Cyd,Ada,Dan"]) };
    assert_eq!(refused(TIED, fails).to_string(), "a tie-break order cannot be used when ties fail");
}

#[test]
fn what_the_file_says_holds_unless_somebody_says_otherwise() {
    let mut poll = source(NO_OPINION);
    poll.file.has_no_opinions = true;
    let count = |method, unranked| {
        let settings = Settings { unranked, ..Settings::default() };
        poll.clone().count(&Rules { settings, ..Rules::of(method) }).map(|counted| counted.elected().join(", "))
    };
    assert_eq!(count(CountMethodId::Schulze, None).unwrap(), "Ada");
    assert_eq!(count(CountMethodId::Schulze, Some(Unranked::Last)).unwrap(), "Bob");
    assert_eq!(count(CountMethodId::InstantRunoff, None).unwrap(), "Bob", "whom a ballot does not rank it does not reach");
    let error = count(CountMethodId::Borda, None).unwrap_err();
    assert!(error.to_string().contains("has \"no opinion\" marks"), "{error}");
    assert_eq!(error, RulesError::NoOpinion { method: CountMethodId::Borda, is_from_file: true }.into());
    assert_eq!(count(CountMethodId::Borda, Some(Unranked::Last)).unwrap(), "Bob");

    let mut tied = source(TIED);
    tied.file.tie_order = vec![1, 2];
    let count = |rules| tied.clone().count(&rules).unwrap().elected().join(", ");
    assert_eq!(count(Rules::of(CountMethodId::WigmStv)), "Cyd");
    assert_eq!(count(ordered(CountMethodId::WigmStv, &["Cyd,Bob,Ada,Dan"])), "Bob");
}
