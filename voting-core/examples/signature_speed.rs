//! Measures the verification of signatures in batches, beside single checks by ed25519-dalek:
//! `cargo run --release -p voting-core --features testing --example signature_speed`.
//!
//! One thread, a different key for each signature, the best of seven runs.

#![allow(clippy::print_stdout, reason = "it prints figures")]

use std::time::Instant;

use voting_core::crypto::batch::{Claim, MIN_BATCH, verify_batch};
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::testing::key;

const SIGNATURES: usize = 4_096;
const RUNS: usize = 7;
/// As long as the signed bytes of a ballot with one mark.
const MESSAGE: [u8; 112] = [7; 112];

fn main() {
    let claim = |signer: SigningKey| Claim { key: signer.public(), tagged: &MESSAGE, signature: signer.sign(&MESSAGE) };
    let claims: Vec<_> = (0..SIGNATURES as u64).map(key).map(claim).collect();
    let mut rng = HashRng::new(b"a benchmark needs no secret");
    let single = microseconds(SIGNATURES, || claims.iter().all(|claim| claim.key.verify(claim.tagged, &claim.signature)));
    println!("one by one: {single:.1} µs per signature");
    for size in [MIN_BATCH, 128, 256, 512, 2_048, SIGNATURES] {
        let verify = || claims.chunks_exact(size).flat_map(|batch| verify_batch(batch, &mut rng)).all(|valid| valid);
        let batched = microseconds(SIGNATURES / size * size, verify);
        println!("batches of {size}: {batched:.1} µs, {:.2} of that", batched / single);
    }
}

fn microseconds(signatures: usize, mut verify: impl FnMut() -> bool) -> f64 {
    let runs = (0..RUNS).map(|_| {
        let started = Instant::now();
        assert!(verify(), "a valid signature was refused");
        started.elapsed().as_secs_f64()
    });
    runs.fold(f64::INFINITY, f64::min) * 1e6 / signatures as f64
}
