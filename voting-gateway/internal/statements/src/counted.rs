//! What is said of a question that was counted.

use voting_api::{
    AnnouncedOutcome, AnnouncedVerdict, MajorityComparison, MajorityModel, MajorityOf, MisleadingSides, OptionAccount,
    OtherWinnerAccount, PlainVerdict, QuestionKind, QuorumBase, ResultAccount, TieAccount, TieEnding, TieStake,
    UnopenedEffectModel,
};
use voting_core::count::findings::{Findings, PassedOver, Reason};
use voting_core::count::{BallotForm, CountMethodId};
use voting_core::election::{ContestOption, Terms};
use voting_wording::{Base, Language, Majority, Rule, TieBreak, TiePurpose, Unopened, Verdict};

/// Tells a condition that an option or its list has missed from a rule that gave its seat to another.
pub fn lacks_support(option: &OptionAccount, findings: &Findings) -> bool {
    let has_missed = |PassedOver { who, reason, .. }: &PassedOver| {
        let is_meant = who.option.map_or(option.list.as_ref() == Some(&who.name), |index| index == option.option);
        is_meant && matches!(reason, Reason::Condition { .. })
    };
    findings.passed_over.iter().any(has_missed)
}

/// The account of one question, for one reader.
#[derive(Clone, Copy)]
pub struct Counted<'a> {
    pub account: &'a ResultAccount,
    /// The options with the names that the reader sees. If there are none, the account's names are used.
    pub shown: &'a [ContestOption],
    pub language: Language,
}

