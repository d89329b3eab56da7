//! The one examination of a charter and its electorate.

use voting_api::{ChangeRisk, RiskKind};
use voting_core::count::bylaws::{Base, Condition, Measure};
use voting_core::count::internal::QuestionRules;
use voting_core::election::{Charter, Contest};
use voting_core::text::{join_with_and, pluralize};

use super::candidates::shortages;
use super::electorate::Electorate;
use crate::weights::MIN_PEOPLE;

/// Returns all that may void the result of an election with this charter, or reveal votes through the number of voters.
pub(crate) fn examine(charter: &Charter, electorate: &Electorate) -> Vec<ChangeRisk> {
    let mut risks = Vec::new();
    let least = charter.definition.secrecy.trustees().map(|trustees| trustees.min_ballots);
    let ballots = electorate.total(0).online;
    if let Some(least) = least.filter(|least| ballots < *least) {
        let left = pluralize(ballots, "online ballot", "online ballots");
        let message = format!("this leaves {left}, but nothing can be decrypted with fewer than {least}");
        let mut risk = ChangeRisk::new(RiskKind::FewBallots, charter.definition.title.clone(), message);
        risk.left = ballots;
        risk.needed = least;
        risks.push(risk);
    }
    let rules = charter.rules();
    for question in questions(charter, &rules.contests, electorate) {
        if let Some(least) = least {
            risks.extend(question.few_answers(least));
            risks.extend(question.small_groups(least));
        }
        risks.extend(question.voters_in_no_group());
        risks.extend(question.out_of_reach());
        risks.extend(shortages(question.rules.contest, question.rules.bylaws));
    }
    risks
}

/// One question, and those who may answer it.
struct Question<'a> {
    rules: QuestionRules<'a>,
    electorate: &'a Electorate,
    /// The bit of its audience, or 0 if everybody may answer.
    audience: u32,
}

/// `contests` are the charter's, as the count sees them.
fn questions<'a>(charter: &'a Charter, contests: &'a [Contest], electorate: &'a Electorate) -> impl Iterator<Item = Question<'a>> {
    contests.iter().enumerate().map(move |(at, contest)| {
        // A vote on the agenda may number its audiences differently from its meeting.
        let audience = charter.terms.audience_name(at).map_or(0, |name| electorate.bit(name));
        Question { rules: charter.terms.rules_for(at, contest), electorate, audience }
    })
}

