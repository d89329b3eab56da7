"""Who is present, and who holds whose proxy: docs/SPEC.md, section 23.1."""

from collections import Counter
from typing import NamedTuple

from count import share_needed
from headcount import Headcount
from meeting_terms import HELD_MAX
from notation import Fields, refuse_unless
from statutes import weight_of

STEPS_MAX = 200
PROXIES_MAX = 2**20 - 1
IN_PERSON = 0


class Proxy(NamedTuple):
    number: int
    holder: bytes


def are_within_caps(held: int, weight: int, rules: Fields, roll_weight: int) -> bool:
    caps = [held <= rules["most_held"], rules["most_percent"] is None or 100 * weight <= rules["most_percent"] * roll_weight]
    return held <= HELD_MAX and (any(caps) if rules["either"] else all(caps))


class Attendance:
    def __init__(self) -> None:
        self.present: set[bytes] = set()
        # By the member who granted it.
        self.proxies: dict[bytes, Proxy] = {}
        self.granted = 0
        self.steps: Counter[bytes] = Counter()
        self.unsigned = 0
        # They can be present and hold proxies, but are never attendees (section 28.4).
        self.representatives: set[bytes] = set()

    def attendees(self) -> dict[bytes, int]:
        """Each attendee, with the number of the proxy that represents them, or IN_PERSON."""
        represented = {member: proxy.number for member, proxy in self.proxies.items() if proxy.holder in self.present}
        return {**represented, **dict.fromkeys(self.present - self.representatives, IN_PERSON)}

    def grantor_of(self, proxy: Proxy) -> bytes | None:
        return next((member for member, granted in self.proxies.items() if granted == proxy), None)

    def apply(self, step: Fields) -> None:
        """Conditions 4 to 6 of a step, except for the caps."""
        member, (change, holder) = step["member"], step["change"]
        refuse_unless(step["sequence"] == self.steps[member] + 1, "step_sequence")
        refuse_unless(step["sequence"] <= STEPS_MAX, "too_many_steps")
        if change in ("arrive", "leave"):
            refuse_unless((member in self.present) == (change == "leave"), "no_change")
            self.present ^= {member}
        elif change == "revoke":
            refuse_unless(self.proxies.pop(member, None), "no_change")
        else:
            refuse_unless(member not in self.proxies or self.proxies[member].holder != holder, "no_change")
            refuse_unless(holder != member, "proxy_self")
            refuse_unless(self.granted < PROXIES_MAX, "too_many_steps")
            self.granted += 1
            self.proxies[member] = Proxy(self.granted, holder)
        self.steps[member] += 1
        self.unsigned += step["signed"] is None

    def end_everybodys_attendance(self) -> None:
        self.steps.update(self.present)
        self.unsigned += len(self.present)
        self.present = set()

    def check_caps(self, holder: bytes, rules: Fields, entitlements: dict[bytes, int], roll_weight: int) -> None:
        held = self.held_by(holder)
        weight = sum(weight_of(entitlements[member]) for member in [holder, *held])
        refuse_unless(are_within_caps(len(held), weight, rules, roll_weight), "proxy_cap")

    def held_by(self, holder: bytes) -> set[bytes]:
        return {member for member, proxy in self.proxies.items() if proxy.holder == holder}

    def meets(self, quorum: Fields, entitlements: dict[bytes, int], roll: Headcount) -> bool:
        members = self.attendees() if quorum["counts_proxies"] else self.present - self.representatives
        counted = Headcount.of(weight_of(entitlements[member]) for member in members)
        return bool(
            counted.voters >= quorum["members"]
            and (quorum["of_members"] is None or counted.voters >= share_needed(quorum["of_members"], roll.voters))
            and (quorum["of_weight"] is None or counted.weight >= share_needed(quorum["of_weight"], roll.weight))
        )
