"""Tests .ci/run on a project whose targets only record that they ran."""

import fcntl
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
FIXED = ["test", "test-rest"]
SHARDS = ["one", "two", "three"]
MAKEFILE = """
shards:
\t@echo one two three
test test-rest one two three:
\t@mkdir -p target && echo $@ | tee -a target/built >> $(RECORD)
\t@test $@ != "$(FAILING)"
"""


class Run(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clone = self.folder / "clone"
        self.cache = self.folder / "cache"
        for script in [".ci/run", "packaging/install-tools", "packaging/lib/common.sh"]:
            (self.clone / script).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / script, self.clone / script)
        (self.clone / "Makefile").write_text(MAKEFILE)
        self.git("init", "--quiet")
        self.commit()

    def git(self, *arguments: str) -> str:
        settings = ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *settings, *arguments], cwd=self.clone, text=True)

    def commit(self) -> None:
        self.git("commit", "--quiet", "--allow-empty", "--message=Change")

    def order_by_hash(self) -> list[str]:
        first = int(self.git("rev-parse", "HEAD")[:7], 16) % len(SHARDS)
        return SHARDS[first:] + SHARDS[:first]

    def change_order_by_hash(self) -> None:
        before = self.order_by_hash()
        while self.order_by_hash() == before:
            self.commit()

    def ci(self, minutes: int = 70, failing: str = "") -> list[str]:
        """Returns the targets that ran."""
        record = self.folder / "record"
        record.write_text("")
        variables = {
            "PATH": os.environ["PATH"],
            "VOTING_CI_CACHE": str(self.cache),
            "VOTING_CI_MINUTES": str(minutes),
            "RECORD": str(record),
            "FAILING": failing,
        }
        done = subprocess.run(["bash", ".ci/run"], cwd=self.clone, env=variables, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode != 0, bool(failing), done.stderr)
        self.printed = done.stdout
        return record.read_text().split()

    def test_without_a_record_the_hash_says_where_to_begin(self) -> None:
        for _ in range(2):
            self.assertEqual(self.ci(), FIXED + self.order_by_hash())
            self.assertIn("not reached: none", self.printed)
            shutil.rmtree(self.cache)
            self.change_order_by_hash()

    def test_shards_that_found_no_time_are_named_and_come_first_next_time(self) -> None:
        order = self.order_by_hash()
        self.assertEqual(self.ci(minutes=0), FIXED)
        self.assertIn(f"not reached: {' '.join(order)}", self.printed)
        self.change_order_by_hash()
        self.assertEqual(self.ci(), FIXED + order)

    def test_a_failed_shard_fails_the_run_and_comes_first_next_time(self) -> None:
        first, second, third = self.order_by_hash()
        self.assertEqual(self.ci(failing=second), [*FIXED, first, second])
        self.assertIn(f"not reached: {third}", self.printed)
        self.assertEqual(self.ci(), [*FIXED, second, third, first])

    def test_a_failure_of_the_fixed_part_ends_the_run(self) -> None:
        self.assertEqual(self.ci(failing="test"), ["test"])
        self.assertEqual(self.ci(failing="test-rest"), FIXED)

    def test_the_cache_keeps_the_build_and_the_times_of_unchanged_files(self) -> None:
        tree = self.cache / "tree"
        for name in ["same", "changed", "deleted"]:
            (self.clone / name).write_text("old")
        self.ci(minutes=0)
        (self.clone / "deleted").unlink()
        (self.clone / "changed").write_text("new")
        for path in [tree / "same", tree / "changed", self.clone / "changed"]:
            os.utime(path, (1, 1))
        self.ci(minutes=0)
        self.assertEqual((tree / "same").stat().st_mtime, 1)
        self.assertGreater((tree / "changed").stat().st_mtime, 1)
        self.assertEqual((tree / "changed").read_text(), "new")
        self.assertFalse((tree / "deleted").exists())
        self.assertEqual((tree / "target/built").read_text().split(), FIXED + FIXED)

    def test_it_runs_in_the_clone_if_the_cache_cannot_be_made(self) -> None:
        self.cache.write_text("not a folder")
        self.check_run_in_clone()

    def test_it_runs_in_the_clone_if_another_run_has_the_cache(self) -> None:
        self.cache.mkdir()
        with (self.cache / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.check_run_in_clone()

    def check_run_in_clone(self) -> None:
        self.assertEqual(self.ci(), FIXED + self.order_by_hash())
        self.assertIn("does without it", self.printed)
        self.assertTrue((self.clone / "target/built").exists())
