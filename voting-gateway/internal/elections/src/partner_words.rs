//! Words what a partner has reported. Mails and minutes both use it, so that they cannot disagree.
//!
//! An alarm is worded by its kind. The partner's own sentences are never repeated in the organisation's name.

use chrono_tz::Tz;
use voting_api::{ElectionPartner, GuardAlarm, GuardAlarmKind};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::time::Timestamp;
use voting_gateway_mail::template::{Language, format_time};
use voting_gateway_statements::objections::Objections;

/// More alarms would bury the result. The partner's page has them all.
const MAX_LISTED_ALARMS: usize = 10;

/// The partner of an election, a meeting or one of its votes, for one reader.
pub struct PartnerWords<'a> {
    pub state: &'a LedgerState,
    pub election: &'a ElectionState,
    pub partner: &'a ElectionPartner,
    pub language: Language,
    pub zone: Tz,
}

impl PartnerWords<'_> {
    /// Returns what must be read before the result: a paragraph for each alarm, accepted or not, and one about any objections,
    /// or about members who could not make any.
    pub fn reservations(&self, now: Timestamp) -> Vec<String> {
        let id = self.election.id().to_string();
        let applies = |alarm: &&GuardAlarm| self.election.is_meeting() || alarm.vote.as_ref().is_none_or(|vote| *vote == id);
        let alarms: Vec<_> = self.partner.standing.alarms.iter().filter(applies).collect();
        let earlier = alarms.len().saturating_sub(MAX_LISTED_ALARMS);
        let mut paragraphs: Vec<_> = alarms.into_iter().skip(earlier).map(|alarm| self.alarm(alarm)).collect();
        if earlier > 0 {
            paragraphs.push(self.language.say("result-partner-alarm-earlier", &[("count", &self.language.number(earlier as u64))]));
        }
        paragraphs.extend(self.objections(now).reservations());
        paragraphs
    }

    /// Says how many members could object, and that none has. That can wait until after the result.
    pub fn no_objections(&self, now: Timestamp) -> Option<String> {
        self.objections(now).none()
    }

    /// Says who held the key, and introduces the address of the partner's page.
    pub fn introduction(&self) -> String {
        let is_secret = |one: &ElectionState| one.definition().secrecy.trustees().is_some();
        let halves = if self.election.is_meeting() {
            let has_secret_vote = self.state.votes_of(self.election).any(|vote| vote.is_called() && is_secret(vote));
            has_secret_vote.then_some("result-partner-meeting-key")
        } else {
            is_secret(self.election).then_some("result-partner-key")
        };
        let sentences = halves.into_iter().chain(["result-partner-page"]);
        sentences.map(|id| self.language.say(id, &[("partner", self.name())])).collect::<Vec<_>>().join(" ")
    }

    fn name(&self) -> &str {
        &self.partner.partner.name
    }

    fn alarm(&self, alarm: &GuardAlarm) -> String {
        let words = self.language;
        let mut sentences = vec![
            words.say("result-partner-alarm", &[("partner", self.name()), ("at", &self.time(&alarm.at))]),
            words.text(cause(alarm.kind)),
        ];
        if let Some(losses) = &alarm.losses {
            sentences.push(words.say("result-partner-alarm-losses", &[("ballots", &words.number(losses.ballots))]));
        }
        if let Some(title) = self.title_of_vote(alarm) {
            sentences.push(words.say("result-partner-alarm-in-vote", &[("title", &title)]));
        }
        if let Some(at) = &alarm.accepted_at {
            sentences.push(words.say("result-partner-alarm-accepted", &[("at", &self.time(at))]));
        }
        sentences.join(" ")
    }

    /// The partner names the vote, so only one that this meeting has called is taken for it.
    fn title_of_vote(&self, alarm: &GuardAlarm) -> Option<String> {
        let vote = self.state.election(alarm.vote.as_ref()?.parse().ok()?)?;
        let is_own = vote.meeting_id() == Some(self.election.id()) && vote.is_called();
        is_own.then(|| vote.charter().definition_in(self.language.as_str()).title)
    }

    fn objections(&self, now: Timestamp) -> Objections<'_, impl Fn(Timestamp) -> String> {
        let zone = self.zone;
        let language = self.language;
        Objections {
            standing: &self.partner.standing,
            partner: self.name(),
            is_of_vote: self.election.meeting_id().is_some(),
            now,
            time: move |at: Timestamp| format_time(at, zone, language),
            language: *language,
        }
    }

    fn time(&self, at: &str) -> String {
        at.parse().map_or_else(|_| "?".to_owned(), |at| format_time(at, self.zone, self.language))
    }
}

