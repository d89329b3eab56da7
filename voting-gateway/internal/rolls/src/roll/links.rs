//! Voting links: an access code admits a voter to one election without an account.
//!
//! A code is derived from its election's secret and [a seed in the voter's entry](super::voter::origin). It is never stored, and a reminder carries
//! the same one. It has twenty digits in Crockford's base 32:
//!
//! ```text
//!   3 digits   locator: the start of the hash of the voter's label
//!  16 digits   80 bits that only the gateways can derive
//!   1 digit    check digit: detects any one wrong digit, and any swap of two
//! ```
//!
//! In a link the code follows the `#`. Browsers do not send that part, so it appears in no log and no `Referer`. Some mail programs
//! turn the `#` into `%23`, so the gateway must never log the path of a page. A link can be used any number of times.

mod lost_marks;
mod revocation;
mod usage;

use std::fmt;
use std::str::FromStr;

use thiserror::Error;
use voting_core::ids::{CROCKFORD, Digest, ElectionId, crockford_value};
use voting_core::seams::{Store, StoreError};
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::from_json;
use voting_gateway_ledger::keyring::ElectionSecret;

use super::holders::Representative;
use super::service::Rolls;
use super::voter::origin::LinkId;
use super::{PATH_PREFIX, Voter, page_by_hash_prefix};

/// Digits that locate the voter on the roll.
const LOCATOR_DIGITS: usize = 3;
/// Digits that cannot be guessed.
const SECRET_DIGITS: usize = 16;
/// Total length, including the check digit.
const DIGITS: usize = LOCATOR_DIGITS + SECRET_DIGITS + 1;

/// Every request with a link looks for its voter. On a roll of 100,000, about this many share the voter's locator.
const FIRST_PAGE_LEN: usize = 4;
/// On a roll of a million, about thirty do.
const LATER_PAGE_LEN: usize = 32;

/// The access code of a voter in an election.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AccessCode([u8; DIGITS]);

/// The reason why a text is not an access code.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ParseAccessCodeError {
    #[error("`{0}` does not occur in access codes")]
    Character(char),
    #[error("an access code has {DIGITS} letters and digits, not {0}")]
    Length(usize),
    #[error("there is a typo in the code: check it against the letter or email")]
    Mistyped,
}

/// The result of looking up an access code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CodeOwner {
    Voter(Box<Voter>),
    /// Somebody who has no vote, and only holds proxies.
    Representative(Box<Representative>),
    /// A newer code has replaced this one.
    Replaced,
    /// The election's secret is lost, so no code can be checked.
    Unknowable,
    Nobody,
}

impl AccessCode {
    /// Derives a voter's current code.
    pub fn of(secret: &[u8; 32], election: ElectionId, voter: &Voter) -> Self {
        Self::derive(secret, election, &voter.label, voter.link_id())
    }

    /// Returns the codes that a scanner's or a clerk's input can mean. It may be a whole link, which ends with the code.
    ///
    /// A scanner types as an American keyboard does. With a German layout, that garbles the punctuation and swaps Y and Z.
    pub(crate) fn readings(scanned: &str) -> Vec<Self> {
        let digits: Vec<char> = scanned.chars().rev().filter(char::is_ascii_alphanumeric).take(DIGITS).collect();
        let typed: String = digits.iter().rev().map(char::to_ascii_uppercase).collect();
        let swap = |digit| match digit {
            'Y' => 'Z',
            'Z' => 'Y',
            other => other,
        };
        let swapped: String = typed.chars().map(swap).collect();
        let mut codes: Vec<Self> = [typed, swapped].iter().filter_map(|text| text.parse().ok()).collect();
        codes.dedup();
        codes
    }

