//! Labels and sentences that the text and HTML reports share.

use voting_count::text::{join_with_and, pluralize};
use voting_count::{
    Amount, CountMethodId, Decision, EarlierStages, Edition, ListTie, Majority, Overvote, QuorumOf, Role, Settings, SkippedRanks,
    Step, Tie, TieBreak, TiePurpose, Totals, Unranked,
};

use super::Seed;
use super::file_count::FileCount;
use crate::ballots::Setting;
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
    let decision = counted.decision();
    let why = match decision {
        Decision::Elected if counted.is_carried() == Some(true) => return Some("The motion is carried.".to_owned()),
        Decision::Elected if counted.is_carried() == Some(false) => return Some("The motion is rejected.".to_owned()),
        Decision::Elected if counted.winners().next().is_none() => return Some("Nobody is elected.".to_owned()),
        Decision::Elected => return None,
        Decision::NoQuorum => "The quorum was missed.",
        // The explanations say which rule stood in the way.
        Decision::NoMajority | Decision::Tied if counted.findings.is_some() => "",
        Decision::NoMajority => "The majority was missed.",
        Decision::Tied => "It is a tie, and a tie fails.",
        Decision::NoVotes => "There are no votes.",
    };
    let outcome = match decision {
        _ if !counted.is_question() => "Nobody is elected.",
        Decision::NoQuorum => "Nothing is decided.",
        _ if counted.thresholds.is_motion() => "The motion is rejected.",
        _ => "The motion has failed.",
    };
    Some(format!("{outcome} {why}").trim_end().to_owned())
}

/// Says how many seats stay vacant because *Re-open nominations* or *None of the above* has won them.
pub(super) fn vacancies(counted: &FileCount) -> Option<String> {
    let won: Vec<u16> = counted.outcome.elected().filter(|option| counted.leaves_vacant(*option)).collect();
    let first = *won.first()?;
    let seats = pluralize(counted.vacant_seats(), "seat stays", "seats stay");
    let mut text = if counted.thresholds.reopen().is_some_and(|reopen| won.contains(&reopen)) {
        format!("{seats} vacant: nominations are re-opened.")
    } else {
        format!("{seats} vacant: the voters chose “{}”.", counted.name(first))
    };
    let others = other_vacancies(counted);
    if others > 0 {
        text.push_str(&format!(" {} unfilled.", pluralize(others, "other seat is", "other seats are")));
    }
    Some(text)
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
        Some(true) => "the motion is carried".to_owned(),
        Some(false) => "the motion is not carried".to_owned(),
        None if elected.is_empty() && counted.is_question() => "no answer has won".to_owned(),
        None if elected.is_empty() => "nobody is elected".to_owned(),
        None if counted.has_answer() => format!("answer: {}", elected.join(", ")),
        None => format!("elected: {}", elected.join(", ")),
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
        seats => format!("{line}; {} vacant", pluralize(seats, "seat stays", "seats stay")),
    }
}

