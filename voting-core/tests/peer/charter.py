"""A definition with its terms: docs/SPEC.md, sections 21.1, 21.3 and 21.7, and what sections 8 and 20.2 ask of sealed ones."""

from dataclasses import dataclass
from functools import cached_property
from typing import Any

import bylaws_check
import ed25519
import rankings
from bylaws import VERSION as BYLAWS_VERSION
from ceremony import Ceremony
from encoding import DEFINITION, TERMS, parts
from languages import languages_are_acceptable
from meeting_terms import MEETING_TERMS, meeting_terms_are_acceptable
from notation import Fields
from rules import Refused, are_distinct, definition_is_acceptable, form_of, is_line
from shapes import Mixed, Shape, Summed, ballot_bytes, shape_under
from statutes import Statutes

BYTES_MAX = 61_440
BALLOT_BYTES_MAX = 55_296
LIMIT_VALUES_MAX = 1_001
SUMS_MAX = 450
TRUSTEES_MAX = 50
SERVER_TRUSTEE = "The voting server"


@dataclass(frozen=True)
class Charter:
    definition: Fields
    terms: list[tuple[str, Any]]

    @property
    def is_sealed(self) -> bool:
        return bool(self.definition["secrecy"][0] == "sealed")

    @property
    def board(self) -> Fields:
        """The trustees, threshold and min_ballots of a sealed election."""
        return dict(self.definition["secrecy"][1])

    @property
    def trustee_keys(self) -> list[bytes]:
        return [trustee["key"] for trustee in self.board["trustees"]]

    @cached_property
    def shapes(self) -> list[Shape]:
        return list(map(shape_under, self.statutes.bylaws)) if self.is_sealed else []

    @property
    def shapes_of_sums(self) -> list[Shape | None]:
        return [self.shapes[part["contest"]] if part["has_votes"] else None for part in self.statutes.sums]

    @property
    def is_mixed(self) -> bool:
        return any(isinstance(shape, Mixed) for shape in self.shapes)

    @cached_property
    def statutes(self) -> Statutes:
        return Statutes.of(self.terms, self.definition["contests"])

    @property
    def needs_equal_weights(self) -> bool:
        return any(isinstance(shape, Mixed) and not self.statutes.questions[at]["by_head"] for at, shape in enumerate(self.shapes))

    @property
    def needs_one_partition(self) -> bool:
        return bool(MEETING_TERMS & dict(self.terms).keys())

    @property
    def languages(self) -> Fields | None:
        return dict(self.terms).get("languages")

    @property
    def nominations(self) -> bytes | None:
        return dict(self.terms).get("nominations")

    @property
    def version(self) -> int:
        if self.statutes.has_bylaws or self.statutes.allow_striking:
            return BYLAWS_VERSION
        if self.nominations:
            return 7
        if self.languages:
            return 4
        if self.needs_one_partition:
            return 3
        return 2 if self.terms or self.is_mixed else 1

    @property
    def has_short_ceremony(self) -> bool:
        return "short ceremony" in dict(self.terms)

    @cached_property
    def shared_key(self) -> Ceremony | None:
        """The ceremony that the terms record, if it is finished and was held by this election's trustees."""
        record = dict(self.terms).get("shared key")
        if record is None:
            return None
        setup, keys = record["setup"], self.trustee_keys
        if (setup["trustees"], setup["threshold"], setup["keys"]) != (len(keys), self.board["threshold"], keys):
            return None
        try:
            ceremony = Ceremony.replay(record)
        except Refused:
            return None
        return ceremony if ceremony.phase == "done" else None

    def encode(self) -> bytes:
        return bytes(DEFINITION.write(self.definition) + (TERMS.write(self.terms) if self.terms else b""))

    def digest(self) -> bytes:
        return bytes(parts("voting/election/v2" if self.terms else DEFINITION.tag, self.encode()))

    def context(self, chain: bytes) -> bytes:
        return bytes(parts("voting/election-context/v1", chain, self.digest()))

    def level(self) -> str:
        if not self.is_sealed:
            return "open"
        has_server = any(trustee["name"] == SERVER_TRUSTEE for trustee in self.board["trustees"])
        return "secret" if has_server and self.board["threshold"] == 1 else "guarded by trustees"

    def is_acceptable(self) -> bool:
        with_vacancies = [at for at, bylaws in enumerate(self.statutes.bylaws) if bylaws["allows_vacancies"]]
        if not definition_is_acceptable(self.definition, with_vacancies) or len(self.encode()) > BYTES_MAX:
            return False
        variants = [TERMS.item.write(term)[0] for term in self.terms]
        if variants != sorted(set(variants)) or not self.statutes.are_acceptable(self.definition["contests"]):
            return False
        if not meeting_terms_are_acceptable(self.definition, dict(self.terms), self.statutes):
            return False
        if self.languages and not languages_are_acceptable(self.languages, self.definition["contests"]):
            return False
        if not self.bylaws_are_acceptable() or (self.statutes.allow_striking and self.needs_one_partition):
            return False
        key_terms = dict(self.terms).keys() & {"short ceremony", "shared key"}
        if not self.is_sealed:
            return not key_terms
        return (
            board_is_acceptable(self.board)
            and all(map(can_be_sealed, self.definition["contests"]))
            and all(len(shape.limit_values() or ()) <= LIMIT_VALUES_MAX for shape in self.shapes)
            and ballot_bytes(self.shapes) <= BALLOT_BYTES_MAX
            and sum(len(shape.highest_values()) for shape in self.shapes_of_sums if isinstance(shape, Summed)) <= SUMS_MAX
            and len(key_terms) <= 1
            and (not key_terms or self.has_short_ceremony or self.shared_key is not None)
        )

    def bylaws_are_acceptable(self) -> bool:
        terms, statutes = dict(self.terms), self.statutes
        return "bylaws" not in terms or (
            len(terms["bylaws"]) == len(self.definition["contests"])
            and statutes.has_bylaws
            and "meeting" not in terms
            and all(
                bylaws_check.are_acceptable(bylaws)
                and bylaws_check.fit_the_election(bylaws, statutes.audiences, set(terms), self.is_sealed)
                for bylaws in statutes.bylaws
                if not bylaws.are_empty
            )
        )


def board_is_acceptable(board: Fields) -> bool:
    trustees = board["trustees"]
    return bool(
        1 <= board["threshold"] <= len(trustees) <= TRUSTEES_MAX
        and board["min_ballots"] >= 1
        and all(is_line(one["name"], 300) and ed25519.usable_key(one["key"]) is not None for one in trustees)
        and are_distinct([one["name"] for one in trustees])
        and len({one["key"] for one in trustees}) == len(trustees)
    )


def can_be_sealed(contest: Fields) -> bool:
    form, options = form_of(contest), len(contest["options"])
    if form == "ranking":
        return options <= rankings.OPTIONS_MAX
    return bool(form == "marks" or (contest["min"], contest["max"]) == (1, options))
