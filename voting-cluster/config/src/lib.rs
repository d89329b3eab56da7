#![doc = include_str!("../README.md")]

mod encoding;
mod error;
mod loader;
mod passwords;
mod unknown;

pub use error::{ConfigError, MAX_NAMESPACE_BYTES, RedisConfigError};
pub use loader::{Overrides, invalid, layered, load, parse, read, resolve};
pub use unknown::explain_unknown;
