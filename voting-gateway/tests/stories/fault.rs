//! What a story has found.

use voting_client::Error;

/// Names a law, or the model. A story is made simpler only as far as it still breaks the same one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Law {
    WhatIsAllowedWorks,
    WhatIsForbiddenIsRefused,
    ARepetitionChangesNothing,
    TheResultIsTheModels,
    AQuestionHasOneOutcome,
    LimitsHoldAcrossRounds,
    NoBallotIsSetAsideInSilence,
    ADerivedVoteIsUpToDate,
    AnHonestMeetingGetsNoWarning,
    RevealingFiguresAreHeld,
    WhatPeopleAreToldIsTrue,
    NobodyCountsTwice,
    NoCapIsExceeded,
    NoBallotVanishes,
    NoBallotCountsForAnotherWording,
    AMotionNeedsItsMajority,
    ARunOffIsFair,
    AByElectionFitsItsPost,
    TheExportGivesTheResult,
    NoLabelIsPublishedInSilence,
    TheGuiseDoesNotMatter,
    AllRecordsAgree,
    ThePartnerAgrees,
    ADecisionIsTheChairsWord,
    APlainMeetingKeepsItsFormat,
    APlainElectionKeepsItsFormat,
    TheDeskChangesNoResult,
    APracticeLeavesNoTrace,
    WhoIsPassedOverIsToldWhy,
    AStruckBallotCountsNowhere,
    TheFinalRollComesFirst,
    StrangersLearnNothing,
    ABackupHasEverything,
    ALossIsHarmlessOrTold,
    NoFalseAlarm,
    NoDeadEnd,
    NoServerError,
}

#[derive(Debug, Clone)]
pub(crate) struct Fault {
    pub(crate) law: Law,
    /// The error's code, if an error showed the fault.
    pub(crate) code: Option<String>,
    pub(crate) words: String,
}

pub(crate) type Checked<T = ()> = Result<T, Fault>;

impl Fault {
    pub(crate) fn new(law: Law, words: impl Into<String>) -> Self {
        Self { law, code: None, words: words.into() }
    }

    pub(crate) fn is_like(&self, other: &Self) -> bool {
        (self.law, &self.code) == (other.law, &other.code)
    }
}

impl From<Error> for Fault {
    fn from(error: Error) -> Self {
        Self {
            code: error.code().map(str::to_owned),
            ..Self::new(Law::WhatIsAllowedWorks, format!("This should work, but: {error}"))
        }
    }
}

/// Returns a fault unless the condition holds.
macro_rules! ensure {
    ($holds:expr, $law:ident, $($words:tt)+) => {
        if !$holds {
            return Err($crate::fault::Fault::new($crate::fault::Law::$law, format!($($words)+)));
        }
    };
}
pub(crate) use ensure;
