//! The organisation's name, logo, colour and contact.

mod profile;
mod service;
mod shades;

pub use colour::Colour;
pub use service::Organisation;
pub use voting_gateway_mail::Logo;
use voting_gateway_mail::colour;
