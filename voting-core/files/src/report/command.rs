//! Builds the `voting count` command line that reproduces a count.

use voting_count::bylaws::{Bylaws, TieStep};
use voting_count::findings::{Findings, Reason};
use voting_count::{
    Comparison, Contest, Edition, Lot, Majority, MajorityBase, QuorumOf, RequiredMajority, Roll, Setting, Settings, Thresholds,
    Ties,
};

use super::file_count::default_ties;
use super::{FileCount, Seed};
use crate::ballots::{self, Side, side_among};

/// The shell-quoted words of a command line.
struct Command(Vec<String>);

impl Command {
    fn of(file: &str) -> Self {
        Self(vec!["voting".to_owned(), "count".to_owned(), quoted(file)])
    }

    fn option(&mut self, option: &str, value: impl ToString) {
        self.0.extend([format!("--{option}"), quoted(&value.to_string())]);
    }

    fn optional(&mut self, option: &str, value: Option<impl ToString>) {
        if let Some(value) = value {
            self.option(option, value);
        }
    }

    fn settings<'a>(&mut self, settings: &Settings, name: impl Fn(u16) -> &'a str) {
        for setting in Setting::ALL {
            self.optional(setting.name(), settings.get(setting));
        }
        for names in tie_order_values(settings, name) {
            self.option(Setting::TieOrder.name(), names);
        }
    }

    fn seats<'a>(&mut self, seats: u16, withdrawn: impl IntoIterator<Item = &'a str>) {
        self.option("seats", seats);
        withdrawn.into_iter().for_each(|name| self.option("withdrawn", name));
    }

    fn thresholds(&mut self, thresholds: Thresholds, default_ties: Ties) {
        self.0.extend(thresholds.is_motion().then(|| "--motion".to_owned()));
        match (thresholds.majority(), thresholds.required()) {
            (Majority::Simple, _) => self.option("majority", "simple"),
            (Majority::TwoThirds, _) => self.option("majority", "two-thirds"),
            (Majority::Absolute, _) => self.option("majority", "absolute"),
            (_, Some(required)) => self.fraction(required),
            (_, None) => {}
        }
        self.optional("quorum", Some(thresholds.quorum_percent).filter(|percent| *percent > 0));
        self.optional("quorum-of", (thresholds.quorum_of() == QuorumOf::Weight).then_some("weight"));
        let ties = if thresholds.ties() == Ties::Fail { "fail" } else { "lot" };
        self.optional("ties", (thresholds.ties() != default_ties).then_some(ties));
    }

    fn fraction(&mut self, required: RequiredMajority) {
        let prefix = if required.comparison() == Comparison::MoreThan { "more-than-" } else { "" };
        self.option("majority", format!("{prefix}{}/{}", required.numerator(), required.denominator()));
        match required.base() {
            MajorityBase::WithAbstentions => self.option("majority-of", "with-abstentions"),
            MajorityBase::Entitled | MajorityBase::Present => self.option("majority-of", "entitled"),
            _ => {}
        }
    }

    fn lot_and_edition(&mut self, lot_contest: u16, edition: Edition) {
        if lot_contest > 0 {
            self.option("lot-question", u32::from(lot_contest) + 1);
        }
        if edition != Edition::LATEST {
            self.option("edition", edition.number());
        }
    }

    fn finish(mut self, is_weighted: bool) -> String {
        self.0.extend(is_weighted.then(|| "--weighted".to_owned()));
        self.0.join(" ")
    }
}

