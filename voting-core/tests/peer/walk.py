"""The walk down the levels, with its limits: docs/SPEC.md, section 30.7."""

from collections import Counter
from dataclasses import dataclass
from functools import cache

from bylaws import Bylaws
from levels import Standings
from notation import Fields
from tie_chain import Chain


@dataclass
class Quota:
    """One limit for one value. `least` and `most` are for the whole contest, without the seats that are held."""

    limit: int
    value: str
    options: frozenset[int]
    least: int
    most: int


def quotas_of(bylaws: Bylaws) -> list[Quota]:
    quotas = []
    for at, limit in enumerate(bylaws["limits"]):
        label = limit["label"]
        values = [limit["value"]] if limit["value"] else [row["labels"].get(label) for row in bylaws["candidates"]]
        for value in dict.fromkeys(filter(None, values)):
            options = frozenset(option for option, name in enumerate(bylaws.names) if bylaws.labels(name).get(label) == value)
            held = limit["held"].get(value, 0)
            most = len(options) if limit["at_most"] is None else max(limit["at_most"] - held, 0)
            quotas.append(Quota(at, value, options, max(limit["at_least"] - held, 0), most))
    return quotas


def can_complete(quotas: list[Quota], seated: list[int], pool: set[int], seats: int) -> bool:
    """Searches for more winners who meet all quotas. Options that are in the same quotas are alike, so only one is tried."""
    kinds = Counter(tuple(option in quota.options for quota in quotas) for option in pool.difference(seated))
    before = [len(quota.options.intersection(seated)) for quota in quotas]

    @cache
    def search(taken: tuple[int, ...]) -> bool:
        have = [start + sum(n for n, kind in zip(taken, kinds, strict=True) if kind[at]) for at, start in enumerate(before)]
        missing = [quota.least - number for quota, number in zip(quotas, have, strict=True)]
        if len(seated) + sum(taken) + max([0, *missing]) > seats or any(n > one.most for n, one in zip(have, quotas, strict=True)):
            return False
        unmet = next((at for at, number in enumerate(missing) if number > 0), None)
        return unmet is None or any(
            search((*taken[:at], taken[at] + 1, *taken[at + 1 :]))
            for at, (kind, number) in enumerate(kinds.items())
            if kind[unmet] and taken[at] < number
        )

    return search((0,) * len(kinds))


class Walk:
    def __init__(self, bylaws: Bylaws, standings: Standings, chain: Chain) -> None:
        self.bylaws, self.standings, self.chain, self.reopen = bylaws, standings, chain, bylaws.contest["reopen"]
        self.pool = {option for level, _ in standings.levels for option in level}
        self.seats: int = bylaws.contest["seats"]
        self.seat_names = [named["name"] for named in bylaws["named_seats"] for _ in range(named["seats"])]
        self.quotas = quotas_of(bylaws)
        self.seated: list[int] = []
        self.substitutes: list[int] = []
        self.passed: list[tuple[int, Fields]] = []
        self.reopened, self.has_ended = 0, False
        shortfalls = self.lower_minimums()
        self.shortfalls = [] if chain.has_stopped else shortfalls

    def lower_minimums(self) -> list[Fields]:
        wanted, shortfalls = [quota.least for quota in self.quotas], []
        for quota in self.quotas:
            quota.least = 0
        for quota, least in zip(self.quotas, wanted, strict=True):
            before, keeps_seats = self.seats, self.bylaws["limits"][quota.limit]["if_too_few"] == "vacant"
            for quota.least in range(least, -1, -1):
                seats = max(before - (least - quota.least) * keeps_seats, 0)
                if can_complete(self.quotas, [], self.pool, seats):
                    self.seats = seats
                    break
            if quota.least < least:
                lacking = {"missing": least - quota.least, "leaves_vacant": self.seats < before}
                shortfalls.append({"limit": quota.limit, "value": quota.value, **lacking})
        return shortfalls

    def fit(self, options: list[int]) -> bool:
        return can_complete(self.quotas, self.seated + options, self.pool, self.seats)

    def reason_against(self, option: int) -> Fields:
        have = [(quota, len(quota.options.intersection([*self.seated, option]))) for quota in self.quotas]
        full = [quota for quota, number in have if number > quota.most]
        unmet = sorted((quota for quota, number in have if number < quota.least), key=lambda quota: option in quota.options)
        quota = (full or unmet)[0]
        return {"kind": "maximum" if full else "minimum", "limit": quota.limit, "value": quota.value}

    def places(self) -> int:
        ends, end = [self.seats], 0
        for named in self.bylaws["named_seats"]:
            end += named["seats"]
            ends.append(end)
        return min(end for end in ends if end > len(self.seated)) - len(self.seated)

    def visit(self, level: list[int], stage: int) -> None:
        left = list(level)
        while not self.has_ended:
            has_seats = len(self.seated) < self.seats
            if not has_seats and len(self.substitutes) >= self.bylaws["substitutes"]:
                return
            for option in [option for option in left if has_seats and option != self.reopen]:
                if not self.fit([option]):
                    self.passed.append((option, self.reason_against(option)))
                    self.pool.remove(option)
                    left.remove(option)
            if not left:
                return
            places, taken = self.places() if has_seats and self.reopen not in left else 1, list(left)
            if len(left) > 1 and (len(left) > places or not self.fit(left)):
                places = 1 if self.bylaws["limits"] else places
                taken = self.chain.pick(left, places, "election", self.standings.contenders, stage, self.standings.stages[:stage])
                self.has_ended = len(taken) < places
            for option in taken:
                left.remove(option)
                self.take(option)

    def take(self, option: int) -> None:
        open_seats = self.seats - len(self.seated)
        if option != self.reopen:
            (self.seated if open_seats else self.substitutes).append(option)
            return
        self.has_ended = True
        if self.standings.reopen_wins:
            self.reopened = min(open_seats, self.standings.won[option]) if self.chain.has_stopped else open_seats
