//! What the checks of a table of totals are told about each row, and how many rows they keep.

/// Most labels whose votes are added up, and most rows that may be subtotals.
pub(super) const MAX_LABELS: usize = 50_000;
/// Most doubtful rows that get a note each.
pub(super) const MAX_NOTES: usize = 5;

/// A row of a table of totals.
pub(super) struct Entry<'a> {
    pub(super) line: u64,
    /// Whom the votes are for. It is empty in a row that names only a list.
    pub(super) name: &'a str,
    /// Their list, if they are on one.
    pub(super) list: &'a str,
    /// A further cell that may say `Total`, such as that of the polling station.
    pub(super) other: &'a str,
    pub(super) votes: u64,
    /// Whether the row belongs to one voter, whose weight may well equal that of all others.
    pub(super) has_voter: bool,
}
