//! The six words that two administrators compare, to be sure that nobody stands between their servers.
//!
//! Home's only part in them is its genesis, which the link fixes before the partner makes its key. So whoever poses as both servers
//! cannot search for two pairings whose words agree, but must hit the 66 bits of a given one.

use bip39::Language;
use voting_api::PartnerName;
use voting_core::crypto::PublicKey;
use voting_core::ids::Digest;

const WORDS: usize = 6;

/// Returns the words of a pairing between the home with this genesis and a partner with its own.
pub(crate) fn of_pairing(home: Digest, key: &PublicKey, genesis: Digest, partner: &PartnerName) -> Vec<String> {
    let mut bytes = Vec::new();
    for part in [home.0.as_slice(), key.0.as_slice(), genesis.0.as_slice(), partner.name.as_bytes(), partner.url.as_bytes()] {
        bytes.extend((part.len() as u64).to_le_bytes());
        bytes.extend_from_slice(part);
    }
    let (Digest(hash), list) = (Digest::of_parts("voting/pairing-words/v1", &[&bytes]), Language::English.word_list());
    // The list has 2,048 words, so each is equally likely.
    let word = |pair: &[u8; 2]| list[usize::from(u16::from_be_bytes(*pair)) % list.len()].to_owned();
    hash.as_chunks::<2>().0.iter().take(WORDS).map(word).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn words(home: u8, key: u8, genesis: u8, name: &str, url: &str) -> String {
        of_pairing(Digest([home; 32]), &PublicKey([key; 32]), Digest([genesis; 32]), &PartnerName::new(name, url)).join(" ")
    }

    #[test]
    fn every_release_shows_the_same_words() {
        assert_eq!(words(1, 2, 3, "Riverside", "https://vote.example"), "video robust pilot diary expire entire");
    }

    #[test]
    fn every_part_changes_the_words_and_so_does_the_border_between_two() {
        let all = [
            words(1, 2, 3, "ab", "c"),
            words(9, 2, 3, "ab", "c"),
            words(1, 9, 3, "ab", "c"),
            words(1, 2, 9, "ab", "c"),
            words(1, 2, 3, "xb", "c"),
            words(1, 2, 3, "ab", "x"),
            words(1, 2, 3, "a", "bc"),
        ];
        assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), all.len());
    }
}
