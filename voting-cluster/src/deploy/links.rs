//! Builds the peer lists for direct links: authorities link to each other, and gateways link to all authorities.

use std::collections::BTreeMap;
use std::fmt::Display;

use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::NodeName;

use super::chain_settings::ChainSettings;
use super::config::{AuthorityLinks, GatewayLinks};
use super::error::DeployError;
use crate::transport::{DirectConfig, DirectPeer};

/// Links of an authority; every other authority needs an address.
pub(super) fn of_authority(
    genesis: &Genesis,
    name: &str,
    key: SigningKey,
    links: &AuthorityLinks,
) -> Result<DirectConfig, DeployError> {
    let mut peers = authorities(genesis, Some(name), &links.joined, &links.addresses)?;
    peers.extend(links.gateways.iter().map(|(name, key)| DirectPeer { name: NodeName(name.clone()), key: *key, address: None }));
    Ok(DirectConfig { name: NodeName(name.to_owned()), key, listen: Some(links.listen), peers })
}

/// Links of a gateway: it dials every authority.
pub(super) fn of_gateway(
    genesis: &Genesis,
    name: &str,
    key: SigningKey,
    links: &GatewayLinks,
) -> Result<DirectConfig, DeployError> {
    let peers = authorities(genesis, None, &links.joined, &links.addresses)?;
    Ok(DirectConfig { name: NodeName(name.to_owned()), key, listen: None, peers })
}

/// Returns the authorities of the genesis, updated with those in `joined`.
fn authorities(
    genesis: &Genesis,
    except: Option<&str>,
    joined: &BTreeMap<String, PublicKey>,
    addresses: &BTreeMap<String, String>,
) -> Result<Vec<DirectPeer>, DeployError> {
    let founders = genesis.epoch.authorities.iter().map(|authority| (authority.name.as_str(), authority.key));
    let mut known: BTreeMap<&str, PublicKey> = founders.collect();
    known.extend(joined.iter().map(|(name, key)| (name.as_str(), *key)));
    // An unknown name is probably a typo.
    if let Some(name) = addresses.keys().find(|name| !known.contains_key(name.as_str())) {
        return Err(DeployError::UnknownAuthority { name: name.clone() });
    }
    let others = known.into_iter().filter(|(name, _)| except != Some(*name));
    let peer = |(name, key): (&str, PublicKey)| {
        let address = addresses.get(name).cloned();
        let address = address.ok_or_else(|| DeployError::NoAddress { name: name.to_owned() })?;
        Ok(DirectPeer { name: NodeName(name.to_owned()), key, address: Some(address) })
    };
    others.map(peer).collect()
}

/// Turns the main chain's links into those of any chain. Each chain has its own connections, so that a busy chain delays no other,
/// and so that it can run on other machines.
pub(super) fn on_chain(
    mut links: DirectConfig,
    partition: PartitionId,
    chains: &ChainSettings,
) -> Result<DirectConfig, DeployError> {
    if partition == PartitionId::MAIN {
        return Ok(links);
    }
    let mut moved = chains.addresses.get(&partition.to_string()).cloned().unwrap_or_default();
    let shifted = |port: u16| chains.port_step.checked_mul(partition.0)?.checked_add(port);
    let no_port = |address: &dyn Display| DeployError::ChainPort { chain: partition, address: address.to_string() };
    let own = moved.remove(&links.name.0);
    if let Some(listen) = &mut links.listen {
        let port = own.as_ref().map_or_else(|| shifted(listen.port()), |own| Some(split(own)?.1));
        listen.set_port(port.ok_or_else(|| own.as_ref().map_or_else(|| no_port(listen), |own| no_port(own)))?);
    }
    for DirectPeer { name, address, .. } in &mut links.peers {
        let Some(address) = address else { continue };
        let derived = || split(address).and_then(|(host, port)| Some(format!("{host}:{}", shifted(port)?)));
        *address = moved.remove(&name.0).or_else(derived).ok_or_else(|| no_port(address))?;
    }
    match moved.into_keys().next() {
        Some(name) => Err(DeployError::UnknownChainAuthority { chain: partition, name }),
        None => Ok(links),
    }
}

fn split(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use voting_core::testing::{TestChain, key};

    use super::*;

    fn on(partition: u16, moved: &[(&str, &str)]) -> Result<(u16, Vec<String>), String> {
        let named = |pairs: &[(&str, &str)]| pairs.iter().map(|(name, address)| (name.to_string(), address.to_string())).collect();
        let links = AuthorityLinks {
            listen: "0.0.0.0:7100".parse().unwrap(),
            addresses: named(&[("a1", "one.example.org:7101"), ("a2", "[::1]:65000")]),
            gateways: [("gateway".to_owned(), key(1).public())].into(),
            joined: BTreeMap::new(),
        };
        let chains = ChainSettings { addresses: [("2".to_owned(), named(moved))].into(), ..ChainSettings::default() };
        let main = of_authority(&TestChain::new(3).genesis, "a0", key(0), &links).unwrap();
        let config = on_chain(main, PartitionId(partition), &chains).map_err(|error| error.to_string())?;
        Ok((config.listen.unwrap().port(), config.peers.into_iter().filter_map(|peer| peer.address).collect()))
    }

    #[test]
    fn each_chain_has_its_own_ports_or_its_own_addresses() {
        let moved = [("a0", "here:9000"), ("a1", "there:9001")];
        assert_eq!(on(0, &moved), Ok((7100, vec!["one.example.org:7101".to_owned(), "[::1]:65000".to_owned()])));
        assert_eq!(on(1, &moved), Ok((7300, vec!["one.example.org:7301".to_owned(), "[::1]:65200".to_owned()])));
        assert_eq!(on(2, &moved), Ok((9000, vec!["there:9001".to_owned(), "[::1]:65400".to_owned()])));
    }

    #[test]
    fn impossible_ports_and_unknown_names_are_named() {
        assert!(on(6, &[]).unwrap_err().contains("[::1]:65000"));
        assert!(on(2, &[("a0", "here")]).unwrap_err().contains("`here`"));
        assert!(on(2, &[("a7", "there:1")]).unwrap_err().contains("chains.addresses.2 names `a7`"));
    }
}
