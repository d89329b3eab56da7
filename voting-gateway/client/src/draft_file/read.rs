//! Turns the values of a file into requests. The short forms are spelt out here, and the models read the rest.

mod contest;
mod field;
mod keys;
mod mistake;
mod own_rules;
mod shares;
mod table;
mod translations;

use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use voting_api::full::{NewContest, NewElection};
use voting_api::{NewTerms, ProxyRulesModel, SecrecyRule, TimingRule};
use voting_core::ElectionId;
use voting_core::election::{MAX_CONTESTS, MAX_PROXIES_HELD};

pub(super) use self::field::keys_of;
pub(super) use self::mistake::Mistake;
use self::table::Table;
use self::translations::Translations;
use super::local_files::LocalFiles;
use super::setup::{DATES, Setup, below};
use super::time::{is_relative, parse_time};

/// The dates of an election with fixed timing whose file lacks them.
const USUAL_DATES: [&str; 2] = ["now", "+7d"];

/// All that a file says.
#[derive(Debug, Default)]
pub(super) struct Reading {
    /// It lacks what is in [`Self::files`], and `key_of` is as it was typed.
    pub(super) setup: Setup,
    /// The draft that the file was written from.
    pub(super) id: Option<ElectionId>,
    /// The version that this draft had.
    pub(super) version: Option<String>,
    /// The dates that count from now, as they were typed, by their keys.
    pub(super) relative: Vec<(&'static str, String)>,
    /// One for each contest.
    pub(super) files: Vec<LocalFiles>,
    /// Each of those files, and the key that names it.
    pub(super) named: Vec<(PathBuf, Vec<String>)>,
    /// The unknown keys that are let pass.
    pub(super) ignored: Vec<Mistake>,
}

impl Reading {
    /// Reads the values of a file in this folder.
    pub(super) fn of(value: Value, folder: &Path, is_json: bool) -> Result<Self, Mistake> {
        let mut reader = Reader { folder, is_json, translations: Translations::default(), reading: Self::default() };
        let setup = reader.election(value).map_err(keys::worded)?;
        Ok(Self { setup, ..reader.reading })
    }
}

struct Reader<'a> {
    folder: &'a Path,
    is_json: bool,
    translations: Translations,
    reading: Reading,
}

