//! One idea has one flag, and elections and meetings have the same verbs. The glossary lists the earlier names.

use clap::builder::Str;
use clap::{Command, CommandFactory as _, Parser as _};

use super::Cli;

/// Command lines in which FLAG stands for an option that was renamed, with its earlier name and its present one.
const RENAMED: [(&str, &str, &str); 22] = [
    ("elections create --title T --candidate A FLAG 2040-05-01T12:00:00Z", "--opens", "--starts"),
    ("meetings adjourn M FLAG 2040-05-01T12:00:00Z", "--to", "--starts"),
    ("elections prolong E FLAG 2040-05-01T12:00:00Z", "--until", "--closes"),
    ("nominations call E FLAG 2040-05-01T12:00:00Z", "--deadline", "--closes"),
    ("nominations call E FLAG 2040-05-01T12:00:00Z", "--support-deadline", "--support-closes"),
    ("voters list E FLAG voters.csv --force", "--csv", "--out"),
    ("voters links E FLAG links.csv --force", "--csv", "--out"),
    ("move out --config voting.toml FLAG club.move", "--file", "--out"),
    ("man FLAG pages", "--dir", "--out"),
    ("elections correct E --from a --to b FLAG Typo", "--note", "--reason"),
    ("elections withdraw E FLAG Ada --reason Resigned", "--option", "--candidate"),
    ("elections decide-tie E FLAG Ada --decided-by Lot", "--pick", "--decide"),
    ("elections decide-tie E --winner Ada FLAG Lot", "--by", "--decided-by"),
    ("voters credentials FLAG members.txt -o keys", "--labels", "--file"),
    ("nominations propose E FLAG 1017 --proposer 1042", "--label", "--voter"),
    ("voters send E keys FLAG mail.toml", "--mail", "--config"),
    ("voters send E keys --config mail.toml FLAG en.txt", "--text", "--text-file"),
    ("voters invite E FLAG en.txt", "--text", "--text-file"),
    ("voters remind E --text-file en.txt FLAG de.txt", "--text-de", "--text-file-de"),
    ("count ballots.csv --method dhondt FLAG 5%", "--threshold", "--vote-threshold"),
    ("meetings ask M --title T --candidate A FLAG 5%", "--threshold", "--vote-threshold"),
    ("meetings ask M --title T --motion FLAG", "--open", "--by-name"),
];

/// The names that no command may show.
const RETIRED: [&str; 10] = ["opens", "until", "deadline", "support-deadline", "csv", "note", "option", "pick", "label", "text-de"];

/// The flags that take a time. The last two belong to restores: the moment to go back to, and the earliest end of voting.
const TIMES: [&str; 5] = ["starts", "closes", "support-closes", "at", "vote-until"];

/// The flags that once had a second meaning, with the value that they take now.
const ONE_MEANING: [(&str, &str); 2] = [("threshold", "T"), ("text", "TEXT")];

/// The verbs that meetings lack, and why.
const ONLY_ELECTIONS: &[(&[&str], &str)] = &[
    (&["draft", "apply"], "a file cannot describe a meeting"),
    (&["files"], "`meetings notice --papers` saves those of the whole agenda"),
    (&["prolong"], "nothing in a meeting has a fixed end"),
    (&["replace"], "a meeting's vote is edited, or cancelled and called again"),
    (&["final-roll"], "nobody is struck from a meeting's roll"),
    (&["publish-result"], "each vote has its own result: `meetings publish-vote`"),
    (&["run-off"], "`meetings repeat` calls a vote again or calls its run-off, whichever is due"),
    (&["fill-vacancy"], "it takes a meeting too, and what it creates is an election"),
    (&["retention"], "the server has one period, for meetings too"),
];

/// The verbs that elections lack, and why.
const ONLY_MEETINGS: &[(&[&str], &str)] = &[
    (&["agenda", "notice", "amendment", "adjourn", "minutes"], "an election has no agenda, no sitting and no secretary"),
    (&["check-in", "check-out", "code", "attendance"], "an election has no door"),
    (&["decide", "retract"], "an election decides only by ballots"),
    (&["holders"], "only a meeting has a chair, or holders who are not members"),
    (&["groups"], "they are for votes from the floor; an election's questions name their own"),
    (&["mail"], "`voters invite` and `voters mail-result` serve both"),
    (
        &["ask", "open-vote", "close-vote", "announce-vote", "publish-vote", "by-head", "cancel-vote", "repeat"],
        "they act on one of a meeting's votes, and an election's questions open and close together",
    ),
];

#[test]
fn an_earlier_name_means_what_the_present_one_does() {
    for (line, earlier, present) in RENAMED {
        let parse = |flag: &str| {
            let line = format!("voting {}", line.replace("FLAG", flag));
            match Cli::try_parse_from(line.split(' ')) {
                Ok(cli) => format!("{cli:?}"),
                Err(error) => panic!("{line}: {error}"),
            }
        };
        assert_eq!(parse(earlier), parse(present));
    }
}

#[test]
fn one_idea_has_one_flag() {
    fn look(command: &Command, path: &str) {
        for arg in command.get_arguments().filter(|arg| !arg.is_hide_set()) {
            let Some(flag) = arg.get_long() else { continue };
            let value = arg.get_value_names().and_then(|names| names.first()).map_or("", Str::as_str);
            assert!(!RETIRED.contains(&flag), "{path} shows --{flag}; see the glossary");
            assert!(arg.get_visible_aliases().unwrap_or_default().is_empty(), "{path} shows a second name for --{flag}");
            assert!(value != "TIME" || TIMES.contains(&flag), "{path} should say --starts or --closes, not --{flag}");
            assert_eq!(arg.get_short() == Some('o'), flag == "out", "{path} --{flag}: -o and --out go together");
            for (name, takes) in ONE_MEANING {
                assert!(flag != name || value == takes, "{path} gives --{flag} a second meaning");
            }
        }
        for sub in command.get_subcommands() {
            look(sub, &format!("{path} {}", sub.get_name()));
        }
    }
    look(&Cli::command(), "voting");
}

#[test]
fn elections_and_meetings_have_the_same_verbs() {
    let cli = Cli::command();
    for (one, other, exceptions) in [("elections", "meetings", ONLY_ELECTIONS), ("meetings", "elections", ONLY_MEETINGS)] {
        let others = cli.find_subcommand(other).unwrap();
        let verbs = cli.find_subcommand(one).unwrap().get_subcommands().map(Command::get_name);
        let mut missing: Vec<&str> = verbs.filter(|verb| others.find_subcommand(*verb).is_none()).collect();
        let mut explained: Vec<&str> = exceptions.iter().flat_map(|(verbs, _why)| verbs.iter().copied()).collect();
        missing.sort_unstable();
        explained.sort_unstable();
        assert_eq!(missing, explained, "give `{other}` each verb of `{one}`, or say above why it has none");
    }
}
