"""Text, genesis, definitions, the state machine and the count: docs/SPEC.md, sections 4, 7, 8, 10, 13, 14 and 15."""

import unicodedata

import ed25519
from count import contest_report
from encoding import BALLOT, DEFINITION, PHASES, REPORT, SUMMARY, digest, parts

WHITE_SPACE = frozenset(
    map(chr, [*range(0x09, 0x0E), 0x20, 0x85, 0xA0, 0x1680, *range(0x2000, 0x200B), 0x2028, 0x2029, 0x202F, 0x205F, 0x3000]))
HIDDEN = [(0x00, 0x1F), (0x7F, 0x9F), (0xAD, 0xAD), (0x34F, 0x34F), (0x61C, 0x61C), (0x115F, 0x1160), (0x17B4, 0x17B5),
          (0x180B, 0x180F), (0x200B, 0x200F), (0x2028, 0x202E), (0x2060, 0x206F), (0x3164, 0x3164), (0xFEFF, 0xFEFF),
          (0xFFA0, 0xFFA0), (0xFFF0, 0xFFFB), (0xFFFE, 0xFFFF), (0xE0000, 0xE0FFF)]
JOINERS = "\u200c\u200d"
JOINED_SCRIPTS = [(0x600, 0xDFF), (0x1000, 0x109F), (0x1780, 0x18AF)]
EMOJI = [(0x2600, 0x27BF), (0x1F000, 0x1FAFF)]
WEIGHT_MAX = 1_000_000_000
SUM_MAX = 2**64 - 1
SKIPPED = 0x7FFF
CHAINS_MAX = 256


class Refused(Exception):
    """The state machine does not accept an entry; `code` is that of the specification."""

    def __init__(self, code):
        super().__init__(code)
        self.code = code


def within(character, ranges):
    return any(low <= ord(character) <= high for low, high in ranges)


def takes_joiner(before):
    before = before.removesuffix("\ufe0f")
    if not before:
        return False
    return within(before[-1], EMOJI) or within(before[-1], JOINED_SCRIPTS) and unicodedata.category(before[-1])[0] in "LM"


def are_distinct(names):
    without_joiners = str.maketrans("", "", JOINERS)
    return len({name.translate(without_joiners) for name in names}) == len(names)


def is_paragraph(text, limit, line_feeds=True):
    if len(text.encode("utf-8")) > limit:
        return False
    if text and (text[0] in WHITE_SPACE or text[-1] in WHITE_SPACE):
        return False
    for at, character in enumerate(text):
        has_use = line_feeds and character == "\n" or character in JOINERS and takes_joiner(text[:at])
        if within(character, HIDDEN) and not has_use:
            return False
    return unicodedata.is_normalized("NFC", text)


def is_line(text, limit):
    return text != "" and is_paragraph(text, limit, line_feeds=False)


def epoch_is_usable(epoch):
    authorities, timers = epoch["authorities"], epoch["timers"]
    return (
        1 <= len(authorities) <= 100
        and len(authorities) // 2 < epoch["quorum"] <= len(authorities)
        and are_distinct([one["name"] for one in authorities])
        and len({one["key"] for one in authorities}) == len(authorities)
        and all(map(is_named_key, authorities))
        and epoch["leader"] != ("round robin", 0)
        and 0 < timers["leader_timeout"] <= timers["view_timeout"] <= timers["timeout_max"]
        and timers["standstill"] > 0
    )


def is_named_key(one):
    return is_line(one["name"], 100) and ed25519.usable_key(one["key"]) is not None


def genesis_is_usable(genesis):
    return (
        is_line(genesis["network"], 100)
        and epoch_is_usable(genesis["epoch"])
        and genesis["epoch"]["number"] == 0
        and genesis["partitions"] >= 1
        and 1 <= len(genesis["officers"]) <= 64
        and all(map(is_named_key, genesis["officers"]))
    )


RANKED = ("instant-runoff", "scottish-stv", "wigm-stv", "meek-stv", "schulze", "ranked-pairs", "borda")
TAKE_EQUALS = ("schulze", "ranked-pairs", "borda")
OF_LISTS = ("dhondt", "sainte-lague")


def form_of(contest):
    method = contest["method"][0]
    return "ranking" if method in RANKED else "scores" if method == "score" else "marks"


