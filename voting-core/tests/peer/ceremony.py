"""Replays a key ceremony, long or short: docs/SPEC.md, sections 20.3 and 21.2."""

from typing import Any

import ed25519
from encoding import CEREMONY_MESSAGE, CEREMONY_STEP, U16, U32, Vec, sealed_hash, tagged
from notation import Fields, challenge, key, number, parameters_hash, point, refuse_unless
from ristretto import NEUTRAL, G, Point, combine, total

SHORT = 1 << 31
# Each phase is named after the step that it takes.
LONG_PHASES = ("commit", "reveal", "deal", "check", "open", "sign", "done")
SHORT_PHASES = ("contribute", "confirm", "open", "done")


def setup_hash(setup: Fields) -> bytes:
    """H_C."""
    parameters = parameters_hash(setup["trustees"], setup["threshold"])
    return sealed_hash("voting/sealed-ceremony-setup/v1", parameters, setup["context"], U32.write(setup["attempt"]), *setup["keys"])


def by_trustee(contents: dict[int, Any], kind: Any) -> bytes:
    """`vec<(u16 trustee, content)>`, ascending."""
    return b"".join(
        [U32.write(len(contents)), *(U16.write(trustee) + kind.write(contents[trustee]) for trustee in sorted(contents))]
    )


def evaluate(coefficients: list[Point], at: int) -> Point:
    return combine((at**power, coefficient) for power, coefficient in enumerate(coefficients))


