//! The recovery key: the one secret from which the copy's encryption and its folder's name are derived.

use std::fmt;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::str::FromStr;

use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::KeyInit as _;
use data_encoding::HEXLOWER;
use thiserror::Error;
use voting_cluster::private;
use voting_core::ids::{CROCKFORD, Digest};
use voting_gateway_base::secrets::{random_code, typed_code};
use zeroize::Zeroizing;

use crate::BackupError;

/// Random digits: 160 bits, so the key needs no slow derivation.
const SECRET_DIGITS: usize = 32;
/// Digits that tell a typing error from the key of another server.
const CHECK_DIGITS: usize = 4;
/// The key's file in the data folder.
const KEY_FILE: &str = "recovery.key";

/// A recovery key: nine groups of four digits of Crockford's base 32.
///
/// Parsing ignores case and separators, and accepts letters that look like digits.
#[derive(Clone, PartialEq, Eq)]
pub struct RecoveryKey(Zeroizing<String>);

/// Why a text is not a recovery key.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum ParseKeyError {
    /// It has too few or too many characters.
    #[error("a recovery key has {all} letters and digits, and this has {0}", all = SECRET_DIGITS + CHECK_DIGITS)]
    Length(usize),
    /// The check digits do not match.
    #[error("there is a typing error in the recovery key")]
    Mistyped,
}

impl RecoveryKey {
    /// Generates a key.
    ///
    /// # Errors
    /// If the operating system gives no randomness.
    pub fn generate() -> io::Result<Self> {
        let code = Zeroizing::new(random_code::<SECRET_DIGITS>().map_err(io::Error::other)?);
        Ok(Self(Zeroizing::new(typed_code(&code))))
    }

    /// Finds the key in a file that may say other things too, such as the one that the browser downloads.
    ///
    /// # Errors
    /// [`ParseKeyError`] for whatever looks most like a key.
    pub fn find_in(file: &[u8]) -> Result<Self, ParseKeyError> {
        const DIGITS: usize = SECRET_DIGITS + CHECK_DIGITS;
        // The key is ASCII, so without the zeros this also reads a file that was saved as UTF-16.
        let bytes = Zeroizing::new(file.iter().copied().filter(|byte| *byte != 0).collect::<Vec<_>>());
        let words: Vec<_> = bytes.split(|byte| !byte.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let grouped = words.windows(DIGITS / 4).filter(|groups| groups.iter().all(|group| group.len() == 4));
        let likely = grouped.chain(words.chunks(1).filter(|word| word.iter().all(|word| word.len() == DIGITS)));
        let parse = |words: &[&[u8]]| String::from_utf8_lossy(&Zeroizing::new(words.concat())).parse::<Self>();
        likely.map(parse).reduce(Result::or).unwrap_or_else(|| parse(&words))
    }

    /// Reads the key in a server's data folder, if it has one.
    ///
    /// # Errors
    /// [`BackupError::File`].
    pub fn load(data: &Path) -> Result<Option<Self>, BackupError> {
        let path = data.join(KEY_FILE);
        match fs::read_to_string(&path).map(Zeroizing::new) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            text => text.and_then(|text| text.parse().map_err(io::Error::other)).map(Some).map_err(BackupError::file(&path)),
        }
    }

    /// Reads the key in a server's data folder, or generates and saves one. Also returns whether it is new.
    ///
    /// # Errors
    /// [`BackupError::File`].
    pub fn load_or_generate(data: &Path) -> Result<(Self, bool), BackupError> {
        if let Some(key) = Self::load(data)? {
            return Ok((key, false));
        }
        let key = Self::generate().map_err(BackupError::file(data))?;
        key.save(data).map(|()| (key, true))
    }

    pub(super) fn save(&self, data: &Path) -> Result<(), BackupError> {
        let path = data.join(KEY_FILE);
        let saved = private::create_folder(data).and_then(|()| private::write(&path, format!("{self}\n").as_bytes()));
        saved.and_then(|()| give_to_owner_of(data, &path)).map_err(BackupError::file(&path))
    }

    /// The folder of this key's pieces within the place, so that servers can share a bucket.
    pub(super) fn folder(&self) -> String {
        format!("voting-{}", HEXLOWER.encode(&self.derive("voting/copy-folder/v1")[..8]))
    }

