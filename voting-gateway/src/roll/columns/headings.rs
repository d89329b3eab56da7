//! Recognises column headings in English and German.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// The voter field that a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Field {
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
}

/// Each field with its name in the API and its headings, normalised by [`plain`].
const FIELDS: [(Field, &str, &[&str]); 13] = [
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
];

impl Field {
    /// Returns the field's name in the API.
    pub(crate) fn name(self) -> &'static str {
        FIELDS.iter().find(|(field, ..)| *field == self).map_or("", |(_, name, _)| name)
    }

    /// Parses a field's name in the API.
    pub(crate) fn named(name: &str) -> Option<Self> {
        FIELDS.iter().find(|(_, known, _)| *known == name).map(|(field, ..)| *field)
    }

    /// Returns the field that a heading names.
    pub(super) fn of_heading(heading: &str) -> Option<Self> {
        let heading = plain(heading);
        FIELDS.iter().find(|(_, _, words)| words.contains(&heading.as_str())).map(|(field, ..)| *field)
    }

    /// Returns the names of all fields in the API.
    pub(crate) fn names() -> Vec<&'static str> {
        FIELDS.map(|(_, name, _)| name).into()
    }
}

/// Letters and digits of a heading, in lower case and without umlauts: `Mitglieds-Nr.` is `mitgliedsnr`.
fn plain(heading: &str) -> String {
    // Ignore a remark in brackets, as in `Votes (1 to 3)`.
    let heading = heading.split(['(', '[']).next().filter(|before| !before.trim().is_empty()).unwrap_or(heading);
    let lower = heading.nfc().collect::<String>().to_lowercase();
    let spelled = lower.replace('ä', "ae").replace('ö', "oe").replace('ü', "ue").replace('ß', "ss");
    spelled.nfkd().filter(|c| !is_combining_mark(*c) && c.is_alphanumeric()).collect()
}

/// Folds text for sorting and searching: `Ångström` becomes `angstrom`. Also drops joiners, which few people type.
pub(crate) fn folded(text: &str) -> String {
    let is_left_out = |c: &char| is_combining_mark(*c) || matches!(c, '\u{200C}' | '\u{200D}');
    text.nfkd().filter(|c| !is_left_out(c)).flat_map(char::to_lowercase).collect::<String>().replace('ß', "ss")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_as_people_type_them() {
        for (name, typed) in [("Ångström", "angstrom"), ("Groß", "gross"), ("علی\u{200c}رضا", "علیرضا")] {
            assert_eq!(folded(name), folded(typed), "{name}");
        }
    }

    #[test]
    fn headings_are_read_in_other_words_and_letter_case() {
        for (heading, field) in [
            ("E-Mail", Field::Email),
            ("e-mail address", Field::Email),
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
