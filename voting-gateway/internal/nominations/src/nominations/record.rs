//! Writes the record of closed nominations, and erases a member from it.
//!
//! The record is not stored, but written from the book whenever it is asked for. Charters have its hash, so these texts must never
//! change. A test pins them.

use serde::Serialize;
use voting_api::full::Fields;
use voting_api::{NominationEntry, NominationRecord};
use voting_core::ids::Digest;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::to_json;

use super::book::{Book, Closing, Nomination, Signed, Support};
use super::person::DataSubject;

fn entry(salt: Digest, erased: Option<Digest>, text: String) -> NominationEntry {
    let entry = match erased {
        Some(hash) => Fields::<NominationEntry> { salt: None, text: None, erased: Some(hash.to_string()) },
        None => Fields::<NominationEntry> { salt: Some(salt.to_string()), text: Some(text), erased: None },
    };
    entry.build()
}

fn json(value: &impl Serialize) -> String {
    String::from_utf8_lossy(&to_json(value).unwrap_or_default()).into_owned()
}

const fn how(on_paper: bool) -> &'static str {
    if on_paper { "on paper, recorded at" } else { "at" }
}

fn signed_entry(did: &str, number: u32, by: &Signed, more: &str) -> NominationEntry {
    let text = format!("Nomination {number} was {did} by {} ({}) {} {}{more}", by.name, by.label, how(by.on_paper), by.at);
    entry(by.salt, by.erased, text)
}

fn proposer_entry(number: u32, proposer: &Signed) -> NominationEntry {
    signed_entry("proposed", number, proposer, "")
}

fn support_entry(number: u32, support: &Support) -> NominationEntry {
    let groups = if support.values.is_empty() { String::new() } else { format!("\nGroups: {}", support.values.join("; ")) };
    signed_entry("supported", number, &support.by, &groups)
}

/// Returns all that remains of a name whose entry this was.
fn erased(entry: &NominationEntry) -> Result<Signed, Problem> {
    let erased = Some(entry.hash().map_err(Problem::internal)?);
    Ok(Signed {
        label: String::new(),
        name: String::new(),
        fingerprint: None,
        at: Timestamp::default(),
        on_paper: false,
        salt: Digest::ZERO,
        erased,
    })
}

fn is_by(signed: &Signed, subject: &DataSubject) -> bool {
    signed.erased.is_none() && subject.is(signed.person())
}

fn is_for(nomination: &Nomination, subject: &DataSubject) -> bool {
    nomination.nominated_member().is_some_and(|nominee| subject.is(nominee))
}

impl Book {
    pub(super) fn record(&self, closing: &Closing) -> NominationRecord {
        let mut entries = vec![self.call_entry(closing)];
        for nomination in &self.nominations {
            entries.push(nomination_entry(nomination, Some(closing)));
            entries.extend(nomination.proposer.iter().map(|proposer| proposer_entry(nomination.number, proposer)));
            entries.extend(nomination.supports.iter().map(|support| support_entry(nomination.number, support)));
        }
        Fields::<NominationRecord> { election: self.election.to_string(), salt: self.call.salts[0].to_string(), entries }.build()
    }

    fn call_entry(&self, closing: &Closing) -> NominationEntry {
        let call = &self.call;
        let mut lines = vec![
            format!("Nominations were called for at {}, and closed at {}", call.called_at, closing.at),
            format!("Deadline: {}; for consent and support: {}", call.deadline, call.support_deadline),
        ];
        lines.extend(call.moves.iter().map(|(at, deadline)| format!("Until {at}, the deadline was {deadline}")));
        if !call.posts.is_empty() {
            lines.push(format!("Candidates: supporters needed: {}; rules: {}", call.needed, json(&call.rules)));
        }
        if call.takes_motions {
            lines.push(format!("Motions: supporters needed: {}; rules: {}", call.needed_for_motions, json(call.rules_for(None))));
        }
        for (post, slate) in call.posts.iter().zip(&closing.slates) {
            let (candidates, outcome) = (json(&slate.candidates), json(&slate.outcome));
            lines.push(format!(
                "Post {}: {}; seats: {}; candidates: {candidates}; outcome: {outcome}",
                post.number, post.title, slate.seats
            ));
        }
        lines.extend((!call.message.is_empty()).then(|| format!("Message:\n{}", call.message)));
        entry(call.salts[1], None, lines.join("\n"))
    }

