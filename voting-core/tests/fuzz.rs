//! Runs this crate's fuzz targets on their corpus and on mutations of it.
//! `VOTING_BLESS=1 cargo test -p voting-core-tests fuzz::` regenerates the seeds.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::LazyLock;

use data_encoding::HEXLOWER;
use serde_json::Value;
use voting_core::Canonical;
use voting_core::ballot::Selection;
use voting_core::count::Amount;
use voting_core::election::{Charter, Phase, Terms};
use voting_core::entry::{Act, Challenge, Entry, Hands, Manner, PaperStep, Proceeding, Ruling, TrusteeAct, TrusteeStep};
use voting_core::epoch::Epoch;
use voting_core::receipt::ElectionProof;
use voting_core::sealed::{
    BallotOpening, Branch, Ciphertext, OpenedOption, Point, RangeProof, Scalar, SealedOption, SealedSelection,
};
use voting_core::testing::chain::authority_key;
use voting_core::testing::fuzz::{CANONICAL_TYPES, MORE_TARGETS, Seed, TARGETS, Target, canonical_input, fixture};
use voting_core::testing::mixed::{answers, charter};
use voting_core::testing::sealed::{dealers, trustee_key};
use voting_core::testing::workbooks::{Value as Cell, ods, xlsx};
use voting_core::testing::{MemoryArchives, ballot, definition, key, proceedings, statutes};
use voting_core::time::Timestamp;

use crate::common::elections::{replacement, vote};

/// Seeds from the test vectors, a few per canonical type.
fn vectors() -> Vec<Seed> {
    const OF_EACH_TYPE: usize = 12;
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("vectors");
    let mut seen = BTreeMap::new();
    let mut seeds = Vec::new();
    for file in ["ballots", "blocks", "bundle", "entries", "epochs", "ids", "receipts", "sealed", "votes"] {
        let text = std::fs::read(folder.join(file).with_extension("json")).unwrap();
        for vector in serde_json::from_slice::<Vec<Value>>(&text).unwrap() {
            let (Some(tag), Some(hex)) = (vector["type"].as_str(), vector["hex"].as_str()) else { continue };
            let number = seen.entry(tag.to_owned()).and_modify(|number| *number += 1).or_insert(1_usize);
            if *number <= OF_EACH_TYPE {
                let short = tag.trim_start_matches("voting/").trim_end_matches("/v1");
                let bytes = HEXLOWER.decode(hex.as_bytes()).unwrap();
                seeds.push(Seed::new("core_canonical", format!("{short}-{number}"), canonical_input(tag, &bytes).unwrap()));
            }
        }
    }
    let epoch: &Epoch = fixture().chain.state.epoch();
    seeds.push(Seed::new("core_canonical", "epoch-1", canonical_input(Epoch::TAG, &epoch.to_canonical()).unwrap()));
    seeds
}

fn scalar(number: u8) -> Scalar {
    let mut bytes = [0; 32];
    bytes[0] = number;
    Scalar::from_bytes(bytes).unwrap()
}

/// A well-formed but invalid selection with one option.
fn sealed_selection() -> Selection {
    let point = Point([0; 32]);
    let branch = Branch { a: point, b: point, challenge: scalar(1), response: scalar(2) };
    let range = RangeProof { branches: vec![branch; 2] };
    let option = SealedOption { ciphertext: Ciphertext { alpha: point, beta: point }, range: range.clone() };
    Selection::Sealed(SealedSelection { options: vec![option], limit: Some(range) })
}