def contest_is_acceptable(contest, allows_vacancies):
    options, form, method = contest["options"], form_of(contest), contest["method"][0]
    withdrawn, thresholds = contest["withdrawn"], contest["thresholds"]
    demands = thresholds["majority"] != "most-votes" or thresholds["quorum_percent"] > 0
    return (
        is_line(contest["title"], 300)
        and 1 <= len(options) <= (200 if form == "ranking" else 1000)
        and all(is_line(option["name"], 300) and is_paragraph(option["description"], 4000) for option in options)
        and are_distinct([option["name"] for option in options])
        and 1 <= contest["min"] <= contest["max"] <= len(options)
        and 1 <= contest["seats"] <= (1000 if method in OF_LISTS or allows_vacancies else len(options))
        and (method != "instant-runoff" or contest["seats"] == 1)
        and (method not in OF_LISTS or contest["max"] == 1)
        and (1 <= contest["max_score"] <= 100 if form == "scores" else contest["max_score"] == 0)
        and (not demands or method in ("plurality", "approval", "score"))
        and not (thresholds["ties_fail"] and method in OF_LISTS)
        and not (thresholds["ties_fail"] and thresholds["ties_as_listed"])
        and (not thresholds["no_opinion"] or method in ("schulze", "ranked-pairs"))
        and (not thresholds["stages_ignored"] or method in ("instant-runoff", "scottish-stv", "wigm-stv"))
        and thresholds["quorum_percent"] <= 100
        and all(left < right for left, right in zip(withdrawn, withdrawn[1:]))
        and all(place < len(options) for place in withdrawn)
        and len(withdrawn) < len(options)
    )


def contest_is_winnable(contest):
    """Whether ballots have enough votes for every winner to reach the majority: over half, or two thirds."""
    majority, seats, votes = contest["thresholds"]["majority"], min(contest["seats"], len(contest["options"])), contest["max"]
    if majority == "absolute" and form_of(contest) == "scores":
        return False
    return {"most-votes": True, "two-thirds": 2 * seats <= 3 * votes}.get(majority, seats < 2 * votes)


def definition_is_acceptable(definition, with_vacancies=()):
    return (
        is_line(definition["title"], 300)
        and is_paragraph(definition["description"], 4000)
        and is_line(definition["created_by"], 300)
        and 1 <= len(definition["contests"]) <= 50
        and all(contest_is_acceptable(contest, at in with_vacancies) for at, contest in enumerate(definition["contests"]))
        and definition["opens_at"] < definition["closes_at"] <= 253_402_300_799_999
        and ed25519.usable_key(definition["registrar"]) is not None
        and len(DEFINITION.write(definition)) <= DEFINITION.limit
    )


def tiers_of(ranking):
    """The ranks of a ranking, each a list of options; None if the ranking is not canonical."""
    tiers = []
    for entry in ranking:
        option, equal = entry & 0x7FFF, entry >= 0x8000
        if equal and (not tiers or not tiers[-1] or option == SKIPPED or option <= tiers[-1][-1]):
            return None
        if equal:
            tiers[-1].append(option)
        else:
            tiers.append([] if option == SKIPPED else [option])
    return None if tiers and not tiers[-1] else tiers


def check_ranking(ranking, contest):
    tiers = tiers_of(ranking)
    if tiers is None:
        raise Refused("marks_out_of_order")
    if not all(tiers):
        raise Refused("rank_skipped")
    if any(len(tier) > 1 for tier in tiers) and contest["method"][0] not in TAKE_EQUALS:
        raise Refused("ranks_shared")
    named = sorted(option for tier in tiers for option in tier)
    if len(set(named)) < len(named):
        raise Refused("ranked_twice")
    return named


def check_selection(selection, contest):
    kind, said = selection
    if kind == "blank":
        if not contest["allow_blank"]:
            raise Refused("blank_not_allowed")
        return
    if kind == "sealed":
        raise Refused("sealed_ballot")
    if kind != form_of(contest):
        raise Refused("wrong_form")
    if kind == "scores":
        if any(one["score"] > contest["max_score"] for one in said):
            raise Refused("score_too_high")
        named = [one["option"] for one in said]
    else:
        named = check_ranking(said, contest) if kind == "ranking" else said
    if any(left >= right for left, right in zip(named, named[1:])):
        raise Refused("marks_out_of_order")
    if any(option >= len(contest["options"]) for option in named):
        raise Refused("unknown_option")
    if any(option in contest["withdrawn"] for option in named):
        raise Refused("option_withdrawn")
    if len(named) > contest["max"]:
        raise Refused("overvote")
    if len(named) < contest["min"]:
        raise Refused("undervote")


