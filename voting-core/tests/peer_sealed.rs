//! Compares the library with the Python verifier on sealed and mixed elections. Beside each honest chain, a dishonest quorum
//! certifies forks of one block. Both must fail the same check with the same refusal code, or both accept the block.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::PathBuf;

use borsh::{BorshDeserialize, BorshSerialize};
use data_encoding::{BASE64, HEXLOWER};
use serde_json::json;
use voting_core::Canonical as _;
use voting_core::ballot::{Ballot, Selection};
use voting_core::election::{Charter, Contest, CountMethodId, ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, Terms};
use voting_core::entry::{Act, Challenge, Entry, TrusteeStep};
use voting_core::ids::Digest;
use voting_core::sealed::Point;
use voting_core::sealed::ceremony::{CeremonyMessage, Step};
use voting_core::sealed::mix::{MixStatement, MixStep};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::mixed::{answers, charter};
use voting_core::testing::sealed::{SealedChain, trustee_key, trustees};
use voting_core::testing::{Draws, TestChain, key};

use crate::common::bundles::{frames, with_votes};
use crate::common::elections::copy_of;
use crate::mix_rows::points_with;
use crate::peer::{agree, library_verdict, python};
use crate::sealed_ceremony::say;

const ACCEPTED: &str = "accepted";

/// Copies of a value with one bit flipped: in its first bytes, which hold numbers, and then in every point, scalar and hash.
/// Copies that no longer decode are left out.
fn damaged<T: BorshSerialize + BorshDeserialize>(value: &T, from: usize) -> Vec<T> {
    let bytes = borsh::to_vec(value).unwrap();
    let flip = |at: usize| {
        let mut bytes = bytes.clone();
        *bytes.get_mut(at)? ^= 1;
        borsh::from_slice(&bytes).ok()
    };
    (from..from + 4).chain((from + 4..bytes.len()).step_by(31)).filter_map(flip).collect()
}

struct Fork {
    /// The bundle's frame of the last block, in hexadecimal.
    block: String,
    /// The number of honest blocks before it.
    after: usize,
    /// Its entries, in base64.
    entries: Vec<String>,
    verdict: String,
}

/// The bundle of a fork. A meeting's has these entries even if they failed to define a vote.
fn bundle_with(fork: &SealedChain, entries: &[Entry]) -> Vec<u8> {
    let votes: Vec<_> = fork.election().votes().iter().copied().chain(entries.iter().filter_map(Entry::election)).collect();
    with_votes(fork, &votes)
}

/// An honest election, and the forks made along the way.
pub(crate) struct Trial {
    pub(crate) sealed: SealedChain,
    forks: Vec<Fork>,
    codes: BTreeSet<&'static str>,
}

impl Trial {
    /// One authority, because checking certificates is what takes Python longest.
    pub(crate) fn ready(charter: Charter, roll: u64) -> Self {
        Self::of(SealedChain::ready_under(TestChain::new(1), charter, roll).unwrap())
    }

    pub(crate) fn of(sealed: SealedChain) -> Self {
        Self { sealed, forks: Vec::new(), codes: BTreeSet::new() }
    }

    /// Notes what the library says to these entries as the next block. The honest chain stays as it is.
    pub(crate) fn fork(&mut self, entries: &[Entry]) {
        let mut fork = copy_of(&self.sealed);
        let code = fork.chain.append(entries).err().map(|refusal| refusal.code());
        if code.is_some() {
            fork.chain.append_unchecked(entries);
        }
        let bundle = bundle_with(&fork, entries);
        let verdict = code.map_or_else(
            || ACCEPTED.to_owned(),
            |code| format!("{} {code}", library_verdict(&bundle, &Default::default()).unwrap_or_default()),
        );
        let (contents, _) = frames(&bundle);
        let (block, after) = (HEXLOWER.encode(contents[contents.len() - 2]), self.sealed.chain.blocks.len());
        let entries = entries.iter().map(|entry| BASE64.encode(&entry.to_canonical())).collect();
        self.forks.push(Fork { block, after, entries, verdict });
        self.codes.extend(code);
    }

    pub(crate) fn fork_act(&mut self, act: Act) {
        self.fork(&[self.sealed.chain.act(self.sealed.id, act)]);
    }

