//! What a ledger demands of bylaws: that a count can apply them. These checks can never become stricter.

use std::collections::BTreeSet;

use super::{BallotKind, Base, Bylaws, Condition, Flaw, FurtherMethod, Limit, ListOrder, Lists, Measure, Quota, TieStep};
use crate::text::check_line;
use crate::{BallotForm, Contest, CountMethodId, MAX_OPTIONS, MAX_RANKED_OPTIONS, MAX_TITLE_BYTES, Ties};

/// The most conditions, limits, steps for ties, names of seats, or labels of one candidate. No statute that we know has half as many.
pub const MAX_ITEMS: usize = 16;

impl Bylaws {
    /// Checks that a count can apply them to a contest, whose thresholds must have their clauses. [`Bylaws::check`] demands more.
    ///
    /// # Errors
    /// The first [`Flaw`] found.
    pub fn check_applicable(&self, contest: &Contest) -> Result<(), Flaw> {
        let lengths = [
            ("conditions", self.conditions.len()),
            ("limits", self.limits.len()),
            ("named_seats", self.named_seats.len()),
            ("ties", self.ties.len()),
        ];
        lengths
            .into_iter()
            .try_for_each(|(field, length)| Flaw::unless(length <= MAX_ITEMS, field, "there can be at most 16 of these"))?;
        self.check_candidates(contest)?;
        self.check_ballot(contest)?;
        self.check_method(contest)?;
        self.lists.iter().try_for_each(|lists| self.check_lists(lists, contest))?;
        self.conditions.iter().enumerate().try_for_each(|(at, condition)| self.check_condition(condition, at, contest))?;
        self.limits.iter().enumerate().try_for_each(|(at, limit)| check_limit(limit, at))?;
        self.check_limits(contest)?;
        self.check_seats(contest)?;
        self.check_ties(contest)
    }

    fn check_candidates(&self, contest: &Contest) -> Result<(), Flaw> {
        Flaw::unless(self.candidates.len() <= MAX_OPTIONS, "candidates", "at most 1,000 candidates can have labels")?;
        let are_options = !(contest.method.is_list_method() && self.lists.is_some());
        let mut seen = BTreeSet::new();
        for (at, candidate) in self.candidates.iter().enumerate() {
            let (field, name) = (format!("candidates[{at}]"), &candidate.name);
            text(&field, name)?;
            Flaw::unless(seen.insert(name), &field, &format!("`{name}` has labels twice"))?;
            Flaw::unless(!are_options || stands(contest, name), &field, &format!("`{name}` has labels, but is not on the ballot"))?;
            Flaw::unless(candidate.labels.len() <= MAX_ITEMS, &field, "a candidate can have at most 16 labels")?;
            Flaw::unless(!candidate.labels.contains_key("name"), &field, "a label cannot be called `name`")?;
            candidate.labels.iter().try_for_each(|(label, value)| text(&field, label).and(text(&field, value)))?;
        }
        let default = self.default_option.iter().find(|name| !stands(contest, name));
        default.map_or(Ok(()), |name| Err(Flaw::new("default_option", format!("the default option `{name}` is not on the ballot"))))
    }

    fn check_ballot(&self, contest: &Contest) -> Result<(), Flaw> {
        let (method, options) = (contest.method, contest.options.len());
        let (fits, reason) = match self.ballot {
            BallotKind::Usual => (true, ""),
            BallotKind::People => (
                method.form() != BallotForm::Ranking && !method.is_list_method(),
                "voters give the people on lists marks or points, so the ballot must be that of plurality, approval or score",
            ),
            _ => (method == CountMethodId::Approval, "a ballot with yes and no, or with strike-outs, must be that of approval"),
        };
        Flaw::unless(fits, "ballot", reason)?;
        let has_more_cells = self.ballot.is_yes_no() || self.ballot == BallotKind::StrikeOuts;
        Flaw::unless(!has_more_cells || 2 * options <= MAX_OPTIONS, "ballot", "such a ballot can have at most 500 candidates")?;
        let has_lists = self.lists.is_some();
        Flaw::unless(
            has_lists || !self.ballot.is_for_people_on_lists(),
            "lists",
            "a ballot for people on lists needs rules for lists",
        )?;
        let Some(total) = self.total_points else { return Ok(()) };
        Flaw::unless(method.form() == BallotForm::Scores, "total_points", "only a ballot of points can have a total")?;
        Flaw::unless(total > 0, "total_points", "a ballot must have at least one point to give")
    }

