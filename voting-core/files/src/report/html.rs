//! The report as a self-contained, printable HTML page without scripts.

use std::fmt::Write as _;

use voting_count::Step;
use voting_count::internal::SharedSort as _;

use super::counts::OneCount;
use super::explained::Person;
use super::file_count::FileCount;
use super::flow::{self, float};
use super::markup::{colour, escape};
use super::{command, phrases, ties};
use crate::english::message;
use crate::sheet::{Cell, Change, Stage, Standing, stages};

const STYLE: &str = include_str!("page.css");
/// The content security policy: no name in the ballot file can load or run anything.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'";
/// Most stages in one table, to fit the width of a page.
const STAGES_PER_TABLE: usize = 4;
/// Most columns in one table of pairwise comparisons.
const OPTIONS_PER_TABLE: usize = 14;

pub(super) fn page(counted: &FileCount) -> String {
    let stages = stages(&counted.outcome);
    let title = escape(&counted.title);
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n<title>{title}</title>\n<style>\n{STYLE}</style>\n</head>\n<body>\n\
         <header>\n<p class=\"kicker\">Report of the count</p>\n<h1>{title}</h1>\n<p class=\"lead\">{}</p>\n</header>\n",
        escape(counted.method_title())
    );
    page.push_str(&figures(counted));
    page.push_str(&winners(counted, &stages));
    page.push_str(&result(counted, &stages));
    page.push_str(&people(counted));
    page.push_str(&rules(counted));
    if counted.has_transfers() {
        page.push_str(&diagrams(counted, &stages));
        for count in counted.counts() {
            page.push_str(&rounds(counted, count));
        }
    }
    if counted.has_seats_by_averages() {
        page.push_str(&seats(counted));
    }
    page.push_str(&pairs(counted));
    page.push_str(&ties(counted));
    page.push_str(&reproduction(counted));
    page.push_str("</body>\n</html>\n");
    page
}

/// Renders the key figures.
fn figures(counted: &FileCount) -> String {
    let mut figures = vec![("seats", counted.seats.to_string())];
    figures.extend(phrases::figures(counted.ballots));
    figures.extend(counted.roll.map(|roll| ("on the roll", roll.to_string())));
    figures.extend(phrases::fixed_quota(counted).map(|quota| (phrases::quota(counted.method), quota.to_string())));
    let shown = figures.iter().map(|(name, figure)| format!("<div><dt>{name}</dt><dd>{figure}</dd></div>")).collect::<String>();
    format!("<dl class=\"figures\">{shown}</dl>\n")
}