    pub(crate) fn fork_step(&mut self, trustee: u16, step: TrusteeStep) {
        self.fork(&[self.sealed.trustee(trustee, step)]);
    }

    pub(crate) fn fork_ballot(&mut self, voter: u64, ballot: Ballot) {
        self.fork(&[Entry::Cast(ballot.sign(&key(voter)))]);
    }

    /// Records an entry, and then tries it a second time.
    pub(crate) fn record(&mut self, entry: Entry) {
        let entries = [entry];
        self.sealed.chain.append(&entries).unwrap();
        self.fork(&entries);
    }

    pub(crate) fn act(&mut self, act: Act) {
        self.record(self.sealed.chain.act(self.sealed.id, act));
    }

    pub(crate) fn certification(&self, voters: Range<u64>, weight: u64) -> Entry {
        self.sealed.chain.certification(self.sealed.id, voters.map(|voter| (pseudonym(voter), weight, voter)))
    }

    fn message(&self, trustee: u16, step: Step) -> TrusteeStep {
        TrusteeStep::Ceremony(Box::new(say(self.sealed.sealed().ceremony(), trustee, step)))
    }

    /// Records the steps of a trustee, after damaged copies of each and after other trustees have sent it as theirs.
    fn work_and_forge(&mut self, trustee: u16) {
        for step in self.sealed.steps(trustee) {
            if let TrusteeStep::Ceremony(signed) = &step {
                let sign = |message: CeremonyMessage| TrusteeStep::Ceremony(Box::new(message.sign(&trustee_key(trustee))));
                damaged(&signed.message, 63).into_iter().for_each(|message| self.fork_step(trustee, sign(message)));
                let unsigned = signed.message.clone().sign(&key(0));
                self.fork_step(trustee, TrusteeStep::Ceremony(Box::new(unsigned)));
            } else {
                damaged(&step, 1).into_iter().for_each(|step| self.fork_step(trustee, step));
            }
            (1..=5).for_each(|other| self.fork_step(other, step.clone()));
            self.record(self.sealed.trustee(trustee, step));
        }
    }

    /// Opens the election with these voters, and forges the first one's ballot and challenge before they are recorded.
    fn vote(&mut self, voters: Entry, [tested, chosen]: [&[Selection]; 2]) {
        self.record(voters);
        self.act(Act::Advance { to: Phase::Scheduled });
        self.act(Act::Advance { to: Phase::Open });
        let (ballot, opening) = self.sealed.prepare(0, 1, tested).challenge();
        for opening in damaged(&opening, 0) {
            self.fork(&[Entry::challenge(Challenge { ballot: ballot.clone(), opening }, &key(0))]);
        }
        self.record(Entry::challenge(Challenge { ballot: ballot.clone(), opening }, &key(0)));
        self.fork_ballot(0, ballot);

        let ballot = self.sealed.prepare(0, 1, chosen).ballot().clone();
        damaged(&ballot, 80).into_iter().for_each(|ballot| self.fork_ballot(0, ballot));
        for selections in [chosen.to_vec(), ballot.selections[..1].to_vec(), ballot.selections.iter().rev().cloned().collect()] {
            self.fork_ballot(0, Ballot { selections, ..ballot.clone() });
        }
        self.record(Entry::Cast(ballot.clone().sign(&key(0))));
        self.fork_ballot(1, Ballot { voter: key(1).public(), ..ballot });
        self.fork(&[self.sealed.challenge(0, 1, chosen)]);
    }

    /// The honest bundle and the forks, as JSON with one fork on each line.
    pub(crate) fn to_vector(&self) -> String {
        let line = |fork: &Fork| json!({ "after": fork.after, "entries": fork.entries, "verdict": fork.verdict }).to_string();
        let forks = self.forks.iter().map(line).collect::<Vec<_>>().join(",\n");
        format!("{{\"bundle\":\"{}\",\"forks\":[\n{forks}\n]}}\n", BASE64.encode(&self.sealed.bundle()))
    }

    /// Publishes the result and [compares](Trial::compare) the verifiers.
    #[track_caller]
    pub(crate) fn judge(mut self, name: &str, codes: &str) {
        self.sealed.chain.certify_and_publish(self.sealed.id).unwrap();
        self.compare(name, codes);
    }

