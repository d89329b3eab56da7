//! Gathers the minutes of an election or a meeting from the ledger. The crate `voting-minutes` words them and makes the file.

mod attendance;
mod course;
mod item;
mod meeting;
mod outcome;
mod own_rules;
mod question;
mod sheets;

use chrono::{Datelike, TimeZone, Timelike};
use chrono_tz::Tz;
use voting_api::codes::Code;
use voting_api::{
    ElectionPartner, MinutesText, PASS_FRAGMENT, PostWithoutVote, QuestionOutcome, ReplacedElection, ResultAccount, RollRepair,
    RollUnits, Scale,
};
use voting_core::codec::Canonical as _;
use voting_core::election::{Phase, SecrecyLevel};
use voting_core::entry::{Determination, Wording};
use voting_core::state::{ElectionState, QuorumCount};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::corrections::corrections;
use voting_gateway_elections::partner_words::PartnerWords;
use voting_gateway_elections::{remarks, review};
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::counted_voters;
use voting_gateway_mail::template;
use voting_gateway_rolls::organisation::{Colour, Organisation};
use voting_minutes::proceedings::Entry;
use voting_minutes::{
    Count, Election, Headcount, Incident, Language, Logo, Minutes, Particulars, Partner, Quorum, Secrecy, Subject, Time, Units,
    Verification,
};

use self::course::{Course, ballot};
use self::meeting::{RollCalls, in_order_of_call};

/// The colour of headings if the organisation has chosen none.
const DEFAULT_COLOUR: Colour = Colour([0x1f, 0x3a, 0x5f]);

/// For whom minutes are written.
#[derive(Clone, Copy)]
pub struct Reader {
    language: Language,
    zone: Tz,
}

/// The kind of file that minutes are written as.
#[derive(Clone, Copy)]
pub enum Format {
    Pdf,
    /// For word processors.
    Docx,
}

/// What minutes say about people. None of it is on the ledger.
pub struct Personal {
    pub names: RollCalls,
    pub text: MinutesText,
}

/// What minutes say about the server.
pub struct Issuer<'a> {
    pub ledgers: &'a Ledgers,
    pub organisation: &'a Organisation,
    /// Stands in for the organisation's name until that is set.
    pub office: &'a str,
    /// The address of the pages, without a final slash.
    pub home: String,
    /// What the weights of the roll stand for.
    pub units: RollUnits,
    pub is_single_server: bool,
    /// What the election replaces, as far as every reader may know it.
    pub replaces: Option<ReplacedElection>,
    /// The partner of the election, or of its meeting.
    pub partner: Option<ElectionPartner>,
    /// The repairs of the roll.
    pub repairs: Vec<RollRepair>,
    pub is_roll_outdated: bool,
    /// What stands on each question of an election, or of a meeting's vote. A meeting has none.
    pub outcomes: Vec<QuestionOutcome>,
    /// The posts of an election that needed no vote.
    pub posts_without_vote: Vec<PostWithoutVote>,
    pub now: Timestamp,
}

