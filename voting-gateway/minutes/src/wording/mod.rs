//! Puts minutes into words: what is said, in which order, and under which labels.

mod agenda;
mod decision;
mod figures;
mod held;
mod meeting;
mod partner;
mod question;
mod secretary;
mod sheets;
mod votes;

use voting_wording::Language;

use crate::document::{Block, Document, Role, Section};
use crate::model::{Count, Election, Headcount, Incident, Minutes, Quorum, Secrecy, Subject, TieBreak, Time, Verification};
use crate::particulars::Particulars;
use crate::partner::Partner;
use crate::proceedings::{Ballot, Entry};
use crate::units::Units;

/// A label and its value.
type Fact = (String, String);

pub(crate) fn document(minutes: &Minutes, particulars: &Particulars, texts: Language) -> Document {
    let Particulars {
        ref held,
        units,
        has_weak_threshold,
        is_single_server,
        majorities_include_absent,
        ref proceedings,
        ref remarks,
        ref partner,
    } = *particulars;
    let partner = partner.as_ref();
    let words =
        Words { texts, units, has_weak_threshold, majorities_include_absent, is_on_amendment: false, awaits_casting_vote: false };
    let title = texts.say("minutes-title", &[("title", &minutes.title)]);
    let mut opening = vec![Block::Text(Role::Title, title.clone()), Block::Text(Role::Body, minutes.description.clone())];
    let (body, hashes, chair) = match &minutes.subject {
        Subject::Election(election) => {
            opening.extend(words.election(election, partner));
            for entry in &proceedings.entries {
                if let Entry::Outcome(outcome) = entry {
                    opening.extend(words.final_outcome(outcome));
                }
            }
            let ballot =
                proceedings.entries.iter().find_map(|entry| if let Entry::Ballot(ballot) = entry { Some(ballot) } else { None });
            let ballot = ballot.cloned().unwrap_or_default();
            (words.questions(&election.count, &ballot), words.hashes(&election.count, &ballot), "minutes-sign-returning-officer")
        }
        Subject::Meeting(meeting) => {
            opening.extend(words.meeting(meeting, proceedings, partner));
            (words.body(meeting, proceedings, held), Vec::new(), "minutes-sign-chair")
        }
    };
    opening.extend(remarks.iter().map(|remark| Block::Text(Role::Body, remark.clone())));
    opening.extend(words.units_warning());
    opening.extend(secretary::opening(texts, proceedings));
    // The signatures share a section with the hashes, so that they never stand alone on a page.
    let mut closing = words.verification(&minutes.verification, hashes);
    let caveat = match &minutes.subject {
        Subject::Election(election) => election.is_unpublished.then_some("minutes-verify-unpublished"),
        Subject::Meeting(_) => (!held.is_empty()).then_some("minutes-verify-held"),
    };
    if let Some(caveat) = caveat {
        // Right under the heading, because it qualifies the instructions.
        closing.insert(1, words.paragraph(Role::Body, caveat));
    }
    closing.extend(partner.map(|partner| words.partners_page(partner)));
    let signatures = if partner.is_some() { "minutes-partner-single-server" } else { "minutes-verify-single-server" };
    closing.extend(is_single_server.then(|| words.paragraph(Role::Note, signatures)));
    closing.extend(words.units_for_auditors());
    closing.push(Block::Signatures(vec![
        texts.text("minutes-sign-place"),
        secretary::signatory(texts, chair, &proceedings.secretary.chair),
        secretary::signatory(texts, "minutes-sign-secretary", &proceedings.secretary.secretary),
    ]));
    let sections = [opening].into_iter().chain(body).chain([closing]).collect();
    Document { title, sections, missing_characters: texts.text("minutes-missing-characters") }
}

#[derive(Clone, Copy)]
struct Words {
    texts: Language,
    units: Units,
    has_weak_threshold: bool,
    majorities_include_absent: bool,
    /// Whether the motion of the vote in hand is an amendment to another.
    is_on_amendment: bool,
    /// Whether that vote has a tie that the chair may still decide.
    awaits_casting_vote: bool,
}

