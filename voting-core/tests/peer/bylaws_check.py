"""When a contest's bylaws are acceptable: docs/SPEC.md, section 30.2. The functions are in the order of its conditions."""

from bylaws import OF_PEOPLE, PER_OPTION, TRANSFERRING, Bylaws, base_of
from count import majority_of
from notation import Fields
from rules import OF_LISTS, form_of, is_line

ITEMS_MAX = 16
TERM_MAX = 1_000_000
FINAL_STEPS = ("listed", "lot", "fail", "person")
CARRIERS = {None: None, "ers97": "wigm-stv", "debian": "schulze", "largest-remainder": "dhondt"}


def are_acceptable(bylaws: Bylaws) -> bool:
    checks = (sizes_fit, names_fit, ballot_fits, method_fits, lists_fit, conditions_fit, limits_fit, seats_fit, ties_fit)
    return all(check(bylaws) for check in checks)


def sizes_fit(bylaws: Bylaws) -> bool:
    rows, limits = bylaws["candidates"], bylaws["limits"]
    items = [bylaws[name] for name in ("conditions", "limits", "named_seats", "ties")] + [row["labels"] for row in rows]
    texts = [
        *(text for row in rows for text in (row["name"], *row["labels"], *row["labels"].values())),
        *(text for limit in limits for text in (limit["label"], limit["value"], *limit["held"])),
        *(text for one in bylaws["conditions"] for text in (one["among"], *one["only"], *one["except"])),
        *(seats["name"] for seats in bylaws["named_seats"]),
        *(label for _, label in bylaws["ties"]),
        bylaws["lists"] and bylaws["lists"]["label"],
    ]
    return len(rows) <= 1_000 and max(map(len, items)) <= ITEMS_MAX and all(text is None or is_line(text, 300) for text in texts)


def names_fit(bylaws: Bylaws) -> bool:
    names = [row["name"] for row in bylaws["candidates"]]
    return bool(
        len(set(names)) == len(names)
        and (set(names) <= set(bylaws.names) or (bylaws.method in OF_LISTS and bylaws["lists"]))
        and all("name" not in row["labels"] for row in bylaws["candidates"])
        and bylaws["default_option"] in (None, *bylaws.names)
    )


def ballot_fits(bylaws: Bylaws) -> bool:
    total = bylaws["total_points"]
    if total is not None and (total == 0 or bylaws.method != "score"):
        return False
    if bylaws.is_for_people and not bylaws["lists"]:
        return False
    if bylaws["ballot"] == "people":
        return bylaws.method in ("plurality", "approval", "score")
    return bylaws["ballot"] == "usual" or (bylaws.method == "approval" and len(bylaws.names) <= 500)


def method_fits(bylaws: Bylaws) -> bool:
    method, contest = bylaws["method"], bylaws.contest
    demands = majority_of(contest) or contest["thresholds"]["quorum_percent"] or contest["reopen"] is not None
    if (bylaws.apportions and demands) or (bylaws["quota"] != "hare" and method != "largest-remainder"):
        return False
    if bylaws.is_for_people:
        return method in ("largest-remainder", *OF_LISTS)
    return method in CARRIERS and CARRIERS[method] in (None, bylaws.method)


def is_in_range(bar: Fields) -> bool:
    return bool(bar["denominator"] is None or (1 <= bar["denominator"] <= TERM_MAX and bar["numerator"] <= TERM_MAX))


def lists_fit(bylaws: Bylaws) -> bool:
    if not (lists := bylaws["lists"]):
        return True
    people = [row["name"] for row in bylaws["candidates"]] + (bylaws.names if bylaws.is_for_people else [])
    bar, order = lists["bar"], lists["order"]
    return bool(
        bylaws.apportions
        and all(bylaws.list_of(name) in bylaws.lists for name in people)
        and (bylaws.is_for_people or (order == "listed" and not lists["average"]))
        and not (lists["average"] and bylaws["method"] == "largest-remainder")
        and (order != "demote" or bylaws["ballot"] == "strike-outs")
        and (bar and bar["denominator"] and is_in_range(bar) if order in ("promote", "demote") else bar is None)
    )