impl Issuer<'_> {
    /// Returns the minutes of a counted election or of a meeting. The caller has checked who may see them.
    pub async fn minutes(
        &self,
        election: &ElectionState,
        personal: Personal,
        reader: Reader,
        format: Format,
    ) -> Result<Vec<u8>, Problem> {
        review::prepare(self.ledgers, election.id()).await;
        let (subject, mut particulars) = self.contents(election, personal, reader)?;
        particulars.remarks.extend(self.replacements(election, reader).await?);
        let texts = template::with_corrected_titles(election, reader.language.tag());
        // A vote is verified with its meeting.
        let id = election.meeting_id().unwrap_or_else(|| election.id());
        let verification = Verification {
            address: format!("{}/app/elections/{id}/board", self.home),
            id: id.to_string(),
            network: self.ledgers.genesis().digest().to_string(),
        };
        let organisation = self.letterhead().await?;
        let description = corrected_text(&texts.description, Wording::Description, election).to_owned();
        let minutes = Minutes { organisation, title: texts.title, description, subject, verification };
        particulars.units = if self.units.is_known() { Units::Decimals(self.units.scale().decimals()) } else { Units::Unknown };
        particulars.has_weak_threshold = election.definition().secrecy.has_weak_threshold();
        particulars.is_single_server = self.is_single_server;
        let write = move || match format {
            Format::Pdf => minutes.to_pdf_with(reader.language, &particulars).map_err(|error| error.to_string()),
            Format::Docx => minutes.to_docx(reader.language, &particulars).map_err(|error| error.to_string()),
        };
        tokio::task::spawn_blocking(write).await.map_err(Problem::internal)?.map_err(Problem::internal)
    }

    fn contents(&self, election: &ElectionState, personal: Personal, reader: Reader) -> Result<(Subject, Particulars), Problem> {
        let mut particulars = Particulars::default();
        // The meeting and its votes must be of the same moment, or a vote could lack its item.
        let state = self.ledgers.chains().of(election.id()).replica.state();
        let corrected = corrections(&state, election.id());
        let words = template::Language::from(reader.words());
        particulars.remarks = remarks::paragraphs(self.replaces.as_ref(), &corrected, words, reader.zone);
        particulars.remarks.extend(remarks::repairs(&self.repairs, self.is_roll_outdated, words, reader.zone));
        particulars.remarks.extend(template::own_rules::struck(election, reader.words()));
        if let Some(partner) = &self.partner {
            let worded = PartnerWords { state: &state, election, partner, language: words, zone: reader.zone };
            particulars.remarks.extend(worded.reservations(self.now));
            particulars.remarks.extend(worded.no_objections(self.now));
            particulars.partner = Some(without_pass(partner));
        }
        if !election.is_meeting() {
            let mut entry = match election.meeting_id().and_then(|id| state.election(id)) {
                Some(meeting) => {
                    Course { reader, state: &state, meeting, called: Vec::new(), text: &personal.text }.casting_votes(election)
                }
                None => ballot(0),
            };
            entry.own_rules = own_rules::of(election, self.units.scale(), false, reader.words());
            entry.summaries = outcome::summaries(&self.outcomes, &election.id().to_string(), reader);
            particulars.proceedings.entries = outcome::posts(&self.posts_without_vote, reader);
            particulars.proceedings.entries.extend(outcome::entries(&self.outcomes, true, reader));
            particulars.proceedings.entries.push(Entry::Ballot(entry));
            particulars.majorities_include_absent = includes_absent(election);
            return Ok((Subject::Election(reader.election(election)?), particulars));
        }
        let meeting: &ElectionState = state.election(election.id()).ok_or_else(|| Problem::no_election(election.id()))?.as_ref();
        let votes: Vec<_> = state.votes_of(meeting).cloned().collect();
        let mut recorded = reader.meeting(meeting, &votes, personal.names);
        let called = in_order_of_call(votes.iter()).into_iter().map(|(vote, call)| (vote.id(), call)).collect();
        let course = Course { reader, state: &state, meeting, called, text: &personal.text };
        particulars.proceedings = course.proceedings(&mut recorded);
        for entry in &mut particulars.proceedings.entries {
            if let Entry::Ballot(entry) = entry
                && let Some(vote) = course.called.get(entry.vote).and_then(|(id, _)| state.election(*id))
            {
                entry.withdrawals = reader.withdrawals(vote);
                entry.own_rules = own_rules::of(vote, self.units.scale(), entry.amendment.is_some(), reader.words());
            }
        }
        particulars.held = reader.held(&state, &votes);
        particulars.majorities_include_absent = votes.iter().any(|vote| includes_absent(vote));
        Ok((Subject::Meeting(recorded), particulars))
    }

    /// Says how many ballots were replaced from another device, in an election or in each vote of a meeting.
    async fn replacements(&self, election: &ElectionState, reader: Reader) -> Result<Vec<String>, Problem> {
        let words = reader.words();
        let sentence = |voters: u64| words.say("result-replaced-elsewhere", &[("voters", &words.number(voters))]);
        let mut remarks = Vec::new();
        let voters = self.ledgers.replaced_elsewhere(election).await?;
        if voters > 0 {
            remarks.push(sentence(voters));
        }
        for vote in self.ledgers.votes_of(election) {
            let voters = self.ledgers.replaced_elsewhere(&vote).await?;
            if voters > 0 {
                let title = template::with_corrected_titles(&vote, reader.language.tag()).title;
                remarks.push(words.say("result-change-in-question", &[("title", &title), ("sentence", &sentence(voters))]));
            }
        }
        Ok(remarks)
    }

    async fn letterhead(&self) -> Result<voting_minutes::Organisation, Problem> {
        let (profile, logo) = (self.organisation.profile().await?, self.organisation.logo().await?);
        Ok(voting_minutes::Organisation {
            name: if profile.name.is_empty() { self.office.to_owned() } else { profile.name },
            address: profile.address,
            colour: Colour::parse(&profile.colour).unwrap_or(DEFAULT_COLOUR).readable_on(Colour::WHITE).0,
            logo: logo.map(|logo| Logo { width: logo.width, height: logo.height, jpeg: logo.jpeg }),
        })
    }
}

