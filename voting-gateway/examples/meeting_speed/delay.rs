//! A TCP proxy on loopback that stands in for the distance between two servers. It delays every byte, but limits no throughput.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until};

/// The most that one read takes.
const PIECE_BYTES: usize = 64 * 1024;
/// The pieces under way in one direction: more than the largest message between two servers fills.
const MAX_PIECES: usize = 4_096;

/// Forwards each connection to `target`. The round trip can be changed at any time.
pub(crate) async fn serve(listener: TcpListener, target: SocketAddr, round_trip: watch::Receiver<Duration>) {
    while let Ok((near, _)) = listener.accept().await {
        tokio::spawn(connect(near, target, round_trip.clone()));
    }
}

async fn connect(near: TcpStream, target: SocketAddr, round_trip: watch::Receiver<Duration>) -> io::Result<()> {
    let handshake = *round_trip.borrow();
    sleep(handshake).await;
    let far = TcpStream::connect(target).await?;
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let ((from_near, to_near), (from_far, to_far)) = (near.into_split(), far.into_split());
    tokio::join!(carry(from_near, to_far, &round_trip), carry(from_far, to_near, &round_trip));
    Ok(())
}

/// Goes on reading while earlier pieces wait for their time. Dropping `to` passes the end of the stream on.
async fn carry(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, round_trip: &watch::Receiver<Duration>) {
    let (sender, mut under_way) = mpsc::channel::<(Instant, Vec<u8>)>(MAX_PIECES);
    let reading = async move {
        let mut buffer = vec![0; PIECE_BYTES];
        while let Ok(length @ 1..) = from.read(&mut buffer).await {
            let due = Instant::now() + *round_trip.borrow() / 2;
            if sender.send((due, buffer[..length].to_vec())).await.is_err() {
                break;
            }
        }
    };
    let writing = async move {
        while let Some((due, piece)) = under_way.recv().await {
            sleep_until(due).await;
            if to.write_all(&piece).await.is_err() {
                break;
            }
        }
    };
    tokio::join!(reading, writing);
}