    /// Compares the verifiers. The forks must have met at least the refusals in `codes`.
    #[track_caller]
    pub(crate) fn compare(self, name: &str, codes: &str) {
        let file = |ending: &str| PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("peer-{name}.{ending}"));
        let (bundle, forks) = (file("bundle"), file("forks"));
        std::fs::write(&forks, self.forks.iter().map(|fork| fork.block.as_str()).collect::<Vec<_>>().join("\n")).unwrap();
        agree(name, &self.sealed.bundle(), None);

        let judged = python("judge_forks.py", &[bundle.to_str().unwrap(), forks.to_str().unwrap()]);
        assert!(judged.status.success(), "{}", String::from_utf8_lossy(&judged.stderr));
        let verdicts = String::from_utf8(judged.stdout).unwrap();
        println!("{} forks: {:?}", self.forks.len(), self.codes);
        assert_eq!(verdicts.lines().count(), self.forks.len());
        let compared = (1..).zip(self.forks.iter().zip(verdicts.lines()));
        let differences: Vec<_> = compared
            .filter(|(_, (fork, peer))| fork.verdict != *peer)
            .map(|(line, (fork, peer))| format!("line {line}: the library says {}, the peer {peer}", fork.verdict))
            .collect();
        assert!(differences.is_empty(), "{}: {differences:#?}", forks.display());
        let missed: Vec<_> = codes.split_whitespace().filter(|code| !self.codes.contains(code)).collect();
        assert!(missed.is_empty(), "no fork was refused with {missed:?}");
    }
}

/// Of four trustees, one never comes and one complains. Voters have weights, and one votes again.
#[test]
fn a_long_ceremony_and_sums_are_judged_alike() {
    let mut summed = charter(1, 2, (2, 4), Terms::default());
    summed.definition.secrecy = Secrecy::Sealed(trustees(2, 4, 2));
    summed.definition.contests[1] =
        Contest { max_score: 2, allow_blank: false, ..Contest::new("Tea", CountMethodId::Score, ["A"]) };
    let says = |mark, score| [Selection::Marks(vec![mark]), Selection::Scores(vec![(0, score)])];
    let mut trial = Trial::ready(summed, 3);
    trial.fork_act(Act::SetRoll { size: 1 });
    trial.fork_act(Act::WeighRoll { size: 3, weight: 50_000_001 });
    trial.fork(&[trial.certification(0..3, 20_000_000)]);
    trial.fork_act(Act::Advance { to: Phase::Scheduled });
    trial.fork_act(Act::CloseCeremonyPhase);

    let late = trial.sealed.steps(4).remove(0);
    trial.work_and_forge(1);
    trial.sealed.work(&[2, 3]).unwrap();
    trial.act(Act::CloseCeremonyPhase);
    trial.fork_step(4, late);
    for _reveal_and_deal in 0..2 {
        trial.fork_step(1, trial.message(1, Step::Deal(Vec::new())));
        trial.work_and_forge(1);
        trial.sealed.work(&[2, 3]).unwrap();
    }
    for dealers in [vec![3], vec![4], vec![2, 1]] {
        trial.fork_step(3, trial.message(3, Step::Check(dealers)));
    }
    trial.sealed.send(3, trial.message(3, Step::Check(vec![1]))).unwrap();
    trial.fork_step(3, trial.message(3, Step::Check(Vec::new())));
    trial.sealed.work(&[1, 2]).unwrap();
    trial.fork_step(2, trial.message(2, Step::Open(Vec::new())));
    trial.work_and_forge(1);
    trial.fork_act(Act::CloseCeremonyPhase);
    trial.work_and_forge(1);
    trial.sealed.work(&[2, 3]).unwrap();
    trial.fork_act(Act::CloseCeremonyPhase);

    trial.vote(trial.certification(0..2, 700), [&says(1, 2), &says(0, 1)]);
    let close = trial.sealed.chain.act(trial.sealed.id, Act::Advance { to: Phase::Closed });
    trial.fork(&[close, trial.sealed.trustee(1, TrusteeStep::Decrypt(trial.sealed.part(1)))]);
    trial.record(trial.certification(2..3, 5));
    let ballots = [(1, 1, says(0, 2)), (2, 1, says(1, 1)), (0, 2, says(1, 2))];
    trial.sealed.chain.append(&ballots.map(|(voter, sequence, says)| trial.sealed.cast(voter, sequence, &says))).unwrap();
    trial.act(Act::Advance { to: Phase::Closed });
    trial.fork_act(Act::Tally { report: Digest([1; 32]) });
    let mut excluded = trial.sealed.part(1);
    excluded.trustee = 4;
    trial.fork_step(4, TrusteeStep::Decrypt(excluded));
    trial.work_and_forge(3);
    trial.fork_step(3, TrusteeStep::Decrypt(trial.sealed.part(3)));
    let spare = trial.sealed.part(2);
    trial.sealed.work(&[1]).unwrap();
    trial.fork_step(2, TrusteeStep::Decrypt(spare));
    trial.judge(
        "summed",
        "roll_below_min_ballots sealed_weight ceremony_unfinished ceremony_too_few ceremony_other ceremony_signature \
         ceremony_excluded ceremony_commitment ceremony_proof ceremony_recipients ceremony_complaints ceremony_twice \
         ceremony_openings ceremony_share ceremony_unsigned ceremony_transcript not_a_trustee duplicate_ballot sealed_opening \
         ballot_voided ciphertext_seen sealed_open sealed_contests sealed_options sealed_point sealed_range sealed_limit \
         too_few_ballots not_decrypted sealed_decryption_trustee sealed_decryption_sums sealed_decryption_proof \
         sealed_decryption_twice already_decrypted",
    );
}