impl Question<'_> {
    fn risk(&self, kind: RiskKind, groups: u32, (left, needed): (u64, u64), what: &str) -> ChangeRisk {
        let title = &self.rules.contest.title;
        let mut risk = ChangeRisk::new(kind, title.clone(), format!("`{title}` {what}"));
        risk.groups = self.electorate.names(groups);
        risk.left = left;
        risk.needed = needed;
        risk
    }

    /// Those who may answer it are too few for a decryption, or too few to hide among each other. How many can vote is judged
    /// apart from how many have, or a change before the first ballots would seem harmless.
    fn few_answers(&self, least: u64) -> Vec<ChangeRisk> {
        let turnout = self.electorate.total(self.audience);
        if !self.electorate.is_closed && turnout.voters < least {
            let left = pluralize(turnout.voters, "voter", "voters");
            let what = format!("would have only {left}, and cannot be decrypted with fewer than {least} online ballots");
            return vec![self.risk(RiskKind::FewVoters, self.audience, (turnout.voters, least), &what)];
        }
        let mut risks = Vec::new();
        if self.audience != 0 && turnout.online < least {
            let left = pluralize(turnout.online, "online ballot", "online ballots");
            let what = format!("would have {left} from its group, and cannot be decrypted with fewer than {least}");
            risks.push(self.risk(RiskKind::FewAnswers, self.audience, (turnout.online, least), &what));
        }
        let most = self.electorate.most_online(turnout);
        if (least.max(1)..MIN_PEOPLE).contains(&most) {
            let what = format!("would have only {}, so its result may show how they voted", pluralize(most, "voter", "voters"));
            risks.push(self.risk(RiskKind::Revealing, self.audience, (most, MIN_PEOPLE), &what));
        }
        risks
    }

    /// The sums of groups can be subtracted from each other, and from the whole. So the ledger withholds a question unless the
    /// ballots in each combination of its groups are none or enough.
    fn small_groups(&self, least: u64) -> Vec<ChangeRisk> {
        let mut groups = 0;
        for view in self.rules.views().iter().filter(|view| view.has_sums) {
            groups |= view.among.as_deref().map_or(0, |name| self.electorate.bit(name));
        }
        if groups == 0 {
            return Vec::new();
        }
        let mut risks = Vec::new();
        for (class, turnout) in self.electorate.classes(0, groups) {
            let place = self.place(class, groups);
            let most = self.electorate.most_online(turnout);
            let why = format!("and the groups' sums would reveal the votes of fewer than {least}");
            if !self.electorate.is_closed && (1..least).contains(&turnout.voters) {
                let what =
                    format!("could get no result: only {} {place}, {why}", pluralize(turnout.voters, "voter is", "voters are"));
                risks.push(self.risk(RiskKind::SmallGroup, class, (turnout.voters, least), &what));
            } else if (1..least).contains(&turnout.online) {
                let end = if self.electorate.is_closed { "would get no result" } else { "gets no result unless more vote" };
                let ballots = pluralize(turnout.online, "ballot is", "ballots are");
                let what = format!("{end}: only {ballots} from voters {place}, {why}");
                risks.push(self.risk(RiskKind::FewInGroup, class, (turnout.online, least), &what));
            }
            if (least.max(1)..MIN_PEOPLE).contains(&most) {
                let voters = pluralize(most, "voter", "voters");
                let what = format!("would have only {voters} {place}, so the groups' sums may show how they voted");
                risks.push(self.risk(RiskKind::Revealing, class, (most, MIN_PEOPLE), &what));
            }
        }
        risks
    }

    fn place(&self, class: u32, groups: u32) -> String {
        let quoted: Vec<_> = self.electorate.names(class).iter().map(|name| format!("`{name}`")).collect();
        if class == 0 {
            "in none of its groups".to_owned()
        } else if class == groups {
            format!("in {}", join_with_and(&quoted))
        } else {
            format!("in {} and in none of its other groups", join_with_and(&quoted))
        }
    }

    fn voters_in_no_group(&self) -> Option<ChangeRisk> {
        let mut groups = 0;
        for name in self.rules.bylaws.groups() {
            groups |= self.electorate.bit(name);
        }
        let voters = self.electorate.classes(self.audience, groups).get(&0)?.voters;
        if groups == 0 || voters == 0 {
            return None;
        }
        let who = pluralize(voters, "voter", "voters");
        let what = format!("has conditions for groups, and {who} would be in none of them, so their votes count towards no group");
        Some(self.risk(RiskKind::NoGroup, 0, (voters, 0), &what))
    }

    /// Returns the quorums and majorities that are missed even if all who still can vote do so, and vote alike.
    fn out_of_reach(&self) -> Vec<ChangeRisk> {
        let mut risks = Vec::new();
        for condition in &self.rules.conditions() {
            let group = condition.among.as_deref().map_or(0, |name| self.electorate.bit(name));
            let (most, needed) = self.reach(condition, self.audience | group);
            if most < needed {
                let bar = if condition.measure.is_per_option() { "majority" } else { "quorum" };
                let among = condition.among.as_ref().map(|name| format!(" among `{name}`")).unwrap_or_default();
                let what = format!("could no longer reach its {bar}{among}");
                risks.push(self.risk(RiskKind::OutOfReach, group, (most, needed), &what));
            }
        }
        risks
    }

    /// Returns the most that a condition's figure can still be among the voters in these audiences, and the least that it needs.
    fn reach(&self, condition: &Condition, audiences: u32) -> (u64, u64) {
        let each = if condition.measure == Measure::Votes { u64::from(self.rules.contest.max_score.max(1)) } else { 1 };
        let counts_heads = self.rules.counts_heads(condition);
        let mut entitled = 0_u64;
        let mut most = 0_u64;
        for (voter, turnout) in self.electorate.within(audiences) {
            let weight = if counts_heads { 1 } else { voter.weight };
            let ballots = if self.electorate.is_closed { turnout.online + turnout.on_paper } else { turnout.voters };
            entitled = entitled.saturating_add(weight.saturating_mul(turnout.voters));
            most = most.saturating_add(weight.saturating_mul(ballots));
        }
        let needed = match condition.base() {
            None => condition.needs.needed(1),
            Some(Base::Entitled) => condition.needs.needed(u128::from(entitled) * u128::from(each)),
            Some(Base::RootOfEntitled) => condition.needs.needed_of_root(entitled),
            // Those who vote can reach any share of themselves, if there are any.
            Some(_) => u128::from(condition.measure.is_per_option()),
        };
        (most.saturating_mul(each), u64::try_from(needed).unwrap_or(u64::MAX))
    }
}
