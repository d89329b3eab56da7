//! Routes for a quick vote: an ordinary election, taken through its steps by one request.

use std::collections::{BTreeMap, HashSet};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::Query;
use poem_openapi::payload::{Binary, Json};
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::{Fields, NewContest, NewElection};
use voting_core::count::Ties;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{CountMethodId, MAX_WEIGHT, Phase, Trustees};
use voting_core::ids::ElectionId;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_accounts::auth::scopes::{REQUIRED_SCOPE, TokenScope};
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::preconditions::check_voters;
use voting_gateway_lists::columns::{ParsedList, PlainList, first_table_line, read_lines, stray_table_line};
use voting_gateway_lists::issue;
use voting_gateway_mail::template::{Kind, Language};
use voting_gateway_mailings::mail::queue::Mailing;
use voting_gateway_rolls::roll::{List, Unlisted, are_weights_telling};

use super::elections::ElectionsApi;
use super::mail::address_of;
use super::models::{ListFinding, MajorityRule, NewPoll, PollPreview, PollVoters, StartedPoll};
use super::questions::default_contest;
use super::sealing::name_partner;
use super::upload::{VoterList, blocking, read_list};
use crate::accounts::Role;
use crate::backup::announced::{await_backup, lacks_backup};
use crate::demo;
use crate::idempotency::Key;
use crate::state::GatewayState;

/// With fewer voters, each can tell from the result how the other voted. A partner counts no fewer either.
const MIN_SECRET_VOTERS: u64 = Trustees::DEFAULT_MIN_BALLOTS;
/// Fewer answers leave no choice.
const MIN_ANSWERS: usize = 2;
/// Maximum number of rows that the notes name as left out.
const MAX_NOTED_ROWS: usize = 20;

pub(crate) struct PollsApi(pub(super) GatewayState);

/// A quick vote has started.
#[derive(ApiResponse)]
enum PollResponse {
    /// Voting is open.
    #[oai(status = 201)]
    Started(Json<StartedPoll>),
}

/// The voters that a request names.
struct Electorate {
    list: List,
    is_member_list: bool,
    notes: Vec<ListFinding>,
    table: Option<String>,
}

impl Electorate {
    fn size(&self) -> u64 {
        self.list.voters.len() as u64
    }

    fn with_address(&self) -> u64 {
        self.list.voters.iter().filter(|voter| voter.email.is_some() || voter.label.contains('@')).count() as u64
    }

    fn is_weighted(&self) -> bool {
        self.list.voters.iter().any(|voter| voter.weight.is_some_and(|weight| weight.to_string() != "1"))
    }

    /// Counts the voters of each weight, as their roll will have it. Nobody is in a group.
    fn entitlements(&self) -> BTreeMap<(u64, u32), u64> {
        let decimals = self.list.decimals;
        let one = 10_u64.saturating_pow(u32::from(decimals));
        let mut voters = BTreeMap::new();
        for voter in &self.list.voters {
            // Filling the roll refuses a larger weight.
            let weight = voter.weight.map_or(one, |weight| weight.in_parts(decimals)).min(MAX_WEIGHT);
            *voters.entry((weight, 0)).or_default() += 1;
        }
        voters
    }
}

