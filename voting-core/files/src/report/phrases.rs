//! The labels that the text and HTML reports share, and their choice of sentences from the catalogue.

use voting_count::text::pluralize;
use voting_count::{
    Amount, CountMethodId, Decision, EarlierStages, Edition, Majority, Overvote, QuorumOf, Role, Settings, SkippedRanks, Step,
    Totals, Unranked, Verdict,
};

use super::Seed;
use super::file_count::FileCount;
use crate::ballots::Setting;
use crate::english::message;
use crate::sheet::Standing;

/// Returns the name of the winning threshold: "majority" for a single-seat method, otherwise "quota".
pub(super) const fn quota(method: CountMethodId) -> &'static str {
    if method.fills_one_seat() { "majority" } else { "quota" }
}

/// Returns the plural noun for the options.
pub(super) const fn options(method: CountMethodId) -> &'static str {
    if method.is_list_method() { "lists" } else { "candidates" }
}

/// Returns the singular noun for an option.
pub(super) const fn option(method: CountMethodId) -> &'static str {
    if method.is_list_method() { "list" } else { "candidate" }
}

/// Returns the rows of a report's heading.
pub(super) fn heading(counted: &FileCount) -> Vec<(&'static str, String)> {
    let (file, numbers) = (&counted.file, counted.ballots);
    let standing = counted.candidates.len() - counted.withdrawn.len();
    let seed = match &counted.seed {
        Seed::File => "the SHA-256 of the file".to_owned(),
        Seed::Given(_) => "the seed given".to_owned(),
        Seed::Words(words) => format!("the seed “{words}”"),
    };
    let mut rows = vec![
        ("file", file.name.clone()),
        ("format", file.taken_for.clone()),
        ("SHA-256", file.sha256.to_string()),
        ("method", format!("{} ({})", counted.method_title(), counted.bylaws.method_name(counted.method))),
    ];
    rows.extend(counted.explained.name.clone().map(|name| ("rules", name)));
    if counted.edition != Edition::LATEST {
        rows.push(("counted by", format!("the earlier counting rules (edition {}), not today's", counted.edition.number())));
    }
    rows.extend(settings_rows(counted));
    rows.extend([("seats", counted.seats.to_string()), (options(counted.method), standing.to_string())]);
    if counted.thresholds.is_motion() {
        rows.extend([("for", counted.name(0).to_owned()), ("against", counted.name(1).to_owned())]);
    }
    let withdrawals = counted.withdrawals();
    if !withdrawals.is_empty() {
        rows.push(("withdrawn", withdrawals.join(", ")));
    }
    if let Some(option) = counted.thresholds.reopen() {
        rows.push(("re-opens nominations", counted.name(option).to_owned()));
    }
    if !counted.excluded.is_empty() {
        rows.push(("write-ins", format!("excluded first: {}", names(counted, &counted.excluded))));
    }
    rows.extend(figures(numbers));
    if let Some(roll) = counted.roll {
        rows.push(("on the roll", roll.to_string()));
    }
    if let Some(weight) = counted.roll_weight {
        rows.push(("the roll weighs", weight.to_string()));
    }
    if let Some(highest) = counted.max_score {
        rows.push(("scores", format!("0 to {highest}")));
    }
    if let Some(most) = counted.explained.marks {
        rows.push(("marks", format!("at most {most} on a ballot")));
    }
    if let Some(quota) = fixed_quota(counted) {
        rows.push(("quota", quota.to_string()));
    }
    rows.push(("lots from", format!("{} ({seed})", counted.lot_seed)));
    if counted.lot_contest > 0 {
        rows.push(("lots of", format!("question {}", u32::from(counted.lot_contest) + 1)));
    }
    rows
}

/// Returns the rows of ballot totals. The labels show which totals are weights.
pub(super) fn figures(numbers: Totals) -> Vec<(&'static str, String)> {
    let Totals { heads, ballots, blank, invalid } = numbers;
    let [mut rows, weights] = match heads {
        None => [vec![("ballots", ballots)], vec![("blank", blank), ("invalid", invalid), ("valid", numbers.valid())]],
        Some(heads) => [
            vec![("ballots", heads), ("they weigh", ballots)],
            vec![("weight, blank", blank), ("weight, invalid", invalid), ("weight, valid", numbers.valid())],
        ],
    };
    rows.extend(weights);
    rows.into_iter().map(|(name, number)| (name, number.to_string())).collect()
}

