//! Writes the reference of settings. Names, types and meanings come from the source of the structs, and the defaults from
//! parsing a file that has only the required settings.

use std::collections::BTreeMap;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use syn::{Attribute, Expr, ExprLit, Field, GenericArgument, Item, ItemEnum, ItemStruct, Lit, PathArguments, Type};
use voting_cluster::clock::ClockConfig;
use voting_cluster::deploy::{AuthorityLinks, ChainSettings, GatewayLinks, GatewaySettings, NodeSettings, RedisSettings};
use voting_gateway_settings::{
    BackupSettings, CopySettings, HttpsSettings, ImapSettings, MailAccountSettings, OAuthSettings, PartnerSettings,
    ProviderSettings, ServeSettings, ShortLinkSettings, SignInSettings, SmtpSettings, TrusteesSettings, WebhookSettings,
};

use super::in_repository;

/// The folders whose files declare settings.
const SOURCES: [&str; 3] = ["voting-gateway/settings/src", "voting-cluster/src/deploy", "voting-consensus/src/clock"];

/// A struct's place in the settings files and in the manual.
struct Section {
    name: &'static str,
    heading: &'static str,
    /// What precedes its settings' names.
    prefix: &'static str,
    introduction: &'static str,
    /// Parses the required settings, and returns them with the defaults filled in.
    complete: fn(Value) -> Value,
}

fn section<T: Serialize + DeserializeOwned>(heading: &'static str, prefix: &'static str, introduction: &'static str) -> Section {
    let name = std::any::type_name::<T>().rsplit("::").next().unwrap();
    let complete =
        |required| json!(serde_json::from_value::<T>(required).expect("`Declarations::example` fits each required type"));
    Section { name, heading, prefix, introduction, complete }
}

fn sections() -> Vec<Section> {
    vec![
        section::<ServeSettings>("One server", "", "The settings of `voting serve`."),
        section::<GatewaySettings>("Gateways", "", "The settings of `voting gateway`."),
        section::<NodeSettings>("Authorities", "", "The settings of `voting node`."),
        section::<HttpsSettings>("HTTPS", "https.", "For one server; see [HTTPS](../operating/https.md)."),
        section::<SmtpSettings>("Mail", "mail.", "For servers and gateways; see [Mail](../operating/mail.md)."),
        section::<MailAccountSettings>("The mail account", "mail.", "More settings of the same section."),
        section::<ImapSettings>("The mailbox", "mail.imap.", "See [Bounces](../operating/mail.md#bounces)."),
        section::<OAuthSettings>("OAuth for mail", "mail.oauth.", "See [Mail](../operating/mail.md#settings)."),
        section::<SignInSettings>(
            "Signing in",
            "sign_in.",
            "For servers and gateways; see [Signing in](../operating/signing-in.md).",
        ),
        section::<ProviderSettings>("Providers", "sign_in.providers.ID.", "One section for each OpenID Connect provider."),
        section::<ShortLinkSettings>(
            "Short links",
            "",
            "For servers and gateways; see [the API](../embedding/api.md#short-links).",
        ),
        section::<TrusteesSettings>("Trustees", "trustees.", "For servers and gateways; see [Sealed elections](sealed.md)."),
        section::<WebhookSettings>(
            "Webhooks",
            "",
            "For servers and gateways; see [Webhooks](../embedding/webhooks.md#private-addresses).",
        ),
        section::<PartnerSettings>("Partners", "", "For a single server; see [A partner](../guides/partner.md)."),
        section::<BackupSettings>("Backups", "backup.", "For servers and gateways; see [Backups](../operating/backups.md)."),
        section::<CopySettings>(
            "The continuous copy",
            "backup.",
            "For one server; see [Prepare](../operating/lost-server.md#prepare).",
        ),
        section::<RedisSettings>(
            "Redis",
            "redis.",
            "Authorities and gateways need this section; see [Redis](../operating/redis.md).",
        ),
        section::<AuthorityLinks>(
            "Links of an authority",
            "links.",
            "See [Direct links](../operating/deployment.md#direct-links).",
        ),
        section::<GatewayLinks>("Links of a gateway", "links.", "Gateways only dial, so they have no address to listen on."),
        section::<ChainSettings>("Chains", "chains.", "For authorities and gateways; see [Chains](../operating/chains.md)."),
        section::<ClockConfig>("Clock", "clock.", "For authorities and gateways; see [Clocks](../operating/clock.md)."),
    ]
}

pub(super) fn reference() -> String {
    let (declarations, sections) = (Declarations::read(), sections());
    sections.iter().map(|section| table(section, &sections, &declarations)).collect::<Vec<_>>().join("\n")
}

fn table(section: &Section, sections: &[Section], declarations: &Declarations) -> String {
    let Section { name, heading, prefix, introduction, complete } = section;
    let (declared, required) = (&declarations.structs[*name], declarations.required(name));
    let filled = complete(Value::Object(required.clone()));
    let row = |field: &Field| {
        let (name, types) = (name_of(field), type_names(&field.ty));
        let default = if required.contains_key(&name) { "required".to_owned() } else { default_of(&filled[&name], &types) };
        let nested = types.iter().find(|name| declarations.structs.contains_key(*name)).map(|name| {
            let section = sections.iter().find(|section| section.name == name);
            section.unwrap_or_else(|| panic!("add {name} to the sections of the reference")).heading
        });
        let (default, kind) = match nested {
            Some(heading) => (
                if required.contains_key(&name) { default } else { String::new() },
                format!("[section](#{})", heading.to_lowercase().replace(' ', "-")),
            ),
            None => (default, kind_of(&types).to_owned()),
        };
        let choices = types.iter().filter_map(|name| declarations.enums.get(name)).flat_map(choices);
        let meaning = std::iter::once(documentation(&field.attrs)).chain(choices).collect::<Vec<_>>().join("<br>");
        format!("| `{prefix}{name}` | {default} | {kind} | {meaning} |\n")
    };
    let rows: String = declared.fields.iter().filter(|field| is_read(field)).map(row).collect();
    format!("## {heading}\n\n{introduction}\n\n| setting | default | type | meaning |\n|---|---|---|---|\n{rows}")
}

