//! Format version 2: charters, the short ceremony, shared keys and the levels of secrecy.

use voting_core::ballot::{Ballot, Selection};
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, SecrecyLevel, Terms};
use voting_core::entry::{Act, Entry, TrusteeStep};
use voting_core::sealed::Point;
use voting_core::sealed::ceremony::{Ceremony, CeremonyPhase, Dealer, SignedMessage, Step};
use voting_core::testing::mixed::{answers, charter, open};
use voting_core::testing::sealed::{SealedChain, complete_ceremony, dealers, trustee_key, trustees};
use voting_core::testing::{TestChain, definition, key};

fn summed(number: u8, terms: Terms) -> Charter {
    Charter {
        definition: ElectionDefinition { secrecy: Secrecy::Sealed(trustees(2, 3, 1)), ..definition(number, &["A", "B"]) },
        terms,
    }
}

#[test]
fn an_election_that_needs_nothing_new_stays_in_version_1() {
    let (plain, chain) = (summed(1, Terms::default()), TestChain::new(4).chain());
    assert_eq!((plain.format(), plain.to_canonical()), (1, plain.definition.to_canonical()));
    assert_eq!(plain.context(chain), plain.definition.context(chain));
    assert_eq!(plain.clone().into_act(), Act::Define(plain.definition.clone()));

    let short = summed(1, Terms::short_ceremony());
    assert!(short.format() == 2 && short.context(chain) != plain.context(chain));
    assert_eq!(Charter::from_canonical(&short.to_canonical()), Ok(short.clone()));
    assert!(ElectionDefinition::from_canonical(&short.to_canonical()).is_err(), "a released program refuses what it cannot follow");
    for rest in [[0, 0, 0, 0].as_slice(), &[1, 0, 0, 0, 2]] {
        assert!(Charter::from_canonical(&[plain.to_canonical().as_slice(), rest].concat()).is_err(), "empty or unknown terms");
    }
}

#[test]
fn each_election_has_one_act_that_defines_it_and_terms_that_fit() {
    let mut chain = TestChain::new(4);
    let (plain, ranked) = (summed(1, Terms::default()).definition, charter(1, 3, (2, 3), Terms::default()).definition);
    let unfinished =
        SealedChain::ready_under(TestChain::new(4), summed(2, Terms::default()), 1).unwrap().sealed().ceremony().record();
    let of_others = open(charter(2, 3, (3, 3), Terms::default()), 1).sealed().ceremony().record();
    let with = |definition: &ElectionDefinition, terms| Act::DefineWithTerms { definition: definition.clone(), terms };
    for act in [
        Act::Define(ranked),
        with(&plain, Terms::default()),
        with(&definition(1, &["A"]), Terms::short_ceremony()),
        with(&plain, Terms::shared_key(unfinished)),
        with(&plain, Terms::shared_key(of_others)),
    ] {
        assert_eq!(chain.append(&[chain.act(plain.id, act)]).unwrap_err().code(), "invalid_definition");
    }
}

#[test]
fn trustees_who_come_one_at_a_time_send_two_messages_each() {
    let mut sealed = SealedChain::ready_under(TestChain::new(4), summed(1, Terms::short_ceremony()), 1).unwrap();
    sealed.work(&[1, 2, 3, 3, 1]).unwrap();
    assert_eq!(sealed.sealed().ceremony_phase(), CeremonyPhase::Check);
    sealed.work(&[2]).unwrap();
    assert_eq!((sealed.sealed().ceremony_phase(), sealed.sealed().ceremony().record().events.len()), (CeremonyPhase::Done, 6));
    assert!(sealed.election().charter().has_ceremony(sealed.chain.chain(), sealed.sealed().ceremony().setup()));

    let mut sealed = sealed.opened(1).unwrap();
    sealed.chain.append(&[sealed.cast(0, 1, &[Selection::Marks(vec![1])])]).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed.work(&[3, 1]).unwrap();
    sealed.chain.certify_and_publish(sealed.id).unwrap();
    assert_eq!(voting_core::verify(sealed.bundle()).unwrap().summary.report.unwrap().contests[0].options[0].name, "B");
}

