//! The order of the API reference: the operations of one election first, and then all of them by subject.
//!
//! The description has no tags for this, because client generators make their modules from tags.

/// The ids of the operations that hold an election, in the order of `examples/python`, and what each is for.
pub(super) const ONE_ELECTION: [(&str, &str); 11] = [
    ("addWebhook", "Ask to be told when an election opens, closes or has a result."),
    ("importMembers", "Send your list of members."),
    ("createElection", "Create a draft with its questions."),
    ("fillRoll", "Copy the members to its list of voters."),
    ("publishElection", "Announce it, which fixes its questions and rules."),
    ("openElection", "Start the voting, unless the election has dates."),
    ("createShortLink", "Get the link that takes one member to their ballot."),
    ("closeElection", "End the voting. Send `hold_revealing=true`."),
    ("publishResult", "Publish the result, if it was held because it reveals votes."),
    ("getResults", "Read the result."),
    ("getMinutes", "Download the minutes."),
];

/// The section for paths that no other one claims. It is shown only if there are any.
const OTHER: &str = "Other operations";

/// The sections in reading order. Each claims paths by their first segment, or by their first and third: `elections/roll` stands for
/// `/elections/{id}/roll` and everything below it.
pub(super) const SECTIONS: &[(&str, &[&str])] = &[
    ("Elections", &["elections", "polls", "today", "files", "jobs"]),
    ("Members", &["members"]),
    (
        "Voters and their links",
        &[
            "elections/voters",
            "elections/roll",
            "elections/audiences",
            "elections/entitlement",
            "elections/credentials",
            "elections/links",
            "elections/letters",
        ],
    ),
    ("Ballots and receipts", &["votes", "ballots", "user", "elections/key", "elections/challenges"]),
    (
        "Results and minutes",
        &[
            "elections/results",
            "elections/publish-result",
            "elections/tie",
            "elections/run-off",
            "elections/minutes.pdf",
            "elections/minutes.docx",
            "elections/bundle",
            "elections/events",
            "elections/proof",
        ],
    ),
    ("Webhooks", &["webhooks"]),
    (
        "Mail",
        &[
            "mail",
            "mail-words",
            "outbox",
            "bounces",
            "elections/mailings",
            "elections/mail-language",
            "elections/addresses",
            "elections/reach",
        ],
    ),
    ("Meetings", &["meetings"]),
    (
        "Attendance and proxies",
        &[
            "meetings/members",
            "meetings/check-in",
            "meetings/check-out",
            "meetings/attendance.csv",
            "meetings/chair",
            "meetings/representatives",
            "elections/attendance",
            "elections/proxies",
            "elections/holders",
            "elections/me",
        ],
    ),
    ("Nominations", &["nominations", "elections/nominations"]),
    ("Paper ballots", &["elections/paper"]),
    (
        "Correcting mistakes",
        &[
            "elections/corrections",
            "elections/withdrawals",
            "elections/replacement",
            "elections/late-voters",
            "elections/strikes",
            "elections/final-roll",
        ],
    ),
    ("Secrecy and trustees", &["elections/secrecy", "elections/ceremony", "elections/trustees"]),
    ("Partners", &["partners", "partner", "guarded", "elections/partner"]),
    ("Practice runs", &["practice", "elections/practice"]),
    ("Sessions", &["auth"]),
    ("Your account and its tokens", &["account"]),
    ("The organisation and its people", &["organisation", "people", "rules"]),
    ("Erasing personal data", &["retention", "elections/erasure"]),
    ("The network", &["network", "genesis", "audit"]),
    (OTHER, &[]),
];

/// Returns the title of the section that a path belongs to.
pub(super) fn section_of(path: &str) -> &'static str {
    let resource = path.split('/').nth(1).unwrap_or_default();
    let part = path.split('/').nth(3).unwrap_or_default();
    claiming(&format!("{resource}/{part}")).or_else(|| claiming(resource)).unwrap_or(OTHER)
}

fn claiming(key: &str) -> Option<&'static str> {
    SECTIONS.iter().find(|(_, keys)| keys.contains(&key)).map(|(title, _)| *title)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_route_needs_no_entry() {
        assert_eq!(section_of("/elections/{id}/roll/new-thing"), "Voters and their links");
        assert_eq!(section_of("/elections/{id}/new-thing"), "Elections");
        assert_eq!(section_of("/new-thing"), OTHER);
    }
}
