//! The file in which a server travels.
//!
//! ```text
//!  file:   "voting-move 1\n" ‖ 16 random bytes ‖ frames
//!  frame:  length (4, little-endian) ‖ XChaCha20-Poly1305 of a Frame in Borsh, under the copy's key
//! ```
//!
//! A frame's nonce is the random bytes and its number, so frames cannot be dropped, reordered or taken from another file.

use std::io::{self, ErrorKind, Read, Write};
use std::path::{Component, Path, PathBuf};

use borsh::{BorshDeserialize, BorshSerialize};
use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead as _, Payload};
use voting_cluster::deploy::PortableSettings;
use voting_gateway_base::secrets::random_bytes;

use super::MoveError;
use crate::BackupError;
use crate::copy::RecoveryKey;

const MAGIC: &[u8; 14] = b"voting-move 1\n";
/// The part of a file in one frame.
pub(super) const CHUNK_BYTES: usize = 1024 * 1024;
/// The longest frame that is read: the settings with their files.
const MAX_FRAME_BYTES: u32 = 32 * 1024 * 1024;

/// The order of the variants is part of the format.
#[derive(Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum Frame {
    Settings(PortableSettings),
    Folder(InnerPath),
    /// Begins a file. Its content follows.
    File(InnerPath),
    Bytes(Vec<u8>),
    End,
}

/// A path below the data folder.
#[derive(Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct InnerPath(Vec<String>);

impl From<Vec<String>> for InnerPath {
    fn from(names: Vec<String>) -> Self {
        Self(names)
    }
}

impl InnerPath {
    pub(super) fn within(&self, folder: &Path) -> Result<PathBuf, MoveError> {
        let is_plain = |name: &String| Path::new(name).components().eq([Component::Normal(name.as_ref())]);
        let path = self.0.iter().all(is_plain).then(|| self.0.iter().fold(folder.to_owned(), |path, name| path.join(name)));
        path.ok_or(MoveError::Damaged)
    }
}

struct Sequence {
    cipher: XChaCha20Poly1305,
    salt: [u8; 16],
    frames: u64,
}

impl Sequence {
    fn next_nonce(&mut self) -> [u8; 24] {
        let mut nonce = [0; 24];
        nonce[..16].copy_from_slice(&self.salt);
        nonce[16..].copy_from_slice(&self.frames.to_le_bytes());
        self.frames += 1;
        nonce
    }
}

pub(super) struct Packer<W>(W, Sequence);

impl<W: Write> Packer<W> {
    pub(super) fn new(mut output: W, key: &RecoveryKey) -> io::Result<Self> {
        let salt = random_bytes::<16>().map_err(io::Error::other)?;
        output.write_all(&[&MAGIC[..], &salt].concat())?;
        Ok(Self(output, Sequence { cipher: key.cipher(), salt, frames: 0 }))
    }

    pub(super) fn write(&mut self, frame: &Frame) -> io::Result<()> {
        let nonce = self.1.next_nonce();
        let sealed = self.1.cipher.encrypt(&nonce.into(), Payload { msg: &borsh::to_vec(frame)?, aad: MAGIC }).ok();
        let length =
            sealed.as_ref().and_then(|sealed| u32::try_from(sealed.len()).ok()).filter(|length| *length <= MAX_FRAME_BYTES);
        let (length, sealed) = length.zip(sealed).ok_or_else(|| io::Error::other("the settings' files are too large"))?;
        self.0.write_all(&length.to_le_bytes()).and_then(|()| self.0.write_all(&sealed))
    }

    pub(super) fn finish(mut self) -> io::Result<()> {
        self.write(&Frame::End).and_then(|()| self.0.flush())
    }
}

pub(super) struct Unpacker<R> {
    input: R,
    sequence: Sequence,
    name: PathBuf,
}