    pub(crate) fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(&self.derive("voting/copy-key/v1").into())
    }

    fn derive(&self, purpose: &'static str) -> [u8; 32] {
        Digest::of_parts(purpose, &[self.0.as_bytes()]).0
    }

    fn check_digits(&self) -> String {
        let digit = |byte: &u8| char::from(CROCKFORD[usize::from(byte & 31)]);
        self.derive("voting/recovery-key-check/v1").iter().take(CHECK_DIGITS).map(digit).collect()
    }
}

/// An administrator may create the key as root, and the server's own user must be able to read it.
#[cfg(unix)]
fn give_to_owner_of(folder: &Path, file: &Path) -> io::Result<()> {
    use std::os::unix::fs::MetadataExt as _;
    let owner = fs::metadata(folder)?;
    if fs::metadata(file)?.uid() == owner.uid() {
        Ok(())
    } else {
        std::os::unix::fs::chown(file, Some(owner.uid()), Some(owner.gid()))
    }
}

#[cfg(not(unix))]
fn give_to_owner_of(_: &Path, _: &Path) -> io::Result<()> {
    Ok(())
}

impl FromStr for RecoveryKey {
    type Err = ParseKeyError;

    fn from_str(text: &str) -> Result<Self, ParseKeyError> {
        let digits = Zeroizing::new(typed_code(text));
        let parts = digits.split_at_checked(SECRET_DIGITS).filter(|(_, check)| check.len() == CHECK_DIGITS);
        let (secret, check) = parts.ok_or(ParseKeyError::Length(digits.len()))?;
        let key = Self(Zeroizing::new(secret.to_owned()));
        if key.check_digits() == check { Ok(key) } else { Err(ParseKeyError::Mistyped) }
    }
}

impl fmt::Display for RecoveryKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for group in self.0.as_bytes().chunks(4) {
            write!(f, "{}-", String::from_utf8_lossy(group))?;
        }
        f.write_str(&self.check_digits())
    }
}

impl fmt::Debug for RecoveryKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("RecoveryKey").field(&self.folder()).finish()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(39), ..ProptestConfig::default() })]

        #[test]
        fn a_key_is_read_however_it_is_typed_and_a_slip_is_noticed(secret in "[0-9A-HJKMNP-TV-Z]{32}", at in 0..36usize) {
            let key = RecoveryKey(Zeroizing::new(secret));
            let printed = key.to_string();
            let typed = format!("\u{feff} {}\r\n", printed.to_lowercase().replace('-', " ").replace('0', "O").replace('1', "l"));
            prop_assert_eq!((printed.len(), printed.parse(), typed.parse()), (44, Ok(key.clone()), Ok(key)));
            let mut slipped = printed.replace('-', "").into_bytes();
            slipped[at] = if slipped[at] == b'7' { b'8' } else { b'7' };
            prop_assert_eq!(String::from_utf8(slipped).unwrap().parse::<RecoveryKey>(), Err(ParseKeyError::Mistyped));
            prop_assert_eq!(printed[5..].parse::<RecoveryKey>(), Err(ParseKeyError::Length(32)));
        }

        #[test]
        fn a_key_is_found_among_other_words(secret in "[0-9A-HJKMNP-TV-Z]{32}", label in "(Recovery key|Clé|keep this): ?") {
            let key = RecoveryKey(Zeroizing::new(secret));
            for printed in [key.to_string(), key.to_string().replace('-', ""), key.to_string().replace('-', " ")] {
                let sheet = format!("{label}{printed}\r\nCopy: /mnt/nas\r\n\r\nRun “voting backup recover”.");
                let wide: Vec<_> = format!("\u{feff}{sheet}").encode_utf16().flat_map(u16::to_le_bytes).collect();
                prop_assert_eq!(RecoveryKey::find_in(sheet.as_bytes()), Ok(key.clone()));
                prop_assert_eq!(RecoveryKey::find_in(&wide), Ok(key.clone()));
            }
            let other = format!("{label}{}-UUUU, and more", &key.to_string()[..39]);
            prop_assert_eq!(RecoveryKey::find_in(other.as_bytes()), Err(ParseKeyError::Mistyped));
        }
    }
}