#[OpenApi]
impl PollsApi {
    /// Start a quick vote
    ///
    /// For organisers and administrators. Creates a secret election with one question, for members only, and fills its roll,
    /// publishes it and opens it. It stays open until it is closed. `GET /elections/{id}/links` has the links. Ask for the preview
    /// first: `notes` repeats its warnings, but voting is open by then. A program token needs the scopes `drafts`, `rolls` and `run`,
    /// and `mail` to invite.
    ///
    /// A server with trustees of its own refuses it. Otherwise the server's partner guards it, if there is one. The partner must then
    /// be responding, and the vote needs at least three voters.
    ///
    /// If it fails before the election is published, the draft is deleted. After that, the error is `poll_unfinished`, and its
    /// `election_id` names the election. A repetition with the same `Idempotency-Key` takes the remaining steps.
    #[oai(path = "/polls", method = "post", operation_id = "startPoll")]
    async fn start(&self, headers: &HeaderMap, body: Json<NewPoll>) -> Result<PollResponse, Problem> {
        let poll = body.0;
        let invites = poll.invite == Some(true);
        let caller = self.authorise(headers, invites).await?;
        let electorate = self.electorate(headers, &poll.voters).await?;
        let preview = Box::pin(self.outlook(&electorate, poll.answers.len())).await?;
        if preview.needs_trustees {
            let detail = "trustees guard this server's elections, and must make a key before voting opens: set it up step by step";
            return Err(Problem::new(Code::InvalidRequest, detail));
        }
        if invites {
            self.0.mail.current().await?.check_can_send()?;
        }
        let id = Box::pin(self.create(headers, &caller, &poll, electorate.size())).await?;
        note_about(&format!("{id}: {} voters", electorate.size()));
        if let Err(problem) = Box::pin(self.announce(headers, id, &electorate)).await {
            self.discard(id).await;
            let is_published = self.0.ledgers.chains().election(id).is_some_and(|election| election.was_announced());
            return Err(if is_published { Problem::poll_unfinished(id, &problem) } else { problem });
        }
        let mails = invites && electorate.with_address() > 0;
        let opened = Box::pin(self.open(headers, &caller, id, mails, preview.all_notes())).await;
        let started = opened.map_err(|cause| Problem::poll_unfinished(id, &cause))?;
        Ok(PollResponse::Started(Json(started)))
    }

    /// Preview the voters of a quick vote
    ///
    /// For organisers and administrators. Refuses a list with invalid lines, or too short for the server's partner, as starting would.
    /// Changes nothing.
    #[oai(path = "/polls/preview", method = "post", operation_id = "previewPoll")]
    async fn preview(
        &self,
        headers: &HeaderMap,
        /// The number of answers, on which it depends whether weights may reveal votes. Default: 2.
        answers: Query<Option<u16>>,
        body: Json<PollVoters>,
    ) -> Result<Json<PollPreview>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        let electorate = self.electorate(headers, &body.0).await?;
        let mut preview = Box::pin(self.outlook(&electorate, answers.0.map_or(MIN_ANSWERS, usize::from))).await?;
        preview.table = electorate.table;
        Ok(Json(preview))
    }
}

impl PollsApi {
    /// Demands of the caller all that the single steps would. The middleware has asked only for the scope of the first.
    async fn authorise(&self, headers: &HeaderMap, invites: bool) -> Result<Caller, Problem> {
        let caller = self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        caller.check_confirmed()?;
        if caller.is_program() {
            let mut scopes = vec![TokenScope::Rolls, TokenScope::Run];
            if invites {
                scopes.push(TokenScope::Mail);
            }
            for scope in scopes {
                REQUIRED_SCOPE.scope(Some(scope), Box::pin(self.0.access.signed_in(headers))).await?;
            }
        }
        Ok(caller)
    }

    /// Returns what both the preview and the start say about the voters.
    async fn outlook(&self, electorate: &Electorate, answers: usize) -> Result<PollPreview, Problem> {
        let mut notes = electorate.notes.clone();
        if electorate.is_weighted() {
            notes.push(note("weighted", "", "", 0));
        }
        let mut preview = Fields::<PollPreview> {
            voters: electorate.size(),
            by_mail: if self.0.mail.can_send().await? { electorate.with_address() } else { 0 },
            is_too_small: electorate.size() < MIN_SECRET_VOTERS,
            weights_may_reveal: false,
            needs_trustees: self.has_trustees(),
            notes: notes.iter().map(|note| note.message.clone()).collect(),
            findings: Some(notes),
            table: None,
        }
        .build();
        if preview.is_too_small && !preview.needs_trustees && self.has_partner().await? {
            let detail = format!(
                "this server's partner guards every quick vote, and counts no fewer than {MIN_SECRET_VOTERS} ballots: add voters, \
                 or set the vote up step by step without the partner"
            );
            return Err(Problem::new(Code::RollBelowMinBallots, detail));
        }
        if electorate.is_weighted() {
            preview.weights_may_reveal = self.weights_may_reveal(electorate, answers).await?;
        }
        Ok(preview)
    }

