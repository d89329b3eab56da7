//! Says whom the limits let have a seat, where no count gives the seats out: in a run-off's offer, or by the chair's word.

use super::room::Room;
use crate::Contest;
use crate::bylaws::{Bylaws, Labelled};
use crate::findings::Reason;

/// The seats of a contest, given out one at a time under its limits.
#[derive(Debug, Clone)]
pub struct Seating<'a> {
    room: Room<'a>,
    /// Those who may still get a seat.
    waiting: Vec<u16>,
}

impl<'a> Seating<'a> {
    /// Starts with every seat open. `pool` are the options that could be given one, so a minimum goes only as far as they can meet it.
    #[must_use]
    pub fn new(contest: &Contest, bylaws: &'a Bylaws, pool: &[u16]) -> Self {
        let labels: Vec<Option<&Labelled>> = contest.options.iter().map(|option| bylaws.labels_of(&option.name)).collect();
        let waiting: Vec<u16> = (0..contest.options.len() as u16).filter(|option| pool.contains(option)).collect();
        Self { room: Room::new(bylaws, &labels, &waiting, contest.seats, 0), waiting }
    }

    /// The seats that can still be given out. Those that stay vacant for a minimum are not among them.
    #[must_use]
    pub const fn open(&self) -> u16 {
        self.room.open
    }

    /// Returns the limit that keeps an option of the pool from the open seats.
    #[must_use]
    pub fn obstacle(&self, option: u16) -> Option<Reason> {
        if self.waiting.contains(&option) { self.room.obstacle(option) } else { None }
    }

    /// Gives a seat to an option.
    ///
    /// # Errors
    /// The limit that forbids it, or `None` if no seat is left or the option is not waiting for one.
    pub fn seat(&mut self, option: u16) -> Result<(), Option<Reason>> {
        if let Some(reason) = self.obstacle(option) {
            return Err(Some(reason));
        }
        if self.room.open == 0 || !self.waiting.contains(&option) {
            return Err(None);
        }
        self.waiting.retain(|other| *other != option);
        self.room.seat(option);
        Ok(())
    }

    /// Gives a seat to each of these in turn.
    ///
    /// # Errors
    /// The first who cannot have one, with the error of [`Self::seat`].
    pub fn seat_all(&mut self, options: &[u16]) -> Result<(), (u16, Option<Reason>)> {
        for &option in options {
            self.seat(option).map_err(|reason| (option, reason))?;
        }
        Ok(())
    }

    /// Returns those who could get a seat if the seats were given out in this order. Nothing chooses among equals.
    #[must_use]
    pub fn contenders(mut self, order: &[Vec<u16>]) -> Vec<u16> {
        let mut contenders = Vec::new();
        for equal in order {
            if self.room.open == 0 {
                break;
            }
            let allowed: Vec<u16> = equal.iter().copied().filter(|option| self.obstacle(*option).is_none()).collect();
            for &option in &allowed {
                // Whoever finds the seat taken by an equal could have had it instead.
                self.seat(option).ok();
            }
            contenders.extend(allowed);
        }
        contenders
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::CountMethodId;
    use crate::bylaws::{IfTooFew, Limit};

    fn board() -> Contest {
        Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Alan", "Bob", "Cyril", "Diana"]) }
    }

    fn under(limit: Limit) -> Bylaws {
        let sexes = [("Alan", "m"), ("Bob", "m"), ("Cyril", "m"), ("Diana", "f")];
        let candidates = sexes.map(|(name, sex)| Labelled::new(name).with("sex", sex)).into();
        Bylaws { limits: vec![limit], candidates, ..Bylaws::default() }
    }

    #[test]
    fn a_reserved_seat_goes_to_another_only_if_nobody_can_take_it() {
        let reserved = Limit::at_least("sex", 1).only_for("f");
        let lapsing = under(reserved.clone());
        let minimum = Reason::Minimum { limit: 0, value: "f".to_owned() };
        assert_eq!(Seating::new(&board(), &lapsing, &[0, 1, 2, 3]).seat_all(&[0, 1]), Err((1, Some(minimum))));
        assert_eq!(Seating::new(&board(), &lapsing, &[0, 1, 2]).seat_all(&[0, 1]), Ok(()));
        let keeping = under(Limit { if_too_few: IfTooFew::Vacant, ..reserved });
        assert_eq!(Seating::new(&board(), &keeping, &[0, 1, 2]).open(), 1);
    }

    #[test]
    fn the_contenders_are_the_best_whom_the_limits_allow() {
        let order = [vec![0], vec![1, 2], vec![3]];
        let contenders = |bylaws: &Bylaws| Seating::new(&board(), bylaws, &[0, 1, 2, 3]).contenders(&order);
        assert_eq!(contenders(Bylaws::none()), [0, 1, 2]);
        assert_eq!(contenders(&under(Limit::at_most("sex", 1))), [0, 3]);
        assert_eq!(contenders(&under(Limit::at_least("sex", 1).only_for("f"))), [0, 3]);
    }
}
