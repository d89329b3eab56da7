"""The ballots of a sealed election, from the seal to the tally: docs/SPEC.md, sections 13, 21.5, 21.6, 22.2 and 30.4."""

from collections import Counter

import rankings
import sealed_ballots
from charter import Charter
from encoding import BALLOT, digest
from headcount import Headcount
from mix import ContestMix
from notation import Fields, Seal, refuse_unless
from rules import empty_tally
from shapes import Mixed
from shuffle import CiphertextList
from statutes import is_in, weight_of
from sums import Shares, Sums

CHALLENGES_PER_KEY = 20
CIPHERTEXT_ID_BYTES = 16
MIX_STEPS_PER_BLOCK = 4


class SealedBox:
    def __init__(self, charter: Charter, seal: Seal) -> None:
        self.charter, self.seal, self.shapes = charter, seal, charter.shapes
        self.threshold: int = charter.board["threshold"]
        self.sums = Sums.empty(charter.shapes_of_sums)
        self.seen: set[bytes] = set()
        self.opened: set[bytes] = set()
        self.opened_by = Counter[bytes]()
        self.turnouts: list[Headcount] = []
        self.skipped: set[int] = set()
        self.mixes: dict[int, ContestMix] = {}
        self.mix_steps_in_block = 0
        self.decryptions: dict[int, Shares] = {}
        self.tally: list[Fields] | None = None
        self.undecrypted: list[Fields] | None = None

    def cast(self, ballot: Fields, entitlement: int) -> None:
        self.check_fresh(ballot)
        sealed_ballots.verify(ballot, self.seal, self.shapes, self.charter.statutes.restricted)
        self.change(self.sums, ballot, entitlement, 1)

    def change(self, sums: Sums, ballot: Fields, entitlement: int, sign: int) -> None:
        selections, weights = self.charter.statutes.spread(ballot, entitlement)
        sums.change({"selections": selections}, weight_of(entitlement), weights, sign)

    def challenge(self, ballot: Fields, opening: Fields) -> None:
        self.check_fresh(ballot)
        refuse_unless(self.opened_by[ballot["voter"]] < CHALLENGES_PER_KEY, "too_many_challenges")
        sealed_ballots.check_opening(ballot, opening, self.seal, self.shapes, self.charter.statutes.restricted)
        self.opened.add(digest(BALLOT, ballot))
        self.opened_by[ballot["voter"]] += 1

    def check_fresh(self, ballot: Fields) -> None:
        refuse_unless(digest(BALLOT, ballot) not in self.opened, "ballot_voided")
        for option in (option for kind, said in ballot["selections"] if kind == "sealed" for option in said["options"]):
            name = option["alpha"][:CIPHERTEXT_ID_BYTES]
            refuse_unless(name not in self.seen, "ciphertext_seen")
            self.seen.add(name)

    def fix(self, counted: list[tuple[Fields, int]]) -> None:
        """Skips contests and makes the first lists. The counted ballots, with their entitlements, ascend by pseudonym."""
        statutes = self.charter.statutes
        weights = [statutes.all_weights(entitlement) for _, entitlement in counted]
        self.turnouts = [Headcount.of(own[at] for own in weights) for at in range(len(statutes.sums))]
        least, further = self.charter.board["min_ballots"], list(enumerate(statutes.sums))[len(self.shapes) :]
        self.skipped = {at for at in statutes.restricted if self.turnouts[at].voters < least}
        for at in set(range(len(self.shapes))) - statutes.restricted:
            groups = [part["audience"] for _, part in further if part["contest"] == at and part["has_votes"]]
            groups = [audience for audience in groups if audience is not None]
            classes = Counter(tuple(is_in(entitlement, audience) for audience in groups) for _, entitlement in counted)
            if groups and any(size < least for size in classes.values()):
                self.skipped.add(at)
        self.skipped |= {index for index, part in further if part["contest"] in self.skipped or self.turnouts[index].voters == 0}
        self.sums.skip(self.skipped)
        for at, shape in enumerate(self.shapes):
            if isinstance(shape, Mixed) and at not in self.skipped:
                rows = [ballot["selections"][at][1] for (ballot, _), own in zip(counted, weights, strict=True) if own[at]]
                ciphertexts = [option for row in rows for option in row["options"]]
                self.mixes[at] = ContestMix(CiphertextList(rankings.width(shape.contest), ciphertexts), self.seal, self.threshold)

    def skip_all(self) -> None:
        """The tally then needs no decryption."""
        self.skipped, self.mixes = set(range(len(self.turnouts))), {}
        self.sums.skip(self.skipped)
        self.undecrypted = empty_tally(self.charter.statutes.tallied)
        for sums, (ballots, weight) in zip(self.undecrypted[: len(self.shapes)], self.turnouts, strict=False):
            sums.update(ballots=ballots, weight=weight, overvotes=weight)

    def mix(self, kind: str, step: Fields, trustee: int, time: int) -> None:
        refuse_unless(self.tally is None, "already_decrypted")
        self.check_may_decrypt(trustee)
        refuse_unless(step["contest"] in self.mixes, "mix_contest")
        refuse_unless(self.mix_steps_in_block < MIX_STEPS_PER_BLOCK, "mix_block_full")
        self.mixes[step["contest"]].receive(kind, step, trustee, time)
        self.mix_steps_in_block += 1

    def decrypt(self, partial: Fields, trustee: int) -> None:
        refuse_unless(self.tally is None, "already_decrypted")
        refuse_unless(partial["trustee"] == trustee, "not_a_trustee")
        refuse_unless(trustee not in self.decryptions, "sealed_decryption_twice")
        self.check_may_decrypt(trustee)
        refuse_unless(all(mix.decrypting().has_all_of(trustee) for mix in self.mixes.values()), "mix_unfinished")
        self.decryptions[trustee] = self.sums.verified_shares(partial, self.seal)
        if len(self.decryptions) == self.threshold:
            self.tally = self.decrypted_tally()

    def check_may_decrypt(self, trustee: int) -> None:
        refuse_unless(self.sums.ballots >= self.charter.board["min_ballots"], "too_few_ballots")
        refuse_unless(trustee in self.seal.trustee_keys, "sealed_decryption_trustee")

    def decrypted_tally(self) -> list[Fields]:
        tally: list[Fields] = empty_tally(self.charter.statutes.tallied)
        for at, (shape, totals) in enumerate(zip(self.charter.shapes_of_sums, self.sums.totals(self.decryptions), strict=True)):
            ballots, weight = self.turnouts[at]
            if shape is None:
                continue
            if at in self.skipped:
                tally[at].update(ballots=ballots, weight=weight, overvotes=weight)
            elif isinstance(shape, Mixed):
                tally[at] = rankings.tally_rows(self.mixes[at].decrypting().rows(), shape.contest)
            else:
                options, blank = totals[: shape.options], sum(totals[shape.options :])
                tally[at].update(options=options, blank=blank, ballots=ballots, weight=weight)
        return tally
