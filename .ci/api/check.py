#!/usr/bin/env python3
"""Compares the crates' public API with that of the releases. `make api` runs it; docs/reference/testing.md says what it sees.

check.py DOC              prints the API that rustdoc wrote into the folder DOC
check.py DOC RELEASED…    fails if it breaks one of these listings, or has a new type that cannot grow
"""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from crates import Crates, Json
from surface import REQUIRES, Surface, is_exhaustive, surface_of

FINAL = "This type is final"
PATH = re.compile(r"\w+(?:::\w+)+")


def written(surface: Surface) -> str:
    return "".join(path + "\n" + "".join(f"  {line}\n" for line in sorted(surface[path])) for path in sorted(surface))


def parsed(listing: str) -> Surface:
    blocks = (block.split("\n  ") for block in re.split(r"\n(?! )", listing.strip()))
    return {path: set(statements) for path, *statements in blocks}


def breaks(crates: Crates, now: Surface, released: Surface) -> Iterator[str]:
    # A type that was moved or renamed is still the same, as long as its old path leads to it.
    first_names = {name: names[0] for names in crates.names.values() for name in names}
    for path, statements in released.items():
        if path not in now:
            yield f"{path} is gone"
            continue
        for statement in sorted(statements):
            expected = PATH.sub(lambda name: first_names.get(name[0], name[0]), statement)
            if expected in now[path]:
                continue
            topic = statement.split(": ")[0] + ": "
            changed = sorted(line for line in now[path] - statements if line.startswith(topic))
            if topic == REQUIRES and changed and set(changed[0].split()) <= {*statement.split(), "-"}:
                continue
            yield f"{path}\n    was  {statement}\n    now  {changed[0] if changed else 'missing'}"


def unable_to_grow(crates: Crates, released: set[str]) -> Iterator[str]:
    for item, names in crates.names.items():
        if released.isdisjoint(names) and is_exhaustive(item) and FINAL not in " ".join((item["docs"] or "").split()):
            yield (
                f"{item['span']['filename']}:{item['span']['begin'][0]}: the new type {names[0]} could never grow\n"
                f'    make it private, mark it #[non_exhaustive], or write "{FINAL}" and the reason in its documentation'
            )


def published_libraries() -> list[Json]:
    metadata = json.loads(subprocess.check_output(["cargo", "metadata", "--no-deps", "--format-version=1"]))
    return [it for it in metadata["packages"] if it["publish"] != [] and any("lib" in target["kind"] for target in it["targets"])]


def is_internal(package: Json) -> bool:
    """Such a crate promises only what other crates re-export."""
    return bool((package["metadata"] or {}).get("internal"))


def features_of(package: Json) -> set[str]:
    features = package["features"]
    return {f"feature {name}" for name in features} | {f"feature {name} by default" for name in features.get("default", [])}


def main(doc: str, *listings: str) -> int:
    def described(packages: list[Json]) -> list[Path]:
        return [Path(doc, package["name"].replace("-", "_") + ".json") for package in packages]

    libraries = published_libraries()
    packages = [package for package in libraries if not is_internal(package)]
    crates = Crates(described(packages), internal=described([package for package in libraries if is_internal(package)]))
    now = surface_of(crates, under_every_name=bool(listings)) | {package["name"]: features_of(package) for package in packages}
    if not listings:
        print(written(now), end="")
        return 0
    releases = {listing: parsed(Path(listing).read_text()) for listing in listings}
    faults = [f"{listing}: {fault}" for listing, released in releases.items() for fault in breaks(crates, now, released)]
    faults += unable_to_grow(crates, {path for released in releases.values() for path in released})
    print("\n".join(faults) or f"The API of {len(packages)} crates is compatible with every release.")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[1:] else __doc__)
