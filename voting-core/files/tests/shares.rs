//! Options, rules and drafts read a share alike. The editor's tests read the same examples.

use voting_ballot_files::internal::syntax::shares::{parse_attendance, parse_share, parse_share_or_percent};
use voting_ballot_files::rules::RulesFile;
use voting_count::RequiredMajority;
use voting_count::bylaws::Bar;

#[test]
fn every_reader_takes_every_spelling() {
    let examples: Vec<(String, Option<String>)> = serde_json::from_str(include_str!("shares.json")).unwrap();
    for (text, meaning) in examples {
        let rules = RulesFile::read(format!("conditions = [{{ measure = 'turnout', needs = '{text}' }}]").as_bytes());
        let bar = rules.ok().map(|rules| rules.bylaws.conditions[0].needs);
        assert_eq!(bar.map(|bar| bar.to_string()), meaning, "{text}");

        let share = bar.filter(|bar| bar.denominator().is_some());
        assert_eq!(parse_share(&text).ok(), share, "{text}");
        let needed = share.map(|share| share.needed(6_000));
        assert_eq!(parse_attendance(&text).ok().map(|share| share.needed(6_000)), needed, "{text}");
        assert_eq!(text.parse::<RequiredMajority>().ok().map(|share| Bar::from(share).needed(6_000)), needed, "{text}");
        if share.is_some() {
            assert_eq!(parse_share_or_percent(&text).ok(), share, "{text}");
        }
    }
}
