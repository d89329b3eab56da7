//! Formats a result as a gateway reports it.

use voting_core::election::{BallotForm, Contest, CountMethodId, Phase};
use voting_gateway::api::full::{ContestResult, ElectionResult, MeetingVote};
use voting_gateway::api::{
    CorrectionModel, DecidingFigure, OptionAccount, ParsedElection, PlainVerdict, QuestionKind, ResultAccount, RoundModel, Scale,
    WithdrawalModel,
};
use voting_wording::Language;

use crate::client::Client;
use crate::decision::Wording;
use crate::decisions::describe_strikes;
use crate::disclosure::revealed;
use crate::exit::Result;
use crate::output::{table, table_of};
use crate::proceedings::{describe_decision, describe_outcome, describe_ties_of};
use crate::question::{indented, rule_sentences};
use crate::{mistakes, restores, units};

/// Fetches an election's result. Also returns it as text, with the strikes and restores that its reader should know of.
pub(crate) async fn fetch(client: &Client, election: &ParsedElection) -> Result<(ElectionResult, String)> {
    let result = client.accounted_result(election).await?;
    let reasons = revealed(election);
    let mut contests = if result.accounts.iter().any(ResultAccount::has_rules_to_state) { election.rules()? } else { Vec::new() };
    let shown = with_corrections(result.clone(), &mut contests, &election.full.corrections);
    let outlook = Outlook::of(client, election).await;
    let strikes = election.full.struck.iter().flat_map(|struck| describe_strikes(struck, str::to_owned));
    let text = result_text(&shown, &shown.accounts, &contests, &reasons, &outlook)
        + units::doubt(result.units)
        + &strikes.map(|strike| strike + "\n").collect::<String>()
        + &restores::describe(&election.full.restores)
        + &mistakes::describe(&election.full);
    Ok((result, text))
}

/// Says how many voters had a ballot replaced from another device.
pub(crate) fn describe_replaced_elsewhere(voters: u64) -> String {
    Language::ENGLISH.say("result-replaced-elsewhere", &[("voters", &Language::ENGLISH.number(voters))])
}

/// Marks the corrected names wherever a result has names. `contests` are needed if any has rules of its own, and are marked too.
fn with_corrections(mut result: ElectionResult, contests: &mut [Contest], corrections: &[CorrectionModel]) -> ElectionResult {
    let mark =
        |name: &mut String, question: u16, option: u16| mistakes::mark_name(name, corrections, question.into(), option.into());
    let scale = result.units.scale();
    for (contest, account) in result.contests.iter_mut().zip(&mut result.accounts) {
        mark_corrections(account, contests, corrections, scale);
        for option in &mut contest.options {
            if let Some(index) = option.index() {
                mark(&mut option.name, account.contest, index);
            }
        }
    }
    for withdrawal in &mut result.withdrawals {
        mark(&mut withdrawal.name, withdrawal.contest, withdrawal.option);
    }
    result
}

/// Marks the corrected names in an account, and in its own one of the `contests`. Both are then only fit to be shown.
pub(crate) fn mark_corrections(
    account: &mut ResultAccount,
    contests: &mut [Contest],
    corrections: &[CorrectionModel],
    scale: Scale,
) {
    let at = usize::from(account.contest);
    let original = findings_in_words(account, contests.get(at), scale.decimals());
    // The working of a count comes only as sentences, so its names cannot be marked.
    for person in &account.corrected_people {
        if account.explanations.iter().any(|sentence| sentence.contains(&person.original) && !original.contains(sentence)) {
            account.explanations.push(format!("{} was corrected to {}.", person.original, person.corrected));
        }
    }
    account.mark_corrected_people(|person| mistakes::with_original(&person.corrected, &person.original));
    let mut bylaws = account.bylaws();
    if let Some(contest) = contests.get_mut(at) {
        for (index, option) in contest.options.iter_mut().enumerate() {
            let announced = option.name.clone();
            mistakes::mark_name(&mut option.name, corrections, at, index);
            if let Some(bylaws) = &mut bylaws {
                bylaws.rename_option(&announced, &option.name);
            }
        }
    }
    let corrected = findings_in_words(account, contests.get(at), scale.decimals());
    if corrected.len() == original.len() {
        for sentence in &mut account.explanations {
            if let Some((_, new)) = original.iter().zip(&corrected).find(|(old, _)| **old == *sentence) {
                sentence.clone_from(new);
            }
        }
    }
    // Only now, because the findings refer to lists by their original names.
    if let Some(bylaws) = &bylaws {
        account.rules = Some(bylaws.into());
    }
    for option in &mut account.options {
        mistakes::mark_name(&mut option.name, corrections, at, option.option.into());
    }
}

