//! Test support: fuzz targets and a mail server.

pub mod fuzz;
pub mod smtp;
