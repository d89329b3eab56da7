//! Tells a story in plain words.

use voting_client::api::DecidedBy;
use voting_core::count::bylaws::{FurtherMethod, IfTooFew};
use voting_core::election::Precedence;

use crate::model::Model;
use crate::story::own_rules::{OpenLists, OwnQuorum, OwnRules, TieChain};
use crate::story::{
    Audience, Declaration, GUEST, Hand, Item, Keep, Matter, Member, Mind, Occasion, Person, Question, Secrecy, Step, Story, Who,
    decimal,
};

/// Describes the members and the rules.
pub(crate) fn setting(story: &Story) -> Vec<String> {
    let members: Vec<_> = story.members.iter().enumerate().map(|(who, member)| describe_member(who, member)).collect();
    let order = if story.is_listed_backwards { ", listed in reverse," } else { "" };
    let mut lines = vec![format!("The members{order} are {}.", members.join(", "))];
    lines.push(match story.occasion {
        Occasion::Election { has_fixed_times: true } => "They hold an election at fixed times.".to_owned(),
        Occasion::Election { .. } => "They hold an election.".to_owned(),
        Occasion::Meeting { quorum: None } => "They hold a meeting.".to_owned(),
        Occasion::Meeting { quorum: Some(quorum) } => format!(
            "They hold a meeting, whose quorum is half of the {}{}.",
            if quorum.is_by_weight { "votes" } else { "members" },
            if quorum.counts_proxies { "" } else { ", in person" }
        ),
    });
    let secrecy = match story.secrecy {
        Secrecy::Open => "Ballots are open.",
        Secrecy::Server => "The server holds the key.",
        Secrecy::Trustees { with_server: true } => "A trustee and the server share the key.",
        Secrecy::Trustees { .. } => "Two trustees share the key.",
        Secrecy::Partner => "The server and its partner share the key.",
    };
    lines.push(format!("{secrecy}{}", if story.is_members_only { " Only members may look." } else { "" }));
    lines.extend(story.proxies.map(|caps| {
        let link = if caps.either { "or" } else { "and" };
        let share = caps.most_percent.map(|percent| format!(", {link} at most {percent}% of the votes")).unwrap_or_default();
        format!("The most proxies that a member may hold is {}{share}.", caps.most_held)
    }));
    let (procedure, second_call) = (story.procedure, story.procedure.second_call.unwrap_or(0));
    let further = [
        (procedure.has_place, "The notice names a place.".to_owned()),
        (procedure.has_casting_vote, "The chair has a casting vote.".to_owned()),
        (procedure.second_call.is_some(), format!("The second call needs {second_call} members.")),
        (procedure.has_representative, format!("{} is no member, but may hold proxies.", Person(GUEST))),
        (story.desk.adds_singly, "Late voters come from the member list.".to_owned()),
        (story.desk.allows_striking, "Voters may be struck from the roll.".to_owned()),
        (story.desk.drops_labels, "An earlier version of the draft has candidates with labels.".to_owned()),
        (story.desk.has_short_links, "Members come in by short links.".to_owned()),
    ];
    lines.extend(further.into_iter().filter(|(applies, _)| *applies).map(|(_, words)| words));
    lines.extend(story.agenda.iter().enumerate().map(|(place, item)| format!("Vote {}: {}.", place + 1, describe_item(item))));
    lines.extend(story.nominated_item().map(|item| {
        let nominee = story.agenda[item].questions[0].last_candidate();
        format!(
            "Members nominate {nominee} for vote {}, and another nominee is refused. {nominee} is off the roll for a while.",
            item + 1
        )
    }));
    lines
}

fn describe_member(who: Who, member: &Member) -> String {
    let weight = format!("{} votes", decimal(member.hundredths, 2));
    let traits = [
        (member.hundredths != 100, weight.as_str()),
        (member.is_youth, "youth"),
        (member.is_namesake, "Ann's namesake"),
        (!member.has_address, "no address"),
        (member.is_forgotten, "missing from the roll"),
    ];
    format!("{}{}", Person(who), in_brackets(&traits))
}

fn describe_item(item: &Item) -> String {
    let traits = [
        (item.is_by_name, "by name"),
        (item.is_from_the_floor, "from the floor"),
        (item.allows_revoting, "the last ballot counts"),
        (item.paper == Some(Precedence::PaperWins), "with paper, which wins"),
        (item.paper == Some(Precedence::OnlineWins), "with paper, where online wins"),
        (item.paper == Some(Precedence::FirstWins), "with paper, where the first wins"),
    ];
    item.questions.iter().map(describe_question).collect::<Vec<_>>().join(" and ") + &in_brackets(&traits)
}

