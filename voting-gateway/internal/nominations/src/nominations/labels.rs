//! Compares the labels on a ballot with those that its nominees have agreed to.

use voting_api::codes::Code;
use voting_api::published_labels::is_same;
use voting_core::count::bylaws::Bylaws;
use voting_core::count::internal::is_omitted;
use voting_core::election::Charter;
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_base::problem::Problem;

use super::book::Book;
use super::reserved::ReservedSeat;
use super::service::Nominations;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// They have a label that they have not agreed to.
    Unseen,
    /// They lack the label of a reserved seat that they stand for.
    LostSeat,
}

/// A label on which a ballot and a candidate's nomination differ.
pub(super) struct Mismatch {
    pub(super) kind: Kind,
    title: String,
    name: String,
    tag: String,
}

impl Mismatch {
    /// Returns the values for its messages.
    pub(super) fn values(&self) -> [(&str, &str); 3] {
        [("title", &self.title), ("name", &self.name), ("label", &self.tag)]
    }
}

impl Nominations {
    /// Refuses to give somebody the label of a reserved seat that they do not stand for, if saving the vote would publish it at once.
    /// A label that the vote had `before` is public already.
    ///
    /// `are_agreed` is the caller's word. With `false`, any label that a nominee has not agreed to is refused. Without it, labels
    /// for other rules pass, because released programs have to add those after the close.
    pub async fn check_agreed(
        &self,
        meeting: &ElectionState,
        before: Option<&Charter>,
        new: &Charter,
        are_agreed: Option<bool>,
    ) -> Result<(), Problem> {
        if are_agreed == Some(true) || !meeting.was_announced() || bylaws_of(new).all(|bylaws| bylaws.candidates.is_empty()) {
            return Ok(());
        }
        let Some((book, _)) = self.find(meeting.id()).await? else { return Ok(()) };
        // The same edit may replace the minimum that the nominees were asked about with another rule for that label.
        let mut seats: Vec<String> = bylaws_of(new).flat_map(seats_in).collect();
        for vote in self.ledgers.votes_of(meeting) {
            seats.extend(bylaws_of(&vote.charter()).flat_map(seats_in));
        }
        let mut unwanted = Vec::new();
        for Mismatch { kind, name, tag, .. } in book.compare_labels(new) {
            let is_public = before.into_iter().flat_map(bylaws_of).any(|bylaws| has(&tags_of(bylaws, &name), &tag));
            let needs_consent = are_agreed == Some(false) || has(&seats, &tag);
            if kind == Kind::Unseen && needs_consent && !is_public {
                unwanted.push(format!("{name} ({tag})"));
            }
        }
        if unwanted.is_empty() {
            return Ok(());
        }
        Err(Problem::worded(Code::LabelNotAgreed, "refusal-label-not-agreed", &[("candidates", &unwanted.join(", "))]))
    }
}

impl Book {
    pub(super) fn compare_labels(&self, charter: &Charter) -> Vec<Mismatch> {
        let mut found = Vec::new();
        for (contest, bylaws) in charter.definition.contests.iter().zip(bylaws_of(charter)) {
            let posts = self.posts_called(&contest.title, charter);
            let seats = seats_in(bylaws);
            for option in &contest.options {
                let agreed = self.agreed_by(&option.name, &posts);
                let is_nominee = agreed.is_some();
                let agreed = agreed.unwrap_or_default();
                let given = tags_of(bylaws, &option.name);
                let mut add = |kind: Kind, tag: &String| {
                    found.push(Mismatch { kind, title: contest.title.clone(), name: option.name.clone(), tag: tag.clone() });
                };
                for tag in given.iter().filter(|tag| !has(&agreed, tag)) {
                    // In a post, somebody without a nomination may be a nominee whose name was corrected.
                    if is_nominee || (!posts.is_empty() && has(&seats, tag)) {
                        add(Kind::Unseen, tag);
                    }
                }
                for tag in seats.iter().filter(|tag| has(&agreed, tag) && !has(&given, tag)) {
                    add(Kind::LostSeat, tag);
                }
            }
        }
        found
    }

    /// Returns the number of a question's post. If it is asked again in a new vote, any post with its title may be meant.
    fn posts_called(&self, title: &str, charter: &Charter) -> Vec<u16> {
        let posts = self.call.posts.iter().filter(|post| post.title == title);
        if let Some(own) = posts.clone().find(|post| self.is_on(post, charter)) {
            return vec![own.number];
        }
        let mut numbers: Vec<u16> = posts.map(|post| post.number).collect();
        if numbers.is_empty() {
            // It may be a post that has been given another title.
            for post in self.call.posts.iter().filter(|post| self.is_on(post, charter)) {
                if charter.definition.contests.iter().all(|contest| contest.title != post.title) {
                    numbers.push(post.number);
                }
            }
        }
        numbers
    }

    /// Returns the seats that a nominee stands for in these posts. If there are none, every post counts.
    fn agreed_by(&self, name: &str, posts: &[u16]) -> Option<Vec<String>> {
        let mut agreed: Option<Vec<String>> = None;
        for nomination in &self.nominations {
            let is_in_post = nomination.post.is_some_and(|post| posts.is_empty() || posts.contains(&post));
            if is_in_post && nomination.erased.is_none() && is_same_name(&nomination.name, name) {
                agreed.get_or_insert_default().extend_from_slice(nomination.stands_for());
            }
        }
        agreed
    }
}

fn bylaws_of(charter: &Charter) -> impl Iterator<Item = &Bylaws> {
    (0..charter.definition.contests.len()).map(|at| charter.terms.bylaws(at))
}

fn seats_in(bylaws: &Bylaws) -> Vec<String> {
    ReservedSeat::all_in(bylaws).iter().map(ReservedSeat::tag).collect()
}

fn has(tags: &[String], tag: &str) -> bool {
    tags.iter().any(|own| is_same(own, tag))
}

fn tags_of(bylaws: &Bylaws, name: &str) -> Vec<String> {
    let mut tags = Vec::new();
    for candidate in bylaws.candidates.iter().filter(|one| is_same_name(&one.name, name)) {
        for (label, value) in candidate.labels.iter().filter(|(_, value)| !is_omitted(value)) {
            tags.push(format!("{label}={value}"));
        }
    }
    tags
}
