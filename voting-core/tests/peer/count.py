"""A slow, simple implementation of every count method, written only from docs/reference/counting.md and docs/SPEC.md."""

from fractions import Fraction
from math import ceil, floor

from encoding import U16, parts
from reopen import STV, Copies, vacate

EQUAL, SKIPPED = 0x8000, 0x7FFF
IN_THRESHOLDS = {
    name: {"numerator": p, "denominator": q, "comparison": (comparison, None), "base": (base, None)}
    for name, p, q, comparison, base in [
        ("simple", 1, 2, "more than", "cast"), ("two-thirds", 2, 3, "at least", "cast"), ("absolute", 1, 2, "more than", "entitled")]
}


class Lot:
    """Breaks ties, by lot or by the listed order."""

    def __init__(self, seed, contest, thresholds):
        self.as_listed, self.stages_ignored = thresholds["ties_as_listed"], thresholds["stages_ignored"]
        self.seed, self.contest, self.ties, self.first = seed, contest, [], None
        # For section 30.6: each stage's votes and continuing options, the Condorcet groups, and the victories that a draw ordered.
        self.stages, self.groups, self.equal_victories = [], [], []

    def decides(self, tied, elected, totals=None):
        """Records that further seats depend on the lot, with the winners and totals so far."""
        self.ties.append(tied)
        self.first = self.first or (list(elected), totals and list(totals))

    def rank(self, option):
        return parts("voting/lot/v1", self.seed, U16.write(self.contest), U16.write(option))

    def order(self, options):
        return sorted(options, key=None if self.as_listed else self.rank)

    def excluded(self, options):
        return self.order(options)[0 if self.as_listed else -1]

    def choose(self, tied, stages, lowest, elected, matters):
        chosen, by_lot = tie_break(tied, stages, lowest, self)
        if by_lot and matters:
            self.decides(tied, elected, stages[-1])
        return chosen

    def choose_last(self, tied, elected):
        """Whom Meek's method excludes."""
        if len(tied) > 1:
            self.decides(tied, elected, self.stages[-1][0])
        return self.excluded(tied)


def tiers_of(ranking):
    tiers = []
    for entry in ranking:
        if entry >= EQUAL:
            tiers[-1].append(entry - EQUAL)
        else:
            tiers.append([] if entry == SKIPPED else [entry])
    return tiers


def papers_of(contest, rankings, gaps_end, equals_end):
    """The ballots as a method reads them: lists of ranks, each a list of options, with their weights."""
    papers = []
    for ranking, weight in rankings.items():
        tiers = []
        for tier in tiers_of(ranking):
            standing = [option for option in tier if option not in contest["withdrawn"]]
            if (not tier and gaps_end) or (len(standing) > 1 and equals_end):
                break
            if standing:
                tiers.append(standing)
        if tiers:
            papers.append((tiers, weight))
    return papers


def highest(values, standing, seats, lot):
    order = sorted(standing, key=lambda option: (-values[option], option))
    supported = [option for option in order if values[option] > 0]
    if len(supported) <= seats:
        return order, supported
    line = values[supported[seats - 1]]
    tied = [option for option in supported if values[option] == line]
    above = [option for option in supported if values[option] > line]
    if len(above) + len(tied) > seats:
        lot.decides(tied, above)
        drawn = lot.order(tied)[:seats - len(above)]
        tied = drawn + [option for option in tied if option not in drawn]
    order = above + tied + [option for option in order if option not in above and option not in tied]
    return order, order[:seats]


def most_votes(contest, sums, lot):
    order, elected = highest(sums["options"], standing_of(contest), contest["seats"], lot)
    return order, {option: 1 for option in elected}, [(votes, 0) for votes in sums["options"]]


def lists(contest, sums, lot, divisor):
    votes, won, first = sums["options"], {}, []
    for _ in range(contest["seats"]):
        averages = {option: (Fraction(votes[option], divisor(won.get(option, 0))), votes[option])
                    for option in standing_of(contest) if votes[option] > 0}
        if not averages:
            break
        best = max(averages.values())
        tied = [option for option in averages if averages[option] == best]
        if len(tied) > 1:
            lot.ties.append(tied)
        chosen = lot.order(tied)[0]
        won[chosen] = won.get(chosen, 0) + 1
        if chosen not in first:
            first.append(chosen)
    first.sort(key=lambda option: -won[option])
    others = sorted((option for option in standing_of(contest) if option not in won), key=lambda option: (-votes[option], option))
    return first + others, won, [(votes, 0) for votes in votes]