/// Seeds from the fixture: its recorded data, and new entries that it would accept or refuse.
fn of_the_network() -> Vec<Seed> {
    let fixture = fixture();
    let chain = &fixture.chain;
    let mut seeds = Vec::new();
    for (at, bytes) in fixture.bundles.iter().enumerate() {
        seeds.push(Seed::new("core_bundle", format!("known-{at}"), bytes.as_slice()));
    }
    seeds.push(Seed::new("core_bundle", "vector", include_bytes!("vectors/election.bundle").as_slice()));
    // This seed pins the layout of archives: if it changes, they need another version number.
    let archives = MemoryArchives::default();
    chain.archive(definition(2, &[]).id, &archives).unwrap();
    seeds.extend(archives.files().values().map(|bytes| Seed::new("core_archive", "known", bytes.as_slice())));
    for (at, receipt) in fixture.receipts.iter().enumerate() {
        seeds.push(Seed::new("core_receipt", format!("known-{at}"), receipt.to_canonical()));
    }
    for (at, proof) in fixture.proofs.iter().chain(&fixture.sealed_proofs).enumerate() {
        seeds.push(Seed::new("core_proof", format!("known-{at}"), proof.to_canonical()));
    }
    let proof = fixture.sealed_proofs[0].to_canonical();
    seeds.push(Seed::new("core_canonical", "election-proof-1", canonical_input(ElectionProof::TAG, &proof).unwrap()));
    for (at, handover) in chain.handovers().iter().enumerate() {
        seeds.push(Seed::new("core_handover", format!("known-{at}"), handover.to_canonical()));
    }
    let election = definition(1, &["Ada", "Bob"]);
    let cast = |voter: u64, marks: &[u16]| Entry::Cast(ballot(chain.chain(), &election, &key(voter), marks));
    let next = chain.next_epoch(&[0, 1, 2, 3]);
    let sealed = vote(chain, &election, 5, 1, vec![sealed_selection()]);
    let opening = BallotOpening { contests: vec![vec![OpenedOption { value: 1, randomness: scalar(5) }]] };
    let challenge = Challenge { ballot: sealed.clone(), opening };
    let step = TrusteeStep::Ceremony(Box::new(dealers(1, 1, 1).1[0].commit()));
    let trustee = TrusteeAct { chain: chain.chain(), election: election.id, step, trustee: trustee_key(1).public() };
    let act = |act| chain.act(election.id, act);
    let entries = [
        ("cast", cast(5, &[1])),
        ("blank", cast(4, &[])),
        ("twice", cast(0, &[1])),
        ("stranger", cast(70, &[1])),
        ("overvote", cast(5, &[0, 1])),
        ("define", chain.act(definition(3, &["A"]).id, Act::Define(definition(3, &["A", "B"])))),
        ("close", act(Act::Advance { to: Phase::Closed })),
        ("cancel", act(Act::Cancel { reason: "Nobody stood".to_owned() })),
        ("roll", act(Act::SetRoll { size: u64::MAX })),
        ("change", chain.change(next)),
        ("sealed", Entry::Cast(sealed.sign(&key(5)))),
        ("challenge", Entry::challenge(challenge, &key(5))),
        ("trustee", Entry::trustee(trustee, &trustee_key(1))),
        ("close-ceremony", act(Act::CloseCeremonyPhase)),
        ("freeze", act(Act::FreezeRoll)),
        ("extend", act(Act::ExtendRoll { voters: 2, weight: 3, reason: "Forgotten".to_owned() })),
        ("withdraw", act(Act::Withdraw { contest: 0, option: 1, reason: "Bob has died".to_owned() })),
        ("prolong", act(Act::Prolong { until: Timestamp::MAX })),
        ("restore", act(Act::Restore { copied_at: Timestamp::default(), waited: true, until: Some(Timestamp::MAX) })),
        ("replace", replacement(chain, election.id, key(5).public(), 90)),
        ("certify", chain.certification(election.id, std::iter::once((voting_core::testing::chain::pseudonym(9), u64::MAX, 9)))),
    ];
    let (open, closed) = (&fixture.sealed, &fixture.closed);
    let marks = |place| [Selection::Marks(vec![place])];
    let of_sealed = [
        ("sealed-cast", open.cast(5, 1, &marks(0))),
        ("sealed-blank", open.cast(4, 1, &[Selection::Blank])),
        ("sealed-test", open.challenge(6, 1, &marks(1))),
        ("sealed-open-ballot", Entry::Cast(ballot(open.chain.chain(), open.election().definition(), &key(5), &[1]))),
        ("sealed-close", open.chain.act(open.id, Act::Advance { to: Phase::Closed })),
        ("sealed-part", closed.trustee(2, TrusteeStep::Decrypt(closed.part(2)))),
        ("sealed-part-twice", closed.trustee(1, TrusteeStep::Decrypt(closed.part(1)))),
    ];
    seeds.extend(of_sealed.iter().map(|(name, entry)| Seed::new("core_entry", *name, entry.to_canonical())));
    seeds.extend(entries.iter().map(|(name, entry)| Seed::new("core_entry", *name, entry.to_canonical())));
    let wish =
        voting_core::preference::PreferLeader { chain: chain.chain(), term: 1, views: 100, authority: authority_key(0).public() };
    seeds.push(Seed::new("core_entry", "prefer", Entry::prefer(wish, &authority_key(0)).to_canonical()));
    seeds
}

