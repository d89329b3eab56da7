//! What an `Idempotency-Key` does on each `POST` route. A route that is not listed here is [`Handling::Resumed`].

/// How an operation treats a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Handling {
    /// The request is recorded. If nobody knows how an attempt ended, the handler runs again, and finds what is already done.
    Resumed,
    /// The request is recorded. The handler cannot tell what an earlier attempt has done, so it never runs a second time.
    AtMostOnce,
    /// The handler derives the new id from the key. That needs no record here, and never expires.
    NamesId,
    /// The key is ignored, for this reason.
    Ignored(&'static str),
}

const AT_MOST_ONCE: &[&str] = &["closeCeremonyPhase", "sendMailing", "tellVoters", "mailLink", "createToken", "askToLeaveOut"];
const NAMES_ID: &[&str] = &["createElection", "createMeeting", "copyMeeting", "createVote", "fillVacancy"];

/// The operations that ignore a key, by reason.
const IGNORED: &[(&str, &[&str])] = &[
    (
        "it belongs to signing in or out, and no password, challenge or session may be kept for a repetition",
        &[
            "signIn",
            "login",
            "proveSecondFactor",
            "signInWithPasskey",
            "challengePasskey",
            "startProviderSignIn",
            "finishProviderSignIn",
            "acceptProviderLogout",
            "enterByLink",
            "enterPractice",
            "requestApproval",
            "pollApproval",
            "refresh",
            "confirm",
            "logout",
            "logoutEverywhere",
            "signOut",
            "setPassword",
            "changePassword",
            "addFirstAdministrator",
        ],
    ),
    ("anybody may send it, so a key would have no owner", &["forgotPassword", "resendLink", "resendAllLinks"]),
    (
        "a voter's or a trustee's own key identifies the step, and the ledger records it only once",
        &["certifyKey", "takeAttendanceStep", "postTrusteeStep"],
    ),
    ("it changes no link, and every call must be logged", &["handOutLink", "handOutNomineeLink"]),
    ("a repetition makes another short link, and neither is stored", &["createShortLink"]),
    ("a repetition replaces the first practice, of which nothing is stored", &["startPractice"]),
    ("a repetition replaces the invitation, whose link is never stored", &["invitePartner"]),
    ("a mailed code is its only authority, and a repetition approves the same list", &["approveList"]),
    ("a repetition finishes the same erasure", &["eraseElection"]),
    (
        "it changes nothing",
        &[
            "previewVoters",
            "previewFill",
            "previewMembers",
            "previewMail",
            "previewPoll",
            "readBallotFile",
            "readRules",
            "exportMember",
            "getTrusteeInvitation",
            "postChallenge",
            "getReturnAddress",
            "getMemberNotice",
            "getScrutinyList",
        ],
    ),
];

/// Whether an operation must know of an earlier attempt even if that was refused. Closing can be refused after it has decrypted the
/// result, and a `close` that seems to be the second one publishes it.
pub(crate) fn remembers_refusals(operation: &str) -> bool {
    operation == "closeElection"
}

/// Returns how the `POST` operation with this id treats a key.
pub(crate) fn handling(operation: &str) -> Handling {
    match IGNORED.iter().find(|(_, operations)| operations.contains(&operation)) {
        Some(&(reason, _)) => Handling::Ignored(reason),
        None if NAMES_ID.contains(&operation) => Handling::NamesId,
        None if AT_MOST_ONCE.contains(&operation) => Handling::AtMostOnce,
        None => Handling::Resumed,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    /// The operations whose handlers can run again after a crash without doing anything twice.
    const RESUMED: &str = "acceptAlarm acceptPartnerLink addCredentials addMemberToRoll addPasskey addPerson addRepresentative \
        addTopic addVoters addWebhook adjournMeeting agreeToAddVoters agreeToLeaveOut agreeToRepairRoll agreeToStrike \
        announceMeeting announceVerdict askMailConsent askToAddVoters askToRepairRoll askToStrike beginAuthenticator \
        beginPasskey cancelElection cancelVote changeAuthorities checkIn checkOut closeElection closeMeeting closeNominations \
        closeVote confirmChecked confirmPairing correctWording countVoteByHead createReplacement createRunOff decideApproval \
        decideNomination decideTie declareRollFinal declineProxy declineToAddVoters declineToLeaveOut declineToRepairRoll \
        declineToStrike endPairing eraseMember fillRoll freezeRoll importMembers mailNominationCall markPaper moveAmendment \
        nameRepresentative noteBounce openAmendmentVote openElection openMeeting openVote prolongElection proposeNomination \
        publishElection publishResult publishVote putForAgainst recordDecision removePerson removeVoters renewRecoveryCodes \
        repeatVote replaceLink replaceRepresentativeLink replaceWebhookSecret resetFactors resumeMail retractDecision \
        retryWebhookDelivery sendMailingAgain sendSetupLink setProxy settlePaper simulateVoters startPoll stopMailing testMail \
        testWebhook tryMail unmarkPaper uploadFile withdrawAmendment withdrawNomination";

    #[test]
    fn no_operation_is_resumed_by_oversight() {
        let spec: Value = serde_json::from_str(include_str!("../../openapi.json")).unwrap();
        for methods in spec["paths"].as_object().unwrap().values() {
            let Some(operation) = methods["post"]["operationId"].as_str() else { continue };
            assert_eq!(
                handling(operation) == Handling::Resumed,
                RESUMED.split_whitespace().any(|listed| listed == operation),
                "put {operation} into one list of this file; a preview also belongs in PREVIEWS of middleware/audited.rs"
            );
        }
    }

    #[test]
    fn every_listed_operation_exists() {
        let spec: Value = serde_json::from_str(include_str!("../../openapi.json")).unwrap();
        let paths = spec["paths"].as_object().unwrap();
        let ignored = IGNORED.iter().flat_map(|(_, operations)| operations.iter());
        for operation in ignored.chain(AT_MOST_ONCE).chain(NAMES_ID) {
            assert!(paths.values().any(|methods| methods["post"]["operationId"] == *operation), "{operation}");
        }
    }
}
