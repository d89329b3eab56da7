//! Sealed elections over HTTP: their life cycle, and the gateway's own checks.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use reqwest::Method;
use serde_json::{Value, json};
use voting_core::ballot::{Ballot, Selection};
use voting_core::codec::Canonical;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::election::{Trustee, Trustees};
use voting_core::entry::{Challenge, Entry, TrusteeAct, TrusteeStep};
use voting_core::epoch::change::Epochs;
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::receipt::ElectionProof;
use voting_core::sealed::ceremony::{Ceremony, CeremonyRecord, Dealer};
use voting_core::sealed::{SealedContest, Sealer};
use voting_core::seams::BallotQueue;
use voting_gateway::Config;

use crate::support::held::Held;
use crate::support::{Gateway, expect_problem, expect_status, key_of, new_election, roomy};

fn trustee(number: u64) -> SigningKey {
    key_of(900 + number)
}

fn sealing(threshold: u16, number: u64) -> Value {
    let named = (1..=number).map(|n| json!({"name": format!("Trustee {n}"), "key": trustee(n).public()}));
    json!({"threshold": threshold, "min_ballots": 1, "trustees": named.collect::<Vec<_>>()})
}

fn too_many_to_mix() -> Value {
    let options: Vec<_> = (0..=100).map(|number| json!({"name": format!("Option {number}")})).collect();
    json!([{"title": "Rank", "method": "schulze", "options": options}])
}

fn body(entry: &Entry) -> Value {
    json!({ "entry": BASE64.encode(entry.to_canonical()) })
}

/// A sealed election with alice and bob on its roll.
pub(crate) async fn draft(gateway: &Gateway, admin: &str, sealing: Value) -> String {
    let id = gateway
        .draft(admin, |election| {
            election.as_object_mut().unwrap().remove("secrecy");
            election["sealing"] = sealing;
        })
        .await;
    let voters = json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com"}]});
    assert_eq!(gateway.post(&format!("/elections/{id}/voters"), Some(admin), voters).await.0, 200);
    id
}

/// A sealed election in progress.
struct Sealed<'g> {
    gateway: &'g Gateway,
    id: String,
}

