//! Single transferable vote by the Electoral Reform Society's rules of 1997.

use crate::ties::Draw;
use crate::{Outcome, Profile};

pub(super) fn count(profile: &Profile, seats: u16, draw: Draw<'_>) -> Outcome {
    super::gregory::wigm(profile, seats, draw)
}
