//! The advice for each error response of the gateway.

use voting_client::Problem;

use crate::exit::{CliError, Exit};
use crate::program_token;

/// The advice for a voter whom the office has marked as having voted on paper.
pub(crate) const VOTED_ON_PAPER: &str =
    "nothing to do: a ballot already counts for you. If you sent no paper ballot, tell whoever runs the election";

/// The advice for a member who is not entitled in a meeting's vote.
pub(crate) const NOT_PRESENT: &str = "a vote is for those who were present or represented when it was called; check in for the next one: voting meetings check-in LINK";

/// The next step for each error code. Other codes get general advice by HTTP status.
const ADVICE: &[(&str, &str)] = &[
    ("access_code_replaced", "if you have no newer link, ask whoever runs the election for it"),
    ("account_full", "see `voting tokens list`, and make room with `voting tokens revoke ID`"),
    ("adjourned", "resume it first: voting meetings open MEETING"),
    (
        "alarm_is_final",
        "tell the organisation that runs the election: unless the cause can be put right, they must hold it again, and cancel this one if they still have it",
    ),
    ("already_decided", "if that decision was a mistake, take it back: voting meetings retract MEETING ITEM --reason TEXT"),
    ("already_done", "nothing to do: it has worked, and only the answer was lost"),
    ("already_voted", "nothing to do: the first ballot counts; `voting receipt show` lists what this machine holds"),
    ("audience_full", "ask whoever runs the election: a group that you belong to has more voters than it was announced with"),
    (
        "audience_too_small",
        "`voting elections show ELECTION` has the size of each group: add its members to the roll, or create the election again with a larger group",
    ),
    ("cancelled", "nothing to do: no votes will be counted"),
    ("cannot_pair", "put that right and run the command again; `voting partner list` shows this server's pairings"),
    ("changed_meanwhile", "check it with `voting elections show ELECTION`, and run the command again"),
    ("common_password", "choose another one, such as four unrelated words"),
    (
        "confirmation_required",
        "run `voting account confirm`, then this command within five minutes; a script that runs alone needs a token: `voting tokens --help`",
    ),
    ("damaged_file", "open the file to check it, save it again, and run the command again"),
    ("device_denied", "if that was a mistake, run the command again and approve the new code"),
    ("draft_deleted", "ask whoever sent you the link for the right one"),
    (
        "early_ballots",
        "to go on without them, run this command again with --set-aside-early-ballots; `voting meetings open-vote MEETING VOTE` calls a vote that is still on the agenda",
    ),
    (
        "exception_not_on_roll",
        "put them on the roll, or create the election again with --except as the roll has them: by member number, or else by address",
    ),
    (
        "empty_roll",
        "add them from a file, with `voting voters add ELECTION FILE`, or from the member list, with `voting voters fill`",
    ),
    ("label_not_agreed", "ask them, and if they agree, run this command again with --labels-agreed; otherwise take the label out"),
    ("invalid_words", "correct the text, and run the command again; `voting voters invite --help` describes it"),
    (
        "invalid_setup_link",
        "if you have set a password with it, sign in with `voting login`; otherwise ask an administrator for a new link",
    ),
    ("invalid_pairing", "`voting partner show` says where the pairing stands"),
    (
        "invalid_partner_link",
        "if you need a new link, the other administrator gets one with `voting partner invite`; give all of it, in single quotes",
    ),
    ("invalid_ticket", "run the command again, and give the second factor within ten minutes"),
    ("invalid_groups", "choose other columns with --group-by, or correct the file"),
    (
        "invalid_proceeding",
        "correct that and run the command again; `voting meetings show MEETING` has the agenda and the attendance",
    ),
    ("invalid_voters", "correct these lines and import the file again; nothing was imported"),
    ("key_already_certified", "vote with the key that was made for you before voting opened, from where it is kept"),
    (
        "key_replaced",
        "this ballot does not count; to vote from here, run the command again with your choices, and with your new link if you were given one",
    ),
    ("last_administrator", "make somebody else an administrator first, or run the command on the server with --config"),
    ("no_nominations", "call for them first: voting nominations call ELECTION --closes TIME"),
    (
        "nominations_open",
        "`voting nominations show ELECTION` says where they stand; close them with `voting nominations close ELECTION`, and add --early if a deadline has not passed",
    ),
    ("nominations_undecided", "decide with `voting nominations admit` or `voting nominations refuse`"),
    (
        "not_a_witness",
        "give the key that `voting witness key` prints to the operator of the gateway: `witnesses` in its configuration",
    ),
    ("authorities_outdated", "`voting cluster status` shows each authority's version"),
    ("member_exists", "choose another number, or change that member with `voting members edit`"),
    ("mix_roll", "create the election again with another --method, or with --open"),
    (
        "mix_weight",
        "import the voters without weights, or create the election again with --by-head, with another --method, or with --open",
    ),
    ("no_account", "sign in to an account with `voting login`"),
    ("no_item", "`voting meetings agenda list MEETING` shows the items, their amendments and the decisions"),
    ("no_mail_server", "ask an administrator to set one up, or hand the links out yourself: voting voters links ELECTION"),
    ("no_meeting_time", "an organiser gives it one with `voting meetings notice MEETING --starts TIME`"),
    ("no_members", "an administrator creates it with `voting members import FILE`"),
    ("no_partner", "`voting partner list` shows an administrator the next step in pairing this server"),
    ("no_proxies", "proxies must be allowed from the start, with --proxies"),
    (
        "inquorate",
        "check more members in; `voting meetings show MEETING` says how many are needed. If too few have come: voting meetings adjourn MEETING --starts TIME",
    ),
    ("not_present", NOT_PRESENT),
    ("not_a_candidate", "to drop the whole question, cancel the election or the vote, and hold it again"),
    (
        "poll_unfinished",
        "running this again would start a second vote; `voting elections show ELECTION` says whether this one is open. Continue with `voting elections open`, then `voting voters invite` or `voting voters links`",
    ),
    (
        "proxies_remain",
        "until voting ends, you can end a proxy with: voting elections proxy ELECTION MEMBER --revoke (in a meeting, voting meetings proxy). MEMBER is the one who gave it",
    ),
    ("proxy_ballots", "the member can vote in person, or choose another holder"),
    ("proxy_cap", "choose another holder"),
    (
        "proxy_in_use",
        "name the new holder once that ballot is cast or the vote is closed; to stop the present one now, use --revoke",
    ),
    ("vote_in_progress", "close that vote first: voting meetings close-vote MEETING"),
    ("no_paper", "name an election or a meeting's vote that was set up with --paper, or set it up again with that option"),
    ("figures_held", "publish the figures first: voting meetings publish-vote MEETING"),
    ("no_run_off", "`voting elections run-off ELECTION` lists what is on offer"),
    ("no_such_route", "the gateway may be older than this program: `voting doctor` compares the versions"),
    ("not_entitled", "answer only your own questions: `voting vote ELECTION` without a choice lists them"),
    ("not_in_account", "see `voting account sessions` or `voting tokens list`"),
    ("not_witnessed", "ask for the copy without --witness, or wait until a witness has looked"),
    ("out_of_order", "see the meeting's rules and where each item stands: voting meetings show MEETING"),
    ("outside_duty", "ask an organiser to do it, or to give you all rights: voting elections helpers ELECTION --add EMAIL"),
    ("own_key", "whoever made the keys can send this voter theirs, with `voting voters send`"),
    ("paper_unfinished", "two tellers must enter the same figures first; `voting paper --help` shows how"),
    (
        "partner_away",
        "run the command again when the partner is back; `voting partner list` shows an administrator when it was last seen",
    ),
    (
        "partner_refuses",
        "ask the partner's administrator to look at `voting partner list` on their server, then run the command again",
    ),
    ("results_hidden", "run the command again when the result is published"),
    ("scope_required", "unset VOTING_TOKEN and sign in, or use another token: `voting tokens create --help` lists the scopes"),
    ("second_factor_missing", "add one on the page that `voting account` names, then sign in again with `voting login`"),
    ("second_factor_required", "give a code with --code, or use --browser"),
    ("second_person_needed", "ask another organiser to agree; `voting elections helpers ELECTION` shows who else runs it"),
    (
        "secrecy_unsaid",
        "use fewer options or questions, or let the office read the ballots with --open (in a file: `\"secrecy\": \"open\"`)",
    ),
    (
        "support_would_be_lost",
        "leave the wording as it is, or first give the supporters more time: voting nominations call ELECTION --support-closes TIME",
    ),
    (
        "too_early",
        "nothing to do: with fixed times an election opens and closes by itself; `voting elections cancel` ends it without a result",
    ),
    ("too_few_approvals", "have more authorities run `voting cluster change approve FILE --key KEY`, then submit it again"),
    (
        "too_many_proceedings",
        "votes by ballot are still possible, with `voting meetings ask`; for the rest, continue in a new meeting: voting meetings copy MEETING --title TEXT",
    ),
    ("too_many_pixels", "scale the picture down, and run the command again"),
    ("election_secret_missing", "the operator brings the secret back with `voting backup restore FILE`"),
    ("store_outdated", "tell the organisers; `voting repair` shows them what to do"),
    ("server_key_missing", "the operator brings the key back with `voting backup restore FILE`"),
    ("unanswered", "answer all your questions, or add --blank: `voting vote ELECTION` without a choice lists them"),
    (
        "unknown_election",
        "find the election with `voting elections list`; if it is there, ask its organiser to add you as a helper: voting elections helpers ELECTION --add EMAIL",
    ),
    (
        "wrong_code",
        "each code works once: wait for your app's next one, or use a recovery code; if both are lost, ask an administrator",
    ),
    ("unsupported_file", "give a PDF as an attachment, a JPEG, PNG or WebP as a photo, and plain text as a statement"),
    ("voted_on_paper", VOTED_ON_PAPER),
    ("wrong_password", "run the command again with your current password"),
    (
        "unknown_group",
        "`voting members show` lists the groups; to choose a meeting's group again, see `voting meetings groups --help`",
    ),
    ("unknown_alarm", "`voting partner list` shows the alarms as they are now"),
    ("unknown_pairing", "`voting partner list` shows the pairings of this server"),
    ("unknown_member", "`voting members list --search WORDS` finds their number"),
    (
        "unknown_nomination",
        "`voting nominations show ELECTION` has the numbers; members see a nomination only once its nominee has accepted it",
    ),
    (
        "unknown_access_code",
        "use the link in your latest mail or letter; if that is the one you tried, ask whoever runs the election for a new one",
    ),
    ("invalid_access_code", "copy the whole link or code from your mail or letter, and put a link in single quotes"),
    ("short_link_expired", "get a new link where you got this one, and use it within ten minutes"),
    ("return_url_not_allowed", "ask the operator to add the address to the setting `return_urls`"),
    ("support_refused", "ask another member to support it; `voting nominations show ELECTION` says how many must"),
    ("unknown_voter", "name the voter as the roll does, by member number or email address"),
    ("paper_unsettled", "an organiser must make it final first: voting paper settle ELECTION"),
    ("roll_not_final", "when nobody else is to be struck, declare the roll final: voting elections final-roll ELECTION"),
    ("voter_struck", "no ballot of this voter can count; if you named others too, run the command again with only those"),
    ("wrong_phase", "see where it stands: voting elections show ELECTION"),
];

