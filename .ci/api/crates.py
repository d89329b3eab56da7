"""The crates as rustdoc describes them in JSON, with re-exports followed from one crate into another.

The format is documented at https://docs.rs/rustdoc-types.
"""

import json
import sys
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = Any
FORMAT_VERSION = 61
TYPES = {"struct", "enum", "trait"}
# The kind of an item, and the path of its definition.
Definition = tuple[str, tuple[str, ...]]


def tagged(value: Json) -> tuple[str, Json]:
    """Splits a serialised enum into its variant and that variant's content."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


@dataclass(frozen=True)
class Item:
    crate: str
    id: int
    document: Json = field(compare=False, repr=False)

    def __getitem__(self, key: str) -> Json:
        return self.document["index"][str(self.id)][key]

    @property
    def kind(self) -> str:
        return tagged(self["inner"])[0]

    @property
    def inner(self) -> Json:
        return tagged(self["inner"])[1]

    def children(self, ids: list[int | None]) -> list["Item"]:
        """Leaves out the private ones."""
        return [Item(self.crate, id, self.document) for id in ids if id is not None and str(id) in self.document["index"]]

    def definition_of(self, id: int) -> Definition | None:
        """Where something that this item mentions is defined. Unlike an id, that is the same in every crate."""
        summary = self.document["paths"].get(str(id))
        return (summary["kind"], tuple(summary["path"])) if summary else None


class Crates:
    def __init__(self, files: list[Path], internal: Sequence[Path] = ()) -> None:
        self.items: list[Item] = []
        roots = [self._read(file) for file in files]
        for file in internal:
            self._read(file)
        self._defined = {definition: item for item in self.items if (definition := item.definition_of(item.id))}
        # The item behind each public path, unless it belongs to a dependency.
        self.exports = [export for root in roots for export in self._exports(root, root.crate, {root})]
        self.names: dict[Item, list[str]] = defaultdict(list)
        # A type's first name is the one that signatures use: preferably no alias, in its own crate, and short.
        named = [(path, item) for path, item in self.exports if item and self.unaliased(item).kind in TYPES]
        named.sort(key=lambda it: (it[1].kind == "type_alias", it[0].split("::")[0] != it[1].crate, len(it[0]), it[0]))
        for path, item in named:
            self.names[self.unaliased(item)].append(path)

    def find(self, user: Item, id: int | None) -> Item | None:
        """Finds an item that `user` mentions, in whichever crate defines it."""
        if id is None:
            return None
        for item in user.children([id]):
            if item["crate_id"] == 0:
                return item
        definition = user.definition_of(id)
        return self._defined.get(definition) if definition else None

    def unaliased(self, item: Item) -> Item:
        """Follows an alias that only gives a type another name."""
        if item.kind != "type_alias" or not (path := item.inner["type"].get("resolved_path")):
            return item
        passed = path["args"]["angle_bracketed"]["args"] if path["args"] else []
        own = [parameter["name"] for parameter in item.inner["generics"]["params"]]
        if [argument.get("lifetime") or argument.get("type", {}).get("generic") for argument in passed] != own:
            return item
        target = self.find(item, path["id"])
        return self.unaliased(target) if target else item

    def _read(self, file: Path) -> Item:
        document = json.loads(file.read_text())
        if document["format_version"] != FORMAT_VERSION:
            sys.exit(
                f"{file} has format {document['format_version']}, but this check reads {FORMAT_VERSION}; "
                "run it with: rustup toolchain install 1.100 && RUSTUP_TOOLCHAIN=1.100 make api"
            )
        self.items += [Item(file.stem, item["id"], document) for item in document["index"].values() if item["crate_id"] == 0]
        return Item(file.stem, document["root"], document)

    def _exports(self, module: Item, path: str, ancestors: set[Item]) -> Iterator[tuple[str, Item | None]]:
        for name, item in self._members(module, {module}):
            yield f"{path}::{name}", item
            if item and item.kind == "module" and item not in ancestors:
                yield from self._exports(item, f"{path}::{name}", ancestors | {item})

    def _members(self, module: Item, importers: set[Item]) -> list[tuple[str, Item | None]]:
        named: list[tuple[str, Item | None]] = []
        globbed: list[tuple[str, Item | None]] = []
        for item in module.children(module.inner["items" if module.kind == "module" else "variants"]):
            if item.kind != "use":
                if item["name"] and not (item.kind == "module" and item.inner["is_stripped"]):
                    named.append((item["name"], item))
            elif not item.inner["is_glob"]:
                named.append((item.inner["name"], self.find(item, item.inner["id"])))
            elif (source := self.find(item, item.inner["id"])) and source not in importers:
                globbed += self._members(source, importers | {source})
        # A name hides the same one from a glob, but a function may be called like a module.
        taken = {(name, item is not None and item.kind == "function") for name, item in named}
        return named + [(name, item) for name, item in globbed if (name, item is not None and item.kind == "function") not in taken]