    fn check_method(&self, contest: &Contest) -> Result<(), Flaw> {
        let fits = match self.method {
            method if self.ballot.is_for_people_on_lists() => method.is_some_and(|method| method.carrier().is_list_method()),
            Some(FurtherMethod::Dhondt | FurtherMethod::SainteLague) => false,
            method => method.is_none_or(|method| method.carrier() == contest.method),
        };
        let reason = format!("{} cannot count this kind of ballot", self.method_name(contest.method));
        Flaw::unless(fits, "method", &reason)?;
        let has_quota = self.method == Some(FurtherMethod::LargestRemainder);
        Flaw::unless(has_quota || self.quota == Quota::default(), "quota", "only largest remainders let you choose the quota")?;
        let is_plain = !contest.thresholds.demands() && contest.thresholds.reopen().is_none();
        let reason = "where seats go to lists, a quorum or a threshold is a condition, and nominations cannot be re-opened";
        Flaw::unless(is_plain || !self.apportions(contest), "method", reason)
    }

    fn check_lists(&self, lists: &Lists, contest: &Contest) -> Result<(), Flaw> {
        text("lists.label", &lists.label)?;
        Flaw::unless(self.apportions(contest), "lists", "people on lists need a method that gives seats to lists")?;
        let names = self.list_names(contest);
        let unlabelled = contest.options.iter().filter(|_| !contest.method.is_list_method()).map(|option| &option.name);
        for name in self.candidates.iter().map(|candidate| &candidate.name).chain(unlabelled) {
            let list = self.labels_of(name).and_then(|candidate| self.list_of(candidate));
            let reason = format!("`{name}` is on none of the lists; the label `{}` must name one", lists.label);
            Flaw::unless(list.is_some_and(|list| names.contains(&list)), "candidates", &reason)?;
        }
        let needs_votes = lists.average || lists.order != ListOrder::Listed;
        let reason = "people have no votes of their own when voters only choose a list";
        Flaw::unless(!needs_votes || self.ballot.is_for_people_on_lists(), "lists.order", reason)?;
        let reason = "largest remainders cannot count averages";
        Flaw::unless(!lists.average || self.method != Some(FurtherMethod::LargestRemainder), "lists.average", reason)?;
        let reason = "only strike-outs can move people down their list";
        Flaw::unless(lists.order != ListOrder::Demote || self.ballot == BallotKind::StrikeOuts, "lists.order", reason)?;
        let has_bar = lists.bar.map(|bar| bar.denominator().is_some() && bar.is_in_range());
        let needs_bar = matches!(lists.order, ListOrder::Promote | ListOrder::Demote);
        Flaw::unless(
            has_bar == needs_bar.then_some(true),
            "lists.bar",
            "`promote` and `demote` need a share as their bar, and no other order has one",
        )
    }

