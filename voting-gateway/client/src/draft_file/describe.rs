//! Turns requests into the values of a file: in their short forms, and without defaults.
//!
//! Requests that mean the same get the same values, so these are also what drafts are compared by. A field that is not mentioned
//! here is written as the model has it.

use serde::Serialize;
use serde_json::{Value, json};
use voting_api::full::{NewContest, NewElection};
use voting_api::{
    EarlierStagesRule, MajorityOf, MajorityRule, NO_END, NO_START, NewAudience, NewSealing, OptionModel, OptionOrder, QuorumBase,
    Revote, SecrecyRule, TieRule, TimingRule, TranslatedContest, TranslationModel, UnrankedRule, Visibility,
};
use voting_core::PublicKey;
use voting_core::count::{Comparison, RequiredMajority, Settings};
use voting_core::election::{Contest, CountMethodId, SERVER_TRUSTEE, Secrecy, SecrecyLevel, Trustee, Trustees};

use super::own_rules::{rules_of, spell_out};
use super::setup::{Fields, MOTION_OPTIONS, Setup, share_of};

pub(super) fn describe(setup: &Setup) -> Fields {
    let mut new = setup.request.clone();
    let (contests, languages) = (new.contests.take().unwrap_or_default(), new.languages.take().unwrap_or_default());
    drop_usual_times(&mut new);
    drop_usual_secrecy(&mut new);
    drop_if(&mut new.revote, Revote::FirstCounts);
    drop_if(&mut new.results, Visibility::AfterClose);
    drop_if(&mut new.members_only, false);
    drop_if(&mut new.partner, false);
    drop_if(&mut new.striking, false);
    if let Some(proxies) = &mut new.proxies {
        drop_if(&mut proxies.either, false);
    }
    let mut file = fields_of(&new);
    put(&mut file, "short_ceremony", setup.terms.short_ceremony.filter(|is_short| *is_short));
    put(&mut file, "key_of", &setup.terms.key_of);
    if let Some(proxies) = file.get_mut("proxies") {
        shorten(proxies, "most_held");
    }
    let trustees = file.get_mut("sealing").and_then(|sealing| sealing.get_mut("trustees")).and_then(Value::as_array_mut);
    trustees.into_iter().flatten().for_each(|trustee| shorten(trustee, "name"));
    if !languages.translations.is_empty() {
        put(&mut file, "language", &languages.original);
        // An empty table stays, because it says that the language is offered.
        let texts = |one: &TranslationModel| {
            let own = TranslationModel { language: String::new(), contests: Vec::new(), ..one.clone() };
            (one.language.clone(), Value::Object(fields_of(&own)))
        };
        file.insert("translations".to_owned(), Value::Object(languages.translations.iter().map(texts).collect()));
    }
    let contests = contests.into_iter().enumerate().map(|(at, new)| {
        let translated: Vec<Translated<'_>> =
            languages.translations.iter().filter_map(|one| Some((one.language.as_str(), one.contests.get(at)?))).collect();
        Value::Object(contest(new, &translated))
    });
    file.insert("contests".to_owned(), Value::Array(contests.collect()));
    file
}

/// A language, and a contest's texts in it.
type Translated<'a> = (&'a str, &'a TranslatedContest);