/// Words an account's findings as a gateway does, with the names that the account and the contest have now.
fn findings_in_words(account: &ResultAccount, contest: Option<&Contest>, decimals: u8) -> Vec<String> {
    let Some((findings, contest)) = account.findings().zip(contest) else { return Vec::new() };
    let bylaws = account.bylaws().unwrap_or_default();
    account.rules_for(contest, &bylaws).explain(&findings, decimals).iter().map(ToString::to_string).collect()
}

/// What a meeting has yet to do that bears on the result of one of its votes. Only a hint: the result stands without it.
#[derive(Default)]
struct Outlook {
    /// How the chair can decide the vote's open ties.
    ties: String,
    /// Whether the meeting's record is hidden, because it would give away the figures of another vote.
    is_record_hidden: bool,
    is_in_meeting: bool,
    is_amendment: bool,
}

impl Outlook {
    async fn of(client: &Client, election: &ParsedElection) -> Self {
        let unknown = Self { is_in_meeting: election.full.meeting.is_some(), ..Self::default() };
        if election.phase != Phase::Published {
            return unknown;
        }
        let Some(meeting) = election.full.meeting.as_deref().and_then(|id| client.parse_id(id).ok()) else { return unknown };
        let Ok(meeting) = client.meeting_full(meeting).await else { return unknown };
        let hides_record = |vote: &MeetingVote| {
            vote.phase().is_ok_and(|phase| !phase.is_finished()) && (vote.held.is_some() || (!vote.secret && vote.voted > 0))
        };
        let id = election.id.to_string();
        Self {
            ties: describe_ties_of(&meeting, &id),
            is_in_meeting: true,
            is_amendment: meeting.agenda.iter().flat_map(|item| &item.amendments).any(|amendment| amendment.votes.contains(&id)),
            is_record_hidden: meeting.votes.iter().any(hides_record),
        }
    }
}