/// Mixes of one part with one value damaged and every hash adjusted, so that only the proof can expose them.
fn false_mixes(sealed: &SealedChain, trustee: u16) -> Vec<[Entry; 2]> {
    let [TrusteeStep::Mix(MixStep::Begin(begin)), TrusteeStep::Mix(MixStep::Part(part))] = &sealed.steps(trustee)[..] else {
        panic!("a short list is mixed in one part")
    };
    let election = *sealed.sealed().seal().unwrap().verifier().election();
    let adjusted = damaged(&(begin.clone(), part.clone()), 2 + 4 * 64).into_iter().map(|(mut begin, mut part)| {
        begin.links = part.links();
        part.attempt = MixStatement::new(election, 1, trustee, sealed.sealed().mixes()[0].list()).challenges(&begin).attempt;
        [MixStep::Begin(begin), MixStep::Part(part)].map(|step| sealed.trustee(trustee, TrusteeStep::Mix(step)))
    });
    adjusted.collect()
}

/// Rows of two points, among them a blank and an invalid one. A dealer must open a share, and a trustee stalls.
#[test]
fn a_short_ceremony_and_a_mix_are_judged_alike() {
    let mut trial = Trial::ready(charter(1, 31, (2, 3), Terms::short_ceremony()), 3);
    trial.fork_act(Act::SetRoll { size: 100_001 });
    trial.fork_act(Act::WeighRoll { size: 3, weight: 4 });
    trial.fork(&[trial.certification(0..1, 2)]);
    trial.fork_step(1, trial.message(1, Step::Deal(Vec::new())));
    trial.work_and_forge(1);
    trial.sealed.work(&[2, 3]).unwrap();
    trial.work_and_forge(1);
    let dealings = trial.sealed.sealed().ceremony().dealings();
    trial.sealed.send(3, trial.message(3, Step::Confirm { dealings, complaints: vec![1] })).unwrap();
    trial.sealed.work(&[2]).unwrap();
    trial.work_and_forge(1);
    trial.fork_step(1, trial.message(1, Step::Sign(dealings)));

    trial.vote(trial.certification(0..3, 1), [&answers(0, &[4, 30]), &answers(1, &[30, 0, 7])]);
    for (voters, weight) in [(1, 2), (100_000, 100_000)] {
        trial.fork_act(Act::ExtendRoll { voters, weight, reason: "Forgotten".to_owned() });
    }
    let skips_a_rank = [points_with(&[1, 3]).next().unwrap(), Point([0; 32])];
    trial.sealed.chain.append(&[trial.sealed.cast(1, 1, &answers(0, &[])), trial.sealed.cast_points(2, 1, &skips_a_rank)]).unwrap();
    trial.act(Act::Withdraw { contest: 1, option: 30, reason: "Moved away".to_owned() });
    trial.act(Act::Advance { to: Phase::Closed });

    let lies = false_mixes(&trial.sealed, 2);
    lies.iter().for_each(|lie| trial.fork(lie));
    let (stalled, waiting) = (trial.sealed.steps(2), trial.sealed.steps(1));
    let [TrusteeStep::Mix(MixStep::Begin(begin)), TrusteeStep::Mix(MixStep::Part(part))] = &stalled[..] else { panic!() };
    let different_begins = [1, 2, 3, 4].map(|change| {
        let mut begin = begin.clone();
        begin.links.answered.0[0] ^= change;
        trial.sealed.trustee(2, TrusteeStep::Mix(MixStep::Begin(begin)))
    });
    trial.fork(&different_begins);
    trial.sealed.send(2, stalled[0].clone()).unwrap();
    let mut early = part.clone();
    early.number = 1;
    let early = trial.sealed.trustee(2, TrusteeStep::Mix(MixStep::Part(early)));
    trial.fork(&[early]);
    for _second in 0..5 {
        trial.fork_step(1, waiting[0].clone());
        trial.sealed.chain.append(&[]).unwrap();
    }
    trial.work_and_forge(1);
    trial.fork_step(2, stalled[1].clone());
    trial.fork_step(1, TrusteeStep::Decrypt(trial.sealed.part(1)));
    trial.fork_step(1, trial.sealed.steps(3).remove(0));
    trial.sealed.work(&[3]).unwrap();
    trial.fork_step(2, waiting[0].clone());
    trial.work_and_forge(2);
    trial.sealed.work(&[3]).unwrap();
    trial.judge(
        "mixed",
        "mix_roll mix_weight ceremony_phase ceremony_proof ceremony_transcript ceremony_share sealed_opening sealed_point \
         sealed_range mix_contest mix_point mix_link mix_order mix_proof mix_attempts mix_busy mix_stale mix_twice mix_complete \
         mix_unfinished mix_share_proof",
    );
}