def partition_of(pseudonym, partitions):
    return int.from_bytes(parts("voting/partition/v1", pseudonym)[:8], "big") % partitions


def chain_of(election_id):
    """The number of the chain that an election's id names."""
    mask = parts("voting/election-chain/v1", election_id[:10])[:6]
    number = int.from_bytes(election_id[10:], "big") ^ int.from_bytes(mask, "big")
    return number if number < CHAINS_MAX else 0


def may_hold(genesis, partition, election_id):
    """Whether an election may be on this chain."""
    return partition < genesis["partitions"] if genesis["partitions"] > 1 else partition == chain_of(election_id)


# The count, section 15

COUNTS = ("ballots", "weight", "blank", "undervotes", "overvotes")


def empty_tally(definition):
    return [{"options": [0] * len(contest["options"]), "rankings": {}, **dict.fromkeys(COUNTS, 0)}
            for contest in definition["contests"]]


def points(kind, said):
    """Returns the points per option of a ballot of weight 1, and the number of options that it names."""
    if kind == "marks":
        return [(option, 1) for option in said], len(said)
    if kind == "scores":
        return [(one["option"], one["score"]) for one in said], len(said)
    first = tiers_of(said)[0]
    return [(first[0], 1)] if len(first) == 1 else [], len(said)


def change_tally(tally, definition, selections, weights, sign):
    """Adds (sign 1) or takes back (sign -1) a ballot. It has a weight for each contest, which is 0 where it is absent."""
    for sums, contest, selection, weight in zip(tally, definition["contests"], selections, weights):
        if weight > 0:
            change_sums(sums, contest, selection, weight, sign)


def change_sums(sums, contest, selection, weight, sign):
    kind, said = selection
    if sums["weight"] + sign * weight > SUM_MAX:
        raise Refused("tally_overflow")
    sums["ballots"] += sign
    sums["weight"] += sign * weight
    if kind == "blank":
        sums["blank"] += sign * weight
        return
    added, named = points(kind, said)
    if named < contest["max"]:
        sums["undervotes"] += sign * weight
    for option, more in added:
        sums["options"][option] += sign * weight * more
        if sums["options"][option] > SUM_MAX:
            raise Refused("tally_overflow")
    if kind == "ranking":
        key = tuple(said)
        left = sums["rankings"].get(key, 0) + sign * weight
        sums["rankings"] = {**sums["rankings"], key: left}
        if left == 0:
            del sums["rankings"][key]


def make_report(definition, tally, seed, roll):
    contests = enumerate(zip(definition["contests"], tally))
    return {"election": definition["id"], "seed": seed,
            "contests": [contest_report(at, contest, sums, seed, roll, False) for at, (contest, sums) in contests]}


# The state machine of one election, sections 13 and 14

def election_of(entry):
    kind, signed = entry
    return (signed["content"]["ballot"] if kind == "challenge" else signed["content"])["election"]


