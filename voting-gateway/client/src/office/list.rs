//! Membership lists as people have them: workbooks and text files, which the gateway reads.

use std::pin::pin;
use std::time::Duration;

use bytes::Bytes;
use data_encoding::BASE64;
use futures_util::future::{Either, select};
use http::Method;
use serde::de::DeserializeOwned;
use voting_api::full::{ListReview, NewVoters, VotersAdded};
use voting_api::{ImportProgress, LIST_UPLOAD_TYPE, ListChoices, ListPreview, ListUpload, RowFilter, RowWindow};

use super::{Election, Member};
use crate::client::{Auth, Client, Request, json_body, with_query};
use crate::error::{Error, Result};

/// The time between two looks at an import's progress.
const POLL_INTERVAL: Duration = Duration::from_millis(400);

/// The contents of a workbook or a text file with a voter on each line, or [members as data](Self::of). Bytes and text convert
/// to one.
#[derive(Debug, Clone)]
#[must_use]
pub struct VoterList {
    contents: Bytes,
    content_type: String,
    columns: Option<String>,
    encoding: Option<String>,
    choices: ListChoices,
    window: Option<RowWindow>,
    /// They take the place of the contents.
    members: Option<NewVoters>,
}

impl VoterList {
    /// A list whose format, encoding and columns the gateway recognises.
    pub fn new(contents: impl Into<Bytes>) -> Self {
        Self {
            contents: contents.into(),
            content_type: "application/octet-stream".to_owned(),
            columns: None,
            encoding: None,
            choices: ListChoices::default(),
            window: None,
            members: None,
        }
    }

    /// A list that is declared as CSV.
    pub fn csv(contents: impl Into<Bytes>) -> Self {
        Self { content_type: "text/csv".to_owned(), ..Self::new(contents) }
    }

    /// A list of these members, for whatever takes a file. Nothing about them is guessed, so it takes no choices on how to read it.
    pub fn of(members: impl IntoIterator<Item = impl Into<Member>>) -> Self {
        let members = members.into_iter().map(Into::<Member>::into).map(Into::into).collect();
        Self { members: Some(NewVoters::members(members)), ..Self::new(Bytes::new()) }
    }

    /// A list of one person, such as a member whom the door [asks to add](Election::request_late_voters). `label` is their member
    /// number or their e-mail address.
    pub fn of_one(label: &str, name: &str) -> Self {
        Self::of([Member::numbered(label).named(name)])
    }

    /// Names the encoding of a text file that does not declare one, such as `windows-1250` or `cp850`.
    pub fn encoding(self, name: &str) -> Self {
        Self { content_type: format!("text/plain; charset={name}"), encoding: Some(name.to_owned()), ..self }
    }

    /// Says what each column means, in order, as in `number,name,-,email`. A dash skips a column.
    pub fn columns(self, meanings: &str) -> Self {
        Self { columns: Some(meanings.replace(' ', "")), ..self }
    }

    /// Chooses the sheets, columns and rows to read, and corrects cells.
    pub fn choices(self, choices: ListChoices) -> Self {
        Self { choices, ..self }
    }

    /// Says which values of a status column may vote, and which may not. An empty value stands for an empty cell. Rows with any other
    /// value are left out, and a review lists those values in the warning `statuses_unanswered`.
    ///
    /// This adds to [`Self::choices`], so call it afterwards.
    pub fn statuses(mut self, column: &str, may_vote: &[&str], may_not: &[&str]) -> Self {
        self.choices.filters.extend([(may_vote, true), (may_not, false)].map(|(values, keep)| RowFilter {
            column: column.to_owned(),
            values: values.iter().map(|value| (*value).to_owned()).collect(),
            keep,
        }));
        self
    }

    /// Asks a review to include these rows of the list.
    pub fn window(self, window: RowWindow) -> Self {
        Self { window: Some(window), ..self }
    }

    /// Returns the request that posts this list.
    pub(super) fn request<'a>(&self, client: &'a Client, path: &str, query: &[(&str, Option<&str>)]) -> Result<Request<'a>> {
        let path = with_query(path, &[&[("columns", self.columns.as_deref())], query].concat());
        let (content_type, body) = self.body()?;
        Ok(client.request(Method::POST, path).bytes(content_type, body).patient())
    }

    /// Returns the content type and the body of a request. Without choices it is the bare file, which older gateways take too.
    pub(crate) fn body(&self) -> Result<(&str, Bytes)> {
        if let Some(members) = &self.members {
            if self.choices != ListChoices::default() || self.columns.is_some() {
                return Err(Error::InvalidRequest { reason: "only a file has columns, filters and other choices".to_owned() });
            }
            return Ok(("application/json", json_body(members)?.to_string().into()));
        }
        if self.choices == ListChoices::default() && self.window.is_none() {
            return Ok((&self.content_type, self.contents.clone()));
        }
        let choices = ListChoices { encoding: self.choices.encoding.clone().or(self.encoding.clone()), ..self.choices.clone() };
        let upload = ListUpload { file: BASE64.encode(&self.contents), choices: Some(choices), window: self.window.clone() };
        Ok((LIST_UPLOAD_TYPE, json_body(&upload)?.to_string().into()))
    }
}

impl<T: Into<Bytes>> From<T> for VoterList {
    fn from(contents: T) -> Self {
        Self::new(contents)
    }
}

impl Election {
    /// Like [`Self::enrol`], from a file's contents. Voters who are on the roll already are updated from it. The outcome
    /// names the rows and columns that were ignored.
    pub async fn enrol_from_file_full(&self, list: impl Into<VoterList>) -> Result<VotersAdded> {
        self.upload("/voters", list.into(), None).await
    }

    /// Like [`Self::enrol_from_file_full`], and tells `progress` now and then how far a long import has come.
    pub async fn enrol_with_progress_full(&self, list: VoterList, mut progress: impl FnMut(ImportProgress)) -> Result<VotersAdded> {
        let look = self.client().request(Method::GET, self.path("/voters/progress")).auth(Auth::Required);
        let watching = async {
            loop {
                tokio::time::sleep(POLL_INTERVAL).await;
                let Ok(seen) = look.send_once().await.and_then(|response| response.json()) else { return };
                progress(seen);
            }
        };
        match select(pin!(self.enrol_from_file_full(list)), pin!(watching)).await {
            Either::Left((added, _)) => added,
            Either::Right(((), importing)) => importing.await,
        }
    }

    /// Shows how the gateway understands a list, and what importing it would change. Changes nothing.
    pub async fn preview_list(&self, list: impl Into<VoterList>) -> Result<ListPreview> {
        self.upload("/voters/preview", list.into(), None).await
    }

    /// Like [`Self::preview_list`], and also tells how the list was read: its sheets, its rows, and findings with their remedies.
    pub async fn review_list_full(&self, list: impl Into<VoterList>) -> Result<ListReview> {
        self.upload("/voters/preview", list.into(), None).await
    }

    pub(super) async fn upload<T: DeserializeOwned>(&self, route: &str, list: VoterList, reason: Option<&str>) -> Result<T> {
        list.request(self.client(), &self.path(route), &[("reason", reason)])?.fetch().await
    }
}
