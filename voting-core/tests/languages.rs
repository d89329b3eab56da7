//! Format version 4: an election's texts in several languages.

use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, ContestOption, ContestTexts, Languages, Phase, Terms, Translation};
use voting_core::testing::{TestChain, definition};
use voting_core::verify::{Options, verify};

use crate::common::elections::{certify, drafted};
use crate::common::pinned::pin;

fn translation(language: &str, title: &str, options: [&str; 2]) -> Translation {
    let options = options.map(|name| ContestOption { name: name.to_owned(), description: String::new() }).into();
    let contests = vec![ContestTexts { options, ..ContestTexts::default() }];
    Translation { language: language.to_owned(), title: title.to_owned(), contests, ..Translation::default() }
}

fn charter(translations: Vec<Translation>) -> Charter {
    let terms = Terms::default().with_languages(Some(Languages { original: "en".to_owned(), translations }));
    Charter { definition: definition(1, &["Summer", "Winter"]), terms }
}

fn translated() -> Charter {
    charter(vec![translation("fr", "Saison", ["Été", "Hiver"]), translation("de", "Jahreszeit", ["Sommer", ""])])
}

#[test]
fn a_reader_gets_their_language_and_the_original_where_it_has_a_gap() {
    let read = |language| {
        let definition = translated().definition_in(language);
        (definition.title, definition.contests[0].options.iter().map(|option| option.name.as_str()).collect::<Vec<_>>().join(" "))
    };
    assert_eq!(read("fr-CA"), ("Saison".to_owned(), "Été Hiver".to_owned()));
    assert_eq!(read("de"), ("Jahreszeit".to_owned(), "Sommer Winter".to_owned()));
    assert_eq!(translated().definition_in("es"), translated().definition);
}

#[test]
fn ballots_are_bound_to_every_translation() {
    let chain = TestChain::new(4).chain();
    let swapped = charter(vec![translation("fr", "Saison", ["Hiver", "Été"]), translation("de", "Jahreszeit", ["Sommer", ""])]);
    assert_ne!(swapped.context(chain), translated().context(chain));
    assert_eq!((translated().format(), charter(Vec::new()).format()), (4, 1));
    assert_eq!(Charter::from_canonical(&translated().to_canonical()), Ok(translated()));
}

#[test]
fn a_translation_must_fit() {
    let french = || translation("fr", "", ["", ""]);
    let many = (b'a'..=b'q').map(|letter| translation(&format!("x{}", char::from(letter)), "", ["", ""])).collect();
    for (translations, reason) in [
        (vec![french(), french()], "twice"),
        (vec![translation("en", "", ["", ""])], "twice"),
        (vec![translation("FR", "", ["", ""])], "small letters"),
        (vec![Translation { contests: Vec::new(), ..french() }], "same questions"),
        (vec![translation("fr", "Deux\nlignes", ["", ""])], "translations.fr.title"),
        (vec![translation("fr", "", ["Winter", ""])], "Winter"),
        (many, "1 to 16"),
    ] {
        let error = charter(translations).check_acceptable().unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn the_bundle_of_a_translated_election_verifies() {
    let mut election = drafted(TestChain::new(4), translated(), 3);
    [Phase::Ready, Phase::Scheduled, Phase::Open].into_iter().for_each(|phase| election.advance(phase).unwrap());
    certify(&mut election, 0..3).unwrap();
    for voter in 0..3 {
        let ballot = election.vote(voter, 1, vec![Selection::Marks(vec![u16::from(voter == 0)])]);
        election.chain.append(&[ballot]).unwrap();
    }
    election.conclude(election.id).unwrap();
    let bundle = election.bundle();
    assert!(bundle.starts_with(b"voting/bundle/v4"));
    assert_eq!(verify(bundle.as_slice(), &Options::default()).failure, None);
    pin("bundles/languages.bundle", &bundle);
}
