//! Applies the user's list of candidates to a file that numbers its own.

use voting_count::MAX_OPTIONS;
use voting_count::text::tidied;

use super::answers::has_two_meanings;
use super::names::Names;
use super::words::non_vote;
use super::{BallotFile, Ballots, Finding, Note, ReadError, Reason, Setting};

/// Reorders the candidates to match `listed`. The file's other candidates follow, marked as withdrawn.
pub(super) fn apply_candidate_list(file: BallotFile, listed: &[String]) -> Result<BallotFile, ReadError> {
    if listed.is_empty() {
        return Ok(file);
    }
    let mut known = Names::new(listed)?;
    let mut candidates: Vec<String> = listed.iter().map(|name| tidied(name).into_owned()).collect();
    let (mut places, mut withdrawn, mut notes) = (Vec::new(), Vec::new(), file.notes);
    for name in &file.candidates {
        let is_non_vote = non_vote(name).is_some() && !known.knows(name);
        let found = if is_non_vote { None } else { known.place(name, 0, 0)? };
        let place = match found {
            Some(place) if places.contains(&place) => {
                let what = format_args!("two candidates in the file match `{}`", candidates[usize::from(place)]);
                return Err(ReadError::ambiguous(Setting::Candidates, what, "write the names as the file has them"));
            }
            Some(place) => {
                let listed = &candidates[usize::from(place)];
                if listed.to_lowercase() != name.to_lowercase() {
                    notes.push(Note(format!("`{name}` counts for `{listed}` of the list of candidates")));
                }
                place
            }
            None => {
                if !is_non_vote || has_two_meanings(name) {
                    notes.push(Note::from(Finding::Unlisted { name: &format!("`{name}`"), ballots: None }));
                }
                withdrawn.push(candidates.len() as u16); // checked below
                candidates.push(name.clone());
                candidates.len() as u16 - 1
            }
        };
        places.push(place);
    }
    if candidates.len() > MAX_OPTIONS {
        let what = format_args!("the file and the list have more than {MAX_OPTIONS} candidates together");
        return Err(ReadError::new(Reason::TooLarge, what, "check that it is the right list"));
    }
    let renumbered = |of: &[u16]| of.iter().filter_map(|place| places.get(usize::from(*place)).copied()).collect::<Vec<u16>>();
    withdrawn.extend(renumbered(&file.withdrawn));
    withdrawn.sort_unstable();
    withdrawn.dedup();
    let mut ballots = file.ballots;
    if let Ballots::Rankings(ballots) = &mut ballots {
        let places: Vec<Option<u16>> = places.iter().copied().map(Some).collect();
        for ballot in ballots {
            ballot.ranking = ballot.ranking.renumbered(&places);
        }
    }
    Ok(BallotFile { tie_order: renumbered(&file.tie_order), candidates, withdrawn, ballots, notes, ..file })
}
