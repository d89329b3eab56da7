//! Adds and corrects a meeting's representatives, and says who takes proxies as its chair.
//!
//! The ledger learns of a representative only when they first hold a proxy, check in or bring a key.

use voting_api::NewRepresentative;
use voting_api::codes::Code;
use voting_core::seams::StoreError;
use voting_core::state::{ElectionState, MAX_REPRESENTATIVES};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_code;
use voting_gateway_lists::search::plain_spelling;

use super::correction::Correction;
use super::holders::{Appointments, Representative};
use super::participant::Participant;
use super::service::Rolls;
use super::voter::Voter;
use super::voter::origin::LinkOrigin;

/// The most outsiders whom one member may name: enough for a typo and a change of mind.
const MAX_NAMED_BY_MEMBER: usize = 3;
/// The places on the ledger that members cannot fill, so that the office can still add a chair or honour a written proxy.
const KEPT_FOR_OFFICE: usize = 10;

impl Rolls {
    /// Adds a representative, for the office or for the member `named_by`. Naming the same person again adds nobody.
    pub async fn add_representative(
        &self,
        meeting: &ElectionState,
        new: &NewRepresentative,
        named_by: Option<&Voter>,
    ) -> Result<Representative, Problem> {
        meeting.terms().proxies().ok_or(Code::NoProxies)?;
        if !meeting.proceedings().procedure().allows_representatives {
            return Err(Problem::worded(Code::OutOfOrder, "refusal-proxy-no-member", &[]));
        }
        let mut new = checked(format!("R-{}", random_code::<8>().map_err(Problem::internal)?), new)?;
        new.named_by = named_by.map(|member| member.label.clone());
        new.language = new.language.or_else(|| named_by?.language.clone());
        self.change_appointments(meeting, |all| add(all, &new)).await
    }

    /// Replaces a representative's details. If an address is changed, the link that went there stops working.
    ///
    /// Returns them, and whether their address or their link has changed.
    pub async fn correct_representative(
        &self,
        meeting: &ElectionState,
        id: &str,
        new: &NewRepresentative,
    ) -> Result<(Representative, bool), Problem> {
        let new = checked(id.to_owned(), new)?;
        let correct = |all: &mut Appointments| {
            let stored = with_id(all, id)?;
            let before = stored.clone();
            (stored.name, stored.email, stored.language) = (new.name.clone(), new.email.clone(), new.language.clone());
            stored.renew_link_if_moved(&before);
            Ok((before, stored.clone()))
        };
        let (before, corrected) = self.change_appointments(meeting, correct).await?;
        let has_new_link = corrected.link != before.link;
        if has_new_link {
            self.revoke_key(meeting.id(), &corrected.label()).await?;
        }
        let has_moved = corrected.email != before.email;
        Ok((corrected, has_moved || has_new_link))
    }

    /// Gives a representative another link.
    pub async fn replace_link_of_representative(&self, meeting: &ElectionState, id: &str) -> Result<Representative, Problem> {
        let replace = |all: &mut Appointments| {
            let stored = with_id(all, id)?;
            stored.renew_link();
            Ok(stored.clone())
        };
        let representative = self.change_appointments(meeting, replace).await?;
        self.revoke_key(meeting.id(), &representative.label()).await?;
        Ok(representative)
    }

    /// Returns a meeting's representatives, sorted by name.
    pub async fn representatives(&self, meeting: &ElectionState) -> Result<Vec<Representative>, StoreError> {
        let mut all = self.appointments(meeting).await?.representatives;
        all.sort_by_cached_key(|one| (plain_spelling(&one.name), one.id.clone()));
        Ok(all)
    }

    /// Returns the representative whose id the office has typed.
    pub async fn representative_with_id(&self, meeting: &ElectionState, id: &str) -> Result<Option<Representative>, StoreError> {
        Ok(self.appointments(meeting).await?.representatives.into_iter().find(|one| one.has_id(id)))
    }