/// Describes the number of ballots, and their weight if they are weighted.
pub(super) fn ballots_cast(numbers: Totals) -> String {
    match numbers.heads {
        None => pluralize(numbers.ballots, "ballot", "ballots"),
        Some(heads) => format!("{} weighing {}", pluralize(heads, "ballot", "ballots"), numbers.ballots),
    }
}

/// States the fate of a motion, or explains why nobody is elected. Returns `None` if there are winners to list.
pub(super) fn conclusion(counted: &FileCount) -> Option<String> {
    let is_motion = counted.thresholds.is_motion();
    let is_question = counted.is_question();
    // The explanations then say which rule stood in the way.
    let is_explained = counted.findings.is_some();
    let text = match counted.decision() {
        Decision::NoQuorum => message!("result-no-quorum"),
        Decision::NoVotes => message!("result-no-votes"),
        Decision::Elected if counted.is_carried() == Some(true) => message!("result-carried"),
        Decision::Tied if is_motion && !is_explained => {
            return Some([message!("result-rejected"), message!("sentence-motion-ties-fail")].join(" "));
        }
        _ if is_motion => message!("result-rejected"),
        Decision::Elected if counted.winners().next().is_some() => return None,
        Decision::Elected => message!("result-nobody"),
        _ if is_explained && is_question => message!("result-outcome-no-answer"),
        _ if is_explained => message!("result-nobody"),
        Decision::NoMajority if is_question => message!("result-failed-no-majority"),
        Decision::NoMajority => message!("result-no-majority"),
        Decision::Tied if is_question => message!("result-failed-tied"),
        Decision::Tied => message!("result-tied"),
    };
    Some(text.to_owned())
}

/// Says how many seats stay vacant because *Re-open nominations* or *None of the above* has won them.
pub(super) fn vacancies(counted: &FileCount) -> Option<String> {
    let won: Vec<u16> = counted.outcome.elected().filter(|option| counted.leaves_vacant(*option)).collect();
    let first = *won.first()?;
    let text = if counted.thresholds.reopen().is_some_and(|reopen| won.contains(&reopen)) {
        message!("result-reopened", count = counted.vacant_seats())
    } else {
        let vacant = message!("report-vacant", count = counted.vacant_seats());
        message!("report-vacant-by-choice", vacant = vacant, name = counted.name(first))
    };
    match other_vacancies(counted) {
        0 => Some(text),
        others => Some([text, message!("result-unfilled", count = others)].join(" ")),
    }
}

/// The number of seats that an organisation's own rules have given to no option at all.
fn other_vacancies(counted: &FileCount) -> u16 {
    let Some(findings) = &counted.findings else { return 0 };
    // The earlier counting rules seat *None of the above* like a person, so their findings lack that vacancy.
    let seated = findings.seated.iter().filter_map(|seated| seated.who.option);
    let unnoticed = seated.filter(|option| counted.leaves_vacant(*option)).count() as u16;
    findings.vacant.saturating_add(unnoticed).saturating_sub(counted.vacant_seats())
}

/// The quota, if there is one count and it is the same in every round.
pub(super) fn fixed_quota(counted: &FileCount) -> Option<Amount> {
    counted.last_count().fixed_quota().filter(|_| counted.working.earlier.is_empty())
}

pub(super) fn names(counted: &FileCount, options: &[u16]) -> String {
    options.iter().map(|option| counted.name(*option)).collect::<Vec<_>>().join(", ")
}

/// Returns the winners in one line.
pub(super) fn elected_line(counted: &FileCount) -> String {
    let won = |option: u16| match counted.won(option) {
        seats if counted.method.is_list_method() => format!("{} ({})", counted.name(option), pluralize(seats, "seat", "seats")),
        _ => counted.name(option).to_owned(),
    };
    let elected: Vec<_> = match counted.bylaws.lists {
        Some(_) => counted.count.elected().into_iter().map(str::to_owned).collect(),
        None => counted.winners().map(won).collect(),
    };
    let line = match counted.is_carried() {
        Some(true) => message!("report-line-carried").to_owned(),
        Some(false) => message!("report-line-rejected").to_owned(),
        None if elected.is_empty() && counted.is_question() => message!("report-line-no-answer").to_owned(),
        None if elected.is_empty() => message!("report-line-nobody").to_owned(),
        None if counted.has_answer() => message!("report-line-answer", names = elected.join(", ")),
        None => message!("report-line-elected", names = elected.join(", ")),
    };
    let mut vacant = counted.vacant_seats();
    if let Some(findings) = counted.findings.as_ref().filter(|_| counted.is_carried().is_none()) {
        // The first edition's findings take a seat of *None of the above* for filled.
        let seated = findings.seated.iter().filter_map(|seated| seated.who.option);
        let unnoticed = seated.filter(|option| counted.leaves_vacant(*option)).count() as u16;
        vacant = findings.vacant.saturating_add(unnoticed);
    }
    match vacant {
        0 => line,
        seats => [line, message!("report-vacant", count = seats)].join("; "),
    }
}