    /// Returns the texts of a nomination's entries that are about this member. A motion's words are its proposer's.
    pub(super) fn entries_about(&self, nomination: &Nomination, subject: &DataSubject) -> Vec<String> {
        let proposer = nomination.proposer.as_ref().filter(|proposer| is_by(proposer, subject));
        let is_own = is_for(nomination, subject) || (nomination.post.is_none() && proposer.is_some());
        let mut entries = Vec::new();
        entries.extend(is_own.then(|| nomination_entry(nomination, self.call.closing.as_ref())));
        entries.extend(proposer.map(|proposer| proposer_entry(nomination.number, proposer)));
        let supports = nomination.supports.iter().filter(|support| is_by(&support.by, subject));
        entries.extend(supports.map(|support| support_entry(nomination.number, support)));
        entries.into_iter().filter_map(|entry| entry.text).collect()
    }

    /// Returns the nominations that name a member, without that member. An admitted candidate stays, as they do on the ballot.
    pub(super) fn without(&self, subject: &DataSubject) -> Result<Vec<Nomination>, Problem> {
        let mut all = Vec::new();
        for known in &self.nominations {
            let mut changed = known.clone();
            if let Some(proposer) = changed.proposer.as_mut().filter(|proposer| is_by(proposer, subject)) {
                *proposer = erased(&proposer_entry(known.number, proposer))?;
            }
            for support in changed.supports.iter_mut().filter(|support| is_by(&support.by, subject)) {
                *support = Support {
                    by: erased(&support_entry(known.number, support))?,
                    sequence: 0,
                    values: Vec::new(),
                    had_left: false,
                };
            }
            if is_for(known, subject) && !known.is_admitted() {
                let erased = Some(nomination_entry(known, self.call.closing.as_ref()).hash().map_err(Problem::internal)?);
                (changed.name, changed.text, changed.ballot_names) = (String::new(), String::new(), Vec::new());
                (changed.nominee, changed.photo, changed.decision) = (None, None, None);
                (changed.is_withdrawn, changed.salt, changed.erased) = (true, Digest::ZERO, erased);
            }
            if changed != *known {
                all.push(changed);
            }
        }
        Ok(all)
    }
}

fn nomination_entry(nomination: &Nomination, closing: Option<&Closing>) -> NominationEntry {
    let subject = nomination.post.map_or_else(|| "a motion".to_owned(), |post| format!("post {post}"));
    let mut lines =
        vec![format!("Nomination {}, for {subject}, made at {}: {}", nomination.number, nomination.proposed_at, nomination.name)];
    if let Some(nominee) = &nomination.nominee {
        let known_as =
            nominee.label.clone().unwrap_or_else(|| format!("no member; {}", nominee.email.as_deref().unwrap_or("no address")));
        lines.push(format!("Nominee: {} ({known_as})", nominee.name));
    }
    if let Some(answer) = nomination.answer() {
        lines.push(format!("{} {} {}", if answer.accepts { "Accepted" } else { "Declined" }, how(answer.on_paper), answer.at));
    }
    if !nomination.stands_for().is_empty() {
        lines.push(format!("Stands for the seats reserved for: {}", nomination.stands_for().join("; ")));
    }
    let counted = closing.and_then(|closing| closing.support.iter().find(|(number, _)| *number == nomination.number));
    lines.extend(counted.map(|(_, count)| format!("Supporters who count: {count}")));
    lines.extend(nomination.is_withdrawn.then(|| "Withdrawn".to_owned()));
    lines.extend(nomination.decision.as_ref().map(|decision| match &decision.refusal {
        Some(reason) => format!("Refused at {}: {reason}", decision.at),
        None => format!("Admitted at {}", decision.at),
    }));
    lines.extend(nomination.photo.map(|hash| format!("Photo: {hash}")));
    lines.extend((!nomination.text.is_empty()).then(|| format!("Text:\n{}", nomination.text)));
    entry(nomination.salt, nomination.erased, lines.join("\n"))
}