/// Seeds of format version 2.
fn of_the_mix() -> Vec<Seed> {
    let states = &fixture().mixed;
    let names = ["contribute", "confirm", "cast", "begin", "part", "shares"];
    let entry = |name: &str, entry: Entry| Seed::new("core_entry", format!("mixed-{name}"), entry.to_canonical());
    let mut seeds = Vec::new();
    for (name, state) in names.into_iter().zip(states) {
        let next = if name == "cast" { state.cast(5, 1, &answers(0, &[1, 2])) } else { state.trustee(1, state.steps(1).remove(0)) };
        state.chain.clone().append(std::slice::from_ref(&next)).expect("the seed reaches the end of its rule");
        seeds.push(entry(name, next));
    }
    let voting = &states[2];
    seeds.push(entry("test", voting.challenge(6, 1, &answers(1, &[0]))));
    let shared = charter(5, 3, (2, 3), Terms::shared_key(voting.sealed().ceremony().record()));
    for (name, charter) in [("short", voting.election().charter()), ("shared", shared)] {
        let input = canonical_input(Charter::TAG, &charter.to_canonical()).unwrap();
        seeds.push(Seed::new("core_canonical", format!("charter-{name}"), input));
        seeds.push(entry(name, voting.chain.act(charter.definition.id, charter.into_act())));
    }
    seeds.push(Seed::new("core_bundle", "mixed", include_bytes!("vectors/bundles/mixed.bundle").as_slice()));
    seeds
}

/// Seeds with questions, audiences and paper.
fn of_statutes() -> Vec<Seed> {
    let [voting, settled] = &fixture().statutes;
    let unmark = Act::Paper(PaperStep::Unmark { voter: voting_core::testing::chain::pseudonym(1) });
    let of_voting = [statutes::marks([2, 8]), unmark, Act::CountAudiences { sizes: statutes::SIZES.into() }];
    let acts = of_voting.into_iter().map(|act| voting.chain.act(voting.id, act));
    let counts = settled.tellers_acts().into_iter().step_by(2).map(|act| settled.chain.act(settled.id, act));
    let entries = acts.chain(counts).chain([voting.entitle(7..9), voting.vote(6, 1, statutes::answers(6, Selection::Blank))]);
    let entries = entries.enumerate().map(|(at, entry)| Seed::new("core_entry", format!("statutes-{at}"), entry.to_canonical()));
    let charter = canonical_input(Charter::TAG, &voting.election().charter().to_canonical()).unwrap();
    let majorities = ["more-than-3/4", "66,67 %"].into_iter().enumerate();
    let majorities = majorities.map(|(at, text)| Seed::new("core_text", format!("majority-{at}"), text));
    entries.chain([Seed::new("core_canonical", "charter-statutes", charter)]).chain(majorities).collect()
}

/// Seeds with each kind of proceeding.
fn of_proceedings() -> Vec<Seed> {
    let meeting = &fixture().meeting;
    let entry = |proceeding: Proceeding| meeting.chain.act(meeting.id, proceeding.into_act()).to_canonical();
    let counted = proceedings::decision(2, Manner::Hands, Some(Hands::new(3, 1, Some(0))), Ruling::Elected(vec!["Ada".to_owned()]));
    let kinds = crate::proceedings::every_kind().into_iter().chain([counted]).enumerate();
    kinds.map(|(at, proceeding)| Seed::new("core_entry", format!("proceeding-{at}"), entry(proceeding))).collect()
}

/// Seeds with a correction of each kind of place, and with the nominations' hash.
fn of_corrections() -> Vec<Seed> {
    use crate::corrections::{NOMINATIONS, PLACES, correct};
    let [voting, _] = &fixture().statutes;
    let entries = PLACES.map(|(place, _)| voting.chain.act(voting.id, correct(place, "Corrected")).to_canonical());
    let entries = entries.into_iter().enumerate().map(|(at, entry)| Seed::new("core_entry", format!("correction-{at}"), entry));
    let nominated = canonical_input(Charter::TAG, &crate::corrections::charter(Some(NOMINATIONS)).to_canonical()).unwrap();
    entries.chain([Seed::new("core_canonical", "charter-nominations", nominated)]).collect()
}