/// Formats a result as text. `contests` are needed if any has rules of its own. `reasons` are the sentences on what it would reveal, if
/// anything.
fn result_text(
    result: &ElectionResult,
    accounts: &[ResultAccount],
    contests: &[Contest],
    reasons: &str,
    outlook: &Outlook,
) -> String {
    if result.phase() == Ok(Phase::Cancelled) {
        return "The election was cancelled: there is no result.\n".to_owned();
    }
    let mut text = String::new();
    for post in &result.posts_without_vote {
        text.push_str(&format!("{}\n{}\n\n", post.title, Language::ENGLISH.labelled("result-outcome", post.summary_in("en"))));
    }
    for (contest, account) in result.contests.iter().zip(accounts) {
        let outcome = result.outcomes.iter().find(|outcome| outcome.contest == account.contest);
        let lead = outcome.filter(|outcome| outcome.has_history).map(describe_outcome).unwrap_or_default();
        let title = outcome.map_or(&account.title, |outcome| &outcome.title);
        text.push_str(&format!("{title}\n{lead}{}", rules_of(account, contests, outlook.is_in_meeting)));
        if !account.options.is_empty() {
            text.push_str(&format!("{}\n", options_table(account)));
        }
        text.push_str(&describe_counts(contest, account));
        let round = outcome.and_then(|outcome| outcome.round_of(&result.election_id));
        let casting_votes = result.casting_votes.iter().filter(|decision| decision.contest == Some(account.contest));
        let decided: String = casting_votes.map(describe_decision).collect();
        let counted = Wording(account).lines_on(outlook.is_amendment);
        match round.and_then(|round| round.summary_in("en")) {
            None if decided.is_empty() => text.push_str(&counted),
            summary => {
                if summary != outcome.map(|outcome| outcome.summary_in("en")) {
                    text.extend(summary.map(|summary| format!("{summary}\n")));
                }
                let heading = if decided.is_empty() { "In this round" } else { "Before the casting vote" };
                text.push_str(&format!("{decided}{heading}, the count was:\n{}", indented(counted.lines().map(str::to_owned))));
            }
        }
        text.push('\n');
    }
    for WithdrawalModel { name, reason, at, .. } in &result.withdrawals {
        text.push_str(&(mistakes::describe_withdrawal(name, at, reason) + "\n"));
    }
    text.extend(result.replaced_elsewhere.map(|voters| describe_replaced_elsewhere(voters) + "\n"));
    let is_unpublished = result.phase() == Ok(Phase::Tallied);
    if is_unpublished && !reasons.is_empty() {
        return format!("{text}This result is held back, so take care before you pass it on.{reasons}\n");
    }
    if !is_unpublished && !result.is_final {
        let has_closed = result.phase() == Ok(Phase::Closed);
        let standing = if has_closed { "Voting has closed, but the count is not final" } else { "Voting is still open" };
        return format!("{text}{standing}: these are the votes so far.\n");
    }
    if is_unpublished {
        return format!("{text}This result is not published yet. Anyone can check it once it is: voting export, voting verify.\n");
    }
    // A casting vote or a further round goes beyond this count.
    let is_settled = result.outcomes.iter().all(|outcome| !outcome.has_history && outcome.open_seats == 0);
    let is_all = outlook.ties.is_empty() && result.casting_votes.is_empty() && is_settled;
    let what = if is_all { "This is the final result" } else { "The count is final" };
    let when = if outlook.is_record_hidden { " once the figures of the meeting's other votes are public" } else { "" };
    format!("{text}{what}. Anyone can check it{when}: voting export, voting verify.\n{}", outlook.ties)
}

/// Returns the names of the options with these indexes.
fn names<'a>(contest: &'a ContestResult, places: &[u16]) -> Vec<&'a str> {
    let name = |place: &u16| contest.options.iter().find(|option| option.index() == Some(*place)).map_or("?", |o| o.name.as_str());
    places.iter().map(name).collect()
}

/// Formats the own rules of the question that an account is about, for the lines below its title.
pub(crate) fn rules_of(account: &ResultAccount, contests: &[Contest], is_in_meeting: bool) -> String {
    let Some(contest) = contests.get(usize::from(account.contest)) else { return String::new() };
    let bylaws = account.bylaws().unwrap_or_default();
    indented(rule_sentences(account.rules_for(contest, &bylaws), account.edition(), is_in_meeting && account.contest == 0))
}