/// Converts an error response into an error for the user.
pub(crate) fn explain_refusal(problem: &Problem) -> CliError {
    if let Some(error) = program_token::rejected().filter(|_| problem.code == "session_ended") {
        return error.with_code(&problem.code);
    }
    let mut next = next_step(problem);
    if problem.status >= 500
        && let Some(id) = problem.request_id.as_ref().filter(|id| !id.is_empty())
    {
        next.push_str(&format!(" (the operator finds it as request {id})"));
    }
    let code = Some(problem.code.clone()).filter(|code| !code.is_empty());
    CliError { exit: Exit::Refused, code, what: problem.to_string(), next }
}

fn next_step(problem: &Problem) -> String {
    if let Some((_, advice)) = ADVICE.iter().find(|(code, _)| *code == problem.code) {
        return (*advice).to_owned();
    }
    match problem.status {
        401 => "check email and password, or sign in again with `voting login --email EMAIL`".to_owned(),
        403 => "sign in with an account that may do this; `voting whoami` shows yours".to_owned(),
        404 => "check the id; `voting elections list` shows the elections".to_owned(),
        503 if problem.may_take_effect() => {
            "it may still take effect: wait a moment, check with `voting elections list`, then run the command again".to_owned()
        }
        429 | 503 => match problem.retry_after {
            Some(wait) => format!("wait {} seconds and run the command again", wait.as_secs().max(1)),
            None => "wait a little and run the command again".to_owned(),
        },
        500.. => "run the command again; if the problem persists, tell the operator".to_owned(),
        _ => "correct the problem and run the command again".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use voting_client::api::ProblemBody;

    use super::*;

    #[test]
    fn advice_is_only_for_codes_that_the_gateway_has() {
        for (code, _) in ADVICE {
            assert!(voting_gateway::CODES.iter().any(|known| known.0 == *code), "{code}");
        }
    }

    #[test]
    fn a_refusal_names_the_code_the_lines_and_the_next_step() {
        let body: ProblemBody = serde_json::from_str(
            r#"{"type":"about:blank","status":422,"code":"invalid_voters","detail":"2 lines are wrong",
                "errors":[{"line":3,"message":"`x` is not an email address"}]}"#,
        )
        .unwrap();
        let error = explain_refusal(&body.into());
        assert_eq!((error.exit, error.code.as_deref()), (Exit::Refused, Some("invalid_voters")));
        assert_eq!(error.what, "the server refuses (invalid_voters): 2 lines are wrong\n  line 3: `x` is not an email address");
        assert!(error.next.contains("nothing was imported"));
        let early = Problem::from(ProblemBody { status: 409, code: "too_early".to_owned(), ..ProblemBody::default() });
        assert!(explain_refusal(&early).next.contains("closes by itself"));
        for (code, advice) in [("roll_not_final", "final-roll"), ("voter_struck", "no ballot")] {
            let body = ProblemBody { status: 403, code: code.to_owned(), ..ProblemBody::default() };
            assert!(explain_refusal(&body.into()).next.contains(advice), "{code}");
        }
        let busy =
            Problem { body: ProblemBody { status: 429, ..ProblemBody::default() }, retry_after: Some(Duration::from_secs(40)) };
        assert!(explain_refusal(&busy).next.contains("wait 40 seconds"));
    }
}
