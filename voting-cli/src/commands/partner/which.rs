//! Finds the pairing that a user means.

use voting_client::api::{Pairing, PairingState};
use voting_client::partner::Partners;

use super::show::relation;
use crate::exit::{CliError, Result};

/// The shortest text that is taken for the beginning of an id, as for an election.
const MIN_ID_PREFIX: usize = 4;

#[derive(Debug, clap::Args)]
pub(super) struct PairingArg {
    /// The other organisation's name, the pairing's id, or a prefix of either [default: the only one that the command fits]
    pairing: Option<String>,
}

impl PairingArg {
    /// Returns the pairing that is named, or else the only one that `fits`. `kind` follows "pairing" in an error.
    pub(super) async fn find(&self, partners: &Partners, kind: &str, fits: impl Fn(&Pairing) -> bool) -> Result<Pairing> {
        pick(partners.list().await?.pairings, self.pairing.as_deref(), kind, fits)
    }

    /// Like [`Self::find`], but if none fits, any that has not ended will do, so that the caller can say what is wrong.
    pub(super) async fn find_or_any(&self, partners: &Partners, fits: impl Fn(&Pairing) -> bool) -> Result<Pairing> {
        let all = partners.list().await?.pairings;
        let none_fits = !all.iter().any(&fits);
        pick(all, self.pairing.as_deref(), "", |one| if none_fits { one.state != PairingState::Ended } else { fits(one) })
    }
}

fn pick(mut found: Vec<Pairing>, typed: Option<&str>, kind: &str, fits: impl Fn(&Pairing) -> bool) -> Result<Pairing> {
    if let Some(typed) = typed {
        found = named(found, &typed.trim().to_lowercase());
    }
    // Two servers that guard each other have two pairings of one name. If a named one does not fit, the server says why.
    if typed.is_none() || found.iter().any(&fits) {
        found.retain(fits);
    }
    match found.as_slice() {
        [one] => Ok(one.clone()),
        [] => {
            let what = typed.map_or_else(|| format!("there is no pairing{kind}"), |typed| format!("there is no pairing `{typed}`"));
            Err(CliError::usage(what, "`voting partner list` shows the pairings of this server"))
        }
        several => {
            let lines: Vec<String> = several.iter().map(|one| format!("\n  {}  {}", one.id, relation(one))).collect();
            Err(CliError::usage(
                format!("there are {} pairings to choose from:{}", several.len(), lines.concat()),
                "name one by its id",
            ))
        }
    }
}

/// The other server chooses its own name, so a whole id comes first, and then a whole name.
fn named(mut all: Vec<Pairing>, typed: &str) -> Vec<Pairing> {
    let rank = |one: &Pairing| match one.name.to_lowercase() {
        _ if typed.is_empty() => None,
        _ if one.id == typed => Some(0),
        name if name == typed => Some(1),
        name => (name.starts_with(typed) || (typed.len() >= MIN_ID_PREFIX && one.id.starts_with(typed))).then_some(2),
    };
    let best: Option<u8> = all.iter().filter_map(rank).min();
    all.retain(|one| best.is_some() && rank(one) == best);
    all
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn picked(typed: Option<&str>, state: PairingState) -> Result<String> {
        let all = json!([
            {"id": "aaaa1111", "name": "Riverside", "state": "active"},
            {"id": "bbbb2222", "name": "Riverside", "state": "unconfirmed", "role": "home"},
            {"id": "cccc3333", "name": "aaaa1111", "state": "active", "role": "home"},
        ]);
        pick(serde_json::from_value(all).unwrap(), typed, "", |one| one.state == state).map(|one| one.id)
    }

    #[test]
    fn a_pairing_need_not_be_named_if_only_one_fits() {
        assert_eq!(picked(None, PairingState::Unconfirmed).unwrap(), "bbbb2222");
        assert!(picked(None, PairingState::Active).unwrap_err().what.contains("2 pairings"));
        assert!(picked(None, PairingState::Ended).unwrap_err().what.contains("no pairing"));
    }

    #[test]
    fn a_name_or_an_id_finds_it() {
        for (typed, id) in [("river", "aaaa1111"), ("BBBB", "bbbb2222"), ("aaaa1111", "aaaa1111")] {
            assert_eq!(picked(Some(typed), PairingState::Active).unwrap(), id, "{typed}");
        }
        for nothing in ["", "bb", "Lakeside"] {
            assert!(picked(Some(nothing), PairingState::Active).is_err(), "{nothing}");
        }
    }
}
