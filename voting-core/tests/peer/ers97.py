"""Single transferable vote by the ERS97 rules, written from the section of that name in docs/reference/counting.md."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from reopen import Copies

DECIMALS = 2
ONE = 10**DECIMALS

# The ballots as `count.papers_of` gives them: ranks of one option each, and a weight.
Papers = list[tuple[list[list[int]], int]]


@dataclass
class Sheet:
    """The count so far. Votes are in hundredths, and stages are numbered from 0."""

    stages: list[list[int]] = field(default_factory=list)
    elected: list[int] = field(default_factory=list)
    excluded: list[int] = field(default_factory=list)
    # The stage in which each of these was elected or excluded.
    stage_of: dict[int, int] = field(default_factory=dict)
    # The order of the result, once the count has ended.
    order: list[int] = field(default_factory=list)


# Picks one of at least two options with equal votes, ascending, for "exclusion", "surplus" or only their "order".
# They are tied in the sheet's last stage.
BreakTie = Callable[[list[int], str, Sheet], int]


def ers97(contest: dict[str, Any], papers: Papers, break_tie: BreakTie) -> Sheet:
    """Counts a contest with `options`, `withdrawn`, `seats` and perhaps `copies`. The totals are the last stage."""
    return Count(contest, papers, break_tie).run()


@dataclass
class Paper:
    options: list[int]
    weight: int
    holder: int | None
    value: int = ONE
    # The number of the batch in which it came to its holder.
    batch: int = 0


class Count:
    def __init__(self, contest: dict[str, Any], papers: Papers, break_tie: BreakTie) -> None:
        self.seats: int = contest["seats"]
        self.copies: Copies = contest.get("copies", Copies())
        self.break_tie, self.sheet, self.batches = break_tie, Sheet(), 0
        self.left = [option for option in range(len(contest["options"])) if option not in contest["withdrawn"]]
        self.papers = [Paper([tier[0] for tier in tiers], weight, None) for tiers, weight in papers]
        self.votes, self.quota = [0] * len(contest["options"]), 0

    def run(self) -> Sheet:
        self.sheet.stages.append(self.votes)
        self.hand_on(self.papers, ONE)
        self.elect()
        while self.places() and self.left:
            surpluses = [option for option in self.sheet.elected if self.votes[option] > self.quota]
            losers = self.losers(sum(self.votes[option] - self.quota for option in surpluses))
            if losers:
                self.exclude(losers)
            else:
                self.transfer_surplus(self.pick(surpluses, "surplus"))
        others = sorted(self.left, key=lambda option: (-self.votes[option], option))
        self.sheet.order = self.sheet.elected + others + self.sheet.excluded[::-1]
        return self.sheet

    def places(self) -> int:
        return self.seats - len(self.sheet.elected)

    def pick(self, options: list[int], purpose: str) -> int:
        extreme = (min if purpose == "exclusion" else max)(self.votes[option] for option in options)
        tied = sorted(option for option in options if self.votes[option] == extreme)
        return tied[0] if len(tied) == 1 else self.break_tie(tied, purpose, self.sheet)

    def begin_stage(self) -> None:
        self.votes = list(self.votes)
        self.sheet.stages.append(self.votes)

    def leave(self, option: int, among: list[int]) -> None:
        self.left.remove(option)
        among.append(option)
        self.sheet.stage_of[option] = len(self.sheet.stages) - 1

    def next_preference(self, paper: Paper) -> int | None:
        return next((option for option in paper.options if option in self.left), None)

    def hand_on(self, papers: list[Paper], value: int) -> None:
        self.batches += 1
        for paper in papers:
            paper.holder, paper.value, paper.batch = self.next_preference(paper), value, self.batches
            if paper.holder is not None:
                self.votes[paper.holder] += paper.weight * value

    def elect(self) -> None:
        if not self.sheet.elected:
            self.quota = -(-sum(self.votes) // (self.seats + 1))
        while self.places() and self.left:
            active = sum(self.votes) - sum(min(self.votes[option], self.quota) for option in self.sheet.elected)
            most = max(self.votes[option] for option in self.left)
            is_enough = most >= self.quota or most * (self.places() + 1) >= active
            if not is_enough or sum(self.votes[option] == most for option in self.left) > self.places():
                break
            self.leave(self.pick(self.left, "order"), self.sheet.elected)
        last = self.copies.filling(self.left, self.places())
        if len(last) <= self.places():
            while last:
                best = self.pick(last, "order")
                last.remove(best)
                self.leave(best, self.sheet.elected)

    def losers(self, surplus: int) -> list[int]:
        """Those who are excluded next, in order. There are none if a surplus must be transferred first."""
        ranked = sorted(self.copies.excludable(self.left), key=lambda option: (self.votes[option], -option))
        votes = [self.votes[option] for option in ranked]
        sizes = [size for size in range(1, max(len(ranked) - self.places(), 1) + 1) if sum(votes[:size]) + surplus <= votes[size]]
        if not sizes:
            return []
        line = votes[sizes[-1]]
        losers = [option for option in ranked if self.votes[option] < line]
        while len(losers) < sizes[-1]:
            losers.append(self.pick([option for option in ranked if option not in losers], "exclusion"))
        return losers

    def exclude(self, losers: list[int]) -> None:
        self.begin_stage()
        for option in [one for loser in losers for one in self.copies.excluded_with(loser, self.left)]:
            self.leave(option, self.sheet.excluded)
        self.elect()
        for value in sorted({paper.value for paper in self.papers if paper.holder in losers}, reverse=True):
            if not (self.places() and self.left):
                break
            batch = [paper for paper in self.papers if paper.holder in losers and paper.value == value]
            for loser in losers:
                self.votes[loser] -= value * sum(paper.weight for paper in batch if paper.holder == loser)
            self.hand_on(batch, value)
            self.elect()

    def transfer_surplus(self, giver: int) -> None:
        self.begin_stage()
        held = [paper for paper in self.papers if paper.holder == giver]
        last = max(paper.batch for paper in held)
        transferable = [paper for paper in held if paper.batch == last and self.next_preference(paper) is not None]
        surplus, self.votes[giver] = self.votes[giver] - self.quota, self.quota
        if transferable:
            self.hand_on(transferable, min(transferable[0].value, surplus // sum(paper.weight for paper in transferable)))
        self.elect()
