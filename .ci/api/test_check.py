"""Changes two small crates in one way at a time, and expects the check to refuse exactly what breaks a program."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
PACKAGE = '[package]\nversion = "0.1.0"\nedition = "2024"\n'
MANIFESTS = {
    "Cargo.toml": PACKAGE + 'name = "hall"\n[dependencies]\nroom.path = "room"\n[features]\nmail = []\n[workspace]\n',
    "room/Cargo.toml": PACKAGE + 'name = "room"\n',
}
SOURCES = {
    "room/src/lib.rs": "pub struct Door { pub width: u8 } /* room */",
    "src/lib.rs": """
        pub use room::Door;
        pub enum Act { Open, Close { at: u64 } }
        #[non_exhaustive] pub enum Step { First }
        #[derive(Clone)] pub struct Voter { pub weight: u32 }
        pub struct Seat(pub u16);
        pub struct Roll { _size: usize }
        impl Roll { pub fn add(&self, _voter: Voter) -> Option<Self> { None } }
        pub trait Store { fn get(&self) -> Key; fn flush(&self) {} }
        pub type Key = [u8; 4];
        pub const fn count<T: Copy>(_: T) {}
        /* hall */
    """,
}
VOTER = "#[derive(Clone)] pub struct Voter { pub weight: u32 }"
# The old text, the new text, and what the report says.
BREAKING = [
    ("Open,", "Open, Pause,", "now  exactly: Close Open Pause"),
    ("at: u64", "at: u64, by: u8", "now  Close exactly: {at by}"),
    ("First", "Second", "was  First variant"),
    ("pub enum Act", "#[non_exhaustive] pub enum Act", "was  exactly: Close Open"),
    ("weight: u32", "weight: u32, pub age: u8", "now  exactly: {age weight}"),
    ("weight: u32", "weight: u32, _age: u8", "was  exactly: {weight}"),
    ("weight: u32", "weight: u64", "now  field weight: u64"),
    ("#[derive(Clone)]", "", "was  impl Clone"),
    ("_size: usize", "_size: std::rc::Rc<u8>", "was  impl Send"),
    ("_voter: Voter", "_voter: &Voter", "now  add signature: method(&hall::Roll, &hall::Voter)"),
    ("Option<Self>", "Option<u8>", "-> Option<u8>"),
    ("pub fn add", "pub async fn add", "now  add signature: async"),
    ("T: Copy", "T: Copy + Send", "T: Send"),
    ("const fn", "fn", "was  const"),
    ("fn get", "fn put(&self); fn get", "now  requires: get put"),
    ("flush(&self) {}", "flush(&self);", "now  requires: flush get"),
    ("fn get", "fn each<T>(&self) {} fn get", "was  dyn compatible"),
    ("trait Store", "trait Store: Send", "now  supertraits: Send"),
    ("[u8; 4]", "[u8; 8]", "now  get signature: method(&Self) -> [u8; 8]"),
    ("pub use room::Door;", "", "hall::Door is gone"),
    ("pub use room::Door;", "pub struct Door { pub width: u8 }", "was  is: room::Door"),
    ("pub struct Seat", "pub type Seat = Place; pub struct Place", "was  constructor"),
    ("/* hall */", "pub enum Kind { One }", "hall::Kind could never grow"),
    ("/* room */", "pub struct Size { pub rows: u8 }", "room::Size could never grow"),
]
COMPATIBLE = [
    {"First": "First, Second", "_size: usize": "_size: usize, pub name: String", "fn get": "fn put(&self) {} fn get"},
    {"_voter": "_member", "Option<Self>": "Option<Roll>", "<T: Copy>(_: T)": "<T>(_: T) where T: Copy"},
    {"-> Key;": "-> [u8; 4] { [0; 4] }"},
    {VOTER: VOTER.replace("Voter", "Member") + " pub type Voter = Member;"},
    {VOTER: "pub use room::*;", "/* room */": f"mod private {{ {VOTER} }} pub use private::Voter;"},
    {"/* hall */": "#[non_exhaustive] pub enum Kind { One } pub struct Size { _rows: u8 }"},
    {"/* hall */": "/// This type is final: a coin has two sides.\npub enum Side { Heads, Tails }"},
]


def check(folder: Path, cases: list[dict[str, str]], *listings: str) -> subprocess.CompletedProcess[str]:
    """Each case changes a copy of the sources in a module of its own, so that one run of rustdoc serves them all."""
    for name, source in SOURCES.items():
        modules = []
        for number, changes in enumerate(cases):
            text = source
            for old, new in changes.items():
                assert "".join(SOURCES.values()).count(old) == 1, old
                text = text.replace(old, new)
            modules.append(f"pub mod case{number} {{ {text.replace('room::', f'room::case{number}::')} }}")
        (folder / name).write_text("\n".join(modules))
    document = ["cargo", "doc", "--quiet", "--workspace", "--no-deps", "--target-dir=target"]
    subprocess.run(document, cwd=folder, env={**os.environ, "RUSTDOC": str(HERE / "rustdoc")}, check=True)
    return subprocess.run([HERE / "check.py", "target/doc", *listings], cwd=folder, stdout=subprocess.PIPE, text=True, check=False)


class Check(unittest.TestCase):
    def release(self, copies: int) -> Path:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in MANIFESTS.items():
            (folder / name).with_name("src").mkdir(parents=True)
            (folder / name).write_text(text)
        (folder / "api.txt").write_text(check(folder, [{}] * copies).stdout)
        return folder

    def test_a_break_is_refused_and_named(self) -> None:
        folder = self.release(len(BREAKING))
        (folder / "Cargo.toml").write_text(MANIFESTS["Cargo.toml"].replace("mail = []", ""))
        checked = check(folder, [{old: new} for old, new, _ in BREAKING], "api.txt")
        self.assertEqual(checked.returncode, 1)
        self.assertIn("was  feature mail", checked.stdout)
        faults = re.split(r"\n(?! )", checked.stdout)
        for number, (old, new, report) in enumerate(BREAKING):
            module = f"case{number}::"
            with self.subTest(old=old, new=new):
                self.assertIn(report, "\n".join(fault.replace(module, "") for fault in faults if module in fault))

    def test_a_compatible_change_passes(self) -> None:
        checked = check(self.release(len(COMPATIBLE)), COMPATIBLE, "api.txt")
        self.assertEqual(checked.returncode, 0, checked.stdout)
