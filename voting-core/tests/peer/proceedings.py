"""What a meeting puts on record besides its votes: docs/SPEC.md, section 28."""

from collections import Counter
from typing import Any

import ed25519
from notation import Fields, refuse_unless
from proceeding_contents import is_sound

VERSION = 6
PROCEEDINGS_MAX = 10_000
REPRESENTATIVES_MAX = 100
KEYS_MAX = 50
# Every other kind needs a meeting that is open.
PHASES = {
    "procedure": ("draft", "ready"),
    "notice": ("draft", "ready", "scheduled"),
    **dict.fromkeys(("topic", "withdrawal", "order"), ("draft", "ready", "scheduled", "open")),
    "representative": ("scheduled", "open"),
}


class Proceedings:
    """A refusal ends the replay, so each kind's method checks and changes in one go."""

    def __init__(self, meeting: Any) -> None:
        self.meeting = meeting
        self.all: list[tuple[str, Any]] = []
        self.rules: Fields = {"casting_vote": False, "second_call": None, "representatives": False}
        self.is_adjourned = False
        # For each sitting that was adjourned: that proceeding's number, the number of attendees, and whether they were a quorum.
        self.sittings: list[tuple[int, int, bool]] = []
        self.topics: set[bytes] = set()
        self.amendments: set[bytes] = set()
        self.withdrawn: set[bytes] = set()
        # The subject and contest of each decision that stands, by its number.
        self.standing: dict[int, tuple[bytes, int]] = {}
        # Each representative's current key, and the owner of every key that one of them has had.
        self.current_keys: dict[bytes, bytes] = {}
        self.owners: dict[bytes, bytes] = {}

    def apply(self, kind: str, value: Any) -> None:
        refuse_unless(self.meeting.phase in PHASES.get(kind, ("open",)), "wrong_phase")
        refuse_unless(len(self.all) < PROCEEDINGS_MAX, "too_many_proceedings")
        refuse_unless(is_sound(kind, value), "invalid_proceeding")
        if kind not in ("notice", "order"):
            getattr(self, kind)(value)
        self.all.append((kind, value))

    def quorum(self) -> Fields:
        is_second_call = not all(is_met for _, _, is_met in self.sittings)
        quorum: Fields = (is_second_call and self.rules["second_call"]) or self.meeting.term("meeting")
        return quorum

    def check_sitting(self) -> None:
        refuse_unless(not self.is_adjourned, "adjourned")

    def check_undecided(self, subject: bytes, contest: int = 0) -> None:
        refuse_unless((subject, contest) not in self.standing.values(), "already_decided")

    def is_free(self, item: bytes) -> bool:
        return item not in self.topics and item not in self.amendments and item not in self.meeting.votes

    def procedure(self, rules: Fields) -> None:
        self.rules = rules

    def topic(self, topic: Fields) -> None:
        refuse_unless(self.is_free(topic["id"]) or topic["id"] in self.topics - self.withdrawn, "out_of_order")
        self.check_undecided(topic["id"])
        self.topics.add(topic["id"])

    def withdrawal(self, item: bytes) -> None:
        refuse_unless(item in (self.topics | self.amendments) - self.withdrawn, "out_of_order")
        self.check_undecided(item)
        self.withdrawn.add(item)

    def debate(self, _item: bytes | None) -> None:
        self.check_sitting()

    def amendment(self, amendment: Fields) -> None:
        self.check_sitting()
        refuse_unless(self.is_free(amendment["id"]), "out_of_order")
        motion = self.meeting.votes.get(amendment["motion"])
        refuse_unless(motion and not motion.is_called and motion.phase not in ("published", "cancelled"), "out_of_order")
        self.check_undecided(amendment["motion"])
        self.amendments.add(amendment["id"])

    def decision(self, decision: Fields) -> None:
        meeting, subject, contest, hands = self.meeting, decision["subject"], decision["contest"], decision["hands"]
        is_casting_vote = decision["manner"][0] == "casting vote"
        self.check_sitting()
        meeting.check_no_vote_in_progress()
        refuse_unless(not is_casting_vote or self.rules["casting_vote"], "out_of_order")
        refuse_unless(subject not in self.withdrawn, "out_of_order")
        self.check_undecided(subject, contest)
        vote = meeting.votes.get(subject)
        if vote and vote.is_called and vote.phase != "cancelled":
            is_counted = vote.report is not None and contest < len(vote.definition["contests"])
            refuse_unless(is_casting_vote and is_counted and hands is None, "out_of_order")
        else:
            shown = hands["for"] + hands["against"] + (hands["abstaining"] or 0) if hands else 0
            refuse_unless(contest == 0 and shown <= meeting.roll_size, "out_of_order")
            refuse_unless(meeting.has_quorum(), "inquorate")
        self.standing[len(self.all) + 1] = (subject, contest)

    def retraction(self, retraction: Fields) -> None:
        refuse_unless(self.standing.pop(retraction["decision"], None), "out_of_order")

    def adjournment(self, _until_and_place: Fields) -> None:
        self.meeting.check_no_vote_in_progress()
        if not self.is_adjourned:
            self.sittings.append((len(self.all) + 1, len(self.meeting.attendance.attendees()), self.meeting.has_quorum()))
        self.is_adjourned = True
        self.meeting.attendance.end_everybodys_attendance()

    def resumption(self, _nothing: None) -> None:
        refuse_unless(self.is_adjourned, "out_of_order")
        self.is_adjourned = False

    def representative(self, admitted: Fields) -> None:
        meeting, pseudonym, key = self.meeting, admitted["pseudonym"], admitted["key"]
        refuse_unless(meeting.term("proxies") and self.rules["representatives"], "out_of_order")
        refuse_unless(pseudonym not in meeting.certified(), "already_certified")
        keys = Counter([*self.owners.values(), pseudonym])
        refuse_unless(keys[pseudonym] <= KEYS_MAX and len(keys) <= REPRESENTATIVES_MAX, "too_many_proceedings")
        refuse_unless(ed25519.usable_key(key) is not None, "invalid_key")
        refuse_unless(not meeting.is_in_use(key), "key_in_use")
        self.current_keys[pseudonym], self.owners[key] = key, pseudonym
        meeting.pseudonyms.add(pseudonym)
        meeting.attendance.representatives.add(pseudonym)
