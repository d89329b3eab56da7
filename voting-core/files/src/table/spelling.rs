//! How odd a word looks. The points are rough, and only serve to compare one reading of some bytes with another.

/// A language's common and rare letters beyond ASCII, in lower case.
pub(super) type Alphabet = (&'static str, &'static str);

/// German, French, Spanish, Portuguese, Italian, Swedish and Finnish, Danish and Norwegian, Dutch, and Icelandic.
pub(super) const WESTERN: &[Alphabet] = &[
    ("äöüß", "é"),
    ("éèç", "àâêëîïôùûœ"),
    ("áéíóñ", "úü"),
    ("áãçéí", "âêóôõúà"),
    ("àòù", "èéì"),
    ("åäö", "é"),
    ("æøå", "é"),
    ("éë", "ïö"),
    ("", "áéíóúýðþæö"),
];
/// Polish, Czech, Slovak, Hungarian, Croatian and Slovene, Romanian, and German.
pub(super) const CENTRAL: &[Alphabet] = &[
    ("ąćęłńóśż", "ź"),
    ("áčéěířšýž", "ďňóťúů"),
    ("áčíšýž", "äďéĺľňóôŕťú"),
    ("áéíóöőü", "úű"),
    ("čćšžđ", ""),
    ("ăâîşţ", ""),
    ("äöüß", ""),
];
/// Lithuanian, Latvian and Estonian.
pub(super) const BALTIC: &[Alphabet] = &[("ąčėšūž", "ęįų"), ("āčēīņšļ", "ģķūž"), ("äõöü", "šž")];
/// The `i` stands for `İ`.
pub(super) const TURKISH: &[Alphabet] = &[("çğıiöşü", "âîû")];
pub(super) const GREEK: &[Alphabet] = &[("αεηικλμνοπρστυςάέήίόγδ", "βζθξφχψωύώϊϋΐ")];
pub(super) const CYRILLIC: &[Alphabet] = &[("авдеиклмнорстуяйчбгп", "жзфхцшщъыьэюёєіїґўјљњћђџ")];

const VOWELS: &str = "aeiouyàáâãäåæèéêëìíîïòóôõöøùúûüýÿāăąēėęěīįıőœūůűų";

/// The points for a character that is usual where it stands, for one that is seen now and then, for a letter from another
/// language, and for what nobody writes.
const USUAL: usize = 2;
const RARE: usize = 4;
const FOREIGN: usize = 9;
const GARBLED: usize = 12;

/// Returns the points for a word's characters beyond ASCII. Its letters should all be from one of the alphabets.
pub(super) fn oddity(word: &str, alphabets: &[Alphabet]) -> usize {
    let spaced: Vec<char> = [' '].into_iter().chain(word.chars()).chain([' ']).collect();
    let in_place = spaced.windows(3).enumerate().map(|(place, around)| match *around {
        [before, c, after] if !c.is_ascii() && is_letter(c) => of_letter(before, c, after),
        [before, c, after] if !c.is_ascii() => of_sign(before, c, after, place),
        _ => 0,
    });
    let letters: Vec<char> = word.chars().filter(|c| !c.is_ascii() && is_letter(*c)).map(lower).collect();
    let in_language = |(common, rare): &Alphabet| {
        let points = |c: &char| match *c {
            c if common.contains(c) => USUAL,
            c if rare.contains(c) => RARE,
            _ => FOREIGN,
        };
        letters.iter().map(points).sum::<usize>()
    };
    in_place.sum::<usize>() + alphabets.iter().map(in_language).min().unwrap_or(0)
}

fn of_letter(before: char, c: char, after: char) -> usize {
    let breaks_case = if c.is_uppercase() {
        before.is_lowercase() || before.is_uppercase() && after.is_lowercase()
    } else {
        c != 'ß' && before.is_alphabetic() && after.is_uppercase()
    };
    let neighbours = || [before, after].into_iter().filter(|other| is_letter(*other));
    if breaks_case || neighbours().any(|other| is_latin(other) != is_latin(c)) {
        return GARBLED;
    }
    if before == ' ' && after == ' ' {
        return RARE;
    }
    if !is_latin(c) {
        return 0;
    }
    // Names begin with a capital, accents seldom come three in a row, and vowels tend to alternate with consonants.
    let at_start = if before == ' ' && c.is_lowercase() { USUAL } else { 0 };
    let in_a_row = if before.is_ascii() || after.is_ascii() { 0 } else { RARE };
    let in_sound = match is_vowel(c) {
        true => neighbours().filter(|other| is_vowel(*other)).count(),
        false if neighbours().any(|other| is_vowel(other) || matches!(other, 'l' | 'r')) => 0,
        false => RARE,
    };
    at_start + in_a_row + in_sound
}

/// `place` is the number of characters before it.
fn of_sign(before: char, c: char, after: char, place: usize) -> usize {
    let is_in_lower_case = before.is_lowercase() && after.is_lowercase();
    let is_alone = before == ' ' && after == ' ';
    let (is_garbled, otherwise) = match c {
        // As in `O’Brien`, `d’Arc`, `l’eau` and `Mary’s`, but not in `Garc’a`.
        '’' | '´' => (place > 2 && is_in_lower_case && after != 's', USUAL),
        '–' | '—' => (is_in_lower_case, USUAL),
        '\u{a0}' | '\u{ad}' if after.is_lowercase() || before.is_alphabetic() && !after.is_alphabetic() => (false, USUAL + RARE),
        '\u{a0}' | '\u{ad}' => (false, USUAL),
        // It opens a quotation in English, and closes one in German.
        '“' => (before.is_alphabetic() && after.is_alphabetic(), RARE),
        '„' | '‘' | '«' | '‚' | '¿' | '¡' => (before.is_alphabetic(), RARE),
        'º' | 'ª' if is_alone => (false, RARE),
        '€' | '£' | '§' | '°' | 'º' | 'ª' | '†' | '…' | '”' | '»' | '®' | '©' | '™' | '·' | '•' | '½' | '²' | '×' => {
            (after.is_lowercase() || before.is_alphabetic() && after.is_alphabetic(), if is_alone { USUAL } else { RARE + 1 })
        }
        // The encoding does not have this byte, so the text could not be read in it.
        c if c.is_control() || c == char::REPLACEMENT_CHARACTER => (false, 4 * GARBLED),
        _ => (true, 0),
    };
    if is_garbled { GARBLED } else { otherwise }
}

/// Unicode also counts some signs as letters.
fn is_letter(c: char) -> bool {
    c.is_alphabetic() && !matches!(c, 'ª' | 'º' | 'µ' | 'ƒ' | 'ˆ' | 'ˇ' | 'ⁿ')
}

const fn is_latin(letter: char) -> bool {
    letter < '\u{250}'
}

fn is_vowel(letter: char) -> bool {
    VOWELS.contains(lower(letter))
}

fn lower(letter: char) -> char {
    letter.to_lowercase().next().unwrap_or(letter)
}