impl Counted<'_> {
    /// Returns the verdict for a reader of the figures. Winners have the name of their seat or of their list.
    pub fn verdict(self) -> Verdict {
        let account = self.account;
        let is_proposal = account.kind.is_proposal();
        let is_poll = account.poll == Some(true);
        match account.verdict {
            PlainVerdict::Pending => Verdict::Undecided,
            PlainVerdict::Elected if account.kind == QuestionKind::Lists => self.lists(),
            PlainVerdict::Elected => Verdict::Elected(self.winners()),
            PlainVerdict::Answered if is_poll => Verdict::MostVotes(self.winners()),
            PlainVerdict::Answered => Verdict::Answered(account.winners().map(|winner| self.name(winner)).collect()),
            PlainVerdict::Carried => Verdict::Carried,
            PlainVerdict::Rejected => Verdict::Rejected,
            PlainVerdict::NoQuorum => Verdict::NoQuorum,
            PlainVerdict::NoVotes => Verdict::NoVotes,
            PlainVerdict::NoMajority => Verdict::NoMajority { is_proposal },
            PlainVerdict::NobodyQualified => Verdict::NobodyQualified { is_proposal },
            PlainVerdict::Tied if is_poll => Verdict::TiedPoll,
            PlainVerdict::Tied => Verdict::Tied { is_proposal },
            PlainVerdict::Withheld if account.is_withheld_for_group() => Verdict::WithheldForGroup,
            PlainVerdict::Withheld => Verdict::Withheld { has_paper: account.paper.is_some() },
            _ => Verdict::Nobody,
        }
    }

    fn winners(self) -> Vec<String> {
        let named = |winner: &OptionAccount| with_detail(&self.name(winner), winner.seat.as_deref().or(winner.list.as_deref()));
        self.account.winners().map(named).collect()
    }

    /// Names the people to whom lists have given their seats, or else the lists.
    fn lists(self) -> Verdict {
        let seated = self.account.findings().unwrap_or_default().seated;
        if seated.is_empty() {
            return Verdict::Seats(self.account.winners().map(|list| (self.name(list), list.seats)).collect());
        }
        Verdict::Elected(seated.iter().map(|seated| with_detail(&seated.who.name, seated.list.as_deref())).collect())
    }

    /// Returns the verdict for a reader who may know only the outcome: no order of finishing, and no reason why nobody has won.
    pub fn announced(self) -> Verdict {
        let verdict = self.verdict();
        let mut said = self.account.announced();
        let has_people_on_lists = self.account.kind == QuestionKind::Lists && matches!(verdict, Verdict::Elected(_));
        if !has_people_on_lists {
            for winner in &mut said.winners {
                if let Some(option) = self.account.winners().find(|option| option.name == winner.name) {
                    winner.name = self.name(option);
                }
            }
        }
        match said.outcome {
            // Too few have voted, which tells nothing about any ballot.
            AnnouncedOutcome::Undecided => verdict,
            AnnouncedOutcome::Elected if matches!(verdict, Verdict::Seats(_)) => seats(&said),
            _ => announced(&said),
        }
    }

    /// Whether [its rule](Self::rule) has a majority, a group or one vote per person to state.
    pub const fn has_special_rule(self) -> bool {
        self.account.majority.is_some() || self.account.by_head || self.account.audience.is_some()
    }

    /// States the count method, the majority and who could vote. `has_further_rules` says that more are stated beside this.
    pub fn rule(self, has_further_rules: bool) -> String {
        let account = self.account;
        let mut rule = Rule::new(method(account), account.seats);
        rule.majority = account.majority.map(|needed| majority(needed.rule, needed.includes_absent));
        rule.is_motion = account.kind == QuestionKind::Motion;
        rule.has_points = CountMethodId::from(account.method).form() == BallotForm::Scores;
        rule.is_by_head = account.by_head;
        rule.audience = account.audience.as_deref().map(|name| (name, account.entitled.voters));
        rule.has_own_rules = has_further_rules;
        self.language.rule(rule)
    }

    /// States the number of ballots, and their weight if that differs.
    pub fn ballots(self) -> String {
        let language = self.language;
        let people = language.number(self.account.ballots);
        let votes = self.votes(self.account.weight);
        if people == votes {
            return language.labelled("minutes-question-ballots", &people);
        }
        language.labelled("minutes-question-ballots", &language.say("minutes-weighted", &[("people", &people), ("votes", &votes)]))
    }

    pub fn paper(self) -> Option<String> {
        let paper = self.account.paper.as_ref()?;
        let count = self.language.number(paper.ballots);
        let tellers = self.language.list(&paper.tellers);
        Some(self.language.say("minutes-question-paper", &[("count", &count), ("tellers", &tellers)]))
    }

    /// States the blank and the invalid ballots if there are any, and the base of the percentages unless that is all ballots.
    pub fn shares(self) -> Vec<String> {
        let account = self.account;
        let figure = |id: &str, units: u64| self.language.labelled(id, &self.votes(units));
        let mut lines = Vec::new();
        // A motion's abstentions are a row of its table.
        if account.blank > 0 && account.kind != QuestionKind::Motion {
            lines.push(figure("result-blank", account.blank));
        }
        if account.invalid > 0 {
            lines.push(figure("minutes-question-invalid", account.invalid));
        }
        if let Some(whole) = account.share_of
            && (whole != account.ballots || account.weight != account.ballots)
        {
            lines.push(figure("minutes-question-share-of", whole));
        }
        lines
    }

    /// States a quorum that is a percentage of the roll. The findings have any other.
    pub fn quorum(self) -> Option<String> {
        let language = self.language;
        let quorum = self.account.quorum.filter(|quorum| quorum.percent > 0)?;
        let (id, counted, needed) = match quorum.of {
            QuorumBase::Voters => ("minutes-quorum-people", language.number(quorum.cast), language.number(quorum.needed)),
            QuorumBase::Weight => ("minutes-quorum-votes", self.votes(quorum.cast), self.votes(quorum.needed)),
        };
        let conditions = language.say(id, &[("counted", &counted), ("needed", &needed)]);
        let id = if quorum.reached { "minutes-quorum-met" } else { "minutes-quorum-missed" };
        Some(language.labelled("minutes-facts-quorum", &language.say(id, &[("conditions", &conditions)])))
    }

    /// States the votes that the majority takes, unless something else has settled the question.
    pub fn needed(self) -> Option<String> {
        let majority = self.account.majority.filter(|majority| majority.reached.is_some())?;
        let needed = match majority.needed {
            Some(needed) => self.votes(needed),
            None => self.language.text("result-needed-unknown"),
        };
        Some(self.language.labelled("minutes-question-needed", &needed))
    }

    /// Says how many of those who could have answered were struck from the roll.
    pub fn struck(self) -> Option<String> {
        let voters = self.language.number(self.account.struck?);
        Some(self.language.say("result-struck-from-question", &[("voters", &voters)]))
    }

    /// Says how many seats stay empty. `unfilled` are those that no option has won.
    pub fn vacancies(self, unfilled: u16) -> Vec<String> {
        let vacant = self.account.vacant_seats;
        if self.account.without_reopening.is_some() {
            return self.language.vacancies(0, unfilled.saturating_add(vacant));
        }
        self.language.vacancies(vacant, unfilled)
    }

    /// Says how many online ballots stay sealed, and what that means, as soon as that is known.
    pub fn unopened(self) -> Option<String> {
        let unopened = self.account.unopened?;
        let effect = match unopened.effect? {
            UnopenedEffectModel::Harmless => Unopened::Harmless,
            UnopenedEffectModel::Decisive => Unopened::Decisive,
            _ => Unopened::NotRuledOut,
        };
        Some(self.language.unopened(unopened.ballots, effect))
    }

    /// States a tie on which a seat may have depended, and what ended it.
    pub fn tie(self, tie: &TieAccount) -> String {
        let find = |at: &u16| self.account.options.iter().find(|option| option.option == *at);
        let names = |options: &[u16]| options.iter().filter_map(find).map(|option| self.name(option)).collect::<Vec<_>>();
        let purpose = match tie.stake {
            TieStake::Exclusion => TiePurpose::Exclusion,
            TieStake::Surplus => TiePurpose::Surplus,
            TieStake::Comparison => TiePurpose::Comparison,
            _ => TiePurpose::Precedence,
        };
        let by = match tie.ended_by {
            TieEnding::Lot => TieBreak::Lot,
            TieEnding::Order => TieBreak::Order,
            TieEnding::EarlierRound => TieBreak::EarlierStep,
            TieEnding::MoreVotes => TieBreak::MoreVotes,
            TieEnding::Person => TieBreak::Person,
            TieEnding::Nothing => TieBreak::Nothing,
            _ => TieBreak::Rule,
        };
        self.language.tie(&names(&tie.between), &names(&tie.picked), purpose, by)
    }

    /// Says what today's counting rules would decide, if earlier ones certified another result. It is only for readers of the figures.
    pub fn other_result(self) -> Option<String> {
        let language = self.language;
        let other = self.account.other_result.as_ref()?;
        let names: Vec<String> = other.winners.iter().map(|winner| self.other_winner(winner)).collect();
        let outcome = match self.account.kind {
            _ if names.is_empty() && other.awaits_tie => language.text("result-other-tie"),
            QuestionKind::Motion if names.is_empty() => language.text("result-other-rejected"),
            QuestionKind::Motion => language.text("result-other-carried"),
            QuestionKind::Answers if names.is_empty() => language.text("result-other-no-proposal"),
            QuestionKind::Answers => language.say("result-other-chosen", &[("names", &language.list(&names))]),
            _ if names.is_empty() => language.text("result-other-nobody"),
            _ => language.say("result-other-elected", &[("names", &language.list(&names))]),
        };
        let mut sentences = vec![language.text("result-other-rules"), outcome];
        if other.awaits_tie && !names.is_empty() {
            sentences.push(language.text("result-other-then-tie"));
        }
        Some(sentences.join(" "))
    }

    fn other_winner(self, winner: &OtherWinnerAccount) -> String {
        let Some(option) = self.account.options.iter().find(|option| Some(option.option) == winner.option) else {
            return winner.name.clone();
        };
        if self.account.kind != QuestionKind::Lists {
            return self.name(option);
        }
        let seats = self.language.labelled("result-rule-seats", &self.language.number(winner.seats));
        format!("{} ({seats})", self.name(option))
    }

    pub fn name(self, option: &OptionAccount) -> String {
        self.shown.get(usize::from(option.option)).map_or(&option.name, |shown| &shown.name).clone()
    }

    /// Writes a weight or a number of votes that is in the ledger's units.
    pub fn votes(self, units: u64) -> String {
        self.language.decimal(&self.account.scale().format(units))
    }
}

