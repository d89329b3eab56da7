//! Requests that race for an election's phases, on a real server.

use voting_api::codes::Code;
use voting_api::{NewCorrection, NewRunOff, PartnerName, RulesDocument, RunOffKeep, ServerReason};
use voting_client::{Choice, Draft, Question};
use voting_core::count::bylaws::{Bylaws, Labelled, Limit};
use voting_core::count::{Edition, RequiredMajority};
use voting_core::crypto::SigningKey;
use voting_core::election::{CountMethodId, NEWEST_FORMAT, Phase, Secrecy, Trustee, Trustees};
use voting_core::entry::{Act, Wording};
use voting_core::ids::{Digest, ElectionId};
use voting_gateway_elections::elections::phases::Publish;
use voting_gateway_elections::partner::PairingRecord;

use super::Server;
use crate::scheduler::{Step, take};
use crate::state::GatewayState;

#[tokio::test(flavor = "multi_thread")]
async fn a_request_that_is_overtaken_after_it_has_read_the_election_still_succeeds() {
    let server = Server::builder().start().await.unwrap();
    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]));
    let election = server.office().create(draft).await.unwrap();
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    let elections = &server.gateway().elections;
    let now = || server.gateway().ledgers.chains().election(election.id()).unwrap();
    elections.publish(&now(), None).await.unwrap();

    // Both requests have read the same state, and the first finishes before the second goes on.
    for seen in [now(), now()] {
        elections.open(&seen).await.unwrap();
    }
    let later = elections.open(&now()).await.unwrap_err();
    assert!(later.is(Code::WrongPhase), "a later request is refused");
    assert_eq!(later.detail(), "the election is already open");
    for (link, name) in election.invitations().await.unwrap().iter().zip(["Ada", "Bob", "Ada"]) {
        server.voter(link).await.unwrap().cast([Choice::one(name)]).await.unwrap();
    }
    for seen in [now(), now()] {
        elections.close(&seen, Publish::No).await.unwrap();
    }
    assert_eq!(now().phase(), Phase::Tallied);
    for seen in [now(), now()] {
        elections.publish_result(&seen).await.unwrap();
    }
    assert_eq!(now().phase(), Phase::Published);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_draft_from_an_earlier_release_is_announced_without_the_labels_that_no_rule_needs() {
    let server = Server::builder().start().await.unwrap();
    let draft = Draft::new("Board").question(Question::choose_any("Board", ["Ada", "Bob", "Cyd"]).seats(2));
    let election = server.office().create(draft).await.unwrap();
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    let state = server.gateway();
    let now = || state.ledgers.chains().election(election.id()).unwrap();
    let ada = Labelled::new("Ada").with("gender", "woman");
    let mut bylaws = Bylaws::default();
    bylaws.limits.push(Limit::at_least("gender", 1).only_for("woman"));
    bylaws.candidates = vec![ada.clone().with("phone", "555"), Labelled::new("Bob").with("gender", "man")];
    let stored = now().charter().with_bylaws(vec![bylaws]);
    state.ledgers.act_if(election.id(), stored.into_act(), &|_| Ok(())).await.unwrap();

    let lost = election.check_announcement().await.unwrap().earlier_labels;
    let lost: Vec<_> = lost.iter().map(|one| format!("{}: {}", one.label, one.names.join(", "))).collect();
    assert_eq!(lost, ["gender: Bob", "phone: Ada"], "the bundle will have the stored version too");

    let seen = now();
    assert!(state.elections.publish(&seen, Some(Digest::ZERO)).await.is_err());
    assert_eq!(now().terms().bylaws(0).candidates.len(), 2, "a stale request changes nothing");
    state.elections.publish(&seen, Some(seen.context())).await.unwrap();
    assert_eq!(now().phase(), Phase::Scheduled);
    assert_eq!(now().terms().bylaws(0).candidates, [ada]);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_announcement_with_a_partner_can_be_repeated_and_two_ballots_are_not_counted() {
    let server = Server::builder().start().await.unwrap();
    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]));
    let election = server.office().create(draft).await.unwrap();
    let (state, key) = (server.gateway(), SigningKey::from_seed([1; 32]));
    let (elections, now) = (&state.elections, || state.ledgers.chains().election(election.id()).unwrap());
    let pairing = active_pairing(state, &key);
    let mut charter = now().charter();
    let mut both = charter.definition.secrecy.trustees().unwrap().trustees.clone();
    both.push(Trustee { name: pairing.trustee().to_string(), key: key.public() });
    charter.definition.secrecy = Secrecy::Sealed(Trustees::of(both, None, None));
    assert!(elections.replace_draft(&now(), charter.clone(), &[], None).await.unwrap_err().is(Code::NoPartner));
    state.partners.insert(&pairing).await.unwrap();
    elections.replace_draft(&now(), charter, &[], None).await.unwrap();
    assert!(elections.check_ready(&now()).await.unwrap_err().is(Code::EmptyRoll));
    assert!(elections.publish(&now(), None).await.unwrap_err().is(Code::EmptyRoll), "the partner is not asked for that");
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();

    let (seen, _visit) = (now(), state.partners.visit(&pairing.id));
    elections.check_ready(&seen).await.unwrap();
    let publish = || elections.publish(&seen, Some(seen.context()));
    tokio::select! {
        outcome = futures_util::future::try_join(publish(), publish()) => assert!(outcome.is_ok(), "{outcome:?}"),
        () = hold_ceremony_as_partner(state, &pairing.id, election.id(), key) => panic!("the ledger has stopped"),
    }
    assert_eq!(now().phase(), Phase::Scheduled);
    assert_ne!(now().context(), seen.context(), "the key came from the partner, not with the draft");
    elections.publish(&now(), Some(seen.context())).await.unwrap();
    assert!(elections.publish(&now(), Some(Digest::ZERO)).await.unwrap_err().is(Code::ChangedMeanwhile));

    elections.open(&now()).await.unwrap();
    for link in election.invitations().await.unwrap().iter().take(2) {
        server.voter(link).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    }
    elections.close(&now(), Publish::OnceWarned).await.unwrap();
    assert_eq!(now().cancel_reason(), Some(ServerReason::TooFewBallots.as_str()));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_partner_that_states_no_format_keeps_the_earlier_counting_rules_after_a_warning() {
    let server = Server::builder().start().await.unwrap();
    let state = server.gateway();
    let key = SigningKey::from_seed([1; 32]);
    let pairing = active_pairing(state, &key);
    state.partners.insert(&pairing).await.unwrap();
    let _visit = state.partners.visit(&pairing.id);
    for (format, edition) in [(None, Edition::First), (Some(NEWEST_FORMAT), Edition::Second)] {
        let note = |pairing: &mut PairingRecord| {
            pairing.format = format;
            Ok(())
        };
        state.partners.change(&pairing.id, note).await.unwrap();
        let lists = r#"{"lists": {}, "candidates": [{"name": "Ada", "list": "Red"}, {"name": "Bob", "list": "Blue"}]}"#;
        let rules: RulesDocument = serde_json::from_str(lists).unwrap();
        let question = Question::new("Board", CountMethodId::Dhondt, ["Red", "Blue"]).rules(rules);
        let election = server.office().create(Draft::new("Board").partner().question(question)).await.unwrap();
        election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
        let now = || state.ledgers.chains().election(election.id()).unwrap();
        let is_older = edition == Edition::First;

        let warning = server.office().client().counting_warning(election.id()).await.unwrap();
        assert_eq!(warning.map(|warning| warning.older), is_older.then(|| vec!["Riverside Club".to_owned()]));
        let draft = now();
        tokio::select! {
            outcome = state.elections.publish(&draft, None) => assert!(outcome.is_ok(), "{outcome:?}"),
            () = hold_ceremony_as_partner(state, &pairing.id, election.id(), key.clone()) => panic!("the ledger has stopped"),
        }
        assert_eq!((now().phase(), now().edition()), (Phase::Scheduled, edition));
        let typo = NewCorrection::new(Wording::Person { question: 0, person: 1 }, "Rob");
        for error in [election.correct(&typo).await.err(), election.request_withdrawal(0, 2, "Has moved").await.err()] {
            assert_eq!(error.map(|error| error.has_code("partner_outdated")), is_older.then_some(true));
        }
        assert_eq!(now().format() <= 8, is_older, "a released partner reads no more than that");
    }
    server.shutdown().await.unwrap();
}