/// 138 rows of four points need two parts and two batches. The server alone holds the key.
#[test]
fn a_list_in_several_parts_is_judged_alike() {
    const VOTERS: u64 = 138;
    let (mut secret, mut server) = (charter(1, 100, (1, 1), Terms::default()), trustees(1, 1, 1));
    server.trustees[0].name = SERVER_TRUSTEE.to_owned();
    secret.definition.secrecy = Secrecy::Sealed(server);
    let candidates = (0..100).map(|number| format!("Candidate {number}"));
    secret.definition.contests = vec![Contest::new("Chair", CountMethodId::InstantRunoff, candidates)];
    let mut trial = Trial::ready(secret, VOTERS);
    trial.sealed = trial.sealed.opened(VOTERS).unwrap();
    let (sealer, mut draws) = (trial.sealed.sealer(), Draws::new("ballots"));
    let ballots = (0..VOTERS).map(|voter| {
        let ranking = &answers(0, &[voter as u16 % 60, 99 - voter as u16 % 7])[1..];
        Entry::Cast(sealer.seal(key(voter).public(), 1, ranking, &mut draws).unwrap().cast(&key(voter)))
    });
    trial.sealed.chain.append(&ballots.collect::<Vec<_>>()).unwrap();
    trial.sealed.advance(Phase::Closed).unwrap();

    let mix = trial.sealed.steps(1);
    let mut ahead = copy_of(&trial.sealed);
    mix.iter().for_each(|step| ahead.send(1, step.clone()).unwrap());
    let steps: Vec<_> = mix.into_iter().chain(ahead.steps(1)).map(|step| ahead.trustee(1, step)).collect();
    assert_eq!(steps.len(), 6, "a beginning, two parts, two batches and the sums");
    trial.fork(&[steps[0].clone(), steps[2].clone()]);
    trial.sealed.chain.append(&steps[..3]).unwrap();
    trial.fork(&steps[4..5]);
    trial.fork(&[steps[3].clone(), steps[5].clone()]);
    trial.sealed.chain.append(&steps[3..]).unwrap();
    trial.judge("parts", "mix_order mix_unfinished");
}