/// Describes the step of a round.
pub(super) fn step(counted: &FileCount, step: &Step) -> String {
    match step {
        Step::First => message!("result-first-preferences").to_owned(),
        Step::Surplus { option, value } => message!("report-step-surplus", name = counted.name(*option), value = value),
        Step::Exclude { options } if options.len() == 1 => message!("report-step-exclude-one", names = names(counted, options)),
        Step::Exclude { options } => message!("report-step-exclude", names = names(counted, options)),
        Step::Adjust => message!("report-step-adjust").to_owned(),
        Step::Fill => message!("report-step-fill").to_owned(),
        Step::Seat { option, .. } => message!("report-step-seat", name = counted.name(*option)),
    }
}

/// Returns a step's column heading.
pub(super) const fn step_short(step: &Step) -> &'static str {
    match step {
        Step::First => "first preferences",
        Step::Surplus { .. } => "surplus",
        Step::Exclude { .. } => "exclusion",
        Step::Adjust => "surpluses",
        Step::Fill => "last seats",
        Step::Seat { .. } => "seat",
    }
}

/// Formats an option's final total: a dash if it was excluded, nothing if it withdrew.
pub(super) fn final_total(counted: &FileCount, option: u16, standing: Option<Standing>) -> String {
    match counted.final_votes(option) {
        _ if counted.is_left_out(option) => String::new(),
        Some(total) if total.units == 0 && matches!(standing, Some(Standing::Excluded(_))) => "–".to_owned(),
        Some(total) if !counted.withdrawn.contains(&option) => total.to_string(),
        _ => String::new(),
    }
}

/// Returns an option's final status, such as "elected, stage 3".
pub(super) fn status(counted: &FileCount, option: u16, standing: Option<Standing>) -> String {
    if counted.excluded.contains(&option) {
        return "excluded first".to_owned();
    }
    if counted.withdrawn.contains(&option) {
        return "withdrawn".to_owned();
    }
    if let Some(status) = counted.status_by_rules(option, standing) {
        return status;
    }
    match (counted.won(option), standing) {
        (0, Some(Standing::Excluded(stage))) => format!("excluded, stage {}", stage + 1),
        (0, _) => String::new(),
        _ if counted.thresholds.is_motion() => String::new(),
        (seats, _) if counted.leaves_vacant(option) => pluralize(seats, "vacant seat", "vacant seats"),
        (seats, _) if counted.method.is_list_method() => pluralize(seats, "seat", "seats"),
        (_, Some(Standing::Elected(stage))) => format!("{}, stage {}", won_as(counted), stage + 1),
        _ => won_as(counted).to_owned(),
    }
}

/// Returns the word for a winner. An answer such as `Yes` is not elected.
pub(super) fn won_as(counted: &FileCount) -> &'static str {
    if counted.is_question() { "chosen" } else { "elected" }
}

/// Says what it means that an answer such as `No` is elected.
fn answer(counted: &FileCount) -> Option<String> {
    let has_two_sides = matches!(counted.roles.as_slice(), [Role::For, Role::Against] | [Role::Against, Role::For]);
    if !has_two_sides || counted.thresholds.is_motion() || counted.seats != 1 {
        return None;
    }
    let option = counted.winners().next()?;
    let winner = counted.name(option);
    if counted.roles.get(usize::from(option)) == Some(&Role::For) {
        Some(message!("report-answer-accepts", name = winner))
    } else {
        Some(message!("report-answer-rejects", name = winner))
    }
}

/// Describes the winning answer, the quorum, the majority and whatever else the rules have led to, in one sentence each.
pub(super) fn verdict(counted: &FileCount) -> Vec<String> {
    let mut sentences = Vec::from_iter(answer(counted));
    // If the voters chose a vacancy, `vacancies` accounts for all of them.
    let repeated = counted.explained.left_vacant.as_ref().filter(|_| counted.vacant_seats() > 0);
    sentences.extend(counted.explained.result.iter().filter(|sentence| Some(*sentence) != repeated).cloned());
    let Some(verdict) = counted.verdict.filter(|_| counted.findings.is_none()) else { return sentences };
    if counted.thresholds.quorum_percent > 0 {
        sentences.push(quorum(counted, verdict));
    }
    sentences.extend(majority(counted, verdict));
    sentences
}