fn describe_question(question: &Question) -> String {
    let Question { title, method, options, seats, majority, quorum, .. } = question;
    let (method, own) = (question.own.method.map_or(method.as_str(), FurtherMethod::as_str), describe_own_rules(&question.own));
    let kind = if question.is_motion() { "a motion".to_owned() } else { format!("{method} among {}", options.join(", ")) };
    let audience = match question.audience {
        Audience::Everyone => String::new(),
        Audience::Youth => "for the youth".to_owned(),
        Audience::AllBut(who) => format!("without {}", Person(who)),
    };
    let majority = majority.map(|majority| format!("needs {majority}")).unwrap_or_default();
    let traits = [
        (*seats > 1, &*format!("{seats} seats")),
        (!majority.is_empty(), &majority),
        (*quorum > 0, &format!("a turnout of {quorum}%")),
        (question.ties_fail && !question.is_motion(), "ties fail"),
        (!question.text.is_empty(), &format!("worded “{}”", question.text)),
        (question.is_by_head, "by head"),
        (!audience.is_empty(), &audience),
    ];
    format!("“{title}”, {kind}{}{own}", in_brackets(&traits))
}

fn describe_own_rules(own: &OwnRules) -> String {
    let substitutes = format!("substitutes: {}", own.substitutes);
    let traits = [
        (own.is_yes_no, "yes and no in turn, and more yes than no"),
        (own.has_total, "4 points in all"),
        (own.has_people, "two people on each list"),
        (own.open_lists.is_some(), "Ada and Bob on the list Acme, Cyd and Dee on Zenith"),
        (own.open_lists == Some(OpenLists::People), "votes for people"),
        (own.open_lists == Some(OpenLists::StrikeOuts), "strike-outs"),
        (own.has_default, "winners must beat further discussion"),
        (own.recounts, "a recount if a winner is passed over"),
        (own.quorum == Some(OwnQuorum::Turnout), "two thirds must vote"),
        (own.quorum == Some(OwnQuorum::YouthTurnout), "two thirds of the youth must vote"),
        (own.quorum == Some(OwnQuorum::Weight), "67% of the weight must vote"),
        (own.quorum == Some(OwnQuorum::Attendance), "two thirds must attend"),
        (own.needs_youth, "a share of the youth's votes too"),
        (own.needs_both_units, "a share of both heads and weights"),
        (own.has_one_office, "one office for each person"),
        (own.has_maximum, "not both Ada and Bob of Acme, or Cyd and Dee of Zenith"),
        (own.minimum == Some(IfTooFew::Lapse), "one from the south if possible, like Bob and Dee"),
        (own.minimum == Some(IfTooFew::Vacant), "a seat kept for the south, where Bob and Dee live"),
        (own.has_named_seats, "a long term for the first winner"),
        (own.substitutes > 0, substitutes.as_str()),
        (own.ties == Some(TieChain::EldestThenPerson), "in a tie the eldest, in the order Ada or Cyd, Bob, Dee"),
        (own.ties.is_some(), "a person decides ties"),
    ];
    let rules = in_brackets(&traits);
    if rules.is_empty() { rules } else { format!(", under its own rules{rules}") }
}

fn describe_declaration(Declaration { by, is_carried, hands, sets_aside }: Declaration, elected: &[&str]) -> String {
    let outcome = match elected {
        [] => (if is_carried { "carried" } else { "rejected" }).to_owned(),
        names => format!("won by {}", names.join(" and ")),
    };
    let figures = hands.map(|(in_favour, against)| format!("{in_favour} to {against}")).unwrap_or_default();
    let traits = [
        (by == DecidedBy::Hands, "by hands"),
        (by == DecidedBy::Unopposed, "unopposed"),
        (by == DecidedBy::CastingVote, "by the casting vote"),
        (hands.is_some(), figures.as_str()),
        (!sets_aside, "unless that sets early ballots aside"),
    ];
    outcome + &in_brackets(&traits)
}

fn in_brackets(traits: &[(bool, &str)]) -> String {
    let present: Vec<_> = traits.iter().filter(|(applies, _)| *applies).map(|(_, words)| *words).collect();
    if present.is_empty() { String::new() } else { format!(" ({})", present.join("; ")) }
}