    /// Asks what a draft's warning about its weights asks. Of the question, only the number of answers matters.
    async fn weights_may_reveal(&self, electorate: &Electorate, answers: usize) -> Result<bool, Problem> {
        let answers = (1..=answers.max(MIN_ANSWERS)).map(|number| format!("Answer {number}"));
        let new = election_of(&NewPoll::new("Question", answers, PollVoters::members()))?;
        let id = self.0.rolls.keyring().new_id(self.0.monitor.least_busy_chain())?;
        let (charter, _) = ElectionsApi(self.0.clone()).charter(id, new, None, &[])?;
        let voters = electorate.entitlements();
        blocking(move || are_weights_telling(&voters, &charter)).await
    }

    async fn has_partner(&self) -> Result<bool, Problem> {
        Ok(self.0.partners.offer().await?.partner.is_some())
    }

    /// Whether the configuration names trustees for every election. Simulated ones guard nothing.
    fn has_trustees(&self) -> bool {
        let Some(trustees) = &self.0.config.trustees else { return false };
        !(self.0.config.is_demo && demo::are_simulated(&self.0, trustees))
    }

    async fn electorate(&self, headers: &HeaderMap, voters: &PollVoters) -> Result<Electorate, Problem> {
        let file = match (voters.members == Some(true), &voters.list) {
            (true, None) => {
                let list = self.0.members.voters(Vec::new()).await?;
                return Ok(Electorate { list, is_member_list: true, notes: Vec::new(), table: None });
            }
            (false, Some(file)) => file,
            _ => return Err(Problem::new(Code::InvalidRequest, "give either `members` or `list`")),
        };
        let bytes =
            STANDARD.decode(file).map_err(|error| Problem::new(Code::InvalidRequest, format!("`list` is not Base64: {error}")))?;
        let (stray, bytes) = blocking(move || (stray_table_line(&bytes), bytes)).await?;
        if let Some(line) = stray {
            return Err(Problem::worded(Code::InvalidVoters, "refusal-stray-separator", &[("line", &line.to_string())]));
        }
        let (plain, table_line, bytes) = blocking(move || (read_lines(&bytes), first_table_line(&bytes), bytes)).await?;
        let (people, notes, table) = match plain {
            Some(PlainList { people, heading, table }) => {
                let mut notes = Vec::new();
                if let Some((line, text)) = heading {
                    notes.push(note("line_heading", &text, "", line));
                }
                notes.extend(repeated_names(&people.list));
                (people, notes, Some(table))
            }
            None => {
                let (people, _) = read_list(&self.0, VoterList::File(Binary(bytes)), headers, None).await?;
                blocking(move || {
                    let notes = notes_on(&people);
                    (people, notes, None)
                })
                .await?
            }
        };
        // `Lee, Ann` may be one person or two, so it is not guessed at.
        if let Some(line) = table_line
            && people.issues.iter().any(|issue| issue.kind == issue::Kind::NoColumn)
        {
            return Err(Problem::worded(Code::InvalidVoters, "refusal-names-or-table", &[("line", &line.to_string())]));
        }
        if !people.issues.is_empty() {
            return Err(people.refusal());
        }
        if people.list.voters.is_empty() {
            return Err(Problem::new(Code::EmptyRoll, "the list names nobody"));
        }
        Ok(Electorate { list: people.list, is_member_list: false, notes, table })
    }

