//! Applies a person's decisions to the ties that wait for them.

use voting_count::bylaws::Bylaws;
use voting_count::findings::OpenTie;
use voting_count::internal::TieOutlook;
use voting_count::text::tidied;
use voting_count::{BallotBox, Contest, Count, Rules, TiePurpose};

use super::FileCounter;
use crate::report::contest::contest_of;
use crate::report::{FileCountError, Result};

/// What the report says if nobody has said who decided.
const UNNAMED: &str = "as stated for this count";

/// A tie for which the count of a file waits.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct WaitingTie {
    /// The contest as it was counted. It has no title.
    pub contest: Contest,
    /// The bylaws as they were counted.
    pub bylaws: Bylaws,
    /// The figures of the tie, and the count after each choice.
    pub outlook: TieOutlook,
}

impl FileCounter {
    /// Counts again for each tie. Every turn uses up a name, so there are no more turns than names. A tie that the names do
    /// not decide is put into `waiting`.
    pub(super) fn count_with_decisions(
        &self,
        ballots: &BallotBox,
        rules: &Rules,
        bylaws: &Bylaws,
        waiting: Option<&mut Option<WaitingTie>>,
    ) -> Result<Count> {
        let mut decisions = Vec::new();
        let mut names = self.decided.iter();
        loop {
            let count = ballots.count_under(rules, bylaws, &decisions)?;
            let Some(tie) = count.findings.as_ref().and_then(|findings| findings.open_tie.as_ref()) else {
                return match names.next() {
                    Some(name) => Err(FileCountError::NotTied { name: name.clone(), among: Vec::new() }),
                    None => Ok(count),
                };
            };
            let picked = match pick(&count, tie, &mut names) {
                Ok(picked) => picked,
                Err(error) => {
                    if let Some(waiting) = waiting {
                        let outlook = ballots.tie_outlook(rules, bylaws, &decisions)?;
                        *waiting = outlook.map(|outlook| WaitingTie {
                            contest: contest_of(&count),
                            bylaws: count.bylaws.clone(),
                            outlook,
                        });
                    }
                    return Err(error);
                }
            };
            decisions.push(tie.decide(picked, tidied(self.decided_by.as_deref().unwrap_or(UNNAMED))));
        }
    }

    pub(super) fn arguments_for_decisions(&self) -> impl Iterator<Item = (String, String)> {
        let names = self.decided.iter().map(|name| ("decide".to_owned(), name.clone()));
        names.chain(self.decided_by.clone().map(|by| ("decided-by".to_owned(), by)))
    }
}

/// Takes as many names as the tie has places.
fn pick<'a>(count: &Count, tie: &OpenTie, names: &mut impl Iterator<Item = &'a String>) -> Result<Vec<u16>> {
    let contest = contest_of(count);
    let name_of = |index: u16| count.bylaws.contender_name(&contest, index).unwrap_or("?").to_owned();
    let names_of = |indexes: &[u16]| indexes.iter().copied().map(name_of).collect();
    let open = || match tie.purpose {
        TiePurpose::Exclusion if count.bylaws.apportions(&contest) => FileCountError::WhoGivesWay { among: names_of(&tie.among) },
        purpose => FileCountError::OpenTie { among: names_of(&tie.among), places: tie.places, purpose },
    };
    let mut left = tie.among.clone();
    let mut picked = Vec::<u16>::new();
    for place in 0..tie.places.max(1) {
        let name = match names.next() {
            Some(name) => name,
            None if place == 0 => return Err(open()),
            None => {
                return Err(FileCountError::TooFewPicked {
                    picked: names_of(&picked),
                    missing: tie.places - place,
                    among: names_of(&left),
                });
            }
        };
        let alike = || left.iter().position(|index| name_of(*index).to_lowercase() == tidied(name).to_lowercase());
        let found = left.iter().position(|index| name_of(*index) == *name).or_else(alike);
        let at = found.ok_or_else(|| FileCountError::NotTied { name: name.clone(), among: names_of(&left) })?;
        picked.push(left.remove(at));
    }
    Ok(picked)
}
