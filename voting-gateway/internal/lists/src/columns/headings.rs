//! The fields of a voter, and the English and German headings that name them beyond doubt.

use super::words::plain;

/// The voter field that a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Field {
    Number,
    Email,
    Name,
    FirstName,
    LastName,
    Weight,
    Language,
    Postal,
    Street,
    HouseNumber,
    PostalCode,
    City,
    Country,
    /// A flat, a building, or someone's care.
    AddressExtra,
    /// A state, province or county.
    Region,
    /// The name of whoever has no other, such as a firm.
    OtherName,
    /// The e-mail address of whoever has no other.
    OtherEmail,
}

/// Each field with its name in the API and its headings, normalised by [`plain`].
const FIELDS: [(Field, &str, &[&str]); 17] = [
    (
        Field::Number,
        "number",
        &[
            "memberno",
            "membernr",
            "membernumber",
            "memberid",
            "membershipno",
            "membershipnr",
            "membershipnumber",
            "membershipid",
            "mitgliedsnummer",
            "mitgliedsnr",
            "mitgliednummer",
            "mitgliednr",
            "mitgliedernummer",
            "mitgliedernr",
            "mitgliedsid",
            "mglnr",
            "mnr",
            "mitgliedsausweisnummer",
            "personalnummer",
            "personalnr",
            "personnelnumber",
            "personnelno",
            "employeeid",
            "employeeno",
            "employeenumber",
            "staffid",
            "studentid",
            "studentno",
            "studentnumber",
            "matrikelnummer",
            "matrikelnr",
            "kundennummer",
            "kundennr",
            "ausweisnummer",
            "ausweisnr",
            "voterid",
            "voterno",
            "waehlernummer",
            "waehlernr",
            "kennung",
            "id",
            "label",
        ],
    ),
    (
        Field::Email,
        "email",
        &["email", "mail", "emailaddress", "mailaddress", "emailadresse", "mailadresse", "emailadr", "elektronischepost", "epost"],
    ),
    (
        Field::Name,
        "name",
        &[
            "name",
            "fullname",
            "membername",
            "votername",
            "displayname",
            "names",
            "mitglied",
            "member",
            "voter",
            "vollername",
            "vollstaendigername",
            "anzeigename",
            "vorundnachname",
            "vorundzuname",
            "vornamename",
            "vornamenachname",
            "namevorname",
            "nachnamevorname",
            "waehler",
            "waehlerin",
        ],
    ),
    (
        Field::FirstName,
        "first_name",
        &["firstname", "givenname", "forename", "vorname", "vornamen", "rufname", "givennames", "first"],
    ),
    (
        Field::LastName,
        "last_name",
        &["lastname", "surname", "familyname", "nachname", "familienname", "zuname", "nachnamen", "last"],
    ),
    (
        Field::Weight,
        "weight",
        &[
            "weight",
            "votes",
            "vote",
            "numberofvotes",
            "votingweight",
            "voteweight",
            "votingrights",
            "votingshares",
            "shares",
            "stimmen",
            "stimme",
            "stimmenzahl",
            "stimmanzahl",
            "anzahlstimmen",
            "anzahlderstimmen",
            "gewicht",
            "stimmgewicht",
            "stimmengewicht",
            "stimmanteil",
            "stimmanteile",
            "anteil",
            "anteile",
            "miteigentumsanteil",
            "miteigentumsanteile",
            "mea",
            "geschaeftsanteile",
        ],
    ),
    (
        Field::Language,
        "language",
        &["language", "lang", "preferredlanguage", "sprache", "korrespondenzsprache", "bevorzugtesprache", "muttersprache"],
    ),
    (
        Field::Postal,
        "postal",
        &["postaladdress", "postadresse", "postanschrift", "anschrift", "adresse", "address", "mailingaddress", "wohnadresse"],
    ),
    (
        Field::Street,
        "street",
        &[
            "street",
            "streetaddress",
            "addressline1",
            "address1",
            "adresse1",
            "strasse",
            "str",
            "strassehausnummer",
            "strassehausnr",
            "strassehnr",
            "strassenr",
            "strasseundhausnummer",
            "strasseundhausnr",
            "strasseundnr",
            "strasseundnummer",
        ],
    ),
    (Field::HouseNumber, "house_number", &["housenumber", "houseno", "hausnummer", "hausnr", "hnr"]),
    (Field::PostalCode, "postal_code", &["postalcode", "postcode", "zip", "zipcode", "plz", "postleitzahl"]),
    (Field::City, "city", &["city", "town", "place", "ort", "wohnort", "stadt", "cityortown"]),
    (Field::Country, "country", &["country", "land", "staat"]),
    (Field::AddressExtra, "address_extra", &[]),
    (Field::Region, "region", &[]),
    (Field::OtherName, "other_name", &[]),
    (Field::OtherEmail, "other_email", &[]),
];