/// Describes a step that is about to be taken.
pub(crate) fn step(model: &Model<'_>, step: &Step) -> String {
    let by = |hand: &Hand| if *hand == Hand::Office { ", through the office" } else { "" };
    let choices = |item: &usize, who: &Who, mind: &Mind| {
        let answers = model.answers(*item, *who, mind).into_iter().flatten();
        let answers: Vec<_> =
            answers.map(|answer| if answer.is_empty() { "blank".to_owned() } else { answer.join(", ") }).collect();
        format!("in vote {}: {}", item + 1, if answers.is_empty() { "nothing".to_owned() } else { answers.join(" and ") })
    };
    let subject = |matter: &Matter| match *matter {
        Matter::Item(item) => format!("the matter of vote {}", item + 1),
        other => format!("“{}”", model.story.title_of(other)),
    };
    let text = match step {
        Step::OpenMeeting => "The chair opens the meeting".to_owned(),
        Step::Arrive { who, hand } => format!("{} checks in{}", Person(*who), by(hand)),
        Step::Leave { who, hand } => format!("{} checks out{}", Person(*who), by(hand)),
        Step::Grant { who, holder, hand } => format!("{} gives {} a proxy{}", Person(*who), Person(*holder), by(hand)),
        Step::Revoke { who, hand } => format!("{} revokes their proxy{}", Person(*who), by(hand)),
        Step::Decline { who } => format!("The holder of {}'s proxy declines it", Person(*who)),
        Step::AddLate { who } => format!("Two organisers add {} to the roll", Person(*who)),
        Step::Strike { who } => format!("Two organisers strike {} from the roll", Person(*who)),
        Step::ChangeDevice { who } => format!("{} changes to another device", Person(*who)),
        Step::OpenEarly { item } => format!("Early voting opens for vote {}", item + 1),
        Step::Open { item } => format!("Vote {} opens", item + 1),
        Step::Cast { item, who, caster, mind } if who == caster => format!("{} votes {}", Person(*who), choices(item, who, mind)),
        Step::Cast { item, who, caster, mind } => {
            format!("{} votes for {} {}", Person(*caster), Person(*who), choices(item, who, mind))
        }
        Step::HandInPaper { item, who, mind } => format!("{} votes on paper {}", Person(*who), choices(item, who, mind)),
        Step::Unmark { item, who } => format!("The office takes back {}'s paper mark in vote {}", Person(*who), item + 1),
        Step::Withdraw { item, option } => format!("Two organisers withdraw {option} from vote {}", item + 1),
        Step::Close { item } => format!("Vote {} closes", item + 1),
        Step::Count { item } => format!("Vote {} is counted", item + 1),
        Step::AnnounceOutcome { item } => format!("The chair announces only the outcome of vote {}", item + 1),
        Step::Publish { item } => format!("The figures of vote {} are published", item + 1),
        Step::Again { item, keep: Keep::All } => format!("Vote {} is held again", item + 1),
        Step::Again { item, keep: Keep::DropLast } => format!("Vote {} is held again without the last", item + 1),
        Step::Again { item, keep: Keep::TopTwo } => format!("Vote {} is held again with the top two", item + 1),
        Step::Cancel { item } => format!("Vote {} is cancelled", item + 1),
        Step::ChangeNotice => "The meeting is moved to another time and place".to_owned(),
        Step::AddTopic => format!("{} is put on the agenda", subject(&Matter::Topic)),
        Step::Reorder => "The last item of the agenda is put first".to_owned(),
        Step::MoveAmendment { item } => format!("The amendment of vote {} is moved", item + 1),
        Step::WithdrawAmendment { item } => format!("The amendment of vote {} is withdrawn", item + 1),
        Step::ClearTheWay => "The chair wants to go on to the motion".to_owned(),
        Step::Decide { matter, declaration } => {
            format!(
                "The chair declares {} {}",
                subject(matter),
                describe_declaration(*declaration, &model.choice(*matter, *declaration).named)
            )
        }
        Step::Retract { matter } => format!("The chair takes back the decision on {}", subject(matter)),
        Step::Adjourn => "The chair adjourns the meeting".to_owned(),
        Step::CloseMeeting => "The chair closes the meeting".to_owned(),
        Step::CorrectTitle => "The organiser corrects the title".to_owned(),
        Step::Correct { item, takes_back } => {
            format!("The organiser corrects a typo in vote {}{}", item + 1, if *takes_back { ", and corrects it back" } else { "" })
        }
        Step::PrepareReplacement { stops: true } => "The organiser stops the election, and prepares its replacement".to_owned(),
        Step::PrepareReplacement { .. } => "The organiser prepares a replacement, and leaves the election running".to_owned(),
        Step::AnnounceReplacement => "The replacement is announced, and opens".to_owned(),
        Step::EditMember { who } => {
            format!("The office enters {}'s new postal address, and another weight in the member list", Person(*who))
        }
        Step::Practise => "The organiser practises with simulated voters".to_owned(),
        Step::Restart => "The server restarts".to_owned(),
        Step::BackUp => "The operator makes a backup".to_owned(),
        Step::Restore => "The disk is lost, and the backup is restored".to_owned(),
        Step::Finish => "The organiser finishes, and reads the records".to_owned(),
        Step::Erase => "The personal data is erased".to_owned(),
        Step::NextYear if model.story.procedure.is_copied => "Next year, they copy the meeting".to_owned(),
        Step::NextYear => "Next year, they set the same up again".to_owned(),
    };
    text + "."
}
