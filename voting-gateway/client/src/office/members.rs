//! The organisation's standing list of members, and rolls that are filled from it.

use http::Method;
use voting_api::full::{self, MemberChanges, MemberReview};
use voting_api::{MemberGroup, MemberItem, MemberPage, MemberSummary, RollSource, VoterLabels, VotersRemoved};

use super::{Election, Member, Office, VoterList};
use crate::client::{Client, Request};
use crate::error::Result;

/// Attempts to synchronise the list while others change it too.
const SYNC_ATTEMPTS: u32 = 3;

/// A handle on the member list. Organisers may read it, and administrators may change it.
#[derive(Debug, Clone)]
pub struct Members {
    pub(super) client: Client,
}

/// A file, or [members as data](VoterList::of), that is to become the member list.
#[derive(Debug, Clone)]
#[must_use]
pub struct MemberImport {
    list: VoterList,
    group_by: Option<Vec<String>>,
    replaces: Option<String>,
}

impl MemberImport {
    /// An import that makes groups from the same columns as the current list. Members as data bring their own.
    pub fn new(list: impl Into<VoterList>) -> Self {
        Self { list: list.into(), group_by: None, replaces: None }
    }

    /// Makes groups from the columns with these headings, and from no others.
    pub fn group_by(self, headings: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { group_by: Some(headings.into_iter().map(Into::into).collect()), ..self }
    }

    /// Makes the import fail with `changed_meanwhile` if the list is no longer the one that a review compared it with.
    pub fn as_reviewed_full(self, changes: &MemberChanges) -> Self {
        Self { replaces: Some(changes.replaces.clone()), ..self }
    }

    /// Like [`Self::as_reviewed_full`], from the deprecated view.
    pub fn as_reviewed(self, changes: &voting_api::MemberChanges) -> Self {
        Self { replaces: Some(changes.replaces.clone()), ..self }
    }

    fn request<'a>(&self, client: &'a Client, path: &str) -> Result<Request<'a>> {
        let headings = self.group_by.iter().flatten().map(|heading| ("group_by", Some(heading.as_str())));
        let none = self.group_by.as_ref().filter(|headings| headings.is_empty()).map(|_| "");
        self.list.request(client, path, &headings.chain([("group_by", none)]).collect::<Vec<_>>())
    }
}

impl Office {
    /// Returns the handle of the member list. It asks the gateway nothing yet.
    #[must_use]
    pub fn members(&self) -> Members {
        Members { client: self.client().clone() }
    }
}

impl Members {
    /// Returns the list's size and groups.
    pub async fn summary(&self) -> Result<MemberSummary> {
        self.client.get_private("/members/summary").await
    }

    /// Returns the members who are in these groups and have all words of `search`, sorted by name. Both may be empty.
    pub async fn list(&self, groups: &[MemberGroup], search: &str) -> Result<Vec<MemberItem>> {
        let groups: Vec<_> = groups.iter().map(MemberGroup::to_string).collect();
        let mut query = vec![("search", Some(search))];
        query.extend(groups.iter().map(|group| ("group", Some(group.as_str()))));
        self.client.get_pages("/members", &query, |page: MemberPage| (page.members, page.next)).await
    }

    /// Shows how the gateway reads a file, and who would join, change and leave. Changes nothing.
    pub async fn review_full(&self, import: &MemberImport) -> Result<MemberReview> {
        import.request(&self.client, "/members/preview")?.fetch().await
    }

    /// Replaces the whole list with the members in a file. No roll changes.
    pub async fn import_full(&self, import: &MemberImport) -> Result<MemberChanges> {
        let request = import.request(&self.client, "/members")?;
        match &import.replaces {
            Some(version) => request.header("if-match", format!("\"{version}\"")).fetch().await,
            None => request.fetch().await,
        }
    }

    /// Makes the list exactly these members, with their groups: whoever is missing leaves. No roll changes. Repeating it changes
    /// nothing, so a program can call it whenever it likes.
    ///
    /// Nothing changes if a member is invalid, or if there are none: that fails with `invalid_voters`. If more than half of the
    /// list would leave, and more than ten members, it fails with `too_many_leave`. If that is intended, confirm it:
    ///
    /// ```no_run
    /// use voting_client::office::{Member, MemberImport, VoterList};
    ///
    /// # async fn shrink(members: voting_client::office::Members, few: Vec<Member>) -> voting_client::Result<()> {
    /// let import = MemberImport::new(VoterList::of(few));
    /// if let Some(changes) = members.review_full(&import).await?.changes {
    ///     members.import_full(&import.as_reviewed_full(&changes)).await?;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn sync(&self, members: impl IntoIterator<Item = impl Into<Member>>) -> Result<MemberChanges> {
        let import = MemberImport::new(VoterList::of(members));
        for _ in 1..SYNC_ATTEMPTS {
            match self.import_full(&import).await {
                Err(error) if error.has_code("changed_meanwhile") => {}
                done => return done,
            }
        }
        self.import_full(&import).await
    }

    /// Deletes the list. Elections keep their rolls.
    pub async fn delete(&self) -> Result<()> {
        self.client.delete("/members").await
    }
}

impl Election {
    /// Copies voters from the member list or from another election, until this one is published. Either all are taken or none.
    ///
    /// Later, it succeeds only if it would change nothing.
    pub async fn fill_roll_full(&self, source: &RollSource) -> Result<full::RollFilled> {
        self.client().request(Method::POST, self.path("/roll/fill")).json(source).patient().fetch().await
    }

    /// Shows what [`Self::fill_roll_full`] would do. Changes nothing.
    pub async fn preview_fill_full(&self, source: &RollSource) -> Result<full::RollFilled> {
        self.client().request(Method::POST, self.path("/roll/fill/preview")).json(source).patient().fetch().await
    }

    /// Removes the voters with these member numbers or addresses, until the election is published. Labels that are not on the
    /// roll are reported, and are no error.
    pub async fn remove_voters(&self, labels: impl IntoIterator<Item = impl Into<String>>) -> Result<VotersRemoved> {
        let labels = VoterLabels { labels: labels.into_iter().map(Into::into).collect() };
        self.client().request(Method::POST, self.path("/roll/remove")).json(&labels).patient().fetch().await
    }

    /// Like [`Self::remove_voters`], for those in a file: any list that an import reads, or a text with a label on each line.
    pub async fn remove_listed_full(&self, list: impl Into<VoterList>) -> Result<full::VotersRemoved> {
        self.upload("/roll/remove", list.into(), None).await
    }
}