fn short(threshold: u16, number: u16) -> (Ceremony, Vec<Dealer>) {
    let setup = dealers(threshold, number, 1).0.shortened();
    (Ceremony::new(setup.clone()).unwrap(), (1..=number).map(|index| Dealer::of_key(&setup, trustee_key(index)).unwrap()).collect())
}

fn altered(signed: SignedMessage, alter: impl FnOnce(&mut Step)) -> SignedMessage {
    let mut message = signed.message;
    alter(&mut message.step);
    let key = trustee_key(message.trustee);
    message.sign(&key)
}

#[test]
fn a_short_ceremony_settles_a_complaint_and_excludes_a_dealer_with_too_many() {
    for (spoiled, left) in [(1, vec![1, 2, 3]), (2, vec![2, 3])] {
        let (mut ceremony, dealers) = short(2, 3);
        let bad = altered(dealers[0].deal(&ceremony).unwrap(), |step| {
            let Step::Contribute { shares, .. } = step else { panic!("it is short") };
            shares.iter_mut().take(spoiled).for_each(|share| share.ephemeral = Point([0; 32]));
        });
        ceremony.apply(&bad).unwrap();
        complete_ceremony(&mut ceremony, &dealers);
        let outcome = ceremony.outcome().unwrap();
        assert_eq!(outcome.trustees.iter().map(|trustee| trustee.index).collect::<Vec<_>>(), left);
        assert!(
            outcome.trustees.iter().all(|known| dealers[usize::from(known.index) - 1].finish(&ceremony).unwrap().matches(known))
        );
        assert_eq!(Ceremony::replay(&ceremony.record()), Ok(ceremony));
    }
}

#[test]
fn a_short_ceremony_refuses_rogue_points_other_dealings_and_the_long_steps() {
    let (mut ceremony, dealers) = short(2, 2);
    let honest = dealers[0].deal(&ceremony).unwrap();
    let Step::Contribute { coefficients, shares } = honest.message.step.clone() else { panic!("it is short") };
    let Step::Contribute { coefficients: foreign, .. } = dealers[1].deal(&ceremony).unwrap().message.step else { panic!() };
    let refused = |ceremony: &mut Ceremony, with| ceremony.apply(&altered(honest.clone(), |step| *step = with)).unwrap_err().code();
    assert_eq!(refused(&mut ceremony, Step::Deal(shares.clone())), "ceremony_phase");
    assert_eq!(refused(&mut ceremony, Step::Contribute { coefficients: foreign, shares: shares.clone() }), "ceremony_proof");
    assert_eq!(
        refused(&mut ceremony, Step::Contribute { coefficients: coefficients[..1].to_vec(), shares }),
        "ceremony_coefficients"
    );
    assert_eq!(refused(&mut ceremony, Step::Contribute { coefficients, shares: Vec::new() }), "ceremony_recipients");
    ceremony.apply(&honest).unwrap();
    let partial = ceremony.dealings();
    ceremony.apply(&dealers[1].deal(&ceremony).unwrap()).unwrap();
    assert_eq!(refused(&mut ceremony, Step::Confirm { dealings: partial, complaints: Vec::new() }), "ceremony_transcript");
    assert_eq!(refused(&mut ceremony, Step::Check(Vec::new())), "ceremony_phase");
}

#[test]
fn the_largest_contribution_fits_its_bound() {
    let (ceremony, dealers) = short(50, 50);
    let message = dealers[0].deal(&ceremony).unwrap();
    assert_eq!(SignedMessage::from_canonical(&message.to_canonical()), Ok(message));
}

