//! Lists the folders in `locales/` and their files, so that a new language needs no code.

use std::error::Error;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs, io};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=locales");
    let (root, mut list) = (Path::new("locales"), String::new());
    for tag in names_in(root)?.iter().filter(|tag| root.join(tag).is_dir()) {
        writeln!(list, r#"("{tag}", &["#)?;
        for file in names_in(&root.join(tag))?.iter().filter(|file| file.ends_with(".ftl")) {
            writeln!(list, r#"("{file}", include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/locales/{tag}/{file}"))),"#)?;
        }
        writeln!(list, "]),")?;
    }
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("folders.rs"), format!("&[{list}]"))?)
}

/// Leaves out hidden files, such as an editor's.
fn names_in(folder: &Path) -> io::Result<Vec<String>> {
    let names = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut names = names.collect::<io::Result<Vec<_>>>()?;
    names.retain(|name| !name.starts_with('.'));
    names.sort();
    Ok(names)
}
