//! Describes a question as it stands on the ballot.

use voting_client::api::full;
use voting_core::count::Edition;
use voting_core::count::bylaws::{BallotKind, Bylaws, Labelled};
use voting_core::count::internal::{QuestionRules, is_omitted};
use voting_core::election::{BallotForm, Contest, CountMethodId, Precedence, Presentation, ProxyRules, Question, Terms};
use voting_wording::Language;

use crate::decision::{ABSTAIN, rules};

/// Formats a question with its text, options and rules. `place` is its index, and `order` has those of its options.
pub(crate) fn describe(
    place: usize,
    contest: &Contest,
    terms: &Terms,
    edition: Edition,
    order: impl IntoIterator<Item = usize>,
) -> String {
    let (question, bylaws) = (terms.question(place), terms.bylaws(place));
    let mut text = format!("{}. {} ({})\n", place + 1, contest.title, instruction(contest, bylaws));
    text.push_str(&indented(wording(question)));
    for (at, option) in order.into_iter().filter_map(|at| Some((at, contest.options.get(at)?))) {
        let about = if option.description.is_empty() { String::new() } else { format!(" — {}", option.description) };
        let gone = if contest.withdrawn.iter().any(|gone| usize::from(*gone) == at) { " (withdrawn)" } else { "" };
        let files = match question.presentations.iter().find(|shown| usize::from(shown.option) == at) {
            Some(Presentation { photo: Some(_), statement: Some(_), .. }) => " [photo, statement]",
            Some(Presentation { photo: Some(_), .. }) => " [photo]",
            Some(_) => " [statement]",
            None => "",
        };
        let (labelled, people) = match bylaws.lists.as_ref().filter(|_| contest.method.is_list_method()) {
            Some(lists) => (String::new(), people_on(&option.name, &lists.label, bylaws)),
            None => (bylaws.labels_of(&option.name).map(|own| labels(own, None)).unwrap_or_default(), String::new()),
        };
        text.push_str(&format!("   {:>2}  {}{labelled}{about}{gone}{files}\n{people}", at + 1, option.name));
    }
    if question.is_motion && !contest.options.is_empty() {
        text.push_str(&format!("   {:>2}  {ABSTAIN}\n", contest.options.len() + 1));
    }
    text + &indented(rules(contest, terms, place)) + &indented(own_rules(contest, terms, place, edition))
}

/// Reads a question's own rules back.
pub(crate) fn own_rules(contest: &Contest, terms: &Terms, at: usize, edition: Edition) -> Vec<String> {
    let is_first_in_vote = terms.vote().is_some() && at == 0;
    rule_sentences(terms.rules_for(at, contest), edition, is_first_in_vote)
}

/// Like [`own_rules`], without the terms. On the first question of a meeting's vote, `one_office` is about the other votes.
pub(crate) fn rule_sentences(question: QuestionRules<'_>, edition: Edition, is_first_in_vote: bool) -> Vec<String> {
    let mut rules = Vec::new();
    for sentence in question.sentences(edition) {
        if is_first_in_vote && sentence.id() == "one-office" {
            rules.push(Language::ENGLISH.text("result-one-office-in-meeting"));
        } else {
            rules.push(sentence.to_string());
        }
    }
    rules
}

/// Returns the edition of the count that gives an election's own rules their meaning.
pub(crate) fn edition_of(election: &full::Election) -> Edition {
    election.earlier_edition.and_then(Edition::numbered).unwrap_or(Edition::LATEST)
}

/// Names the method that really counts. Yes and no have none: their rules say who wins.
pub(crate) fn counted_by(method: CountMethodId, bylaws: &Bylaws) -> Option<&'static str> {
    (!bylaws.ballot.is_yes_no()).then(|| bylaws.method_name(method))
}

/// Returns the lines of a question's long text, and one for each attachment.
pub(crate) fn wording(question: &Question) -> Vec<String> {
    let attached =
        question.attachments.iter().map(|file| format!("attached: {} (PDF, {} kB)", file.name, file.bytes.div_ceil(1_000)));
    question.text.lines().map(|line| format!("│ {line}")).chain(attached).collect()
}

