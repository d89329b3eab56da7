//! A mail server on loopback that keeps nothing of a mail but its voting link.

use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;

use mail_parser::MessageParser;
use parking_lot::Mutex;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use super::members::number_of;
use crate::error::{Result, failed};

/// Far more than a command or an invitation has.
const MAX_MESSAGE_BYTES: u64 = 1 << 20;

/// Each member's link, once it has arrived.
type Links = Mutex<Vec<Option<String>>>;

/// A mail server that runs until it is dropped.
pub(super) struct MailSink {
    port: u16,
    links: Arc<Links>,
    _task: JoinSet<()>,
}

impl MailSink {
    pub(super) async fn start(members: usize) -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.map_err(failed)?;
        let port = listener.local_addr().map_err(failed)?.port();
        let links = Arc::new(Mutex::new(vec![None; members]));
        let mut task = JoinSet::new();
        task.spawn(accept(listener, Arc::clone(&links)));
        Ok(Self { port, links, _task: task })
    }

    pub(super) const fn port(&self) -> u16 {
        self.port
    }

    /// Returns the links in the order of the members. It fails if one has not arrived.
    pub(super) fn take_links(&self) -> Result<Vec<String>> {
        let links = std::mem::take(&mut *self.links.lock());
        let missing = links.iter().filter(|link| link.is_none()).count();
        if missing > 0 {
            return Err(failed(format!("{missing} of {} members got no mail with a voting link", links.len())));
        }
        Ok(links.into_iter().flatten().collect())
    }
}

/// A failure here shows as mails that are missing.
async fn accept(listener: TcpListener, links: Arc<Links>) {
    let mut connections = JoinSet::new();
    while let Ok((stream, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        connections.spawn(converse(stream, Arc::clone(&links)));
    }
}

async fn converse(stream: TcpStream, links: Arc<Links>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let mut stream = BufReader::new(stream);
    let mut member = None;
    stream.write_all(b"220 localhost\r\n").await?;
    loop {
        let command = String::from_utf8_lossy(&read_through(&mut stream, b"\r\n").await?).into_owned();
        if command.starts_with("QUIT") {
            return stream.write_all(b"221 bye\r\n").await;
        }
        if let Some(recipient) = command.strip_prefix("RCPT TO:<") {
            member = recipient.split('>').next().and_then(number_of); // the administrator gets mail too
        } else if command.starts_with("DATA") {
            stream.write_all(b"354 go on\r\n").await?;
            let mail = read_through(&mut stream, b"\r\n.\r\n").await?;
            let link = link_in(&mail);
            let mut links = links.lock();
            if let Some(place) = member.and_then(|member| links.get_mut(member))
                && link.is_some()
            {
                *place = link;
            }
        }
        stream.write_all(b"250 ok\r\n").await?;
    }
}

/// Reads whole lines until they end with `end`.
async fn read_through(stream: &mut BufReader<TcpStream>, end: &[u8]) -> io::Result<Vec<u8>> {
    let mut limited = stream.take(MAX_MESSAGE_BYTES);
    let mut bytes = Vec::new();
    while !bytes.ends_with(end) {
        if limited.read_until(b'\n', &mut bytes).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    }
    Ok(bytes)
}

fn link_in(mail: &[u8]) -> Option<String> {
    // SMTP doubles a dot at the start of a line, and a link may be broken just before one.
    let mail = String::from_utf8_lossy(mail).replace("\r\n..", "\r\n.");
    let message = MessageParser::default().parse(mail.as_bytes())?;
    let text = message.body_text(0)?;
    text.split_whitespace().find(|word| word.contains("/vote/") && word.contains('#')).map(str::to_owned)
}