def bases_for(bylaws: Bylaws, measure: str) -> set[str]:
    if measure == "votes" and bylaws.is_for_people:
        return {"cast"}
    return {
        "entitled",
        "present",
        "root-of-entitled",
        *["with-abstentions"] * (measure not in OF_PEOPLE),
        *["cast"] * (measure in PER_OPTION),
        *["for-and-against"] * (measure == "above-default" or (measure == "votes" and bylaws.is_yes_no)),
    }


def conditions_fit(bylaws: Bylaws) -> bool:
    def fits(condition: Fields) -> bool:
        measure, base, items = condition["measure"], base_of(condition), condition["only"] + condition["except"]
        return bool(
            is_in_range(condition["needs"])
            and (base in bases_for(bylaws, measure) if base else condition["of"] is None)
            and (measure != "above-default" or form_of(bylaws.contest) == "ranking")
            and (measure in PER_OPTION or not items)
            and all("=" in item or item in (bylaws.lists if bylaws.apportions else bylaws.names) for item in items)
        )

    return all(map(fits, bylaws["conditions"]))


def limits_fit(bylaws: Bylaws) -> bool:
    limits = bylaws["limits"]
    for limit in limits:
        least, most = limit["at_least"], limit["at_most"]
        if least > 1_000 or (least == 0 if most is None else least > most):
            return False
    if (bylaws["stv_limits"] is not None) != (bool(limits) and bylaws.method in TRANSFERRING):
        return False
    if bylaws.apportions:
        return len(limits) <= 1 and all(limit["value"] is not None and limit["at_most"] is None for limit in limits)
    is_small = len({limit["label"] for limit in limits}) <= 2 and len(bylaws.names) <= 200
    return is_small or not any(limit["at_least"] for limit in limits)


def seats_fit(bylaws: Bylaws) -> bool:
    contest, named = bylaws.contest, [seats["seats"] for seats in bylaws["named_seats"]]
    has_people = not contest["motion"] and (bylaws["lists"] or bylaws.method not in OF_LISTS)
    return bool(
        (form_of(contest) != "ranking" or contest["seats"] <= 200)
        and (not named or (all(named) and sum(named) == contest["seats"] and not bylaws.apportions))
        and (has_people or not (bylaws["one_office"] or bylaws["substitutes"] or bylaws["limits"]))
    )


def ties_fit(bylaws: Bylaws) -> bool:
    steps, thresholds = [step for step, _ in bylaws["ties"]], bylaws.contest["thresholds"]
    may_stop = steps[-1] in ("fail", "person") if steps else thresholds["ties_fail"]
    if (may_stop and bylaws.method == "ranked-pairs") or (thresholds["ties_as_listed"] and (steps or bylaws.is_for_people)):
        return False
    if not steps or bylaws.contest["motion"]:
        return not steps or (may_stop and len(steps) == 1)
    allowed = {
        "more-votes",
        "lowest",
        *["beats-more"] * (form_of(bylaws.contest) == "ranking"),
        *["earlier-stages", "first-stages"] * (bylaws.method in TRANSFERRING),
    }
    return not thresholds["ties_fail"] and steps[-1] in FINAL_STEPS and set(steps[:-1]) <= allowed


def fit_the_election(bylaws: Bylaws, audiences: list[str], terms: set[str], is_sealed: bool) -> bool:
    """The last condition. `terms` are the names of the charter's terms."""
    for condition in bylaws["conditions"]:
        if condition["among"] is not None and (condition["among"] not in audiences or bylaws.contest["audience"] is not None):
            return False
        if (condition["measure"] == "attendance" or base_of(condition) == "present") and "vote" not in terms:
            return False
    is_one_pile = "paper" in terms or (is_sealed and form_of(bylaws.contest) == "ranking")
    return not (is_one_pile and any(bylaws.views().values()))