def borda(contest, sums, lot):
    standing = standing_of(contest)
    halves = [0] * len(contest["options"])
    for tiers, weight in papers_of(contest, sums["rankings"], False, False):
        unranked = [option for option in standing if all(option not in tier for tier in tiers)]
        above = 0
        for tier in tiers + ([unranked] if unranked else []):
            points = Fraction(sum(len(standing) - 1 - above - place for place in range(len(tier))), len(tier))
            for option in tier:
                halves[option] += int(2 * points) * weight
            above += len(tier)
    order, elected = highest(halves, standing, contest["seats"], lot)
    return order, {option: 1 for option in elected}, [(value * 5, 1) for value in halves]


def preferences(contest, sums):
    papers = papers_of(contest, sums["rankings"], False, False)

    def place(tiers, option):
        return next((at for at, tier in enumerate(tiers) if option in tier), len(tiers))

    def prefers(tiers, a, b):
        return place(tiers, a) < place(tiers, b) and not (contest["thresholds"]["no_opinion"] and place(tiers, b) == len(tiers))

    standing = standing_of(contest)
    table = {(a, b): sum(weight for tiers, weight in papers if prefers(tiers, a, b))
             for a in standing for b in standing if a != b}
    return table, bool(papers)


def undisputed(contest, table):
    """Returns the Condorcet winner, then that of the remaining options, and so on."""
    left, first = standing_of(contest), []
    while len(left) > 0:
        best = [a for a in left if all(table[a, b] > table[b, a] for b in left if b != a)]
        if not best:
            break
        first += best
        left.remove(best[0])
    return first[:contest["seats"]]


def levels(contest, table, beats, any_paper, lot):
    left, order, seats = standing_of(contest), [], contest["seats"]
    while left:
        level = [a for a in left if not any(beats(b, a) for b in left if b != a)]
        if len(level) > 1 and 0 < seats - len(order) < len(level):
            lot.decides(level, undisputed(contest, table))
        order += lot.order(level)
        lot.groups.append(level)
        left = [option for option in left if option not in level]
    won = {option: 1 for option in order[:seats]} if any_paper else {}
    beaten = [sum(beats(a, b) for b in standing_of(contest) if b != a) if a in order else 0 for a in range(len(contest["options"]))]
    return order, won, [(number, 0) for number in beaten]


def schulze(contest, sums, lot):
    table, any_paper = preferences(contest, sums)
    standing = standing_of(contest)
    paths = {(a, b): (won, -table[b, a] if contest.get("debian") else 0) if won > table[b, a] else (0, 0) for (a, b), won in table.items()}
    for via in standing:
        for a in standing:
            for b in standing:
                if len({via, a, b}) == 3:
                    paths[a, b] = max(paths[a, b], min(paths[a, via], paths[via, b]))
    return levels(contest, table, lambda a, b: paths[a, b] > paths[b, a], any_paper, lot)


def ranked_pairs(contest, sums, lot):
    table, any_paper = preferences(contest, sums)
    place = {option: at for at, option in enumerate(lot.order(standing_of(contest)))}
    victories = [(a, b) for (a, b), won in table.items() if won > table[b, a]]
    victories.sort(key=lambda pair: (-table[pair], table[pair[::-1]], place[pair[0]], -place[pair[1]]))
    locked, at = set(), 0

    def reaches(a, b, seen=()):
        return (a, b) in locked or any(reaches(via, b, (*seen, a)) for start, via in locked if start == a and via not in seen)

    while at < len(victories):
        strength = (table[victories[at]], table[victories[at][::-1]])
        equal = [pair for pair in victories[at:] if (table[pair], table[pair[::-1]]) == strength]
        refused = 0
        for a, b in equal:
            if reaches(b, a):
                refused += 1
            else:
                locked.add((a, b))
        if refused and len(equal) > 1:
            lot.decides([option for pair in equal for option in pair], undisputed(contest, table))
            lot.equal_victories.append(equal)
        at += len(equal)
    return levels(contest, table, reaches, any_paper, lot)


def tie_break(tied, stages, lowest, lot):
    """Breaks a tie by the earlier stages, the latest first, then by lot."""
    left = list(tied)
    for votes in [] if lot.stages_ignored else reversed(stages[:-1]):
        best = (min if lowest else max)(votes[option] for option in left)
        left = [option for option in left if votes[option] == best]
    if len(left) > 1:
        return lot.excluded(left) if lowest else lot.order(left)[0], True
    return left[0], False


