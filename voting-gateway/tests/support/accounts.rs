//! Stores the usual accounts with ready-made hashes, because hashing four passwords costs more than most tests do.

use data_encoding::HEXLOWER;
use serde_json::json;
use sha2::{Digest as _, Sha256};
use voting_core::seams::{Condition, KeyClass, Store, StoreKey};

use super::PEOPLE;

const SALT: [u8; 16] = [7; 16];
/// Argon2id of the passwords in [`PEOPLE`]. Every sign-in checks one.
const HASHES: [&str; PEOPLE.len()] = [
    "4128180415e713010c2ba6f178cc8f59f489be3dc5033d8563f5303a0c23fac0",
    "984cda3f291e5e1bf7020a519a3b168c984fa627a5e4ac57e2ee9012d0236213",
    "4634cec5c5a6ce0d910e3a1493fe1f19989ae6005fcdc8bf35fc8c11e5805a64",
    "eac0a3ce540a5df07e5f4192892d1c32798831bcfdeed669babe9289c0d919e8",
];

pub(super) async fn store_people(store: &dyn Store) {
    let salt = HEXLOWER.encode(&SALT);
    for ((email, _, role), hash) in PEOPLE.into_iter().zip(HASHES) {
        let digest = HEXLOWER.encode(&Sha256::digest(email));
        let key = StoreKey::new(format!("accounts:{}", &digest[..1]), KeyClass::Account, format!("user:{digest}")).unwrap();
        let account = json!({"id": digest[..16], "email": email, "name": "Someone", "roles": [role], "salt": salt, "hash": hash});
        store.put(key, account.to_string().into_bytes(), Condition::Absent, None).await.unwrap();
    }
}