class Ceremony:
    """A refusal may leave it half changed, because the first one ends every replay."""

    def __init__(self, setup: Fields) -> None:
        self.setup, self.hash = setup, setup_hash(setup)
        self.threshold: int = setup["threshold"]
        self.is_short = setup["attempt"] & SHORT != 0
        self.phases = SHORT_PHASES if self.is_short else LONG_PHASES
        self.phase = self.phases[0]
        self.remaining = list(range(1, setup["trustees"] + 1))
        self.sent: dict[str, dict[int, Any]] = {phase: {} for phase in self.phases}
        self.coefficients: dict[int, list[Point]] = {}
        self.complaints: dict[int, list[int]] = {}
        self.events: list[tuple[str, Fields | None]] = []

    @staticmethod
    def replay(record: Fields) -> "Ceremony":
        ceremony = Ceremony(record["setup"])
        for kind, signed in record["events"]:
            if kind != "close":
                ceremony.receive(signed)
            elif ceremony.phase != "done":
                ceremony.close()
        return ceremony

    def receive(self, signed: Fields) -> None:
        message = signed["message"]
        trustee, (step, content) = message["trustee"], message["step"]
        refuse_unless(message["ceremony"] == self.hash, "ceremony_other")
        refuse_unless(1 <= trustee <= self.setup["trustees"], "ceremony_trustee")
        signer = self.setup["keys"][trustee - 1]
        refuse_unless(ed25519.verify(signer, tagged(CEREMONY_MESSAGE, message), signed["signature"]), "ceremony_signature")
        refuse_unless(trustee in self.remaining, "ceremony_excluded")
        refuse_unless(step == self.phase, "ceremony_phase")
        self.read_step(trustee, content)
        refuse_unless(trustee not in self.sent[step], "ceremony_twice")
        self.sent[step][trustee] = content
        self.events.append(("message", signed))
        if not self.awaited():
            self.end_phase()

    def close(self) -> None:
        refuse_unless(self.phase != "sign", "ceremony_unsigned")
        refuse_unless(self.phase != "done", "ceremony_phase")
        self.events.append(("close", None))
        self.end_phase()

    def election_key(self) -> Point:
        return total(self.coefficients[dealer][0] for dealer in self.remaining)

    def trustee_keys(self) -> dict[int, Point]:
        polynomial = [total(self.coefficients[dealer][power] for dealer in self.remaining) for power in range(self.threshold)]
        return {trustee: evaluate(polynomial, trustee) for trustee in self.remaining}

    def dealings(self) -> bytes:
        return sealed_hash("voting/sealed-dealings/v2", self.hash, self.messages("contribute"))

    def transcript(self) -> bytes:
        left = Vec(U16).write(self.remaining)
        if self.is_short:
            checks = by_trustee(self.complaints, Vec(U16))
            return sealed_hash("voting/sealed-transcript/v2", self.dealings(), checks, self.messages("open"), left)
        steps = map(self.messages, ("commit", "reveal", "deal", "check", "open"))
        return sealed_hash("voting/sealed-transcript/v1", self.hash, *steps, left)

    def messages(self, step: str) -> bytes:
        return by_trustee(self.sent[step], dict(CEREMONY_STEP.variants)[step])

    def complainants(self, dealer: int) -> list[int]:
        return [trustee for trustee in self.remaining if dealer in self.complaints.get(trustee, ())]

    def awaited(self) -> list[int]:
        silent = [trustee for trustee in self.remaining if trustee not in self.sent[self.phase]]
        return [trustee for trustee in silent if self.phase != "open" or self.complainants(trustee)]

    def exclude(self, trustees: list[int]) -> None:
        self.remaining = [trustee for trustee in self.remaining if trustee not in trustees]

    def end_phase(self) -> None:
        self.exclude(self.awaited())
        if self.phase in ("check", "confirm"):
            self.exclude([dealer for dealer in self.remaining if len(self.complainants(dealer)) >= self.threshold])
        refuse_unless(len(self.remaining) >= self.threshold, "ceremony_too_few")
        self.phase = self.phases[self.phases.index(self.phase) + 1]
        if self.phase == "open" and not self.awaited():
            self.end_phase()
        elif self.phase in ("sign", "done"):
            refuse_unless(self.election_key() != NEUTRAL, "ceremony_no_key")

    def read_step(self, trustee: int, content: Any) -> None:
        match self.phase:
            case "reveal":
                self.read_reveal(trustee, content)
            case "deal":
                self.check_recipients(trustee, content)
                for share in content:
                    key(share["ephemeral"])
            case "contribute":
                refuse_unless(len(content["coefficients"]) == self.threshold, "ceremony_coefficients")
                self.read_coefficients(trustee, content["coefficients"])
                self.check_recipients(trustee, content["shares"])
            case "check":
                self.read_complaints(trustee, content)
            case "confirm":
                refuse_unless(content["dealings"] == self.dealings(), "ceremony_transcript")
                self.read_complaints(trustee, content["dealers"])
            case "open":
                self.check_openings(trustee, content)
            case "sign":
                refuse_unless(content == self.transcript(), "ceremony_transcript")

    def read_reveal(self, trustee: int, reveal: Fields) -> None:
        coefficients, transport = reveal["coefficients"], reveal["transport"]
        refuse_unless(len(coefficients) == self.threshold, "ceremony_coefficients")
        points = b"".join(proven["point"] for proven in coefficients)
        commitment = sealed_hash("voting/sealed-commitment/v1", self.hash, U16.write(trustee), points, transport["point"])
        refuse_unless(commitment == self.sent["commit"][trustee], "ceremony_commitment")
        self.read_coefficients(trustee, coefficients)
        self.proven_key(transport, "voting/sealed-transport/v1", trustee)

    def read_coefficients(self, trustee: int, coefficients: list[Fields]) -> None:
        self.coefficients[trustee] = [
            self.proven_key(proven, "voting/sealed-coefficient/v1", trustee, power) for power, proven in enumerate(coefficients)
        ]

    def proven_key(self, proven: Fields, tag: str, *numbers: int) -> Point:
        public, commitment = key(proven["point"]), point(proven["commitment"])
        c = challenge(tag, self.hash, *map(U16.write, numbers), proven["point"], proven["commitment"])
        refuse_unless(commitment == combine([(number(proven["response"]), G), (c, public)]), "ceremony_proof")
        return public

    def check_recipients(self, dealer: int, shares: list[Fields]) -> None:
        others = [trustee for trustee in self.remaining if trustee != dealer]
        refuse_unless([share["recipient"] for share in shares] == others, "ceremony_recipients")

    def read_complaints(self, trustee: int, dealers: list[int]) -> None:
        possible = [dealer for dealer in self.remaining if dealer != trustee and dealer in dealers]
        refuse_unless(dealers == possible, "ceremony_complaints")
        self.complaints[trustee] = dealers

    def check_openings(self, dealer: int, shares: list[Fields]) -> None:
        refuse_unless(shares and [share["recipient"] for share in shares] == self.complainants(dealer), "ceremony_openings")
        for share in shares:
            refuse_unless(number(share["share"]) * G == evaluate(self.coefficients[dealer], share["recipient"]), "ceremony_share")