fn active_pairing(state: &GatewayState, key: &SigningKey) -> PairingRecord {
    let partner = PartnerName::new("Riverside Club", "https://riverside.example");
    let pairing = PairingRecord::new("riverside".to_owned(), key.public(), Digest::ZERO, partner, state.clock.now());
    PairingRecord { is_confirmed: true, is_confirmed_there: true, ..pairing }
}

async fn hold_ceremony_as_partner(state: &GatewayState, pairing: &str, id: ElectionId, key: SigningKey) {
    let (mut changes, mut heights) = (state.partners.changes(), state.ledgers.chains().of(id).replica.heights());
    loop {
        state.partners.deliver_key(pairing, id, Ok(key.public()));
        state.elections.act_as_trustee(state.ledgers.chains().election(id).unwrap(), key.clone()).await.unwrap();
        let news = tokio::select! {
            news = changes.changed() => news,
            news = heights.changed() => news,
        };
        if news.is_err() {
            return;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replacement_does_not_get_the_id_of_one_that_a_restore_may_have_lost() {
    let server = Server::builder().start().await.unwrap();
    let election =
        server.office().create(Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]))).await.unwrap();
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    election.open().await.unwrap();
    let state = server.gateway();
    let next_id = || state.rolls.lineage().replacement_id(&state.ledgers.current(election.id()).unwrap());
    let lost = next_id();
    let restore = Act::Restore { copied_at: "2020-01-01T08:00:00Z".parse().unwrap(), waited: false, until: None };
    state.ledgers.act(election.id(), restore).await.unwrap();
    assert_ne!(next_id(), lost);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn the_scheduler_publishes_no_run_off_that_gives_somebody_a_second_office() {
    let server = Server::builder().start().await.unwrap();
    let mut one_office = Bylaws::default();
    one_office.one_office = true;
    let chair = Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]).required(RequiredMajority::SIMPLE);
    let clerk = Question::choose_one("Clerk", ["Dee", "Eve", "Fay"]).required(RequiredMajority::SIMPLE).rules(&one_office);
    let first = server.office().create(Draft::new("Officers").question(chair).question(clerk)).await.unwrap();
    first.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    first.open().await.unwrap();
    for (link, names) in first.invitations().await.unwrap().iter().zip([["Ada", "Dee"], ["Bob", "Eve"], ["Cyd", "Fay"]]) {
        server.voter(link).await.unwrap().cast(names.map(Choice::one)).await.unwrap();
    }
    let state = server.gateway();
    let count = async |id: ElectionId| state.elections.close(&state.ledgers.current(id).unwrap(), Publish::No).await.unwrap();
    count(first.id()).await;
    assert!(take(state, first.id(), Step::Enter(Phase::Published)).await.unwrap());

    let mut run_offs = Vec::new();
    for (contest, name) in [(0, "Ada"), (1, "Dee")] {
        let draft = first.run_off(&NewRunOff { contest, keep: RunOffKeep::All, title: None }).await.unwrap();
        let run_off = server.office().election(draft.election.id);
        run_off.open().await.unwrap();
        for link in run_off.invitations().await.unwrap() {
            server.voter(&link).await.unwrap().cast([Choice::one(name)]).await.unwrap();
        }
        run_offs.push(run_off);
    }
    run_offs[1].correct(&NewCorrection::new(Wording::Option { question: 0, option: 0 }, "Ada")).await.unwrap();
    for run_off in &run_offs {
        count(run_off.id()).await;
    }
    assert!(take(state, run_offs[0].id(), Step::Enter(Phase::Published)).await.unwrap());
    let for_the_log = take(state, run_offs[1].id(), Step::Enter(Phase::Published)).await.unwrap_err();
    assert!(for_the_log.is(Code::NoRunOff) && for_the_log.detail().contains("Ada"), "{for_the_log:?}");
    assert_eq!(state.ledgers.current(run_offs[1].id()).unwrap().phase(), Phase::Tallied);
    server.shutdown().await.unwrap();
}
