//! Who the members are, what they are asked, and how each of them votes.

use voting_client::{Choice, Draft, Question};

const MOTION_OPTIONS: [&str; 2] = ["For", "Against"];
const CANDIDATES: [&str; 5] = ["Ada", "Bob", "Cleo", "Dan", "Eve"];
/// Member numbers all have the same length, as in a real list.
const FIRST_MEMBER_NUMBER: usize = 1_000_000;

/// The result that the members' choices give for one question.
pub(super) struct Expected {
    /// The votes or first preferences of each option.
    pub(super) votes: Vec<(&'static str, u64)>,
    pub(super) winner: &'static str,
}

/// Returns the member list, as a spreadsheet exports it.
pub(super) fn csv(members: usize) -> String {
    let mut list = "Member no.;First name;Last name;E-mail\r\n".to_owned();
    for member in 0..members {
        list += &format!("{};Jörg {member};Müller;member-{member}@example.org\r\n", FIRST_MEMBER_NUMBER + member);
    }
    list
}

/// Returns the member who has this address in [`csv`].
pub(super) fn number_of(address: &str) -> Option<usize> {
    address.strip_prefix("member-")?.strip_suffix("@example.org")?.parse().ok()
}

pub(super) fn draft() -> Draft {
    let motion = Question::motion("Accept the pay offer?");
    let ranking = Question::ranking("General secretary", CANDIDATES);
    Draft::new("National ballot").question(motion).question(ranking).secret_ballots().members_only()
}

pub(super) fn choices(member: usize) -> [Choice; 2] {
    let ranking = CANDIDATES.into_iter().cycle().skip(favourite(member)).take(CANDIDATES.len());
    [Choice::one(MOTION_OPTIONS[side(member)]), Choice::ranked(ranking)]
}

/// Returns the result of each question, once all members have voted.
pub(super) fn expected(members: usize) -> [Expected; 2] {
    [count(members, &MOTION_OPTIONS, side), count(members, &CANDIDATES, favourite)]
}

/// Two in three are for the motion.
fn side(member: usize) -> usize {
    usize::from(member % 3 == 2)
}

/// Three in five put the first candidate first, so the winner is known without a count.
fn favourite(member: usize) -> usize {
    if member % 5 < 3 { 0 } else { 1 + member % 4 }
}

fn count(members: usize, options: &[&'static str], pick: fn(usize) -> usize) -> Expected {
    let mut votes: Vec<_> = options.iter().map(|name| (*name, 0)).collect();
    for member in 0..members {
        votes[pick(member)].1 += 1;
    }
    Expected { votes, winner: options[0] }
}
