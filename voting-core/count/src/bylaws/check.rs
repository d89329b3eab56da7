//! What a ledger demands of bylaws: that a count can apply them. These checks can never become stricter.

use std::collections::BTreeSet;

use super::{BallotKind, Base, Bylaws, Condition, Flaw, FurtherMethod, Limit, ListOrder, Lists, Measure, Quota, TieStep};
use crate::english::message;
use crate::sorting::set_of;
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
        lengths.into_iter().try_for_each(|(field, length)| Flaw::require(length <= MAX_ITEMS, field, message!("flaw-too-many")))?;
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
        Flaw::require(self.candidates.len() <= MAX_OPTIONS, "candidates", message!("flaw-many-labelled"))?;
        let are_options = !(contest.method.is_list_method() && self.lists.is_some());
        let mut seen = BTreeSet::new();
        for (at, candidate) in self.candidates.iter().enumerate() {
            let (field, name) = (format!("candidates[{at}]"), &candidate.name);
            text(&field, name)?;
            Flaw::require(seen.insert(name), &field, message!("flaw-labelled-twice").with("name", name))?;
            Flaw::require(!are_options || stands(contest, name), &field, message!("flaw-labelled-absent").with("name", name))?;
            Flaw::require(candidate.labels.len() <= MAX_ITEMS, &field, message!("flaw-many-labels"))?;
            Flaw::require(!candidate.labels.contains_key("name"), &field, message!("flaw-label-name"))?;
            candidate.labels.iter().try_for_each(|(label, value)| text(&field, label).and(text(&field, value)))?;
        }
        let default = self.default_option.iter().find(|name| !stands(contest, name));
        default.map_or(Ok(()), |name| Err(Flaw::of("default_option", message!("flaw-default-absent").with("name", name))))
    }

    fn check_ballot(&self, contest: &Contest) -> Result<(), Flaw> {
        let (method, options) = (contest.method, contest.options.len());
        match self.ballot {
            BallotKind::Usual => {}
            BallotKind::People => {
                let fits = method.form() != BallotForm::Ranking && !method.is_list_method();
                Flaw::require(fits, "ballot", message!("flaw-people-ballot"))?;
            }
            _ => Flaw::require(method == CountMethodId::Approval, "ballot", message!("flaw-approval-ballot"))?,
        }
        let has_more_cells = self.ballot.is_yes_no() || self.ballot == BallotKind::StrikeOuts;
        Flaw::require(!has_more_cells || 2 * options <= MAX_OPTIONS, "ballot", message!("flaw-ballot-size"))?;
        let has_lists = self.lists.is_some();
        Flaw::require(has_lists || !self.ballot.is_for_people_on_lists(), "lists", message!("flaw-no-lists"))?;
        let Some(total) = self.total_points else { return Ok(()) };
        Flaw::require(method.form() == BallotForm::Scores, "total_points", message!("flaw-total"))?;
        Flaw::require(total > 0, "total_points", message!("flaw-no-points"))
    }

    fn check_method(&self, contest: &Contest) -> Result<(), Flaw> {
        let fits = match self.method {
            method if self.ballot.is_for_people_on_lists() => method.is_some_and(|method| method.carrier().is_list_method()),
            Some(FurtherMethod::Dhondt | FurtherMethod::SainteLague) => false,
            method => method.is_none_or(|method| method.carrier() == contest.method),
        };
        let reason = message!("flaw-method-ballot").with("method", self.method_name(contest.method));
        Flaw::require(fits, "method", reason)?;
        let has_quota = self.method == Some(FurtherMethod::LargestRemainder);
        Flaw::require(has_quota || self.quota == Quota::default(), "quota", message!("flaw-quota"))?;
        let is_plain = !contest.thresholds.demands() && contest.thresholds.reopen().is_none();
        let reason = message!("flaw-list-thresholds");
        Flaw::require(is_plain || !self.apportions(contest), "method", reason)
    }

    fn check_lists(&self, lists: &Lists, contest: &Contest) -> Result<(), Flaw> {
        text("lists.label", &lists.label)?;
        Flaw::require(self.apportions(contest), "lists", message!("flaw-list-method"))?;
        let names = self.list_names(contest);
        let unlabelled = contest.options.iter().filter(|_| !contest.method.is_list_method()).map(|option| &option.name);
        for name in self.candidates.iter().map(|candidate| &candidate.name).chain(unlabelled) {
            let list = self.labels_of(name).and_then(|candidate| self.list_of(candidate));
            let reason = message!("flaw-on-no-list").with("name", name).with("label", &lists.label);
            Flaw::require(list.is_some_and(|list| names.contains(&list)), "candidates", reason)?;
        }
        let needs_votes = lists.average || lists.order != ListOrder::Listed;
        let reason = message!("flaw-list-votes");
        Flaw::require(!needs_votes || self.ballot.is_for_people_on_lists(), "lists.order", reason)?;
        let reason = message!("flaw-averages");
        Flaw::require(!lists.average || self.method != Some(FurtherMethod::LargestRemainder), "lists.average", reason)?;
        let reason = message!("flaw-demote");
        Flaw::require(lists.order != ListOrder::Demote || self.ballot == BallotKind::StrikeOuts, "lists.order", reason)?;
        let has_bar = lists.bar.map(|bar| bar.denominator().is_some() && bar.is_in_range());
        let needs_bar = matches!(lists.order, ListOrder::Promote | ListOrder::Demote);
        Flaw::require(has_bar == needs_bar.then_some(true), "lists.bar", message!("flaw-list-bar"))
    }

    fn check_condition(&self, condition: &Condition, at: usize, contest: &Contest) -> Result<(), Flaw> {
        let (field, measure) = (|key: &str| format!("conditions[{at}].{key}"), condition.measure);
        Flaw::require(condition.needs.is_in_range(), &field("needs"), message!("flaw-fraction"))?;
        Flaw::require(condition.of.is_none() || condition.base().is_some(), &field("of"), message!("flaw-fixed-number"))?;
        let is_ranked = contest.method.form() == BallotForm::Ranking;
        Flaw::require(is_ranked || measure != Measure::AboveDefault, &field("measure"), message!("flaw-above-default"))?;
        let has_against = measure == Measure::AboveDefault || (measure == Measure::Votes && self.ballot.is_yes_no());
        let of = field("of");
        match condition.base() {
            Some(Base::ForAndAgainst) => Flaw::require(has_against, &of, message!("flaw-against"))?,
            Some(Base::Cast) => Flaw::require(measure.is_per_option(), &of, message!("flaw-quorum-base"))?,
            Some(Base::WithAbstentions) if !measure.needs_ballots() => return Err(Flaw::of(of, message!("flaw-turnout-base"))),
            Some(_) if measure == Measure::Votes => {
                Flaw::require(!self.ballot.is_for_people_on_lists(), &of, message!("flaw-list-base"))?;
            }
            _ => {}
        }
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
            Flaw::require(measure.is_per_option(), &field(key), message!("flaw-quorum-options"))?;
            Flaw::require(
                names.contains(&item.as_str()) || item.contains('='),
                &field(key),
                message!("flaw-absent").with("name", item),
            )?;
        }
        Ok(())
    }

    fn check_limits(&self, contest: &Contest) -> Result<(), Flaw> {
        let transfers = contest.method.transfers_votes() && !self.limits.is_empty();
        let reason = message!("flaw-stv-limits");
        Flaw::require(self.stv_limits.is_some() || !transfers, "stv_limits", reason)?;
        Flaw::require(self.stv_limits.is_none() || transfers, "stv_limits", message!("flaw-not-stv"))?;
        if self.apportions(contest) {
            let fits = match self.limits.as_slice() {
                [] => true,
                [limit] => self.lists.is_some() && limit.value.is_some() && limit.at_most.is_none(),
                _ => false,
            };
            return Flaw::require(fits, "limits", message!("flaw-list-limits"));
        }
        if self.limits.iter().all(|limit| limit.at_least == 0) {
            return Ok(());
        }
        let labels = set_of(self.limits.iter().map(|limit| limit.label.as_str()));
        Flaw::require(labels.len() <= 2, "limits", message!("flaw-minimum-labels"))?;
        Flaw::require(contest.options.len() <= MAX_RANKED_OPTIONS, "limits", message!("flaw-minimum-candidates"))
    }

    fn check_seats(&self, contest: &Contest) -> Result<(), Flaw> {
        // "Re-open nominations" has a copy for each seat, so vacancies must not make a count larger than candidates can.
        let fits = contest.method.form() != BallotForm::Ranking || usize::from(contest.seats) <= MAX_RANKED_OPTIONS;
        Flaw::require(fits, "seats", message!("flaw-ranked-seats"))?;
        self.check_named_seats(Some(contest.seats))?;
        Flaw::require(self.named_seats.is_empty() || !self.apportions(contest), "named_seats", message!("flaw-list-seats"))?;
        let has_people = !contest.thresholds.is_motion() && (self.lists.is_some() || !contest.method.is_list_method());
        let about_people =
            [("one_office", self.one_office), ("substitutes", self.substitutes > 0), ("limits", !self.limits.is_empty())];
        about_people
            .into_iter()
            .try_for_each(|(field, is_set)| Flaw::require(has_people || !is_set, field, message!("flaw-not-people")))
    }

    pub(super) fn check_named_seats(&self, seats: Option<u16>) -> Result<(), Flaw> {
        for (at, named) in self.named_seats.iter().enumerate() {
            text(&format!("named_seats[{at}].name"), &named.name)?;
            Flaw::require(named.seats > 0, &format!("named_seats[{at}].seats"), message!("flaw-name-seats"))?;
        }
        let Some(seats) = seats else { return Ok(()) };
        let named: u32 = self.named_seats.iter().map(|named| u32::from(named.seats)).sum();
        let reason = message!("flaw-named-seats").with("named", named).with("seats", seats);
        Flaw::require(named == 0 || named == u32::from(seats), "named_seats", reason)
    }

    pub(super) fn check_last_step(&self) -> Result<(), Flaw> {
        let Some((last, steps)) = self.ties.split_last() else { return Ok(()) };
        Flaw::require(last.is_final(), "ties", message!("flaw-ties-open"))?;
        Flaw::require(!steps.iter().any(TieStep::is_final), "ties", message!("flaw-ties-final"))
    }

    fn check_ties(&self, contest: &Contest) -> Result<(), Flaw> {
        let (method, has_order) = (contest.method, !contest.settings().tie_order.is_empty());
        let ends_openly = self
            .ties
            .last()
            .map_or(contest.thresholds.ties() == Ties::Fail, |last| matches!(last, TieStep::Fail | TieStep::Person));
        Flaw::require(method != CountMethodId::RankedPairs || !ends_openly, "ties", message!("flaw-pairs-ties"))?;
        let reason = message!("flaw-list-ties");
        Flaw::require(!has_order || !self.ballot.is_for_people_on_lists(), "ties", reason)?;
        let Some((_, steps)) = self.ties.split_last() else { return Ok(()) };
        self.check_last_step()?;
        Flaw::require(!has_order, "ties", message!("flaw-ties-order"))?;
        if contest.thresholds.is_motion() {
            return Flaw::require(steps.is_empty() && ends_openly, "ties", message!("flaw-motion-ties"));
        }
        Flaw::require(contest.thresholds.ties() == Ties::Lot, "ties", message!("flaw-ties-fail"))?;
        for (at, step) in steps.iter().enumerate() {
            let field = format!("ties[{at}]");
            match step {
                TieStep::EarlierStages | TieStep::FirstStages => {
                    Flaw::require(method.transfers_votes(), &field, message!("flaw-no-stages"))?
                }
                TieStep::BeatsMore => Flaw::require(method.form() == BallotForm::Ranking, &field, message!("flaw-no-rankings"))?,
                TieStep::Lowest(label) => text(&field, label)?,
                TieStep::DrawnOrder => return Err(Flaw::of(field, message!("flaw-drawn-order"))),
                _ => {}
            }
        }
        Ok(())
    }
}

pub(super) fn check_limit(limit: &Limit, at: usize) -> Result<(), Flaw> {
    let field = format!("limits[{at}]");
    [&limit.label].into_iter().chain(&limit.value).chain(limit.held.keys()).try_for_each(|words| text(&field, words))?;
    Flaw::require(limit.at_least > 0 || limit.at_most.is_some(), &field, message!("flaw-empty-limit"))?;
    Flaw::require(usize::from(limit.at_least) <= MAX_OPTIONS, &field, message!("flaw-minimum-size"))?;
    Flaw::require(limit.at_most.is_none_or(|most| limit.at_least <= most), &field, message!("flaw-minimum-above"))
}

fn stands(contest: &Contest, name: &str) -> bool {
    contest.options.iter().any(|option| option.name == name)
}

fn text(field: &str, text: &str) -> Result<(), Flaw> {
    check_line(text, MAX_TITLE_BYTES).map_err(|error| Flaw::of(field, message!("flaw-text").with("error", error)))
}
