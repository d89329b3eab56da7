//! What a heading probably means: abbreviations, other languages, and the spellings of common exports.

use super::Field;
use super::headings::without_remark;
use super::words::{PARTICLES, Words, is_digits, words};

/// How firmly a heading names a field. Of several columns for one field, the firmest is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    /// `No`, `Nr.` or `#`, which often just number the rows. Only the cells can tell.
    Short,
    /// `Number`, which does not say of what. The cells and the other columns must bear it out.
    Bare,
    /// The cells must bear it out: `Contact ID`.
    Weak,
    /// `Mem. No.`, `Prénom`, `Number of shares`.
    Likely,
    /// `ID`, which yields to `Member number`.
    General,
    Sure,
}

static GENERAL: Words = Words::new("id label kennung");
static NUMBER: Words = Words::new("no nr n num number nummer numero numer id ref reference code codice codigo");
static BARE_NUMBER: Words = Words::new("number nummer numero");
static SHORT_NUMBER: Words = Words::new("no nr nro num");
/// Whose number identifies a voter.
static MEMBER: Words = Words::new(
    "mem memb mbr member membership mship mitglied mitglieder mitgl mgl mg voter elector waehler employee emp staff personnel pers \
     personal mitarbeiter student matrikel shareholder holder aktionaer owner eigentuemer lid leden lidmaatschap medlem adherent \
     adhesion membre societaire socio socia soci associado afiliado miembro tessera czlonka",
);
/// Whose number may.
static RECORD: Words = Words::new(
    "contact kontakt constituent customer client kunden person individual user record profile unique relatie licence license lizenz \
     pass spielerpass registration reg roll badge partner adress supporter payroll",
);
/// Words that say which address or name is meant, if it is the main one.
static MAIN: Words = Words::new("home mailing primary main private privat residential preferred legal contact member");
pub(super) static VOTES: Words = Words::new(
    "votes shares shareholding stimmen stimmrechte stimmkraft stimmzahl anteile aktien aktienzahl aktienanzahl stimmenanzahl \
     genossenschaftsanteile geschaeftsanteile miteigentumsanteile voix actions parts tantiemes milliemes votos acciones \
     participaciones voti azioni millesimi stemmen aandelen roester aktier andelar stemmer weighting gewichtung stimmgewichtung \
     votingpower votingstrength votecount sharecount votingweight",
);
/// Words around [`VOTES`] that leave them votes.
static AMOUNT: Words = Words::new(
    "number no nr num n total held owned qty quantity amount voting ordinary anzahl anz zahl nombre nb numero aantal antal sociales",
);

static OTHER_HEADINGS: [(Field, Words); 15] = [
    (Field::Number, Words::new("matricule matricola matricula tessera")),
    (Field::Email, Words::new("courriel correo correoelectronico adresseemail adressemail postaelettronica epostadress")),
    (
        Field::Name,
        Words::new("nom nombre nome naam namn navn nomcomplet nombrecompleto nomecompleto nominativo nomprenom imieinazwisko"),
    ),
    (Field::FirstName, Words::new("fname forenames christianname prenom prenoms voornaam roepnaam foernamn fornavn imie")),
    (
        Field::LastName,
        Words::new(
            "lname sn nomfamille apellido apellidos cognome sobrenome apelido achternaam efternamn efternavn etternavn nazwisko",
        ),
    ),
    (
        Field::OtherName,
        Words::new(
            "company companyname organisation organisationname organization organizationname business businessname firm firma \
             firmenname institution verein entity household householdname shareholder shareholdername holder holdername owner \
             ownername eigentuemer aktionaer teilnehmer participant delegate delegierter employee employeename mitarbeiter \
             studentname person mitgliedsname raisonsociale societe empresa bedrijf bedrijfsnaam fileas",
        ),
    ),
    (Field::Language, Words::new("langue idioma lingua taal locale languagecode sprachschluessel")),
    (Field::Postal, Words::new("adres adress direccion domicilio indirizzo endereco morada adressepostale")),
    (
        Field::Street,
        Words::new("street1 addr1 line1 streetaddress1 streetline1 streetname rue straat calle via rua gatuadress ulica"),
    ),
    (Field::HouseNumber, Words::new("streetnumber streetno huisnummer huisnr civico numerocivico")),
    (
        Field::AddressExtra,
        Words::new(
            "address2 address3 address4 addressline2 addressline3 addressline4 addr2 addr3 line2 line3 street2 street3 streetline2 \
             streetaddress2 streetaddressline2 supplementaladdress1 supplementaladdress2 extendedaddress apt apartment flat suite \
             unit aptsuite aptunit unitapt aptno aptnumber apartmentnumber flatno flatnumber building housename co careof pobox \
             adresse2 adresszusatz adressenzusatz anschriftzusatz zusatz postfach strasse2 complement complementadresse piso",
        ),
    ),
    (
        Field::PostalCode,
        Words::new(
            "zippostalcode zippostcode zippostal postalzipcode postalcodezip codepostal cp npa codigopostal cap cep postnummer postnr",
        ),
    ),
    (
        Field::City,
        Words::new(
            "towncity citytown posttown suburb locality plzort ville commune localite ciudad localidad poblacion citta comune cidade plaats woonplaats postort",
        ),
    ),
    (
        Field::Region,
        Words::new(
            "state province county stateprovince provincestate stateorprovince stateregion statecounty countystate statecode prov",
        ),
    ),
    (Field::Country, Words::new("countryregion countryname pays pais paese nazione")),
];