fn contest(mut new: NewContest, translated: &[Translated<'_>]) -> Fields {
    spell_out(&mut new);
    let is_motion = new.motion == Some(true);
    if is_motion && new.options.is_empty() {
        new.options = MOTION_OPTIONS.map(|name| OptionModel { name: name.to_owned(), description: String::new() }).into();
    }
    drop_usual_rules(&mut new);
    let options = Value::Array(options(&new, translated));
    // A name stays right when somebody adds or removes an option.
    let name = |index: &u16| new.options.get(usize::from(*index)).map_or_else(|| json!(index), |option| json!(option.name));
    let mut withdrawn: Vec<Value> = new.withdrawn.iter().flatten().map(name).collect();
    withdrawn.sort_by_key(Value::to_string);
    let texts = translated.iter().map(|(language, texts)| {
        ((*language).to_owned(), json!(TranslatedContest { options: Vec::new(), ..TranslatedContest::clone(texts) }))
    });

    let mut table = fields_of(&new);
    table.remove("presentations");
    let usual_method = rules_of(&new).and_then(|rules| rules.contest_method(Some(CountMethodId::Plurality)));
    let usual_method = usual_method.unwrap_or(CountMethodId::Plurality);
    put(&mut table, "method", Some(new.method).filter(|method| CountMethodId::from(*method) != usual_method));
    put(&mut table, "options", Some(options).filter(|options| !is_motion || *options != json!(MOTION_OPTIONS)));
    put(&mut table, "reopen", new.reopen.as_ref().map(name));
    put(&mut table, "withdrawn", withdrawn);
    put(&mut table, "translations", texts.collect::<Fields>());
    put_majority(&mut table, &new);
    if let Some(audience) = &new.audience {
        put_audience(&mut table, audience);
    }
    put(&mut table, "groups", new.groups.iter().flatten().filter_map(named_group).collect::<Fields>());
    table
}

/// Returns the options in the order that the gateway gives them.
fn options(new: &NewContest, translated: &[Translated<'_>]) -> Vec<Value> {
    let mut listed: Vec<(usize, &OptionModel)> = new.options.iter().enumerate().collect();
    let place = |name: &str| new.tie_order.iter().flatten().position(|other| other == name).unwrap_or(usize::MAX);
    listed.sort_by_key(|(_, option)| place(&option.name));
    let described = listed.into_iter().map(|(at, option)| {
        let mut table = fields_of(option);
        if let Some(shown) = new.presentations.iter().flatten().find(|shown| usize::from(shown.option) == at) {
            put(&mut table, "photo", &shown.photo);
            put(&mut table, "statement", &shown.statement);
        }
        let texts = translated.iter().map(|(language, texts)| ((*language).to_owned(), json!(texts.options.get(at))));
        put(&mut table, "translations", texts.collect::<Fields>());
        let mut option = Value::Object(table);
        shorten(&mut option, "name");
        option
    });
    described.collect()
}

fn drop_usual_rules(new: &mut NewContest) {
    let method = CountMethodId::from(new.method);
    let names: Vec<String> = new.options.iter().map(|option| option.name.clone()).collect();
    let usual = Contest::new("", method, &names);
    let has_tie_order = new.tie_order.as_ref().is_some_and(|order| !order.is_empty());
    let is_nominated = new.nominated == Some(true);
    let usual_ties = match new.motion {
        Some(true) => TieRule::Fail,
        _ if has_tie_order || is_nominated => TieRule::Lot,
        _ => method.default_ties(&names).into(),
    };
    drop_if(&mut new.ties, usual_ties);
    // Until the candidates are known, 0 stands for all of them.
    drop_if(&mut new.max, if is_nominated && !method.is_single_choice() { 0 } else { usual.max });
    drop_if(&mut new.seats, usual.seats);
    drop_if(&mut new.min, usual.min);
    drop_if(&mut new.allow_blank, usual.allow_blank);
    // With a total of points, that would be the highest score.
    if rules_of(new).is_none_or(|rules| rules.bylaws.total_points.is_none()) {
        drop_if(&mut new.max_score, usual.max_score);
    }
    drop_if(&mut new.earlier_stages, usual_earlier_stages(usual, has_tie_order));
    drop_if(&mut new.majority, MajorityRule::MostVotes);
    drop_if(&mut new.quorum_percent, 0);
    drop_if(&mut new.quorum_of, QuorumBase::Voters);
    drop_if(&mut new.order, OptionOrder::Listed);
    drop_if(&mut new.unranked, UnrankedRule::Last);
    for switch in [&mut new.motion, &mut new.nominated, &mut new.by_head] {
        drop_if(switch, false);
    }
}

fn usual_earlier_stages(usual: Contest, has_tie_order: bool) -> EarlierStagesRule {
    let tie_order = (0..=u16::MAX).take(if has_tie_order { usual.options.len() } else { 0 }).collect();
    let contest = usual.with_settings(&Settings { tie_order, ..Settings::default() }).ok();
    contest.and_then(|contest| contest.settings().earlier_stages).map_or(EarlierStagesRule::Decide, Into::into)
}

/// Writes a majority by its name if it has one, and otherwise as the command line does.
fn put_majority(table: &mut Fields, new: &NewContest) {
    let Some(share) = new.required_majority.and_then(|share| RequiredMajority::try_from(share).ok()) else { return };
    table.remove("required_majority");
    let named = [MajorityRule::Simple, MajorityRule::TwoThirds, MajorityRule::Absolute];
    if let Some(rule) = named.into_iter().find(|rule| share_of(*rule) == Some(share)) {
        put(table, "majority", rule);
        return;
    }
    let comparison = if share.comparison() == Comparison::MoreThan { "more-than-" } else { "" };
    put(table, "majority", format!("{comparison}{}/{}", share.numerator(), share.denominator()));
    put(table, "majority_of", Some(MajorityOf::from(share.base())).filter(|base| *base != MajorityOf::Cast));
}

fn put_audience(table: &mut Fields, audience: &NewAudience) {
    let mut fields = audience_fields(audience);
    // A name that was made from the groups must not stay when somebody changes them.
    let is_chosen = !audience.groups.is_empty() || !audience.except.is_empty();
    if is_chosen && audience.name.as_ref() == Some(&audience.default_name()) {
        fields.remove("name");
    }
    if !fields.is_empty() {
        table.insert("audience".to_owned(), Value::Object(fields));
    }
}

/// Returns the name of a group that the rules mention, and who is in it.
fn named_group(group: &NewAudience) -> Option<(String, Value)> {
    let mut who = Value::Object(audience_fields(&NewAudience { name: None, ..group.clone() }));
    shorten(&mut who, "groups");
    Some((group.name.clone()?, who))
}

fn audience_fields(audience: &NewAudience) -> Fields {
    let mut fields = fields_of(audience);
    if !audience.groups.is_empty() {
        let short =
            audience.groups.iter().map(|group| if group.column.contains('=') { json!(group) } else { json!(group.to_string()) });
        fields.insert("groups".to_owned(), Value::Array(short.collect()));
    }
    fields
}

fn drop_usual_times(new: &mut NewElection) {
    if new.timing == Some(TimingRule::Officer) {
        for (date, none) in [(&mut new.start_date, NO_START), (&mut new.end_date, NO_END)] {
            if *date == none.to_string() {
                date.clear();
            }
        }
    }
    let has_dates = !new.start_date.is_empty() || !new.end_date.is_empty();
    drop_if(&mut new.timing, if has_dates { TimingRule::Fixed } else { TimingRule::Officer });
}

/// `secret` stays in a file, because an office that has trustees of its own has another default.
fn drop_usual_secrecy(new: &mut NewElection) {
    if new.partner == Some(true) {
        drop_if(&mut new.secrecy, SecrecyRule::Sealed);
    }
    let Some(mut sealing) = new.sealing.take() else { return };
    drop_usual_thresholds(&mut sealing);
    drop_if(&mut new.secrecy, SecrecyRule::Sealed);
    let is_server_alone = matches!(sealing.trustees.as_slice(), [only] if only.name == SERVER_TRUSTEE);
    if is_server_alone && sealing.threshold.is_none() && sealing.min_ballots.is_none() {
        new.secrecy = Some(SecrecyRule::Secret);
    } else {
        new.sealing = Some(sealing);
    }
}

fn drop_usual_thresholds(sealing: &mut NewSealing) {
    // Only their names matter here.
    let trustees = sealing.trustees.iter().map(|trustee| Trustee { name: trustee.name.clone(), key: PublicKey([0; 32]) });
    let usual = Trustees::of(trustees.collect(), None, None);
    let threshold = sealing.threshold.unwrap_or(usual.threshold);
    drop_if(&mut sealing.threshold, usual.threshold);
    let is_secret = Secrecy::Sealed(Trustees { threshold, ..usual }).level() == SecrecyLevel::Secret;
    drop_if(&mut sealing.min_ballots, if is_secret { 1 } else { Trustees::DEFAULT_MIN_BALLOTS });
}

fn drop_if<T: PartialEq>(field: &mut Option<T>, usual: T) {
    if *field == Some(usual) {
        *field = None;
    }
}

/// Replaces a table that has nothing but `key` with the value of that key.
fn shorten(table: &mut Value, key: &str) {
    if let Some(only) = table.as_object().filter(|fields| fields.len() == 1).and_then(|fields| fields.get(key)).cloned() {
        *table = only;
    }
}

/// Sets a key, or removes it if its value is empty.
fn put(table: &mut Fields, key: &str, value: impl Serialize) {
    let mut value = serde_json::to_value(value).unwrap_or_default();
    if prune(&mut value) {
        table.insert(key.to_owned(), value);
    } else {
        table.remove(key);
    }
}

/// Returns the fields of a model that are not empty.
fn fields_of(model: &impl Serialize) -> Fields {
    let Ok(Value::Object(mut fields)) = serde_json::to_value(model) else { return Fields::new() };
    fields.retain(|_, value| prune(value));
    fields
}

/// Removes the empty fields from a value, and returns whether anything is left.
fn prune(value: &mut Value) -> bool {
    match value {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => {
            for item in &mut *items {
                prune(item);
            }
            !items.is_empty()
        }
        Value::Object(fields) => {
            fields.retain(|_, field| prune(field));
            !fields.is_empty()
        }
        Value::Bool(_) | Value::Number(_) => true,
    }
}
