"""Verifies sealed ballots and their openings: docs/SPEC.md, sections 20.2, 21.4 and 30.3."""

from collections.abc import Collection, Iterator
from itertools import islice
from typing import NamedTuple

from encoding import U16, U32
from notation import Ciphertext, Fields, Seal, challenge, joined, key, number, point, refuse_unless
from rankings import decode_row
from ristretto import NEUTRAL, ORDER, G, Point, combine
from shapes import Mixed, Shape, Summed, limit_branches
from statutes import ABSENT


class Equation(NamedTuple):
    """A commitment, the terms that must add up to it, and the refusal if they do not."""

    commitment: Point
    terms: list[tuple[int, Point]]
    code: str


def answers(ballot: Fields, restricted: Collection[int], code: str) -> dict[int, Fields]:
    """The sealed selections by contest. Only the `restricted` contests, which have an audience, may be absent."""
    given = {at: selection for at, selection in enumerate(ballot["selections"]) if not (at in restricted and selection == ABSENT)}
    refuse_unless(all(kind == "sealed" for kind, _ in given.values()), code)
    return {at: selection for at, (_, selection) in given.items()}


def verify(ballot: Fields, seal: Seal, shapes: list[Shape], restricted: Collection[int] = ()) -> None:
    refuse_unless(ballot["context"] == seal.ballot_context(), "sealed_election")
    refuse_unless(len(ballot["selections"]) == len(shapes), "sealed_contests")
    contests = [(at, selection, shapes[at]) for at, selection in answers(ballot, restricted, "sealed_open").items()]
    for _, selection, shape in contests:
        check_form(selection, shape)
    proof_hash = seal.proof_hash(ballot["voter"], ballot["sequence"])
    equations: list[Equation] = []
    for at, selection, shape in contests:
        place = [proof_hash, U16.write(at)]
        if isinstance(shape, Mixed):
            equations += knowledge_equations(selection["options"], place, seal.key)
        else:
            equations += summed_equations(selection, shape, place, seal.key)
    for commitment, terms, code in equations:
        refuse_unless(commitment == combine(terms), code)


def check_form(selection: Fields, shape: Shape) -> None:
    branches = [highest + 1 for highest in shape.highest_values()]
    refuse_unless(len(selection["options"]) == len(branches), "sealed_options")
    refuse_unless([len(option["range"]) for option in selection["options"]] == branches, "sealed_form")
    limit, expected = selection["limit"], limit_branches(shape)
    refuse_unless(len(limit or ()) == expected and (limit is None) == (expected == 0), "sealed_form")


def summed_equations(selection: Fields, shape: Summed, place: list[bytes], election_key: Point) -> Iterator[Equation]:
    """Checks the points and challenges of a contest, and yields what is left to check."""
    ciphertexts = []
    for at, (option, highest) in enumerate(zip(selection["options"], shape.highest_values(), strict=True)):
        ciphertexts.append(Ciphertext(key(option["alpha"]), key(option["beta"])))
        bounds = [U32.write(0), U32.write(highest)]
        statement = [*place, U16.write(at), *bounds, election_key.encoding, option["alpha"], option["beta"]]
        check_challenges(option["range"], "voting/sealed-option/v1", statement, "sealed_range")
        yield from range_equations(option["range"], 0, ciphertexts[-1], election_key, "sealed_range")
    branches = iter(selection["limit"] or ())
    if proof := list(islice(branches, len(shape.limit_values() or ()))):
        points = [option[half] for option in selection["options"] for half in ("alpha", "beta")]
        statement = [*place, U32.write(shape.low), U32.write(shape.high), election_key.encoding, *points]
        check_challenges(proof, "voting/sealed-limit/v1", statement, "sealed_limit")
        alphas, betas = zip(*ciphertexts, strict=True)
        weighted = Ciphertext(*(combine(zip(shape.limit_weights(), half, strict=True)) for half in (alphas, betas)))
        yield from range_equations(proof, shape.low, weighted, election_key, "sealed_limit")
    for at, bound in enumerate(shape.bounds):
        proof, statement = (
            list(islice(branches, bound.most + 1)),
            [*place, U16.write(at), U32.write(bound.most), election_key.encoding],
        )
        for cells in (bound.plus, bound.minus):
            statement.append(U16.write(len(cells)))
            for cell in cells:
                statement += [U16.write(cell), selection["options"][cell]["alpha"], selection["options"][cell]["beta"]]
        check_challenges(proof, "voting/sealed-bound/v8", statement, "sealed_limit")
        halves = (
            sum((half[cell] for cell in bound.plus), NEUTRAL) - sum((half[cell] for cell in bound.minus), NEUTRAL)
            for half in zip(*ciphertexts, strict=True)
        )
        yield from range_equations(proof, 0, Ciphertext(*halves), election_key, "sealed_limit")