/// Describes the step of a round.
pub(super) fn step(counted: &FileCount, step: &Step) -> String {
    match step {
        Step::First => "First preferences".to_owned(),
        Step::Surplus { option, value } => format!("Surplus of {}: each vote goes on with {value}", counted.name(*option)),
        Step::Exclude { options } if options.len() == 1 => format!("{} is excluded", names(counted, options)),
        Step::Exclude { options } => format!("{} are excluded", names(counted, options)),
        Step::Adjust => "Surpluses go on: the shares that the elected keep are adjusted".to_owned(),
        Step::Fill => "As many are left as there are seats".to_owned(),
        Step::Seat { option, .. } => format!("A seat for {}", counted.name(*option)),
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

/// Describes every tie and how it was broken, in the order of the count.
pub(super) fn ties(counted: &FileCount) -> Vec<String> {
    if counted.findings.is_some() {
        return counted.explained.ties.clone();
    }
    if counted.method.is_list_method() {
        return counted.outcome.equal_averages(counted.method).iter().map(|found| list_tie(counted, found)).collect();
    }
    counted.outcome.ties.iter().map(|found| tie(counted, found)).collect()
}

/// Describes lists with the same average once, although their tie may last for several seats.
fn list_tie(counted: &FileCount, tie: &ListTie) -> String {
    let in_words = |lists: &[u16]| join_with_and(&lists.iter().map(|list| counted.name(*list)).collect::<Vec<_>>());
    let tied = format!("Seat {}: {} were tied with the same average", tie.round + 1, in_words(&tie.options));
    if !tie.decides_a_seat() {
        return format!("{tied}; each got a seat for it.");
    }
    let seats = if tie.picked.len() == 1 { "seat" } else { "seats" };
    let outcome = format!("the last {seats} went to {}", in_words(&tie.picked));
    let has_loser = |drawn: &&Tie| drawn.round >= tie.round && drawn.options.iter().any(|list| !tie.picked.contains(list));
    let draw = |drawn: &Tie| if drawn.by == TieBreak::Order { "the order drawn before the count" } else { "a lot" };
    let advice = "If your rules do not put more votes first, count again with `--ties lot`.";
    match counted.outcome.ties.iter().find(has_loser) {
        Some(drawn) if drawn.options == tie.options => format!("{tied}; {} decided that {outcome}.", draw(drawn)),
        Some(drawn) => {
            format!(
                "{tied}; more votes come first, and {} decided between {}, so {outcome}. {advice}",
                draw(drawn),
                in_words(&drawn.options)
            )
        }
        None => format!("{tied}; more votes come first, so {outcome}. {advice}"),
    }
}

fn tie(counted: &FileCount, tie: &Tie) -> String {
    let votes = |option: u16| counted.outcome.totals.get(usize::from(option)).map_or(0, |total| total.units);
    let mattered = counted.method.lot_mattered(tie.options.iter().map(|option| (votes(*option), counted.won(*option))));
    if !mattered && tie.by != TieBreak::Fails {
        return format!("{} were tied, but no seat depends on it.", names(counted, &tie.options));
    }
    let place = if counted.has_transfers() { format!("Stage {}: ", tie.round + 1) } else { String::new() };
    let what = match tie.purpose {
        TiePurpose::Election => "for election",
        TiePurpose::Exclusion => "for exclusion",
        TiePurpose::Surplus => "for whose surplus goes on first",
        TiePurpose::Order => "for the order, which decides no seat",
    };
    let mut tied = format!("{place}{} were tied {what}", names(counted, &tie.options));
    let left = tie.after_earlier_stages(&counted.outcome.rounds, counted.method, &counted.settings);
    if (2..tie.options.len()).contains(&left.len()) {
        tied.push_str(&format!("; earlier stages narrowed the tie to {}", names(counted, &left)));
    }
    let by = match tie.by {
        TieBreak::Fails => return format!("{tied}; no lot is drawn, a tie fails."),
        TieBreak::Lot => "by lot".to_owned(),
        TieBreak::Order => "by the order drawn before the count".to_owned(),
        TieBreak::EarlierRound(round) => format!("by how they stood in stage {}", round + 1),
    };
    let picked = names(counted, &tie.picked);
    match tie.picked.len() {
        1 => format!("{tied}; {picked} was picked {by}."),
        all if all == tie.options.len() => format!("{tied}; they were ranked {by}: {picked}."),
        _ => format!("{tied}; {picked} were picked {by}."),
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
    let fate = if counted.roles.get(usize::from(option)) == Some(&Role::For) { "accepted" } else { "rejected" };
    Some(format!("The answer is “{winner}”, so the proposal is {fate}."))
}

/// Describes the winning answer, the quorum, the majority and whatever else the rules have led to, in one sentence each.
pub(super) fn verdict(counted: &FileCount) -> Vec<String> {
    let mut sentences = Vec::from_iter(answer(counted));
    // If the voters chose a vacancy, `vacancies` accounts for all of them.
    let repeated = counted.explained.left_vacant.as_ref().filter(|_| counted.vacant_seats() > 0);
    sentences.extend(counted.explained.result.iter().filter(|sentence| Some(*sentence) != repeated).cloned());
    let Some(verdict) = counted.verdict.filter(|_| counted.findings.is_none()) else { return sentences };
    if counted.thresholds.quorum_percent > 0 {
        let reached = if verdict.is_quorate() { "reached" } else { "missed: nobody is elected" };
        let (percent, cast) = (counted.thresholds.quorum_percent, verdict.ballots);
        sentences.push(match counted.thresholds.quorum_of() {
            QuorumOf::Voters => {
                let needed = pluralize(verdict.quorum, "ballot", "ballots");
                format!("Quorum of {percent} %: {needed} needed, {cast} cast. It is {reached}.")
            }
            QuorumOf::Weight => {
                let needed = verdict.quorum;
                format!("Quorum of {percent} % of the weight: {needed} needed, the ballots weigh {cast}. It is {reached}.")
            }
        });
    }
    let Some(required) = counted.thresholds.required() else { return sentences };
    let rule = match counted.thresholds.majority() {
        Majority::Simple => "Simple majority".to_owned(),
        Majority::TwoThirds => "Majority of two thirds".to_owned(),
        Majority::Absolute => "Absolute majority".to_owned(),
        Majority::MostVotes | Majority::With(_) => format!("Majority of {required}"),
    };
    let goal = if counted.thresholds.is_motion() {
        "carry the motion"
    } else if counted.is_question() {
        "win"
    } else {
        "be elected"
    };
    match verdict.needed {
        Some(needed) => sentences.push(format!("{rule}: {needed} {} needed to {goal}.", counted.method.decides_by())),
        None => sentences.push(format!("{rule}: voters weigh differently, so nobody can reach it.")),
    }
    sentences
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
