//! Gives each chain of a planned network its own processes on this machine.

use std::fs;
use std::path::{Path, PathBuf};

use toml::{Table, Value};

use crate::deploy::{generate_key, write_key};

/// Rewrites the configurations in `dir`, which have direct links and were never started. Each authority then runs only the main
/// chain, and gets one more configuration for each further chain. Returns those, chain by chain.
///
/// The links take `chains` times `port_step` consecutive ports.
///
/// # Panics
/// If a file cannot be read or written.
#[must_use]
pub fn spread_chains(dir: &Path, chains: u16, port_step: u16) -> Vec<PathBuf> {
    let named =
        |kind: &str| (0..).map(|n| format!("{kind}-{n}")).take_while(|name| dir.join(format!("{name}.toml")).exists()).collect();
    let (authorities, gateways): (Vec<_>, Vec<_>) = (named("authority"), named("gateway"));
    let read = |name: &str| -> Table {
        let text = fs::read_to_string(dir.join(format!("{name}.toml"))).expect("the configuration can be read");
        let mut settings: Table = toml::from_str(&text).expect("it is TOML");
        section(&mut settings, "chains").insert("port_step".to_owned(), i64::from(port_step).into());
        settings
    };
    let write = |name: &str, settings: &Table| {
        let path = dir.join(format!("{name}.toml"));
        fs::write(&path, settings.to_string()).expect("the configuration can be written");
        path
    };
    let (mut added, mut followers) = (Vec::new(), Table::new());
    for (chain, authority) in (1..chains).flat_map(|chain| authorities.iter().map(move |authority| (chain, authority))) {
        let (name, mut settings) = (format!("{authority}@{chain}"), read(authority));
        let (key, key_file, data) = (generate_key().expect("randomness"), format!("keys/{name}.key"), format!("data/{name}"));
        write_key(&dir.join(&key_file), &key).expect("the key can be written");
        fs::create_dir_all(dir.join(&data))
            .and_then(|()| fs::write(dir.join(&data).join("first-start"), ""))
            .expect("a data folder");
        settings.insert("data".to_owned(), data.into());
        let links = section(&mut settings, "links");
        let own = links["listen"].clone();
        section(links, "addresses").insert(authority.clone(), own);
        let only = vec![i64::from(chain)].into();
        section(&mut settings, "chains").extend([("only".to_owned(), only), ("link_key".to_owned(), key_file.into())]);
        added.push(write(&name, &settings));
        followers.insert(name, key.public().to_string().into());
    }
    for name in &authorities {
        let mut settings = read(name);
        section(&mut settings, "chains").insert("only".to_owned(), vec![0].into());
        section(section(&mut settings, "links"), "gateways").extend(followers.clone());
        write(name, &settings);
    }
    for name in &gateways {
        write(name, &read(name));
    }
    added
}

fn section<'a>(settings: &'a mut Table, name: &str) -> &'a mut Table {
    settings.entry(name).or_insert_with(|| Value::Table(Table::new())).as_table_mut().expect("a section")
}
