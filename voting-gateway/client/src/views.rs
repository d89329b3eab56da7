//! The released methods and conversions that use the deprecated views of [`voting_api::full`].
//!
//! They have no `#[deprecated]` attribute, because they stay right for a caller who needs none of the newer fields.

use voting_api::{self as api, FiguresModel, Holder, NewTerms, ParsedElection, full};
use voting_core::ElectionId;

use crate::client::Client;
use crate::election::{ShownElection, ShownResult};
use crate::error::Result;
use crate::meeting::MeetingChanges;
use crate::office::{Draft, Election, Meeting, MeetingVote, MemberImport, Members, Question, VoteDraft, VoterList};
use crate::voter::Voter;

impl Client {
    /// Like [`Self::secrecy_full`], but returns the deprecated view.
    pub async fn secrecy(&self, id: ElectionId) -> Result<api::SecrecyModel> {
        self.secrecy_full(id).await.map(Into::into)
    }

    /// Like [`Self::reported_result_full`], but returns the deprecated view.
    pub async fn reported_result(&self, id: ElectionId) -> Result<ShownResult> {
        self.reported_result_full(id).await.map(Into::into)
    }

    /// Like [`Self::meetings_full`], but returns the deprecated view.
    pub async fn meetings(&self) -> Result<Vec<api::Meeting>> {
        Ok(all(self.meetings_full().await?))
    }

    /// Like [`Self::meeting_full`], but returns the deprecated view.
    pub async fn meeting(&self, id: ElectionId) -> Result<api::Meeting> {
        self.meeting_full(id).await.map(Into::into)
    }

    /// Like [`Self::meeting_after_full`], but returns the deprecated view.
    pub async fn meeting_after(&self, seen: &api::Meeting, changes: MeetingChanges) -> Result<api::Meeting> {
        self.meeting_above(&seen.id, seen.height, changes).await.map(Into::into)
    }
}

impl MeetingVote {
    /// Like [`Self::show_full`], but returns the deprecated view.
    pub async fn show(&self) -> Result<api::MeetingVote> {
        self.show_full().await.map(Into::into)
    }

    /// Like [`Self::replace_full`], but returns the deprecated view.
    pub async fn replace(&self, draft: impl Into<VoteDraft>) -> Result<api::MeetingVote> {
        self.replace_full(draft).await.map(Into::into)
    }

    /// Like [`Self::open_full`], but returns the deprecated view.
    pub async fn open(&self) -> Result<api::MeetingVote> {
        self.open_full().await.map(Into::into)
    }

    /// Like [`Self::open_ahead_full`], but returns the deprecated view.
    pub async fn open_ahead(&self) -> Result<api::MeetingVote> {
        self.open_ahead_full().await.map(Into::into)
    }

    /// Like [`Self::close_full`], but returns the deprecated view.
    pub async fn close(&self) -> Result<api::MeetingVote> {
        self.close_full().await.map(Into::into)
    }

    /// Like [`Self::cancel_full`], but returns the deprecated view.
    pub async fn cancel(&self, reason: impl Into<String>) -> Result<api::MeetingVote> {
        self.cancel_full(reason).await.map(Into::into)
    }
}

impl Meeting {
    /// Like [`Self::show_full`], but returns the deprecated view.
    pub async fn show(&self) -> Result<api::Meeting> {
        self.show_full().await.map(Into::into)
    }

    /// Like [`Self::announce_now`], but returns the deprecated view.
    pub async fn announce(&self) -> Result<api::Meeting> {
        self.announce_now().await.map(Into::into)
    }

    /// Like [`Self::open_now`], but returns the deprecated view.
    pub async fn open(&self) -> Result<api::Meeting> {
        self.open_now().await.map(Into::into)
    }

    /// Like [`Self::close_full`], but returns the deprecated view.
    pub async fn close(&self) -> Result<api::Meeting> {
        self.close_full().await.map(Into::into)
    }

    /// Like [`Self::members_full`], but returns the deprecated view.
    pub async fn members(&self, search: Option<&str>) -> Result<Vec<api::MeetingMember>> {
        Ok(all(self.members_full(search).await?))
    }