impl Words {
    fn fact(self, key: &str, value: String) -> Fact {
        (self.texts.text(key), value)
    }

    fn paragraph(self, role: Role, key: &str) -> Block {
        Block::Text(role, self.texts.text(key))
    }

    fn time(self, time: &Time) -> String {
        self.texts.time(on_the_clock(time))
    }

    fn period(self, from: &Time, to: &Time) -> String {
        self.texts.period(on_the_clock(from), on_the_clock(to))
    }

    fn election(self, election: &Election, partner: Option<&Partner>) -> Section {
        let Election { opened, closed, entitled, voted, secrecy, count, .. } = election;
        let period = opened.as_ref().zip(closed.as_ref()).map(|(from, to)| self.period(from, to));
        let mut facts: Vec<_> = period.map(|period| self.fact("minutes-facts-voting", period)).into_iter().collect();
        facts.push(self.fact("minutes-facts-entitled", self.headcount(*entitled)));
        facts.push(self.fact("minutes-facts-voted", self.turnout(*voted, entitled.people)));
        let halves = partner.map(|partner| self.halves_of_election(partner));
        facts.extend(self.secrecy("minutes-facts-ballot", secrecy, halves, count.is_mixed));
        facts.extend(self.incidents(&count.incidents));
        let warning = election.is_unpublished.then(|| self.paragraph(Role::Strong, "minutes-unpublished"));
        warning.into_iter().chain([Block::Facts(facts)]).collect()
    }

    /// `ballot` has the questions' own rules, and their casting votes if the election is a vote of a meeting.
    fn questions(self, Count { questions, .. }: &Count, ballot: &Ballot) -> Vec<Section> {
        let numbered = questions.iter().enumerate().map(|(at, question)| {
            let number = at as u64 + 1;
            let blocks = self.within(question).question(question, ballot, at);
            let title = if questions.len() > 1 { self.numbered(number, &question.title) } else { question.title.clone() };
            [Block::Text(Role::Heading, title)].into_iter().chain(blocks).collect()
        });
        numbered.collect()
    }

    fn numbered(self, number: u64, title: &str) -> String {
        self.texts.say("minutes-numbered", &[("number", &number.to_string()), ("title", title)])
    }

    fn headcount(self, Headcount { people, votes }: Headcount) -> String {
        let number = self.texts.number(people);
        if people == votes || number == self.weight(votes) {
            number
        } else {
            self.texts.say("minutes-weighted", &[("people", &number), ("votes", &self.weight(votes))])
        }
    }

    fn turnout(self, voted: u64, entitled: u64) -> String {
        let whole = u128::from(entitled.max(1));
        let tenths = (u128::from(voted) * 1000 + whole / 2) / whole;
        format!("{} ({})", self.texts.number(voted), self.texts.percent(&format!("{}.{}", tenths / 10, tenths % 10)))
    }

    /// Returns nothing if the quorum has no condition.
    fn quorum(self, quorum: Quorum) -> Option<String> {
        let Quorum { needed, counted } = quorum;
        let conditions =
            [("minutes-quorum-people", needed.people, counted.people), ("minutes-quorum-votes", needed.votes, counted.votes)];
        let worded = conditions.into_iter().filter(|(_, needed, _)| *needed > 0).map(|(key, needed, counted)| {
            let write = |figure| if key == "minutes-quorum-votes" { self.weight(figure) } else { self.texts.number(figure) };
            self.texts.say(key, &[("needed", &write(needed)), ("counted", &write(counted))])
        });
        let conditions = worded.collect::<Vec<_>>().join("; ");
        let key = if is_met(quorum) { "minutes-quorum-met" } else { "minutes-quorum-missed" };
        (!conditions.is_empty()).then(|| self.texts.say(key, &[("conditions", &conditions)]))
    }