/// Returns the command that repeats this count.
pub(super) fn to_repeat(counted: &FileCount) -> String {
    let mut command = Command::of(&counted.file.name);
    for (setting, value) in &counted.read_options {
        command.option(setting.name(), value);
    }
    command.option("method", counted.bylaws.method_name(counted.method));
    command.optional("rules", counted.statute.map(|statute| statute.name));
    command.settings(&counted.settings, |option| counted.name(option));
    command.seats(counted.seats, counted.withdrawals());
    let says_ties = counted.explained.arguments.iter().any(|(option, _)| option == "ties");
    let usual_ties = if says_ties || !counted.bylaws.ties.is_empty() {
        counted.thresholds.ties()
    } else {
        default_ties(counted.method, &counted.candidates)
    };
    command.thresholds(counted.thresholds, usual_ties);
    counted.explained.arguments.iter().for_each(|(option, value)| command.option(option, value));
    command.optional("ties", (counted.draws_list_ties && !says_ties).then_some("lot"));
    command.optional("reopen", counted.thresholds.reopen().map(|option| counted.name(option)));
    command.optional("roll", counted.roll);
    command.optional("roll-weight", counted.roll_weight);
    command.optional("max-score", counted.max_score);
    match &counted.seed {
        Seed::File => {}
        Seed::Given(digest) => command.option("seed", digest),
        Seed::Words(text) => command.option("seed", text),
    }
    command.lot_and_edition(counted.lot_contest, counted.edition);
    command.finish(counted.ballots.heads.is_some())
}

/// Returns the command that counts a contest's exported ballots by the contest's rules. The file seeds its lots, unless
/// [`command_as_counted`] adds the election's.
#[must_use]
pub fn command_for(file: &str, contest: &Contest, roll: Roll, is_weighted: bool) -> String {
    for_contest(file, contest, Bylaws::none(), roll, is_weighted).finish(is_weighted)
}

/// Like [`command_for`], for a contest whose bylaws are in `rules_file`. It also repeats what the `findings` took from elsewhere: who
/// held another office, and whom a person picked in a tie, and who that was. The bylaws must be [without](Bylaws::without_people) those who withdrew.
#[must_use]
pub fn command_under(
    (file, rules_file): (&str, &str),
    (contest, bylaws): (&Contest, &Bylaws),
    findings: Option<&Findings>,
    roll: Roll,
    is_weighted: bool,
) -> String {
    let mut command = for_contest(file, contest, bylaws, roll, is_weighted);
    command.option("rules", rules_file);
    let passed_over = findings.iter().flat_map(|findings| &findings.passed_over);
    for holder in passed_over.filter(|passed| matches!(passed.reason, Reason::OtherOffice { .. })) {
        command.option("withdrawn", &holder.who.name);
    }
    let mut deciders: Vec<&str> = Vec::new();
    for tie in findings.iter().flat_map(|findings| &findings.ties).filter(|tie| tie.ended_by == TieStep::Person) {
        let picked = tie.picked.iter().filter(|picked| tie.narrowed_to.contains(picked));
        for picked in picked {
            command.optional("decide", bylaws.contender_name(contest, *picked));
        }
        if let Some(by) = tie.decided_by.as_deref().filter(|by| !deciders.contains(by)) {
            deciders.push(by);
        }
    }
    // The option is given once, for all ties.
    if !deciders.is_empty() {
        command.option("decided-by", deciders.join("; "));
    }
    command.finish(is_weighted)
}

/// Completes a command from [`command_for`] or [`command_under`] with what only the election knows: the people who withdrew from
/// closed lists, its lot, and the edition that counted it.
#[must_use]
pub fn command_as_counted(command: &str, withdrawn_people: &[&str], lot: Option<Lot>, edition: Edition) -> String {
    let mut command = Command(vec![command.to_owned()]);
    for name in withdrawn_people {
        command.option("withdrawn", name);
    }
    command.optional("seed", lot.map(|lot| lot.seed));
    command.lot_and_edition(lot.map_or(0, |lot| lot.contest), edition);
    command.finish(false)
}

