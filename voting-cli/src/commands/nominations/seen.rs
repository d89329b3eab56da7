//! Remembers which revision of each nomination the user has been shown, so that they support or decide on no other.

use std::collections::BTreeMap;
use std::path::PathBuf;

use voting_client::Nominations;
use voting_client::api::{Nomination, NominationList};
use voting_core::ElectionId;

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::state;

/// What has been shown of one election's nominations on this machine.
pub(super) struct Seen {
    path: PathBuf,
    revisions: BTreeMap<String, u32>,
}

/// Numbers begin again if nominations are called off and called anew.
fn key_of(nomination: &Nomination) -> String {
    format!("{} {}", nomination.number, nomination.proposed_at)
}

impl Seen {
    fn load(list: &NominationList) -> Result<Self> {
        let Ok(election) = list.election.parse::<ElectionId>() else {
            return Err(CliError::failure("the server's answer does not name the election", "tell whoever runs the server"));
        };
        let path = state::root()?.join("nominations").join(format!("{election}.json"));
        let Some(bytes) = state::read(&path)? else { return Ok(Self { path, revisions: BTreeMap::new() }) };
        match serde_json::from_slice(&bytes) {
            Ok(revisions) => Ok(Self { path, revisions }),
            Err(error) => Err(CliError::failure(format!("{} is damaged: {error}", path.display()), "delete it")),
        }
    }

    fn save(&self) -> Result<()> {
        state::write(&self.path, serde_json::json!(self.revisions).to_string().as_bytes())
    }

    /// Notes that the user has been shown the words of these nominations.
    pub(super) fn note_read(list: &NominationList, read: &[Nomination], context: &Context) {
        Self::update(list, context, |revisions| {
            for nomination in read {
                revisions.insert(key_of(nomination), nomination.revision);
            }
        });
    }

    /// Notes that the user has been shown the table. That has no wording, so it does not replace what they have read.
    pub(super) fn note_listed(list: &NominationList, context: &Context) {
        Self::update(list, context, |revisions| {
            for nomination in &list.nominations {
                revisions.entry(key_of(nomination)).or_insert(nomination.revision);
            }
        });
    }

    /// Notes the user's own change. If somebody else's came before it, they still have to read that.
    pub(super) fn note_edited(list: &NominationList, before: &Nomination, after: &Nomination, context: &Context) {
        Self::update(list, context, |revisions| {
            if revisions.get(&key_of(before)) == Some(&before.revision) {
                revisions.insert(key_of(before), after.revision);
            }
        });
    }

    /// Looking at nominations also works where nothing can be stored.
    fn update(list: &NominationList, context: &Context, change: impl FnOnce(&mut BTreeMap<String, u32>)) {
        let saved = Self::load(list).and_then(|mut seen| {
            change(&mut seen.revisions);
            seen.save()
        });
        if let Err(error) = saved {
            context.out.warn(format!("later changes to these nominations will go unnoticed: {}", error.what));
        }
    }

    /// Returns the revision of a nomination that the user was last shown, or `None` if they have never looked at it here.
    pub(super) async fn revision(nominations: &Nominations, number: u32, context: &Context) -> Result<Option<u32>> {
        let list = match nominations.show().await {
            // A program's token may be allowed to decide on nominations, but not to read them.
            Err(error) if error.has_code("scope_required") => return Ok(None),
            shown => shown?,
        };
        // The gateway explains why there is none.
        let Some(nomination) = list.nominations.iter().find(|nomination| nomination.number == number) else { return Ok(None) };
        let seen = match Self::load(&list) {
            Ok(seen) => seen.revisions.get(&key_of(nomination)).copied(),
            Err(error) => {
                context.out.warn(format!("could not check whether nomination {number} has changed: {}", error.what));
                return Ok(None);
            }
        };
        if seen.is_none() && nomination.post.is_none() && nomination.revision > 1 {
            context.out.warn(format!("this motion has been reworded since it was proposed, and now reads: {}", nomination.text));
        }
        Ok(seen)
    }
}

/// Adds the way on to the refusal of a revision that is out of date.
pub(super) fn advise(error: voting_client::Error, number: u32) -> CliError {
    let mut error = CliError::from(error);
    if error.has_code("changed_meanwhile") {
        error.next = format!("read it with `voting nominations show ELECTION {number}`, and then run this command again");
    }
    error
}
