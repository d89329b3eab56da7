"""The terms for questions and paper, and entitlements: docs/SPEC.md, sections 22.1, 22.2 and 30.4."""

from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from math import gcd
from typing import Any

from bylaws import NO_BYLAWS, Bylaws
from count import IN_THRESHOLDS
from notation import Fields
from rules import OF_LISTS, WEIGHT_MAX, change_tally, form_of, is_line, is_paragraph

AUDIENCES_MAX = 32
ATTACHMENTS_MAX = 10
DENOMINATOR_MAX = 10_000
MASK_SHIFT = 32

ABSENT: tuple[str, Any] = ("marks", [])
EMPTY_QUESTION: Fields = {
    "motion": False,
    "text": "",
    "attachments": [],
    "majority": None,
    "reopen": None,
    "audience": None,
    "by_head": False,
    "presentations": [],
}


def weight_of(entitlement: int) -> int:
    return entitlement % (1 << MASK_SHIFT)


def is_in(entitlement: int, audience: int) -> bool:
    return entitlement >> (MASK_SHIFT + audience) & 1 == 1


@dataclass(frozen=True)
class Statutes:
    """What the terms `02`, `03`, `09` and `0a` say. Without them, every contest has an empty question and empty bylaws."""

    audiences: list[str]
    questions: list[Fields]
    precedence: str | None
    has_questions: bool
    # A meeting and its votes may have audiences that no question names.
    is_of_meeting: bool
    bylaws: list[Bylaws]
    allow_striking: bool

    @staticmethod
    def of(terms: list[tuple[str, Any]], contests: list[Fields]) -> "Statutes":
        asked, paper = dict(terms).get("questions"), dict(terms).get("paper")
        audiences, questions = (asked["audiences"], asked["questions"]) if asked else ([], [EMPTY_QUESTION] * len(contests))
        is_of_meeting = any(name in ("meeting", "vote") for name, _ in terms)
        parts = zip(contests, questions, dict(terms).get("bylaws", [NO_BYLAWS] * len(contests)), strict=False)
        bylaws = [Bylaws({**contest, **question}, fields) for contest, question, fields in parts]
        precedence = paper[0] if paper else None
        return Statutes(audiences, questions, precedence, asked is not None, is_of_meeting, bylaws, "striking" in dict(terms))

    @property
    def has_bylaws(self) -> bool:
        return not all(bylaws.are_empty for bylaws in self.bylaws)

    @cached_property
    def sums(self) -> list[Fields]:
        """The contests' own sums, and then the further ones."""
        sums = [{**question, "contest": at, "has_votes": True} for at, question in enumerate(self.questions)]
        for at, bylaws in enumerate(self.bylaws):
            for (group, by_head), has_votes in bylaws.views().items():
                audience = bylaws.contest["audience"] if group is None else self.audiences.index(group)
                sums.append({"contest": at, "audience": audience, "by_head": by_head, "has_votes": has_votes})
        return sums

    @cached_property
    def tallied(self) -> Fields:
        """Like a definition, with the cells of each sum as a contest."""
        return {"contests": [self.bylaws[part["contest"]].cells() for part in self.sums]}

    def spread(self, ballot: Fields, entitlement: int) -> tuple[list[Any], list[int]]:
        """What a ballot adds to each sum: a selection, and its weight there."""
        weights = [weight * part["has_votes"] for weight, part in zip(self.all_weights(entitlement), self.sums, strict=True)]
        return [ballot["selections"][part["contest"]] for part in self.sums], weights

    def change_tally(self, tally: list[Fields], ballot: Fields, entitlement: int, sign: int) -> None:
        change_tally(tally, self.tallied, *self.spread(ballot, entitlement), sign)

    @property
    def has_any(self) -> bool:
        return self.has_questions or self.precedence is not None or self.has_bylaws or self.allow_striking

    @property
    def restricted(self) -> frozenset[int]:
        """The contests with an audience."""
        return frozenset(at for at, question in enumerate(self.questions) if question["audience"] is not None)

    def is_entitlement(self, entitlement: int) -> bool:
        return 1 <= weight_of(entitlement) <= WEIGHT_MAX and entitlement >> (MASK_SHIFT + len(self.audiences)) == 0

    def weights(self, entitlement: int) -> list[int]:
        """A voter's weight in each contest, which is 0 where they may not answer."""
        return self.all_weights(entitlement)[: len(self.questions)]

    def all_weights(self, entitlement: int) -> list[int]:
        """The same for every sum."""

        def weight(question: Fields) -> int:
            if question["audience"] is not None and not is_in(entitlement, question["audience"]):
                return 0
            return 1 if question["by_head"] else weight_of(entitlement)

        return list(map(weight, self.sums))

    def are_acceptable(self, contests: list[Fields]) -> bool:
        named, listed = {self.questions[at]["audience"] for at in self.restricted}, set(range(len(self.audiences)))
        groups = {condition["among"] for bylaws in self.bylaws for condition in bylaws["conditions"]}
        named |= {at for at in listed if self.audiences[at] in groups}
        return not self.has_questions or (
            len(self.questions) == len(contests)
            and (bool(listed) or any(question != EMPTY_QUESTION for question in self.questions))
            and len(self.audiences) <= AUDIENCES_MAX
            and all(is_line(name, 300) for name in self.audiences)
            and (named <= listed if self.is_of_meeting else named == listed)
            and all(map(question_is_acceptable, self.questions, contests))
        )


def question_is_acceptable(question: Fields, contest: Fields) -> bool:
    options, reopen, presentations = len(contest["options"]), question["reopen"], question["presentations"]
    return bool(
        is_paragraph(question["text"], 20_000)
        and len(question["attachments"]) <= ATTACHMENTS_MAX
        and all(is_line(attachment["name"], 300) for attachment in question["attachments"])
        and (not question["motion"] or (fits_a_motion(contest) and reopen is None))
        and (question["majority"] is None or majority_is_acceptable(question["majority"], contest))
        and (reopen is None or (reopen < options and contest["method"][0] not in OF_LISTS))
        and all(left["option"] < right["option"] for left, right in pairwise(presentations))
        and all(one["option"] < options and (one["photo"] or one["statement"]) for one in presentations)
    )


def fits_a_motion(contest: Fields) -> bool:
    shape = (contest["method"][0], len(contest["options"]), contest["seats"], contest["max"])
    return bool(shape == ("plurality", 2, 1, 1) and contest["allow_blank"] and contest["thresholds"]["ties_fail"])


def margin_of(majority: Fields) -> int:
    return 1 if majority["comparison"][0] == "more than" else 0


def is_fraction(majority: Fields) -> bool:
    p, q = majority["numerator"], majority["denominator"]
    return bool(p >= 1 and p + margin_of(majority) <= q <= DENOMINATOR_MAX and gcd(p, q) == 1)


def majority_is_acceptable(majority: Fields, contest: Fields) -> bool:
    p, q = majority["numerator"], majority["denominator"]
    return bool(
        is_fraction(majority)
        and majority not in IN_THRESHOLDS.values()
        and contest["method"][0] in ("plurality", "approval", "score")
        and contest["thresholds"]["majority"] == "most-votes"
        and min(contest["seats"], len(contest["options"])) * p + margin_of(majority) <= contest["max"] * q
        and (form_of(contest) != "scores" or majority["base"][0] not in ("entitled", "present"))
    )
