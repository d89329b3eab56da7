//! Accounts and passwords, held in the store.
//!
//! An invited person has an account without a password, and a link for setting one.
//!
//! Passwords are hashed with Argon2id on blocking threads, a few at a time. An unknown account takes the same time and gets the
//! same response as a wrong password.

pub use voting_gateway_accounts::accounts::{
    Account, AccountError, Accounts, MAX_EMAIL_BYTES, MIN_PASSWORD_CHARS, PasswordRule, Role, normalize_email,
};