impl Reader<'_> {
    fn election(&mut self, value: Value) -> Result<Setup, Mistake> {
        let mut table = Table::new((value, Vec::new()))?;
        self.origin(&mut table)?;
        let terms = NewTerms { short_ceremony: table.take("short_ceremony")?, key_of: table.take("key_of")? };
        let language = table.take::<String>("language")?;
        self.translations.take_from_election(&mut table)?;
        let [start_date, end_date] = self.dates(&mut table)?;
        table.expand(["sealing", "trustees"], |name| Ok(json!({"name": name})))?;
        if let Some(most) = table.fields.get_mut("proxies").filter(|proxies| proxies.is_number()) {
            *most = json!({"most_held": most.clone()});
        }
        shares::proxy_percent(&mut table)?;
        let contests = table.items("contests")?;
        let candidates = table.item("candidates").filter(|(names, _)| *names != json!([]));

        let mut request: NewElection = self.finish(&table)?;
        (request.start_date, request.end_date) = (start_date, end_date);
        request.contests = Some(match (contests.is_empty(), candidates) {
            (false, None) => self.contests(contests, &request.title)?,
            (true, Some((names, _))) => {
                let shorthand = Table::new((json!({"title": request.title, "candidates": names}), Vec::new()))?;
                vec![self.contest(0, shorthand, "candidates")?]
            }
            (false, Some(_)) => return Err(table.mistake("candidates", "give either `candidates` or `contests`")),
            (true, None) => return Err(table.mistake("contests", "the election has no questions: add `contests` or `candidates`")),
        });
        let translated = std::mem::take(&mut self.translations).finish(language, request.languages.is_some())?;
        request.languages = request.languages.take().or(translated);
        check_proxies(request.proxies, &table)?;
        let setup = Setup { request, terms };
        check_terms(&setup, &table)?;
        Ok(setup)
    }

    /// Reads which draft the file comes from.
    fn origin(&mut self, table: &mut Table) -> Result<(), Mistake> {
        let id = table.take::<String>("id")?.map(|id| id.parse::<ElectionId>()).transpose();
        self.reading.id = id.map_err(|_| table.mistake("id", "this is not the id of an election: 32 letters and digits"))?;
        self.reading.version = table.take("version")?;
        Ok(())
    }

    /// Returns the two dates in RFC 3339. One that the election does not have is empty.
    fn dates(&mut self, table: &mut Table) -> Result<[String; 2], Mistake> {
        let timing = table.fields.get("timing").and_then(|word| field::model::<TimingRule>(word, &[]).ok());
        let is_fixed = timing.map_or(DATES.iter().any(|key| table.has(key)), |timing| timing == TimingRule::Fixed);
        let mut dates = [String::new(), String::new()];
        for ((key, usual), date) in DATES.into_iter().zip(USUAL_DATES).zip(&mut dates) {
            let Some(typed) = table.take::<String>(key)?.or_else(|| is_fixed.then(|| usual.to_owned())) else { continue };
            *date = parse_time(&typed).map_err(|error| table.mistake(key, error))?.to_string();
            if is_relative(&typed) {
                self.reading.relative.push((key, typed));
            }
        }
        Ok(dates)
    }

    fn contests(&mut self, items: Vec<table::Item>, title: &str) -> Result<Vec<NewContest>, Mistake> {
        if let Some((_, path)) = items.get(MAX_CONTESTS) {
            return Err(Mistake::new(path, format!("an election can have at most {MAX_CONTESTS} questions")));
        }
        let is_alone = items.len() == 1;
        let mut contests = Vec::new();
        for (at, item) in items.into_iter().enumerate() {
            let mut table = Table::new(item)?;
            if is_alone {
                table.fill("title", title);
            }
            contests.push(self.contest(at, table, "options")?);
        }
        Ok(contests)
    }

    /// Reads what is left of a table. Some models pass over unknown keys, and released programs took such files in JSON.
    fn finish<T: DeserializeOwned>(&mut self, table: &Table) -> Result<T, Mistake> {
        match table.finish() {
            Err(mistake) if self.is_json && mistake.is_unknown_key() => {
                let Ok(model) = serde_json::from_value(Value::Object(table.fields.clone())) else { return Err(mistake) };
                self.reading.ignored.extend(table.unknown_keys::<T>().into_iter().map(keys::worded));
                Ok(model)
            }
            read => read,
        }
    }
}

/// The gateway checks this too, but does not say which field is wrong.
fn check_proxies(rules: Option<ProxyRulesModel>, table: &Table) -> Result<(), Mistake> {
    let Some(rules) = rules else { return Ok(()) };
    let wrong = |key: &str, message: &str| Err(Mistake::new(&below(&table.path_of("proxies"), key), message));
    match rules.most_percent {
        _ if !(1..=MAX_PROXIES_HELD).contains(&rules.most_held) => {
            wrong("most_held", &format!("the limit on one member's proxies must be 1 to {MAX_PROXIES_HELD}"))
        }
        Some(0 | 101..) => wrong("most_percent", "`most_percent` must be 1 to 100"),
        None if rules.either == Some(true) => wrong("either", "`either` needs `most_percent`"),
        _ => Ok(()),
    }
}

/// The terms are a second request. It must not fail for these reasons after the first has changed the draft.
fn check_terms(Setup { request, terms }: &Setup, table: &Table) -> Result<(), Mistake> {
    let (is_short, is_shared) = (terms.short_ceremony == Some(true), terms.key_of.is_some());
    if (is_short || is_shared) && matches!(request.secrecy, Some(SecrecyRule::Open | SecrecyRule::Secret)) {
        return Err(
            table.mistake("secrecy", "`short_ceremony` and `key_of` are for trustees, and with this `secrecy` there are none")
        );
    }
    if (is_short || is_shared) && request.partner == Some(true) {
        return Err(table.mistake("partner", "a partner makes a new key for each election: remove `short_ceremony` and `key_of`"));
    }
    if is_shared && (is_short || request.sealing.is_some()) {
        return Err(table
            .mistake("key_of", "`key_of` brings its own trustees and needs no ceremony: remove `sealing` and `short_ceremony`"));
    }
    Ok(())
}