/// Returns the field that a heading names or hints at.
pub(super) fn guess(heading: &str) -> Option<(Field, Certainty)> {
    let mut core = words(&without_remark(heading).replace('#', " no "));
    core.retain(|word| !PARTICLES.has(word));
    let number = number_of(&core.concat());
    match Field::of_heading(heading) {
        Some(Field::Name) if number.is_some() => number, // `Member #`
        Some(field) if GENERAL.is(heading) => Some((field, Certainty::General)),
        // `E-Mail (work)` may stand beside `E-Mail (home)`.
        Some(Field::Email) if without_remark(heading) != heading => Some((Field::Email, Certainty::Likely)),
        Some(field) => Some((field, Certainty::Sure)),
        None if BARE_NUMBER.is(heading) => Some((Field::Number, Certainty::Bare)),
        None => number.or_else(|| likely(&core).map(|field| (field, Certainty::Likely))),
    }
}

/// Whether a heading is short for `Number`. [`guess`] must not say so, or a row with the answer `no` would look like headings.
pub(super) fn is_short_number(heading: &str) -> bool {
    SHORT_NUMBER.is(heading) || ["#", "N°", "n°", "N.°", "n.°"].contains(&heading)
}

/// Recognises `Mem. No.`, `Lidnummer` and `N° adhérent`.
fn number_of(heading: &str) -> Option<(Field, Certainty)> {
    let after = NUMBER.iter().filter(|word| word.len() > 1).filter_map(|word| heading.strip_suffix(word));
    let owners = after.chain(NUMBER.iter().filter_map(|word| heading.strip_prefix(word)));
    let owners = owners.flat_map(|owner| [owner, owner.strip_suffix('s').unwrap_or(owner)]);
    let certainty = |owner| MEMBER.has(owner).then_some(Certainty::Likely).or(RECORD.has(owner).then_some(Certainty::Weak));
    owners.filter_map(certainty).max().map(|certainty| (Field::Number, certainty))
}

fn likely(words: &[String]) -> Option<Field> {
    let without = |others: &Words| words.iter().filter(|word| !others.has(word)).map(String::as_str).collect::<String>();
    let listed = |text: &str| OTHER_HEADINGS.iter().find(|(_, known)| known.has(text)).map(|(field, _)| *field);
    // Only on its own: `Share no` is the number of a certificate.
    let is_share = matches!(words, [only] if only == "share");
    // Nor is `Aktien-Nr.` an amount.
    let is_numbered = words.last().is_some_and(|last| last == "nr");
    if is_share || !is_numbered && VOTES.has(&without(&AMOUNT)) || VOTES.has(&words.concat()) {
        return Some(Field::Weight);
    }
    let part = match words {
        // Google Contacts: `Address 1 - Street`.
        [address, one, part @ ..] if address == "address" && one == "1" && part == ["region"] => return Some(Field::Region),
        [address, one, part @ ..] if address == "address" && one == "1" => part.concat(),
        _ => without(&MAIN),
    };
    let is_detail = |field: &Field| !matches!(field, Field::Number | Field::Email | Field::Weight) && !is_digits(&part);
    listed(&words.concat()).or_else(|| Field::of_heading(&part).or_else(|| listed(&part)).filter(is_detail))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_are_guessed_from_their_words() {
        for (field, headings) in [
            (Field::Number, &["Mem. No.", "Member #", "Mitgl.-Nr.", "Contact ID", "N° d'adhérent", "Lidnummer", "Nº de socio"][..]),
            (Field::Weight, &["Number of shares", "Shares held", "Anzahl der Anteile", "Nombre de voix", "Voting power"]),
            (Field::Weight, &["Share", "Share (%)"]),
            (Field::FirstName, &["Prénom", "Member first name"]),
            (Field::Street, &["Home Street", "Address 1 - Street", "Mailing Address Line 1"]),
            (Field::AddressExtra, &["Address 2", "Home Address 2", "Apt/Suite", "c/o", "Adresszusatz"]),
            (Field::Region, &["State/Province", "Address 1 - Region"]),
        ] {
            headings.iter().for_each(|heading| assert_eq!(guess(heading).map(|(field, _)| field), Some(field), "{heading}"));
        }
        for other in [
            "No",
            "#",
            "Phone number",
            "Account no",
            "Kunden",
            "Member since",
            "Share price",
            "Share #",
            "Aktien-Nr.",
            "Address 1 - Label",
            "Region",
        ] {
            assert_eq!(guess(other), None, "{other}");
        }
    }
}