    /// Checks the election and creates its draft, unless an earlier attempt has.
    async fn create(&self, headers: &HeaderMap, caller: &Caller, poll: &NewPoll, voters: u64) -> Result<ElectionId, Problem> {
        let has_partner = self.has_partner().await?;
        let mut new = election_of(poll)?;
        name_partner(&self.0, Some(has_partner), &mut new.secrecy, &mut new.sealing).await?;
        let elections = ElectionsApi(self.0.clone());
        let checked = |id: ElectionId| -> Result<_, Problem> {
            let (charter, audiences) = elections.charter(id, new.clone(), None, &[])?;
            check_voters(&charter.definition, voters)?;
            Ok((charter, audiences))
        };
        let chain = self.0.monitor.least_busy_chain();
        let id = match Key::of(headers)? {
            None => self.0.rolls.keyring().new_id(chain)?,
            Some(mut key) => loop {
                let id = self.0.access.id_for_key(caller, &key, poll, chain, |id| checked(id).map(drop)).await?;
                if !self.is_discarded(id) {
                    break id;
                }
                key = key.successor();
            },
        };
        if self.0.ledgers.chains().election(id).is_none() {
            let (charter, audiences) = checked(id)?;
            self.0.partners.check_present().await?;
            self.0.access.set_organiser(id, caller).await?;
            self.0.access.hide_new(id).await?;
            self.0.elections.create(charter, &audiences).await?;
        }
        Ok(id)
    }

    /// Fills the roll and publishes the election, as far as no earlier attempt has.
    async fn announce(&self, headers: &HeaderMap, id: ElectionId, electorate: &Electorate) -> Result<(), Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id.to_string()).await?;
        if election.was_announced() {
            return Ok(());
        }
        if electorate.is_member_list {
            self.0.rolls.fill(id, &electorate.list, Unlisted::Removed).await?;
        } else {
            self.0.rolls.enrol(id, &electorate.list).await?;
        }
        // Weights with decimals change the draft.
        let (_, election) = self.0.access.require_manager(headers, &id.to_string()).await?;
        self.0.elections.publish(&election, None).await?;
        await_backup(&self.0, id).await;
        Ok(())
    }

    /// Opens the election and mails its links, as far as no earlier attempt has.
    async fn open(
        &self,
        headers: &HeaderMap,
        caller: &Caller,
        id: ElectionId,
        mails: bool,
        mut notes: Vec<String>,
    ) -> Result<StartedPoll, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id.to_string()).await?;
        if election.phase() == Phase::Scheduled {
            Box::pin(self.0.elections.open(&election)).await?;
        }
        let voters = self.0.rolls.len(id).await?;
        for contest in &election.rules().contests {
            notes.extend(Bylaws::none().cautions(contest).iter().map(ToString::to_string));
        }
        // In doubt it warns, because voting is open whatever the store says.
        let lacks_backup = lacks_backup(&self.0, &election).await.unwrap_or(true);
        let mut mailing = None;
        if mails {
            mailing = Some(self.invite(caller, id).await?);
            note_about(&format!("{id}: {voters} voters, invited by mail"));
        }
        Ok(Fields::<StartedPoll> { election_id: id.to_string(), voters, mailing, notes, lacks_backup }.build())
    }

    /// Deletes the draft of a failed attempt. An election that was published after all stays, for a repetition to open.
    async fn discard(&self, id: ElectionId) {
        let Some(election) = self.0.ledgers.chains().election(id) else { return };
        if let Err(problem) = Box::pin(self.0.elections.delete_draft(&election)).await {
            tracing::warn!("the election {id} of a quick vote that failed was not deleted: {}", problem.detail());
        }
    }

    fn is_discarded(&self, id: ElectionId) -> bool {
        self.0.ledgers.chains().election(id).is_some_and(|found| found.phase() == Phase::Cancelled && !found.was_announced())
    }

    /// Queues the invitations once, and returns the mailing's number.
    async fn invite(&self, caller: &Caller, id: ElectionId) -> Result<u32, Problem> {
        let earlier = self.0.mail.mailings(id).await?;
        if let Some(mailing) = earlier.iter().find(|mailing| mailing.kind == Kind::Invitation) {
            return Ok(mailing.number);
        }
        let language = self.0.mail.mail_settings(id).await?.language;
        let mailing = Mailing::new(Kind::Invitation, language, caller.account.name.clone(), address_of(caller), self.0.clock.now());
        Ok(self.0.mail.start_mailing(id, mailing).await?.ok_or(Code::TooManyMailings)?.number)
    }
}