fn for_contest(file: &str, contest: &Contest, bylaws: &Bylaws, roll: Roll, is_weighted: bool) -> Command {
    let mut command = Command::of(file);
    command.option("method", bylaws.method_name(contest.method));
    let name = |option: &u16| contest.options.get(usize::from(*option)).map(|option| option.name.as_str());
    command.settings(&contest.settings(), |option| name(&option).unwrap_or("?"));
    command.seats(contest.seats, contest.withdrawn.iter().filter_map(name));
    let thresholds = contest.thresholds;
    // Without weights, a quorum of the weight equals a quorum of the voters.
    let effective = if is_weighted { thresholds } else { thresholds.with_quorum_of(QuorumOf::Voters) };
    let names: Vec<String> = contest.options.iter().map(|option| option.name.clone()).collect();
    // Otherwise an option such as `Abstain`, which can win the election, would be read as a blank ballot, and `Absent` as none.
    if ballots::has_non_votes(&names) || names.iter().any(|name| ballots::may_be_a_summary(name)) {
        names.iter().for_each(|name| command.option(ballots::Setting::Candidates.name(), name));
    }
    // Likewise, an option called `Write-in` would be excluded.
    if names.iter().any(|name| ballots::is_pool(name)) {
        command.option(ballots::Setting::WriteIns.name(), "keep");
    }
    // `--ties` would replace the steps of the bylaws.
    let has_own_ties = !bylaws.ties.is_empty() || bylaws.ballot.is_for_people_on_lists();
    command.thresholds(effective, if has_own_ties { effective.ties() } else { default_ties(contest.method, &names) });
    let side = |option: u16| side_among(name(&option)?, names.iter().map(String::as_str));
    let is_evident = (side(0), side(1)) == (Some(Side::For), Some(Side::Against));
    command.optional(ballots::Setting::For.name(), name(&0).filter(|_| thresholds.is_motion() && !is_evident));
    command.optional("reopen", thresholds.reopen().as_ref().and_then(name));
    let is_of_roll =
        thresholds.required().is_some_and(|required| matches!(required.base(), MajorityBase::Entitled | MajorityBase::Present));
    if thresholds.quorum_percent > 0 || is_of_roll || !bylaws.conditions.is_empty() {
        command.option("roll", roll.voters);
        command.optional("roll-weight", roll.weight.filter(|_| is_weighted));
    }
    command.optional("max-score", Some(contest.max_score).filter(|highest| *highest > 0));
    command
}

/// Quotes a word for a POSIX shell, if needed.
fn quoted(word: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_./".contains(c);
    if !word.is_empty() && !word.starts_with('-') && word.chars().all(plain) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

/// Formats the tie order as one comma-separated argument, or one per name if a name contains a comma.
fn tie_order_values<'a>(settings: &Settings, name: impl Fn(u16) -> &'a str) -> Vec<String> {
    let names: Vec<_> = settings.tie_order.iter().map(|option| name(*option).to_owned()).collect();
    if names.len() < 2 || names.iter().any(|name| name.contains(',')) { names } else { vec![names.join(",")] }
}

#[cfg(test)]
mod tests {
    use voting_count::CountMethodId;

    use super::*;

    #[test]
    fn a_contest_is_counted_as_it_says() {
        let chair = Contest { withdrawn: vec![1], ..Contest::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob's", "Cyd"]) };
        let roll = Roll { voters: 40, weight: Some(90) };
        let command = command_for("a b.csv", &chair, roll, false);
        assert_eq!(command, r"voting count 'a b.csv' --method instant-runoff --seats 1 --withdrawn 'Bob'\''s'");
        let settings = Settings { tie_order: vec![2, 0, 1], ..Settings::default() };
        let command = command_for("a b.csv", &chair.with_settings(&settings).unwrap(), roll, false);
        let settings = "--earlier-stages ignore --tie-order 'Cyd,Ada,Bob'\\''s'";
        assert_eq!(command, format!(r"voting count 'a b.csv' --method instant-runoff {settings} --seats 1 --withdrawn 'Bob'\''s'"));
        let thresholds = Thresholds { majority: Majority::Simple, quorum_percent: 50 }.with_quorum_of(QuorumOf::Weight);
        let motion = Contest { thresholds, ..Contest::new("Dues", CountMethodId::Plurality, ["Ada", "Bob"]) };
        let command = command_for("dues.csv", &motion, roll, true);
        let quorum = "--quorum 50 --quorum-of weight --roll 40 --roll-weight 90 --weighted";
        assert_eq!(command, format!("voting count dues.csv --method plurality --seats 1 --majority simple {quorum}"));
        let command = command_for("dues.csv", &motion, Roll { voters: 40, weight: Some(40) }, false);
        assert_eq!(command, "voting count dues.csv --method plurality --seats 1 --majority simple --quorum 50 --roll 40");
    }
}
