//! Lays out a postal address as its country does.
//!
//! A roll keeps an address as lines, with the postal code wherever the list had it. This happens when a letter is printed, so it
//! also mends older rolls, and follows a change of the organisation's country. What it does not recognise stays as it is.

use std::sync::LazyLock;

use regex::Regex;

/// Where a country puts the postal code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layout {
    /// `01067 Dresden`.
    Before,
    /// `Exton PA 19341`.
    After,
    /// `Thornbury`, and `TH9 1AB` on the next line.
    Below,
}

struct Country {
    /// ISO 3166.
    code: &'static str,
    layout: Layout,
    /// Whether the house number precedes the street.
    is_number_first: bool,
    /// What lists call it, separated by commas. The first is its English name.
    names: &'static str,
}

const fn country(code: &'static str, layout: Layout, is_number_first: bool, names: &'static str) -> Country {
    Country { code, layout, is_number_first, names }
}

#[rustfmt::skip]
const COUNTRIES: [Country; 21] = [
    country("AT", Layout::Before, false, "austria,österreich,autriche,aut,a"),
    country("AU", Layout::After, true, "australia,australien,australie,aus"),
    country("BE", Layout::Before, false, "belgium,belgien,belgique,belgië,bélgica,bel"),
    country("CA", Layout::After, true, "canada,kanada,canadá,can"),
    country("CH", Layout::Before, false, "switzerland,schweiz,suisse,svizzera,suiza,che"),
    country("DE", Layout::Before, false, "germany,deutschland,allemagne,alemania,deu,d"),
    country("DK", Layout::Before, false, "denmark,dänemark,danmark,danemark,dinamarca,dnk"),
    country("ES", Layout::Before, false, "spain,spanien,españa,espana,espagne,esp"),
    country("FI", Layout::Before, false, "finland,finnland,suomi,finlande,finlandia,fin"),
    country("FR", Layout::Before, true, "france,frankreich,francia,fra,f"),
    country("GB", Layout::Below, true, "united kingdom,uk,great britain,england,scotland,wales,northern ireland,vereinigtes königreich,großbritannien,royaume-uni,reino unido,gbr"),
    country("IE", Layout::Below, true, "ireland,irland,irlande,irlanda,éire,irl"),
    country("IT", Layout::Before, false, "italy,italien,italia,italie,ita"),
    country("LU", Layout::Before, true, "luxembourg,luxemburg,luxemburgo,lux"),
    country("MX", Layout::Before, false, "mexico,méxico,mexiko,mexique,mex"),
    country("NL", Layout::Before, false, "netherlands,the netherlands,niederlande,nederland,pays-bas,países bajos,nld"),
    country("NO", Layout::Before, false, "norway,norwegen,norge,norvège,noruega,nor"),
    country("NZ", Layout::After, true, "new zealand,neuseeland,nouvelle-zélande,nueva zelanda,nzl"),
    country("PL", Layout::Before, false, "poland,polen,polska,pologne,polonia,pol"),
    country("SE", Layout::Before, false, "sweden,schweden,sverige,suède,suecia,swe"),
    country("US", Layout::After, true, "united states,usa,u.s.a.,united states of america,vereinigte staaten,états-unis,estados unidos"),
];

const BRITISH: &str = r"[A-Z]{1,2}\d[A-Z\d]? ?\d[A-Z]{2}";
const CANADIAN: &str = r"[A-Z]\d[A-Z] ?\d[A-Z]\d";
const IRISH: &str = r"[A-Z]\d[\dW] ?[A-Z\d]{4}";
const NUMERIC: &str = r"\d{4,5}(?:-\d{4})?|\d{2}-\d{3}|\d{3} \d{2}";

/// Matches a line of a postal code and a town, in either order.
fn place_pattern(code: &str) -> [Regex; 2] {
    [format!(r"(?i)^(?<code>{code}),? (?<town>\D.*)$"), format!(r"(?i)^(?<town>\D*[^\d,]),? (?<code>{code})$")]
        .map(|text| pattern(&text))
}

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the pattern is valid")
}