fn quorum(counted: &FileCount, verdict: Verdict) -> String {
    let unit = match counted.thresholds.quorum_of() {
        QuorumOf::Voters => "",
        QuorumOf::Weight => message!("sentence-by-weight"),
    };
    let turnout = message!("sentence-turnout-was", figure = verdict.ballots);
    let percent = message!("format-percent", number = counted.thresholds.quorum_percent);
    let needed = message!("sentence-detailed", name = verdict.quorum, detail = percent);
    let mut text = if verdict.is_quorate() {
        message!("sentence-quorum-met", among = "", measured = turnout, unit = unit, needed = needed)
    } else {
        message!("sentence-quorum-missed", among = "", measured = turnout, unit = unit, needed = needed)
    };
    if let Some(first_letter) = text.get_mut(..1) {
        first_letter.make_ascii_uppercase();
    }
    text
}

fn majority(counted: &FileCount, verdict: Verdict) -> Option<String> {
    let required = counted.thresholds.required()?;
    let rule = match counted.thresholds.majority() {
        Majority::Simple => message!("report-majority-simple").to_owned(),
        Majority::TwoThirds => message!("report-majority-two-thirds").to_owned(),
        Majority::Absolute => message!("report-majority-absolute").to_owned(),
        Majority::MostVotes | Majority::With(_) => message!("report-majority-other", required = required),
    };
    let who = if counted.thresholds.is_motion() {
        message!("sentence-the-motion")
    } else if counted.is_question() {
        message!("sentence-an-answer")
    } else {
        message!("sentence-a-candidate")
    };
    let needs = match verdict.needed {
        Some(needed) => {
            let bar = format!("{needed} {}", counted.method.decides_by());
            message!("sentence-needs", among = "", who = who, bar = bar, unit = "")
        }
        None => message!("report-majority-unreachable").to_owned(),
    };
    Some(message!("format-labelled", label = rule, value = needs))
}

/// Formats `votes / divisor`, truncated to three decimals.
pub(super) fn quotient(votes: u64, divisor: u64) -> String {
    let thousandths = u128::from(votes) * 1_000 / u128::from(divisor.max(1));
    Amount::new(thousandths, 3).to_string()
}

/// Returns the heading's rows for the statute and the settings.
fn settings_rows(counted: &FileCount) -> Vec<(&'static str, String)> {
    let Settings { overvote, skipped_ranks, unranked, earlier_stages, tie_order } = &counted.settings;
    let mut rows = Vec::new();
    if let Some(statute) = counted.statute {
        let as_it_says = statute.method == counted.method && statute.settings().or(&counted.settings) == counted.settings;
        let but = if as_it_says { "" } else { ", but for what is set otherwise" };
        rows.push(("rules", format!("{}: {}{but}", statute.elections, statute.source)));
    }
    if let Some(overvote) = overvote {
        rows.push((
            "overvotes",
            if *overvote == Overvote::Exhaust { "the ballot ends there" } else { "the next rank counts" }.into(),
        ));
    }
    if let Some(skipped) = skipped_ranks {
        rows.push((
            "skipped ranks",
            match skipped {
                SkippedRanks::Any => "passed over".to_owned(),
                SkippedRanks::AtMost(0) => "the ballot ends there".to_owned(),
                SkippedRanks::AtMost(most) => format!("passed over; more than {most} in a row end the ballot"),
            },
        ));
    }
    if counted.read_options.iter().any(|(setting, _)| *setting == Setting::Repeated) {
        rows.push(("ranked twice", "the ballot ends there".to_owned()));
    }
    if let Some((_, best)) = counted.read_options.iter().find(|(setting, _)| *setting == Setting::Best) {
        rows.push(("best number", format!("the {best}")));
    }
    if let Some(unranked) = unranked {
        rows.push(("not ranked", if *unranked == Unranked::Last { "last" } else { "no opinion" }.into()));
    }
    if let Some(earlier) = earlier_stages {
        rows.push(("earlier stages", if *earlier == EarlierStages::Decide { "decide ties" } else { "decide no tie" }.into()));
    }
    if !tie_order.is_empty() {
        rows.push(("order for ties", names(counted, tie_order)));
    }
    rows
}
