//! Takes a tie through the [steps](TieStep) of a chain, and keeps the record of it.

use std::cell::RefCell;
use std::cmp::Reverse;

use crate::bylaws::{Labelled, TieDecision, TieStep};
use crate::findings::{BrokenTie, OpenTie};
use crate::sorting::SortOptions as _;
use crate::ties::PickOne;
use crate::{Lot, Round, Tie, TieBreak, TiePurpose};

/// The chain of one contest, with what its steps compare. Contenders are options or lists, by index.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Chain<'a> {
    pub(crate) steps: &'a [TieStep],
    pub(crate) lot: Lot,
    pub(crate) drawn_order: &'a [u16],
    pub(crate) decisions: &'a [TieDecision],
    pub(crate) votes: &'a [u64],
    pub(crate) victories: &'a [u64],
    pub(crate) labels: &'a [Option<&'a Labelled>],
    /// The option that re-opens nominations, and the index of its first copy. Records and decisions know only the option.
    pub(crate) copies_of: Option<(u16, u16)>,
    pub(crate) log: &'a RefCell<TieLog>,
}

/// The ties of a count. It ends with the first that nothing broke, because whatever follows is void.
#[derive(Debug, Default)]
pub(crate) struct TieLog {
    pub(crate) ties: Vec<BrokenTie>,
    pub(crate) open: Option<OpenTie>,
    pub(crate) has_stopped: bool,
}

/// A tie as the steps narrow it down.
struct Narrowing {
    picked: Vec<u16>,
    left: Vec<u16>,
    places: usize,
}

impl Narrowing {
    /// Picks those whose keys are clearly among the lowest, and keeps those at the dividing line.
    fn by<K: Ord>(&mut self, key: impl Fn(u16) -> K) {
        let wanted = self.places - self.picked.len();
        self.left.sort_options_by_cached_key(|contender| (key(*contender), *contender));
        let Some(line) = self.left.get(wanted).map(|first_out| key(*first_out)) else { return };
        self.picked.extend(self.left.iter().take_while(|contender| key(**contender) < line));
        let is_done = self.picked.len() == self.places;
        self.left.retain(|contender| !is_done && key(*contender) == line);
    }

    /// Like [`Self::by`], for a key that is lowest for the best. An exclusion picks the worst.
    fn by_rank<K: Ord>(&mut self, purpose: TiePurpose, rank: impl Fn(u16) -> K) {
        if purpose == TiePurpose::Exclusion { self.by(|contender| Reverse(rank(contender))) } else { self.by(rank) }
    }
}

impl PickOne for Chain<'_> {
    fn pick_one(&self, tied: &[u16], purpose: TiePurpose, earlier: &[Round]) -> Tie {
        self.pick(tied, 1, purpose, earlier.len() as u32, earlier)
    }
}

