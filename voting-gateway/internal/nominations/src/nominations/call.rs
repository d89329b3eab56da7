//! Reads and checks an organiser's call.

use voting_api::{NominationCall, NominationRules, SupporterShare};
use voting_core::ids::ElectionId;
use voting_core::text::check_paragraph;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::paragraphs;

use super::acts::{MAX_SUPPORTERS, Moment, invalid, malformed};
use super::book::{Book, Call, Post, spelling};

/// About as many as fit the 20,000 bytes of a statement or a motion.
pub const MAX_WORDS: u32 = 3_000;
const MAX_MESSAGE_BYTES: usize = 2_000;

/// What a call asks for, as far as that depends on the ledger and the roll.
pub(super) struct Scope {
    /// Each post's vote and title.
    pub(super) posts: Vec<(Option<ElectionId>, String)>,
    pub(super) takes_motions: bool,
    /// The members who may support a candidate.
    pub(super) supporters: u64,
    pub(super) supporters_of_motions: u64,
}

/// Returns the call that replaces that of `earlier`. What members have made nominations for stays in it.
pub(super) fn read(asked: &NominationCall, scope: &Scope, earlier: Option<&Book>, at: &Moment) -> Result<Call, Problem> {
    earlier.map_or(Ok(()), Book::check_open)?;
    let before = earlier.map(|book| &book.call);
    let (deadline, support_deadline) = deadlines(asked, before, at.now)?;
    let message = paragraphs(asked.message.as_deref().unwrap_or_default());
    check_paragraph(&message, MAX_MESSAGE_BYTES).map_err(|reason| malformed("message", format!("it {reason}")))?;
    let rules = tidy(asked.rules.clone().unwrap_or_default());
    let motion_rules = asked.motion_rules.clone().map(tidy);
    let mut moves = before.map(|call| call.moves.clone()).unwrap_or_default();
    moves.extend(before.filter(|call| call.deadline != deadline).map(|call| (at.now, call.deadline)));
    let call = Call {
        called_at: before.map_or(at.now, |call| call.called_at),
        deadline,
        support_deadline,
        moves,
        message,
        posts: posts(scope, earlier),
        takes_motions: scope.takes_motions || earlier.is_some_and(|book| book.of_post(None).next().is_some()),
        needed: needed("rules", &rules, scope.supporters)?,
        needed_for_motions: needed("motion_rules", motion_rules.as_ref().unwrap_or(&rules), scope.supporters_of_motions)?,
        rules,
        motion_rules,
        salts: before.map_or_else(|| [at.salt(0), at.salt(1)], |call| call.salts),
        changes: before.map_or(0, |call| call.changes + 1),
        closing: None,
    };
    if call.posts.is_empty() && !call.takes_motions {
        return Err(invalid("posts", "refusal-call-for-nothing", &[]));
    }
    earlier.map_or(Ok(()), |book| check_column_stays(book, &call))?;
    Ok(call)
}

/// A deadline that has passed may stay, but cannot be set.
fn deadlines(asked: &NominationCall, before: Option<&Call>, now: Timestamp) -> Result<(Timestamp, Timestamp), Problem> {
    let time = |field: &str, text: &str, was: Option<Timestamp>| match text.parse::<Timestamp>() {
        Ok(time) if time > now || Some(time) == was => Ok(time),
        Ok(time) => Err(invalid(field, "refusal-deadline-passed", &[("time", &time.to_string())])),
        Err(error) => Err(malformed(field, error)),
    };
    let deadline = time("deadline", &asked.deadline, before.map(|call| call.deadline))?;
    let support_deadline = match &asked.support_deadline {
        Some(text) => time("support_deadline", text, before.map(|call| call.support_deadline))?,
        None => deadline,
    };
    if support_deadline < deadline {
        return Err(invalid("support_deadline", "refusal-support-before-deadline", &[]));
    }
    Ok((deadline, support_deadline))
}

fn posts(scope: &Scope, earlier: Option<&Book>) -> Vec<Post> {
    let known = earlier.map(|book| book.call.posts.clone()).unwrap_or_default();
    let mut last = known.iter().map(|post| post.number).max().unwrap_or_default();
    let is_wanted = |post: &Post| {
        let has_nominations = earlier.is_some_and(|book| book.of_post(Some(post.number)).next().is_some());
        has_nominations || scope.posts.iter().any(|(vote, title)| *vote == post.vote && *title == post.title)
    };
    let mut posts: Vec<Post> = known.into_iter().filter(is_wanted).collect();
    for (vote, title) in &scope.posts {
        if !posts.iter().any(|post| post.vote == *vote && post.title == *title) {
            last = last.saturating_add(1);
            posts.push(Post { number: last, vote: *vote, title: title.clone() });
        }
    }
    posts
}

/// Drops what a form sends for a setting that is left blank.
fn tidy(mut rules: NominationRules) -> NominationRules {
    for groups in [&mut rules.may_propose, &mut rules.may_stand, &mut rules.may_support] {
        groups.take_if(|groups| groups.is_empty());
    }
    rules.supporters_differ_in.take_if(|column| column.trim().is_empty());
    rules
}

/// Checks the figures in the rules, and returns the number of supporters that they demand if `members` may support.
fn needed(field: &str, rules: &NominationRules, members: u64) -> Result<u32, Problem> {
    let wrong = |part: &str, id: &str, values: &[(&str, &str)]| invalid(&format!("{field}.{part}"), id, values);
    if rules.word_limit.is_some_and(|limit| !(1..=MAX_WORDS).contains(&limit)) {
        return Err(wrong("word_limit", "refusal-word-limit", &[("most", &MAX_WORDS.to_string())]));
    }
    let needed = match (rules.supporters, &rules.supporter_share) {
        (Some(_), Some(_)) => return Err(wrong("supporter_share", "refusal-number-or-share", &[])),
        (number, None) => u64::from(number.unwrap_or_default()),
        (None, Some(share)) => share_of(share, members).map_err(|id| wrong("supporter_share", id, &[]))?,
    };
    let needed = u32::try_from(needed).ok().filter(|needed| *needed <= MAX_SUPPORTERS);
    needed.ok_or_else(|| wrong("supporters", "refusal-too-many-supporters", &[("most", &MAX_SUPPORTERS.to_string())]))
}

/// The error is the id of a message.
fn share_of(share: &SupporterShare, members: u64) -> Result<u64, &'static str> {
    let (floor, ceiling) = (share.at_least.unwrap_or(0), share.at_most.unwrap_or(u32::MAX));
    if !(1..=share.denominator).contains(&share.numerator) {
        return Err("refusal-share-range");
    }
    if floor > ceiling {
        return Err("refusal-share-bounds");
    }
    let exact = members.saturating_mul(u64::from(share.numerator)).div_ceil(u64::from(share.denominator));
    Ok(exact.clamp(u64::from(floor), u64::from(ceiling)))
}

/// A support has the member's values in only the column that the rules named at the time.
fn check_column_stays(book: &Book, new: &Call) -> Result<(), Problem> {
    let column = |call: &Call, post: Option<u16>| call.rules_for(post).supporters_differ_in.as_deref().map(spelling);
    let is_new = |post: Option<u16>| column(new, post).is_some() && column(new, post) != column(&book.call, post);
    if book.nominations.iter().any(|nomination| !nomination.supports.is_empty() && is_new(nomination.post)) {
        return Err(invalid("rules.supporters_differ_in", "refusal-support-under-other-rule", &[]));
    }
    Ok(())
}