/// Returns the request for the election. All that it leaves out has the API's default.
fn election_of(poll: &NewPoll) -> Result<NewElection, Problem> {
    if poll.answers.len() < MIN_ANSWERS {
        return Err(Problem::new(Code::InvalidRequest, "a quick vote needs at least two answers"));
    }
    let mut seen = HashSet::new();
    for answer in &poll.answers {
        let words: Vec<&str> = answer.split_whitespace().collect();
        // Upper case also unifies `ß` with `ss`. An empty answer is refused later, for being empty.
        if !words.is_empty() && !seen.insert(words.join(" ").to_uppercase()) {
            return Err(Problem::worded(Code::InvalidRequest, "refusal-answer-twice", &[("answer", answer.trim())]));
        }
    }
    let title = poll.question.trim().to_owned();
    let answers = poll.answers.iter().map(|answer| answer.trim().to_owned()).collect();
    let usual = default_contest(title.clone(), CountMethodId::Plurality, answers);
    // The editor only cautions against it, but a quick vote has no draft to correct.
    if Bylaws::none().cautions(&usual).iter().any(|caution| caution.id() == "caution-abstention") {
        return Err(Problem::worded(Code::InvalidRequest, "refusal-answer-abstains", &[]));
    }
    // By default, only answers such as Yes and No fail on a tie.
    let contest = if matches!(usual.thresholds.ties(), Ties::Fail) {
        let mut motion = NewContest::new(title.clone(), CountMethodId::Plurality, &usual.options);
        motion.majority = Some(MajorityRule::Simple);
        motion
    } else {
        NewContest::poll(title.clone(), &usual.options)
    };
    let mut new = NewElection::default();
    new.title = title;
    new.contests = Some(vec![contest]);
    Ok(new)
}

/// Pages word a note by its code, from the same message.
fn note(code: &str, value: &str, other: &str, count: u64) -> ListFinding {
    let id = format!("note-{}", code.replace('_', "-"));
    let message = Language::ENGLISH.counted(&id, &[("count", count)], &[("value", value), ("other", other)]);
    warning(code, value, other, count, message)
}

fn warning(code: &str, value: &str, other: &str, count: u64, message: String) -> ListFinding {
    ListFinding {
        code: code.to_owned(),
        is_warning: true,
        value: value.to_owned(),
        other: other.to_owned(),
        count,
        message,
        remedy: None,
    }
}

/// Says who may have been typed twice: in other capitals, or with and without an address.
fn repeated_names(list: &List) -> Vec<ListFinding> {
    let mut seen = HashSet::new();
    let mut notes = Vec::new();
    for name in list.voters.iter().filter_map(|voter| voter.name.as_deref()) {
        if !name.is_empty() && !seen.insert(name.to_lowercase()) && notes.len() < MAX_NOTED_ROWS {
            notes.push(note("listed_twice", name, "", 0));
        }
    }
    notes
}

/// Says which rows of a table are not read as voters, and what may be wrong with the others.
fn notes_on(table: &ParsedList) -> Vec<ListFinding> {
    let mut notes = Vec::new();
    notes.extend(table.headings().map(|line| note("line_headings", "", "", line)));
    notes.extend(table.findings().filter(|finding| finding.is_warning));
    let Some(ignored) = table.ignored() else { return notes };
    let named = ignored.rows.len().min(MAX_NOTED_ROWS);
    for row in ignored.rows.iter().take(named) {
        // The message gives the reason in words. Pages get its code, and word it themselves.
        let message = Language::ENGLISH.counted(
            "note-line-left-out",
            &[("count", row.row)],
            &[("value", &row.text), ("other", &row.message)],
        );
        notes.push(warning("line_left_out", &row.text, &row.reason, row.row, message));
    }
    if ignored.row_count > named as u64 {
        notes.push(note("left_out_in_all", "", "", ignored.row_count));
    }
    if ignored.column_count > 0 {
        let names: Vec<_> = ignored.columns.iter().map(|column| column.name.as_str()).collect();
        notes.push(note("columns_ignored", &names.join(", "), "", ignored.column_count));
    }
    notes
}