    /// Like [`Self::check_in_full`], but returns the deprecated view.
    pub async fn check_in(&self, label: &str) -> Result<api::MeetingMember> {
        self.check_in_full(label).await.map(Into::into)
    }

    /// Like [`Self::check_out_full`], but returns the deprecated view.
    pub async fn check_out(&self, label: &str) -> Result<api::MeetingMember> {
        self.check_out_full(label).await.map(Into::into)
    }
}

impl Election {
    /// Like [`Self::record_proxy_full`], but returns the deprecated view.
    pub async fn record_proxy(&self, member: &str, holder: Option<&str>) -> Result<api::MeetingMember> {
        self.record_proxy_full(member, holder).await.map(Into::into)
    }

    /// Like [`Self::proxies_full`], but returns the deprecated view.
    pub async fn proxies(&self) -> Result<Vec<api::MeetingMember>> {
        Ok(all(self.proxies_full().await?.members))
    }

    /// Like [`Self::paper_full`], but returns the deprecated view.
    pub async fn paper(&self) -> Result<api::PaperStatus> {
        self.paper_full().await.map(Into::into)
    }

    /// Like [`Self::settle_paper_full`], but returns the deprecated view.
    pub async fn settle_paper(&self, marked: Option<u64>) -> Result<api::PaperStatus> {
        self.settle_paper_full(marked).await.map(Into::into)
    }

    /// Like [`Self::count_paper_full`], but returns the deprecated view.
    pub async fn count_paper(&self, contest: u16, figures: &FiguresModel) -> Result<api::PaperStatus> {
        self.count_paper_full(contest, figures).await.map(Into::into)
    }

    /// Like [`Self::erasure_full`], but returns the deprecated view.
    pub async fn erasure(&self) -> Result<api::ErasureStatus> {
        self.erasure_full().await.map(Into::into)
    }

    /// Like [`Self::erase_full`], but returns the deprecated view.
    pub async fn erase(&self) -> Result<api::ErasureStatus> {
        self.erase_full().await.map(Into::into)
    }

    /// Like [`Self::hold_full`], but returns the deprecated view.
    pub async fn hold(&self, reason: impl Into<String>) -> Result<api::ErasureStatus> {
        self.hold_full(reason).await.map(Into::into)
    }

    /// Like [`Self::lift_hold_full`], but returns the deprecated view.
    pub async fn lift_hold(&self) -> Result<api::ErasureStatus> {
        self.lift_hold_full().await.map(Into::into)
    }

    /// Like [`Self::set_terms_full`], but returns the deprecated view.
    pub async fn set_terms(&self, terms: &NewTerms) -> Result<api::SecrecyModel> {
        self.set_terms_full(terms).await.map(Into::into)
    }

    /// Like [`Self::enrol_from_file_full`], but returns the deprecated view.
    pub async fn enrol_from_file(&self, list: impl Into<VoterList>) -> Result<api::VotersAdded> {
        self.enrol_from_file_full(list).await.map(Into::into)
    }

    /// Like [`Self::enrol_with_progress_full`], but returns the deprecated view.
    pub async fn enrol_with_progress(
        &self,
        list: VoterList,
        progress: impl FnMut(api::ImportProgress),
    ) -> Result<api::VotersAdded> {
        self.enrol_with_progress_full(list, progress).await.map(Into::into)
    }

    /// Like [`Self::review_list_full`], but returns the deprecated view.
    pub async fn review_list(&self, list: impl Into<VoterList>) -> Result<api::ListReview> {
        self.review_list_full(list).await.map(Into::into)
    }

    /// Like [`Self::fill_roll_full`], but returns the deprecated view.
    pub async fn fill_roll(&self, source: &api::RollSource) -> Result<api::RollFilled> {
        self.fill_roll_full(source).await.map(Into::into)
    }

    /// Like [`Self::preview_fill_full`], but returns the deprecated view.
    pub async fn preview_fill(&self, source: &api::RollSource) -> Result<api::RollFilled> {
        self.preview_fill_full(source).await.map(Into::into)
    }

