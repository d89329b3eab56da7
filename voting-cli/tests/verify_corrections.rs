//! `voting verify` on an election with corrections and the nominations' hash: the one that `voting-core/tests/corrections.rs` pins.

use serde_json::json;

use crate::former_results::{vector, verify};
use crate::support::{Person, nobody};

#[test]
fn each_correction_stands_beside_its_original_words() {
    let (text, hash) = (verify("corrections"), "09".repeat(32));
    let of_nominations = format!("Hash of the nominations: {hash}");
    for said in [
        "option 2 of question 1\nOriginal:\n> Bbo\nCorrected:\n> Bob\nNote:\n> Two letters were swapped.\n",
        "the description\nOriginal:\n> The term of office ends in 2209.\nCorrected:\n> The term of office ends in 2029.\n\n",
        of_nominations.as_str(),
        "Elected: Bob (corrected from Bbo)\n",
        "Every check holds.",
    ] {
        assert!(text.contains(said), "{said}: {text}");
    }

    let shown = Person::at(&nobody()).json(&["verify", &vector("corrections")]);
    let first = &shown["corrections"][0];
    assert_eq!((&first["original"], &first["corrected"]), (&json!("Bbo"), &json!("Bob")));
    assert_eq!(first["place"], json!({"option": {"question": 0, "option": 1}}));
    assert_eq!((&shown["corrections"][1]["place"], &shown["nominations_hash"]), (&json!("description"), &json!(hash)));
}

#[test]
fn nothing_is_said_of_corrections_or_nominations_if_there_are_none() {
    let text = verify("languages");
    assert!(["orrection", "Hash of the nominations"].iter().all(|word| !text.contains(word)), "{text}");
    let shown = Person::at(&nobody()).json(&["verify", &vector("languages")]);
    assert_eq!((shown.get("corrections"), shown.get("nominations_hash")), (None, None));
}
