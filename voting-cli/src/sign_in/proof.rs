//! Asks at the terminal for a code or the password.

use voting_gateway::api::{IdentityProof, ProofMethod};

use super::password;
use crate::exit::Result;
use crate::output::Output;

/// Fewer than the gateway allows before it slows down.
const MAX_ATTEMPTS: u32 = 3;

pub(crate) fn of_code(code: &str) -> IdentityProof {
    IdentityProof { code: Some(code.to_owned()), ..IdentityProof::default() }
}

pub(crate) fn of_password(password: &str) -> IdentityProof {
    IdentityProof { password: Some(password.to_owned()), ..IdentityProof::default() }
}

/// Asks for one of `methods` and sends it, again after a typing error. Returns `None` if the browser must take over.
pub(crate) async fn ask_and_send<T, F: Future<Output = Result<T>>>(
    methods: &[ProofMethod],
    out: &Output,
    send: impl Fn(IdentityProof) -> F,
) -> Result<Option<T>> {
    let mut attempts = 0;
    while let Some(proof) = ask(methods)? {
        attempts += 1;
        match send(proof).await {
            Err(error) if attempts < MAX_ATTEMPTS && error.has_code("wrong_code") => {
                out.instruct("This code is wrong, or was used. Each code works only once.");
            }
            Err(error) if attempts < MAX_ATTEMPTS && error.has_code("wrong_password") => out.instruct("This password is wrong."),
            outcome => return outcome.map(Some),
        }
    }
    Ok(None)
}

fn ask(methods: &[ProofMethod]) -> Result<Option<IdentityProof>> {
    let (question, proof): (_, fn(&str) -> _) = if methods.contains(&ProofMethod::Authenticator) {
        ("Code from your app, or a recovery code (Enter uses the browser): ", of_code)
    } else if methods.contains(&ProofMethod::RecoveryCode) {
        ("Press Enter to use your passkey in the browser, or type a recovery code: ", of_code)
    } else if methods.contains(&ProofMethod::Password) {
        ("Your current password (Enter uses the browser): ", of_password)
    } else {
        return Ok(None);
    };
    let answer = password::prompt(question)?;
    Ok((!answer.is_empty()).then(|| proof(&answer)))
}
