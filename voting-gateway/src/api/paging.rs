//! Cuts a page from a list that is sorted in memory.
//!
//! A cursor holds the place of the last item, not its index. So items that come or go between two pages shift no others.

use std::fmt::Display;

use data_encoding::BASE64URL_NOPAD;
use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_base::limits::page_len;
use voting_gateway_base::problem::Problem;

/// The part of a list that a request asks for.
pub(super) struct Paging {
    after: Option<String>,
    len: usize,
}

impl Paging {
    /// Reads the parameters `after` and `limit`.
    pub(super) fn new(after: Option<&str>, limit: Option<usize>) -> Result<Self, Problem> {
        Ok(Self { after: after.map(decoded).transpose()?, len: page_len(limit) })
    }

    /// Like [`Self::new`], but without either parameter the page is the whole list, as released clients expect.
    pub(super) fn or_all(after: Option<&str>, limit: Option<usize>) -> Result<Self, Problem> {
        if after.is_none() && limit.is_none() { Ok(Self { after: None, len: usize::MAX }) } else { Self::new(after, limit) }
    }

    /// Sorts `items` by their places, which must differ. Returns the page, and the cursor of the next one.
    pub(super) fn cut<T>(&self, items: Vec<T>, place: impl Fn(&T) -> String) -> (Vec<T>, Option<String>) {
        let placed = items.into_iter().map(|item| (place(&item), item));
        let mut rest: Vec<_> = placed.filter(|(place, _)| self.after.as_ref().is_none_or(|after| place > after)).collect();
        rest.sort_by(|(one, _), (other, _)| one.cmp(other));
        let has_more = rest.len() > self.len;
        rest.truncate(self.len);
        let next = rest.last().filter(|_| has_more).map(|(place, _)| BASE64URL_NOPAD.encode(place.as_bytes()));
        (rest.into_iter().map(|(_, item)| item).collect(), next)
    }
}

/// Returns the place of an election or a meeting in its list: by its start, then by its title.
pub(super) fn chronological(start: Timestamp, title: &str, id: impl Display) -> String {
    format!("{:020}{title}\0{id}", start.as_millis())
}

fn decoded(cursor: &str) -> Result<String, Problem> {
    let place = BASE64URL_NOPAD.decode(cursor.as_bytes()).ok().and_then(|bytes| String::from_utf8(bytes).ok());
    place.ok_or_else(|| Code::InvalidCursor.into())
}
