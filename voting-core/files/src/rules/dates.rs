//! Writes dates in the one form whose order as texts is their order in time.

/// How the names of the months begin in English, German, French and Spanish.
const MONTHS: [&[&str]; 12] = [
    &["jan", "jän", "ene"],
    &["feb", "fév", "fev"],
    &["mar", "mär", "mrz"],
    &["apr", "avr", "abr"],
    &["may", "mai"],
    &["jun", "juin"],
    &["jul", "juil"],
    &["aug", "aoû", "aou", "ago"],
    &["sep"],
    &["oct", "okt"],
    &["nov"],
    &["dec", "dez", "déc", "dic"],
];
/// Words that stand between the parts of a date.
const FILLERS: [&str; 3] = ["", "de", "of"];

/// A year, a month and a day.
type Date = (u16, u16, u16);

/// Rewrites the dates among the values of one label. `04/05/1961` stays as it is, unless the others show which part is the day.
pub(super) fn write_as_iso(values: &mut [String]) {
    let readings: Vec<[Option<Date>; 2]> = values.iter().map(|value| readings(value)).collect();
    let fits = |order: usize| readings.iter().all(|both| both[order].is_some() || *both == [None, None]);
    let order = (fits(0) != fits(1)).then(|| usize::from(fits(1)));
    for (value, both) in values.iter_mut().zip(&readings) {
        let date = if both[0] == both[1] { both[0] } else { order.and_then(|order| both[order]) };
        if let Some((year, month, day)) = date {
            *value = format!("{year}-{month:02}-{day:02}");
        }
    }
}

/// Reads a date with the day before the month, and with the month first. The two are equal if its form leaves no doubt.
fn readings(text: &str) -> [Option<Date>; 2] {
    let text = text.to_lowercase();
    let date = text.trim_end_matches(" 00:00:00").trim_end_matches(" 00:00");
    let parts: Vec<&str> = date.split(['.', '/', '-', ',', ' ']).filter(|part| !FILLERS.contains(part)).collect();
    let [first, second, third] = parts[..] else { return [None; 2] };
    let number = |part: &str| part.parse::<u16>().ok();
    let named =
        |part: &str| (1..).zip(MONTHS).find(|(_, starts)| starts.iter().any(|start| part.starts_with(start))).map(|(n, _)| n);
    let read = |year: &str, month: &str, day: &str| {
        let day = ["st", "nd", "rd", "th", "er"].iter().find_map(|ending| day.strip_suffix(ending)).unwrap_or(day);
        Some((number(year)?, number(month).or_else(|| named(month))?, number(day)?)).filter(|date| exists(*date))
    };
    let (day_first, month_first) = (read(third, second, first), read(third, first, second));
    if first.len() == 4 && number(first).is_some() {
        [read(first, second, third); 2]
    } else if named(first).is_some() {
        [month_first; 2]
    } else if named(second).is_some() || date.contains('.') {
        [day_first; 2]
    } else {
        [day_first, month_first]
    }
}

fn exists((year, month, day): Date) -> bool {
    let days = match month {
        2 => 28 + u16::from(year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    };
    (1000..=9999).contains(&year) && (1..=12).contains(&month) && (1..=days).contains(&day)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn iso<const N: usize>(values: [&str; N]) -> [String; N] {
        let mut values = values.map(str::to_owned);
        write_as_iso(&mut values);
        values
    }

    #[test]
    fn a_date_is_rewritten_if_it_has_one_meaning() {
        let written =
            ["3.4.1961", "1961/4/3", "3 April 1961", "Apr 3rd, 1961", "3 de abril de 1961", "03-Apr-1961", "1961-04-03 00:00:00"];
        assert_eq!(iso(written), ["1961-04-03"; 7]);
        assert_eq!(iso(["3/4/1961", "23/4/1961"]), ["1961-04-03", "1961-04-23"]);
        assert_eq!(iso(["3/4/1961", "4/23/1961"]), ["1961-03-04", "1961-04-23"]);
    }

    #[test]
    fn anything_else_stays_as_it_is() {
        let unclear = ["3/4/1961", "5/6/1970", "3.4.61", "30.2.1961", "Acme", "1.2.3"];
        assert_eq!(iso(unclear), unclear);
        let mixed = ["23/4/1961", "4/23/1961"];
        assert_eq!(iso(mixed), mixed);
    }
}
