//! What a result mail reports. That of a meeting has the items of its agenda, in the order in which they were decided.

use std::sync::Arc;

use voting_api::{AgendaItem, AgendaKind, AmendmentModel, DecisionModel, QuestionOutcome, Scale};
use voting_core::election::Phase;
use voting_core::entry::{Proceeding, Wording};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_elections::agenda;
use voting_gateway_elections::elections::RunOffs;
use voting_gateway_elections::elections::outcome::is_public;
use voting_gateway_elections::elections::outcome::unvoted::describe_vacant;
use voting_gateway_elections::partner_words::PartnerWords;
use voting_gateway_mail::template::{Caption, Draft, Figures, Language, Results, Statement};
use voting_gateway_statements::declared;

use super::service::Mail;

/// With more changes than this, an amendment's wording is easier to read than their list.
const MAX_LISTED_CHANGES: usize = 8;

impl Mail {
    /// Words the results of an election or a meeting, as far as members may know them.
    pub(super) fn figures(&self, election: ElectionId, scale: Scale, language: Language) -> Arc<Vec<Figures>> {
        let state = self.ledgers.chains().of(election).replica.state();
        self.results.get((election, state.height(), scale, language), || {
            let mut results = Results::new(scale, language);
            match state.election(election) {
                Some(meeting) if meeting.is_meeting() => Report { state: &state, meeting, language }.write(&mut results),
                Some(election) => {
                    let run_offs = RunOffs::new(&self.ledgers, self.rolls.lineage(), &self.secret);
                    if election.phase() == Phase::Published {
                        for post in run_offs.posts_without_vote(election) {
                            results.add_outcome(&post.title, post.summary_in(language.as_str()));
                        }
                    }
                    let outcomes = agenda::stated_outcomes(&state, run_offs, election);
                    write_election(election, is_public(&state, election), &outcomes, language, &mut results);
                }
                None => {}
            }
            results.finish()
        })
    }

    /// Adds what an election's partner has reported so far, and the address of its recount. An organiser's text cannot omit them.
    pub(super) async fn add_partner(&self, draft: &mut Draft, id: ElectionId) -> Result<(), StoreError> {
        let state = self.ledgers.chains().of(id).replica.state();
        let Some(election) = state.election(id) else { return Ok(()) };
        let partner = self.partners.of_election(election).await;
        let Some(partner) = partner.map_err(|problem| StoreError::Unavailable(format!("{problem:?}")))? else { return Ok(()) };
        let words = PartnerWords { state: &state, election, partner: &partner, language: draft.language, zone: self.post().zone() };
        let now = self.clock.now();
        draft.remarks.extend(words.reservations(now));
        let afterwards: Vec<String> = words.no_objections(now).into_iter().chain([words.introduction()]).collect();
        draft.further_link = Some((afterwards.join(" "), partner.page.clone()));
        Ok(())
    }
}

/// Writes what stands after all rounds, where that is more than this election has decided, and then its own result.
fn write_election(
    election: &ElectionState,
    is_public: bool,
    outcomes: &[QuestionOutcome],
    language: Language,
    results: &mut Results,
) {
    let mut statements = Vec::new();
    for outcome in outcomes.iter().filter(|outcome| outcome.has_history && election.phase() == Phase::Published) {
        results.add_outcome(&outcome.title, outcome.summary_in(language.as_str()));
        let round = outcome.round_of(&election.id().to_string());
        if let Some(summary) = round.and_then(|round| round.summary_in(language.as_str())) {
            statements.push(Statement { contest: outcome.contest, text: summary.to_owned() });
        }
    }
    results.add_counted(election, is_public, &statements, Caption::default());
}

/// An item, or one of its amendments.
#[derive(Clone, Copy)]
struct Matter<'a> {
    votes: &'a [String],
    decisions: &'a [DecisionModel],
    outcomes: &'a [QuestionOutcome],
}

/// One way in which a matter was decided.
enum Step<'a> {
    Counted(&'a ElectionState),
    Declared(&'a DecisionModel),
}

struct Report<'a> {
    state: &'a LedgerState,
    meeting: &'a ElectionState,
    language: Language,
}