fn standing(counted: &FileCount, stages: &[Stage<'_>], option: u16) -> Option<Standing> {
    let last = stages.last().filter(|_| counted.has_transfers())?;
    last.standing.get(usize::from(option)).copied()
}

/// Renders the list of winners.
fn winners(counted: &FileCount, stages: &[Stage<'_>]) -> String {
    let winners = counted.winners().enumerate().map(|(at, option)| {
        let place = counted.outcome.order.iter().position(|other| *other == option).unwrap_or(at);
        format!(
            "<li style=\"--c:{}\"><span class=\"nr\">{}</span><span><b>{}</b><small>{}</small></span></li>\n",
            colour(place),
            at + 1,
            escape(counted.name(option)),
            escape(&phrases::status(counted, option, standing(counted, stages, option)))
        )
    });
    let winners: String = winners.collect();
    let sentences = phrases::vacancies(counted).into_iter().chain(phrases::verdict(counted));
    let sentences: String = sentences.map(|sentence| format!("<p>{}</p>\n", escape(&sentence))).collect();
    let body = match phrases::conclusion(counted) {
        Some(conclusion) => format!("<p>{conclusion}</p>\n"),
        None => format!("<ol class=\"winners\">\n{winners}</ol>\n"),
    };
    let heading = if counted.thresholds.is_motion() || counted.is_question() {
        message!("result-answer")
    } else {
        message!("result-elected")
    };
    format!("<h2>{heading}</h2>\n{body}{sentences}")
}

/// Renders the options, best first, with bars.
fn result(counted: &FileCount, stages: &[Stage<'_>]) -> String {
    let total = |option: u16| counted.outcome.totals.get(usize::from(option)).map_or(0.0, |total| float(*total));
    // A recount begins with the votes of those whom it leaves out already passed on.
    let first_count = counted.counts()[0];
    let first_preferences = |option: u16| {
        let votes = first_count.outcome.rounds.first()?.votes.get(usize::from(option))?;
        (!first_count.leaves_out(option)).then_some(*votes)
    };
    let first = |option: u16| first_preferences(option).map_or(0.0, float);
    let transfers = counted.has_transfers();
    let length = |option: u16| if transfers { first(option) } else { total(option) };
    let most = counted.outcome.order.iter().map(|option| length(*option)).fold(0.0, f64::max).max(f64::MIN_POSITIVE);
    let options = counted.outcome.order.iter().chain(&counted.withdrawn).enumerate();
    let rows: String = options.map(|(at, option)| {
        let standing = standing(counted, stages, *option);
        let status = phrases::status(counted, *option, standing);
        let tag = if counted.won(*option) > 0 { "tag" } else { "tag off" };
        let status = if status.is_empty() { status } else { format!("<span class=\"{tag}\">{}</span>", escape(&status)) };
        let beginning = first_preferences(*option).map(|votes| votes.to_string()).unwrap_or_default();
        // A pool of write-ins had votes, which have moved on before the first stage.
        let beginning = if counted.excluded.contains(option) { String::new() } else { beginning };
        let beginning = if transfers { format!("<td>{beginning}</td>") } else { String::new() };
        let share = counted.share(*option).map(|share| format!("{share} %")).unwrap_or_default();
        let share = counted.share_base.map(|_| format!("<td>{share}</td>")).unwrap_or_default();
        let further: String = counted.further_figures(*option).iter().map(|(_, figure)| format!("<td>{figure}</td>")).collect();
        format!(
            "<tr><td>{}</td><td class=\"wide\"><span class=\"bar\" style=\"--c:{};width:{:.2}%\"></span></td>{beginning}<td>{}</td>{further}{share}<td class=\"left\">{status}</td></tr>\n",
            escape(counted.name(*option)),
            colour(at),
            100.0 * length(*option) / most,
            phrases::final_total(counted, *option, standing)
        )
    }).collect();
    let beginning = if transfers { "<th>first preferences</th>" } else { "" };
    let share = if counted.share_base.is_some() { "<th>share</th>" } else { "" };
    let further: String = counted.further_figures(0).iter().map(|(heading, _)| format!("<th>{heading}</th>")).collect();
    format!(
        "<h2>Result</h2>\n<div class=\"scroll\"><table class=\"bars\">\n<thead><tr><th>{}</th><th></th>{beginning}<th>{}</th>{further}{share}<th></th></tr></thead>\n<tbody>\n{rows}</tbody>\n</table></div>\n",
        phrases::option(counted.method),
        counted.decides_by()
    )
}

/// Renders the people on the lists.
fn people(counted: &FileCount) -> String {
    let people = &counted.explained.people;
    let Some(first) = people.first() else { return String::new() };
    let row = |person: &Person| {
        let (list, name, votes) = (escape(&person.list), escape(&person.name), person.votes.as_deref().unwrap_or_default());
        let status = if person.elected { "<span class=\"tag\">elected</span>".to_owned() } else { person.status() };
        format!("<tr><td>{list}</td><td class=\"left\">{name}</td><td>{votes}</td><td class=\"left\">{status}</td></tr>\n")
    };
    format!(
        "<h2>People</h2>\n<div class=\"scroll\"><table>\n<thead><tr><th>list</th><th class=\"left\">candidate</th><th>{}</th><th></th></tr></thead>\n<tbody>\n{}</tbody>\n</table></div>\n",
        if first.votes.is_some() { "votes" } else { "" },
        people.iter().map(row).collect::<String>()
    )
}

/// Reads the organisation's own rules back.
fn rules(counted: &FileCount) -> String {
    let rules: String = counted.explained.rules.iter().map(|rule| format!("<li>{}</li>\n", escape(rule))).collect();
    if rules.is_empty() { rules } else { format!("<h2>Rules</h2>\n<ul>\n{rules}</ul>\n") }
}

/// Renders the stages of the last count as diagrams.
fn diagrams(counted: &FileCount, stages: &[Stage<'_>]) -> String {
    let mut text = String::new();
    if stages.len() > 1 && counted.ballots.valid() > 0 {
        let _ = write!(
            text,
            "<section class=\"keep\">\n<h2>{}</h2>\n<p class=\"key\">A column per stage, from left to right; pale bands stay \
             where they are, stronger ones move. ✓ elected in this stage; the white line in a bar is the {}.</p>\n",
            counted.last_count().heading("How the votes moved"),
            phrases::quota(counted.method)
        );
        let pictures = flow::pictures(counted).into_iter().map(|picture| format!("<div class=\"scroll\">{picture}</div>\n"));
        text.push_str(&pictures.collect::<Vec<_>>().join("</section>\n<section class=\"keep\">\n"));
        text.push_str("</section>\n");
    }
    text
}

/// Renders the stages of one count as a list and tables.
fn rounds(counted: &FileCount, count: OneCount<'_>) -> String {
    let stages = stages(count.outcome);
    let mut text = format!("<h2>{}</h2>\n", count.heading("Stages"));
    if let Some(introduction) = count.introduction(counted) {
        let _ = writeln!(text, "<p>{}</p>", escape(&introduction));
    }
    text.push_str("<ol class=\"steps\">\n");
    let varies = count.fixed_quota().is_none();
    for stage in &stages {
        let _ = write!(text, "<li>{}", escape(&phrases::step(counted, &stage.round.step)));
        if let Some(quota) = stage.round.quota.filter(|_| varies) {
            let _ = write!(text, "; {} {quota}", phrases::quota(counted.method));
        }
        let (elected, overruled) = counted.elected_in(stage.round);
        if !elected.is_empty() {
            let _ = write!(text, " <span class=\"tag\">elected</span> {}", escape(&phrases::names(counted, &elected)));
        }
        text.push_str(&escape(&overruled));
        text.push_str("</li>\n");
    }
    text.push_str("</ol>\n");
    text.push_str(&keep_factors(counted, count));
    let numbered: Vec<_> = (1..).zip(&stages).collect();
    for some in numbered.chunks(STAGES_PER_TABLE) {
        text.push_str(&sheet(counted, count, some));
    }
    text
}

/// Renders the share of each vote that the winners keep in Meek's method.
fn keep_factors(counted: &FileCount, count: OneCount<'_>) -> String {
    let shares = counted.shares_kept(count);
    if shares.is_empty() {
        String::new()
    } else {
        format!("<p class=\"key\">Share of each vote kept at the end: {}.</p>\n", escape(&shares.join(", ")))
    }
}

/// Renders some stages as one table.
fn sheet(counted: &FileCount, count: OneCount<'_>, stages: &[(usize, &Stage<'_>)]) -> String {
    let mut text = "<div class=\"scroll\"><table class=\"sheet\">\n<thead><tr><th>candidate</th>".to_owned();
    for (number, stage) in stages {
        let across = if *number > 1 { " colspan=\"2\"" } else { "" };
        let _ = write!(text, "<th{across}>{number}. {}</th>", phrases::step_short(&stage.round.step));
    }
    text.push_str("</tr></thead>\n<tbody>\n");
    for option in &count.options() {
        let at = usize::from(*option);
        let _ = write!(text, "<tr><td>{}</td>", escape(counted.name(*option)));
        for (number, stage) in stages {
            let class = match stage.standing.get(at) {
                Some(Standing::Elected(elected)) if elected + 1 == *number && counted.keeps_seat(*option) => "in",
                Some(Standing::Excluded(_)) if stage.cells[at].votes.units == 0 => "gone",
                _ => "",
            };
            cells(&mut text, *number, stage.cells[at], class);
        }
        text.push_str("</tr>\n");
    }
    text.push_str("</tbody>\n<tfoot>\n<tr><td>exhausted</td>");
    for (number, stage) in stages {
        cells(&mut text, *number, stage.exhausted, "");
    }
    text.push_str("</tr>\n");
    if stages.iter().any(|(_, stage)| stage.lost.votes.units > 0) {
        text.push_str("<tr><td>lost by rounding</td>");
        for (number, stage) in stages {
            cells(&mut text, *number, stage.lost, "");
        }
        text.push_str("</tr>\n");
    }
    text.push_str("</tfoot>\n</table></div>\n");
    text
}

fn cells(text: &mut String, number: usize, cell: Cell, class: &str) {
    if number > 1 {
        let (way, change) = match cell.change {
            Some(change @ Change::Gain(_)) => ("by up", change.to_string()),
            Some(change @ Change::Loss(_)) => ("by down", change.to_string()),
            None => ("by", String::new()),
        };
        let _ = write!(text, "<td class=\"{way}\">{change}</td>");
    }
    let votes = if class == "gone" { "–".to_owned() } else { cell.votes.to_string() };
    let _ = write!(text, "<td class=\"{class}\">{votes}</td>");
}

/// Renders the seats of lists, with the average that won each.
fn seats(counted: &FileCount) -> String {
    let rows: String = (1..)
        .zip(&counted.outcome.rounds)
        .filter_map(|(number, round): (u32, _)| match &round.step {
            Step::Seat { option, votes, divisor } => Some(format!(
                "<tr><td>{number}</td><td class=\"left\">{}</td><td>{votes}</td><td>{divisor}</td><td>{}</td></tr>\n",
                escape(counted.name(*option)),
                phrases::quotient(*votes, *divisor)
            )),
            _ => None,
        })
        .collect();
    if rows.is_empty() {
        return String::new();
    }
    format!(
        "<h2>Seats</h2>\n{}<table>\n<thead><tr><th>seat</th><th class=\"left\">list</th><th>votes</th><th>divided by</th><th>average</th></tr></thead>\n<tbody>\n{rows}</tbody>\n</table>\n",
        hemicycle(counted)
    )
}

/// Seats in a half circle, coloured by list.
fn hemicycle(counted: &FileCount) -> String {
    let seats: Vec<&str> = counted
        .outcome
        .order
        .iter()
        .enumerate()
        .flat_map(|(at, option)| std::iter::repeat_n(colour(at), usize::from(counted.won(*option))))
        .collect();
    let rows = ((seats.len() as f64 / 5.0).sqrt().ceil() as usize).clamp(1, 14);
    let radius = |row: usize| 110.0 + 170.0 * (row as f64 + 1.0) / rows as f64;
    let around: f64 = (0..rows).map(radius).sum();
    let (mut places, mut left) = (Vec::with_capacity(seats.len()), seats.len());
    for row in (0..rows).rev() {
        let share = (seats.len() as f64 * radius(row) / around).round() as usize;
        let here = if row == 0 { left } else { share.min(left) };
        left -= here;
        for seat in 0..here {
            let angle = if here == 1 { 0.5 } else { seat as f64 / (here - 1) as f64 };
            places.push((angle, radius(row)));
        }
    }
    places.shared_sort_by(|(a, r), (b, s)| a.total_cmp(b).then(r.total_cmp(s)));
    let size = (150.0 / rows as f64).min(std::f64::consts::PI * 280.0 / (seats.len() as f64 / rows as f64 + 1.0)).min(52.0) * 0.42;
    let dots: String = places
        .iter()
        .zip(&seats)
        .map(|((angle, radius), colour)| {
            let angle = std::f64::consts::PI * (1.0 - angle);
            let (x, y) = (310.0 + radius * angle.cos(), 310.0 - radius * angle.sin());
            format!("<circle cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"{size:.1}\" fill=\"{colour}\"/>")
        })
        .collect();
    format!(
        "<svg class=\"seats\" viewBox=\"0 0 620 345\" role=\"img\" aria-label=\"Seats by list\">{dots}<text x=\"310\" y=\"318\">{}</text></svg>\n",
        seats.len()
    )
}

/// Renders the pairwise comparisons, with a warm colour where the row's option loses.
fn pairs(counted: &FileCount) -> String {
    let Some(pairs) = &counted.outcome.pairs else { return String::new() };
    let mut text = format!(
        "<h2>Comparisons in pairs</h2>\n{}",
        matrix(counted, "Ballots that prefer the one on the left to the one above", &pairs.preferences)
    );
    if !pairs.paths.is_empty() {
        text.push_str(&matrix(counted, "Strength of the strongest path from the one on the left to the one above", &pairs.paths));
    }
    text.push_str(
        "<p class=\"key\"><i style=\"background:#8fb8de\"></i>the one on the left is ahead<i style=\"background:#f0b391\"></i>behind</p>\n",
    );
    if !pairs.locked.is_empty() {
        let size = counted.candidates.len();
        let preferred = |a: u16, b: u16| pairs.preferences.get(usize::from(a) * size + usize::from(b)).copied().unwrap_or(0);
        let rows: String = (1..)
            .zip(&pairs.locked)
            .map(|(number, (winner, loser)): (u32, &(u16, u16))| {
                format!(
                    "<tr><td>{number}</td><td class=\"left\">{}</td><td class=\"left\">{}</td><td>{}</td><td>{}</td></tr>\n",
                    escape(counted.name(*winner)),
                    escape(counted.name(*loser)),
                    preferred(*winner, *loser),
                    preferred(*loser, *winner)
                )
            })
            .collect();
        let _ = write!(
            text,
            "<h3>Victories locked in, in this order</h3>\n<table>\n<thead><tr><th></th><th class=\"left\">before</th><th class=\"left\">after</th><th>for</th><th>against</th></tr></thead>\n<tbody>\n{rows}</tbody>\n</table>\n"
        );
    }
    text
}

fn matrix(counted: &FileCount, title: &str, values: &[u64]) -> String {
    let (size, order) = (counted.candidates.len(), counted.in_count());
    let value = |a: u16, b: u16| values.get(usize::from(a) * size + usize::from(b)).copied().unwrap_or(0);
    let most = values.iter().max().copied().unwrap_or(0).max(1) as f64;
    let numbered: Vec<(usize, u16)> = (1..).zip(order.iter().copied()).collect();
    let mut text = String::new();
    for columns in numbered.chunks(OPTIONS_PER_TABLE) {
        let heads: String = columns
            .iter()
            .map(|(number, option)| format!("<th title=\"{}\">{number}</th>", escape(counted.name(*option))))
            .collect();
        let rows: String = numbered
            .iter()
            .map(|(number, row)| {
                let cells: String = columns
                    .iter()
                    .map(|(_, column)| {
                        if row == column {
                            return "<td class=\"self\">·</td>".to_owned();
                        }
                        let (won, lost) = (value(*row, *column), value(*column, *row));
                        let strength = (won.abs_diff(lost) as f64 / most).sqrt() * 0.75;
                        let hue = if won >= lost { "59 125 190" } else { "226 112 50" };
                        format!("<td style=\"background:rgb({hue} / {strength:.2})\">{won}</td>")
                    })
                    .collect();
                format!("<tr><th>{number}. {}</th>{cells}</tr>\n", escape(counted.name(*row)))
            })
            .collect();
        let _ = write!(
            text,
            "<div class=\"scroll\"><table class=\"matrix\">\n<caption>{title}</caption>\n<thead><tr><th></th>{heads}</tr></thead>\n<tbody>\n{rows}</tbody>\n</table></div>\n"
        );
    }
    text
}

fn ties(counted: &FileCount) -> String {
    let ties: String = ties::describe(counted).iter().map(|tie| format!("<li>{}</li>\n", escape(tie))).collect();
    let body = if ties.is_empty() { "<p>There was none.</p>\n".to_owned() } else { format!("<ul>\n{ties}</ul>\n") };
    format!("<h2>Ties</h2>\n{body}")
}

/// Renders the instructions for repeating the count, and the lines for signatures.
fn reproduction(counted: &FileCount) -> String {
    let rows: String =
        phrases::heading(counted).iter().map(|(name, value)| format!("<dt>{name}</dt><dd>{}</dd>\n", escape(value))).collect();
    let and_rules = if counted.explained.arguments.is_empty() { "" } else { ", and the same rules and labels," };
    format!(
        "<section class=\"proof\">\n<h2>Count it again</h2>\n<dl>\n{rows}</dl>\n<p>Whoever has a file with this hash{and_rules} gets this result, to the last digit:</p>\n<pre><code>{}</code></pre>\n</section>\n\
         <div class=\"sign\"><div>Returning officer</div><div>Witness</div><div>Date</div></div>\n\
         <footer>{}, counted by voting {}</footer>\n",
        escape(&command::to_repeat(counted)),
        phrases::ballots_cast(counted.ballots),
        env!("CARGO_PKG_VERSION")
    )
}