/// The structs and enums of the source files, by name.
#[derive(Default)]
struct Declarations {
    structs: BTreeMap<String, ItemStruct>,
    enums: BTreeMap<String, ItemEnum>,
}

impl Declarations {
    fn read() -> Self {
        let files =
            SOURCES.iter().flat_map(|folder| std::fs::read_dir(in_repository(folder)).unwrap()).map(|file| file.unwrap().path());
        let texts = files.filter(|path| path.is_file() && path.extension() == Some("rs".as_ref())).map(std::fs::read_to_string);
        let mut found = Self::default();
        for item in texts.flat_map(|text| syn::parse_file(&text.unwrap()).unwrap().items) {
            match item {
                Item::Struct(item) => found.structs.extend([(item.ident.to_string(), item)]),
                Item::Enum(item) => found.enums.extend([(item.ident.to_string(), item)]),
                _ => {}
            }
        }
        found
    }

    /// Returns a value for each setting that a file must have.
    fn required(&self, name: &str) -> Map<String, Value> {
        let declared = &self.structs[name];
        let has_default = |attrs| serde_options(attrs).iter().any(|option| option.starts_with("default"));
        let fields =
            declared.fields.iter().filter(|field| is_read(field) && !has_default(&declared.attrs) && !has_default(&field.attrs));
        let outermost = fields.map(|field| (name_of(field), type_names(&field.ty).remove(0)));
        outermost.filter(|(_, kind)| kind != "Option").map(|(name, kind)| (name, self.example(&kind))).collect()
    }

    fn example(&self, kind: &str) -> Value {
        match kind {
            "SocketAddr" => json!("[::1]:1"),
            "Vec" => json!([]),
            "BTreeMap" => json!({}),
            _ if self.structs.contains_key(kind) => Value::Object(self.required(kind)),
            _ => json!("x"),
        }
    }
}

/// Returns a default as a file would state it. Serialising skips some values that are off.
fn default_of(value: &Value, types: &[String]) -> String {
    match value {
        Value::Null if types == ["bool"] => "`false`".to_owned(),
        Value::Null if types.len() == 1 && kind_of(types) == "number" => "`0`".to_owned(),
        _ if [Value::Null, json!([]), json!({})].contains(value) => String::new(),
        _ => format!("`{value}`"),
    }
}

fn kind_of(types: &[String]) -> &'static str {
    match types.iter().map(String::as_str).find(|name| *name != "Option") {
        Some("bool") => "boolean",
        Some("u8" | "u16" | "u32" | "u64" | "usize" | "i64") => "number",
        Some("PathBuf") => "path",
        Some("SocketAddr") => "IP:port",
        Some("Vec" | "BTreeSet") => "list",
        Some("BTreeMap") => "table",
        _ => "text",
    }
}

/// Returns the names in a type, outermost first: `Option<Vec<u16>>` has three.
fn type_names(declared: &Type) -> Vec<String> {
    let Type::Path(path) = declared else { return Vec::new() };
    let last = path.path.segments.last().unwrap();
    let mut names = vec![last.ident.to_string()];
    if let PathArguments::AngleBracketed(inner) = &last.arguments {
        for argument in &inner.args {
            if let GenericArgument::Type(argument) = argument {
                names.extend(type_names(argument));
            }
        }
    }
    names
}

fn name_of(field: &Field) -> String {
    assert!(!serde_options(&field.attrs).iter().any(|option| option.starts_with("rename") || option == "flatten"), "unsupported");
    field.ident.as_ref().unwrap().to_string()
}

fn is_read(field: &Field) -> bool {
    !serde_options(&field.attrs).iter().any(|option| option == "skip" || option == "skip_deserializing")
}

fn choices(declared: &ItemEnum) -> Vec<String> {
    assert!(
        serde_options(&declared.attrs).contains(&"rename_all=\"lowercase\"".to_owned()),
        "{} is not in lower case",
        declared.ident
    );
    declared
        .variants
        .iter()
        .map(|one| format!("`\"{}\"`: {}", one.ident.to_string().to_lowercase(), documentation(&one.attrs)))
        .collect()
}

/// Returns the options in `#[serde(…)]`, without spaces.
fn serde_options(attrs: &[Attribute]) -> Vec<String> {
    let lists =
        attrs.iter().filter(|attr| attr.path().is_ident("serde")).map(|attr| attr.meta.require_list().unwrap().tokens.to_string());
    lists.flat_map(|list| list.replace(' ', "").split(',').map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// Returns a doc comment as one line.
fn documentation(attrs: &[Attribute]) -> String {
    let lines = attrs.iter().filter(|attr| attr.path().is_ident("doc")).filter_map(|attr| {
        match &attr.meta.require_name_value().ok()?.value {
            Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value()),
            _ => None,
        }
    });
    lines.collect::<String>().trim().replace('|', "\\|")
}
