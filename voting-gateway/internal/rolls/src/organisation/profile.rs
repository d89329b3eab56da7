//! Checks a profile and brings it into the form that is stored, which is safe in a mail header, a link and a letterhead.

use thiserror::Error;
use url::Url;
use voting_api::OrganisationProfile;
use voting_api::codes::Code;
use voting_core::text::tidied;
use voting_gateway_accounts::accounts::normalize_email;
use voting_gateway_base::problem::Problem;

use super::colour::Colour;

/// Characters of a name, a contact or a line of the address. That is two lines in a letterhead.
const MAX_LINE_CHARS: usize = 120;
/// An international number with spaces and an extension.
const MAX_PHONE_CHARS: usize = 40;
/// The address field of a letter has six lines.
const MAX_ADDRESS_LINES: usize = 6;
/// Every page and every mail carries the links.
const MAX_LINK_CHARS: usize = 500;

/// Why a field is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
enum Fault {
    #[error("use at most {0} characters")]
    TooLong(usize),
    #[error("write it on one line")]
    LineBreak,
    #[error("use at most {MAX_ADDRESS_LINES} lines")]
    TooManyLines,
    #[error("write the colour as #rrggbb, such as #1f4e5f")]
    Colour,
    #[error("this is not an email address")]
    Email,
    #[error("use only digits, spaces and + - / ( ) .")]
    Phone,
    #[error("use the country's two-letter code, such as GB")]
    Country,
    #[error("give a web address that begins with https:// or http://, without a user name or password")]
    Link,
}

type Check = fn(&str) -> Result<String, Fault>;

/// Returns the profile as it is stored, or names the first invalid field.
pub(super) fn checked(given: &OrganisationProfile) -> Result<OrganisationProfile, Problem> {
    let field = |name: &str, text: &str, check: Check| match text.trim() {
        "" => Ok(String::new()),
        text => check(text).map_err(|fault| Problem::about_field(Code::InvalidOrganisation, name, fault)),
    };
    Ok(OrganisationProfile {
        name: field("name", &given.name, line)?,
        colour: field("colour", &given.colour, |text| Colour::parse(text).map(|colour| colour.to_string()).ok_or(Fault::Colour))?,
        contact: field("contact", &given.contact, line)?,
        email: field("email", &given.email, |text| normalize_email(text).map_err(|_| Fault::Email))?,
        phone: field("phone", &given.phone, phone)?,
        address: field("address", &given.address, address)?,
        country: field("country", &given.country, country)?,
        privacy_url: field("privacy_url", &given.privacy_url, link)?,
        imprint_url: field("imprint_url", &given.imprint_url, link)?,
    })
}

fn at_most(max: usize, text: String) -> Result<String, Fault> {
    if text.chars().count() > max { Err(Fault::TooLong(max)) } else { Ok(text) }
}

fn line(text: &str) -> Result<String, Fault> {
    if text.contains(['\n', '\r']) {
        return Err(Fault::LineBreak);
    }
    at_most(MAX_LINE_CHARS, tidied(text).into_owned())
}

fn phone(text: &str) -> Result<String, Fault> {
    // Word processors turn hyphens into dashes.
    let number = at_most(MAX_PHONE_CHARS, line(text)?.replace(['\u{2010}', '\u{2011}', '\u{2013}'], "-"))?;
    let is_number = number.chars().all(|c| c.is_ascii_digit() || " +-/().".contains(c));
    if is_number && number.contains(|c: char| c.is_ascii_digit()) { Ok(number) } else { Err(Fault::Phone) }
}

fn address(text: &str) -> Result<String, Fault> {
    let mut lines = text.split(['\n', '\r']).map(line).collect::<Result<Vec<_>, _>>()?;
    lines.retain(|line| !line.is_empty());
    if lines.len() > MAX_ADDRESS_LINES { Err(Fault::TooManyLines) } else { Ok(lines.join("\n")) }
}

fn country(text: &str) -> Result<String, Fault> {
    match text.to_ascii_uppercase().as_str() {
        // What most people there would type, although ISO 3166 only reserves it.
        "UK" => Ok("GB".to_owned()),
        code if code.len() == 2 && code.bytes().all(|byte| byte.is_ascii_uppercase()) => Ok(code.to_owned()),
        _ => Err(Fault::Country),
    }
}

fn link(text: &str) -> Result<String, Fault> {
    // The parser would silently drop line breaks, and `club.example@other.example` misleads the reader.
    let is_plain = |url: &Url| matches!(url.scheme(), "http" | "https") && url.username().is_empty() && url.password().is_none();
    let url = Url::parse(text).ok().filter(|url| is_plain(url) && !text.contains(char::is_control)).ok_or(Fault::Link)?;
    at_most(MAX_LINK_CHARS, url.into())
}
