//! The JSON API, with one file per resource. `docs/embedding/api.md` shows it in use.
//!
//! The doc comments of handlers and models become the OpenAPI description.

mod account;
mod agenda;
mod approvals;
mod attendance;
mod audiences;
mod audit;
mod auth;
mod ballot_export;
mod calendar;
mod called_vote;
mod clock;
mod copy;
mod derived;
mod elections;
mod erasure;
mod errors;
mod factors;
mod files;
mod fill;
mod first_run;
mod guarded;
mod helpers;
mod jobs;
mod keys;
mod late;
mod links;
mod mail;
mod mail_server;
mod meeting_copy;
mod meeting_json;
mod meetings;
mod member;
mod members;
mod minutes;
mod mistakes;
pub(crate) mod models;
mod network;
mod nominating;
mod nominations;
mod organisation;
mod own_rules;
mod paging;
mod paper;
mod partners;
mod people;
mod polls;
mod practice;
mod proceedings;
mod providers;
mod questions;
mod repairs;
mod representatives;
mod results;
mod roll;
mod rules;
mod rules_reading;
mod run_off;
mod sealing;
mod secrecy;
mod sender;
mod session;
mod short_links;
mod sign_in;
mod sole_candidate;
pub(crate) mod spec;
mod striking;
mod ties;
mod today;
mod troubles;
mod trustee_mail;
mod trustees;
mod untyped;
mod upload;
mod visibility;
mod voters;
mod votes;
mod webhooks;
mod withdrawals;

pub use models::*;
pub(crate) use results::result_model;
pub(crate) use session::user;

use crate::state::GatewayState;

/// Every operation of the API. The framework takes tuples of at most 16 elements.
pub(crate) type Api = (
    audit::AuditApi,
    (auth::AuthApi, sign_in::SignInApi, approvals::ApprovalsApi, account::AccountApi, factors::FactorsApi, providers::ProvidersApi),
    (elections::ElectionsApi, run_off::RunOffApi, meeting_copy::MeetingCopyApi, sole_candidate::SoleCandidateApi),
    (voters::VotersApi, audiences::AudiencesApi, attendance::AttendanceApi, representatives::RepresentativesApi),
    (votes::VotesApi, polls::PollsApi),
    (results::ResultsApi, rules::RulesApi, minutes::MinutesApi),
    (network::NetworkApi, clock::ClockApi, copy::CopyApi, first_run::FirstRunApi),
    (trustees::TrusteesApi, secrecy::SecrecyApi, visibility::VisibilityApi),
    (links::LinksApi, short_links::ShortLinksApi, files::FilesApi, practice::PracticeApi, calendar::CalendarApi),
    (helpers::HelpersApi, meetings::MeetingsApi, agenda::AgendaApi, proceedings::ProceedingsApi, derived::DerivedApi),
    (people::PeopleApi, organisation::OrganisationApi, troubles::TroublesApi, today::TodayApi, webhooks::WebhooksApi),
    (mail::MailApi, mail_server::MailServerApi, trustee_mail::TrusteeMailApi),
    (roll::RollApi, repairs::RepairsApi, erasure::ErasureApi, partners::PartnersApi, guarded::GuardedApi),
    (late::LateApi, striking::StrikingApi, ties::TiesApi, fill::FillApi, members::MembersApi, member::MemberApi, jobs::JobsApi),
    (withdrawals::WithdrawalsApi, nominations::NominationsApi, nominating::NominatingApi, mistakes::MistakesApi, paper::PaperApi),
);

/// Returns the handlers of all resources.
pub(crate) fn all(state: &GatewayState) -> Api {
    (
        audit::AuditApi(state.clone()),
        (
            auth::AuthApi(state.clone()),
            sign_in::SignInApi(state.clone()),
            approvals::ApprovalsApi(state.clone()),
            account::AccountApi(state.clone()),
            factors::FactorsApi(state.clone()),
            providers::ProvidersApi(state.clone()),
        ),
        (
            elections::ElectionsApi(state.clone()),
            run_off::RunOffApi(state.clone()),
            meeting_copy::MeetingCopyApi(state.clone()),
            sole_candidate::SoleCandidateApi(state.clone()),
        ),
        (
            voters::VotersApi(state.clone()),
            audiences::AudiencesApi(state.clone()),
            attendance::AttendanceApi(state.clone()),
            representatives::RepresentativesApi(state.clone()),
        ),
        (votes::VotesApi(state.clone()), polls::PollsApi(state.clone())),
        (results::ResultsApi(state.clone()), rules::RulesApi(state.clone()), minutes::MinutesApi(state.clone())),
        (
            network::NetworkApi(state.clone()),
            clock::ClockApi(state.clone()),
            copy::CopyApi(state.clone()),
            first_run::FirstRunApi(state.clone()),
        ),
        (trustees::TrusteesApi(state.clone()), secrecy::SecrecyApi(state.clone()), visibility::VisibilityApi(state.clone())),
        (
            links::LinksApi(state.clone()),
            short_links::ShortLinksApi(state.clone()),
            files::FilesApi(state.clone()),
            practice::PracticeApi(state.clone()),
            calendar::CalendarApi(state.clone()),
        ),
        (
            helpers::HelpersApi(state.clone()),
            meetings::MeetingsApi(state.clone()),
            agenda::AgendaApi(state.clone()),
            proceedings::ProceedingsApi(state.clone()),
            derived::DerivedApi(state.clone()),
        ),
        (
            people::PeopleApi(state.clone()),
            organisation::OrganisationApi(state.clone()),
            troubles::TroublesApi(state.clone()),
            today::TodayApi(state.clone()),
            webhooks::WebhooksApi(state.clone()),
        ),
        (mail::MailApi(state.clone()), mail_server::MailServerApi(state.clone()), trustee_mail::TrusteeMailApi(state.clone())),
        (
            roll::RollApi(state.clone()),
            repairs::RepairsApi(state.clone()),
            erasure::ErasureApi(state.clone()),
            partners::PartnersApi(state.clone()),
            guarded::GuardedApi(state.clone()),
        ),
        (
            late::LateApi(state.clone()),
            striking::StrikingApi(state.clone()),
            ties::TiesApi(state.clone()),
            fill::FillApi(state.clone()),
            members::MembersApi(state.clone()),
            member::MemberApi(state.clone()),
            jobs::JobsApi(state.clone()),
        ),
        (
            withdrawals::WithdrawalsApi(state.clone()),
            nominations::NominationsApi(state.clone()),
            nominating::NominatingApi(state.clone()),
            mistakes::MistakesApi(state.clone()),
            paper::PaperApi(state.clone()),
        ),
    )
}
