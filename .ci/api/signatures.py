"""Writes types and signatures so that two read the same if they are the same for a caller.

Aliases and `Self` are expanded, a type has one name however it was imported, and arguments have no names.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from crates import Crates, Item, Json, tagged

STANDARD_CRATES = {"alloc", "core", "std"}
# Several modules of the standard library have a type of this name.
AMBIGUOUS = {"Entry", "Error", "IntoIter", "Iter", "Ordering", "Result", "Write"}


def angled(parts: Iterable[str]) -> str:
    joined = ", ".join(parts)
    return f"<{joined}>" if joined else ""


@dataclass(frozen=True)
class Writer:
    crates: Crates
    item: Item
    # What `Self` and the parameters of an alias stand for.
    bindings: dict[str, str] = field(default_factory=dict)

    def type(self, value: Json) -> str:
        match tagged(value):
            case "resolved_path", path:
                return self.path(path)
            case "primitive", "never":
                # The releases' lists use this name, which is an alias of `!`.
                return "Infallible"
            case "generic" | "primitive", str(name):
                return self.bindings.get(name, name)
            case "borrowed_ref", it:
                lifetime = f"{self.bindings.get(it['lifetime'], it['lifetime'])} " if it["lifetime"] else ""
                return f"&{lifetime}{'mut ' if it['is_mutable'] else ''}{self.type(it['type'])}"
            case "tuple", parts:
                return f"({', '.join(map(self.type, parts))})"
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", it:
                return f"[{self.type(it['type'])}; {it['len']}]"
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", it:
                lifetimes = [self.bindings.get(it["lifetime"], it["lifetime"])] if it["lifetime"] else []
                return "dyn " + " + ".join([self.path(bound["trait"]) for bound in it["traits"]] + lifetimes)
            case "function_pointer", it:
                return f"fn{self.signature(it['sig'])}"
            case "qualified_path", it:
                return f"<{self.type(it['self_type'])}>::{it['name']}{angled(self.arguments(it['args']))}"
        raise ValueError(f"cannot write the type {value}")

    def path(self, path: Json) -> str:
        target = self.crates.find(self.item, path["id"])
        if target and target.kind == "type_alias":
            parameters, alias = target.inner["generics"]["params"], Writer(self.crates, target)
            bindings = {
                it["name"]: alias.type(default) for it in parameters if (default := it["kind"].get("type", {}).get("default"))
            }
            bindings.update(zip((it["name"] for it in parameters), self.arguments(path["args"]), strict=False))
            return replace(alias, bindings=bindings).type(target.inner["type"])
        name: str = self.crates.names.get(target, [target["name"]])[0] if target else self.foreign_name(path)
        if call := (path["args"] or {}).get("parenthesized"):
            return name + self.call(call["inputs"], call["output"])
        return name + angled(self.arguments(path["args"]))

    def foreign_name(self, path: Json) -> str:
        definition = self.item.definition_of(path["id"])
        parts: tuple[str, ...] = definition[1] if definition else (path["path"].split("::")[-1],)
        if parts[0] not in STANDARD_CRATES:
            return "::".join(parts)
        # The standard library's private modules change from one compiler to the next.
        return f"{parts[1]}::{parts[-1]}" if parts[-1] in AMBIGUOUS else parts[-1]

    def arguments(self, value: Json) -> list[str]:
        if not value:
            return []
        written = [self.term(argument) for argument in value["angle_bracketed"]["args"]]
        for constraint in value["angle_bracketed"]["constraints"]:
            kind, it = tagged(constraint["binding"])
            written.append(constraint["name"] + (f" = {self.term(it)}" if kind == "equality" else f": {self.bounds(it)}"))
        return written

    def term(self, value: Json) -> str:
        kind, it = tagged(value)
        if kind == "type":
            return self.type(it)
        name: str = it if kind in ("lifetime", "param") else it["expr"]
        return self.bindings.get(name, name)

    def bounds(self, values: Json) -> str:
        return " + ".join(map(self.bound, values))

    def bound(self, value: Json) -> str:
        kind, it = tagged(value)
        if kind == "trait_bound":
            return ("?" if it["modifier"] == "maybe" else "") + self.path(it["trait"])
        return f"use<{', '.join(map(self.term, it))}>" if kind == "use" else str(it)

    def generics(self, value: Json) -> str:
        """Gives the parameters and then their bounds, whether those were written in place or after `where`."""
        names, bounds = [], []
        for parameter in value["params"]:
            name, (kind, it) = parameter["name"], tagged(parameter["kind"])
            if it.get("is_synthetic"):
                continue
            names.append(f"{name} = {self.type(it['default'])}" if kind == "type" and it["default"] else name)
            bounds += [f"{name}: {bound}" for bound in [*it.get("outlives", []), *map(self.bound, it.get("bounds", []))]]
        for kind, it in map(tagged, value["where_predicates"]):
            if kind == "bound_predicate":
                bounds += [f"{self.type(it['type'])}: {self.bound(bound)}" for bound in it["bounds"]]
            else:
                bounds += [f"{it['lifetime']}: {other}" for other in it["outlives"]]
        # The macro `async_trait` adds these to every method.
        return angled(names + [bound for bound in bounds if not bound.endswith(": 'async_trait")])

    def function(self, value: Json) -> str:
        words = [word for word in ("async", "unsafe") if value["header"][f"is_{word}"]]
        is_method = any(name == "self" for name, _ in value["sig"]["inputs"])
        return " ".join([*words, "method" if is_method else "fn"]) + self.generics(value["generics"]) + self.signature(value["sig"])

    def signature(self, value: Json) -> str:
        return self.call([argument for _, argument in value["inputs"]], value["output"])

    def call(self, inputs: list[Json], output: Json) -> str:
        return f"({', '.join(map(self.type, inputs))})" + (f" -> {self.type(output)}" if output else "")