/// Formats the options with their votes. Rankings also show the final totals, and lists the people who get their seats.
pub(crate) fn options_table(account: &ResultAccount) -> String {
    let (form, scale) = (CountMethodId::from(account.method).form(), account.scale());
    let has_lists = account.options.iter().any(|option| option.list.is_some());
    let has_no_votes = account.options.iter().any(|option| option.against.is_some());
    let is_counted =
        account.verdict != PlainVerdict::Pending && (account.verdict != PlainVerdict::NoQuorum || account.rules.is_none());
    let row = |option: &OptionAccount| {
        let further = match (form, &option.share) {
            _ if option.left_out == Some(true) => "left out".to_owned(),
            (BallotForm::Ranking, _) if is_counted => option.deciding.clone(),
            (_, Some(share)) => format!("{share} %"),
            _ => String::new(),
        };
        let list = has_lists.then(|| option.list.clone().unwrap_or_default());
        let against = has_no_votes.then(|| scale.format(option.against.unwrap_or_default()));
        [
            Some(option.name.clone()),
            list,
            Some(scale.format(option.votes)),
            against,
            Some(further),
            Some(Wording(account).label(option)),
        ]
    };
    let (votes, further) = match form {
        BallotForm::Marks if has_no_votes => ("yes", "share of yes"),
        BallotForm::Marks => ("votes", "share"),
        BallotForm::Scores => ("points", "share"),
        BallotForm::Ranking => {
            let first = if was_recounted(account) { "first preferences before the recount" } else { "first preferences" };
            let is_by_rounds = !matches!(account.figure, DecidingFigure::Victories | DecidingFigure::Points);
            (first, if is_by_rounds { "at the end" } else { CountMethodId::from(account.method).decides_by() })
        }
    };
    let has_further =
        account.rules.is_none() || form == BallotForm::Ranking || account.options.iter().any(|option| option.share.is_some());
    let headings = [
        Some("option"),
        has_lists.then_some("list"),
        Some(votes),
        has_no_votes.then_some("no"),
        Some(if has_further { further } else { "" }),
        Some(""),
    ];
    let is_motion = account.kind == QuestionKind::Motion;
    let abstentions = is_motion.then(|| vec!["Abstentions".to_owned(), scale.format(account.blank), String::new(), String::new()]);
    let rows = account.options.iter().map(|option| row(option).into_iter().flatten().collect::<Vec<_>>()).chain(abstentions);
    table_of(&headings.into_iter().flatten().collect::<Vec<_>>(), rows) + &people_table(account).unwrap_or_default()
}

/// Whether the rules had the ballots counted again without somebody.
fn was_recounted(account: &ResultAccount) -> bool {
    !account.earlier_counts.is_empty()
        || account.findings().is_some_and(|found| found.passed_over.iter().any(|passed| passed.caused_recount))
}

/// Formats the people who get the seats, where voters have only chosen their lists.
fn people_table(account: &ResultAccount) -> Option<String> {
    let seated = account.findings().filter(|found| account.kind == QuestionKind::Lists && !found.seated.is_empty())?.seated;
    let rows = seated.into_iter().map(|seated| [seated.who.name, seated.list.unwrap_or_default()]);
    Some(format!("\n\n{}", table(["elected", "list"], rows)))
}

/// Formats each count of a contest by itself, the last one last.
fn describe_counts(contest: &ContestResult, account: &ResultAccount) -> String {
    let bylaws = account.bylaws().unwrap_or_default();
    // Lists have a round for each seat, which would bury the result.
    let has_lists = bylaws.apportions_under(account.method.into());
    // A single round says nothing new, unless it has the quota for several seats.
    let fewest_rounds = if account.seats > 1 || was_recounted(account) { 1 } else { 2 };
    if has_lists || contest.rounds.len() < fewest_rounds {
        return String::new();
    }
    let all = account.earlier_counts.len() + 1;
    let count = |number: usize, left_out: &[u16], rounds: &[RoundModel]| {
        let who = match left_out {
            [] => "with every candidate".to_owned(),
            some => format!("without {}", names(contest, some).join(", ")),
        };
        let heading = if all > 1 { format!("Count {number} of {all}, {who}\n") } else { String::new() };
        format!("\n{heading}{}\n", rounds_table(contest, rounds, account.scale()))
    };
    let mut text = String::new();
    for (number, earlier) in (1..).zip(&account.earlier_counts) {
        text.push_str(&count(number, &earlier.left_out, &earlier.rounds));
    }
    let left_out = account.options.iter().filter(|option| option.left_out == Some(true));
    text.push_str(&count(all, &left_out.map(|option| option.option).collect::<Vec<_>>(), &contest.rounds));
    // An older gateway sends no earlier counts.
    if all == 1 && was_recounted(account) {
        text.push_str(
            "These are the rounds of the last recount, so round 1 includes the votes passed on from those it left out.\n",
        );
    }
    if !bylaws.limits.is_empty() {
        text.push_str("The rounds show whom the method elects. The limits have the last word.\n");
    }
    text
}