impl Sealed<'_> {
    fn act(&self, number: u64, step: TrusteeStep) -> Entry {
        let chain = self.gateway.network.identity().genesis.chain_id(PartitionId(0));
        let key = trustee(number);
        let election = self.id.parse().unwrap();
        Entry::trustee(TrusteeAct { chain, election, step, trustee: key.public() }, &key)
    }

    async fn post(&self, entry: &Entry) -> (u16, Value) {
        self.gateway.post(&format!("/elections/{}/trustees", self.id), None, body(entry)).await
    }

    async fn shown(&self) -> Value {
        self.gateway.get(&format!("/elections/{}", self.id), None).await.1
    }

    async fn ceremony(&self) -> Ceremony {
        let answer = expect_status(200, self.gateway.get(&format!("/elections/{}/ceremony", self.id), None).await);
        let record = BASE64.decode(answer["record"].as_str().unwrap()).unwrap();
        Ceremony::replay(&CeremonyRecord::from_canonical(&record).unwrap()).unwrap()
    }

    /// Returns a trustee's next ceremony entry.
    async fn step(&self, number: u64) -> Option<Entry> {
        let ceremony = self.ceremony().await;
        let dealer = Dealer::of_key(&ceremony.record().setup, trustee(number)).unwrap();
        let said = dealer.next_step(&ceremony).unwrap()?;
        Some(self.act(number, TrusteeStep::Ceremony(Box::new(said))))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sealed_election_runs_over_http() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = draft(&gateway, &admin, sealing(2, 3)).await;
    let sealed = Sealed { gateway: &gateway, id: id.clone() };
    expect_problem(409, "wrong_phase", gateway.get(&format!("/elections/{id}/ceremony"), None).await);
    let publish = format!("/elections/{id}/publish");
    let (_, ready) = gateway.post(&publish, Some(&admin), json!({})).await;
    assert_eq!((&ready["phase"], &ready["sealing"]["ceremony"]), (&json!("ready"), &json!("commit")));
    assert_eq!(gateway.post(&publish, Some(&admin), json!({})).await.1["code"], "ceremony_unfinished");

    // The third trustee is absent.
    for number in [1, 2] {
        let step = sealed.step(number).await.unwrap();
        assert_eq!(sealed.post(&step).await.0, 201);
        assert_eq!(sealed.post(&step).await.1["code"], "duplicate_ballot", "once is enough");
    }
    let close = format!("/elections/{id}/ceremony/close");
    let alice = gateway.login("alice").await;
    assert_eq!(gateway.post(&close, None, json!({})).await.0, 401);
    assert_eq!(gateway.post(&close, Some(&alice), json!({})).await.1["code"], "role_required");
    let (status, closed) = gateway.post(&close, Some(&admin), json!({})).await;
    assert_eq!((status, &closed["phase"], &closed["waits_for"]), (200, &json!("reveal"), &json!([1, 2])));
    while let Some(number) = sealed.ceremony().await.missing().first().copied() {
        let step = sealed.step(number.into()).await.unwrap();
        assert_eq!(sealed.post(&step).await.0, 201);
    }
    gateway.post(&publish, Some(&admin), json!({})).await;
    gateway.post(&format!("/elections/{id}/open"), Some(&admin), json!({})).await;
    assert_eq!(gateway.get("/elections", None).await.1[0]["secrecy"], "sealed");
    let shown = sealed.shown().await;
    assert_eq!((&shown["phase"], &shown["secrecy"]), (&json!("open"), &json!("sealed")));
    let active: Vec<_> = shown["sealing"]["trustees"].as_array().unwrap().iter().map(|trustee| trustee["active"] == true).collect();
    assert_eq!(active, [true, true, false]);

    // The certified proof contains the context that ballots are bound to.
    let (_, answer) = gateway.get(&format!("/elections/{id}/proof"), None).await;
    let proof = ElectionProof::from_canonical(&BASE64.decode(answer["proof"].as_str().unwrap()).unwrap()).unwrap();
    let epochs = Epochs::founded(&gateway.network.identity().genesis, PartitionId(0)).unwrap();
    let (certified, _) = proof.verify(&epochs).unwrap();
    assert_eq!((certified.id.to_string(), json!(certified.context)), (id.clone(), shown["ballot_context"].clone()));
    let mut lie = proof.clone();
    lie.summary.context.0[0] ^= 1;
    assert!(lie.verify(&epochs).is_err(), "another key is not certified");

    // On request, the proof brings along what verifying it takes.
    let (_, rooted) = gateway.get(&format!("/elections/{id}/proof?trust_root=true"), None).await;
    let genesis = BASE64.encode(gateway.network.identity().genesis.to_canonical());
    assert_eq!((&rooted["genesis"], &rooted["handovers"]), (&json!(genesis), &json!([])));
    assert!(answer.get("genesis").is_none());

    let voter = key_of(1);
    gateway.certify(&id, &alice, &voter).await;
    let parse = |field: &str| shown["sealing"][field].as_str().unwrap().to_owned();
    let contest = SealedContest::marks(3, 1, 1, true).unwrap();
    let election: ElectionId = id.parse().unwrap();
    let sealer =
        Sealer::new(election, parse("election_hash").parse().unwrap(), &parse("key").parse().unwrap(), vec![contest]).unwrap();
    let seal = |seed: &[u8]| sealer.seal(voter.public(), 1, &[Selection::Marks(vec![0])], &mut HashRng::new(seed)).unwrap();
    // A forged proof is refused here, with its code; so is a forged signature.
    let mut forged = seal(b"forged").cast(&voter).ballot;
    if let Selection::Sealed(selection) = &mut forged.selections[0] {
        selection.options.swap(0, 1);
    }
    expect_problem(422, "sealed_range", gateway.cast(&id, &Ballot::sign(forged, &voter)).await);
    // An earlier client's challenge succeeds and voids its ballot, but is not recorded.
    let (ballot, opening) = seal(b"tested").challenge();
    let challenge = Entry::challenge(Challenge { ballot: ballot.clone(), opening }, &voter);
    let challenges = format!("/elections/{id}/challenges");
    assert_eq!(gateway.post(&challenges, None, body(&challenge)).await, (201, json!({"height": 0, "index": 0})));
    expect_problem(409, "ballot_voided", gateway.cast(&id, &ballot.sign(&voter)).await);
    assert_eq!(gateway.cast(&id, &seal(b"cast").cast(&voter)).await.0, 201);
    assert_eq!(sealed.shown().await["sealing"]["challenged"], 0);
    for token in [None, Some(alice.as_str()), Some(admin.as_str())] {
        let (status, hidden) = gateway.get(&format!("/elections/{id}/results"), token).await;
        assert_eq!((status, &hidden["code"]), (403, &json!("results_hidden")), "nobody knows how it stands");
    }

    let close = format!("/elections/{id}/close");
    assert_eq!(gateway.post(&close, Some(&admin), json!({})).await.1["phase"], "closed");
    let ceremony = sealed.ceremony().await;
    for number in [1, 2] {
        let share = Dealer::of_key(&ceremony.record().setup, trustee(number)).unwrap().finish(&ceremony).unwrap();
        let state = gateway.network.replica().state();
        let sums = state.election(election).unwrap().sealed().unwrap().sums().unwrap().clone();
        let part = share.decrypt(&sums, 1, &mut HashRng::new(b"part")).unwrap();
        let mut wrong = part.clone();
        wrong.contests[0].swap(0, 1);
        assert_eq!(sealed.post(&sealed.act(number, TrusteeStep::Decrypt(wrong))).await.1["code"], "sealed_decryption_proof");
        assert_eq!(sealed.post(&sealed.act(number, TrusteeStep::Decrypt(part))).await.0, 201);
    }
    // With a single ballot, only the organiser sees the result before publication.
    let election = format!("/elections/{id}");
    let (_, shown) = gateway.get(&election, Some(&admin)).await;
    assert_eq!(shown["discloses"], json!({"few": 1, "alike": []}));
    assert_eq!(gateway.get(&election, None).await.1.get("discloses"), None);
    assert_eq!(gateway.get(&format!("{election}/bundle"), None).await.1["code"], "results_hidden");
    let (_, published) = gateway.post(&close, Some(&admin), json!({})).await;
    assert_eq!((&published["phase"], published.get("discloses")), (&json!("published"), None));
    assert_eq!(gateway.send(Method::GET, &format!("{election}/bundle"), None, None).await.status(), 200);
    let (status, result) = gateway.get(&format!("/elections/{id}/results"), None).await;
    assert_eq!((status, &result["contests"][0]["options"][0]["votes"], &result["total_votes"]), (200, &json!(1), &json!(1)));
    gateway.stop().await;
}

