//! Which lots a result mentions.

use crate::{BallotForm, CountMethodId};

impl CountMethodId {
    /// Whether a lot is worth reporting, given the votes and the seats of each option that was in one.
    ///
    /// In a ranked count, even a lot among losers can change who wins. With sums, a lot has decided something only if equal votes
    /// have won different numbers of seats.
    #[must_use]
    pub fn lot_mattered(self, tied: impl IntoIterator<Item = (u128, u16)>) -> bool {
        let tied: Vec<(u128, u16)> = tied.into_iter().collect();
        let is_ranked = self.form() == BallotForm::Ranking;
        tied.iter().any(|(votes, seats)| is_ranked || tied.iter().any(|(other, won)| other == votes && won != seats))
    }
}

#[cfg(test)]
mod tests {
    use crate::CountMethodId::{Dhondt, MeekStv, Plurality};

    #[test]
    fn a_lot_matters_only_if_a_seat_may_depend_on_it() {
        assert!(Plurality.lot_mattered([(3, 1), (3, 0)]) && Dhondt.lot_mattered([(60, 2), (60, 1)]));
        assert!(!Plurality.lot_mattered([(3, 0), (3, 0)]), "both missed the majority");
        assert!(!Dhondt.lot_mattered([(60, 2), (60, 2), (30, 1), (30, 1)]), "it only ordered the seats");
        assert!(MeekStv.lot_mattered([(1, 0), (1, 0)]) && !MeekStv.lot_mattered([]));
    }
}