impl Reader {
    /// Reads a request's language and time zone. `usual` are the server's, for a request that names none.
    pub fn new(language: Option<&str>, zone: Option<&str>, usual: (&str, Tz)) -> Result<Self, Problem> {
        let unknown_language = || {
            let tags: Vec<_> = Language::all().map(Language::tag).collect();
            Problem::invalid_at("language", format!("minutes are available in these languages: {}", tags.join(", ")))
        };
        let unknown_zone =
            |_| Problem::invalid_at("time_zone", "unknown time zone: write it like `Europe/Vienna`").translated("reason-zone", &[]);
        Ok(Self {
            language: match language {
                Some(tag) => Language::find(tag).ok_or_else(unknown_language)?,
                None => Language::find(usual.0).unwrap_or(Language::ENGLISH),
            },
            zone: zone.map_or(Ok(usual.1), str::parse).map_err(unknown_zone)?,
        })
    }

    /// Returns the wording for the places where the minutes' model takes a free text.
    fn words(self) -> voting_wording::Language {
        voting_wording::Language::find(self.language.tag()).unwrap_or(voting_wording::Language::ENGLISH)
    }

    fn election(self, election: &ElectionState) -> Result<Election, Problem> {
        let not_counted = || Problem::new(Code::WrongPhase, "the minutes are available once the election is counted");
        Ok(Election {
            count: self.count(election).ok_or_else(not_counted)?,
            opened: self.entered(election, Phase::Open),
            closed: self.entered(election, Phase::Closed),
            entitled: roll(election),
            voted: counted_voters(election),
            secrecy: secrecy(election),
            is_unpublished: election.phase() != Phase::Published,
        })
    }

    /// Returns the certified result, if there is one.
    fn count(self, election: &ElectionState) -> Option<Count> {
        let report = election.report().filter(|_| matches!(election.phase(), Phase::Tallied | Phase::Published))?;
        let texts = template::with_corrected_titles(election, self.language.tag());
        Some(Count {
            questions: accounts(election)
                .iter()
                .map(|account| question::of(account, election, &texts, self.words()))
                .collect::<Option<_>>()?,
            incidents: self.incidents(election),
            is_mixed: election.definition().is_mixed(),
            report: report.digest().to_string(),
            lot_seed: report.seed.to_string(),
        })
    }

