//! Corrects typos in an announced election. The original words stay, so whatever shows them shows the corrections too.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::motions::misleading_sides;
use voting_api::{CorrectionModel, TextChange, TextRun};
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, Phase};
use voting_core::entry::{Correction, Proceeding, Wording};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState, Minuted};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Plan;
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::derive::carried_from;
use super::namesakes::check_correction;
use super::outcome::unvoted::check_corrected_description;
use super::preconditions::check_nominated;
use super::service::Elections;
use crate::text_changes::changes;

/// Words that are quoted on each side of a change: enough to find it in a long text.
const CONTEXT_WORDS: usize = 6;

impl Elections {
    /// Puts a correction on the ledger, unless an earlier one has given the text this wording.
    pub async fn correct(&self, election: &ElectionState, place: Wording, corrected: &str, note: &str) -> Result<(), Problem> {
        let typed = |text: &str| text.trim().replace("\r\n", "\n");
        let (id, correction) = (election.id(), Correction::new(place, typed(corrected), typed(note)));
        if !election.was_announced() && election.meeting_id().is_none() {
            return Err(Problem::new(Code::WrongPhase, "the election is not announced yet: edit its text directly"));
        }
        // Each admission defines such a vote again, and the ledger would drop its corrections without a word.
        check_nominated(election.definition())?;
        if matches!(place, Wording::Person { .. }) {
            self.check_may_change_lists(election).await?;
        } else if election.corrections().is_empty() {
            self.check_format(id, Correction::FORMAT_VERSION).await?;
        }
        let has_posts = place == Wording::Description && self.run_offs().follows_nominations(election);
        self.ledgers
            .ensure(id, &mut |now| {
                let newest = now.election()?.corrections().iter().rfind(|earlier| *earlier.correction.place() == place);
                if newest.is_some_and(|earlier| earlier.correction.corrected() == correction.corrected()) {
                    return Ok(Plan::Done);
                }
                let entry = now.act(correction.clone().into_act());
                // The authorities would keep one that comes too early, and record it once the meeting is announced.
                if let Some(refusal) = now.refusal_of(&entry)? {
                    return Err(refusal.into());
                }
                check_undecided(now.state(), now.election()?)?;
                check_no_amendment(now.state(), now.election()?, place)?;
                check_roles(now.election()?, place, correction.corrected())?;
                check_correction(now.election()?, place, correction.corrected())?;
                if has_posts {
                    check_corrected_description(now.election()?, correction.corrected())?;
                }
                Ok(Plan::submit(entry))
            })
            .await
    }
}

/// A vote that is decided without a ballot stays on the agenda, so the ledger would still take corrections to it.
fn check_undecided(state: &LedgerState, vote: &ElectionState) -> Result<(), Problem> {
    let meeting = vote.meeting_id().and_then(|id| state.election(id));
    if meeting.is_some_and(|meeting| meeting.proceedings().decision(vote.id().into(), 0).is_some()) {
        let detail = format!("`{}` has been declared decided: take that decision back to correct it", vote.definition().title);
        return Err(Problem::new(Code::AlreadyDecided, detail));
    }
    Ok(())
}

/// An amendment has a whole wording of its own. It would bring the typo back, and seem to propose that.
fn check_no_amendment(state: &LedgerState, vote: &ElectionState, place: Wording) -> Result<(), Problem> {
    let Some(meeting) = vote.meeting_id().and_then(|id| state.election(id)) else { return Ok(()) };
    let is_wording = match place {
        Wording::Question { .. } => vote.terms().question(0).text.is_empty(),
        Wording::QuestionText { .. } => true,
        _ => false,
    };
    let amends_it = |minuted: &Minuted| matches!(&minuted.proceeding, Proceeding::Amendment(moved) if moved.motion == vote.id());
    if is_wording && meeting.proceedings().iter().any(amends_it) {
        return Err(Problem::worded(Code::InvalidCorrection, "refusal-correct-amended", &[]));
    }
    Ok(())
}

/// Refuses a name that would make an option look like something else than it counts for. The count keeps the announced names.
fn check_roles(election: &ElectionState, place: Wording, corrected: &str) -> Result<(), Problem> {
    let Wording::Option { question, option } = place else { return Ok(()) };
    let Some(contest) = election.rules().contests.get(usize::from(question)) else { return Ok(()) };
    if keeps_roles(contest, option, corrected) {
        return Ok(());
    }
    Err(Problem::worded(Code::InvalidCorrection, "refusal-correct-meaning", &[("corrected", corrected), ("title", &contest.title)]))
}

