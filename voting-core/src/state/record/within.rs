//! The envelope within an election: an act that poses as a step with paper ballots.

use super::{Record, Recorded};
use crate::entry::{Act, Correction, Determination, PaperStep, Proceeding};
use crate::state::{Corrected, Determined, ElectionState, Minuted};

/// Returns the number of a record that stands within its election.
pub(super) const fn number_of(record: &Record) -> Option<u32> {
    match record {
        Record::Proceeding { number, .. } | Record::Correction { number, .. } | Record::Determination { number, .. } => {
            Some(*number)
        }
        Record::Erased | Record::MembersOnly | Record::VerdictOnly | Record::WeightDecimals(_) => None,
    }
}

/// Returns the act that writes a record, if that is the election's next of its kind.
pub(super) fn next_act(election: &ElectionState, record: &Record) -> Option<Act> {
    match record {
        Record::Proceeding { number, proceeding } if election.is_meeting() && *number == election.proceedings().next_number() => {
            Some(proceeding.clone().into_act())
        }
        Record::Correction { number, correction } if *number as usize == election.corrections().len() + 1 => {
            Some(correction.clone().into_act())
        }
        Record::Determination { number, determination } if *number == election.determinations().next_number() => {
            Some(determination.clone().into_act())
        }
        Record::Proceeding { .. } | Record::Correction { .. } | Record::Determination { .. } => None,
        Record::Erased | Record::MembersOnly | Record::VerdictOnly | Record::WeightDecimals(_) => None,
    }
}

pub(super) fn all(election: &ElectionState) -> impl Iterator<Item = Recorded> {
    let proceedings = election.proceedings().iter().map(|minuted| of_proceeding(election, minuted));
    let determinations = election.determinations().iter().map(|determined| of_determination(election, determined));
    proceedings.chain(election.corrections().iter().map(|corrected| of_correction(election, corrected))).chain(determinations)
}

/// Returns a record, if the election has it under its number.
pub(super) fn find(election: &ElectionState, record: &Record) -> Option<Recorded> {
    let found = match *record {
        Record::Proceeding { number, .. } => of_proceeding(election, election.proceedings().get(number)?),
        Record::Correction { number, .. } => {
            of_correction(election, election.corrections().iter().find(|corrected| corrected.number == number)?)
        }
        Record::Determination { number, .. } => {
            of_determination(election, election.determinations().iter().find(|determined| determined.number == number)?)
        }
        Record::Erased | Record::MembersOnly | Record::VerdictOnly | Record::WeightDecimals(_) => return None,
    };
    debug_assert!(all(election).any(|listed| listed == found), "`all` must list every kind of record that is found");
    (found.record == *record).then_some(found)
}

fn of_proceeding(meeting: &ElectionState, minuted: &Minuted) -> Recorded {
    let Minuted { number, officer, position, timestamp, .. } = *minuted;
    let record = Record::Proceeding { number, proceeding: Box::new(minuted.proceeding.clone()) };
    Recorded { election: meeting.id(), record, officer, position, timestamp }
}

fn of_correction(election: &ElectionState, corrected: &Corrected) -> Recorded {
    let Corrected { number, officer, position, timestamp, .. } = *corrected;
    let record = Record::Correction { number, correction: Box::new(corrected.correction.clone()) };
    Recorded { election: election.id(), record, officer, position, timestamp }
}

fn of_determination(election: &ElectionState, determined: &Determined) -> Recorded {
    let Determined { number, officer, position, timestamp, .. } = *determined;
    let record = Record::Determination { number, determination: Box::new(determined.determination.clone()) };
    Recorded { election: election.id(), record, officer, position, timestamp }
}

impl Determination {
    /// Returns the act that makes this an election's next determination.
    #[must_use]
    pub fn into_act(self) -> Act {
        Act::Paper(PaperStep::Determination(Box::new(self)))
    }
}

impl Proceeding {
    /// Returns the act that makes this a meeting's next proceeding.
    #[must_use]
    pub fn into_act(self) -> Act {
        Act::Paper(PaperStep::Proceeding(Box::new(self)))
    }
}

impl Correction {
    /// Returns the act that makes this an election's next correction.
    #[must_use]
    pub fn into_act(self) -> Act {
        Act::Paper(PaperStep::Correction(Box::new(self)))
    }
}

impl Act {
    /// The determination, if this act carries one.
    #[must_use]
    pub fn determination(&self) -> Option<&Determination> {
        if let Self::Paper(PaperStep::Determination(determination)) = self { Some(determination) } else { None }
    }

    /// The proceeding, if this act carries one.
    #[must_use]
    pub fn proceeding(&self) -> Option<&Proceeding> {
        if let Self::Paper(PaperStep::Proceeding(proceeding)) = self { Some(proceeding) } else { None }
    }

    /// The correction, if this act carries one.
    #[must_use]
    pub fn correction(&self) -> Option<&Correction> {
        if let Self::Paper(PaperStep::Correction(correction)) = self { Some(correction) } else { None }
    }
}