impl Report<'_> {
    fn write(&self, results: &mut Results) {
        let mut items = agenda::items(self.state, self.meeting);
        items.sort_by_cached_key(|item| {
            let first = |votes: &[String], decisions: &[DecisionModel]| self.steps(votes, decisions).first().map(|(at, _)| *at);
            // A motion that was never put may still have had an amendment decided.
            first(&item.votes, &item.decisions).or_else(|| item.amendments.iter().find_map(|it| first(&it.votes, &it.decisions)))
        });
        for item in &items {
            self.write_item(item, results);
        }
        if self.state.votes_of(self.meeting).any(|vote| vote.phase() == Phase::Tallied && !is_public(self.state, vote)) {
            results.add_unpublished();
        }
    }

    /// Writes an item's amendments, and then what became of it.
    fn write_item(&self, item: &AgendaItem, results: &mut Results) {
        let language = self.language;
        if self.single_question(item).is_some_and(agenda::is_vacant_post) {
            results.add_outcome(&item.title, &describe_vacant(*language, &item.title));
        }
        for (number, amendment) in (1_u64..).zip(&item.amendments) {
            let title = language.say("mail-figures-amendment", &[("number", &language.number(number)), ("title", &item.title)]);
            let (label, text) = self.proposal(amendment);
            let wording = Some((label, text.as_str()));
            let caption = Caption { title: Some(&title), wording, is_amendment: true, ..Caption::default() };
            let matter = Matter { votes: &amendment.votes, decisions: &amendment.decisions, outcomes: &amendment.outcomes };
            self.write_matter(item, matter, caption, results);
        }
        let is_repeated = item.set_aside_by == Some(voting_api::SetAsideBy::Repeat);
        let remark = if is_repeated { "mail-figures-first-round-only" } else { "mail-figures-set-aside" };
        let set_aside = (item.set_aside > 0).then(|| language.say(remark, &[("ballots", &language.number(item.set_aside))]));
        let announced = self.single_question(item).map(|vote| self.text_of(item, vote)).filter(|text| !text.is_empty());
        let amended = item.final_wording.as_deref().map(|wording| ("mail-figures-final-wording", wording));
        let wording = amended.or(announced.map(|text| ("mail-figures-wording", text)));
        let caption = Caption { wording, remark: set_aside.as_deref(), ..Caption::default() };
        let matter = Matter { votes: &item.votes, decisions: &item.decisions, outcomes: &item.outcomes };
        self.write_matter(item, matter, caption, results);
    }

    /// Writes what stands on a matter, and then each step that led there. Only the first has the wording and the remark. A topic's
    /// decision brings its own wording.
    fn write_matter(&self, item: &AgendaItem, matter: Matter<'_>, mut caption: Caption<'_>, results: &mut Results) {
        let language = self.language;
        let steps = self.steps(matter.votes, matter.decisions);
        let is_one_step = steps.len() == 1;
        for outcome in matter.outcomes {
            let is_in_statement = is_one_step && outcome.rounds.iter().any(|round| !round.summary.is_empty());
            if outcome.has_history && !is_in_statement {
                results.add_outcome(caption.title.unwrap_or(&outcome.title), outcome.summary_in(language.as_str()));
            }
        }
        let with_remark = |first: Option<String>, second: Option<&str>| {
            Some(first.as_deref().into_iter().chain(second).collect::<Vec<_>>().join(" ")).filter(|remark| !remark.is_empty())
        };
        for (round, (_, step)) in (1..).zip(&steps) {
            let is_written = match *step {
                Step::Counted(vote) => {
                    let statements: Vec<_> =
                        matter.outcomes.iter().filter_map(|outcome| self.statement(outcome, vote, is_one_step)).collect();
                    // A statement says what followed.
                    let is_followed = round < steps.len() && vote.definition().contests.len() == 1 && statements.is_empty();
                    let remark = with_remark(is_followed.then(|| language.text("mail-figures-further-round")), caption.remark);
                    let caption = Caption { remark: remark.as_deref(), ..caption };
                    results.add_counted(vote, is_public(self.state, vote), &statements, caption)
                }
                Step::Declared(decision) => {
                    let is_own =
                        item.kind == AgendaKind::Topic && !decision.wording.is_empty() && decision.wording != decision.title;
                    let wording = caption.wording.or(is_own.then_some(("mail-figures-wording", decision.wording.as_str())));
                    let group = self.single_question(item).and_then(|vote| vote.terms().audience_name(0));
                    let remark = with_remark(group.map(|group| format!("{}.", language.only_for(group))), caption.remark);
                    let caption = Caption { wording, remark: remark.as_deref(), ..caption };
                    results.add_declared(&decision.title, &self.declaration(decision), caption);
                    true
                }
            };
            if is_written {
                caption.wording = None;
                caption.remark = None;
            }
        }
    }

    /// Returns the vote that an item was set up as, if that has one question.
    fn single_question(&self, item: &AgendaItem) -> Option<&ElectionState> {
        let vote: &ElectionState = self.state.election(item.id.parse().ok()?)?;
        matches!(item.kind, AgendaKind::Motion | AgendaKind::Election).then_some(vote)
    }

    /// Returns the text of an item's question, in the reader's language if its `first` vote has that, or else with its corrections.
    fn text_of<'b>(&'b self, item: &AgendaItem, first: &'b ElectionState) -> &'b str {
        let translation = first.terms().languages().and_then(|languages| languages.translation(self.language.as_str()));
        let translated = translation.and_then(|translation| Some(translation.contests.first()?.text.as_str()));
        if let Some(text) = translated.filter(|text| !text.is_empty()) {
            return text;
        }
        let latest = item.votes.last().and_then(|id| self.state.election(id.parse().ok()?));
        latest.map_or(first, |vote| &**vote).wording(&Wording::QuestionText { question: 0 }).unwrap_or_default()
    }

    /// Returns the id of a label, and an amendment's changes or else its whole wording.
    fn proposal(&self, amendment: &AmendmentModel) -> (&'static str, String) {
        let changes = declared::changes(&amendment.changes);
        if !(1..=MAX_LISTED_CHANGES).contains(&changes.len()) {
            return ("mail-figures-wording", amendment.wording.clone());
        }
        let sentences: Vec<_> = changes.iter().map(|(old, new)| self.language.change(old, new)).collect();
        ("mail-figures-changes", sentences.join(" "))
    }

    /// Lists the votes that were called and the decisions that stand, the oldest first. A casting vote belongs to its ballot.
    fn steps<'b>(&'b self, votes: &[String], decisions: &'b [DecisionModel]) -> Vec<(Position, Step<'b>)> {
        let counted = votes.iter().filter_map(|id| {
            let vote: &ElectionState = self.state.election(id.parse().ok()?)?;
            let call = vote.vote()?.call().filter(|_| vote.cancel_reason().is_none())?;
            Some((call.position, Step::Counted(vote)))
        });
        let declared = decisions.iter().filter(|decision| decision.retracted_at.is_none() && decision.contest.is_none());
        let declared = declared
            .filter_map(|decision| Some((self.meeting.proceedings().get(decision.number)?.position, Step::Declared(decision))));
        let mut all: Vec<_> = counted.chain(declared).collect();
        all.sort_by_key(|(at, _)| *at);
        all
    }

    /// Returns what to say of a vote's question, if its count is not the last word. A matter's only vote begins with the outcome.
    fn statement(&self, outcome: &QuestionOutcome, vote: &ElectionState, is_only_vote: bool) -> Option<Statement> {
        let tag = self.language.as_str();
        let round = outcome.round_of(&vote.id().to_string())?;
        let mut lines = vec![round.summary_in(tag)?.to_owned()];
        for decision in agenda::casting_votes(self.meeting, vote) {
            if decision.contest == Some(round.contest) {
                lines.push(declared::sentence(*self.language, &decision));
                lines.push(declared::chairs_word(*self.language, &decision));
            }
        }
        if is_only_vote {
            let summary = outcome.summary_in(tag);
            lines.retain(|line| !summary.contains(line.as_str()));
            lines.insert(0, summary.to_owned());
        }
        Some(Statement { contest: round.contest, text: lines.join("\n") })
    }

    fn declaration(&self, decision: &DecisionModel) -> String {
        let vote = self.vote_decided_by(decision);
        let mut lines = vec![agenda::decision_sentence(decision, vote, *self.language)];
        let rules = agenda::decision_rules(decision, vote, *self.language);
        if !rules.is_empty() {
            lines.push(rules.join(" "));
        }
        lines.push(declared::chairs_word(*self.language, decision));
        lines.join("\n")
    }

    /// Returns the round whose rules apply to a decision. Only the ledger says which that is.
    fn vote_decided_by(&self, decision: &DecisionModel) -> Option<&ElectionState> {
        let Proceeding::Decision(recorded) = &self.meeting.proceedings().get(decision.number)?.proceeding else { return None };
        let vote: &ElectionState = self.state.election(recorded.subject.vote())?;
        (vote.meeting_id() == Some(self.meeting.id())).then_some(vote)
    }
}
