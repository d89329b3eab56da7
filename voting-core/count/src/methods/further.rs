//! Chooses between a ranked method and the further method that it carries, for every edition of the count.
//!
//! The matches on further methods have no wildcard, which would count a new one as its carrier.

use super::{CountMethodId, ers97, gregory, irv, meek, schulze};
use crate::bylaws::FurtherMethod;
use crate::ties::Draw;
use crate::{Lot, Outcome, Profile, RankedMethod, Settings};

/// Counts by a method that puts all options in order, or by the further method that it carries.
pub(crate) fn put_in_order(
    method: &dyn RankedMethod,
    further: Option<FurtherMethod>,
    settings: &Settings,
    profile: &Profile,
    seats: u16,
    lot: Lot,
) -> Outcome {
    match further {
        Some(FurtherMethod::Debian) => schulze::debian(settings, profile, seats, lot),
        None
        | Some(FurtherMethod::Ers97 | FurtherMethod::LargestRemainder | FurtherMethod::Dhondt | FurtherMethod::SainteLague) => {
            method.count_with(settings, profile, seats, lot)
        }
    }
}

/// Counts by a method that transfers votes, or by the further method that it carries, with a draw of the caller's.
pub(crate) fn transfer(
    method: CountMethodId,
    further: Option<FurtherMethod>,
    profile: &Profile,
    seats: u16,
    draw: Draw<'_>,
) -> Outcome {
    match further {
        Some(FurtherMethod::Ers97) => return ers97::count(profile, seats, draw),
        None
        | Some(FurtherMethod::Debian | FurtherMethod::LargestRemainder | FurtherMethod::Dhondt | FurtherMethod::SainteLague) => {}
    }
    match method {
        CountMethodId::ScottishStv => gregory::scottish(profile, seats, draw),
        CountMethodId::WigmStv => gregory::wigm(profile, seats, draw),
        CountMethodId::MeekStv => meek::count(profile, seats, draw),
        _ => irv::count(profile, seats, draw),
    }
}
