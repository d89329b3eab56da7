//! A passkey in software. Unlike a browser, it signs for any origin that a test names.

use std::collections::BTreeMap;

use data_encoding::BASE64URL_NOPAD;
use p256::ecdsa::signature::Signer as _;
use p256::ecdsa::{Signature, SigningKey};
use serde_cbor_2::Value as Cbor;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

// Flags of the authenticator data.
const USER_PRESENT: u8 = 0x01;
const USER_VERIFIED: u8 = 0x04;
const HAS_CREDENTIAL: u8 = 0x40;

#[derive(Clone)]
pub(crate) struct Passkey {
    pub(crate) origin: &'static str,
    pub(crate) verifies_user: bool,
    pub(crate) key: SigningKey,
    pub(crate) user_handle: Value,
    id: [u8; 16],
    counter: u32,
}

impl Passkey {
    pub(crate) fn new(seed: u8, origin: &'static str) -> Self {
        let key = SigningKey::from_slice(&[seed; 32]).unwrap();
        Self { origin, verifies_user: true, key, user_handle: Value::Null, id: [seed; 16], counter: 0 }
    }

    /// Responds to a challenge as `navigator.credentials.create` does.
    pub(crate) fn create(&mut self, challenge: &Value) -> Value {
        self.user_handle = challenge["options"]["user"]["id"].clone();
        let point = self.key.verifying_key().to_sec1_point(false);
        let (x, y) = point.as_bytes()[1..].split_at(32);
        let cose_key: BTreeMap<i8, Cbor> =
            [(1, 2.into()), (3, (-7).into()), (-1, 1.into()), (-2, x.to_vec().into()), (-3, y.to_vec().into())].into();
        let mut data = self.authenticator_data(&challenge["options"]["rp"]["id"], HAS_CREDENTIAL);
        data.extend([&[0; 16][..], &16u16.to_be_bytes(), &self.id, &serde_cbor_2::to_vec(&cose_key).unwrap()].concat());
        let attestation: BTreeMap<&str, Cbor> =
            [("fmt", "none".to_owned().into()), ("attStmt", Cbor::Map(BTreeMap::new())), ("authData", data.into())].into();
        let client_data = self.client_data("webauthn.create", challenge);
        let attestation = serde_cbor_2::to_vec(&attestation).unwrap();
        self.respond(challenge, json!({"clientDataJSON": encode(&client_data), "attestationObject": encode(&attestation)}))
    }

    /// Responds to a challenge as `navigator.credentials.get` does.
    pub(crate) fn get(&mut self, challenge: &Value) -> Value {
        self.counter += 1;
        let data = self.authenticator_data(&challenge["options"]["rpId"], 0);
        let client_data = self.client_data("webauthn.get", challenge);
        let signature: Signature = self.key.sign(&[&data[..], &Sha256::digest(&client_data)].concat());
        let response = json!({
            "clientDataJSON": encode(&client_data), "authenticatorData": encode(&data),
            "signature": encode(signature.to_der().as_bytes()), "userHandle": self.user_handle,
        });
        self.respond(challenge, response)
    }

    fn authenticator_data(&self, party: &Value, flags: u8) -> Vec<u8> {
        let flags = flags | USER_PRESENT | if self.verifies_user { USER_VERIFIED } else { 0 };
        [&Sha256::digest(party.as_str().unwrap())[..], &[flags], &self.counter.to_be_bytes()].concat()
    }

    fn client_data(&self, kind: &str, challenge: &Value) -> Vec<u8> {
        json!({"type": kind, "challenge": challenge["options"]["challenge"], "origin": self.origin}).to_string().into_bytes()
    }

    fn respond(&self, challenge: &Value, response: Value) -> Value {
        let id = encode(&self.id);
        json!({"ticket": challenge["ticket"], "credential": {"id": id, "rawId": id, "type": "public-key", "response": response}})
    }
}

fn encode(bytes: &[u8]) -> String {
    BASE64URL_NOPAD.encode(bytes)
}
