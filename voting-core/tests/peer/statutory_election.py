"""What audiences and paper add to the state machine: docs/SPEC.md, sections 22.2 to 22.4."""

from typing import Any

from epochs import Epochs
from headcount import Headcount
from notation import Fields, refuse_unless
from paper import PaperContest
from rules import WEIGHT_MAX, Refused
from sealed_election import SealableElection
from statutes import ABSENT, is_in, weight_of

MARKS_PER_ENTRY = 800
MARKS_MAX = 100_000


class StatutoryElection(SealableElection):
    """An election under any charter of version 1 or 2."""

    def __init__(self, genesis: Fields, epochs: Epochs, partition: int, election_id: bytes) -> None:
        super().__init__(genesis, epochs, partition, election_id)
        self.sizes: list[Headcount] = []
        self.roll_size_when_counted = 0
        self.marks: dict[bytes, int] = {}
        self.set_aside: set[bytes] = set()
        # Present from the settlement on.
        self.paper: list[PaperContest] | None = None
        self.counts_paper_alone = False

    def define(self, definition: Fields, terms: list[tuple[str, Any]] | None) -> None:
        before = self.statutes.audiences if self.definition else []
        super().define(definition, terms)
        if self.statutes.audiences != before:
            refuse_unless(not self.voters, "wrong_phase")
            self.sizes = [Headcount()] * len(self.statutes.audiences)

    # Audiences

    def certified(self) -> dict[bytes, int]:
        return {voter["pseudonym"]: voter["entitlement"] for voter in self.voters.values()}

    def known(self) -> list[int]:
        return list({**self.struck, **self.marks, **self.certified()}.values())

    def known_by_audience(self) -> list[Headcount]:
        known = self.known()
        return [Headcount.of(weight_of(one) for one in known if is_in(one, audience)) for audience in range(len(self.sizes))]

    def check_room(self) -> None:
        if self.marks or self.struck:
            known = Headcount.of(map(weight_of, self.known()))
            refuse_unless(known.voters <= self.roll_size, "roll_full")
            refuse_unless(self.roll_weight is None or known.is_within(Headcount(self.roll_size, self.roll_weight)), "roll_full")
        if self.sizes:
            refuse_unless(all(map(Headcount.is_within, self.known_by_audience(), self.sizes)), "audience_full")

    def check_large_enough(self) -> None:
        least = self.charter.board["min_ballots"] if self.charter.is_sealed else 1
        refuse_unless(all(size.voters >= least for size in self.sizes_that_matter()), "audience_too_small")

    def sizes_that_matter(self) -> list[Headcount]:
        return self.sizes

    def check_roll(self, size: int, weight: int | None) -> None:
        super().check_roll(size, weight)
        self.check_large_enough()

    def freeze_roll(self) -> None:
        self.sizes = self.known_by_audience()
        super().freeze_roll()

    def count_audiences(self, stated: list[Fields]) -> None:
        refuse_unless(self.phase in ("draft", "ready", "scheduled", "open"), "wrong_phase")
        refuse_unless(not self.frozen, "roll_frozen")
        sizes = [Headcount(**size) for size in stated]
        refuse_unless(len(sizes) == len(self.sizes) > 0, "audience_sizes")
        gained = max(self.roll_size - self.roll_size_when_counted, 0)
        for size, before, known in zip(sizes, self.sizes, self.known_by_audience(), strict=True):
            is_possible = size.voters <= self.roll_size and size.weight <= size.voters * WEIGHT_MAX and known.is_within(size)
            grows_with_roll = 0 <= size.voters - before.voters <= gained and size.weight >= before.weight
            refuse_unless(is_possible and (self.phase != "open" or grows_with_roll), "audience_sizes")
        self.sizes, self.roll_size_when_counted = sizes, self.roll_size
        if self.phase != "draft":
            self.check_large_enough()

    def certify(self, certification: Fields) -> None:
        super().certify(certification)
        for voter in certification["voters"]:
            refuse_unless(self.marks.get(voter["pseudonym"], voter["weight"]) == voter["weight"], "paper_mismatch")
        self.check_room()

    def count(self, ballot: Fields, voter: Fields) -> None:
        refuse_unless(voter["pseudonym"] not in self.marks or self.statutes.precedence == "online wins", "voted_on_paper")
        weights = self.statutes.weights(voter["entitlement"])
        if len(ballot["selections"]) == len(weights):
            for at in sorted(self.statutes.restricted):
                may_answer = weights[at] > 0
                refuse_unless(may_answer == (ballot["selections"][at] != ABSENT), "unanswered" if may_answer else "not_entitled")
        super().count(ballot, voter)

    # Paper

    def paper_step(self, kind: str, step: Any) -> None:
        refuse_unless(self.statutes.precedence, "no_paper")
        refuse_unless(self.phase == "closed" or (self.phase == "open" and kind in ("mark", "unmark")), "wrong_phase")
        if kind == "count":
            self.count_paper(step["contest"], step["teller"], step["figures"])
            return
        if kind == "settle alone":
            self.settle_alone()
            return
        refuse_unless(self.paper is None, "paper_settled")
        if kind == "mark":
            self.mark(step)
        elif kind == "unmark":
            refuse_unless(self.marks.pop(step, None), "paper_unmarked")
        else:
            self.settle()

    def mark(self, voters: list[Fields]) -> None:
        refuse_unless(1 <= len(voters) <= MARKS_PER_ENTRY and len(self.marks) + len(voters) <= MARKS_MAX, "paper_size")
        certified = self.certified()
        for voter in voters:
            pseudonym, entitlement = voter["pseudonym"], voter["entitlement"]
            refuse_unless(self.statutes.is_entitlement(entitlement), "invalid_weight")
            self.check_not_struck(pseudonym)
            refuse_unless(pseudonym not in self.marks, "paper_marked")
            refuse_unless(certified.get(pseudonym, entitlement) == entitlement, "paper_mismatch")
            self.marks[pseudonym] = entitlement
        self.check_room()

    def settle(self) -> None:
        for voter in self.voters.values():
            if voter["counted"] is None or voter["pseudonym"] not in self.marks:
                continue
            if self.statutes.precedence == "paper wins":
                self.take_back(voter)
                voter["counted"] = None
                self.voted -= 1
            else:
                self.set_aside.add(voter["pseudonym"])
        self.fix_ballots()
        counted = [self.statutes.weights(entitlement) for voter, entitlement in self.marks.items() if voter not in self.set_aside]
        self.paper = [
            PaperContest(bylaws, Headcount.of(weights[at] for weights in counted), self.is_withheld(at))
            for at, bylaws in enumerate(self.statutes.bylaws)
        ]

    def settle_alone(self) -> None:
        """Section 22.6."""
        if self.paper is None:
            self.settle()
        else:
            refuse_unless(self.decrypts_nothing() and not self.counts_paper_alone, "paper_settled")
        contests = self.paper or []
        stranded = [paper for paper in contests if paper.turnout.voters > 0 and (paper.is_withheld or self.decrypts_nothing())]
        refuse_unless(stranded, "paper_contest")
        if self.box and self.decrypts_nothing():
            self.box.skip_all()
        for paper in contests:
            paper.is_withheld = False
        self.counts_paper_alone = True

    def decrypts_nothing(self) -> bool:
        return self.box is not None and self.voted < self.charter.board["min_ballots"]

    def count_paper(self, contest: int, teller: str, figures: Fields) -> None:
        if self.paper is None:
            raise Refused("paper_unsettled")
        refuse_unless(contest < len(self.paper) and self.paper[contest].awaits_figures, "paper_contest")
        self.paper[contest].enter(teller, figures)

    def check_paper_complete(self) -> None:
        is_complete = self.paper is not None and not any(contest.awaits_figures for contest in self.paper)
        refuse_unless(self.statutes.precedence is None or is_complete, "paper_unfinished")

    # The count

    def is_withheld(self, contest: int) -> bool:
        return self.box is not None and contest in self.box.skipped and self.box.turnouts[contest].voters > 0

    def unopened_in(self, contest: int) -> int:
        """The weight of the ballots that stay sealed beside counted paper."""
        has_paper = self.counts_paper_alone and self.paper and self.paper[contest].turnout.voters > 0
        return self.box.turnouts[contest].weight if self.box and has_paper and self.is_withheld(contest) else 0

    def roll_of(self, contest: Fields) -> tuple[int, int | None]:
        """`contest` has the fields of its question too."""
        return self.entitled_in(contest)

    def entitled_in(self, part: Fields) -> tuple[int, int | None]:
        """Those who may answer a question, or who have a part in a further sum."""
        voters, weight = self.roll() if part["audience"] is None else self.sizes[part["audience"]]
        return voters, voters if part["by_head"] else weight

    def with_paper(self, online: list[Fields]) -> list[Fields]:
        return [*map(PaperContest.added_to, self.paper, online), *online[len(self.paper) :]] if self.paper else online

    def final_tally(self) -> list[Fields]:
        self.check_paper_complete()
        return self.with_paper(super().final_tally())
