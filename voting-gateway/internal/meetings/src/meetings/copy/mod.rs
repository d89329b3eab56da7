//! Makes next year's meeting from this one, even if this one was erased.
//!
//! ```text
//!  charter, groups ─▶ the draft ─▶ place, rules ─▶ each item, in order ─▶ the roll ─▶ notes
//! ```
//!
//! Every step first looks whether it is done, and the ids of the items follow from that of the copy. So a request that is repeated
//! after a crash finishes the same draft. What cannot be copied becomes a note, and no vote is ever opened to more members.

mod announced;
mod items;
mod notes;
mod practice;

use voting_api::full::Fields;
use voting_api::{CopiedMeeting, CopyNote, CopyNoteKind, MeetingCopy, NO_END, NO_START};
use voting_core::election::{Charter, ElectionDefinition, Phase, Terms, Trustees};
use voting_core::entry::{MAX_REASON_BYTES, Notice, Procedure, Proceeding};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};
use voting_core::text::check_paragraph;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::{Start, derive};
use voting_gateway_rolls::roll::{List, Unlisted};

use self::announced::Announced;
use self::items::Purpose;
use super::audiences::with_audiences;
use super::service::Meetings;

/// What a copy takes from the gateway's configuration as it is today.
#[derive(Clone, Copy)]
pub struct OfficeSettings<'a> {
    /// The organiser's name, as members see it.
    pub name: &'a str,
    /// The trustees who serve every election with the same keys.
    pub trustees: Option<&'a Trustees>,
}

impl Meetings {
    /// Checks a request, and returns the copy's charter without its audiences. It starts from the whole of the earlier one, so that
    /// every other rule carries over.
    pub fn copied_charter(
        &self,
        earlier: &ElectionState,
        id: ElectionId,
        request: &MeetingCopy,
        office: OfficeSettings<'_>,
    ) -> Result<Charter, Problem> {
        let starts_at = request.starts_at.as_deref().map(str::parse::<Timestamp>).transpose();
        let opens_at = starts_at.map_err(|error| Problem::invalid_field("starts_at", error))?.unwrap_or(NO_START);
        let place = request.place.as_deref().unwrap_or_default().trim();
        check_paragraph(place, MAX_REASON_BYTES)
            .map_err(|error| Problem::invalid_field("place", error).translated("reason-place", &[]))?;

        let derived = derive(earlier, Start::Afresh, |Charter { definition, terms }| {
            let title = request.title.clone();
            let registrar = self.ledgers.registrar();
            let created_by = office.name.to_owned();
            let mut definition = ElectionDefinition { id, title, opens_at, closes_at: NO_END, registrar, created_by, ..definition };
            self.elections.invite_again(&mut definition, office.trustees);
            let terms = terms.with_key_terms_of(&Terms::default()).with_nominations(None);
            Ok(with_audiences(Charter { definition, terms }, &[]))
        })?;
        derived.charter.check()?;
        Ok(derived.charter)
    }

    /// Puts the draft with this [charter](Self::copied_charter) on the ledger, with the groups of the earlier meeting. `vacant` are the
    /// votes on the posts that nobody was nominated for.
    pub async fn begin_copy(&self, earlier: &ElectionState, vacant: &[ElectionId], mut charter: Charter) -> Result<(), Problem> {
        self.elections.inherit_partner(&mut charter.definition).await?;
        let announced = self.announced(earlier, vacant);
        let audiences = self.rolls.copy_audiences(earlier, charter.definition.id, &|name| announced.needs(name)).await?;
        // They are stored already. `create` would refuse one whose rule does not fit today's member list.
        self.elections.create(with_audiences(charter, &audiences), &[]).await
    }

    /// Gives the draft whatever it still lacks. `place` replaces the earlier one. The roll is compared with `member_list`.
    /// Members are named only if the caller `may_see_roll`.
    pub async fn finish_copy(
        &self,
        earlier: &ElectionState,
        vacant: &[ElectionId],
        id: ElectionId,
        place: Option<&str>,
        member_list: &List,
        may_see_roll: bool,
    ) -> Result<CopiedMeeting, Problem> {
        let mut copied = Fields::<CopiedMeeting> { id: String::new(), members: 0, notes: Vec::new() }.build();
        if self.current(id)?.phase() == Phase::Draft {
            let announced = self.announced(earlier, vacant);
            let place = place.map_or(announced.place.as_str(), str::trim);
            self.copy_place_and_rules(earlier.proceedings().procedure(), id, place).await?;
            let on_items = self.copy_items(&announced.items, id, Purpose::NextYear).await?;
            copied.notes = self.copy_roll(earlier, id, member_list).await?;
            let copy = self.current(id)?;
            copied.notes.extend(self.notes_on_groups(earlier, &announced, &copy).await?);
            if copy.roll_size() > 0 {
                let changed = Box::pin(self.elections.changed_groups(earlier, &copy, may_see_roll)).await?;
                copied.notes.extend(changed.into_iter().map(notes::on_difference));
            }
            copied.notes.extend(on_items);
            copied.notes.extend(self.notes_on_trustees(&copy));
        }
        copied.id = id.to_string();
        copied.members = self.current(id)?.roll_size();
        Ok(copied)
    }

    fn announced(&self, earlier: &ElectionState, vacant: &[ElectionId]) -> Announced {
        let recorded = if self.ledgers.erased_at(earlier.id()).is_some() { None } else { Some(vacant) };
        Announced::with_vacant_posts(earlier, self.ledgers.votes_of(earlier), recorded)
    }

    async fn copy_place_and_rules(&self, procedure: Procedure, id: ElectionId, place: &str) -> Result<(), Problem> {
        if procedure != Procedure::default() {
            self.state_once(id, Proceeding::Procedure(procedure)).await?;
        }
        if !place.is_empty() {
            self.state_once(id, Proceeding::Notice(Notice::new(None, place.to_owned()))).await?;
        }
        Ok(())
    }

    /// Writes a proceeding unless the meeting has one of its kind, which may be its organiser's correction.
    async fn state_once(&self, id: ElectionId, proceeding: Proceeding) -> Result<(), Problem> {
        let kind = std::mem::discriminant(&proceeding);
        let plan = |_: &LedgerState, copy: &ElectionState| -> Result<Option<Proceeding>, Problem> {
            let is_stated = copy.proceedings().iter().any(|minuted| std::mem::discriminant(&minuted.proceeding) == kind);
            Ok((!is_stated).then(|| proceeding.clone()))
        };
        self.elections.proceed(id, &plan).await
    }

    /// Copies the roll. The member list does not take its place, because the earlier meeting may have been for some members only.
    async fn copy_roll(&self, earlier: &ElectionState, id: ElectionId, member_list: &List) -> Result<Vec<CopyNote>, Problem> {
        if self.ledgers.erased_at(earlier.id()).is_some() {
            return Ok(vec![notes::no_members("The earlier meeting's personal data was erased")]);
        }
        let (roll, with_keys) = self.rolls.as_list(earlier.id()).await?;
        // A roll that has members may have been edited since.
        if !roll.voters.is_empty() && self.current(id)?.roll_size() == 0 {
            match self.rolls.fill(id, &roll, Unlisted::Kept).await {
                Err(problem) if problem.status() == 422 => {
                    let message = format!("The members could not be copied: {}.", problem.detail());
                    return Ok(vec![CopyNote::new(CopyNoteKind::NoMembers, message)]);
                }
                filled => drop(filled?),
            }
        }
        Ok(notes::on_roll(&roll, with_keys, member_list))
    }
}
