//! The table of operations that a program token may call. It may call no others.

pub use voting_api::TokenScope;

/// Returns the scope that allows the operation with this id.
pub fn scope_of(operation: &str) -> Option<TokenScope> {
    Some(match operation {
        "me" | "listElections" | "getElection" | "getElectionProof" | "listCandidates" | "listEvents" | "getResults"
        | "getBundle" | "getReach" | "getSecrecy" | "listRunOffs" | "getJob" => TokenScope::Read,
        "createElection" | "replaceElection" | "setSecrecy" | "createRunOff" | "deleteDraft" | "uploadFile" => TokenScope::Drafts,
        "listVoters" | "addVoters" | "previewVoters" | "getImportProgress" | "correctVoter" | "strikeOutVoter"
        | "addCredentials" | "askToAddVoters" | "listLateRequests" => TokenScope::Rolls,
        "fillRoll" | "previewFill" | "removeVoters" | "listAudiences" => TokenScope::Rolls,
        "getMemberSummary" | "listMembers" | "previewMembers" | "importMembers" | "deleteMembers" => TokenScope::Members,
        "getMember" | "putMember" | "removeMember" => TokenScope::Members,
        "getMemberCard" | "addMemberToRoll" | "checkAddresses" => TokenScope::Rolls,
        // Its handler asks for the scopes of the later steps too.
        "startPoll" => TokenScope::Drafts,
        "previewPoll" => TokenScope::Rolls,
        "mailLink" => TokenScope::Mail,
        "listLinks" | "handOutLink" | "replaceLink" | "noteLetters" => TokenScope::Links,
        "copyMeeting" | "startPractice" | "findPractice" | "endPractice" => TokenScope::Drafts,
        "putForAgainst" | "correctWording" | "createReplacement" => TokenScope::Run,
        "tellVoters" => TokenScope::Mail,
        "listMailings" | "getMailing" | "sendMailing" | "sendMailingAgain" | "stopMailing" | "setMailSettings" | "previewMail"
        | "getMailLanguage" | "setMailLanguage" | "testMail" | "getMailWords" | "noteBounce" | "getMailStatus" | "resumeMail" => {
            TokenScope::Mail
        }
        "getTrusteeMail" | "setTrusteeMail" => TokenScope::Mail,
        "checkAnnouncement" => TokenScope::Run,
        "publishElection" | "closeCeremonyPhase" | "freezeRoll" | "openElection" | "prolongElection" | "closeElection"
        | "publishResult" | "cancelElection" => TokenScope::Run,
        "listMeetings" | "getMeeting" => TokenScope::Read,
        "createMeeting" | "replaceMeeting" => TokenScope::Drafts,
        "announceMeeting" | "openMeeting" | "closeMeeting" | "createVote" | "openVote" | "closeVote" | "cancelVote"
        | "repeatVote" | "replaceVote" => TokenScope::Run,
        "announceVerdict" | "publishVote" | "countVoteByHead" => TokenScope::Run,
        "getSecrecyWarning" | "getMeetingCalendar" | "getMeetingNotice" => TokenScope::Read,
        "changeMeetingNotice" | "addTopic" | "replaceTopic" | "removeTopic" | "orderAgenda" | "setFloor" => TokenScope::Run,
        "moveAmendment" | "openAmendmentVote" | "withdrawAmendment" => TokenScope::Run,
        "recordDecision" | "retractDecision" | "adjournMeeting" => TokenScope::Run,
        "listVoteNames" | "listMeetingAudiences" | "declareMeetingAudiences" => TokenScope::Rolls,
        "getMinutes" | "getEditableMinutes" => TokenScope::Read,
        "getNamedMinutes" | "getEditableNamedMinutes" | "getMinutesText" => TokenScope::Rolls,
        "setMinutesText" => TokenScope::Run,
        "getTie" | "getTemplate" | "getVoteDifferences" => TokenScope::Read,
        "listVacancies" | "getBallotFile" => TokenScope::Read,
        "fillVacancy" => TokenScope::Drafts,
        "listStrikeRequests" => TokenScope::Rolls,
        "declareRollFinal" | "decideTie" => TokenScope::Run,
        "getPaper" | "listPaperVersions" => TokenScope::Read,
        "listPaperVoters" => TokenScope::Rolls,
        "markPaper" | "unmarkPaper" | "settlePaper" => TokenScope::Run,
        "listMeetingMembers" | "getAttendanceSheet" | "listProxies" | "setProxy" | "checkIn" | "checkOut" => TokenScope::Rolls,
        "listRepresentatives" | "addRepresentative" | "correctRepresentative" | "getProxyChair" | "setProxyChair" => {
            TokenScope::Rolls
        }
        "replaceRepresentativeLink" | "createShortLink" => TokenScope::Links,
        "callForNominations" | "callOffNominations" | "decideNomination" | "closeNominations" => TokenScope::Drafts,
        "getNominations"
        | "getNominationRecord"
        | "findNominees"
        | "proposeNomination"
        | "rewordNomination"
        | "answerNomination"
        | "supportNomination"
        | "withdrawNomination"
        | "getNomineePhoto"
        | "setNomineePhoto"
        | "removeNomineePhoto" => TokenScope::Rolls,
        "mailNominationCall" => TokenScope::Mail,
        "listNominationLetters" | "handOutNomineeLink" => TokenScope::Links,
        "getElectionRules" => TokenScope::Read,
        "readRules" | "listSavedRules" | "saveRules" | "deleteSavedRules" => TokenScope::Drafts,
        "getVisibility" => TokenScope::Read,
        "setVisibility" => TokenScope::Drafts,
        "getErasure" | "getToday" => TokenScope::Read,
        "eraseMember" => TokenScope::Members,
        "listWebhooks" | "addWebhook" | "removeWebhook" | "replaceWebhookSecret" => TokenScope::Webhooks,
        "testWebhook" | "listWebhookDeliveries" | "retryWebhookDelivery" => TokenScope::Webhooks,
        "getPartnerOffer" | "getElectionPartner" | "getPartnerConfirmation" => TokenScope::Read,
        "getGuarded" | "getGuardedBundle" | "getGuardedBallot" | "getGuardedRules" => TokenScope::Read,
        "readAuditLog" => TokenScope::Audit,
        _ => return None,
    })
}

tokio::task_local! {
    /// The scope that allows the current request. Where the middleware has not set it, program tokens are refused.
    pub static REQUIRED_SCOPE: Option<TokenScope>;
}

/// Admits every program token during `authentication`. For live updates and the board, which only read and are no operations.
pub async fn as_reader<T>(authentication: impl Future<Output = T>) -> T {
    REQUIRED_SCOPE.scope(Some(TokenScope::Read), authentication).await
}