    /// Derives the code of one of an entry's links.
    fn derive(secret: &[u8; 32], election: ElectionId, label: &str, (counter, seed): LinkId) -> Self {
        let Digest(digest) = match seed {
            Some(seed) => Digest::of_parts("voting/access-code/v2", &[secret, &election.0, label.as_bytes(), &seed.to_le_bytes()]),
            None => Digest::of_parts("voting/access-code/v1", &[secret, &election.0, label.as_bytes(), &counter.to_le_bytes()]),
        };
        let bits = digest.iter().take(SECRET_DIGITS * 5 / 8).fold(0u128, |bits, byte| (bits << 8) | u128::from(*byte));
        let mut digits = [0; DIGITS];
        let locator = locator_of(&sha256_hex(label));
        for (at, digit) in digits.iter_mut().take(LOCATOR_DIGITS).enumerate() {
            *digit = (locator >> (5 * (LOCATOR_DIGITS - 1 - at))) as u8 & 31;
        }
        for (at, digit) in digits.iter_mut().skip(LOCATOR_DIGITS).take(SECRET_DIGITS).enumerate() {
            *digit = (bits >> (5 * (SECRET_DIGITS - 1 - at))) as u8 & 31;
        }
        digits[DIGITS - 1] = check_digit(&digits);
        Self(digits)
    }

    /// Finds the voter whose code it is.
    async fn owner(self, store: &dyn Store, secret: &[u8; 32], election: ElectionId) -> Result<CodeOwner, StoreError> {
        let locator = self.0.iter().take(LOCATOR_DIGITS).fold(0, |locator, digit| (locator << 5) | u32::from(*digit));
        // Twelve bits are three hexadecimal digits of the hash that the store sorts voters by.
        let beginning = format!("{:03x}", locator >> 3);
        let Some(alike) = page_by_hash_prefix(store, election, &beginning) else { return Ok(CodeOwner::Nobody) };
        let mut alike = alike.starting_after(format!("{PATH_PREFIX}{:04x}", locator << 1)).with_page_len(FIRST_PAGE_LEN);
        while let Some(page) = alike.page().await? {
            for (key, found) in &page {
                if key.path().strip_prefix(PATH_PREFIX).map(locator_of) != Some(locator) {
                    return Ok(CodeOwner::Nobody);
                }
                let voter: Voter = from_json(&found.value)?;
                if self == Self::of(secret, election, &voter) {
                    return Ok(CodeOwner::Voter(Box::new(voter)));
                }
                if voter.origin.replaced(voter.link).any(|link| self == Self::derive(secret, election, &voter.label, link)) {
                    return Ok(CodeOwner::Replaced);
                }
            }
            alike = alike.with_page_len(LATER_PAGE_LEN);
        }
        Ok(CodeOwner::Nobody)
    }
}

/// The first 15 bits of a hash in hexadecimal.
fn locator_of(hash: &str) -> u32 {
    hash.get(..4).and_then(|digits| u32::from_str_radix(digits, 16).ok()).unwrap_or_default() >> 1
}

/// Returns the digit that makes the weighted sum of all digits zero in GF(32).
///
/// The weights are distinct powers of one element, so any single error and any swap changes the sum.
fn check_digit(digits: &[u8; DIGITS]) -> u8 {
    let double = |digit: u8| if digit & 16 == 0 { digit << 1 } else { (digit << 1 & 31) ^ 0b0_0101 };
    digits.iter().take(DIGITS - 1).fold(0, |sum, digit| double(sum ^ digit))
}

impl Voter {
    /// Returns the voter's current code.
    pub fn code(&self, secret: &ElectionSecret) -> AccessCode {
        AccessCode::of(secret.bytes(), secret.election(), self)
    }
}

impl Representative {
    /// Returns the representative's current code.
    pub fn code(&self, secret: &ElectionSecret) -> AccessCode {
        self.code_of(secret, self.link_id())
    }

    fn code_of(&self, secret: &ElectionSecret, link: LinkId) -> AccessCode {
        AccessCode::derive(secret.bytes(), secret.election(), &self.label(), link)
    }
}

impl Rolls {
    /// Returns a voter's link, or `None` if no public URL is configured.
    pub fn link_of(&self, secret: &ElectionSecret, voter: &Voter) -> Option<String> {
        self.link_with(secret.election(), voter.code(secret))
    }

    /// Returns the link that carries a code, or `None` if no public URL is configured.
    pub fn link_with(&self, election: ElectionId, code: AccessCode) -> Option<String> {
        self.public_url.as_ref().map(|url| format!("{url}/vote/{election}#{code}"))
    }