/// The shapes of postal codes, each with the only country that has it, or none.
static PLACES: LazyLock<[(&str, [Regex; 2]); 4]> = LazyLock::new(|| {
    [("GB", BRITISH), ("CA", CANADIAN), ("IE", IRISH), ("", NUMERIC)].map(|(country, code)| (country, place_pattern(code)))
});

/// A street and then its number, as a list with two columns gives it. The words tell it from `Flat 2` or `Route 66`.
static STREET: LazyLock<Regex> = LazyLock::new(|| {
    let english = r"\D+ (?:street|st|road|rd|lane|avenue|ave|close|drive|way|place|crescent|terrace|gardens|square|grove|hill)";
    let french = r"(?:rue|avenue|boulevard|chemin|allée|impasse|place|quai|route de) .+";
    pattern(&format!(r"(?i)^(?<street>{english}|{french}) (?<number>\d{{1,3}}[a-z]?)$"))
});

/// Returns the lines for an envelope that is posted in the country with the code `home`, which may be empty.
pub fn for_envelope(postal: &str, home: &str) -> String {
    let mut lines: Vec<String> = postal.lines().map(|line| line.trim().to_owned()).filter(|line| !line.is_empty()).collect();
    let named = lines.last().filter(|_| lines.len() > 1).and_then(|line| named(line, home));
    let written = named.and_then(|_| lines.pop());
    let place = lines.last().filter(|_| lines.len() > 1).and_then(|line| Place::of(line));
    let code = named.map(|country| country.code).or(place.as_ref().and_then(|place| place.country)).unwrap_or(home);
    if let Some(country) = COUNTRIES.iter().find(|country| country.code == code) {
        if let Some(place) = place {
            lines.pop();
            if country.is_number_first {
                put_number_first(&mut lines);
            }
            lines.push(place.written(country.layout));
        }
        if country.code != home {
            // Sorters abroad look for a name in capitals, and a code is not one.
            let name = written.filter(|name| name.chars().count() > 3);
            let english = country.names.split(',').next().filter(|_| named.is_some() || !home.is_empty());
            lines.extend(name.as_deref().or(english).map(str::to_uppercase));
        }
    }
    lines.join("\n")
}

fn named(line: &str, home: &str) -> Option<&'static Country> {
    let name = line.to_lowercase();
    // In the United States, `CA` and `DE` are states.
    let has_code = |country: &Country| country.code.eq_ignore_ascii_case(line) && (home != "US" || country.code == home);
    COUNTRIES.iter().find(|country| has_code(country) || country.names.split(',').any(|known| known == name))
}

fn put_number_first(lines: &mut [String]) {
    let has_number = lines.iter().any(|line| line.starts_with(|letter: char| letter.is_ascii_digit()));
    let is_numbered_road = |line: &str| ["county ", "state "].iter().any(|word| line.to_lowercase().starts_with(word));
    for line in lines.iter_mut().filter(|line| !has_number && !is_numbered_road(line)) {
        *line = STREET.replace(line, "$number $street").into_owned();
    }
}

/// A town with its postal code.
struct Place {
    code: String,
    town: String,
    /// The country that the code's shape gives away.
    country: Option<&'static str>,
}

impl Place {
    fn of(line: &str) -> Option<Self> {
        PLACES.iter().find_map(|(country, patterns)| {
            let found = patterns.iter().find_map(|pattern| pattern.captures(line))?;
            let country = Some(*country).filter(|country| !country.is_empty());
            Some(Self { code: found["code"].to_uppercase(), town: found["town"].to_owned(), country })
        })
    }

    fn written(&self, layout: Layout) -> String {
        let Self { code, town, .. } = self;
        match layout {
            Layout::Before => format!("{code} {town}"),
            Layout::After => format!("{town} {code}"),
            Layout::Below => format!("{town}\n{code}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn an_address_without_a_country_keeps_its_letters_and_digits(postal in "([A-Z0-9é ,-]{0,12}\n){0,2}[A-Z0-9 ]{0,8}9 [A-Z]{0,4}") {
            let letters = |text: &str| {
                let mut letters: Vec<_> = text.chars().filter(|letter| letter.is_alphanumeric()).collect();
                letters.sort_unstable();
                letters
            };
            prop_assert_eq!(letters(&for_envelope(&postal, "")), letters(&postal));
        }
    }
}