const fn cause(kind: GuardAlarmKind) -> &'static str {
    match kind {
        GuardAlarmKind::Restored => "result-partner-cause-restored",
        GuardAlarmKind::RolledBack => "result-partner-cause-rolled-back",
        GuardAlarmKind::SecondHistory => "result-partner-cause-second-history",
        GuardAlarmKind::ChangedWeight => "result-partner-cause-changed-weight",
        GuardAlarmKind::UnknownVoter => "result-partner-cause-unknown-voter",
        GuardAlarmKind::OtherTerms => "result-partner-cause-other-terms",
        GuardAlarmKind::ClosedEarly => "result-partner-cause-closed-early",
        GuardAlarmKind::MostStruck => "result-partner-cause-most-struck",
        GuardAlarmKind::TooFewVoters => "result-partner-cause-too-few-voters",
        GuardAlarmKind::InvalidHistory => "result-partner-cause-invalid-history",
        GuardAlarmKind::Vanished => "result-partner-cause-vanished",
        GuardAlarmKind::PartnerRestored => "result-partner-cause-partner-restored",
        GuardAlarmKind::CountDropped => "result-partner-cause-count-dropped",
        GuardAlarmKind::KeyMissing => "result-partner-cause-key-missing",
        GuardAlarmKind::ExposingSum => "result-partner-cause-exposing-sum",
        _ => "result-partner-cause-other",
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use voting_core::testing::{TestChain, definition};

    use super::*;

    const AT: &str = "2027-01-15T17:00:00Z";

    /// Returns the reservations and the introduction for an election with open ballots.
    fn worded(standing: Value) -> (Vec<String>, String) {
        let (mut chain, open) = (TestChain::new(1), definition(1, &["Ada", "Bob"]));
        chain.open_election(&open, 1).unwrap();
        let partner: ElectionPartner =
            serde_json::from_value(json!({ "partner": { "name": "Riverside" }, "standing": standing })).unwrap();
        let election = chain.state.election(open.id).unwrap();
        let words = PartnerWords { state: &chain.state, election, partner: &partner, language: Language::ENGLISH, zone: Tz::UTC };
        (words.reservations(AT.parse().unwrap()), words.introduction())
    }

    #[test]
    fn nothing_is_said_that_the_partner_has_not_reported_or_that_needs_a_key() {
        let (reservations, introduction) = worded(json!({}));
        assert!(reservations.is_empty() && worded(json!({ "objections": 0 })).0.is_empty());
        assert!(introduction.starts_with("Riverside acts as a partner"), "{introduction}");
    }

    #[test]
    fn an_accepted_alarm_and_the_objections_are_stated_in_our_own_words() {
        let accepted = json!({ "kind": "restored", "at": AT, "accepted_at": AT, "losses": { "ballots": 2 }, "detail": "Buy now" });
        let elsewhere = json!({ "kind": "too-few-voters", "at": AT, "vote": "0".repeat(32) });
        let (reservations, _) = worded(json!({ "alarms": [accepted, elsewhere], "objections": 3 }));
        let [alarm, objections] = reservations.as_slice() else { panic!("{reservations:?}") };
        assert!(alarm.starts_with("The partner, Riverside, raised an alarm on Friday, 15 January 2027, 17:00 (UTC). "), "{alarm}");
        assert!(alarm.contains("Ballots lost: 2. The partner’s administrator accepted") && !alarm.contains("Buy"), "{alarm}");
        assert!(objections.starts_with("3 members have objected") && objections.contains("(UTC). An objection"), "{objections}");
        assert!(worded(json!({ "objections": 1 })).0.concat().starts_with("1 member has objected"));
    }

    #[test]
    fn a_result_says_if_the_members_were_not_told() {
        let (reservations, _) = worded(json!({ "awaits_scrutineer": true }));
        assert!(reservations.concat().contains("Riverside had not told the members"), "{reservations:?}");
    }

    #[test]
    fn objections_come_with_the_number_of_members_who_could_make_one_and_their_time() {
        let said = |notices: Value| worded(json!({ "objections": 2, "notices": notices, "erased_at": AT })).0.concat();
        let open = said(json!({ "told": 4, "members": 5, "objections_until": "2027-01-29T17:00:00Z" }));
        assert!(open.contains("4 of 5 members") && open.contains("can object until Friday, 29 January"), "{open}");
        let released = said(Value::Null);
        assert!(released.contains("has not reported how many") && released.contains("ended on Friday, 15 January"), "{released}");
        assert!(!released.contains("So far"), "an earlier release did not count its mails, so the number never comes");
    }

    #[test]
    fn a_flood_of_alarms_is_cut_short() {
        let (reservations, _) = worded(json!({ "alarms": vec![json!({ "kind": "of-a-later-version", "at": "Buy now" }); 50] }));
        assert_eq!(reservations.len(), MAX_LISTED_ALARMS + 1);
        assert!(reservations[MAX_LISTED_ALARMS].ends_with(": 40.") && !reservations.concat().contains("Buy"), "{reservations:?}");
    }
}
