//! Whoever a rule passes over is told why, a struck voter is in no figure, and nothing is decrypted while voters can be struck.

use voting_client::Client;
use voting_client::api::{AwaitedDecision, QuestionKind, ResultAccount};
use voting_client::office::Election;
use voting_core::count::findings::{Findings, Reason};
use voting_core::election::Phase;

use crate::fault::{Checked, ensure};
use crate::model::count::Effects;
use crate::site::Site;
use crate::stage::Counted;
use crate::story::REOPEN;
use crate::story::own_rules::DEFAULT;

/// What the findings say that the rules have done.
pub(crate) fn effects_of(account: &ResultAccount) -> Effects {
    let Findings { seated, substitutes, passed_over, .. } = account.findings().unwrap_or_default();
    Effects {
        seated: seated.into_iter().map(|seated| (seated.who.name, seated.seat)).collect(),
        substitutes: substitutes.into_iter().map(|substitute| substitute.who.name).collect(),
        passed_over: passed_over.into_iter().map(|passed| passed.who.name).collect(),
    }
}

/// The table of a result agrees with its findings, and each person or list that is passed over has an explanation.
pub(crate) fn check_account(account: &ResultAccount) -> Checked {
    let Some(findings) = account.findings() else { return Ok(()) };
    for passed in &findings.passed_over {
        let (name, is_motion) = (passed.who.name.as_str(), account.kind == QuestionKind::Motion);
        let words = match passed.reason {
            _ if is_motion => ["for the motion", "it needed"],
            Reason::Condition { .. } => [name, "dropped out"],
            Reason::OtherOffice { .. } => [name, "left out"],
            _ if passed.caused_recount => [name, "counted again without"],
            _ => [name, "passed over"],
        };
        let is_explained = account.explanations.iter().any(|sentence| words.iter().all(|word| sentence.contains(*word)));
        ensure!(is_explained, WhoIsPassedOverIsToldWhy, "Nothing says why {name} is passed over: {:?}", account.explanations);
    }
    if account.kind != QuestionKind::Candidates {
        return Ok(());
    }
    let (effects, announced) = (effects_of(account), account.announced().winners);
    for option in &account.options {
        let name = &option.name;
        let mut seat = effects.seated.get(name);
        // The findings seat the default option like a person. But it is the decision only if it wins alone, and has no named seat.
        if name == DEFAULT && seat.is_some() {
            // They do not list "Re-open nominations", which can win beside it.
            let has_reopened = account.options.iter().any(|other| other.name == REOPEN && other.seats > 0);
            seat = if effects.seated.len() == 1 && !has_reopened { Some(&None) } else { None };
        }
        let mut substitutes = findings.substitutes.iter().filter(|other| other.list == option.list);
        let substitute = substitutes.position(|other| other.who.name == *name).map(|place| place as u16 + 1);
        let expected = (seat.is_some(), seat.is_some(), seat.cloned().flatten(), substitute, effects.passed_over.contains(name));
        let (has_won, is_announced) = (account.winner_names().contains(name), announced.iter().any(|winner| winner.name == *name));
        let found = (has_won, is_announced, option.seat.clone(), option.substitute, option.passed_over == Some(true));
        ensure!(found == expected, AllRecordsAgree, "The table has {option:?}, and the findings {effects:?}.");
    }
    Ok(())
}

/// Returns the explanations that mail and minutes must repeat, without the titles by which the laws find their way through those.
pub(crate) fn reasons(account: &ResultAccount, roll_has_decimals: bool) -> Vec<String> {
    let is_reason =
        |sentence: &&String| ["dropped out", "left out", "passed over", "it needed"].iter().any(|words| sentence.contains(*words));
    // Records drop the zeros at the end of a decimal.
    let is_verbatim = |sentence: &&String| !roll_has_decimals || !sentence.contains(|letter: char| letter.is_ascii_digit());
    let without_title = |sentence: &String| sentence.split(", having won").next().unwrap().to_owned();
    account.explanations.iter().filter(is_reason).filter(is_verbatim).map(without_title).collect()
}

/// Explanations have figures, so a stranger gets them exactly if they get the result.
pub(crate) async fn check_explanations_held(stranger: &Client, counted: &Counted<'_>) -> Checked {
    if counted.model.story.is_members_only || counted.accounts.iter().all(|account| account.rules.is_none()) {
        return Ok(());
    }
    let told = stranger.election_rules(counted.id, None).await?;
    let is_explained = told.iter().any(|question| !question.explanations.is_empty());
    ensure!(!(is_explained && counted.is_held), StrangersLearnNothing, "A stranger reads of a held result: {told:?}");
    let is_due = !counted.is_held && counted.accounts.iter().any(|account| !account.explanations.is_empty());
    ensure!(is_explained || !is_due, WhoIsPassedOverIsToldWhy, "A stranger gets no explanations: {told:?}");
    Ok(())
}

/// Mail and minutes say how many were struck.
pub(crate) fn check_struck(record: &str, text: &str, rounds: &[&Counted<'_>]) -> Checked {
    const STRUCK: &str = "Voters struck from the voter list";
    let struck: usize = rounds.iter().map(|counted| counted.model.votes[counted.item].struck.len()).sum();
    let is_right = if struck == 0 { !text.contains(STRUCK) } else { text.contains(&format!("{STRUCK}: {struck}.")) };
    ensure!(is_right, AStruckBallotCountsNowhere, "{struck} voters were struck, but the {record} has:\n  {text}");
    Ok(())
}

/// An election that may strike voters is closed, and everybody has tried to go on with its count.
pub(crate) async fn check_awaits_final_roll(election: &Election, site: &Site) -> Checked {
    let shown = election.show().await?.election;
    let found = (shown.phase, shown.full.awaits, site.has_begun_to_decrypt(election.id()));
    let what = "The phase, what it awaits, and whether decryption has begun";
    ensure!(found == (Phase::Closed, Some(AwaitedDecision::FinalRoll), false), TheFinalRollComesFirst, "{what}: {found:?}.");
    Ok(())
}
