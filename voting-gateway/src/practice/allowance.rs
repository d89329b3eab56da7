//! What the requests to a practice may do, and how much of it.
//!
//! Whoever practises is an administrator there. So a practice takes only the changes that are listed here. A new route is
//! refused, unless it is below the allowed paths; then a test fails until somebody has decided.

use parking_lot::Mutex;
use poem::http::Method;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

/// The paths below which one runs an election or a meeting, or votes in it.
const ALLOWED_PATHS: [&str; 3] = ["/elections/", "/meetings/", "/votes/"];
/// The exceptions there. Like a new election, a copy would have no mark, and somebody might take it for real work. A small
/// photo can take hundreds of megabytes to decode.
const REFUSED: [&str; 4] = ["startPractice", "copyMeeting", "fillVacancy", "setNomineePhoto"];
/// The other operations that may change something.
const ALLOWED: [&str; 9] = [
    "enterPractice",
    "simulateVoters",
    "enterByLink",
    "getReturnAddress",
    "refresh",
    "signOut",
    "logout",
    "logoutEverywhere",
    "readRules",
];
/// It works even when the practice is full.
const END: &str = "leavePractice";
/// The process has one set of metrics. A scrape would set them from the practice, and bypass a proxy that hides them.
const METRICS_PATH: &str = "/metrics";

/// One body: room for the largest ballot, but not for a list of members.
const MAX_BODY_BYTES: usize = 256 * 1024;
/// All bodies together, since whatever they bring stays in memory.
const MAX_TOTAL_BYTES: usize = 32 * 1024 * 1024;
/// What a change counts as at least. This bounds their number.
const MIN_COUNTED_BYTES: usize = 2 * 1024;

/// The bytes that a practice has taken so far.
#[derive(Default)]
pub(crate) struct Allowance(Mutex<usize>);

impl Allowance {
    /// Checks a request with a body of this size, and counts it if it may change something.
    pub(crate) fn admit(&self, (method, path): (&Method, &str), operation: Option<&str>, bytes: usize) -> Result<(), Problem> {
        let operation = operation.unwrap_or_default();
        if (method.is_safe() && path != METRICS_PATH) || operation == END {
            return Ok(());
        }
        let is_in_election = ALLOWED_PATHS.iter().any(|allowed| path.starts_with(allowed)) && !REFUSED.contains(&operation);
        if !(is_in_election || ALLOWED.contains(&operation)) {
            return Err(Code::NotInAPractice.into());
        }
        if bytes > MAX_BODY_BYTES {
            return Err(Problem::too_large(MAX_BODY_BYTES));
        }
        let mut taken = self.0.lock();
        if *taken >= MAX_TOTAL_BYTES {
            return Err(Code::PracticeFull.into());
        }
        *taken += bytes.max(MIN_COUNTED_BYTES);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    /// The changes below the allowed paths that stay within a practice: they reach neither the real network nor the disk.
    const HARMLESS: &str = "addCredentials addMemberToRoll addRepresentative addTopic addVoters adjournMeeting agreeToAddVoters \
        agreeToLeaveOut agreeToRepairRoll agreeToStrike announceMeeting announceVerdict answerNomination askToAddVoters \
        askToLeaveOut askToRepairRoll askToStrike callForNominations callOffNominations cancelElection cancelVote castBallot \
        certifyKey changeMeetingNotice checkIn checkOut closeCeremonyPhase closeElection closeMeeting closeNominations closeVote \
        correctRepresentative correctVoter correctWording countPaper countVoteByHead createReplacement createRunOff \
        createShortLink createVote decideNomination decideTie declareMeetingAudiences declareRollFinal declineProxy \
        declineToAddVoters declineToLeaveOut declineToRepairRoll declineToStrike deleteDraft endPractice eraseElection fillRoll \
        freezeRoll getTrusteeInvitation handOutLink handOutNomineeLink liftHold mailLink mailNominationCall markPaper \
        moveAmendment nameRepresentative noteLetters openAmendmentVote openElection openMeeting openVote orderAgenda placeHold \
        postChallenge postTrusteeStep previewFill previewMail previewVoters prolongElection proposeNomination publishElection \
        publishResult publishVote putForAgainst putTrusteeKey readBallotFile recordDecision removeNomineePhoto removeTopic \
        removeVoters repeatVote replaceElection replaceLink replaceMeeting replaceRepresentativeLink replaceTopic replaceVote \
        resendLink retractDecision rewordNomination sendMailing sendMailingAgain setFloor setHelpers setMailLanguage \
        setMailSettings setMinutesText setProxy setProxyChair setSecrecy setTrusteeMail setVisibility settlePaper stopMailing \
        strikeOutVoter supportNomination takeAttendanceStep tellVoters testMail unmarkPaper withdrawAmendment \
        withdrawNomination";

    #[test]
    fn no_change_is_allowed_by_oversight() {
        let spec: Value = serde_json::from_str(include_str!("../../openapi.json")).unwrap();
        for (path, methods) in spec["paths"].as_object().unwrap() {
            if !ALLOWED_PATHS.iter().any(|allowed| path.starts_with(allowed)) {
                continue;
            }
            for (method, key) in
                [(Method::POST, "post"), (Method::PUT, "put"), (Method::PATCH, "patch"), (Method::DELETE, "delete")]
            {
                let Some(operation) = methods[key]["operationId"].as_str() else { continue };
                let is_allowed = Allowance::default().admit((&method, path.as_str()), Some(operation), 0).is_ok();
                let is_harmless = HARMLESS.split_whitespace().any(|listed| listed == operation);
                assert_eq!(is_allowed, is_harmless, "put {operation} into either REFUSED or HARMLESS");
            }
        }
    }

    #[test]
    fn a_full_practice_can_still_be_read_and_ended() {
        let allowance = Allowance::default();
        let vote = |bytes| allowance.admit((&Method::PUT, "/votes/1"), Some("castBallot"), bytes);
        assert_eq!(vote(MAX_BODY_BYTES + 1).unwrap_err().status(), 413);
        assert_eq!((0..20_000).filter(|_| vote(0).is_ok()).count(), MAX_TOTAL_BYTES / MIN_COUNTED_BYTES);
        assert!(vote(0).unwrap_err().is(Code::PracticeFull));
        allowance.admit((&Method::GET, "/elections/1"), Some("getElection"), 0).unwrap();
        allowance.admit((&Method::DELETE, "/practice"), Some(END), 0).unwrap();
    }
}