/// A ready election may be defined again, so every fork is a definition.
#[test]
fn charters_are_judged_alike() {
    let mut board = Trial::ready(charter(2, 3, (2, 2), Terms::short_ceremony()), 1).sealed;
    let unfinished = board.sealed().ceremony().record();
    board.carry_out_ceremony().unwrap();
    let record = board.sealed().ceremony().record();
    let shared = charter(1, 3, (2, 2), Terms::shared_key(record.clone()));
    let mut trial = Trial::ready(shared.clone(), 1);

    let ranked = shared.definition;
    let with = |contest: Contest| ElectionDefinition { contests: vec![contest], ..ranked.clone() };
    let of = |method, options: u16| Contest::new("Who?", method, (0..options).map(|number| number.to_string()));
    let definitions = [
        ElectionDefinition { secrecy: Secrecy::Open, ..ranked.clone() },
        ElectionDefinition { secrecy: Secrecy::Sealed(trustees(1, 2, 1)), ..ranked.clone() },
        ElectionDefinition { secrecy: Secrecy::Sealed(trustees(3, 2, 1)), ..ranked.clone() },
        ElectionDefinition { secrecy: Secrecy::Sealed(trustees(2, 2, 0)), ..ranked.clone() },
        with(of(CountMethodId::Borda, 100)),
        with(of(CountMethodId::Borda, 101)),
        with(Contest { allow_blank: false, ..of(CountMethodId::Plurality, 169) }),
        with(Contest { allow_blank: false, ..of(CountMethodId::Plurality, 170) }),
        with(Contest { max_score: 3, max: 1, ..of(CountMethodId::Score, 2) }),
    ];
    for definition in definitions {
        trial.fork_act(Act::Define(definition.clone()));
        for terms in [Terms::default(), Terms::short_ceremony(), shared.terms.clone()] {
            trial.fork_act(Act::DefineWithTerms { definition: definition.clone(), terms });
        }
    }
    for record in damaged(&record, 0).into_iter().step_by(4).chain([unfinished]) {
        trial.fork_act(Act::DefineWithTerms { definition: ranked.clone(), terms: Terms::shared_key(record) });
    }
    trial.fork_act(Act::CloseCeremonyPhase);
    trial.fork_step(1, trial.message(1, Step::Check(Vec::new())));

    trial.sealed = trial.sealed.opened(1).unwrap();
    trial.record(trial.sealed.cast(0, 1, &answers(0, &[2, 1])));
    trial.act(Act::Advance { to: Phase::Closed });
    let mut ahead = copy_of(&trial.sealed);
    let mut steps = Vec::new();
    for trustee in [1, 2, 1] {
        steps.extend(ahead.steps(trustee).into_iter().map(|step| ahead.trustee(trustee, step)));
        ahead.work(&[trustee]).unwrap();
    }
    trial.fork(&steps[..4]);
    trial.fork(&steps[..5]);
    trial.sealed.work(&[1, 2, 1, 2]).unwrap();
    agree("version-1-with-terms", &[b"voting/bundle/v1", &trial.sealed.bundle()[16..]].concat(), Some("format"));
    trial.judge("charters", "invalid_definition wrong_phase ceremony_phase mix_block_full");
}

#[test]
fn the_peer_names_the_level_of_secrecy() {
    let mut with_server = trustees(1, 2, 1);
    with_server.trustees[0].name = SERVER_TRUSTEE.to_owned();
    let levels = [
        (Secrecy::Open, "open"),
        (Secrecy::Sealed(with_server.clone()), "secret"),
        (Secrecy::Sealed(voting_core::election::Trustees { threshold: 2, ..with_server }), "guarded by trustees"),
    ];
    for (secrecy, level) in levels {
        let (mut chain, election) = (TestChain::new(1), charter(1, 2, (1, 1), Terms::default()).definition);
        let id = election.id;
        chain.append(&[chain.act(id, Charter::from(ElectionDefinition { secrecy, ..election }).into_act())]).unwrap();
        let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("peer-level.bundle");
        std::fs::write(&file, SealedChain { chain, id, dealers: Vec::new() }.bundle()).unwrap();
        let said = String::from_utf8(python("verify_bundle.py", &[file.to_str().unwrap()]).stdout).unwrap();
        assert!(said.ends_with(&format!("Level of secrecy: {level}.\n")), "{said}");
    }
}