/// Sets lines off below a question's title.
pub(crate) fn indented(lines: impl IntoIterator<Item = String>) -> String {
    lines.into_iter().map(|line| format!("   {}\n", line.trim_end())).collect()
}

/// Says which ballot counts if somebody votes both on paper and online.
pub(crate) const fn describe_paper(precedence: Precedence) -> &'static str {
    match precedence {
        Precedence::PaperWins => "allowed; if somebody votes both ways, the paper ballot counts",
        Precedence::OnlineWins => "allowed; if somebody votes both ways, the online ballot counts",
        Precedence::FirstWins => "allowed; if somebody votes both ways, the ballot that was recorded first counts",
    }
}

/// States the limits on proxies.
pub(crate) fn describe_proxies(ProxyRules { most_held, most_percent, is_either }: ProxyRules) -> String {
    let held = format!("allowed; a member may hold {most_held}");
    match most_percent {
        Some(percent) if is_either => format!("{held}, or more while they have at most {percent} % of all votes"),
        Some(percent) => format!("{held}, and have at most {percent} % of all votes"),
        None => held,
    }
}

/// Whether a question has a PDF, a photo or a statement.
pub(crate) const fn has_files(question: &Question) -> bool {
    !question.attachments.is_empty() || !question.presentations.is_empty()
}

/// Formats the people on a list, each on a line of their own. `label` is the one that names their list.
fn people_on(list: &str, label: &str, bylaws: &Bylaws) -> String {
    let people = bylaws.candidates.iter().filter(|person| person.get(label) == Some(list));
    people.map(|person| format!("         {}{}\n", person.name, labels(person, Some(label)))).collect()
}

/// Formats a candidate's labels, except one that is `known` already.
fn labels(candidate: &Labelled, known: Option<&str>) -> String {
    let shown = candidate.labels.iter().filter(|(label, _)| Some(label.as_str()) != known && *label != Labelled::PERSON);
    let shown = shown.filter(|(_, value)| !is_omitted(value));
    let shown: Vec<_> = shown.map(|(label, value)| format!("{label}: {value}")).collect();
    if shown.is_empty() { String::new() } else { format!(" ({})", shown.join(", ")) }
}

fn instruction(contest: &Contest, bylaws: &Bylaws) -> String {
    let seats = if contest.seats > 1 { format!("; {} seats", contest.seats) } else { String::new() };
    if contest.options.is_empty() || contest.max == 0 {
        return format!("waiting for nominations{seats}");
    }
    if contest.thresholds.is_motion() {
        return "a motion".to_owned();
    }
    let asked = match (contest.method.form(), contest.min, contest.max) {
        _ if bylaws.ballot.is_yes_no() => "say yes or no to each".to_owned(),
        _ if bylaws.ballot == BallotKind::StrikeOuts => "choose one list and strike people off it as you like".to_owned(),
        (BallotForm::Marks, _, 1) => "mark one".to_owned(),
        (BallotForm::Marks, min, max) => format!("mark {min} to {max}"),
        (BallotForm::Ranking, min, max) => format!("rank {min} to {max}, the best first"),
        (BallotForm::Scores, min, max) => match bylaws.total_points {
            Some(total) => format!("share up to {total} points among {min} to {max} options, at most {} each", contest.max_score),
            None => format!("score {min} to {max} from 0 to {}", contest.max_score),
        },
    };
    let blank = if contest.allow_blank { ", or leave it blank" } else { "" };
    let by = counted_by(contest.method, bylaws).map(|method| format!("; counted by {method}")).unwrap_or_default();
    format!("{asked}{blank}{by}{seats}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cumulative_voting_shares_points() {
        let mut bylaws = Bylaws::default();
        bylaws.total_points = Some(5);
        let contest = Contest::new("Projects", CountMethodId::Score, ["Roof", "Boat"]);
        assert!(instruction(&contest, &bylaws).starts_with("share up to 5 points among"));
    }
}
