//! What `openapi-python-client` made of the released descriptions. Programs rely on it, so it survives generating a client again.
//!
//! These lists never grow.

/// The fields for which it made a copy of their model, such as the class `SessionUser`.
const WITH_COPIED_MODEL: &str = "\
    AccountSecurity.provider BallotFileFigures.figures CellCorrection.row DeviceProgress.session ErasureStatus.hold \
    ErasureStatus.report IdentityProof.passkey ListFinding.remedy ListPreview.reading ListReading.choices ListRow.key \
    ListRow.problem ListUpload.choices ListUpload.window MemberChanges.changed MemberChanges.joined MemberChanges.left \
    MemberReview.changes MemberReview.reading Network.trustees NewCopySetup.place NewPasskey.response \
    OrganisationAppearance.dark OrganisationAppearance.light OrganisationAppearance.logo OrganisationAppearance.profile \
    QuorumStatus.counted QuorumStatus.needed SecondFactor.proof Session.user SetupLink.person SignInStep.second_factor \
    SignInStep.session Team.organiser WebAuthnCredential.response WebAuthnOptions.user WelcomeFrame.user";

/// The models whose dates it left as text.
const WITH_TEXT_DATES: &str = "\
    BallotEvent BlockModel CertifiedEvent ChainModel DeviceCodes DeviceRequest ElectionListItem ErasureHold ErasureStatus \
    LateRequest LiveCertified LiveElection LiveOwnVote LivePhase LiveStatus LiveTally LiveTurnout MailedVoter MemberSummary \
    OutboxItem OutboxMail PasskeyInfo PhaseEvent ProblemBody ReceiptModel RestoreModel RollExtensionModel Session TokenInfo \
    TrusteeKeyUse VoteRecord WelcomeFrame WithdrawalModel WithdrawalRequest";

/// Whether the field of this model had a class of its own.
pub(super) fn has_copied_model(model: &str, field: &str) -> bool {
    WITH_COPIED_MODEL.split_whitespace().any(|listed| listed.split_once('.') == Some((model, field)))
}

/// Whether programs read this model's dates as text.
pub(super) fn has_text_dates(model: &str) -> bool {
    WITH_TEXT_DATES.split_whitespace().any(|listed| listed == model)
}

/// Whether programs write this request's dates as text.
pub(super) fn takes_text_dates(model: &str) -> bool {
    matches!(model, "NewElection" | "NewMeeting" | "Prolong")
}