#[test]
fn one_ceremony_serves_two_votes_and_nothing_moves_between_them() {
    let mut first = open(charter(1, 3, (2, 3), Terms::short_ceremony()), 2);
    let shared = charter(2, 3, (2, 3), Terms::shared_key(first.sealed().ceremony().record()));
    let ready = SealedChain::ready_under(first.chain.clone(), shared, 2).unwrap();
    assert_eq!(ready.election().duties(), []);
    let mut second = ready.opened(2).unwrap();
    assert_eq!(first.sealed().seal().unwrap().election().key, second.sealed().seal().unwrap().election().key);

    let ballot = first.prepare(0, 1, &answers(0, &[1])).ballot().clone();
    let moved = Ballot { election: second.id, context: second.election().ballot_context(), ..ballot.clone() };
    let mut only_ranking = second.prepare(0, 1, &answers(0, &[])).ballot().clone();
    only_ranking.selections[1] = ballot.selections[1].clone();
    for moved in [moved, only_ranking] {
        assert_eq!(second.chain.append(&[Entry::Cast(moved.sign(&key(0)))]).unwrap_err().code(), "sealed_range");
    }
    for (sealed, favourite) in [(&mut first, 1), (&mut second, 2)] {
        sealed.chain.append(&[sealed.cast(0, 1, &answers(0, &[favourite]))]).unwrap();
        sealed.advance(Phase::Closed).unwrap();
    }
    assert_eq!(second.send(1, first.steps(1).remove(0)).unwrap_err().code(), "mix_stale");
    first.work(&[1, 2]).unwrap();
    second.work(&[1, 2]).unwrap();
    let [shares, sums]: [TrusteeStep; 2] = first.steps(1).try_into().unwrap();
    assert_eq!(second.send(1, shares).unwrap_err().code(), "mix_stale");
    second.send(1, second.steps(1).remove(0)).unwrap();
    assert_eq!(second.send(1, sums).unwrap_err().code(), "sealed_decryption_sums");

    second.work(&[1, 3]).unwrap();
    second.chain.certify_and_publish(second.id).unwrap();
    assert_eq!(voting_core::verify(second.bundle()).unwrap().summary.report.unwrap().contests[1].options[0].option, 2);
}

#[test]
fn an_election_is_guarded_only_if_the_server_cannot_decrypt_alone() {
    let level = |threshold, number, has_server| {
        let mut all = trustees(threshold, number, 1);
        if has_server {
            all.trustees[0].name = SERVER_TRUSTEE.to_owned();
        }
        Secrecy::Sealed(all).level()
    };
    assert_eq!(Secrecy::Open.level(), SecrecyLevel::Open);
    assert_eq!([level(1, 1, true), level(1, 3, true)], [SecrecyLevel::Secret; 2]);
    assert_eq!([level(2, 3, true), level(1, 1, false)], [SecrecyLevel::Guarded; 2]);
}

#[test]
fn a_threshold_is_weak_if_two_sets_can_decrypt_that_share_no_person() {
    for (number, has_server) in (1..=7).flat_map(|number| [(number, false), (number, true)]) {
        let mut named = trustees(1, number, 1).trustees;
        if has_server {
            named[0].name = SERVER_TRUSTEE.to_owned();
        }
        let all = (1u32 << named.len()) - 1;
        let people = all & !u32::from(has_server);
        let share_a_person = |threshold: u16| {
            let sets = || (0..=all).filter(|set| set.count_ones() == u32::from(threshold));
            sets().all(|one| sets().all(|other| one & other & people != 0))
        };
        let of = |threshold| voting_core::election::Trustees::of(named.clone(), threshold, None);
        let thresholds = 1..=u16::try_from(named.len()).unwrap();
        assert_eq!(of(None).threshold, thresholds.clone().find(|it| share_a_person(*it)).unwrap_or(1), "{named:?}");
        for threshold in thresholds {
            let secrecy = Secrecy::Sealed(of(Some(threshold)));
            let is_weak = secrecy.level() == SecrecyLevel::Guarded && !share_a_person(threshold);
            assert_eq!(secrecy.has_weak_threshold(), is_weak, "{threshold} of {named:?}");
        }
    }
}
