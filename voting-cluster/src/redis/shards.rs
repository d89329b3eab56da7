//! Reads the topology from the answers of Redis.

use ::redis::{FromRedisValue, Value};

use super::{RedisConfig, RedisError, ServerStatus, ShardStatus, Topology};

impl Topology {
    pub(super) fn single(config: &RedisConfig) -> Self {
        let servers = config.servers.iter().take(1).map(|server| {
            let (host, port) = match server.addr() {
                ::redis::ConnectionAddr::Tcp(host, port) | ::redis::ConnectionAddr::TcpTls { host, port, .. } => {
                    (host.clone(), *port)
                }
                other => (other.to_string(), 0),
            };
            ServerStatus { id: String::new(), host, port, role: "master".to_owned(), health: "online".to_owned(), offset: 0 }
        });
        Self { shards: vec![ShardStatus { slots: vec![(0, 16_383)], servers: servers.collect() }] }
    }

    /// Reads the answer to `CLUSTER SHARDS`. A server may have one port with TLS and one without.
    pub(crate) fn parse(answer: Value, uses_tls: bool) -> Result<Self, RedisError> {
        let mut shards = sequence(answer)?.into_iter().map(|value| shard(value, uses_tls)).collect::<Result<Vec<_>, _>>()?;
        shards.sort_by_key(|shard| shard.slots.first().copied());
        Ok(Self { shards })
    }
}

fn unexpected(what: &str) -> RedisError {
    RedisError::Unexpected(format!("CLUSTER SHARDS: {what}"))
}

fn sequence(value: Value) -> Result<Vec<Value>, RedisError> {
    value.into_sequence().map_err(|_| unexpected("a list was expected"))
}

/// Parses named fields from a flat list or a map.
fn fields(value: Value) -> Result<Vec<(String, Value)>, RedisError> {
    let fields = value.into_map_iter().map_err(|_| unexpected("named fields were expected"))?;
    fields.map(|(name, value)| Ok((text(&name)?, value))).collect()
}

fn text(value: &Value) -> Result<String, RedisError> {
    String::from_redis_value_ref(value).map_err(|error| unexpected(&error.to_string()))
}

fn number(value: &Value) -> Result<i64, RedisError> {
    i64::from_redis_value_ref(value).map_err(|error| unexpected(&error.to_string()))
}

fn port(value: &Value) -> Result<u16, RedisError> {
    number(value)?.try_into().map_err(|_| unexpected("a slot or port is out of range"))
}

fn shard(value: Value, uses_tls: bool) -> Result<ShardStatus, RedisError> {
    let mut shard = ShardStatus { slots: Vec::new(), servers: Vec::new() };
    for (name, value) in fields(value)? {
        match name.as_str() {
            "slots" => {
                let slots = sequence(value)?.iter().map(port).collect::<Result<Vec<_>, _>>()?;
                shard.slots = slots.as_chunks::<2>().0.iter().map(|&[first, last]| (first, last)).collect();
            }
            "nodes" => {
                shard.servers = sequence(value)?.into_iter().map(|value| server(value, uses_tls)).collect::<Result<_, _>>()?
            }
            _ => {}
        }
    }
    Ok(shard)
}

fn server(value: Value, uses_tls: bool) -> Result<ServerStatus, RedisError> {
    let mut server =
        ServerStatus { id: String::new(), host: String::new(), port: 0, role: String::new(), health: String::new(), offset: 0 };
    for (name, value) in fields(value)? {
        match name.as_str() {
            "id" => server.id = text(&value)?,
            "ip" if server.host.is_empty() => server.host = text(&value)?,
            "endpoint" => {
                // The manual of `CLUSTER SHARDS` allows null, an empty text and `?`.
                let endpoint = text(&value).unwrap_or_default();
                if !endpoint.is_empty() && endpoint != "?" {
                    server.host = endpoint;
                }
            }
            "port" if !uses_tls || server.port == 0 => server.port = port(&value)?,
            "tls-port" if uses_tls || server.port == 0 => server.port = port(&value)?,
            "role" => server.role = text(&value)?,
            "health" => server.health = text(&value)?,
            "replication-offset" => server.offset = number(&value)?,
            _ => {}
        }
    }
    Ok(server)
}
