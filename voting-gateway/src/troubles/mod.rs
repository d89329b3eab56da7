//! What is wrong with the server itself and needs an administrator, such as a failing copy or a full disk.

mod service;

pub(crate) use service::{Trouble, Troubles};