    /// Finds the voter or the representative who has this code.
    pub async fn owner_of(&self, election: ElectionId, code: AccessCode) -> Result<CodeOwner, StoreError> {
        match self.keyring.load(election).await? {
            Some(secret) => match code.owner(self.store.as_ref(), secret.bytes(), election).await? {
                CodeOwner::Nobody => self.owner_beside_roll(&secret, code).await,
                owner => Ok(owner),
            },
            None if self.keyring.is_erased(election) => Ok(CodeOwner::Nobody),
            None => Ok(CodeOwner::Unknowable),
        }
    }

    async fn owner_beside_roll(&self, secret: &ElectionSecret, code: AccessCode) -> Result<CodeOwner, StoreError> {
        let Some(meeting) = self.ledgers.chains().election(secret.election()) else { return Ok(CodeOwner::Nobody) };
        if !meeting.proceedings().procedure().allows_representatives {
            return Ok(CodeOwner::Nobody); // a typed code is tried on hundreds of elections
        }
        for representative in self.appointments(&meeting).await?.representatives {
            if representative.code(secret) == code {
                return Ok(CodeOwner::Representative(Box::new(representative)));
            }
            if representative.origin.replaced(representative.link).any(|link| representative.code_of(secret, link) == code) {
                return Ok(CodeOwner::Replaced);
            }
        }
        Ok(CodeOwner::Nobody)
    }
}

/// Four groups of five.
impl fmt::Display for AccessCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, digit) in self.0.iter().enumerate() {
            if at > 0 && at % 5 == 0 {
                f.write_str("-")?;
            }
            write!(f, "{}", char::from(CROCKFORD[usize::from(*digit & 31)]))?;
        }
        Ok(())
    }
}

/// Ignores case, hyphens, spaces and the punctuation around the code, and accepts letters that look like digits.
impl FromStr for AccessCode {
    type Err = ParseAccessCodeError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut digits = Vec::with_capacity(DIGITS);
        let typed = text
            .trim_matches(|typed: char| !typed.is_alphanumeric())
            .chars()
            .filter(|typed| !typed.is_whitespace() && !matches!(typed, '-' | '–' | '—' | '‑'));
        for typed in typed.clone().take(DIGITS + 1) {
            digits.push(crockford_value(typed).ok_or(ParseAccessCodeError::Character(typed))?);
        }
        let digits: [u8; DIGITS] = digits.try_into().map_err(|_| ParseAccessCodeError::Length(typed.count()))?;
        if check_digit(&digits) != digits[DIGITS - 1] {
            return Err(ParseAccessCodeError::Mistyped);
        }
        Ok(Self(digits))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use proptest::prelude::*;
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;
    use voting_gateway_base::store::faulty::FaultyStore;

    use super::*;
    use crate::roll;

    const SECRET_OF_GATEWAYS: [u8; 32] = [7; 32];
    const ELECTION: ElectionId = ElectionId([3; 16]);

    fn voter(label: &str) -> Voter {
        Voter::new(label)
    }

    proptest! {
        #[test]
        fn a_code_is_read_as_people_type_it(label in "[a-z0-9]{1,12}", link in 0u32..3) {
            let code = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &Voter { link, ..voter(&label) });
            let written = code.to_string();
            prop_assert_eq!(written.len(), 23);
            for typed in [format!("({written})."), written.to_lowercase(), written.replace('-', " "), written.replace('0', "o").replace('1', "l")] {
                prop_assert_eq!(typed.parse(), Ok(code));
            }
        }

