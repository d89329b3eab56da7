//! Permissions: every kind of caller tries every API operation.
//!
//! A new operation fails this suite until the table says who may call it.

use std::collections::BTreeMap;

use reqwest::Method;
use serde_json::{Value, json};
use voting_gateway::Role;

use crate::duties::Staffed;
use crate::members_only::{announce_hidden, assert_discreet, without_request_id};
use crate::organisers::{audit_log, someone};
use crate::support::{Gateway, expect_status, new_election};

/// The callers, in the order of the symbols below. The organiser and the helper run the elections under test.
const WHO: [&str; 8] = ["nobody", "voter", "voter by link", "organiser", "another organiser", "helper", "auditor", "administrator"];

// The expected response for each caller:
//   +  authorised, although the request itself may be refused
//   1  not signed in
//   2  no account
//   3  role required
//   4  unknown election
//   -  results hidden
const EVERYONE: &str = "++++++++";
const SIGNED_IN: &str = "1+++++++";
const ACCOUNTS: &str = "1+2+++++";
const ALL_BUT_LINKS: &str = "++2+++++";
const ORGANISERS: &str = "133+++3+";
const AUDITORS: &str = "133333++";
const ADMINISTRATORS: &str = "1333333+";
const WHO_RUNS_IT: &str = "133+4+3+";
const DRAFT_OF_ONES_OWN: &str = "444+4+4+";
/// A draft without a call for nominations is hidden from its members too.
const DRAFT_WITHOUT_CALL: &str = "144+4+4+";
const NOT_BEFORE_THE_RESULT: &str = "--------";
const NOBODY: &str = "44444444";

