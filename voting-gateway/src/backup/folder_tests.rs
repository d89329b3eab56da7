use voting_cluster::store::MemoryStore;
use voting_core::seams::ManualClock;

use super::*;
use crate::backup::{Metadata, create};

const DAY: Duration = Duration::from_hours(24);
const GENESIS: Digest = Digest([0xab; 32]);

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

#[test]
fn names_tell_the_time_and_sort_by_it() {
    let name = name_of(GENESIS, at("2026-05-01T08:00:00.25Z"));
    assert_eq!(name, "voting-abababab-20260501T080000Z.backup");
    assert_eq!(time_of(GENESIS, &name), Some(at("2026-05-01T08:00:00Z")));
    assert!(name < name_of(GENESIS, at("2026-10-01T08:00:00Z")));
    for other in [
        "voting-abababac-20260501T080000Z.backup",
        "voting-abababab-20260501T080000Z.backup.old",
        "voting-abababab-20260501T080000Z",
        "voting-abababab-20261301T080000Z.backup",
        "voting-abababab-2026051T0080000Z.backup",
        "voting-abababab-20260501T08000Z.backup",
        "voting-abababab-20260501T080000+00:00.backup",
        "voting-abababab-é.backup",
        "accounts.backup",
        "",
    ] {
        assert_eq!(time_of(GENESIS, other), None, "{other}");
    }
}

#[test]
fn a_backup_that_cannot_be_deleted_is_named_and_does_not_keep_the_others() {
    let folder = tempfile::tempdir().unwrap();
    let paths = ["gone", "stuck", "old"].map(|name| folder.path().join(name));
    fs::create_dir(&paths[1]).unwrap();
    fs::write(&paths[2], "").unwrap();
    let deleted = delete_all(&paths);
    assert!(matches!(&deleted, Err(BackupError::File { path, .. }) if *path == paths[1]), "{deleted:?}");
    assert!(!paths[2].exists());
}

#[test]
fn a_backup_that_another_user_owns_is_still_ours() {
    let failing = |kind: io::ErrorKind| Err(BackupError::File { path: "a.backup".into(), source: kind.into() });
    assert_eq!(judge(failing(io::ErrorKind::PermissionDenied), GENESIS), Found::Ours);
    assert_eq!(judge(failing(io::ErrorKind::NotFound), GENESIS), Found::Other);
    assert_eq!(judge(Ok(Digest([2; 32])), GENESIS), Found::Other);
}

#[test]
fn a_busy_day_leaves_the_earlier_days_their_backups() {
    let daily = (1..=7).map(|day| format!("2026-05-0{day}T08:00:00Z"));
    let busy = (10..40).map(|minute| format!("2026-05-07T09:{minute}:00Z"));
    let mut kept = Vec::new();
    for time in daily.chain(busy) {
        kept.push((at(&time), PathBuf::from(&time[8..16])));
        thin_out(&mut kept, 7, DAY);
    }
    let left: Vec<_> = kept.iter().map(|(_, name)| name.to_str().unwrap()).collect();
    assert_eq!(left, ["03T08:00", "04T08:00", "05T08:00", "06T08:00", "07T09:37", "07T09:38", "07T09:39"]);
}

async fn backup_in(folder: &Path, time: &str) -> Dated {
    let metadata = Metadata { network: "Club".to_owned(), genesis: GENESIS, created_at: at(time), height: None };
    let path = folder.join(name_of(GENESIS, at(time)));
    create(&MemoryStore::new(Arc::new(ManualClock::default())), &metadata, [], &path, false).await.unwrap();
    (at(time), path)
}

#[tokio::test]
async fn a_new_backup_that_is_damaged_goes_and_one_that_cannot_be_read_stays() {
    let folder = tempfile::tempdir().unwrap();
    let (_, path) = backup_in(folder.path(), "2026-05-01T08:00:00Z").await;
    let bytes = fs::read(&path).unwrap();
    fs::write(&path, &bytes[..bytes.len() - 1]).unwrap();
    assert!(matches!(Checker::new().read_back(&path).await, Err(BackupError::Truncated { .. })));
    assert!(!path.exists());

    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("unmounted", &path).unwrap();
        assert!(matches!(Checker::new().read_back(&path).await, Err(BackupError::File { .. })));
        assert!(path.is_symlink());
    }
}

#[tokio::test]
async fn pruning_does_not_read_an_unchanged_backup_again() {
    let folder = tempfile::tempdir().unwrap();
    let mut checker = Checker::new();
    let first = backup_in(folder.path(), "2026-05-01T08:00:00Z").await;
    let second = backup_in(folder.path(), "2026-05-02T08:00:00Z").await;
    let third = backup_in(folder.path(), "2026-05-03T08:00:00Z").await;
    checker.read_back(&second.1).await.unwrap();
    checker.read_back(&third.1).await.unwrap();

    // Only reading it would show this change.
    let before = fs::metadata(&second.1).unwrap();
    fs::write(&second.1, "x".repeat(before.len() as usize)).unwrap();
    fs::File::options().write(true).open(&second.1).unwrap().set_modified(before.modified().unwrap()).unwrap();
    checker.prune(vec![first.clone(), second], third, 2, DAY).await.unwrap();
    assert!(!first.1.exists());
}