    /// Like [`Self::remove_listed_full`], but returns the deprecated view.
    pub async fn remove_listed(&self, list: impl Into<VoterList>) -> Result<api::VotersRemoved> {
        self.remove_listed_full(list).await.map(Into::into)
    }

    /// Like [`Self::request_late_voters_full`], but returns the deprecated view.
    pub async fn request_late_voters(&self, list: impl Into<VoterList>, reason: &str) -> Result<api::LateRequest> {
        self.request_late_voters_full(list, reason).await.map(Into::into)
    }
}

impl Members {
    /// Like [`Self::export_full`], but returns the deprecated view.
    pub async fn export(&self, member: impl Into<String>) -> Result<api::MemberExport> {
        self.export_full(member).await.map(Into::into)
    }

    /// Like [`Self::erase_full`], but returns the deprecated view.
    pub async fn erase(&self, member: impl Into<String>) -> Result<api::MemberErased> {
        self.erase_full(member).await.map(Into::into)
    }

    /// Like [`Self::review_full`], but returns the deprecated view.
    pub async fn review(&self, import: &MemberImport) -> Result<api::MemberReview> {
        self.review_full(import).await.map(Into::into)
    }

    /// Like [`Self::import_full`], but returns the deprecated view.
    pub async fn import(&self, import: &MemberImport) -> Result<api::MemberChanges> {
        self.import_full(import).await.map(Into::into)
    }
}

impl Voter {
    /// Like [`Self::standing_full`], but returns the deprecated view.
    pub async fn standing(&self) -> Result<api::Standing> {
        self.standing_full().await.map(Into::into)
    }

    /// Like [`Self::check_in_full`], but returns the deprecated view.
    pub async fn check_in(&self) -> Result<api::Standing> {
        self.check_in_full().await.map(Into::into)
    }

    /// Like [`Self::check_out_full`], but returns the deprecated view.
    pub async fn check_out(&self) -> Result<api::Standing> {
        self.check_out_full().await.map(Into::into)
    }

    /// Like [`Self::find_holders_full`], but returns the deprecated views, in which namesakes look alike.
    pub async fn find_holders(&self, name: &str) -> Result<Vec<Holder>> {
        Ok(all(self.find_holders_full(name).await?))
    }

    /// Like [`Self::grant_proxy_full`], but returns the deprecated view.
    pub async fn grant_proxy(&self, holder: &Holder) -> Result<api::Standing> {
        self.grant_proxy_full(holder).await.map(Into::into)
    }

    /// Like [`Self::revoke_proxy_full`], but returns the deprecated view.
    pub async fn revoke_proxy(&self) -> Result<api::Standing> {
        self.revoke_proxy_full().await.map(Into::into)
    }
}

impl From<ParsedElection> for ShownElection {
    fn from(election: ParsedElection) -> Self {
        Self { notes: election.full.clone().into(), election }
    }
}

impl From<full::ElectionResult> for ShownResult {
    fn from(result: full::ElectionResult) -> Self {
        Self { notes: result.clone().into(), result: result.into() }
    }
}

impl From<api::NewElection> for Draft {
    fn from(new: api::NewElection) -> Self {
        full::NewElection::from(new).into()
    }
}

impl From<api::NewCharter> for Draft {
    fn from(new: api::NewCharter) -> Self {
        full::NewElection::from(new).into()
    }
}

impl From<api::NewVoteCharter> for VoteDraft {
    fn from(new: api::NewVoteCharter) -> Self {
        full::NewVote::from(new).into()
    }
}

impl From<api::NewContest> for Question {
    fn from(contest: api::NewContest) -> Self {
        full::NewContest::from(contest).into()
    }
}

impl From<(api::NewContest, api::NewQuestion)> for Question {
    fn from(parts: (api::NewContest, api::NewQuestion)) -> Self {
        full::NewContest::from(parts).into()
    }
}

fn all<T: Into<View>, View>(models: Vec<T>) -> Vec<View> {
    models.into_iter().map(Into::into).collect()
}