    /// Says who takes proxies as the chair, by a number, an address or a representative's id. Granted proxies stay with their holder.
    pub async fn set_chair(&self, meeting: &ElectionState, typed: Option<&str>) -> Result<(), Problem> {
        let chair = match typed {
            Some(typed) => Some(self.participant_named(meeting, typed).await?),
            None => None,
        };
        // Somebody without a name is shown by their label, which may be their address.
        if chair.as_ref().is_some_and(|chair| chair.name().is_empty()) {
            return Err(Problem::new(Code::InvalidVoter, "members will see the chair's name, so add it to the roll first"));
        }
        let appoint = |all: &mut Appointments| {
            all.chair = chair.as_ref().map(Participant::label);
            Ok(())
        };
        self.change_appointments(meeting, appoint).await
    }

    /// Returns whoever takes proxies as the chair.
    pub async fn chair(&self, meeting: &ElectionState) -> Result<Option<Participant>, StoreError> {
        match self.appointments(meeting).await?.chair {
            Some(label) => self.participant(meeting, &label).await,
            None => Ok(None),
        }
    }
}

/// Checks and normalises the details like those of a voter.
fn checked(id: String, new: &NewRepresentative) -> Result<Representative, Problem> {
    let (name, email, language) = (Some(new.name.clone()), new.email.clone(), new.language.clone());
    let Voter { name, email, language, .. } =
        Correction { name, email, language, ..Correction::default() }.applied(&Voter::default())?;
    if name.is_empty() {
        return Err(Problem::new(Code::InvalidVoter, "a representative needs a name"));
    }
    Ok(Representative { id, name, email, language, link: 0, origin: LinkOrigin::default(), named_by: None })
}

fn add(all: &mut Appointments, new: &Representative) -> Result<Representative, Problem> {
    let earlier = || all.representatives.iter().filter(|other| other.named_by == new.named_by);
    if let Some(same) = earlier().find(|other| other.name == new.name && other.email == new.email) {
        return Ok(same.clone());
    }
    let (is_by_member, by_members) =
        (new.named_by.is_some(), all.representatives.iter().filter(|it| it.named_by.is_some()).count());
    let refusal = if is_by_member && earlier().count() >= MAX_NAMED_BY_MEMBER {
        format!("you can name at most {MAX_NAMED_BY_MEMBER} people who are not members; ask the office to add another")
    } else if all.representatives.len() >= MAX_REPRESENTATIVES {
        format!("a meeting can have at most {MAX_REPRESENTATIVES} representatives who are not members")
    } else if is_by_member && by_members >= MAX_REPRESENTATIVES - KEPT_FOR_OFFICE {
        "no more people who are not members can be named here; choose a member, or ask the office".to_owned()
    } else {
        all.representatives.push(new.clone());
        return Ok(new.clone());
    };
    Err(Problem::new(Code::TooManyProceedings, refusal))
}

fn with_id<'a>(all: &'a mut Appointments, id: &str) -> Result<&'a mut Representative, Problem> {
    let found = all.representatives.iter_mut().find(|one| one.has_id(id));
    found.ok_or_else(|| Problem::new(Code::UnknownVoter, "the meeting has no such representative"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_cannot_use_up_the_places_on_the_ledger() {
        let mut all = Appointments::default();
        let mut add_one = |number: usize, member: Option<usize>| {
            let mut new = checked(format!("R-{number}"), &NewRepresentative::new(format!("Guest {number}"), None)).unwrap();
            new.named_by = member.map(|member| member.to_string());
            add(&mut all, &new).is_ok()
        };
        assert_eq!([0, 1, 2, 3, 0].map(|number| add_one(number, Some(0))), [true, true, true, false, true]);
        assert_eq!((10..200).filter(|number| add_one(*number, Some(*number))).count(), 87);
        assert_eq!((200..300).filter(|number| add_one(*number, None)).count(), KEPT_FOR_OFFICE);
        assert_eq!(all.representatives.len(), MAX_REPRESENTATIVES);
    }
}