/// Formats the rounds of one count.
fn rounds_table(contest: &ContestResult, rounds: &[RoundModel], scale: Scale) -> String {
    let names = |places: &[u16]| names(contest, places).join(", ");
    let rows = (1u32..).zip(rounds).map(|(number, round)| {
        let step = match (round.step.as_str(), &round.value) {
            ("first", ..) => "first preferences".to_owned(),
            ("surplus", Some(value)) => format!("surplus of {} at {value}", names(&round.options)),
            ("exclude", ..) => format!("{} excluded", names(&round.options)),
            ("adjust", ..) => "shares adjusted".to_owned(),
            ("fill", ..) => "seats left are filled".to_owned(),
            (other, ..) => other.to_owned(),
        };
        let quota = amount(round.quota.as_deref(), scale);
        [number.to_string(), step, quota, amount(Some(&round.exhausted), scale), names(&round.elected)]
    });
    table(["round", "step", "quota", "exhausted", "elected"], rows)
}

/// Formats a figure of a count, if there is one.
fn amount(figure: Option<&str>, scale: Scale) -> String {
    figure.and_then(|figure| figure.parse().ok()).map(|amount| scale.format_amount(amount)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use voting_core::ElectionId;
    use voting_core::testing::definition;
    use voting_gateway::api::Decision;
    use voting_gateway::api::full::Election;

    use super::*;

    /// Formats the result of a gateway that sends no accounts.
    fn text_of(shown: &ElectionResult) -> String {
        text_revealing(shown, "")
    }

    fn text_revealing(shown: &ElectionResult, reasons: &str) -> String {
        let rules = definition(1, &["Ada", "Bob"]).contests;
        result_text(
            shown,
            &ResultAccount::of_reported(&rules, &Election::default(), shown, &[]),
            &rules,
            reasons,
            &Outlook::default(),
        )
    }

    #[test]
    fn an_open_tie_is_stated_once() {
        let tied = json!({"en": "The chair has the casting vote."});
        let id = ElectionId([1; 16]);
        let result = json!({
            "election_id": id, "phase": "published", "final": true, "total_votes": 0,
            "contests": [{
                "title": "Who?", "method": "plurality", "seats": 1, "ballots": 0, "weight": 0, "blank": 0, "undervotes": 0, "ties": [],
                "options": [], "share_of": 0,
            }],
            "outcomes": [{
                "contest": 0, "title": "Who?", "kind": "candidates", "verdict": "undecided", "seats": 1, "open_seats": 1, "winners": [],
                "summary": tied, "has_history": true,
                "rounds": [{"kind": "ballot", "status": "stands", "vote": id, "contest": 0, "summary": tied}],
            }],
        });
        let text = text_of(&serde_json::from_value(result).unwrap());
        assert_eq!(text.matches("The chair has the casting vote.").count(), 1, "{text}");
    }

    #[test]
    fn a_table_says_what_its_figures_are_and_why_somebody_has_no_seat() {
        let result: ElectionResult = serde_json::from_value(json!({
            "election_id": ElectionId([1; 16]), "phase": "published", "final": true, "total_votes": 3,
            "contests": [{
                "title": "Who?", "method": "plurality", "seats": 1, "ballots": 3, "weight": 3, "blank": 0, "undervotes": 0, "ties": [],
                "options": [{"id": "0-0", "contest": 0, "name": "Ada", "votes": 3, "share": "100.0", "elected": false}], "share_of": 3,
            }],
        }))
        .unwrap();
        let contests = definition(1, &["Ada", "Bob"]).contests;
        let mut account = ResultAccount::of_reported(&contests, &Election::default(), &result, &[]).remove(0);
        let reason = json!({"kind": "condition", "condition": 0});
        let passed = json!({"who": {"name": "Ada", "option": 0}, "reason": reason, "caused_recount": true});
        account.findings = Some(serde_json::from_value(json!({"passed_over": [passed]})).unwrap());
        (account.method, account.figure) = (CountMethodId::Schulze.into(), DecidingFigure::Victories);
        let ada = account.options.iter_mut().find(|option| option.option == 0).unwrap();
        (ada.mark, ada.passed_over) = (None, Some(true));
        assert!(!options_table(&account).contains("left out"));
        account.options[0].left_out = Some(true);
        let table = options_table(&account);
        assert!(
            ["left out", "ranks above", "before the recount", "too little support"].iter().all(|words| table.contains(words)),
            "{table}"
        );
    }

    #[test]
    fn a_result_is_shown_as_the_rule_has_it_and_says_whether_it_is_final() {
        let mut result: ElectionResult = serde_json::from_value(json!({
            "election_id": ElectionId([1; 16]), "phase": "open", "final": false, "total_votes": 3,
            "contests": [{
                "title": "Who?", "method": "plurality", "seats": 1,
                "options": [
                    {"id": "0-1", "contest": 0, "name": "Bob", "votes": 2, "share": "66.7", "elected": true},
                    {"id": "0-0", "contest": 0, "name": "Ada", "votes": 1, "share": "33.3", "elected": false},
                ],
                "ballots": 4, "weight": 4, "blank": 1, "undervotes": 0, "share_of": 3,
                "ties": [{"purpose": "election", "options": [0, 1], "picked": [1], "by": "lot"}],
            }],
        }))
        .unwrap();
        let text = text_of(&result);
        assert!(text.contains("66.7 %") && text.contains("Ballots: 4\nBlank: 1"), "{text}");
        assert!(text.contains("still open") && !text.to_lowercase().contains("elected"), "nobody is elected before the close");
        assert!(!text.contains("by lot"), "no seat depends on it: {text}");
        let mut waiting = result.clone();
        waiting.phase = Phase::Closed.to_string();
        assert!(text_of(&waiting).contains("Voting has closed, but the count is not final"));
        let mut typo = CorrectionModel::new(voting_core::entry::Wording::Option { question: 0, option: 1 });
        typo.corrected = "Rob".to_owned();
        let mut accounted = result.clone();
        accounted.accounts =
            ResultAccount::of_reported(&definition(1, &["Ada", "Bob"]).contests, &Election::default(), &result, &[]);
        let corrected = with_corrections(accounted, &mut [], &[typo]);
        assert_eq!(names(&corrected.contests[0], &[0, 1]), ["Ada", "Rob (corrected from Bob)"], "as the rounds name them");
        result.is_final = true;
        result.contests[0].options[1].votes = 2;
        let text = text_of(&result);
        assert!(text.contains("elected") && text.contains("Ada and Bob were tied. Placed first by lot: Bob."), "{text}");
        result.contests[0].ties[0].by = "more-votes".to_owned();
        assert!(text_of(&result).contains(
            "Ada and Bob were tied for the last seat, with the same average. The higher number of votes decided in favour of Bob."
        ));
        result.contests[0].decision = Some(Decision::NoQuorum);
        let missed = text_of(&result);
        assert!(missed.contains("Nothing is decided") && !missed.contains("tied"), "{missed}");
        result.contests[0].decision = Some(Decision::Tied);
        let tied = text_of(&result);
        assert!(tied.contains("Ada and Bob were tied.") || tied.contains("Bob and Ada were tied."), "{tied}");
        assert!(tied.contains("Nobody is elected, because the vote is tied."), "{tied}");
        result.phase = Phase::Tallied.to_string();
        let unpublished = text_of(&result);
        assert!(unpublished.contains("This result is not published yet.") && !unpublished.contains("final"), "{unpublished}");
        let held = text_revealing(&result, " Only two voted.");
        assert!(held.ends_with("before you pass it on. Only two voted.\n") && !held.contains("final result"), "{held}");
        result.phase = Phase::Cancelled.to_string();
        assert_eq!(text_of(&result), "The election was cancelled: there is no result.\n");
    }
}