class Election:
    """One election of a chain; before its definition, `definition` is None.

    Whatever depends on secrecy is in sealed_election.py, section 22 in statutory_election.py, section 23 in meeting.py, and
    sections 30 and 31 in bylaws_election.py. They also have the methods that are only called here.
    """

    def __init__(self, genesis, chain, partition, election_id):
        self.officers = {officer["key"] for officer in genesis["officers"]}
        self.partition, self.partitions = partition, genesis["partitions"]
        self.chain, self.id = chain, election_id
        self.definition = self.context = self.closed_height = self.seed = self.report = None
        self.phase, self.acts, self.roll_size, self.voted, self.frozen = "draft", 0, 0, 0, False
        self.roll_weight, self.is_former = None, False
        self.voters, self.pseudonyms, self.replaced, self.ballots = {}, set(), set(), set()
        self.tally, self.log, self.rules = [], bytes(32), None
        # The entitlements of those who are struck from the roll, by pseudonym.
        self.struck = {}

    def begin(self, height, time, parent_hash):
        self.height, self.time = height, time
        if self.closed_height is not None and self.closed_height == height - 1 and self.seed is None:
            self.seed = parent_hash

    def apply(self, entry, entry_hash):
        kind, signed = entry
        {"act": self.act, "certify": self.certify, "cast": self.cast, "trustee": self.trustee, "challenge": self.challenge,
         "replace": self.replace_key}[kind](
            signed["content"])
        self.extend_log(entry_hash)

    def extend_log(self, entry_hash):
        self.log = parts("voting/election-log/v1", self.log, entry_hash)

    def act(self, act):
        kind, value = act["act"]
        if act["officer"] not in self.officers:
            raise Refused("not_an_officer")
        if self.definition is None and kind not in ("define", "define with terms", "open vote"):
            raise Refused("unknown_election")
        if act["sequence"] != self.acts + 1:
            raise Refused("act_sequence")
        self.perform(kind, value)
        self.acts += 1

    def perform(self, kind, value):
        if kind == "define":
            self.define(value, None)
        elif kind == "define with terms":
            self.define(value["definition"], value["terms"])
        elif kind == "set roll":
            self.set_roll(value, None)
        elif kind == "weigh roll":
            self.set_roll(value["size"], value["weight"])
        elif kind == "advance":
            self.advance(value[0])
        elif kind == "tally":
            self.state_count(value)
        elif kind == "freeze roll":
            self.freeze_roll()
        elif kind == "prolong":
            self.prolong(value)
        elif kind == "restore":
            self.restore(value["until"])
        elif kind == "withdraw":
            self.withdraw(value["contest"], value["option"], value["reason"])
        elif kind == "extend roll":
            self.extend_roll(value["voters"], value["weight"], value["reason"])
        elif kind == "close ceremony phase":
            self.close_ceremony_phase()
        elif kind == "count audiences":
            self.count_audiences(value)
        elif kind == "paper":
            self.paper_step(*value)
        else:
            if self.phase not in ("draft", "ready", "scheduled", "open", "closed"):
                raise Refused("wrong_phase")
            if not is_line(value, 1000):
                raise Refused("invalid_reason")
            self.phase = "cancelled"

    def define(self, definition, terms):
        if self.phase not in ("draft", "ready"):
            raise Refused("wrong_phase")
        if definition["id"] != self.id:
            raise Refused("invalid_definition")
        self.context = self.adopt(definition, terms)
        if self.voters and definition["registrar"] != self.definition["registrar"]:
            raise Refused("wrong_phase")
        self.definition, self.phase, self.closes_at = definition, "draft", definition["closes_at"]
        self.rules = definition
        self.tally = empty_tally(self.statutes.tallied)

    def certified_weight(self):
        return sum(voter["weight"] for voter in self.voters.values())

    def check_roll(self, size, weight):
        """Checks that the contests' rules can be applied to this roll."""
        contests = self.definition["contests"]
        if weight is not None:
            if not all(map(contest_is_winnable, contests)):
                raise Refused("invalid_definition")
        elif any(one["thresholds"]["quorum_of_weight"] and one["thresholds"]["quorum_percent"] > 0 for one in contests):
            raise Refused("roll_not_weighed")

    def set_roll(self, size, weight):
        if self.phase not in ("draft", "ready", "scheduled"):
            raise Refused("wrong_phase")
        if self.frozen:
            raise Refused("roll_frozen")
        if size < len(self.voters):
            raise Refused("roll_below_certified")
        if size == 0 and self.phase != "draft":
            raise Refused("empty_roll")
        if weight is not None and weight < self.certified_weight() + size - len(self.voters):
            raise Refused("roll_below_weight")
        self.check_weight(weight)
        if self.phase != "draft":
            self.check_roll(size, weight)
        self.roll_size, self.roll_weight = size, weight

    def freeze_roll(self):
        if self.phase not in ("draft", "ready", "scheduled"):
            raise Refused("wrong_phase")
        if self.frozen:
            raise Refused("roll_frozen")
        if not self.voters:
            raise Refused("empty_roll")
        weight = None if self.roll_weight is None else self.certified_weight()
        self.check_roll(len(self.voters), weight)
        self.roll_size, self.roll_weight, self.frozen = len(self.voters), weight, True

    def prolong(self, until):
        if self.phase not in ("scheduled", "open"):
            raise Refused("wrong_phase")
        if self.definition["timing"][0] == "fixed" and self.time >= self.closes_at:
            raise Refused("close_passed")
        self.move_close(until)

    def restore(self, until):
        if self.phase in ("published", "cancelled") or (until is not None and self.phase not in ("scheduled", "open")):
            raise Refused("wrong_phase")
        if until is not None:
            self.move_close(until)

    def move_close(self, until):
        if not self.closes_at < until <= 253_402_300_799_999:
            raise Refused("close_not_later")
        self.closes_at = until

    def withdraw(self, contest, option, reason):
        if self.phase not in ("scheduled", "open", "closed"):
            raise Refused("wrong_phase")
        contests = list(self.rules["contests"])
        if contest >= len(contests) or option >= len(contests[contest]["options"]):
            raise Refused("unknown_option")
        withdrawn = contests[contest]["withdrawn"]
        if option in withdrawn:
            raise Refused("option_withdrawn")
        needed = 1 if self.phase == "closed" else contests[contest]["min"]
        if len(contests[contest]["options"]) - len(withdrawn) - 1 < needed:
            raise Refused("too_few_stand")
        if not is_line(reason, 1000):
            raise Refused("invalid_reason")
        contests[contest] = {**contests[contest], "withdrawn": sorted([*withdrawn, option])}
        self.rules = {**self.rules, "contests": contests}

    def extend_roll(self, voters, weight, reason):
        if self.phase not in ("scheduled", "open"):
            raise Refused("wrong_phase")
        if self.frozen:
            raise Refused("roll_frozen")
        if not is_line(reason, 1000):
            raise Refused("invalid_reason")
        if not voters <= weight <= voters * 1_000_000_000:
            raise Refused("extension_weight")
        if max(self.roll_size + voters, (self.roll_weight or 0) + weight) >= 1 << 64:
            raise Refused("tally_overflow")
        self.roll_size += voters
        if self.roll_weight is not None:
            self.roll_weight += weight

    def advance(self, to):
        following = dict(zip(PHASES[:6], PHASES[1:7]))
        if following.get(self.phase) != to or to == "tallied":
            raise Refused("wrong_phase")
        if to == "ready":
            if self.roll_size == 0:
                raise Refused("empty_roll")
            self.check_roll(self.roll_size, self.roll_weight)
        if self.definition["timing"][0] == "fixed":
            if to == "open" and self.time < self.definition["opens_at"]:
                raise Refused("too_early")
            if to == "closed" and self.time < self.closes_at:
                raise Refused("too_early")
        self.phase = to
        if to == "closed":
            self.closed_height = self.height

    def roll(self):
        return self.roll_size, self.roll_weight

    def state_count(self, claimed):
        if self.phase != "closed":
            raise Refused("wrong_phase")
        if self.seed is None:
            raise Refused("just_closed")
        for former in (False, True):
            report = self.report_of(self.final_tally(), former)
            if digest(REPORT, report) == claimed:
                self.report, self.is_former, self.phase = report, former, "tallied"
                return
        raise Refused("wrong_report")

    def certify(self, certification):
        voters = certification["voters"]
        if self.definition is None:
            raise Refused("unknown_election")
        if self.partitions > 1 and any(partition_of(voter["pseudonym"], self.partitions) != self.partition for voter in voters):
            raise Refused("other_partition")
        if self.phase not in ("draft", "ready", "scheduled", "open"):
            raise Refused("wrong_phase")
        if certification["registrar"] != self.definition["registrar"]:
            raise Refused("not_the_registrar")
        if self.frozen:
            raise Refused("roll_frozen")
        if not 1 <= len(voters) <= 800:
            raise Refused("certification_size")
        without_key = [entitlement % 2**32 for voter, entitlement in self.struck.items() if voter not in self.pseudonyms]
        if len(self.voters) + len(without_key) + len(voters) > self.roll_size:
            raise Refused("roll_full")
        for voter in voters:
            if not self.statutes.is_entitlement(voter["weight"]):
                raise Refused("invalid_weight")
            if ed25519.usable_key(voter["key"]) is None:
                raise Refused("invalid_key")
            self.check_not_struck(voter["pseudonym"])
            if voter["pseudonym"] in self.pseudonyms:
                raise Refused("already_certified")
            if self.is_in_use(voter["key"]):
                raise Refused("key_in_use")
            self.pseudonyms.add(voter["pseudonym"])
            self.voters[voter["key"]] = {"pseudonym": voter["pseudonym"], "entitlement": voter["weight"], "weight": voter["weight"] % 2**32,
                                         "counted": None, "replaceable": self.replacements_now()}
        unknown = self.roll_size - len(self.voters) - len(without_key)
        if self.roll_weight is not None and self.certified_weight() + sum(without_key) + unknown > self.roll_weight:
            raise Refused("roll_outweighed")

    def check_not_struck(self, pseudonym):
        if pseudonym in self.struck:
            raise Refused("voter_struck")

    def is_in_use(self, key):
        return key in self.voters or key in self.replaced

    def voter_of(self, key):
        if key in self.replaced:
            raise Refused("key_replaced")
        if key not in self.voters:
            raise Refused("key_not_certified")
        return self.voters[key]

    def replacements_now(self):
        """How many replacements a voter gets who is certified now. In a phase that gives none, no key can be replaced."""
        return 20 if self.phase == "open" else 0

    def has_voted_in_person(self, voter):
        return voter["counted"] is not None

    def replace_key(self, replacement):
        if self.definition is None:
            raise Refused("unknown_election")
        if self.replacements_now() == 0:
            raise Refused("wrong_phase")
        if replacement["registrar"] != self.definition["registrar"]:
            raise Refused("not_the_registrar")
        voter = self.voter_of(replacement["from"])
        self.check_not_struck(voter["pseudonym"])
        if self.has_voted_in_person(voter) and self.definition["revote"][0] == "first":
            raise Refused("already_voted")
        if voter["replaceable"] == 0:
            raise Refused("key_stays")
        if ed25519.usable_key(replacement["to"]) is None:
            raise Refused("invalid_key")
        if self.is_in_use(replacement["to"]):
            raise Refused("key_in_use")
        del self.voters[replacement["from"]]
        self.replaced.add(replacement["from"])
        self.voters[replacement["to"]] = {**voter, "replaceable": voter["replaceable"] - 1}

    def cast(self, ballot):
        ballot_hash = digest(BALLOT, ballot)
        if self.definition is None:
            raise Refused("unknown_election")
        if ballot_hash in self.ballots:
            raise Refused("duplicate_ballot")
        if self.phase != "open":
            raise Refused("wrong_phase")
        if ballot["context"] != self.context:
            raise Refused("wrong_context")
        voter = self.admit(ballot)
        self.count(ballot, voter)
        self.voted += voter["counted"] is None
        voter["counted"] = ballot
        self.ballots.add(ballot_hash)

    def admit(self, ballot):
        """Checks a ballot's key and sequence, and returns the voter for whom it counts."""
        voter = self.voter_of(ballot["voter"])
        self.check_not_struck(voter["pseudonym"])
        if ballot["sequence"] == 0:
            raise Refused("stale_sequence")
        self.check_later(ballot, voter)
        return voter

    def check_later(self, ballot, voter):
        before = voter["counted"]
        if before is not None:
            if self.definition["revote"][0] == "first":
                raise Refused("already_voted")
            if ballot["sequence"] <= before["sequence"]:
                raise Refused("stale_sequence")

    def count(self, ballot, voter):
        if len(ballot["selections"]) != len(self.definition["contests"]):
            raise Refused("wrong_contests")
        weights = self.statutes.weights(voter["entitlement"])
        for selection, contest, bylaws, weight in zip(ballot["selections"], self.rules["contests"], self.statutes.bylaws, weights):
            if weight > 0:
                bylaws.check_selection(selection, contest["withdrawn"])
        self.take_back(voter)
        self.statutes.change_tally(self.tally, ballot, voter["entitlement"], 1)

    def take_back(self, voter):
        """Subtracts the voter's counted ballot, if there is one."""
        if voter["counted"] is not None:
            self.statutes.change_tally(self.tally, voter["counted"], voter["entitlement"], -1)

    def digest(self):
        return digest(SUMMARY, {
            "id": self.id, "context": self.context, "phase": (self.phase, None), "acts": self.acts, "roll_size": self.roll_size,
            "certified": len(self.voters), "ballots": len(self.ballots), "voted": self.voted, "log": self.log,
        })