impl Field {
    pub(super) const COUNT: usize = FIELDS.len();

    /// Returns the field's name in the API.
    pub fn name(self) -> &'static str {
        FIELDS.iter().find(|(field, ..)| *field == self).map_or("", |(_, name, _)| name)
    }

    /// Parses a field's name in the API.
    pub fn named(name: &str) -> Option<Self> {
        FIELDS.iter().find(|(_, known, _)| *known == name).map(|(field, ..)| *field)
    }

    /// Returns the field that a heading names.
    pub(super) fn of_heading(heading: &str) -> Option<Self> {
        let heading = plain(without_remark(heading));
        FIELDS.iter().find(|(_, _, words)| words.contains(&heading.as_str())).map(|(field, ..)| *field)
    }

    /// Whether several columns can have this field.
    pub(super) const fn is_repeatable(self) -> bool {
        matches!(self, Self::AddressExtra | Self::OtherName | Self::OtherEmail)
    }

    /// Whether it is part of the postal address.
    pub(super) const fn is_postal(self) -> bool {
        use Field::{AddressExtra, City, Country, HouseNumber, Postal, PostalCode, Region, Street};
        matches!(self, Postal | Street | HouseNumber | AddressExtra | PostalCode | City | Region | Country)
    }

    /// Returns the names of all fields in the API.
    pub fn names() -> Vec<&'static str> {
        FIELDS.map(|(_, name, _)| name).into()
    }
}

/// Drops a remark in brackets, as in `Votes (1 to 3)`.
pub(super) fn without_remark(heading: &str) -> &str {
    heading.split(['(', '[']).next().filter(|before| !before.trim().is_empty()).unwrap_or(heading)
}

#[cfg(test)]
mod tests {
    use unicode_normalization::UnicodeNormalization as _;

    use super::*;

    #[test]
    fn headings_are_read_in_other_words_and_letter_case() {
        for (heading, field) in [
            ("E-Mail", Field::Email),
            ("email address", Field::Email),
            ("MAIL", Field::Email),
            ("Mitglieds-Nr.", Field::Number),
            ("Member no", Field::Number),
            ("Wähler-Nr.", Field::Number),
            ("Straße / Hausnr.", Field::Street),
            ("Stimmen (höchstens 3)", Field::Weight),
            ("Vorname", Field::FirstName),
            ("Strasse", Field::Street),
            ("PLZ", Field::PostalCode),
        ] {
            assert_eq!(Field::of_heading(heading), Some(field), "{heading}");
            assert_eq!(Field::of_heading(&heading.nfd().collect::<String>()), Some(field), "{heading} from a Mac");
        }
        for other in ["Nr.", "#", "Department", "Telefon", "", "ann@example.org"] {
            assert_eq!(Field::of_heading(other), None, "{other}");
        }
    }

    #[test]
    fn every_heading_means_one_thing_and_is_plain() {
        let mut seen = std::collections::HashSet::new();
        for (field, name, words) in FIELDS {
            assert_eq!(Field::named(name), Some(field));
            for word in words {
                assert!(seen.insert(*word) && plain(word) == *word, "{word}");
            }
        }
    }
}
