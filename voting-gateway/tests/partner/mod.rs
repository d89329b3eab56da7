//! Two servers on this machine, one of which guards the other's elections. The tests of voting-cli also kill them.

mod counts;
mod false_rolls;
mod follower;
mod held;
mod notices;
mod pair;
mod pairing;
mod polls;
mod proxies;
mod refusals;
mod restores;
mod site;
mod striking;
mod sums;
