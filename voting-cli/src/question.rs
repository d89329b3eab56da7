//! Describes a question as it stands on the ballot.

use voting_core::election::{BallotForm, Contest, Precedence, Presentation, ProxyRules, Question};

use crate::decision::{ABSTAIN, BY_HEAD, rules};

/// Formats a question with its text, options and rules. `place` is its index, and `order` has those of its options.
pub(crate) fn describe(place: usize, contest: &Contest, question: &Question, order: impl IntoIterator<Item = usize>) -> String {
    let mut text = format!("{}. {} ({})\n", place + 1, contest.title, instruction(contest));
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
        text.push_str(&format!("   {:>2}  {}{about}{gone}{files}\n", at + 1, option.name));
    }
    if question.is_motion && !contest.options.is_empty() {
        text.push_str(&format!("   {:>2}  {ABSTAIN}\n", contest.options.len() + 1));
    }
    text + &indented(conditions(contest, question))
}

/// Returns the lines of a question's long text, and one for each attachment.
pub(crate) fn wording(question: &Question) -> Vec<String> {
    let attached =
        question.attachments.iter().map(|file| format!("attached: {} (PDF, {} kB)", file.name, file.bytes.div_ceil(1_000)));
    question.text.lines().map(|line| format!("│ {line}")).chain(attached).collect()
}

/// Returns one line for each rule of a question that differs from the default.
pub(crate) fn conditions(contest: &Contest, question: &Question) -> Vec<String> {
    let mut lines = rules(contest);
    lines.extend(question.is_by_head.then(|| BY_HEAD.to_owned()));
    lines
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

fn instruction(contest: &Contest) -> String {
    let seats = if contest.seats > 1 { format!("; {} seats", contest.seats) } else { String::new() };
    if contest.options.is_empty() || contest.max == 0 {
        return format!("waiting for nominations{seats}");
    }
    if contest.thresholds.is_motion() {
        return "a motion".to_owned();
    }
    let asked = match (contest.method.form(), contest.min, contest.max) {
        (BallotForm::Marks, _, 1) => "mark one".to_owned(),
        (BallotForm::Marks, min, max) => format!("mark {min} to {max}"),
        (BallotForm::Ranking, min, max) => format!("rank {min} to {max}, the best first"),
        (BallotForm::Scores, min, max) => format!("score {min} to {max} from 0 to {}", contest.max_score),
    };
    let blank = if contest.allow_blank { ", or leave it blank" } else { "" };
    format!("{asked}{blank}; counted by {}{seats}", contest.method)
}
