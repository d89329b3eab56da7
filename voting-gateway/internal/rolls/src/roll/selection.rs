//! Says who is in a choice of groups. The member list and the rows of late voters both go by this.

use std::collections::{BTreeMap, BTreeSet};

use voting_gateway_lists::columns::one_line;

/// Returns what two spellings of a heading or a value have in common.
pub(crate) fn group_key(name: &str) -> String {
    one_line(name).to_lowercase()
}

/// Chosen groups, by column. Like a spreadsheet's filter, it widens within a column and narrows across columns.
#[derive(Debug, Clone)]
pub(crate) struct Selection<Column, Group>(BTreeMap<Column, BTreeSet<Group>>);

impl<Column: Ord, Group: Ord> Selection<Column, Group> {
    pub(crate) const fn everybody() -> Self {
        Self(BTreeMap::new())
    }

    pub(crate) fn choose(&mut self, column: Column, group: Group) {
        self.0.entry(column).or_default().insert(group);
    }

    /// Whether somebody with these groups is selected.
    pub(crate) fn has(&self, groups: &[Group]) -> bool {
        self.0.values().all(|chosen| groups.iter().any(|group| chosen.contains(group)))
    }
}
