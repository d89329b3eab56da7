"""When the terms for proxies, meetings and votes are acceptable: docs/SPEC.md, section 23."""

from typing import Any

from notation import Fields
from statutes import Statutes, is_fraction

MEETING_TERMS = frozenset({"proxies", "meeting", "vote"})
HELD_MAX = 1_000


def meeting_terms_are_acceptable(definition: Fields, terms: dict[str, Any], statutes: Statutes) -> bool:
    proxies, quorum, vote = terms.get("proxies"), terms.get("meeting"), terms.get("vote")
    if proxies and not proxies_are_acceptable(proxies):
        return False
    if (quorum or vote) and definition["timing"][0] != "officer":
        return False
    if quorum and ("paper" in terms or not all(is_share(quorum[name]) for name in ("of_members", "of_weight"))):
        return False
    if vote:
        return not proxies and not quorum and not any(contest["thresholds"]["quorum_percent"] for contest in definition["contests"])
    return not any(question["majority"] and question["majority"]["base"][0] == "present" for question in statutes.questions)


def proxies_are_acceptable(rules: Fields) -> bool:
    percent = rules["most_percent"]
    return bool(1 <= rules["most_held"] <= HELD_MAX and (not rules["either"] if percent is None else 1 <= percent <= 100))


def is_share(majority: Fields | None) -> bool:
    return majority is None or (is_fraction(majority) and majority["base"][0] == "entitled")