def pick(options, stages, lowest, lot, elected, matters=True):
    now = stages[-1]
    best = (min if lowest else max)(now[option] for option in options)
    tied = [option for option in options if now[option] == best]
    return lot.choose(tied, stages, lowest, elected, matters)


def instant_runoff(contest, sums, lot):
    papers = papers_of(contest, sums["rankings"], False, True)
    left, out, stages = standing_of(contest), [], []
    while True:
        votes = [0] * len(contest["options"])
        for tiers, weight in papers:
            first = next((tier[0] for tier in tiers if tier[0] in left), None)
            if first is not None:
                votes[first] += weight
        stages.append(votes)
        lot.stages.append((votes, list(left)))
        won = [option for option in left if 2 * votes[option] > sum(votes)]
        if won or len(left) <= 1:
            break
        last = pick(left, stages, True, lot, [])
        left = [option for option in left if option != last]
        out.append(last)
    others = sorted((option for option in left if option not in won), key=lambda option: (-votes[option], option))
    return won + others + out[::-1], {option: 1 for option in won}, [(number, 0) for number in votes]


def gregory(contest, sums, lot, decimals, whole_quota, gaps_end):
    one, seats, copies = 10**decimals, contest["seats"], contest.get("copies", Copies())
    papers = [[tiers, weight, None, one] for tiers, weight in papers_of(contest, sums["rankings"], gaps_end, True)]
    valid = sum(weight for _, weight, _, _ in papers)
    quota = (valid // (seats + 1) + 1) * one if whole_quota else valid * one // (seats + 1) + 1
    left, out, elected, pending, kept, stages = standing_of(contest), [], [], [], {}, []
    for paper in papers:
        paper[2] = paper[0][0][0]
    while True:
        votes = [kept.get(option, 0) or sum(w * v for _, w, holder, v in papers if holder == option)
                 for option in range(len(contest["options"]))]
        stages.append(votes)
        lot.stages.append((votes, list(left)))
        reached = [option for option in left if votes[option] >= quota]
        while reached and len(elected) < seats:
            best = pick(reached, stages, False, lot, elected, matters=False)
            reached.remove(best)
            left.remove(best)
            elected.append(best)
            if votes[best] > quota:
                pending.append(best)
        if len(elected) >= seats or not left:
            break
        if len(elected) + len(copies.filling(left, seats - len(elected))) <= seats:
            left = copies.filling(left, seats - len(elected))
            while left:
                best = pick(left, stages, False, lot, elected, matters=False)
                left.remove(best)
                elected.append(best)
            break
        if pending:
            giver = pick(pending, stages, False, lot, elected)
            pending.remove(giver)
            surplus, of = votes[giver] - quota, votes[giver]
            kept[giver] = quota
        else:
            giver = pick(copies.excludable(left), stages, True, lot, elected)
            out += copies.excluded_with(giver, left)
            left = [option for option in left if option not in out]
            surplus = of = 1
        for paper in papers:
            if paper[2] == giver:
                at = next(at for at, tier in enumerate(paper[0]) if tier[0] == giver)
                paper[2] = next((tier[0] for tier in paper[0][at + 1:] if tier[0] in left), None)
                paper[3] = paper[3] * surplus // of
    others = sorted((o for o in standing_of(contest) if o not in elected and o not in out), key=lambda o: (-votes[o], o))
    return elected + others + out[::-1], {option: 1 for option in elected}, [(number, decimals) for number in votes]


def meek(contest, sums, lot):
    one, seats, copies = 10**9, contest["seats"], contest.get("copies", Copies())
    papers = [([tier[0] for tier in tiers], weight) for tiers, weight in papers_of(contest, sums["rankings"], False, True)]
    keep = {option: one for option in standing_of(contest)}
    hopeful, elected, out = standing_of(contest), [], []
    votes = [0] * len(contest["options"])

    def distribute():
        votes[:] = [0] * len(votes)
        for options, weight in papers:
            left = one
            for option in options:
                kept = -(-left * keep[option] // one)
                votes[option] += kept * weight
                left -= kept
        return sum(votes) // (seats + 1) + 1

    def elect(options):
        for option in sorted(lot.order(options), key=lambda option: -votes[option])[:seats - len(elected)]:
            hopeful.remove(option)
            elected.append(option)

    while len(elected) < seats and len(elected) + len(copies.filling(hopeful, seats - len(elected))) > seats:
        before = None
        while True:
            quota = distribute()
            reached = [option for option in hopeful if votes[option] >= quota]
            if reached:
                lot.stages.append((list(votes), list(hopeful)))
                elect(reached)
                break
            surplus = sum(max(votes[option] - quota, 0) for option in elected)
            if surplus < 1_000 or (before is not None and surplus >= before):
                least = min(votes[option] for option in copies.excludable(hopeful))
                tied = [option for option in copies.excludable(hopeful) if votes[option] <= least + surplus]
                lot.stages.append((list(votes), list(hopeful)))
                for last in copies.excluded_with(lot.choose_last(tied, elected), hopeful):
                    hopeful.remove(last)
                    out.append(last)
                    keep[last] = 0
                break
            before = surplus
            for option in elected:
                wanted = -(-keep[option] * quota // one)
                keep[option] = min(-(-wanted * one // max(votes[option], 1)), one)
    if len(elected) < seats and hopeful:
        distribute()
        lot.stages.append((list(votes), list(hopeful)))
        elect(copies.filling(hopeful, seats - len(elected)))
    others = sorted(hopeful, key=lambda option: (-votes[option], option))
    return elected + others + out[::-1], {option: 1 for option in elected}, [(number, 9) for number in votes]


def standing_of(contest):
    return [option for option in range(len(contest["options"])) if option not in contest["withdrawn"]]


METHODS = {
    "plurality": most_votes,
    "approval": most_votes,
    "score": most_votes,
    "instant-runoff": instant_runoff,
    "scottish-stv": lambda contest, sums, lot: gregory(contest, sums, lot, 5, True, True),
    "wigm-stv": lambda contest, sums, lot: gregory(contest, sums, lot, 4, False, False),
    "meek-stv": meek,
    "schulze": schulze,
    "ranked-pairs": ranked_pairs,
    "borda": borda,
    "dhondt": lambda contest, sums, lot: lists(contest, sums, lot, lambda won: won + 1),
    "sainte-lague": lambda contest, sums, lot: lists(contest, sums, lot, lambda won: 2 * won + 1),
}


def majority_of(contest):
    return contest.get("majority") or IN_THRESHOLDS.get(contest["thresholds"]["majority"])


def votes_needed(majority, sums, roll_weight, score):
    """None if the majority is unreachable."""
    valid = sums["weight"] - sums["overvotes"]
    base = {"cast": valid - sums["blank"], "with abstentions": valid, "entitled": roll_weight, "present": roll_weight}[majority["base"][0]]
    return None if base is None else share_needed(majority, base * score)


def share_needed(majority, base):
    share = Fraction(base * majority["numerator"], majority["denominator"])
    return floor(share) + 1 if majority["comparison"][0] == "more than" else ceil(share)


def meets(judged, votes):
    return judged["ballots"] >= judged["quorum"] and judged["needed"] is not None and votes >= judged["needed"]


def verdict(contest, sums, roll, former):
    voters, roll_weight = roll
    demanded = contest["thresholds"]
    majority, percent = majority_of(contest), demanded["quorum_percent"]
    if majority is None and percent == 0:
        return None
    if roll_weight is None and sums["weight"] == sums["ballots"]:
        roll_weight = voters
    needed = votes_needed(majority, sums, roll_weight, max(contest["max_score"], 1)) if majority else 0
    whole, cast = (roll_weight, sums["weight"]) if demanded["quorum_of_weight"] else (voters, sums["ballots"])
    if whole is None:  # then percent is 0, because the roll was adequate
        quorum = 2**64 - 1 if former else 0
    else:
        quorum = -(-whole * percent // 100)
    return {"needed": needed, "quorum": quorum, "ballots": cast}


def without_lot(contest, order, totals, lot):
    """Returns the outcome if ties fail: only options elected before the first deciding lot win."""
    elected, then = lot.first
    if then is not None:
        totals = [(units, totals[0][1]) for units in then]
    others = sorted((option for option in order if option not in elected), key=lambda option: (-totals[option][0], option))
    lot.ties = []
    return elected + others, {option: 1 for option in elected}, totals


def without_withdrawn(contest, sums):
    """Returns the sums without withdrawn options. A single-vote ballot for one of them becomes blank."""
    votes, gone = sums["options"], contest["withdrawn"]
    has_one_mark = contest["method"][0] in ("plurality", "approval", "dhondt", "sainte-lague") and contest["max"] == 1
    emptied = sum(votes[option] for option in gone) if has_one_mark else 0
    return {**sums, "options": [0 if option in gone else number for option, number in enumerate(votes)], "blank": sums["blank"] + emptied}


def by_method(contest, sums, lot):
    order, won, totals = METHODS[contest["method"][0]](contest, sums, lot)
    return without_lot(contest, order, totals, lot) if contest["thresholds"]["ties_fail"] and lot.first else (order, won, totals)


def with_reopen(contest, sums, lot):
    reopen = contest.get("reopen")
    if reopen is None or reopen in contest["withdrawn"]:
        return by_method(contest, sums, lot)
    if contest["method"][0] not in STV:
        return vacate(by_method(contest, sums, lot), reopen, contest["seats"])
    copies = Copies.of(reopen, contest)
    extended = {**contest, "copies": copies, "options": contest["options"] + [None] * (len(copies.all) - 1)}
    rankings = {copies.inserted(ranking): weight for ranking, weight in sums["rankings"].items()}
    outcome = by_method(extended, {**sums, "rankings": rankings}, lot)
    lot.ties = [tie for tie in ({copies.original(option) for option in tied} for tied in lot.ties) if len(tie) > 1]
    return copies.fold(outcome)


def decide(contest, sums, lot, roll, former):
    """Returns the order, the seats, the totals and the verdict."""
    if contest.get("withheld"):
        return standing_of(contest), {}, [(0, 0)] * len(contest["options"]), None
    order, won, totals = with_reopen(contest, sums, lot)
    judged, votes = verdict(contest, sums, roll, former), sums["options"]
    if contest.get("motion") and majority_of(contest) and votes[0] > 0 and meets(judged, votes[0]):
        return sorted(order), {0: 1}, totals, judged
    return order, {option: seats for option, seats in won.items() if not judged or meets(judged, votes[option])}, totals, judged


def trials(contest, sums, order, won):
    """Section 22.6: the sums as they would be if the unopened ballots were all alike."""
    weight = contest["unopened"]
    valid = {**sums, "overvotes": sums["overvotes"] - weight}
    if contest["method"][0] in ("plurality", "approval", "score", "dhondt", "sainte-lague"):
        most = weight * max(contest["max_score"], 1)
        cells = [None, *order, *range(len(contest["options"]), len(sums["options"]))]
        return [{**valid, "options": [votes + most * (option == one) for option, votes in enumerate(sums["options"])]} for one in cells]
    challengers = [option for option in order if not won.get(option)][:10]
    rankings = [(first, *(other for other in reversed(order) if other != first))[:contest["max"]] for first in challengers]
    return [{**valid, "options": [votes + weight * (option == ranking[0]) for option, votes in enumerate(sums["options"])],
             "rankings": {**sums["rankings"], ranking: sums["rankings"].get(ranking, 0) + weight}} for ranking in rankings]


def could_change(at, contest, sums, seed, roll):
    def count(tally):
        order, won, _, _ = decide({**contest, "withheld": False}, without_withdrawn(contest, tally), Lot(seed, at, contest["thresholds"]), roll, False)
        return order, {option: seats for option, seats in won.items() if seats and not (contest.get("motion") and option)}

    order, won = count(sums)
    return any(count(trial)[1] != won for trial in trials(contest, sums, order, won))


def contest_report(at, contest, sums, seed, roll, former):
    """`contest` may also have the fields of its question, `withheld` and `unopened`."""
    if contest.get("unopened"):
        contest = {**contest, "withheld": could_change(at, contest, sums, seed, roll)}
    lot = Lot(seed, at, contest["thresholds"])
    order, won, totals, judged = decide(contest, without_withdrawn(contest, sums), lot, roll, former)
    return written_up(contest, sums, (order, won, totals), [] if lot.as_listed else sorted(set().union(*lot.ties)), judged)


def written_up(contest, sums, outcome, decided_by_lot, judged):
    order, won, totals = outcome
    counted = ("ballots", "weight", "blank", "undervotes", "overvotes")
    line = [{"option": option, "name": contest["options"][option]["name"], "votes": sums["options"][option],
             "total": {"units": totals[option][0], "decimals": totals[option][1]}, "seats": won.get(option, 0)}
            for option in order + contest["withdrawn"]]
    return {"title": contest["title"], "method": contest["method"], "seats": contest["seats"], "options": line,
            "counts": {**{name: sums[name] for name in counted}, "rankings": len(sums["rankings"])},
            "decided_by_lot": decided_by_lot, "verdict": judged}
