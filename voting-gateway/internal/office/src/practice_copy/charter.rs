//! Marks a charter as a practice, and fits its fixed numbers to the invented roll.

use voting_api::is_kept_place;
use voting_core::count::bylaws::{Bar, Bylaws, Labelled};
use voting_core::election::{Charter, Contest, MAX_TITLE_BYTES, ProxyRules, Quorum, Terms};
use voting_core::entry::Procedure;
use voting_gateway_elections::elections::own_rules::{is_given, needed_labels};
use voting_gateway_mail::template::Language;

/// Marks the title and its translations. Minutes, letters, mails and the bundle all take it from there.
pub(super) fn marked(Charter { mut definition, terms }: Charter, language: Language) -> Charter {
    definition.title = marked_title(&definition.title, language);
    let mut languages = terms.languages().cloned();
    let translations = languages.iter_mut().flat_map(|languages| &mut languages.translations);
    for translation in translations.filter(|translation| !translation.title.is_empty()) {
        translation.title = marked_title(&translation.title, Language::of(&translation.language).unwrap_or_default());
    }
    Charter { definition, terms: terms.with_languages(languages) }
}

fn marked_title(title: &str, language: Language) -> String {
    let mut marked = language.say("practice-title", &[("title", title)]);
    if marked.len() > MAX_TITLE_BYTES {
        // The cut must not leave a space or a joiner at the end.
        while marked.len() > MAX_TITLE_BYTES || marked.ends_with(|last: char| !last.is_alphanumeric()) {
            marked.pop();
        }
    }
    marked
}

/// Gives the places that are kept for nominees to invented ones, and makes the place for members' motions a motion itself. The
/// nominations' hash stays behind with their record, which names real members.
pub(super) fn without_nominations(Charter { mut definition, terms }: Charter, language: Language) -> Charter {
    for (at, contest) in definition.contests.iter_mut().enumerate() {
        let places = contest.options.iter_mut().filter(|option| is_kept_place(&option.name));
        for (number, option) in (1_u32..).zip(places) {
            option.name = match (terms.question(at).is_motion, number) {
                (true, 1) => language.text("result-for"),
                (true, 2) => language.text("result-against"),
                _ => language.say("practice-nominee", &[("number", number.to_string().as_str())]),
            };
        }
    }
    let bylaws = terms.all_bylaws().iter().zip(&definition.contests).map(|(bylaws, contest)| labelled(bylaws, contest)).collect();
    Charter { definition, terms: terms.with_nominations(None).with_bylaws(bylaws) }
}

/// Gives the last candidate each label that the rules need and that nobody has yet, because nominees get theirs later. A reserved
/// seat needs nobody, and the last candidate may be a real person who does not stand for it.
fn labelled(bylaws: &Bylaws, contest: &Contest) -> Bylaws {
    let mut labelled = bylaws.clone();
    let missing = needed_labels(bylaws).into_iter().filter(|label| !is_given(bylaws, label));
    let Some(last) = contest.options.last() else { return labelled };
    for label in missing {
        let wanted = bylaws.limits.iter().filter(|limit| limit.label == label).find_map(|limit| limit.value.as_deref());
        // A number also suits a label that ties go by.
        let (known, value) = (labelled.labels_of(&last.name).cloned(), wanted.unwrap_or("1"));
        labelled.candidates.retain(|candidate| candidate.name != last.name);
        labelled.candidates.push(known.unwrap_or_else(|| Labelled::new(last.name.clone())).with(label, value));
    }
    labelled
}

/// The sizes of the real roll and of the invented one.
#[derive(Debug, Clone, Copy)]
pub(super) struct Sizes {
    pub(super) real: u64,
    pub(super) invented: u32,
}

impl Sizes {
    pub(super) fn terms(self, terms: Terms) -> Terms {
        let bylaws = terms.all_bylaws().iter().map(|bylaws| self.bylaws(bylaws.clone())).collect();
        let terms = terms.with_bylaws(bylaws);
        let (proxies, quorum) = (terms.proxies().map(|rules| self.proxies(rules)), terms.quorum());
        match quorum {
            Some(quorum) => terms.with_proxies(proxies).with_meeting(self.quorum(quorum)),
            None => terms.with_proxies(proxies),
        }
    }

    pub(super) fn procedure(self, mut procedure: Procedure) -> Procedure {
        procedure.second_call = procedure.second_call.map(|quorum| self.quorum(quorum));
        procedure
    }