impl<R: Read> Unpacker<R> {
    /// `name` stands for `input` in errors.
    pub(super) fn new(input: R, key: &RecoveryKey, name: &Path) -> Result<Self, MoveError> {
        let sequence = Sequence { cipher: key.cipher(), salt: [0; 16], frames: 0 };
        let (mut unpacker, mut magic, mut salt) = (Self { input, sequence, name: name.to_owned() }, [0; MAGIC.len()], [0; 16]);
        match unpacker.fill(&mut magic) {
            Ok(()) if magic == *MAGIC => unpacker.fill(&mut salt)?,
            Ok(()) | Err(MoveError::Damaged) => return Err(MoveError::NotAMove),
            Err(error) => return Err(error),
        }
        unpacker.sequence.salt = salt;
        Ok(unpacker)
    }

    pub(super) fn read(&mut self) -> Result<Frame, MoveError> {
        let mut length = [0; 4];
        self.fill(&mut length)?;
        let length = Some(u32::from_le_bytes(length)).filter(|length| *length <= MAX_FRAME_BYTES).ok_or(MoveError::Damaged)?;
        let mut sealed = vec![0; length as usize];
        self.fill(&mut sealed)?;
        let (is_first, nonce) = (self.sequence.frames == 0, self.sequence.next_nonce());
        let plain = self.sequence.cipher.decrypt(&nonce.into(), Payload { msg: &sealed, aad: MAGIC });
        let plain = plain.map_err(|_| if is_first { MoveError::OtherKey } else { MoveError::Damaged })?;
        borsh::from_slice(&plain).map_err(|_| MoveError::Damaged)
    }

    fn fill(&mut self, buffer: &mut [u8]) -> Result<(), MoveError> {
        self.input.read_exact(buffer).map_err(|error| match error.kind() {
            ErrorKind::UnexpectedEof => MoveError::Damaged,
            _ => BackupError::file(&self.name)(error).into(),
        })
    }
}

/// Checks that no frame names a place outside the data folder.
#[cfg(feature = "testing")]
pub fn fuzz(data: &[u8]) {
    let spelt = InnerPath(String::from_utf8_lossy(data).split('\n').map(str::to_owned).collect());
    let decoded = borsh::from_slice(data).ok().and_then(|frame| if let Frame::File(path) = frame { Some(path) } else { None });
    for path in decoded.into_iter().chain([spelt]).filter_map(|path| path.within(Path::new("data")).ok()) {
        assert!(path.starts_with("data") && path.components().all(|part| matches!(part, Component::Normal(_))));
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn unpack(bytes: &[u8], key: &RecoveryKey) -> Result<Vec<Frame>, MoveError> {
        let (mut unpacker, mut frames) = (Unpacker::new(bytes, key, Path::new("input"))?, Vec::new());
        loop {
            match unpacker.read()? {
                Frame::End => return Ok(frames),
                frame => frames.push(frame),
            }
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(41), cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn a_file_opens_only_whole_and_unchanged_and_under_its_key(lines in prop::collection::vec("[a-z]{12,40}", 1..4), at: usize) {
            let [key, other] = [(); 2].map(|()| RecoveryKey::generate().unwrap());
            let (frames, mut bytes): (Vec<_>, _) = (lines.iter().map(|line| Frame::Bytes(line.clone().into())).collect(), Vec::new());
            let mut packer = Packer::new(&mut bytes, &key).unwrap();
            frames.iter().for_each(|frame| packer.write(frame).unwrap());
            packer.finish().unwrap();
            prop_assert!(!String::from_utf8_lossy(&bytes).contains(&lines[0]));
            prop_assert_eq!(unpack(&bytes, &key).unwrap(), frames);
            prop_assert!(matches!(unpack(&bytes, &other), Err(MoveError::OtherKey)));
            let at = at % bytes.len();
            prop_assert!(unpack(&bytes[..at], &key).is_err());
            bytes[at] ^= 1;
            prop_assert!(unpack(&bytes, &key).is_err());
        }
    }

    #[test]
    fn a_path_stays_in_the_data_folder() {
        let within = |names: &[&str]| InnerPath(names.iter().map(ToString::to_string).collect()).within(Path::new("data")).ok();
        assert_eq!(within(&["archive", "1"]), Some(PathBuf::from("data/archive/1")));
        for wrong in ["..", ".", "", "/etc", "a/../..", "a/"] {
            assert_eq!(within(&[wrong]), None, "{wrong}");
        }
    }
}
