"""What a sealed selection holds for a contest: docs/SPEC.md, sections 20.2, 21.4 and 30.3."""

from dataclasses import dataclass, field, replace

import rankings
from bylaws import Bound, Bylaws
from notation import Fields
from rules import form_of


@dataclass(frozen=True)
class Summed:
    """Marks or scores. `low` and `high` are the specification's min and L."""

    options: int
    value_max: int
    low: int
    high: int
    allow_blank: bool
    withdrawn: list[int]
    bounds: list[Bound] = field(default_factory=list)

    def highest_values(self) -> list[int]:
        return [0 if option in self.withdrawn else self.value_max for option in range(self.options)] + [1] * self.allow_blank

    def limit_weights(self) -> list[int]:
        return [1] * self.options + [self.high] * self.allow_blank

    def limit_values(self) -> range | None:
        has_limit = self.allow_blank or self.low > 0 or self.high < self.options * self.value_max
        return range(self.low, self.high + 1) if has_limit else None

    def is_choice(self, values: list[int]) -> bool:
        if self.allow_blank and values[-1] != 0:
            return values == [0] * self.options + [1]
        in_range = all(value <= highest for value, highest in zip(values, self.highest_values(), strict=True))
        return in_range and self.low <= sum(values) <= self.high and all(bound.holds(values) for bound in self.bounds)


@dataclass(frozen=True)
class Mixed:
    """A ranking. Each ciphertext has one branch, like an option whose highest value is 0."""

    contest: Fields

    def highest_values(self) -> list[int]:
        return [0] * rankings.width(self.contest)

    def limit_values(self) -> None:
        return None


Shape = Summed | Mixed


def shape_of(contest: Fields) -> Shape:
    form, options = form_of(contest), len(contest["options"])
    if form == "ranking":
        return Mixed(contest)
    score = contest["max_score"]
    value_max, low, high = (score, 0, options * score) if form == "scores" else (1, contest["min"], contest["max"])
    return Summed(options, value_max, low, high, contest["allow_blank"], contest["withdrawn"])


def shape_under(bylaws: Bylaws) -> Shape:
    shape = shape_of(bylaws.cells())
    if isinstance(shape, Mixed):
        return shape
    return replace(shape, high=min(shape.high, bylaws["total_points"] or shape.high), bounds=bylaws.bounds())


def limit_branches(shape: Shape) -> int:
    """Those of the limit and of the bounds together."""
    return 0 if isinstance(shape, Mixed) else len(shape.limit_values() or ()) + sum(bound.most + 1 for bound in shape.bounds)


def ballot_bytes(shapes: list[Shape]) -> int:
    """The size of an unsigned ballot."""
    size = 88
    for shape in shapes:
        limit = limit_branches(shape)
        size += 6 + sum(196 + 128 * highest for highest in shape.highest_values()) + (4 + 128 * limit if limit else 0)
    return size
