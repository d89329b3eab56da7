"""What secrecy adds to the state machine of rules.py: docs/SPEC.md, sections 13, 21.1 and 21.4."""

from typing import Any

from ceremony import SHORT, Ceremony
from charter import Charter
from encoding import EPOCH, VOTER, digest, leaf, merkle_root
from epochs import Epochs
from notation import Fields, Seal, base_hash, election_hash, parameters_hash, refuse_unless
from rules import Election, Refused
from sealed_box import SealedBox
from statutes import Statutes, weight_of
from sums import TOTAL_MAX

MIXED_VOTERS_MAX = 100_000


class SealableElection(Election):
    """An election, open or sealed. It can be defined again until it is scheduled, and may change from one to the other."""

    charter: Charter

    def __init__(self, genesis: Fields, epochs: Epochs, partition: int, election_id: bytes) -> None:
        super().__init__(genesis, epochs.chain, partition, election_id)
        self.epochs = epochs
        self.version = 1
        self.recorded: set[bytes] = set()
        self.ceremony: Ceremony | None = None
        self.box: SealedBox | None = None

    @property
    def statutes(self) -> Statutes:
        return self.charter.statutes

    def begin(self, height: int, time: int, parent_hash: bytes) -> None:
        super().begin(height, time, parent_hash)
        if self.box:
            self.box.mix_steps_in_block = 0

    def apply(self, entry: tuple[str, Fields], entry_hash: bytes) -> None:
        if entry[0] in ("trustee", "challenge"):
            refuse_unless(self.definition is not None, "unknown_election")
            refuse_unless(entry[0] == "challenge" or self.charter.is_sealed, "not_sealed")
            refuse_unless(entry_hash not in self.recorded, "duplicate_ballot")
            self.recorded.add(entry_hash)
        super().apply(entry, entry_hash)

    def adopt(self, definition: Fields, terms: list[tuple[str, Any]] | None) -> bytes:
        """Takes the charter of a define, and returns its context. `terms` is None for the act of version 1."""
        self.charter, self.ceremony = Charter(definition, terms or []), None
        refuse_unless(self.charter.is_acceptable() and (self.charter.version == 1) == (terms is None), "invalid_definition")
        self.version = max(self.version, self.charter.version)
        return self.charter.context(self.chain)

    def check_weight(self, weight: int | None) -> None:
        if self.charter.is_sealed and weight is not None:
            highest = max(1, *(contest["max_score"] for contest in self.charter.definition["contests"]))
            refuse_unless(weight <= TOTAL_MAX // highest, "sealed_weight")

    def check_roll(self, size: int, weight: int | None) -> None:
        refuse_unless(not self.charter.is_sealed or size >= self.charter.board["min_ballots"], "roll_below_min_ballots")
        super().check_roll(size, weight)
        self.check_weight(weight)
        self.check_mixable(size, weight in (None, size) and self.certified_weight() == len(self.voters))

    def check_mixable(self, size: int, all_weigh_one: bool) -> None:
        if self.charter.is_mixed:
            refuse_unless(size <= MIXED_VOTERS_MAX, "mix_roll")
            refuse_unless(all_weigh_one or not self.charter.needs_equal_weights, "mix_weight")

    def extend_roll(self, voters: int, weight: int, reason: str) -> None:
        super().extend_roll(voters, weight, reason)
        self.check_weight(self.roll_weight)
        self.check_mixable(self.roll_size, weight == voters)

    def certify(self, certification: Fields) -> None:
        super().certify(certification)
        self.check_weight(self.certified_weight())
        all_weigh_one = all(weight_of(voter["weight"]) == 1 for voter in certification["voters"])
        refuse_unless(all_weigh_one or not self.charter.needs_equal_weights, "mix_weight")

    def advance(self, to: str) -> None:
        super().advance(to)
        if self.charter.is_sealed and to == "ready":
            self.ceremony = self.charter.shared_key or Ceremony(self.setup())
        elif self.ceremony and to == "scheduled":
            self.fix_seal(self.ceremony)
        elif to == "closed" and self.statutes.precedence is None and not self.statutes.allow_striking:
            self.fix_ballots()

    def fix_ballots(self) -> None:
        if self.box:
            self.box.fix([(voter["counted"], voter["entitlement"]) for _, voter in self.by_pseudonym() if voter["counted"]])

    def setup(self) -> Fields:
        keys, attempt = self.charter.trustee_keys, self.acts + 1 + (SHORT if self.charter.has_short_ceremony else 0)
        threshold = self.charter.board["threshold"]
        return {"trustees": len(keys), "threshold": threshold, "context": self.context, "attempt": attempt, "keys": keys}

    def close_ceremony_phase(self) -> None:
        refuse_unless(self.phase == "ready", "wrong_phase")
        if self.ceremony is None:
            raise Refused("not_sealed")
        refuse_unless(self.ceremony.phase != "done", "wrong_phase")
        self.ceremony.close()

    def fix_seal(self, ceremony: Ceremony) -> None:
        self.check_weight(self.certified_weight())
        refuse_unless(ceremony.phase == "done", "ceremony_unfinished")
        base = base_hash(parameters_hash(ceremony.setup["trustees"], ceremony.threshold), self.charter.context(self.chain))
        voters = ({**voter, "key": key, "weight": voter["entitlement"]} for key, voter in self.by_pseudonym())
        roll_root = merkle_root([leaf(VOTER.write(voter)) for voter in voters])
        key, epoch = ceremony.election_key(), digest(EPOCH, self.epochs.at(self.height))
        seal = Seal(election_hash(base, key.encoding, ceremony.transcript(), roll_root, epoch), key, ceremony.trustee_keys())
        self.box, self.context = SealedBox(self.charter, seal), seal.ballot_context()

    def by_pseudonym(self) -> list[tuple[bytes, Fields]]:
        return sorted(self.voters.items(), key=lambda item: item[1]["pseudonym"])

    def count(self, ballot: Fields, voter: Fields) -> None:
        if self.box:
            self.box.cast(ballot, voter["entitlement"])
            self.take_back(voter)
        else:
            super().count(ballot, voter)

    def take_back(self, voter: Fields) -> None:
        if self.box is None:
            super().take_back(voter)
        elif voter["counted"] is not None:
            self.box.change(self.box.sums, voter["counted"], voter["entitlement"], -1)

    def challenge(self, challenge: Fields) -> None:
        refuse_unless(self.phase == "open", "wrong_phase")
        self.voter_of(challenge["ballot"]["voter"])
        if self.box is None:
            raise Refused("not_sealed")
        self.box.challenge(challenge["ballot"], challenge["opening"])

    def trustee(self, act: Fields) -> None:
        kind, step = act["step"]
        refuse_unless(self.phase == ("ready" if kind == "ceremony" else "closed"), "wrong_phase")
        if kind != "ceremony":
            self.check_paper_complete()
        refuse_unless(act["trustee"] in self.charter.trustee_keys, "not_a_trustee")
        trustee = self.charter.trustee_keys.index(act["trustee"]) + 1
        if kind == "ceremony":
            assert self.ceremony, "a sealed election that is ready has a ceremony"
            refuse_unless(step["message"]["trustee"] == trustee, "not_a_trustee")
            self.ceremony.receive(step)
            return
        assert self.box, "a sealed election that is closed has a seal"
        if kind == "mix":
            self.box.mix(step[0], step[1], trustee, self.time)
        else:
            self.box.decrypt(step, trustee)

    def check_paper_complete(self) -> None:
        """Without paper, there is nothing to wait for."""

    def final_tally(self) -> list[Fields]:
        if self.box is None:
            return list(self.tally)
        tally = self.box.tally or self.box.undecrypted
        if tally is None:
            raise Refused("not_decrypted")
        return tally
