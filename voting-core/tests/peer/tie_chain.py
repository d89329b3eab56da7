"""The chain for ties: docs/SPEC.md, section 30.8."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from bylaws import Bylaws
from count import Lot
from notation import Fields


@dataclass(frozen=True)
class Contenders:
    """What the steps compare, by index. Whoever is missing has 0, or no labels."""

    votes: dict[int, int]
    labels: dict[int, dict[str, str]]
    victories: dict[int, int] = field(default_factory=dict)
    # The copies of "re-open nominations", and the option that they stand for.
    originals: dict[int, int] = field(default_factory=dict)

    def fold(self, some: list[int]) -> list[int]:
        return sorted({self.originals.get(one, one) for one in some})


def steps_of(bylaws: Bylaws) -> list[tuple[str, str | None]]:
    thresholds = bylaws.contest["thresholds"]
    looks_back = bylaws.method in ("instant-runoff", "scottish-stv", "wigm-stv") and not thresholds["stages_ignored"]
    usual = [
        *["more-votes"] * bylaws.apportions,
        *["first-stages" if bylaws["method"] == "ers97" else "earlier-stages"] * looks_back,
        *["drawn-order"] * thresholds["ties_as_listed"],
        "fail" if thresholds["ties_fail"] else "lot",
    ]
    return bylaws["ties"] or [(step, None) for step in usual]


def answers(decision: Fields, tie: Fields) -> bool:
    picked = decision["picked"]
    is_about = (decision["purpose"], decision["among"]) == (tie["purpose"], tie["among"])
    return bool(is_about and len(picked) == len(set(picked) & set(tie["among"])) == tie["places"])


class Chain:
    def __init__(self, bylaws: Bylaws, lot: Lot, decisions: list[Fields]) -> None:
        self.steps, self.lot, self.decisions, self.options = steps_of(bylaws), lot, decisions, len(bylaws.names)
        self.ties: list[Fields] = []
        self.open: Fields | None = None
        self.has_stopped = False

    def pick(
        self, tied: list[int], places: int, purpose: str, of: Contenders, stage: int, earlier: Sequence[list[int]]
    ) -> list[int]:
        """Returns fewer than `places` if the count stops here. `earlier` has the votes of the stages before `stage`."""
        left, picked, ending = sorted(tied), list[int](), dict[str, Any]()
        for step, label in self.steps:
            if len(picked) == places:
                break
            ending = {"narrowed_to": of.fold(left), "ended_by": {step: label} if label else step}
            waiting: Fields = {"purpose": purpose, "among": of.fold(left), "places": places - len(picked)}
            if step == "person" and len(waiting["among"]) > 1:
                if decision := next((one for one in self.decisions if answers(one, waiting)), None):
                    picked += [min(one for one in left if of.fold([one]) == [chosen]) for chosen in decision["picked"]]
                    ending["decided_by"] = decision["by"]
                    break
                self.open, self.has_stopped = self.open if self.has_stopped else waiting, True
                return picked
            for at, key in self.keys(step, label, of, earlier):
                is_reversed = purpose == "exclusion" and step not in ("drawn-order", "person")
                ranks = sorted({key(one) for one in left}, reverse=is_reversed)
                groups = [[one for one in left if key(one) == rank] for rank in ranks]
                while len(picked) + len(groups[0]) <= places:
                    picked += groups.pop(0)
                left = groups[0]
                if len(picked) == places:
                    ending["decided_in"] = at
                    break
        if not self.has_stopped and len(of.fold(tied)) > 1:
            tie = {"round": stage, "purpose": purpose, "between": of.fold(tied), "picked": [of.fold([one])[0] for one in picked]}
            self.ties.append({**tie, "decided_in": None, "decided_by": None, **ending})
        self.has_stopped |= len(picked) < places
        return picked

    def keys(
        self, step: str, label: str | None, of: Contenders, earlier: Sequence[list[int]]
    ) -> Sequence[tuple[int | None, Callable[[int], Any]]]:
        """The comparisons of a step, each with its stage if it has one. The best has the lowest key."""

        def most(figures: dict[int, int]) -> Callable[[int], int]:
            return lambda one: -figures.get(one, 0)

        def lowest(one: int) -> tuple[bool, int, bytes]:
            value = of.labels.get(one, {}).get(label or "", "").encode()
            return not value, len(value), value

        if step in ("earlier-stages", "first-stages"):
            return [(at, most(dict(enumerate(votes)))) for at, votes in enumerate(earlier)][:: 1 if step == "first-stages" else -1]
        keys: dict[str, Callable[[int], Any]] = {
            "more-votes": most(of.votes),
            "beats-more": most(of.victories),
            "lowest": lowest,
            "listed": int,
            "lot": self.lot.rank,
            "drawn-order": lambda one: min(one, self.options),
            "person": int,
        }
        return [(None, keys[step])] if step in keys else []