impl Chain<'_> {
    /// Picks `places` of the `tied`, which must be more. `earlier` are the rounds before the one with the tie.
    ///
    /// If nothing breaks the tie, it is returned with [`TieBreak::Fails`], and has only those whom earlier steps picked.
    pub(crate) fn pick(&self, tied: &[u16], places: usize, purpose: TiePurpose, round: u32, earlier: &[Round]) -> Tie {
        let mut between = tied.to_vec();
        between.sort_unstable();
        let mut tie = Narrowing { picked: Vec::new(), left: between.clone(), places };
        let (narrowed_to, picked, ended_by) = (Vec::new(), Vec::new(), TieStep::Fail);
        let mut broken = BrokenTie { round, purpose, between, narrowed_to, picked, ended_by, decided_in: None, decided_by: None };
        for step in self.steps {
            if !tie.left.is_empty() {
                (broken.narrowed_to, broken.ended_by) = (tie.left.clone(), step.clone());
                self.take(step, &mut tie, earlier, &mut broken);
            }
        }
        broken.picked.clone_from(&tie.picked);
        let by = match (&broken.ended_by, broken.decided_in) {
            _ if !tie.left.is_empty() => TieBreak::Fails,
            (_, Some(round)) => TieBreak::EarlierRound(round),
            (TieStep::Lot, _) => TieBreak::Lot,
            _ => TieBreak::Order,
        };
        let options = broken.between.clone();
        self.record(broken, &tie);
        Tie { round, purpose, options, picked: tie.picked, by }
    }

    fn take(&self, step: &TieStep, tie: &mut Narrowing, earlier: &[Round], broken: &mut BrokenTie) {
        let purpose = broken.purpose;
        let most = |figures: &[u64], contender: u16| Reverse(figures.get(usize::from(contender)).copied().unwrap_or(0));
        match step {
            TieStep::EarlierStages => broken.decided_in = by_stages(tie, purpose, earlier.iter().enumerate().rev()),
            TieStep::FirstStages => broken.decided_in = by_stages(tie, purpose, earlier.iter().enumerate()),
            TieStep::MoreVotes => tie.by_rank(purpose, |contender| most(self.votes, contender)),
            TieStep::BeatsMore => tie.by_rank(purpose, |contender| most(self.victories, contender)),
            TieStep::Lowest(label) => tie.by_rank(purpose, |contender| {
                lowest_first(self.labels.get(usize::from(contender)).and_then(|labels| (*labels)?.get(label)))
            }),
            TieStep::Listed => tie.by_rank(purpose, |contender| contender),
            TieStep::Lot => tie.by_rank(purpose, |contender| self.lot.rank(contender)),
            TieStep::DrawnOrder => {
                tie.by(|contender| self.drawn_order.iter().position(|other| *other == contender).unwrap_or(usize::MAX))
            }
            TieStep::Fail => {}
            TieStep::Person => {
                let open = self.open_tie(purpose, tie);
                if open.among.len() == 1 {
                    tie.by(|copy| copy);
                } else if let Some(decision) = self.decisions.iter().find(|decision| open.is_decided_by(decision)) {
                    let tied = |picked: &u16| tie.left.iter().copied().find(|contender| self.original(*contender) == *picked);
                    tie.picked.extend(decision.picked.iter().filter_map(tied));
                    (tie.left, broken.decided_by) = (Vec::new(), Some(decision.by.clone()));
                }
            }
        }
    }

    fn record(&self, broken: BrokenTie, tie: &Narrowing) {
        let mut log = self.log.borrow_mut();
        if log.has_stopped {
            return;
        }
        log.has_stopped = !tie.left.is_empty();
        if log.has_stopped && broken.ended_by == TieStep::Person {
            log.open = Some(self.open_tie(broken.purpose, tie));
            return;
        }
        let (between, narrowed_to) = (self.originals(&broken.between), self.originals(&broken.narrowed_to));
        let picked = broken.picked.iter().map(|picked| self.original(*picked)).collect();
        if between.len() > 1 {
            log.ties.push(BrokenTie { between, narrowed_to, picked, ..broken });
        }
    }

    fn open_tie(&self, purpose: TiePurpose, tie: &Narrowing) -> OpenTie {
        OpenTie { purpose, among: self.originals(&tie.left), places: (tie.places - tie.picked.len()) as u16 }
    }

    fn original(&self, contender: u16) -> u16 {
        self.copies_of.filter(|(_, first)| contender >= *first).map_or(contender, |(original, _)| original)
    }

    fn originals(&self, contenders: &[u16]) -> Vec<u16> {
        let mut originals: Vec<u16> = contenders.iter().map(|contender| self.original(*contender)).collect();
        originals.sort_unstable();
        originals.dedup();
        originals
    }

    /// Whether a tie has failed, or waits for a person.
    pub(crate) fn has_stopped(&self) -> bool {
        self.log.borrow().has_stopped
    }
}

/// The key by which [`TieStep::Lowest`] orders a label's values. A shorter number is lower, and a missing value comes last.
pub(crate) fn lowest_first(value: Option<&str>) -> (usize, Option<&str>) {
    (value.map_or(usize::MAX, str::len), value)
}

/// Compares round after round, and returns the one that ended the tie.
fn by_stages<'r>(tie: &mut Narrowing, purpose: TiePurpose, rounds: impl Iterator<Item = (usize, &'r Round)>) -> Option<u32> {
    for (at, round) in rounds {
        tie.by_rank(purpose, |option| Reverse(round.votes.get(usize::from(option)).map_or(0, |votes| votes.units)));
        if tie.left.is_empty() {
            return Some(at as u32);
        }
    }
    None
}