    fn check_condition(&self, condition: &Condition, at: usize, contest: &Contest) -> Result<(), Flaw> {
        let (field, measure) = (|key: &str| format!("conditions[{at}].{key}"), condition.measure);
        Flaw::unless(condition.needs.is_in_range(), &field("needs"), "this fraction is too fine")?;
        Flaw::unless(
            condition.of.is_none() || condition.base().is_some(),
            &field("of"),
            "a fixed number is not a share of anything",
        )?;
        let is_ranked = contest.method.form() == BallotForm::Ranking;
        Flaw::unless(
            is_ranked || measure != Measure::AboveDefault,
            &field("measure"),
            "only a ranking can put an option above the default",
        )?;
        let has_against = measure == Measure::AboveDefault || (measure == Measure::Votes && self.ballot.is_yes_no());
        let (fits, reason) = match condition.base() {
            Some(Base::ForAndAgainst) => (has_against, "only yes and no, or a ranking with a default option, say who is against"),
            Some(Base::Cast) => (measure.is_per_option(), "a quorum cannot be a share of the valid votes"),
            Some(Base::WithAbstentions) if !measure.needs_ballots() => (false, "the turnout cannot be a share of itself"),
            Some(_) if measure == Measure::Votes => {
                (!self.ballot.is_for_people_on_lists(), "a threshold for these lists is a share of the votes cast")
            }
            _ => (true, ""),
        };
        Flaw::unless(fits, &field("of"), reason)?;
        condition.among.iter().try_for_each(|group| text(&field("among"), group))?;
        let names = if self.apportions(contest) {
            self.list_names(contest)
        } else {
            contest.options.iter().map(|option| option.name.as_str()).collect()
        };
        for (key, item) in [("only", &condition.only), ("except", &condition.except)]
            .into_iter()
            .flat_map(|(key, items)| items.iter().map(move |item| (key, item)))
        {
            text(&field(key), item)?;
            Flaw::unless(
                measure.is_per_option(),
                &field(key),
                "a quorum is about the whole question, not about some of its options",
            )?;
            Flaw::unless(
                names.contains(&item.as_str()) || item.contains('='),
                &field(key),
                &format!("`{item}` is not on the ballot"),
            )?;
        }
        Ok(())
    }

    fn check_limits(&self, contest: &Contest) -> Result<(), Flaw> {
        let transfers = contest.method.transfers_votes() && !self.limits.is_empty();
        let reason = "a count that transfers votes must say how it meets limits, `move-up` or `recount`, because they can elect different people";
        Flaw::unless(self.stv_limits.is_some() || !transfers, "stv_limits", reason)?;
        Flaw::unless(
            self.stv_limits.is_none() || transfers,
            "stv_limits",
            "this applies only to limits in a count that transfers votes",
        )?;
        if self.apportions(contest) {
            let fits = match self.limits.as_slice() {
                [] => true,
                [limit] => self.lists.is_some() && limit.value.is_some() && limit.at_most.is_none(),
                _ => false,
            };
            return Flaw::unless(fits, "limits", "people on lists can have only one limit: a minimum for one value of a label");
        }
        if self.limits.iter().all(|limit| limit.at_least == 0) {
            return Ok(());
        }
        let labels: BTreeSet<&str> = self.limits.iter().map(|limit| limit.label.as_str()).collect();
        Flaw::unless(labels.len() <= 2, "limits", "where there is a minimum, the limits can use at most two labels")?;
        Flaw::unless(
            contest.options.len() <= MAX_RANKED_OPTIONS,
            "limits",
            "a question with a minimum can have at most 200 candidates",
        )
    }

    fn check_seats(&self, contest: &Contest) -> Result<(), Flaw> {
        // "Re-open nominations" has a copy for each seat, so vacancies must not make a count larger than candidates can.
        let fits = contest.method.form() != BallotForm::Ranking || usize::from(contest.seats) <= MAX_RANKED_OPTIONS;
        Flaw::unless(fits, "seats", "a ranking can fill at most 200 seats")?;
        self.check_named_seats(Some(contest.seats))?;
        Flaw::unless(
            self.named_seats.is_empty() || !self.apportions(contest),
            "named_seats",
            "seats that go to lists cannot have names",
        )?;
        let has_people = !contest.thresholds.is_motion() && (self.lists.is_some() || !contest.method.is_list_method());
        let about_people =
            [("one_office", self.one_office), ("substitutes", self.substitutes > 0), ("limits", !self.limits.is_empty())];
        about_people
            .into_iter()
            .try_for_each(|(field, is_set)| Flaw::unless(has_people || !is_set, field, "this needs a question that elects people"))
    }

