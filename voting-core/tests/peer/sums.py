"""The encrypted sums and their decryption: docs/SPEC.md, section 20.4."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from math import isqrt, prod

from encoding import U16, U64, sealed_hash
from notation import Ciphertext, Fields, Seal, challenge, number, point, refuse_unless
from ristretto import NEUTRAL, ORDER, G, Point, combine
from rules import Refused
from shapes import Shape, Summed

TOTAL_MAX = 10**8

# One trustee's M, by contest and ciphertext.
Shares = list[list[Point]]


@dataclass
class Sums:
    """A and B, by contest and ciphertext. Further sums follow. A mixed contest has none, nor has a sum without votes."""

    highest_values: list[list[int]]
    contests: list[list[Ciphertext]]
    ballots: int = 0
    weight: int = 0

    @staticmethod
    def empty(shapes: Sequence[Shape | None]) -> "Sums":
        highest_values = [shape.highest_values() if isinstance(shape, Summed) else [] for shape in shapes]
        return Sums(highest_values, [[Ciphertext(NEUTRAL, NEUTRAL) for _ in contest] for contest in highest_values])

    def change(self, ballot: Fields, weight: int, weights: list[int], sign: int) -> None:
        """Adds (sign 1) or takes back (sign -1) a verified ballot. `weights` are by contest, and 0 where it is absent."""
        self.ballots += sign
        self.weight += sign * weight
        step = Point.__add__ if sign > 0 else Point.__sub__
        for sums, (_, selection), factor in zip(self.contests, ballot["selections"], weights, strict=True):
            for at, before in enumerate(sums if factor else ()):
                alpha, beta = Ciphertext.read(selection["options"][at])
                sums[at] = Ciphertext(step(before.alpha, factor * alpha), step(before.beta, factor * beta))

    def skip(self, contests: Collection[int]) -> None:
        for contest in contests:
            self.highest_values[contest], self.contests[contest] = [], []

    def aggregate(self, seal: Seal) -> bytes:
        contests = (b"".join(alpha.encoding + beta.encoding for alpha, beta in sums) for sums in self.contests)
        return sealed_hash(
            "voting/sealed-aggregate/v1", seal.election_hash, U64.write(self.ballots), U64.write(self.weight), *contests
        )

    def verified_shares(self, partial: Fields, seal: Seal) -> Shares:
        refuse_unless(partial["aggregate"] == self.aggregate(seal), "sealed_decryption_sums")
        refuse_unless(list(map(len, partial["contests"])) == list(map(len, self.contests)), "sealed_decryption_sums")
        return [
            [self.verified_share(share, contest, at, partial["trustee"], seal) for at, share in enumerate(shares)]
            for contest, shares in enumerate(partial["contests"])
        ]

    def verified_share(self, share: Fields, contest: int, at: int, trustee: int, seal: Seal) -> Point:
        (alpha, beta), trustee_key = self.contests[contest][at], seal.trustee_keys[trustee]
        m, a, b = (point(share[name], "sealed_decryption_proof") for name in ("share", "a", "b"))
        points = [trustee_key.encoding, alpha.encoding, beta.encoding, share["share"], share["a"], share["b"]]
        c = challenge("voting/sealed-decryption-proof/v1", seal.election_hash, *map(U16.write, (contest, at, trustee)), *points)
        v = number(share["response"])
        refuse_unless(a == combine([(v, G), (c, trustee_key)]) and b == combine([(v, alpha), (c, m)]), "sealed_decryption_proof")
        return m

    def totals(self, shares: dict[int, Shares]) -> list[list[int]]:
        def total(contest: int, at: int) -> int:
            plain = plaintext(self.contests[contest][at], {trustee: own[contest][at] for trustee, own in shares.items()})
            return logarithm(plain, min(self.weight * self.highest_values[contest][at], TOTAL_MAX))

        return [[total(contest, at) for at in range(len(sums))] for contest, sums in enumerate(self.contests)]


def plaintext(ciphertext: Ciphertext, shares: dict[int, Point]) -> Point:
    """β − Σ λ_l M_l, from the shares of t trustees."""
    return ciphertext.beta - combine((lagrange(trustee, shares), share) for trustee, share in shares.items())


def lagrange(trustee: int, trustees: Collection[int]) -> int:
    return prod(other * pow(other - trustee, -1, ORDER) for other in trustees if other != trustee) % ORDER


def logarithm(target: Point, most: int) -> int:
    """The T ≤ most with TG = target, by baby steps and giant steps."""
    stride = isqrt(most) + 1
    small, multiple = {}, NEUTRAL
    for value in range(stride):
        small[multiple.encoding] = value
        multiple += G
    for base in range(0, most + 1, stride):
        if (rest := small.get(target.encoding)) is not None and base + rest <= most:
            return base + rest
        target -= multiple
    raise Refused("decryption_failed")
