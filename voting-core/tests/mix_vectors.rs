//! Format version 2, pinned byte for byte: `vectors/mixed.json`, and three whole elections in `vectors/bundles/`.
//!
//! Random bytes are drawn as in `sealed_vectors.rs`. A mixed contest draws r and then the proof's nonce for each ciphertext. The
//! vectors `ceremony`, `ballot`, `mix` and `shares` are all of the election in `mixed.bundle`.
//!
//! To change the format deliberately, regenerate the files:
//! `VOTING_BLESS=1 cargo test -p voting-core-tests mix_vectors::`.

use serde_json::{Value, json};
use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, Phase, Terms};
use voting_core::entry::{Act, TrusteeStep};
use voting_core::sealed::Point;
use voting_core::sealed::mix::{MixStatement, MixStep, decode_row, encode_row};
use voting_core::testing::mixed::{answers, charter, open};
use voting_core::testing::sealed::{SealedChain, trustee_key};
use voting_core::testing::{Draws, TestChain, key};

use crate::common::pinned::{hex, pin, to_file};
use crate::common::sealed::{encode, hash};
use crate::mix_rows::points_with;

fn charter_vector(name: &str, charter: &Charter) -> Value {
    let chain = TestChain::new(4).chain();
    let (bytes, act) = (hex(charter), hex(&charter.clone().into_act()));
    json!({"kind": "charter", "name": name, "format": charter.format(), "bytes": bytes, "digest": charter.digest(), "chain": chain,
        "context": charter.context(chain), "act": act})
}

fn rows() -> Vec<Value> {
    let contest = |options| charter(1, options, (1, 1), Terms::default()).definition.contests.remove(1);
    let vector = |name: &str, options, points: Vec<Point>| {
        let selection = decode_row(&contest(options), &points).map(|selection| hex(&selection));
        json!({"kind": "row", "name": name, "method": "schulze", "options": options, "points": points, "selection": selection})
    };
    let valid = |name, options, selection| {
        vector(name, options, encode_row(&contest(options), &selection).unwrap().iter().map(encode).collect())
    };
    let invalid = |name, bytes: &[u8], later| vector(name, 3, points_with(bytes).skip(later).take(1).collect());
    vec![
        valid("blank", 3, Selection::Blank),
        valid("a strict ranking", 3, Selection::Ranking(Ranking::strict([2, 0]))),
        valid("a shared rank", 3, Selection::Ranking(Ranking::from_tiers([vec![1], vec![0, 2]]))),
        valid("all of a hundred", 100, Selection::Ranking(Ranking::strict((0..100).rev()))),
        invalid("not the lowest counter", &[2, 0, 1], 1),
        invalid("padding", &[2, 0, 1, 1], 0),
        invalid("a skipped rank", &[1, 0, 3], 0),
    ]
}

fn generators() -> Vec<Value> {
    let derived = |index: u32| {
        curve25519_dalek::RistrettoPoint::from_uniform_bytes(&hash("voting/mix-generator/v2", &[&index.to_le_bytes()]))
    };
    [0, 1, u32::MAX].map(|index| json!({"kind": "generator", "index": index, "point": encode(&derived(index))})).into()
}

fn ceremony(sealed: &SealedChain) -> Value {
    let (ceremony, secrets) = (sealed.sealed().ceremony(), [1, 2, 3].map(|index| hex(&trustee_key(index).to_seed())));
    let shares: Vec<_> = sealed.dealers.iter().map(|dealer| hex(&dealer.finish(ceremony).unwrap())).collect();
    json!({"kind": "ceremony", "secret_keys": secrets, "record": hex(&ceremony.record()), "hash": ceremony.hash(),
        "dealings": ceremony.dealings(), "outcome": ceremony.outcome(), "shares": shares})
}

fn ballot(sealed: &SealedChain) -> Value {
    let (election, selections, seed) = (sealed.sealed().seal().unwrap().election(), answers(1, &[30, 0, 7]), "a mixed ballot");
    let (ballot, opening) = sealed.sealer().seal(key(0).public(), 1, &selections, &mut Draws::new(seed)).unwrap().challenge();
    json!({"kind": "ballot", "charter": hex(&sealed.election().charter()), "election_hash": election.hash(), "key": election.key,
        "voter": ballot.voter, "sequence": 1, "selections": hex(&selections), "seed": seed, "ballot": hex(&ballot), "opening": hex(&opening)})
}