    /// A fixed number keeps its share of a roll that shrinks, and the simulated voters alone can reach it.
    fn quorum(self, quorum: Quorum) -> Quorum {
        let invented = u64::from(self.invented);
        let members = (u64::from(quorum.members) * invented).div_ceil(self.real.max(invented));
        Quorum { members: members.min(invented - 1) as u32, ..quorum }
    }

    /// The same for a condition, which a third of the voters must be able to meet: it may be about one group's votes for a winner.
    fn bylaws(self, mut bylaws: Bylaws) -> Bylaws {
        let invented = u64::from(self.invented);
        for bar in bylaws.conditions.iter_mut().map(|condition| &mut condition.needs).filter(|bar| bar.denominator().is_none()) {
            let number = (u64::from(bar.numerator()) * invented).div_ceil(self.real.max(invented));
            *bar = Bar::number(bar.comparison(), number.min(invented / 3) as u32);
        }
        bylaws
    }

    /// On a roll that shrinks, each voter has a larger share, so the cap grows with it.
    fn proxies(self, rules: ProxyRules) -> ProxyRules {
        let invented = u64::from(self.invented);
        let grown = |percent: u8| u64::from(percent).saturating_mul(self.real.max(invented)).div_ceil(invented).min(100) as u8;
        ProxyRules { most_percent: rules.most_percent.map(grown), ..rules }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_api::{NO_END, NO_START};
    use voting_core::crypto::SigningKey;
    use voting_core::election::{Contest, CountMethodId, ElectionDefinition, ResultVisibility, RevoteRule, Secrecy, Timing};
    use voting_core::ids::ElectionId;
    use voting_core::text::check_line;

    use super::*;

    #[test]
    fn the_longest_title_is_still_one_when_it_is_marked() {
        assert_eq!(marked_title("Board 2040?", Language::ENGLISH), "PRACTICE: Board 2040?");
        for title in ["ä ".repeat(99) + "ä", "a ".repeat(149) + "a", "🗳".repeat(75)] {
            let marked = marked_title(&title, Language::GERMAN);
            assert!(marked.starts_with("PROBELAUF") && check_line(&marked, MAX_TITLE_BYTES).is_ok(), "{marked}");
        }
    }

    #[test]
    fn a_ballot_that_waits_for_nominations_gets_invented_nominees() {
        let names = std::iter::once("Ada".to_owned()).chain(voting_api::kept_places(1, 2));
        let definition = ElectionDefinition {
            id: ElectionId([1; 16]),
            title: "Board".to_owned(),
            description: String::new(),
            contests: vec![Contest::new("Chair", CountMethodId::Plurality, names)],
            opens_at: NO_START,
            closes_at: NO_END,
            timing: Timing::Officer,
            revote: RevoteRule::FirstCounts,
            secrecy: Secrecy::Open,
            results: ResultVisibility::AfterClose,
            registrar: SigningKey::from_seed([1; 32]).public(),
            created_by: "Office".to_owned(),
        };
        let filled = without_nominations(definition.into(), Language::ENGLISH).definition;
        let names: Vec<_> = filled.contests[0].options.iter().map(|option| option.name.as_str()).collect();
        assert_eq!(names, ["Ada", "Invented nominee 1", "Invented nominee 2"]);
    }

    #[test]
    fn fixed_numbers_stay_within_reach() {
        let needed = |real, members| Sizes { real, invented: 24 }.quorum(Quorum { members, ..Quorum::default() }).members;
        assert_eq!([needed(2_400, 600), needed(2_400, 1), needed(2_400, 0), needed(7, 5), needed(0, 500)], [6, 1, 0, 5, 23]);
        let quorum = |number: u32| -> Bylaws {
            serde_json::from_value(serde_json::json!({"conditions": [{"measure": "turnout", "needs": number}]})).unwrap()
        };
        assert_eq!([500, 2_000].map(|number| Sizes { real: 2_400, invented: 24 }.bylaws(quorum(number))), [5, 8].map(quorum));
        let rules = ProxyRules { most_held: 3, most_percent: Some(2), is_either: false };
        let cap = |real| Sizes { real, invented: 24 }.proxies(rules).most_percent;
        assert_eq!([cap(10), cap(240), cap(100_000)], [Some(2), Some(20), Some(100)]);
    }
}
