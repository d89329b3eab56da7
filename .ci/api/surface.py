"""What a program may rely on, as statements about each public path. A compatible change only adds statements."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from crates import TYPES, Crates, Item, tagged
from signatures import Writer

Surface = dict[str, set[str]]

# Begins the statement that lists all fields or variants of a type which programs may build or match in full.
EXACTLY = "exactly: "
# Begins the statement that lists what an implementation of a trait must contain.
REQUIRES = "requires: "
# The subject of implementations such as `From<Digest> for String`.
FOREIGN = "(types of other crates)"
# Unstable, or lost with almost any new private field.
UNPROMISED_TRAITS = {"Freeze", "RefUnwindSafe", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin", "UnwindSafe"}


def surface_of(crates: Crates, *, under_every_name: bool) -> Surface:
    """A type is described under its first name, or under all of them."""
    surface: Surface = defaultdict(set)

    def describe(item: Item, statements: set[str]) -> None:
        for name in crates.names[item][: None if under_every_name else 1]:
            surface[name] |= statements

    for path, item in crates.exports:
        surface[path].update(of_export(crates, item) if item else ["re-export"])
    for item in crates.names:
        describe(item, set(of_type(Writer(crates, item))))
    for item in crates.items:
        if item.kind == "impl" and not item.inner["blanket_impl"] and not item.inner["is_negative"]:
            owner = crates.find(item, item.inner["for"].get("resolved_path", {}).get("id"))
            owner = owner and crates.unaliased(owner)
            if owner and owner in crates.names:
                describe(owner, set(of_impl(Writer(crates, item), crates.names[owner][0])))
            elif not owner or owner.kind not in TYPES:
                surface[FOREIGN].update(of_impl(Writer(crates, item), None))
    return surface


def of_export(crates: Crates, item: Item) -> Iterator[str]:
    if names := crates.names.get(crates.unaliased(item)):
        yield f"is: {names[0]}"
        # An alias cannot stand in for this.
        if item.kind == "struct" and "plain" not in item.inner["kind"] and is_exhaustive(item):
            yield "constructor"
    else:
        yield from of_member(Writer(crates, item), item)


def of_member(write: Writer, item: Item) -> Iterator[str]:
    name, it = item["name"], item.inner
    # A free item is named by its path, which a re-export may change.
    label = "" if item == write.item else f"{name} "
    match item.kind:
        case "function":
            yield f"{label}signature: {write.function(it)}"
            if it["header"]["is_const"]:
                yield f"{label}const"
        case "constant" | "static" | "assoc_const":
            yield f"{label}{item.kind}: {write.type(it['type'])}"
        case "type_alias" | "assoc_type":
            meaning = write.type(it["type"]) if it["type"] else f"impl {write.bounds(it['bounds']) or 'Sized'}"
            yield f"{label}type{write.generics(it['generics'])}: {meaning}"
        case kind:
            yield kind


def of_type(write: Writer) -> Iterator[str]:
    item, it = write.item, write.item.inner
    yield f"kind: {item.kind}{write.generics(it['generics'])}"
    if item.kind == "struct":
        yield from of_fields(write, item)
    elif item.kind == "enum":
        variants = item.children(it["variants"])
        for variant in variants:
            yield from (f"{variant['name']} {statement}" for statement in ["variant", *of_fields(write, variant)])
        if is_exhaustive(item):
            yield EXACTLY + listed(variants)
    else:
        members = item.children(it["items"])
        for member in members:
            yield from of_member(write, member)
        yield f"supertraits: {write.bounds(it['bounds']) or 'none'}"
        yield REQUIRES + listed([member for member in members if not has_default(member)])
        if it["is_dyn_compatible"]:
            yield "dyn compatible"


def of_fields(write: Writer, owner: Item) -> Iterator[str]:
    shape, content = tagged(owner.inner["kind"])
    fields = owner.children(content["fields"] if isinstance(content, dict) else content or [])
    for field in fields:
        yield f"field {field['name']}: {write.type(field.inner)}"
    if is_exhaustive(owner):
        yield EXACTLY + ("unit" if content is None else f"({listed(fields)})" if shape == "tuple" else f"{{{listed(fields)}}}")


def of_impl(write: Writer, subject: str | None) -> Iterator[str]:
    it = write.item.inner
    target = write.type(it["for"])
    write = replace(write, bindings={"Self": target})
    head, tail = f"impl{write.generics(it['generics'])}", "" if target == subject else f" for {target}"
    members = write.item.children(it["items"])
    if not it["trait"]:
        context = f"{head}{tail} " if tail else ""
        yield from (context + statement for member in members for statement in of_member(write, member))
    elif (trait := write.path(it["trait"])) not in UNPROMISED_TRAITS:
        yield f"{head} {trait}{tail}"
        for member in members:
            if member.kind == "assoc_type":
                yield from (f"{head} {trait}{tail} {statement}" for statement in of_member(write, member))


def is_exhaustive(item: Item) -> bool:
    """Whether a new field or variant would break programs."""
    if item.kind == "trait" or "non_exhaustive" in item["attrs"]:
        return False
    if item.kind == "enum":
        return not item.inner["has_stripped_variants"]
    _, content = tagged(item.inner["kind"])
    return not content["has_stripped_fields"] if isinstance(content, dict) else None not in (content or [])


def has_default(member: Item) -> bool:
    return bool(member.inner[{"function": "has_body", "assoc_const": "value", "assoc_type": "type"}[member.kind]])


def listed(items: list[Item]) -> str:
    return " ".join(sorted(item["name"] for item in items)) or "-"
