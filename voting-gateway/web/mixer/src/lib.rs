//! A trustee's work after the close of an election with secret rankings: `voting-core` compiled to WebAssembly.
//!
//! ```text
//!  bundle ──verify──▶ ClosedElection ──steps(key)──▶ signed entries, for the page to post in order
//! ```
//!
//! Nothing here can reach the network or a source of randomness. The page brings the bundle and fresh seeds, and applies the
//! safeguards that need a person or a memory.

use std::fmt::Display;
use std::sync::Arc;

use data_encoding::BASE64;
use voting_core::crypto::HashRng;
use voting_core::entry::{Determination, TrusteeAct, TrusteeStep};
use voting_core::sealed::mix::MixStep;
use voting_core::state::{Determined, ElectionState};
use voting_core::verify::{Check, Options, one_by_one, verify_meeting};
use voting_core::{Canonical, ChainId, Entry, Phase, SigningKey};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Hears how far a long computation is.
    #[wasm_bindgen(typescript_type = "{ progress(done: number, of: number): void }")]
    pub type Listener;

    #[wasm_bindgen(method)]
    fn progress(this: &Listener, done: f64, of: f64);
}

/// Why the trustee must not go on.
#[wasm_bindgen(getter_with_clone)]
pub struct Refusal {
    /// The code of one of the verifier's checks, or of a fault in `verify.faults` of the page's texts.
    #[wasm_bindgen(readonly)]
    pub code: String,
    /// An explanation for experts, in English.
    #[wasm_bindgen(readonly)]
    pub detail: String,
}

impl Refusal {
    fn new(code: &str, detail: impl Display) -> Self {
        Self { code: code.to_owned(), detail: detail.to_string() }
    }
}

/// What a trustee sends now.
#[wasm_bindgen(getter_with_clone)]
pub struct Steps {
    /// Signed entries in base64. Each must be recorded before the next is sent.
    #[wasm_bindgen(readonly)]
    pub entries: Vec<String>,
    /// Whether any of them helps to decrypt. A mix reveals nothing.
    #[wasm_bindgen(readonly)]
    pub decrypts: bool,
}

/// Voters who were struck from the roll together.
#[derive(Clone)]
#[wasm_bindgen(getter_with_clone)]
pub struct Strike {
    /// How many they are.
    #[wasm_bindgen(readonly)]
    pub voters: u32,
    /// How many ballots that took out of the count.
    #[wasm_bindgen(readonly)]
    pub ballots: u32,
    /// The public reason.
    #[wasm_bindgen(readonly)]
    pub reason: String,
}

impl Strike {
    fn of(determined: &Determined) -> Option<Self> {
        let Determination::Strike { voters, reason } = &determined.determination else { return None };
        Some(Self { voters: voters.len() as u32, ballots: determined.ballots, reason: reason.clone() })
    }
}

/// An election whose bundle has passed every check, and in which voting has ended.
#[wasm_bindgen(getter_with_clone)]
pub struct ClosedElection {
    chain: ChainId,
    state: Arc<ElectionState>,
    /// The number of ballots that count.
    #[wasm_bindgen(readonly)]
    pub ballots: f64,
    /// The number of tested seals.
    #[wasm_bindgen(readonly)]
    pub tests: f64,
    /// Names the set of ballots that would be decrypted.
    #[wasm_bindgen(readonly, js_name = ballotsHash)]
    pub ballots_hash: String,
    /// Whether the ledger was restored to a phase before the close.
    #[wasm_bindgen(readonly, js_name = isRestored)]
    pub is_restored: bool,
    /// The strikes from the roll, in order.
    #[wasm_bindgen(readonly)]
    pub strikes: Vec<Strike>,
}

#[wasm_bindgen]
impl ClosedElection {
    /// Verifies a bundle. It must be of the network with the digest `genesis`, and have the election with this `charter`, which
    /// may be a vote of the bundle's meeting.
    #[wasm_bindgen(constructor)]
    pub fn verify(bundle: &[u8], genesis: &str, charter: &[u8], seed: &[u8], listener: &Listener) -> Result<Self, Refusal> {
        let genesis = genesis.parse().map_err(|error| Refusal::new("other_network", error))?;
        let options = Options { genesis: Some(genesis), randomness: Some(secret(seed)?), ..Options::default() };
        let (report, state, votes) =
            verify_meeting(bundle, &options, &one_by_one, &mut |read| listener.progress(read.bytes as f64, bundle.len() as f64));
        if let Some(failure) = report.failure {
            let code = if failure.check == Check::Genesis { "other_network" } else { failure.check.into() };
            return Err(Refusal::new(code, failure.reason));
        }
        let (summary, state) = report.summary.zip(state).ok_or_else(|| Refusal::new("no_bundle", ""))?;
        let state = votes.into_iter().chain([state]).find(|state| state.charter().to_canonical() == charter);
        let state = state.ok_or_else(|| Refusal::new("other_definition", ""))?;
        if state.awaits_final_roll() {
            return Err(Refusal::new("roll_not_final", ""));
        }
        let not_closed = || Refusal::new("older_bundle", state.phase());
        let is_over = !matches!(state.phase(), Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open);
        let sealed = state.sealed().filter(|_| is_over).ok_or_else(not_closed)?;
        Ok(Self {
            chain: summary.chain,
            ballots: state.voted() as f64,
            tests: sealed.challenged() as f64,
            ballots_hash: sealed.ballots_hash().ok_or_else(not_closed)?.to_string(),
            is_restored: state.restores_that_endanger_secrecy().count() > 0,
            strikes: state.determinations().iter().filter_map(Strike::of).collect(),
            state,
        })
    }

    /// Mixes or decrypts, whichever is due from the trustee with this secret key. A mix that was interrupted is resumed.
    pub fn steps(&self, key: &[u8], seed: &[u8], listener: &Listener) -> Result<Steps, Refusal> {
        let key = SigningKey::from_seed(secret(key)?);
        let mut rng = HashRng::new(&secret(seed)?);
        let steps = self.state.steps_of(&key, &mut rng, &mut |done, of| listener.progress(done as f64, of as f64));
        let steps = steps.map_err(|error| Refusal::new("duty", error))?;
        let decrypts = !steps.iter().all(|step| matches!(step, TrusteeStep::Mix(MixStep::Begin(_) | MixStep::Part(_))));
        let sign = |step| {
            let act = TrusteeAct { chain: self.chain, election: self.state.id(), step, trustee: key.public() };
            BASE64.encode(&Entry::trustee(act, &key).to_canonical())
        };
        Ok(Steps { entries: steps.into_iter().map(sign).collect(), decrypts })
    }
}

fn secret(bytes: &[u8]) -> Result<[u8; 32], Refusal> {
    bytes.try_into().map_err(|_| Refusal::new("duty", "keys and seeds have 32 bytes"))
}
