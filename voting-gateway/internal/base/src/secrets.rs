//! Helpers for secrets: random bytes, codes that people type, hashing, encryption and constant-time comparison.

use std::io;
use std::path::Path;

use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead as _, KeyInit as _};
use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use sha2::{Digest as _, Sha256};
use subtle::ConstantTimeEq as _;
use thiserror::Error;
use unicode_normalization::UnicodeNormalization as _;
use voting_cluster::durable;
use voting_core::crypto::SigningKey;
use voting_core::ids::{CROCKFORD, Digest, ElectionId, Pseudonym, crockford_value};
use zeroize::Zeroizing;

/// The operating system's random number generator failed.
#[derive(Debug, Error)]
#[error("no randomness: {0}")]
pub struct RandomnessError(pub getrandom::Error);

pub fn random_bytes<const N: usize>() -> Result<[u8; N], RandomnessError> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(RandomnessError)?;
    Ok(bytes)
}

/// Returns a random code of Crockford's base 32, in groups of four digits.
pub fn random_code<const DIGITS: usize>() -> Result<String, RandomnessError> {
    let digits = random_bytes::<DIGITS>()?.map(|byte| char::from(CROCKFORD[usize::from(byte & 31)]));
    Ok(digits.chunks(4).map(String::from_iter).collect::<Vec<_>>().join("-"))
}

/// Returns the digits of a typed code. Ignores case, width and separators, and accepts letters that look like digits.
pub fn typed_code(text: &str) -> String {
    let digit = |typed| crockford_value(typed).map_or('?', |value| char::from(CROCKFORD[usize::from(value)]));
    text.nfkc().filter(|typed| typed.is_alphanumeric()).map(digit).collect()
}

/// Returns the SHA-256 of `text` in hexadecimal, for store keys that must not reveal the text.
pub fn sha256_hex(text: &str) -> String {
    HEXLOWER.encode(&Sha256::digest(text.as_bytes()))
}

const NONCE_BYTES: usize = 24;

fn cipher(secret: &[u8; 32], purpose: &str) -> XChaCha20Poly1305 {
    let Digest(key) = Digest::of_parts("voting/sign-in-key/v1", &[secret, purpose.as_bytes()]);
    XChaCha20Poly1305::new(&key.into())
}

/// Encrypts with a key that is derived from the gateways' secret and the purpose.
pub fn encrypt(secret: &[u8; 32], purpose: &str, plaintext: &[u8]) -> Result<String, String> {
    let nonce = random_bytes::<NONCE_BYTES>().map_err(|error| error.to_string())?;
    let ciphertext = cipher(secret, purpose).encrypt(&nonce.into(), plaintext).map_err(|error| error.to_string())?;
    Ok(BASE64URL_NOPAD.encode(&[nonce.as_slice(), &ciphertext].concat()))
}

pub fn decrypt(secret: &[u8; 32], purpose: &str, text: &str) -> Option<Vec<u8>> {
    let bytes = BASE64URL_NOPAD.decode(text.as_bytes()).ok()?;
    let (nonce, ciphertext) = bytes.split_first_chunk::<NONCE_BYTES>()?;
    cipher(secret, purpose).decrypt(&(*nonce).into(), ciphertext).ok()
}

pub fn random_key() -> Result<SigningKey, RandomnessError> {
    let seed = Zeroizing::new(random_bytes()?);
    Ok(SigningKey::from_seed(*seed))
}

pub fn encrypt_key(secret: &[u8; 32], purpose: &str, key: &SigningKey) -> Result<String, String> {
    encrypt(secret, purpose, Zeroizing::new(key.to_seed()).as_slice())
}

pub fn decrypt_key(secret: &[u8; 32], purpose: &str, text: &str) -> Option<SigningKey> {
    let seed = Zeroizing::new(decrypt(secret, purpose, text)?);
    seed.as_slice().try_into().ok().map(SigningKey::from_seed)
}

/// Replaces a file that holds a secret, and keeps its owner.
pub fn replace_secret_file(path: &Path, secret: &[u8]) -> io::Result<()> {
    #[cfg(unix)]
    let before = std::fs::metadata(path);
    durable::replace(path, secret)?;
    // A check that runs as root must not take the file from the server. For anybody else this changes nothing, or fails.
    #[cfg(unix)]
    if let Ok(before) = before {
        use std::os::unix::fs::{MetadataExt as _, chown};
        let _ = chown(path, Some(before.uid()), Some(before.gid()));
    }
    Ok(())
}

pub fn constant_time_eq(a: &[u8], b: &[u8]) -> bool {
    a.ct_eq(b).into()
}

/// Derives a voter's pseudonym in an election.
#[must_use]
pub fn pseudonym(secret: &[u8; 32], election: ElectionId, label: &str) -> Pseudonym {
    Pseudonym(Digest::of_parts("voting/pseudonym/v1", &[secret, &election.0, label.as_bytes()]).0)
}
