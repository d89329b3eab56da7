//! Rewrites the configurations of a saved network to use free local addresses.

use std::collections::BTreeMap;
use std::path::Path;

use crate::deploy::{GatewaySettings, Overrides, read_genesis};
use crate::local::free_ports;

/// Returns the number of authorities. The files are edited as text, so that everything else is parsed as it was saved.
pub(super) fn readdress(dir: &Path, redis: &[String], gateway_port: u16) -> u16 {
    let gateway = GatewaySettings::load(&dir.join("gateway-0.toml"), &Overrides::default()).expect("the settings can be read");
    let authorities = read_genesis(&gateway.genesis).expect("the genesis can be read").epoch.authorities;
    let here = |port: u16| format!("127.0.0.1:{port}");
    let mut moved = BTreeMap::from([(gateway.listen.to_string(), here(gateway_port))]);
    moved.extend(gateway.redis.servers.into_iter().zip(redis.iter().cloned().cycle()));
    moved.extend(gateway.links.into_iter().flat_map(|links| links.addresses.into_values()).map(|old| (old, here(free_ports(1)))));
    for name in authorities.iter().map(|authority| &authority.name).chain([&gateway.name]) {
        let path = dir.join(format!("{name}.toml"));
        let text = std::fs::read_to_string(&path).expect("each part has a configuration");
        let pieces: Vec<_> = text.split('"').map(|piece| moved.get(piece).map_or(piece, String::as_str)).collect();
        std::fs::write(&path, pieces.join("\"")).expect("it can be written");
    }
    authorities.len() as u16
}