def check_challenges(branches: list[Fields], tag: str, statement: list[bytes], code: str) -> None:
    commitments = [branch[name] for branch in branches for name in ("a", "b")]
    for commitment in commitments:
        point(commitment)
    claimed = sum(number(branch["challenge"]) for branch in branches) % ORDER
    refuse_unless(claimed == challenge(tag, *statement, *commitments), code)


def range_equations(branches: list[Fields], low: int, ciphertext: Ciphertext, election_key: Point, code: str) -> Iterator[Equation]:
    for value, branch in enumerate(branches, start=low):
        c, v = number(branch["challenge"]), number(branch["response"])
        yield Equation(point(branch["a"]), [(v, G), (c, ciphertext.alpha)], code)
        yield Equation(point(branch["b"]), [(v, election_key), (c, ciphertext.beta - value * G)], code)


def knowledge_equations(options: list[Fields], place: list[bytes], election_key: Point) -> Iterator[Equation]:
    """The same for a mixed contest, where the voter only proves that they know each r."""
    branches = [option["range"][0] for option in options]
    decoded = [(key(one["alpha"]), key(one["beta"]), point(one["range"][0]["a"])) for one in options]
    commitments = b"".join(branch["a"] for branch in branches)
    c = challenge("voting/mixed-ballot/v2", *place, election_key.encoding, joined(options), commitments)
    for branch, (alpha, _, a) in zip(branches, decoded, strict=True):
        refuse_unless(branch["b"] == NEUTRAL.encoding and number(branch["challenge"]) == c, "sealed_range")
        yield Equation(a, [(number(branch["response"]), G), (c, alpha)], "sealed_range")


def check_opening(ballot: Fields, opening: Fields, seal: Seal, shapes: list[Shape], restricted: Collection[int] = ()) -> None:
    refuse_unless(ballot["context"] == seal.ballot_context(), "sealed_election")
    selections = answers(ballot, restricted, "sealed_opening_form")
    refuse_unless(len(ballot["selections"]) == len(opening["contests"]) == len(shapes), "sealed_opening_form")
    for at, (opened, shape) in enumerate(zip(opening["contests"], shapes, strict=True)):
        if at not in selections:
            refuse_unless(not opened, "sealed_opening_form")
            continue
        selection = selections[at]
        refuse_unless(len(selection["options"]) == len(opened) == len(shape.highest_values()), "sealed_opening_form")
        plaintexts = [
            decrypt(option, one["randomness"], seal.key) for option, one in zip(selection["options"], opened, strict=True)
        ]
        values = [one["value"] for one in opened]
        if isinstance(shape, Mixed):
            refuse_unless(not any(values), "sealed_opening")
            refuse_unless(decode_row(plaintexts, shape.contest), "sealed_selection")
        else:
            refuse_unless(plaintexts == [value * G for value in values], "sealed_opening")
            refuse_unless(shape.is_choice(values), "sealed_selection")


def decrypt(option: Fields, randomness: bytes, election_key: Point) -> Point:
    alpha, beta = Ciphertext.read(option, "sealed_opening")
    refuse_unless(alpha == number(randomness) * G, "sealed_opening")
    return beta - number(randomness) * election_key
