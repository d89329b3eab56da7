#![doc = include_str!("../README.md")]

mod bench;
mod chains;
mod check;
mod copy;
mod cores;
mod deployed;
mod election;
mod embedded;
mod error;
mod etcd;
mod figures;
mod gateways;
mod live;
mod load;
mod machine;
mod network;
mod site;
mod testbed;
mod usage;
mod voter_part;
mod voters;

pub use bench::Bench;
pub use copy::NO_COPY_PART;
pub use deployed::{DeployedFigures, RedisCost};
pub use election::{ElectionFigures, Growth, MIN_ELECTION_VOTERS, PageFigures, Role, RoleFigures, Setbacks, StepFigures};
pub use embedded::EmbeddedFigures;
pub use error::BenchError;
pub use etcd::ETCD_PART;
pub use figures::Measurement;
pub use live::LiveFigures;
pub use machine::{BATCH, Machine};
pub use site::Layout;
pub use voter_part::{Form, STEADY_RATE, VoterPart};
pub use voters::VoterFigures;