/// The vector of a trustee's next mix or shares, which are then recorded.
fn work(sealed: &mut SealedChain, trustee: u16) -> Value {
    let (seal, list, steps) = (sealed.sealed().seal().unwrap(), sealed.sealed().mixes()[0].list(), sealed.steps(trustee));
    let election = seal.election().hash();
    let mut vector = json!({"kind": "shares", "election_hash": election, "key": seal.election().key, "contest": 1, "trustee": trustee,
        "trustee_key": seal.trustees()[usize::from(trustee) - 1].public, "width": list.width(), "list": list.slice(0..list.rows()),
        "list_hash": list.hash(), "steps": steps.iter().map(hex).collect::<Vec<_>>()});
    if let TrusteeStep::Mix(MixStep::Begin(begin)) = &steps[0] {
        let challenges = MixStatement::new(election, 1, trustee, list).challenges(begin);
        vector["kind"] = json!("mix");
        (vector["seed"], vector["challenge"], vector["attempt"]) =
            (json!(challenges.seed), json!(challenges.challenge), json!(challenges.attempt));
    }
    sealed.work(&[trustee]).unwrap();
    vector
}

/// 2 of 3 trustees and 31 candidates, with a replaced, a tested, a blank and an invalid ballot, a withdrawal and a stalled mix.
fn mixed(vectors: &mut Vec<Value>) -> SealedChain {
    let mut sealed = open(charter(1, 31, (2, 3), Terms::short_ceremony()), 6);
    vectors.extend([ceremony(&sealed), ballot(&sealed)]);
    let rankings: [&[u16]; 4] = [&[0, 1], &[30, 0, 2], &[], &[1, 30]];
    let mut entries: Vec<_> =
        (0..).zip(rankings).map(|(voter, ranking)| sealed.cast(voter, 1, &answers(voter as u16 % 2, ranking))).collect();
    entries.push(sealed.cast_points(4, 1, &[points_with(&[1, 3]).next().unwrap(), Point([0; 32])]));
    entries.push(sealed.challenge(5, 1, &answers(0, &[4, 30])));
    entries.push(sealed.cast(0, 2, &answers(1, &[30, 1])));
    entries.push(sealed.chain.act(sealed.id, Act::Withdraw { contest: 1, option: 2, reason: "Moved away".to_owned() }));
    sealed.chain.append(&entries).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed.send(2, sealed.steps(2).remove(0)).unwrap();
    for _ in 0..5 {
        sealed.chain.append(&[]).unwrap();
    }
    vectors.extend([3, 1, 1, 3].map(|trustee| work(&mut sealed, trustee)));
    sealed
}

fn small(chain: TestChain, charter: Charter, selections: &[Selection], visits: &[u16]) -> SealedChain {
    let mut sealed = SealedChain::ready_under(chain, charter, 2).unwrap().opened(2).unwrap();
    sealed.chain.append(&[0, 1].map(|voter| sealed.cast(voter, 1, selections))).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed.work(visits).unwrap();
    sealed
}

#[test]
fn the_files_are_what_the_library_makes() {
    let mut vectors = [rows(), generators()].concat();
    let mut summed = charter(2, 3, (2, 3), Terms::short_ceremony());
    summed.definition.contests.pop();
    let short = small(TestChain::new(4), summed.clone(), &answers(1, &[])[..1], &[1, 2]);
    let sharing = charter(3, 3, (2, 3), Terms::shared_key(short.sealed().ceremony().record()));
    let shared = small(TestChain::new(4), sharing.clone(), &answers(0, &[2, 1]), &[1, 2, 2, 3]);
    vectors.extend([
        charter_vector("nothing new", &summed.definition.clone().into()),
        charter_vector("a mixed contest", &charter(4, 3, (1, 1), Terms::default())),
        charter_vector("a short ceremony", &summed),
        charter_vector("a shared key", &sharing),
    ]);
    let elections = [("mixed", mixed(&mut vectors)), ("short-ceremony", short), ("shared-key", shared)];
    let bundles = elections.map(|(name, mut sealed)| {
        sealed.chain.certify_and_publish(sealed.id).unwrap();
        voting_core::verify(sealed.bundle()).unwrap();
        (format!("bundles/{name}.bundle"), sealed.bundle())
    });
    for (name, made) in bundles {
        pin(&name, made);
    }
    pin("mixed.json", to_file(&vectors));
}