fn files() -> Vec<Seed> {
    let blt: [(&str, &[u8]); 6] = [
        ("documented", b"3 1\n-2\n5 1 3 0\n2 2=3 - 1 0\n(a7) 1 3 0\n1 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Board\"\n"),
        ("plain", b"2 1\n3 1 2 0\n2 2 1 0\n1 2 0\n0\nAda\nBob\n"),
        ("comments", b"\xef\xbb\xbf# a file\r\n2 2 # seats\r\n1 1 0\r\n\r\n0\r\n\"A \"\"B\"\"\"\r\n\"C\"\r\n\"T # t\"\r\n"),
        ("large", b"4 3\n18446744073709551615 1 0\n1 4 3 2 1 0\n0\n\"a\"\n\"b\"\n\"c\"\n\"d\"\n\"t\"\n"),
        ("withdrawn", b"4 2\n-1 -4\n7 2=3 0\n1 - - 2 0\n0\n\"a\"\n\"b\"\n\"c\"\n\"d\"\n"),
        ("empty", b""),
    ];
    let csv: [(&str, &[u8]); 6] = [
        ("ranks", b"rank1,rank2,rank3\nAda,Bob,\nBob,skipped,Ada\novervote,Ada,Bob\n\"Cyd, jr.\",,\n"),
        ("candidates", b"Ada,Bob,Cyd,count\n1,2,,4\n,1,1,2\n3,2,1,1\n"),
        ("scores", b"Ada,Bob,weight\n5,0,1\n3,4,2\n,,9\n"),
        ("marked", b"\xef\xbb\xbfballot,rank 1,rank 2\r\n1,Ada,Bob\r\n2,Bob,Ada\r\n"),
        ("quoted", b"\"A \"\"x\"\" B\",\"C\nD\"\n1,2\n2,1\n"),
        ("empty", b""),
    ];
    let times = [Timestamp::MAX.to_string(), Timestamp::default().to_string(), "2026-05-01T10:00:00.25+02:00".to_owned()];
    let mut texts: Vec<String> = times.into();
    texts.extend([Amount::new(1_234_567, 5).to_string(), Amount::new(u128::MAX, 38).to_string(), "0.5".to_owned()]);
    texts.extend(["byzantine", "majority", "7", "fixed", "elected", "round-robin:7", "schulze"].map(str::to_owned));
    texts.extend(["Škoda", "山田 太郎", "A\u{202E}da", "e\u{0301}", "one\ntwo", " x"].map(str::to_owned));
    let hash = fixture().ballots[0].hash();
    texts.extend([
        hash.code(),
        hash.to_string(),
        definition(1, &["a"]).id.to_string(),
        "ow3ge1r7 ow3ge1r7 ow3ge1r7 ow3ge1r7".to_owned(),
    ]);
    let texts = texts.into_iter().enumerate().map(|(at, text)| Seed::new("core_text", format!("{at:02}"), text));
    let blt = blt.into_iter().map(|(name, bytes)| Seed::new("core_blt", name, bytes));
    let csv = csv.into_iter().map(|(name, bytes)| Seed::new("core_csv", name, bytes));
    let rows: [&[Cell<'_>]; 2] =
        [&[Cell::Text("email"), Cell::Text("weight")], &[Cell::Text("ann@example.org"), Cell::Number(12.5)]];
    let tables = [
        ("comma", b"\xef\xbb\xbfa,b\r\n\r\n\"two\nlines\",2\r\n".to_vec()),
        ("windows", b"a;b\nM\xfcller;12,5\n;\n".to_vec()),
        ("utf-16", "\u{feff}a\tb\n1\t2\n".encode_utf16().flat_map(u16::to_le_bytes).collect()),
        ("xlsx", xlsx(&[&rows])),
        ("ods", ods(&rows)),
        ("xls", std::fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/../files/tests/workbooks/formatted.xls")).unwrap()),
        ("mac", b"a;b\rM\x9fller;Ren\x8e\r".to_vec()),
    ];
    let tables = tables.into_iter().map(|(name, bytes)| Seed::new("core_table", name, bytes));
    let ballots = BALLOTS.into_iter().map(|(name, text)| Seed::new("core_ballots", name, text));
    let rules = RULES.into_iter().map(|(name, text)| Seed::new("core_rules", name, text));
    blt.chain(csv).chain(texts).chain(tables).chain(ballots).chain(rules).collect()
}

/// Files of rules, and the tables that go with them.
const RULES: [(&str, &str); 4] = [
    (
        "toml",
        "method = 'meek-stv'\nseats = 2\nstv_limits = 'recount'\nties = [{ lowest = 'born' }, 'lot']\nconditions = [{ measure = 'votes', needs = '1/9' }]\ncandidates = [{ name = 'Ada', e = 'A', born = 1961-04-23 }, { name = 'bob', e = 'a' }]\n[[limits]]\nlabel = 'e'\nat_most = 1\n",
    ),
    (
        "json",
        "{\"ballot\":\"people\",\"method\":\"dhondt\",\"seats\":2,\"lists\":{\"order\":\"promote\",\"bar\":\"11/10\"},\"candidates\":[{\"name\":\"Ada\",\"list\":\"A\"},{\"name\":\"Bob\",\"list\":\"A\"},{\"name\":\"Cyd\",\"list\":\"B\"}]}",
    ),
    ("totals", "Council\n\nlist;candidate;votes;born\nRed;Ada;30;23.4.1961\nRed;Bob;36;4/23/1970\nBlue;Cyd;34;\nInvalid;;2\n"),
    ("answers", "Ada,Bob\nSupport,Oppose\nNeutral,Support\n"),
];

/// Sample ballots in every text format.
const BALLOTS: [(&str, &str); 14] = [
    ("ranks", "ballot id,Precinct,1st choice,2nd choice,count\n1,P-1,Ada,Bob|Cyd,2\n2,P-1,overvote,N/A,1\nTotal,,,,3\n"),
    ("candidates", "ward,Ada,Bob\n1,1,2\n1,2,1\n2,,1.0\n"),
    ("form", "Timestamp,Ranks [Ada],Ranks [Bob]\n2026-01-05,1st,2nd\n2026-01-05,,1st\n"),
    ("boxes", "Timestamp,Whom?\nx,\"Ada, Bob\"\ny,Bob\nz,Ada\n"),
    ("lines", "voter,rank,candidate\n1,1,Ada\n1,2,Bob\n2,1,Bob\n"),
    ("dominion", "E,5.1,,\n,,Chair (Vote For=1),Chair (Vote For=1)\n,,Ada(1),Bob(1)\nCvrNumber,BatchId,,\n1,1,1,0\n2,1,0,1\n"),
    ("clear-ballot", "BallotID,Choice_1_1:Chair:1:Vote For 1:Ada:Green,Choice_2_1:Chair:1:Vote For 1:Bob:Blue\n1,1,0\n2,0,1\n"),
    ("blt", "3 1 [nick a b c] [withdrawn c] 4 a b 0 3 b=c 0 0 \"Ada\" \"Green\" \"Bob\" \"\" \"Cyd\" \"Blue\" \"Title\""),
    ("preflib", "# DATA TYPE: toi\n# ALTERNATIVE NAME 1: Ada\n# ALTERNATIVE NAME 2: Bob\n5: 1,2\n2: {1,2}\n"),
    ("abif", "=Ada:[Ada Lark]\n4:Ada/5>Bob/2\n3:Bob/5,Ada/3\n"),
    ("condorcet", "#/Candidates: Ada ; Bob\n#/Weight Allowed: true\ntag || Ada > Bob ^7 * 5\n/EMPTY_RANKING/ * 2\n"),
    ("numbered", "2,1,\n12,1,\n8,2,1,\n\"Candidate 1\",\"Ada\",\"Green\",\n\"Candidate 2\",\"Bob\",\"Blue\",\n\"Ward\",\n"),
    ("debian", "Tally Sheet\n  Option 1--->: Ada\n/ Option 2-->: Bob\n|/\nV: 12 \tann\nV: -1 \tben\nV: 11 \tcat\n"),
    ("tally", "Ada Lark: 12\nBob Moor: 9\n"),
];

fn seeds() -> Vec<Seed> {
    [vectors(), of_the_network(), of_the_mix(), of_statutes(), of_proceedings(), of_corrections(), files()].concat()
}

#[test]
fn every_canonical_type_has_a_seed() {
    let types: BTreeSet<u8> = seeds().iter().filter(|seed| seed.target == "core_canonical").map(|seed| seed.bytes[0]).collect();
    assert_eq!(types.len(), CANONICAL_TYPES);
}

static ALL: LazyLock<[Target; TARGETS.len() + MORE_TARGETS.len()]> =
    LazyLock::new(|| [&TARGETS[..], MORE_TARGETS].concat().try_into().unwrap());

voting_core::corpus_tests!("core_", *ALL, seeds(), "..";
    core_canonical core_entry core_bundle core_receipt core_proof core_handover
    core_blt core_csv core_text core_table core_ballots core_archive core_rules);