    fn withdrawals(self, election: &ElectionState) -> Vec<Incident> {
        let texts = election.charter().definition_in(self.language.tag());
        let words = template::Language::from(self.words());
        let withdrawn = election.withdrawals().iter().map(|withdrawal| {
            let name = texts.option_name(withdrawal.contest, withdrawal.option).unwrap_or_default();
            let place = Wording::Option { question: withdrawal.contest, option: withdrawal.option };
            Incident::Withdrawal {
                at: self.time(withdrawal.timestamp),
                name: template::marked_name(name, place, election, words),
                reason: withdrawal.reason.clone(),
            }
        });
        let left_a_list = election.determinations().iter().filter_map(|determined| {
            let Determination::Withdrawal { contest, person, reason } = &determined.determination else { return None };
            let name = &election.terms().bylaws(usize::from(*contest)).candidates.get(usize::from(*person))?.name;
            Some(Incident::Withdrawal {
                at: self.time(determined.timestamp),
                name: template::marked_name(name, Wording::Person { question: *contest, person: *person }, election, words),
                reason: reason.clone(),
            })
        });
        withdrawn.chain(left_a_list).collect()
    }

    fn incidents(self, election: &ElectionState) -> Vec<Incident> {
        let added = election.roll_extensions().iter().map(|added| Incident::VotersAdded {
            at: self.time(added.timestamp),
            voters: added.voters,
            reason: added.reason.clone(),
        });
        let restored = election.restores().iter().map(|restore| Incident::Restore {
            at: self.time(restore.timestamp),
            copied: self.time(restore.copied_at),
            may_have_lost_ballots: restore.may_have_lost_ballots(),
            extended_until: restore.until.map(|until| self.time(until)),
        });
        added.chain(self.withdrawals(election)).chain(restored).collect()
    }

    /// Returns when an election entered a phase.
    fn entered(self, election: &ElectionState, phase: Phase) -> Option<Time> {
        election.entered(phase).map(|act| self.time(act.timestamp))
    }

    fn time(self, at: Timestamp) -> Time {
        let utc = i64::try_from(at.as_millis()).ok().and_then(chrono::DateTime::from_timestamp_millis).unwrap_or_default();
        let at = self.zone.from_utc_datetime(&utc.naive_utc());
        Time { date: (at.year(), at.month(), at.day()), clock: (at.hour(), at.minute()), zone: at.format("%Z").to_string() }
    }
}

/// Returns a text as it was last corrected. A translation stays as it is, because only the original is corrected.
fn corrected_text<'a>(text: &'a str, place: Wording, election: &'a ElectionState) -> &'a str {
    match election.wording(&place) {
        Some(corrected) if election.original_wording(&place) == Some(text) => corrected,
        _ => text,
    }
}

/// Minutes are filed and passed on, so they do not open a members-only page.
fn without_pass(ElectionPartner { partner, page, .. }: &ElectionPartner) -> Partner {
    let address = page.split_once(PASS_FRAGMENT).map(|(address, _)| address);
    Partner::new(partner.name.as_str(), address.unwrap_or(page)).for_members(address.is_some())
}

/// The minutes apply the roll's units themselves.
fn accounts(election: &ElectionState) -> Vec<ResultAccount> {
    ResultAccount::of_election(election, Scale::WHOLE)
}

fn includes_absent(election: &ElectionState) -> bool {
    let accounts = ResultAccount::without_review(election, Scale::WHOLE);
    accounts.iter().filter_map(|account| account.majority).any(|majority| majority.includes_absent)
}

const fn headcount(members: voting_core::election::Headcount) -> Headcount {
    Headcount { people: members.voters, votes: members.weight }
}

const fn quorum(count: QuorumCount) -> Quorum {
    Quorum { needed: headcount(count.needed), counted: headcount(count.counted) }
}

/// Those on the roll, without any who were struck from it.
fn roll(election: &ElectionState) -> Headcount {
    let roll = election.roll();
    Headcount { people: roll.voters, votes: roll.weight.unwrap_or(roll.voters) }
}

fn secrecy(election: &ElectionState) -> Secrecy {
    let secrecy = &election.definition().secrecy;
    match (secrecy.trustees(), secrecy.level()) {
        (None, _) => Secrecy::Open,
        (Some(_), SecrecyLevel::Secret) => Secrecy::Server,
        (Some(board), _) => Secrecy::Trustees {
            names: board.trustees.iter().map(|trustee| trustee.name.clone()).collect(),
            threshold: board.threshold,
        },
    }
}
