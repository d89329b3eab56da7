"""The tellers' figures for one contest: docs/SPEC.md, section 22.4."""

from itertools import pairwise

from bylaws import Bylaws
from headcount import Headcount
from notation import Fields, refuse_unless
from rules import Refused, are_distinct, change_sums, check_selection, empty_tally, form_of, is_line

TELLERS_MAX = 10


class PaperContest:
    def __init__(self, bylaws: Bylaws, turnout: Headcount, is_withheld: bool) -> None:
        """The contest of the `bylaws` is the definition's, without later withdrawals."""
        self.bylaws, self.contest, self.turnout, self.is_withheld = bylaws, bylaws.cells(), turnout, is_withheld
        self.entered: dict[str, Fields] = {}
        # The two who agree.
        self.tellers: list[str] = []

    @property
    def awaits_figures(self) -> bool:
        return self.turnout.voters > 0 and not self.is_withheld and not self.tellers

    def enter(self, teller: str, figures: Fields) -> None:
        others = {name: said for name, said in self.entered.items() if are_distinct([name, teller])}
        refuse_unless(is_line(teller, 300) and len(others) < TELLERS_MAX, "paper_teller")
        refuse_unless(figures["valid"] + figures["blank"] + figures["invalid"] <= self.turnout.weight, "paper_exceeds")
        refuse_unless(
            are_possible(figures, self.contest) and self.bylaws.allow(figures["votes"], figures["valid"]), "paper_figures"
        )
        self.entered = {**others, teller: figures}
        self.tellers = next(([name, teller] for name, said in others.items() if said == figures), [])

    def added_to(self, online: Fields) -> Fields:
        """The contest's tally with the paper tally, if there is one."""
        if not self.tellers:
            return online
        figures, (ballots, weight) = self.entered[self.tellers[0]], self.turnout
        ranked: Fields = empty_tally({"contests": [self.contest]})[0]
        rankings = dict(online["rankings"])
        for one in figures["rankings"]:
            change_sums(ranked, self.contest, ("ranking", one["ranking"]), one["weight"], 1)
            rankings[tuple(one["ranking"])] = rankings.get(tuple(one["ranking"]), 0) + one["weight"]
        return {
            **online,
            "options": [sum(both) for both in zip(online["options"], figures["votes"] or ranked["options"], strict=True)],
            "rankings": rankings,
            "ballots": online["ballots"] + ballots,
            "weight": online["weight"] + weight,
            "blank": online["blank"] + figures["blank"],
            "overvotes": online["overvotes"] + weight - figures["valid"] - figures["blank"],
        }


def are_possible(figures: Fields, contest: Fields) -> bool:
    valid, votes, rankings = figures["valid"], figures["votes"], figures["rankings"]
    if form_of(contest) == "ranking":
        return bool(
            not votes
            and all(left["ranking"] < right["ranking"] for left, right in pairwise(rankings))
            and all(one["weight"] > 0 and is_valid(one["ranking"], contest) for one in rankings)
            and sum(one["weight"] for one in rankings) == valid
        )
    return bool(
        not rankings
        and len(votes) == len(contest["options"])
        and max(votes) <= valid * max(contest["max_score"], 1)
        and (form_of(contest) == "scores" or valid * contest["min"] <= sum(votes) <= valid * contest["max"])
    )


def is_valid(ranking: list[int], contest: Fields) -> bool:
    try:
        check_selection(("ranking", ranking), contest)
    except Refused:
        return False
    return True