    /// `halves` says that a partner held half the key. It stands in for the list of trustees.
    fn secrecy(self, label: &str, secrecy: &Secrecy, halves: Option<String>, is_mixed: bool) -> Vec<Fact> {
        let (mut level, trustees) = match (secrecy, halves) {
            (Secrecy::Open, _) => (self.texts.text("minutes-secrecy-open"), None),
            (Secrecy::Server, _) => (self.texts.text("minutes-secrecy-server"), None),
            (Secrecy::Trustees { .. }, Some(halves)) => (halves, None),
            (Secrecy::Trustees { names, threshold }, None) => {
                let level = self
                    .texts
                    .say("minutes-secrecy-trustees", &[("threshold", &threshold.to_string()), ("count", &names.len().to_string())]);
                (level, Some(self.fact("minutes-facts-trustees", self.texts.list(names))))
            }
        };
        if self.has_weak_threshold {
            level = format!("{level} {}", self.texts.text("minutes-secrecy-weak"));
        }
        if is_mixed {
            level = format!("{level} {}", self.texts.text("minutes-secrecy-mixed"));
        }
        [self.fact(label, level)].into_iter().chain(trustees).collect()
    }

    fn incidents(self, incidents: &[Incident]) -> Vec<Fact> {
        let texts = self.texts;
        let worded = incidents.iter().map(|incident| match incident {
            Incident::VotersAdded { at, voters, reason } => {
                let (voters, at) = (texts.number(*voters), self.time(at));
                self.fact(
                    "minutes-incident-added",
                    texts.say("minutes-incident-change", &[("what", &voters), ("at", &at), ("reason", reason)]),
                )
            }
            Incident::Withdrawal { at, name, reason } => self.fact(
                "result-withdrawn",
                texts.say("minutes-incident-change", &[("what", name), ("at", &self.time(at)), ("reason", reason)]),
            ),
            Incident::Restore { at, copied, may_have_lost_ballots, extended_until } => {
                let mut sentences = vec![
                    texts.say("minutes-incident-restored-at", &[("at", &self.time(at)), ("copied", &self.time(copied))]),
                    texts.text(if *may_have_lost_ballots { "minutes-incident-lost" } else { "minutes-incident-nothing-lost" }),
                ];
                sentences.extend(
                    extended_until.iter().map(|until| texts.say("minutes-incident-extended", &[("until", &self.time(until))])),
                );
                self.fact("minutes-incident-restored", sentences.join(" "))
            }
        });
        worded.collect()
    }

    fn hashes(self, count: &Count, ballot: &Ballot) -> Vec<Fact> {
        let has_lot = count.questions.iter().flat_map(|question| &question.ties).any(|tie| tie.by == TieBreak::Lot)
            || ballot.own_rules.iter().any(|(_, own)| own.has_lot);
        let seed = has_lot.then(|| self.fact("minutes-verify-lot-seed", count.lot_seed.clone()));
        [self.fact("minutes-verify-report", count.report.clone())].into_iter().chain(seed).collect()
    }

    fn verification(self, Verification { address, id, network }: &Verification, hashes: Vec<Fact>) -> Section {
        let facts = [self.fact("minutes-verify-id", id.clone()), self.fact("minutes-verify-network", network.clone())];
        vec![
            self.paragraph(Role::Heading, "minutes-verify-title"),
            Block::Text(Role::Body, self.texts.say("minutes-verify-how", &[("address", address)])),
            Block::Facts(facts.into_iter().chain(hashes).collect()),
        ]
    }
}

const fn is_met(Quorum { needed, counted }: Quorum) -> bool {
    counted.people >= needed.people && counted.votes >= needed.votes
}

fn in_a_line(parts: impl IntoIterator<Item = Option<String>>) -> String {
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

fn on_the_clock(Time { date, clock, zone }: &Time) -> voting_wording::Time<'_> {
    voting_wording::Time::new(*date, *clock, zone)
}