/// Ending a phase excludes only the trustees missing from that phase.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_who_end_a_phase_of_the_ceremony_end_one() {
    let gateway = Gateway::start().await;
    let held = Held::new(Arc::clone(&gateway.state.backend().queue));
    let there = gateway.another(|backend| backend.queue = Arc::clone(&held) as Arc<dyn BallotQueue>).await;
    let admin = gateway.login("admin").await;
    let id = draft(&gateway, &admin, sealing(2, 3)).await;
    let sealed = Sealed { gateway: &gateway, id: id.clone() };
    assert_eq!(gateway.post(&format!("/elections/{id}/publish"), Some(&admin), json!({})).await.1["phase"], "ready");
    for number in [1, 2] {
        assert_eq!(sealed.post(&sealed.step(number).await.unwrap()).await.0, 201);
    }
    let close = format!("/elections/{id}/ceremony/close");
    let gate = held.hold_after(0);
    let mut slow = Box::pin(gateway.ask_at(there.address, Method::POST, &close, Some(&admin), Some(json!({}))));
    tokio::select! {
        () = gate.reached.notified() => {}
        answer = &mut slow => panic!("it was not held: {answer:?}"),
    }
    let (status, closed) = gateway.post(&close, Some(&admin), json!({})).await;
    assert_eq!((status, &closed["phase"], &closed["waits_for"]), (200, &json!("reveal"), &json!([1, 2])), "{closed}");
    gate.opened.notify_one();
    let (status, same) = slow.await;
    assert_eq!((status, &same["phase"], &same["waits_for"]), (200, &json!("reveal"), &json!([1, 2])), "it is the same act: {same}");
    there.stop().await;
    gateway.stop().await;
}