    pub(super) fn check_named_seats(&self, seats: Option<u16>) -> Result<(), Flaw> {
        for (at, named) in self.named_seats.iter().enumerate() {
            text(&format!("named_seats[{at}].name"), &named.name)?;
            Flaw::unless(named.seats > 0, &format!("named_seats[{at}].seats"), "a name needs at least one seat")?;
        }
        let Some(seats) = seats else { return Ok(()) };
        let named: u32 = self.named_seats.iter().map(|named| u32::from(named.seats)).sum();
        let reason = format!("the named seats add up to {named}, but the question fills {seats}");
        Flaw::unless(named == 0 || named == u32::from(seats), "named_seats", &reason)
    }

    pub(super) fn check_last_step(&self) -> Result<(), Flaw> {
        let Some((last, steps)) = self.ties.split_last() else { return Ok(()) };
        Flaw::unless(last.is_final(), "ties", "the last step for ties must settle them all: `lot`, `listed`, `person` or `fail`")?;
        Flaw::unless(
            !steps.iter().any(TieStep::is_final),
            "ties",
            "no tie gets past `lot`, `listed`, `person` or `fail`, so that step must be the last",
        )
    }

    fn check_ties(&self, contest: &Contest) -> Result<(), Flaw> {
        let (method, has_order) = (contest.method, !contest.settings().tie_order.is_empty());
        let ends_openly = self
            .ties
            .last()
            .map_or(contest.thresholds.ties() == Ties::Fail, |last| matches!(last, TieStep::Fail | TieStep::Person));
        Flaw::unless(
            method != CountMethodId::RankedPairs || !ends_openly,
            "ties",
            "ranked pairs needs a lot between equal victories, so its ties cannot fail or wait for a person",
        )?;
        let reason = "an order of people cannot break a tie between their lists; use the step `listed` instead";
        Flaw::unless(!has_order || !self.ballot.is_for_people_on_lists(), "ties", reason)?;
        let Some((_, steps)) = self.ties.split_last() else { return Ok(()) };
        self.check_last_step()?;
        Flaw::unless(!has_order, "ties", "a question cannot have both an order for ties and steps for them")?;
        if contest.thresholds.is_motion() {
            return Flaw::unless(steps.is_empty() && ends_openly, "ties", "a tied motion either fails or is decided by a person");
        }
        Flaw::unless(
            contest.thresholds.ties() == Ties::Lot,
            "ties",
            "a question cannot both let ties fail and have steps for them",
        )?;
        for (at, step) in steps.iter().enumerate() {
            let field = format!("ties[{at}]");
            match step {
                TieStep::EarlierStages | TieStep::FirstStages => {
                    Flaw::unless(method.transfers_votes(), &field, "this method has no stages")?
                }
                TieStep::BeatsMore => {
                    Flaw::unless(method.form() == BallotForm::Ranking, &field, "only rankings say who beats whom")?
                }
                TieStep::Lowest(label) => text(&field, label)?,
                TieStep::DrawnOrder => return Err(Flaw::new(field, "use `listed`, or `lowest` with a label that holds the order")),
                _ => {}
            }
        }
        Ok(())
    }
}

pub(super) fn check_limit(limit: &Limit, at: usize) -> Result<(), Flaw> {
    let field = format!("limits[{at}]");
    [&limit.label].into_iter().chain(&limit.value).chain(limit.held.keys()).try_for_each(|words| text(&field, words))?;
    Flaw::unless(limit.at_least > 0 || limit.at_most.is_some(), &field, "a limit needs `at_least` or `at_most`")?;
    Flaw::unless(usize::from(limit.at_least) <= MAX_OPTIONS, &field, "a minimum can be at most 1,000 seats")?;
    Flaw::unless(limit.at_most.is_none_or(|most| limit.at_least <= most), &field, "the minimum is above the maximum")
}

fn stands(contest: &Contest, name: &str) -> bool {
    contest.options.iter().any(|option| option.name == name)
}

fn text(field: &str, text: &str) -> Result<(), Flaw> {
    check_line(text, MAX_TITLE_BYTES).map_err(|error| Flaw::new(field, format!("a name or label {error}")))
}