fn keeps_roles(contest: &Contest, option: u16, corrected: &str) -> bool {
    let mut reworded = contest.clone();
    let Some(renamed) = reworded.options.get_mut(usize::from(option)) else { return true };
    corrected.clone_into(&mut renamed.name);
    // A motion's roles follow from the order of its options, whatever they are called.
    if contest.thresholds.is_motion()
        && let [first, second] = reworded.options.as_slice()
    {
        return misleading_sides(&first.name, &second.name).is_none();
    }
    reworded.roles(Bylaws::none()) == contest.roles(Bylaws::none())
}

/// Returns an election's corrections, the oldest first. Those of a meeting are followed by those of its votes.
pub fn corrections(state: &LedgerState, id: ElectionId) -> Vec<CorrectionModel> {
    state.election(id).map(|election| corrections_in(election, state.votes_of(election))).unwrap_or_default()
}

/// Like [`corrections`], for an election or a meeting with these `votes`.
pub fn corrections_in<'a>(election: &ElectionState, votes: impl Iterator<Item = &'a Arc<ElectionState>>) -> Vec<CorrectionModel> {
    let mut all = described(election, None);
    let votes: Vec<&ElectionState> = votes.map(Arc::as_ref).filter(|vote| is_visible(vote, true)).collect();
    for vote in &votes {
        for (at, mut model) in described(vote, Some(&vote.definition().title)).into_iter().enumerate() {
            model.carried_from = carried_from(&votes, vote, at).map(|origin| origin.to_string());
            all.push(model);
        }
    }
    all
}

fn described(election: &ElectionState, vote: Option<&str>) -> Vec<CorrectionModel> {
    let (all, mut models) = (election.corrections(), Vec::new());
    for (at, made) in all.iter().enumerate() {
        let (place, corrected) = (*made.correction.place(), made.correction.corrected());
        let earlier = all.iter().take(at).rfind(|earlier| *earlier.correction.place() == place);
        let before = earlier.map(|earlier| earlier.correction.corrected()).or_else(|| election.original_wording(&place));
        let mut model = CorrectionModel::new(place);
        model.election_id = election.id().to_string();
        model.vote = vote.map(str::to_owned);
        model.at = made.timestamp.to_string();
        model.corrected = corrected.to_owned();
        model.changes = shortened(changes(before.unwrap_or_default(), corrected));
        model.note = made.correction.note().to_owned();
        model.during_voting =
            !election.is_meeting() && election.acts().iter().any(|act| act.position == made.position && act.phase == Phase::Open);
        models.push(model);
    }
    models
}

/// Leaves out the words that are far from any change.
fn shortened(mut runs: Vec<TextRun>) -> Vec<TextRun> {
    let last = runs.len().saturating_sub(1);
    for (at, run) in runs.iter_mut().enumerate().filter(|(_, run)| run.change == TextChange::Kept) {
        let words: Vec<&str> = run.text.split_inclusive(char::is_whitespace).collect();
        if words.len() > 3 * CONTEXT_WORDS {
            let head = if at == 0 { String::new() } else { words[..CONTEXT_WORDS].concat() };
            let tail = if at == last { String::new() } else { format!(" {}", words[words.len() - CONTEXT_WORDS..].concat()) };
            run.text = format!("{head}…{tail}");
        }
    }
    runs
}

#[cfg(test)]
mod tests {
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn a_correction_changes_no_options_role() {
        let mut motion = Contest::motion("Shed", ["Fro", "Against"]);
        motion.thresholds = motion.thresholds.as_motion();
        assert!(keeps_roles(&motion, 0, "For") && keeps_roles(&motion, 1, "No"));
        assert!(!keeps_roles(&motion, 0, "No") && !keeps_roles(&motion, 1, "Yes") && !keeps_roles(&motion, 1, "Abstain"));

        let chair = Contest::new("Chair", CountMethodId::Plurality, ["Adda", "Bob", "None of the abvoe"]);
        assert!(keeps_roles(&chair, 0, "Ada") && keeps_roles(&chair, 2, "None of the above"));
        assert!(!keeps_roles(&chair, 1, "No") && !keeps_roles(&chair, 2, "Cyd"));
    }

    #[test]
    fn a_long_text_is_quoted_only_around_its_typo() {
        let excerpts = |old: &str, new: &str| {
            let mut model = CorrectionModel::default();
            model.changes = shortened(changes(old, new));
            model.excerpts()
        };
        assert_eq!(excerpts("Elect the borad", "Elect the board"), ("Elect the borad".to_owned(), "Elect the board".to_owned()));
        let long = |word: &str| format!("{0}{word} {0}", "and so on ".repeat(50));
        let (old, new) = excerpts(&long("borad"), &long("board"));
        assert!(old.starts_with("… ") && old.contains("so on borad and so") && old.ends_with('…') && old.len() < 80, "{old}");
        assert_eq!(new, old.replace("borad", "board"));
    }
}