/// Returns the verdict of a question whose figures are held back.
pub fn announced(said: &AnnouncedVerdict) -> Verdict {
    let names = said.winners.iter().map(|winner| winner.name.clone()).collect();
    match said.outcome {
        AnnouncedOutcome::Carried => Verdict::Carried,
        AnnouncedOutcome::Rejected => Verdict::Rejected,
        AnnouncedOutcome::Elected if said.winners.iter().any(|winner| winner.seats > 1) => seats(said),
        AnnouncedOutcome::Elected => Verdict::Elected(names),
        AnnouncedOutcome::Answered => Verdict::Answered(names),
        AnnouncedOutcome::Nobody => Verdict::Nobody,
        _ => Verdict::Undecided,
    }
}

fn seats(said: &AnnouncedVerdict) -> Verdict {
    Verdict::Seats(said.winners.iter().map(|winner| (winner.name.clone(), winner.seats)).collect())
}

/// Warns of a motion whose options count against what they say. It tells nothing about any ballot, so it is for every reader.
pub fn misleading_sides(sides: &MisleadingSides, language: Language) -> String {
    language.say("result-misleading-sides", &[("first", &sides.in_favour), ("second", &sides.against)])
}

/// Adds a list or a seat to a name. A corrected name already ends in brackets, and gets no second pair.
pub fn with_detail(name: &str, detail: Option<&str>) -> String {
    match detail {
        Some(detail) if name.ends_with(')') => format!("{name} – {detail}"),
        Some(detail) => format!("{name} ({detail})"),
        None => name.to_owned(),
    }
}

/// Returns the id under which the catalogues name the method that has really counted.
pub fn method(account: &ResultAccount) -> &str {
    match &account.counted_by {
        Some(method) => method.name.as_str(),
        None if account.bylaws().is_some_and(|bylaws| bylaws.ballot.is_yes_no()) => "yes-no",
        None => CountMethodId::from(account.method).as_str(),
    }
}

/// Says what a ballot weighs in the question with the index `at`, unless the roll decides that.
pub fn weights(terms: &Terms, at: usize, language: Language) -> Option<String> {
    terms.question(at).is_by_head.then(|| language.text("result-rule-by-head"))
}

/// `includes_absent` is for a meeting's vote, where a share of those entitled is one of all members.
pub fn majority(rule: MajorityModel, includes_absent: bool) -> Majority {
    let base = match rule.base {
        MajorityOf::Cast => Base::Cast,
        MajorityOf::WithAbstentions => Base::WithAbstentions,
        MajorityOf::Entitled if includes_absent => Base::Members,
        MajorityOf::Entitled => Base::Entitled,
        MajorityOf::Present => Base::Present,
    };
    Majority::new((rule.numerator, rule.denominator), rule.comparison == MajorityComparison::AtLeast, base)
}
