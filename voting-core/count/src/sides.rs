//! Whether a motion's options are listed as they are counted: the first for it, and the second against.

use crate::{Contest, Role};

/// What the names of a motion's options say about their order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sides {
    /// Nothing contradicts that the first is for the motion, and the second against it.
    InOrder,
    /// The first says no, and the second yes.
    Reversed,
    /// A name contradicts its place, and the other does not confirm that they were swapped.
    Unclear,
}

impl Sides {
    /// Reads the names of the first option and the second.
    #[must_use]
    pub fn of(first: &str, second: &str) -> Self {
        match (role_alone(first), role_alone(second)) {
            (Role::For | Role::Person, Role::Against | Role::NoneOfThese | Role::Person) => Self::InOrder,
            (Role::Against, Role::For) => Self::Reversed,
            _ => Self::Unclear,
        }
    }

    /// Whether a contest is a motion whose options count against what they say. It must have its clauses.
    #[must_use]
    pub fn mislead_in(contest: &Contest) -> bool {
        let [first, second] = contest.options.as_slice() else { return false };
        contest.thresholds.is_motion() && Self::of(&first.name, &second.name) != Self::InOrder
    }
}

/// Reads one name by itself, since the other may be in words that we do not know.
fn role_alone(name: &str) -> Role {
    let role = Role::of_names([name]).pop().unwrap_or(Role::Person);
    // Only beside a candidate does "None of the above" differ from an abstention.
    let rejects_candidates = Role::of_names(["A candidate", name]).contains(&Role::NoneOfThese);
    if role == Role::Answer && rejects_candidates { Role::NoneOfThese } else { role }
}