/// Creates an election that does not specify its secrecy, with `more` fields.
async fn unsaid(gateway: &Gateway, admin: &str, more: Value) -> (u16, Value) {
    let mut election = new_election();
    let fields = election.as_object_mut().unwrap();
    fields.remove("secrecy");
    if more.get("contests").is_some() {
        fields.remove("candidates");
    }
    fields.extend(more.as_object().unwrap().clone());
    gateway.post("/elections", Some(admin), election).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn elections_are_sealed_unless_they_say_otherwise() {
    let ranked = json!({"contests": too_many_to_mix()});
    let detail = |problem: &Value| problem["detail"].as_str().unwrap().to_owned();

    let (gateway, admin) = Gateway::with_admin().await;
    let problem = expect_problem(422, "secrecy_unsaid", unsaid(&gateway, &admin, ranked.clone()).await);
    assert!(detail(&problem).contains("contests[0]: schulze cannot be sealed"), "{problem}");
    let (status, problem) = unsaid(&gateway, &admin, json!({"candidates": []})).await;
    assert_eq!((status, &problem["code"]), (422, &json!("invalid_definition")), "other faults come first: {problem}");
    assert_eq!(gateway.get("/elections", Some(&admin)).await.1, json!([]), "nothing was set up");
    assert_eq!(gateway.get("/network", None).await.1.get("trustees"), None);
    let (status, secret) = unsaid(&gateway, &admin, json!({})).await;
    assert_eq!((status, &secret["sealing"]["trustees"][0]["name"]), (201, &json!("The voting server")), "{secret}");
    gateway.stop().await;

    let named = sealing(2, 3);
    let office = Trustees {
        threshold: 2,
        min_ballots: 7,
        trustees: (1..=3).map(|number| Trustee { name: format!("Trustee {number}"), key: key_of(700 + number).public() }).collect(),
    };
    let gateway = Gateway::with(Config { trustees: Some(office), ..roomy() }, |_| {}).await;
    let admin = gateway.login("admin").await;
    let shown = gateway.get("/network", None).await.1["trustees"].clone();
    assert_eq!((&shown["threshold"], &shown["min_ballots"]), (&json!(2), &json!(7)));
    for said in [json!({}), json!({"secrecy": "sealed"}), json!({"sealing": shown})] {
        let (status, election) = unsaid(&gateway, &admin, said).await;
        assert_eq!((status, &election["secrecy"], &election["sealing"]["min_ballots"]), (201, &json!("sealed"), &json!(7)));
        assert_eq!(election["sealing"]["trustees"][2]["key"], shown["trustees"][2]["key"]);
    }
    let (_, others) = unsaid(&gateway, &admin, json!({"sealing": {"trustees": named["trustees"]}})).await;
    let numbers = (&others["sealing"]["threshold"], &others["sealing"]["min_ballots"]);
    assert_eq!(numbers, (&json!(2), &json!(3)), "those of others are the usual ones");
    assert_ne!(others["sealing"]["trustees"][2]["key"], shown["trustees"][2]["key"]);
    let (_, secret) = unsaid(&gateway, &admin, json!({"secrecy": "secret"})).await;
    assert_eq!(secret["sealing"]["trustees"][0]["name"], "The voting server", "{secret}");
    let (status, open) = unsaid(&gateway, &admin, json!({"secrecy": "open"})).await;
    assert_eq!((status, &open["secrecy"], open.get("sealing")), (201, &json!("open"), None));
    expect_problem(422, "secrecy_unsaid", unsaid(&gateway, &admin, ranked).await);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bad_input_about_seals_is_named() {
    let (gateway, admin) = Gateway::with_admin().await;
    let changed = |mut sealing: Value, pointer: &str, value: Value| {
        *sealing.pointer_mut(pointer).unwrap() = value;
        json!({"sealing": sealing})
    };
    for (fields, expected) in [
        (json!({"secrecy": "sealed"}), "sealing: a sealed election needs trustees"),
        (json!({"secrecy": "open", "sealing": sealing(1, 1)}), "sealing: an open election has no trustees"),
        (json!({"sealing": sealing(4, 3)}), "4 of 3 trustees"),
        (changed(sealing(1, 2), "/trustees/1/key", json!("zz")), "sealing.trustees[1].key"),
        (changed(sealing(1, 2), "/trustees/1/name", json!("Trustee 1")), "two trustees are named `Trustee 1`"),
        (changed(sealing(1, 1), "/min_ballots", json!(0)), "min_ballots must be at least 1"),
        (json!({"sealing": sealing(1, 1), "contests": too_many_to_mix()}), "schulze cannot be sealed"),
        (json!({"secrecy": "secret", "sealing": sealing(1, 1)}), "the server alone holds the key"),
        (
            changed(sealing(2, 2), "/trustees/1/name", json!("the  Voting server")),
            "sealing.trustees[1].key: `The voting server` makes its own key",
        ),
    ] {
        let problem = expect_problem(422, "invalid_definition", unsaid(&gateway, &admin, fields).await);
        assert!(problem["detail"].as_str().unwrap().contains(expected), "{problem}");
    }

    let id = draft(&gateway, &admin, sealing(1, 2)).await;
    gateway.post(&format!("/elections/{id}/publish"), Some(&admin), json!({})).await;
    let sealed = Sealed { gateway: &gateway, id: id.clone() };
    let path = format!("/elections/{id}/trustees");
    let malformed = |entry: &str| json!({ "entry": entry });
    let step = sealed.step(1).await.unwrap();
    let bytes = step.to_canonical();
    let mut damaged = bytes.clone();
    damaged[bytes.len() - 70] ^= 1;
    let stranger = {
        let key = key_of(5);
        let Entry::Trustee(signed) = &step else { unreachable!("it is a trustee's") };
        Entry::trustee(TrusteeAct { trustee: key.public(), ..signed.content.clone() }, &key)
    };
    let asked = [
        (malformed("%"), 400, "malformed_entry", "not base64"),
        (malformed("AAAA"), 400, "malformed_entry", ""),
        (malformed(&BASE64.encode([&bytes[..], &[0]].concat())), 400, "malformed_entry", ""),
        (malformed(&BASE64.encode(damaged)), 401, "invalid_signature", "trustee's act"),
        (body(&stranger), 403, "not_a_trustee", ""),
    ];
    let before = gateway.network.replica().state().height();
    for (request, status, code, text) in asked {
        let (actual, problem) = gateway.post(&path, None, request).await;
        assert_eq!((actual, &problem["code"]), (status, &json!(code)), "{problem}");
        assert!(problem["detail"].as_str().unwrap().contains(text), "{problem}");
    }
    // A trustee's step is refused as a challenge, and for another election.
    expect_problem(400, "malformed_entry", gateway.post(&format!("/elections/{id}/challenges"), None, body(&step)).await);
    let open = gateway.open(&admin, |_| {}).await;
    expect_problem(422, "wrong_election", gateway.post(&format!("/elections/{open}/trustees"), None, body(&step)).await);
    assert_eq!(gateway.get(&format!("/elections/{open}/ceremony"), None).await.1["code"], "wrong_phase");
    let frozen = gateway.post(&format!("/elections/{id}/roll/freeze"), Some(&admin), json!({})).await;
    assert_eq!((frozen.0, &frozen.1["code"]), (422, &json!("empty_roll")), "nobody is certified yet");
    assert!(gateway.network.replica().state().height() >= before);
    gateway.stop().await;
}