/// An operation, its expected responses for a draft and for a published election, and a harmless request body.
type Row = (&'static str, &'static str, &'static str, fn() -> Value);

const TABLE: &[Row] = &[
    ("getNetwork", EVERYONE, EVERYONE, nothing),
    ("getNetworkStatus", EVERYONE, EVERYONE, nothing),
    ("getGenesis", EVERYONE, EVERYONE, nothing),
    ("listEpochs", EVERYONE, EVERYONE, nothing),
    ("listChains", EVERYONE, EVERYONE, nothing),
    ("listRestores", EVERYONE, EVERYONE, nothing),
    ("getBallot", EVERYONE, EVERYONE, nothing),
    ("getReceipt", EVERYONE, EVERYONE, nothing),
    ("login", EVERYONE, EVERYONE, || json!({"email": "nobody@example.com", "password": "wrong"})),
    ("enterByLink", EVERYONE, EVERYONE, || json!({"code": "wrong"})),
    ("getReturnAddress", EVERYONE, EVERYONE, || json!({"code": "wrong"})),
    ("setPassword", EVERYONE, EVERYONE, || json!({"token": "wrong", "password": "too short"})),
    ("forgotPassword", EVERYONE, EVERYONE, || json!({"email": "nobody@example.com"})),
    ("refresh", EVERYONE, EVERYONE, || json!({})),
    ("me", SIGNED_IN, SIGNED_IN, nothing),
    ("getSignInMethods", EVERYONE, EVERYONE, nothing),
    ("signIn", EVERYONE, EVERYONE, || json!({"email": "nobody@example.com", "password": "wrong"})),
    ("proveSecondFactor", EVERYONE, EVERYONE, || json!({"ticket": "", "proof": {}})),
    ("challengePasskey", EVERYONE, EVERYONE, || json!({})),
    ("signInWithPasskey", EVERYONE, EVERYONE, || json!({"ticket": "", "credential": {}})),
    ("startProviderSignIn", EVERYONE, EVERYONE, || json!({})),
    ("finishProviderSignIn", EVERYONE, EVERYONE, || json!({"ticket": "", "query": ""})),
    ("acceptProviderLogout", EVERYONE, EVERYONE, nothing),
    ("requestApproval", ALL_BUT_LINKS, ALL_BUT_LINKS, nothing),
    ("pollApproval", ALL_BUT_LINKS, ALL_BUT_LINKS, || json!({"device_code": ""})),
    ("getAccount", ACCOUNTS, ACCOUNTS, nothing),
    ("getGroupStatus", ACCOUNTS, ACCOUNTS, nothing),
    ("listSessions", ACCOUNTS, ACCOUNTS, nothing),
    ("endSession", ACCOUNTS, ACCOUNTS, nothing),
    ("listTokens", ACCOUNTS, ACCOUNTS, nothing),
    ("revokeToken", ACCOUNTS, ACCOUNTS, nothing),
    ("beginPasskey", ACCOUNTS, ACCOUNTS, nothing),
    ("removePasskey", ACCOUNTS, ACCOUNTS, nothing),
    ("beginAuthenticator", ACCOUNTS, ACCOUNTS, nothing),
    ("removeAuthenticator", ACCOUNTS, ACCOUNTS, nothing),
    ("renewRecoveryCodes", ACCOUNTS, ACCOUNTS, nothing),
    ("getApproval", ACCOUNTS, ACCOUNTS, nothing),
    ("decideApproval", ACCOUNTS, ACCOUNTS, || json!({"approve": false})),
    ("confirm", ACCOUNTS, ACCOUNTS, || json!({})),
    ("changePassword", ACCOUNTS, ACCOUNTS, || json!({"password": "too short"})),
    ("createToken", ACCOUNTS, ACCOUNTS, || json!({"name": "", "scopes": [], "days": 0})),
    ("addPasskey", ACCOUNTS, ACCOUNTS, || json!({"name": "", "response": {"ticket": "", "credential": {}}})),
    ("renamePasskey", ACCOUNTS, ACCOUNTS, || json!({"name": ""})),
    ("setAuthenticator", ACCOUNTS, ACCOUNTS, || json!({"ticket": "", "code": ""})),
    ("resetFactors", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("listElections", EVERYONE, EVERYONE, nothing),
    ("listVotedElections", SIGNED_IN, SIGNED_IN, nothing),
    ("getElection", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("getSecrecy", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("getElectionProof", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("listCandidates", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("listEvents", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("resendLink", NOBODY, EVERYONE, || json!({"email": "nobody@example.com"})),
    ("getResults", NOBODY, NOT_BEFORE_THE_RESULT, nothing),
    ("getMinutes", NOBODY, NOT_BEFORE_THE_RESULT, nothing),
    ("getEditableMinutes", NOBODY, NOT_BEFORE_THE_RESULT, nothing),
    ("getBundle", NOBODY, NOT_BEFORE_THE_RESULT, nothing),
    ("getBallotFile", NOBODY, NOT_BEFORE_THE_RESULT, nothing),
    // Requests of voters and trustees are authorised by a signature or a link's code.
    ("castBallot", EVERYONE, EVERYONE, || json!({"ballot": ""})),
    ("getTrusteeInvitation", EVERYONE, EVERYONE, || json!({"code": "wrong"})),
    ("putTrusteeKey", EVERYONE, EVERYONE, || json!({"code": "wrong", "key": "00"})),
    ("postChallenge", EVERYONE, EVERYONE, || json!({"entry": ""})),
    ("postTrusteeStep", EVERYONE, EVERYONE, || json!({"entry": ""})),
    ("getCeremony", EVERYONE, EVERYONE, nothing),
    ("getTrusteeKeyUse", EVERYONE, EVERYONE, nothing),
    ("getEntitlement", NOBODY, EVERYONE, nothing),
    ("certifyKey", "14444444", SIGNED_IN, || json!({"key": "wrong"})),
    ("createElection", ORGANISERS, ORGANISERS, untitled),
    ("startPoll", ORGANISERS, ORGANISERS, || json!({"question": "", "answers": [], "voters": {}})),
    ("previewPoll", ORGANISERS, ORGANISERS, || json!({})),
    ("uploadFile", ORGANISERS, ORGANISERS, nothing),
    ("getMeetingCalendar", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("getFile", EVERYONE, EVERYONE, nothing),
    ("getOrganisation", EVERYONE, EVERYONE, nothing),
    ("getAppearance", EVERYONE, EVERYONE, nothing),
    ("getLogo", EVERYONE, EVERYONE, nothing),
    ("setOrganisation", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("getElectionRules", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("readRules", ORGANISERS, ORGANISERS, || json!({})),
    ("listSavedRules", ORGANISERS, ORGANISERS, nothing),
    ("saveRules", ORGANISERS, ORGANISERS, || json!({"document": {}})),
    ("deleteSavedRules", ORGANISERS, ORGANISERS, nothing),
    ("setLogo", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("removeLogo", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("replaceElection", WHO_RUNS_IT, WHO_RUNS_IT, untitled),
    ("getVisibility", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("setVisibility", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"members_only": false})),
    ("setSecrecy", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"short_ceremony": true})),
    ("listRunOffs", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("createRunOff", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"contest": 0, "keep": "all"})),
    ("correctWording", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"place": "title", "corrected": ""})),
    ("createReplacement", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"reason": ""})),
    ("tellVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"tells": "cancelled"})),
    ("copyMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"title": ""})),
    ("startPractice", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": 0})),
    ("findPractice", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("endPractice", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("enterPractice", EVERYONE, EVERYONE, || json!({"key": "wrong"})),
    ("getPractice", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("simulateVoters", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("leavePractice", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("putForAgainst", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("listMeetings", EVERYONE, EVERYONE, nothing),
    ("createMeeting", ORGANISERS, ORGANISERS, || json!({"title": ""})),
    ("getMeeting", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("replaceMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"title": ""})),
    ("announceMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("openMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("closeMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("createVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"contests": []})),
    ("replaceVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"contests": []})),
    ("listMeetingAudiences", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("declareMeetingAudiences", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"audiences": []})),
    ("openVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("closeVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("announceVerdict", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("publishVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("countVoteByHead", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getSecrecyWarning", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("cancelVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"reason": ""})),
    ("repeatVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"keep": "all"})),
    ("getVoteDifferences", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getTemplate", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("listVacancies", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("fillVacancy", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"post": ""})),
    ("getMeetingNotice", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("changeMeetingNotice", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("addTopic", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"title": ""})),
    ("replaceTopic", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"title": ""})),
    ("removeTopic", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("orderAgenda", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"items": []})),
    ("setFloor", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("moveAmendment", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"motion": "", "wording": ""})),
    ("openAmendmentVote", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("withdrawAmendment", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("recordDecision", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"by": "hands"})),
    ("retractDecision", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"reason": ""})),
    ("adjournMeeting", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"to": ""})),
    ("listVoteNames", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getNamedMinutes", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getEditableNamedMinutes", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getMinutesText", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("setMinutesText", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getHelpers", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("setHelpers", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"helpers": ["nobody@example.com"]})),
    ("checkAnnouncement", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("listAudiences", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("listVoters", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("addVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": []})),
    ("previewVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": []})),
    ("getImportProgress", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("correctVoter", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("strikeOutVoter", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("fillRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("previewFill", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("removeVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"labels": []})),
    // Every organiser can fill a roll from the member list, and so may read it. Only administrators change it.
    ("getMemberSummary", ORGANISERS, ORGANISERS, nothing),
    ("listMembers", ORGANISERS, ORGANISERS, nothing),
    ("previewMembers", ADMINISTRATORS, ADMINISTRATORS, || json!({"voters": []})),
    ("importMembers", ADMINISTRATORS, ADMINISTRATORS, || json!({"voters": []})),
    ("deleteMembers", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("getMember", ORGANISERS, ORGANISERS, nothing),
    ("putMember", ADMINISTRATORS, ADMINISTRATORS, || json!({"weight": "0"})),
    ("removeMember", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("getMemberCard", ORGANISERS, ORGANISERS, nothing),
    ("addMemberToRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"member": "nobody"})),
    ("mailLink", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("resendAllLinks", EVERYONE, EVERYONE, || json!({"email": "nobody@example.com"})),
    ("exportMember", ADMINISTRATORS, ADMINISTRATORS, || json!({"member": ""})),
    ("eraseMember", ADMINISTRATORS, ADMINISTRATORS, || json!({"member": ""})),
    ("getErasure", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("eraseElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("placeHold", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"reason": ""})),
    ("liftHold", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("getRetention", ORGANISERS, ORGANISERS, nothing),
    ("setRetention", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("getJob", ORGANISERS, ORGANISERS, nothing),
    ("askToAddVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": []})),
    ("listLateRequests", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("agreeToAddVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("declineToAddVoters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("listOutdated", ORGANISERS, ORGANISERS, nothing),
    ("confirmChecked", ADMINISTRATORS, ADMINISTRATORS, || json!({"topic": "members"})),
    ("askToRepairRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": []})),
    ("listRepairRequests", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("agreeToRepairRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("declineToRepairRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("askToLeaveOut", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"option": 999, "reason": ""})),
    ("listWithdrawalRequests", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("agreeToLeaveOut", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("declineToLeaveOut", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("askToStrike", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"voters": [], "reason": ""})),
    ("listStrikeRequests", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("agreeToStrike", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("declineToStrike", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("declareRollFinal", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getTie", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("decideTie", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"picked": [], "by": ""})),
    ("listOpenCalls", SIGNED_IN, SIGNED_IN, nothing),
    ("callForNominations", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"deadline": ""})),
    ("callOffNominations", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("mailNominationCall", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("listNominationLetters", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("closeNominations", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getNominationRecord", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("decideNomination", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"admitted": true})),
    ("handOutNomineeLink", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getNominations", DRAFT_WITHOUT_CALL, SIGNED_IN, nothing),
    ("findNominees", DRAFT_WITHOUT_CALL, SIGNED_IN, nothing),
    ("proposeNomination", DRAFT_WITHOUT_CALL, SIGNED_IN, || json!({})),
    ("rewordNomination", DRAFT_WITHOUT_CALL, SIGNED_IN, || json!({})),
    ("answerNomination", DRAFT_WITHOUT_CALL, SIGNED_IN, || json!({"accepted": true})),
    ("supportNomination", DRAFT_WITHOUT_CALL, SIGNED_IN, || json!({"given": true})),
    ("withdrawNomination", DRAFT_WITHOUT_CALL, SIGNED_IN, || json!({})),
    ("getNomineePhoto", DRAFT_WITHOUT_CALL, SIGNED_IN, nothing),
    ("setNomineePhoto", DRAFT_WITHOUT_CALL, SIGNED_IN, nothing),
    ("removeNomineePhoto", DRAFT_WITHOUT_CALL, SIGNED_IN, nothing),
    ("getPaper", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("listPaperVoters", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("listPaperVersions", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("markPaper", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("unmarkPaper", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("settlePaper", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("countPaper", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"valid": 0, "blank": 0, "invalid": 0})),
    ("readBallotFile", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"contest": 0, "file": ""})),
    ("listMeetingMembers", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getAttendanceSheet", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("checkIn", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("checkOut", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("listProxies", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("setProxy", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"member": "nobody"})),
    ("listRepresentatives", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("addRepresentative", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"name": ""})),
    ("correctRepresentative", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"name": ""})),
    ("replaceRepresentativeLink", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getProxyChair", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("setProxyChair", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("nameRepresentative", "14444444", SIGNED_IN, || json!({"name": ""})),
    ("declineProxy", "14444444", SIGNED_IN, || json!({})),
    ("getStanding", "14444444", SIGNED_IN, nothing),
    ("listHolders", "14444444", SIGNED_IN, nothing),
    ("takeAttendanceStep", "14444444", SIGNED_IN, || json!({"sequence": 1, "change": "arrive", "key": "", "signature": ""})),
    ("replaceLink", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("addCredentials", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"credentials": []})),
    ("listLinks", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("createShortLink", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("handOutLink", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"label": "nobody"})),
    ("checkAddresses", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("getReach", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("noteLetters", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"out": false})),
    ("closeCeremonyPhase", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("publishElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("closeElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("publishResult", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("cancelElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"reason": ""})),
    ("freezeRoll", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("prolongElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"end_date": "2000-01-01T00:00:00Z"})),
    ("openElection", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getTrusteeMail", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("setTrusteeMail", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"trustees": []})),
    ("listMailings", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("sendMailing", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"kind": "invitation"})),
    ("setMailSettings", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"recorded": false, "language": "en"})),
    ("getMailLanguage", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("setMailLanguage", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"language": "en"})),
    ("previewMail", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"kind": "invitation"})),
    ("testMail", WHO_RUNS_IT, WHO_RUNS_IT, || json!({"kind": "invitation"})),
    ("getMailing", WHO_RUNS_IT, WHO_RUNS_IT, nothing),
    ("stopMailing", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("sendMailingAgain", WHO_RUNS_IT, WHO_RUNS_IT, || json!({})),
    ("getMailWords", SIGNED_IN, SIGNED_IN, nothing),
    ("getMailStatus", ORGANISERS, ORGANISERS, nothing),
    ("resumeMail", ORGANISERS, ORGANISERS, || json!({})),
    ("getMailSetup", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("setMailSetup", ADMINISTRATORS, ADMINISTRATORS, || {
        let smtp = json!({"server": "localhost", "port": 25, "security": "none"});
        json!({"settings": {"sender": "", "smtp": smtp, "per_minute": 0, "per_day": 0, "language": "en"}})
    }),
    ("removeMailSetup", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("askMailConsent", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("takeMailConsent", ADMINISTRATORS, ADMINISTRATORS, || json!({"state": "", "code": ""})),
    ("tryMail", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("listOutbox", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("readOutbox", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("noteBounce", ADMINISTRATORS, ADMINISTRATORS, || json!({"message": ""})),
    ("changeAuthorities", ADMINISTRATORS, ADMINISTRATORS, || json!({"change": ""})),
    ("addFirstAdministrator", EVERYONE, EVERYONE, || json!({"token": "wrong", "email": "new@example.com", "name": "New"})),
    ("getToday", ORGANISERS, ORGANISERS, nothing),
    ("listTroubles", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("addWebhook", ADMINISTRATORS, ADMINISTRATORS, || json!({"url": ""})),
    ("listWebhooks", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("removeWebhook", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("replaceWebhookSecret", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("testWebhook", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("listWebhookDeliveries", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("retryWebhookDelivery", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("listPairings", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("invitePartner", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("acceptPartnerLink", ADMINISTRATORS, ADMINISTRATORS, || json!({"link": ""})),
    ("confirmPairing", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("endPairing", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("changePairing", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("removePairing", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("getPartnerOffer", ORGANISERS, ORGANISERS, nothing),
    ("getElectionPartner", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    ("getPartnerConfirmation", DRAFT_OF_ONES_OWN, EVERYONE, nothing),
    // A server does not guard its own elections.
    ("getGuarded", NOBODY, NOBODY, nothing),
    ("getGuardedBundle", NOBODY, NOBODY, nothing),
    ("getGuardedBallot", NOBODY, NOBODY, nothing),
    ("getGuardedRules", NOBODY, NOBODY, nothing),
    ("acceptAlarm", "13333334", "13333334", nothing),
    ("getMemberNotice", EVERYONE, EVERYONE, || json!({"code": "wrong"})),
    ("setObjection", EVERYONE, EVERYONE, || json!({"code": "wrong", "objects": true})),
    ("getScrutinyList", EVERYONE, EVERYONE, || json!({"code": "wrong"})),
    ("approveList", EVERYONE, EVERYONE, || json!({"code": "wrong", "version": ""})),
    ("getCopySetup", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("setCopySetup", ADMINISTRATORS, ADMINISTRATORS, || json!({"place": {"to": ""}})),
    ("removeCopySetup", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("getDateStatus", EVERYONE, EVERYONE, nothing),
    ("confirmDate", ADMINISTRATORS, ADMINISTRATORS, || json!({"time": ""})),
    ("getCopyStatus", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("readAuditLog", AUDITORS, AUDITORS, nothing),
    ("listPeople", ADMINISTRATORS, ADMINISTRATORS, nothing),
    ("addPerson", ADMINISTRATORS, ADMINISTRATORS, || json!({"email": "new@example.com", "roles": []})),
    ("changePerson", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("sendSetupLink", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    ("removePerson", ADMINISTRATORS, ADMINISTRATORS, || json!({})),
    // The organiser deletes the draft, so later callers do not find it.
    ("deleteDraft", "133+4434", WHO_RUNS_IT, nothing),
    ("signOut", SIGNED_IN, SIGNED_IN, || json!({})),
    ("logout", SIGNED_IN, SIGNED_IN, || json!({})),
    ("logoutEverywhere", SIGNED_IN, SIGNED_IN, || json!({})),
];

fn nothing() -> Value {
    Value::Null
}

fn untitled() -> Value {
    let mut new = new_election();
    new["title"] = "".into();
    new
}

/// Returns the callers' tokens.
async fn everybody(gateway: &Gateway, code: Option<&str>) -> [Option<String>; 8] {
    let link = match code {
        Some(code) => gateway.post("/auth/link", None, json!({"code": code})).await.1["access_token"].as_str().map(str::to_owned),
        None => None,
    };
    let organiser = async |name| Some(someone(gateway, name, Role::Organiser).await);
    let (olga, oskar, hanna) = (organiser("olga").await, organiser("oskar").await, organiser("hanna").await);
    let auditor = someone(gateway, "auditor", Role::Auditor).await;
    [None, Some(gateway.login("alice").await), link, olga, oskar, hanna, Some(auditor), Some(gateway.login("admin").await)]
}

/// Returns each row of the table with the method, the path and the description of its operation.
async fn operations(gateway: &Gateway) -> Vec<(&'static Row, Method, String, Value)> {
    let (_, spec) = gateway.get("/openapi.json", None).await;
    let mut described = BTreeMap::new();
    for (template, methods) in spec["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            described.insert(operation["operationId"].as_str().unwrap(), (method, template, operation));
        }
    }
    let mut operations = Vec::new();
    for row in TABLE {
        let Some((method, template, operation)) = described.remove(row.0) else {
            panic!("{} is no operation, or stands here twice", row.0)
        };
        operations.push((row, method.to_uppercase().parse().unwrap(), template.clone(), operation.clone()));
    }
    assert!(described.is_empty(), "who may call these? {:?}", described.keys());
    operations
}

/// Fills in an operation's path, with `id` for whatever it names.
fn path_for(template: &str, id: &str) -> String {
    let mut path = template.replace("{hash}", &"0".repeat(64)).replace("{number}", "1").replace("{contest}", "0");
    for parameter in ["{id}", "{election_id}", "{vote}", "{item}"] {
        path = path.replace(parameter, id);
    }
    path.replace("/entitlement", "/entitlement?key=00")
}

fn letter(status: u16, answer: &Value) -> char {
    assert!(status < 500, "{answer}");
    match answer["code"].as_str() {
        Some("not_signed_in") => '1',
        Some("no_account") => '2',
        Some("role_required") => '3',
        Some("unknown_election") => '4',
        Some("results_hidden") => '-',
        Some("session_ended") => panic!("{answer}"),
        _ => '+',
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everybody_gets_what_the_table_says_and_nothing_else() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    someone(&gateway, "hanna", Role::Organiser).await;
    let elections = [gateway.draft(&olga, |_| {}).await, gateway.announce(&olga, |_| {}).await];
    for id in &elections {
        let helpers = json!({"helpers": ["hanna@example.com"]});
        expect_status(200, gateway.ask(Method::PUT, &format!("/elections/{id}/helpers"), Some(&olga), Some(helpers)).await);
    }
    let (_, links) = gateway.get(&format!("/elections/{}/links", elections[1]), Some(&olga)).await;
    let code = links["links"][0]["code"].as_str().unwrap();
    let mut tokens = everybody(&gateway, Some(code)).await;

    let mut wrong = Vec::new();
    for (&(name, of_draft, of_announced, body), method, template, operation) in operations(&gateway).await {
        let ends_sessions = name.starts_with("logout") || name == "signOut";
        if ends_sessions {
            tokens = everybody(&gateway, Some(code)).await;
        }
        for (id, expected) in elections.iter().zip([of_draft, of_announced]) {
            let path = path_for(&template, if template.starts_with("/people") { "0000000000000000" } else { id.as_str() });
            let path = if name == "uploadFile" { format!("{path}?kind=pdf") } else { path };
            if ends_sessions && expected == of_draft && id == &elections[0] {
                continue; // test logout only once, because it ends the sessions
            }
            let mut got = String::new();
            for token in &tokens {
                let (status, answer) =
                    gateway.ask(method.clone(), &path, token.as_deref(), Some(body()).filter(|body| !body.is_null())).await;
                got.push(letter(status, &answer));
            }
            if got != expected {
                wrong.push(format!("{name} {path}: {got}, not {expected}"));
            }
        }
        let is_open = operation["security"].as_array().unwrap().iter().all(|scheme| scheme["session"].is_null());
        let is_optional = operation["security"].as_array().unwrap().iter().any(|scheme| scheme == &json!({}));
        if (is_open || is_optional) == of_announced.starts_with('1') {
            wrong.push(format!("{name}: the description says otherwise who needs a session"));
        }
    }
    assert!(wrong.is_empty(), "{WHO:?}\n{}", wrong.join("\n"));
    gateway.stop().await;
}

/// Whether each caller belongs to a members-only election. The voter is on its roll, and the link is one of its own.
const IS_MEMBER: [bool; 8] = [false, true, true, true, false, true, false, true];
/// Operations that take no session, so that members get the outsiders' answer to a request that is not genuine.
const ANONYMOUS: [&str; 2] = ["castBallot", "resendLink"];

/// Every operation that names an election, against a members-only one. Members get what they get of a public one. Outsiders get
/// what they get for an id that no election has.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_members_only_election_does_not_exist_for_outsiders() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    someone(&gateway, "hanna", Role::Organiser).await;
    let hidden = announce_hidden(&gateway, &olga, |_| {}).await;
    let helpers = json!({"helpers": ["hanna@example.com"]});
    assert_eq!(gateway.ask(Method::PUT, &format!("/elections/{hidden}/helpers"), Some(&olga), Some(helpers)).await.0, 200);
    let (_, links) = gateway.get(&format!("/elections/{hidden}/links"), Some(&olga)).await;
    let tokens = everybody(&gateway, links["links"][0]["code"].as_str()).await;
    let stranger = Some(someone(&gateway, "stranger", Role::Voter).await);
    let outsiders = tokens.iter().zip(IS_MEMBER).filter(|(_, is_member)| !is_member).map(|(token, _)| token);
    let outsiders: Vec<_> = outsiders.chain([&stranger]).collect();

    for (&(name, _, of_announced, body), method, template, _) in operations(&gateway).await {
        let names_election = ["/elections/", "/meetings/", "/votes/"].iter().any(|start| template.starts_with(start));
        if !names_election && method != Method::GET {
            continue;
        }
        let ask = async |id: &str, token: &Option<String>| {
            let body = Some(body()).filter(|body| !body.is_null());
            without_request_id(gateway.ask(method.clone(), &path_for(&template, id), token.as_deref(), body).await)
        };
        for token in &outsiders {
            let answer = ask(&hidden, token).await;
            // Auditors read the log of what organisers did, which names elections by their ids.
            if name != "readAuditLog" {
                assert_discreet(&answer.1.to_string(), &hidden, name);
            }
            if names_election {
                assert_eq!(answer, ask(&"f".repeat(32), token).await, "{name}");
            }
        }
        if !names_election || ANONYMOUS.contains(&name) {
            continue;
        }
        for (at, expected) in of_announced.chars().enumerate().filter(|(at, _)| IS_MEMBER[*at]) {
            let (status, answer) = ask(&hidden, &tokens[at]).await;
            assert_eq!(letter(status, &answer), expected, "{name}, {}: {answer}", WHO[at]);
        }
    }
    gateway.stop().await;
}

/// All that a helper with one duty may do beyond what members may.
const DOOR: &[&str] = &["listMeetingMembers", "checkIn", "checkOut", "listProxies", "setProxy", "getProxyChair"];
const TELLER: &[&str] = &["getPaper", "readBallotFile", "countPaper"];

/// Like [`operations`], with paths that name this election and its member Ann.
async fn requests_about(gateway: &Gateway, id: &str) -> Vec<(&'static Row, Method, String, Value)> {
    let mut requests = operations(gateway).await;
    for (_, _, path, _) in &mut requests {
        *path = path_for(path, id).replace("{label}", "ann@example.org").replace("/card", &format!("/card?election={id}"));
    }
    requests
}

/// Every operation that is for those who run an election is closed to each duty, unless the lists above have it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_helper_with_one_duty_gets_its_operations_and_no_others() {
    let Staffed { gateway, meeting, dora, theo, .. } = Staffed::start().await;
    meeting.open_full().await.unwrap();
    let id = meeting.id().to_string();
    let links = meeting.roll().invitations().await.unwrap();
    let mut wrong = Vec::new();
    for (&(name, _, expected, body), method, path, operation) in requests_about(&gateway, &id).await {
        if method != Method::GET && !path.contains(&id) {
            continue;
        }
        for (duty, token, own) in [("door", &dora, DOOR), ("teller", &theo, TELLER)] {
            let is_own = own.contains(&name);
            assert_eq!(operation["x-helper-duty"] == duty, is_own, "{name}");
            let (_, answer) = gateway.ask(method.clone(), &path, Some(token), Some(body()).filter(|body| !body.is_null())).await;
            let is_for_managers = expected == WHO_RUNS_IT || name == "getMemberCard";
            let is_right = if is_own {
                answer["code"] != "outside_duty" && answer["code"] != "unknown_election"
            } else {
                is_for_managers == (answer["code"] == "outside_duty")
            };
            let text = answer.to_string();
            if !is_right || links.iter().any(|link| text.contains(&link.code)) {
                wrong.push(format!("{duty}, {name}: {text}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    gateway.stop().await;
}

/// Requests that change something are logged anyway.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_reads_a_voting_link_is_in_the_audit_log() {
    let Staffed { gateway, meeting, .. } = Staffed::start().await;
    meeting.open_full().await.unwrap();
    let admin = gateway.login("admin").await;
    let link = meeting.roll().hand_out_link("ann@example.org").await.unwrap();
    let mut showing = Vec::new();
    for (_, method, path, _) in requests_about(&gateway, &meeting.id().to_string()).await {
        if method == Method::GET && gateway.send(method, &path, Some(&admin), None).await.text().await.unwrap().contains(&link.code)
        {
            showing.push(format!("GET {path}"));
        }
    }
    let mut logged = Vec::new();
    for line in audit_log(&gateway).await {
        if let Some(what) = line["what"].as_str().filter(|what| what.starts_with("GET ")) {
            assert!(line["who"].is_string() && line["about"] == "links shown: 3", "{line}");
            logged.push(what.to_owned());
        }
    }
    assert!(!showing.is_empty());
    assert_eq!(logged, showing);
    gateway.stop().await;
}