        #[test]
        fn a_code_is_read_as_scanners_type_it(label in "[a-z0-9]{1,12}", noise in ".{0,40}") {
            let code = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &voter(&label));
            let link = format!("https://vote.example.org/vote/{ELECTION}#{code}");
            let german = link.replace('-', "ß").replace('#', "§").replace('Y', "_").replace('Z', "Y").replace('_', "Z");
            for scanned in [format!("{noise}{code}\r\n"), link.replace('#', "%23"), link.to_lowercase(), german] {
                prop_assert!(AccessCode::readings(&scanned).contains(&code), "{}", scanned);
            }
        }

        #[test]
        fn every_mistyped_digit_and_every_exchange_is_found(label in "[a-z0-9]{1,12}", at in 0..DIGITS, other in 0..DIGITS, by in 1u8..32) {
            let AccessCode(right) = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &voter(&label));
            let mut wrong = right;
            wrong[at] ^= by;
            prop_assert_eq!(AccessCode(wrong).to_string().parse::<AccessCode>(), Err(ParseAccessCodeError::Mistyped));
            let mut exchanged = right;
            exchanged.swap(at, other);
            if exchanged != right {
                prop_assert_eq!(AccessCode(exchanged).to_string().parse::<AccessCode>(), Err(ParseAccessCodeError::Mistyped));
            }
        }
    }

    #[test]
    fn what_is_no_code_is_told_apart() {
        assert_eq!("".parse::<AccessCode>(), Err(ParseAccessCodeError::Length(0)));
        assert_eq!("ABCDE-FGHJK".parse::<AccessCode>(), Err(ParseAccessCodeError::Length(10)));
        assert_eq!("ABCDE-FGH!K-MNPQR-STVWX".parse::<AccessCode>(), Err(ParseAccessCodeError::Character('!')));
    }

    #[test]
    fn a_code_that_an_earlier_release_has_sent_stays_the_same() {
        let code = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &Voter { link: 1, ..voter("17") });
        assert_eq!(code.to_string(), "8MH6V-WGMTY-Q79NE-BCSNG");
    }

    #[tokio::test]
    async fn every_earlier_code_of_an_entry_is_known_as_replaced() {
        let store = MemoryStore::new(Arc::new(ManualClock::default()));
        let mut entry = voter("17");
        let mut earlier = Vec::new();
        for _ in 0..3 {
            earlier.push(AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &entry));
            entry.renew_link();
        }
        roll::add(&store, ELECTION, std::slice::from_ref(&entry)).await.unwrap();
        for code in earlier {
            assert_eq!(code.owner(&store, &SECRET_OF_GATEWAYS, ELECTION).await.unwrap(), CodeOwner::Replaced);
        }
        let by_counter = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &Voter { link: entry.link, ..voter("17") });
        assert_eq!(by_counter.owner(&store, &SECRET_OF_GATEWAYS, ELECTION).await.unwrap(), CodeOwner::Nobody);
    }

    #[tokio::test]
    async fn a_code_is_looked_up_among_the_voters_with_its_locator() {
        // That many hashes begin alike on a roll of 200,000.
        let begins_alike = |voter: &Voter| sha256_hex(&voter.label).starts_with("000");
        let voters: Vec<_> = (0..).map(|number: u32| voter(&number.to_string())).filter(begins_alike).take(48).collect();
        let store = FaultyStore::new(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))));
        roll::add(store.as_ref(), ELECTION, &voters).await.unwrap();

        let before = store.listed();
        for voter in &voters {
            let code = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, voter);
            let owner = code.owner(store.as_ref(), &SECRET_OF_GATEWAYS, ELECTION).await.unwrap();
            assert_eq!(owner, CodeOwner::Voter(Box::new(voter.clone())));
        }
        let read = store.listed() - before;
        assert!(read < voters.len() * voters.len() / 3, "{read} records were read");
    }

    #[tokio::test]
    async fn a_code_finds_its_voter_and_nobody_else() {
        let store = MemoryStore::new(Arc::new(ManualClock::default()));
        let voters: Vec<_> = (0..500).map(|number| voter(&number.to_string())).collect();
        roll::add(&store, ELECTION, &voters).await.unwrap();
        let sent_anew = Voter { link: 2, ..voter("anew") };
        roll::add(&store, ELECTION, std::slice::from_ref(&sent_anew)).await.unwrap();

        let owner = async |code: AccessCode, election| code.owner(&store, &SECRET_OF_GATEWAYS, election).await.unwrap();
        for voter in voters.iter().chain([&sent_anew]) {
            let code = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, voter);
            assert_eq!(owner(code, ELECTION).await, CodeOwner::Voter(Box::new(voter.clone())));
            assert_eq!(owner(code, ElectionId([4; 16])).await, CodeOwner::Nobody, "another election");
        }
        for link in 0..2 {
            let old = AccessCode::of(&SECRET_OF_GATEWAYS, ELECTION, &Voter { link, ..sent_anew.clone() });
            assert_eq!(owner(old, ELECTION).await, CodeOwner::Replaced);
        }
        let foreign = AccessCode::of(&[8; 32], ELECTION, &voters[0]);
        assert_eq!(owner(foreign, ELECTION).await, CodeOwner::Nobody, "of another secret");
    }
}
