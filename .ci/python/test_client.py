"""Uses the generated client against a demonstration. `check` provides both."""

# mypy: disable-error-code="import-not-found"

import contextlib
import importlib
import inspect
import io
import os
import unittest
from datetime import UTC, datetime
from pathlib import Path

import hold_election
from hold_election import expect
from voting_gateway_client import AuthenticatedClient, Client, models
from voting_gateway_client.api.default import (
    add_voters,
    create_election,
    create_meeting,
    create_token,
    get_attendance_sheet,
    get_editable_minutes,
    get_file,
    get_meeting_calendar,
    get_visibility,
    list_elections,
    list_meetings,
    login,
    upload_file,
)
from voting_gateway_client.types import File

URL = os.environ["VOTING_URL"]
SESSION = expect(models.Session, login.sync(client=Client(URL), body=models.Login("admin@example.com", "adminpass")))
ADMIN = AuthenticatedClient(URL, token=SESSION.access_token, raise_on_unexpected_status=True)
START = datetime(2099, 5, 1, 8, tzinfo=UTC)


class GeneratedClient(unittest.TestCase):
    def test_the_example_holds_an_election_with_a_program_token_and_can_be_run_again(self) -> None:
        request = models.NewToken(name="Example", scopes=list(models.TokenScope), days=1)
        os.environ["VOTING_TOKEN"] = expect(models.TokenInfo, create_token.sync(client=ADMIN, body=request)).token or ""
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            for _ in range(2):
                hold_election.main(URL, port=0)
        self.assertEqual(printed.getvalue().count("Boathouse opened"), 1)
        self.assertEqual(printed.getvalue().count("Build a new boathouse: rejected, with 3 ballots"), 2)
        self.assertEqual(Path("minutes.pdf").read_bytes()[:5], b"%PDF-")

    def test_programs_for_released_clients_keep_their_classes_and_text_dates(self) -> None:
        self.assertIsInstance(SESSION.user, models.SessionUser)
        self.assertIsInstance(SESSION.expires_at, str)
        self.assertIsInstance(expect(list, list_elections.sync(client=ADMIN))[0].end_date, str)

    def test_a_draft_takes_dates_in_both_forms_and_a_list_as_a_file(self) -> None:
        new = models.NewElection("Outing", candidates=["Coast", "Zoo"], start_date=START, end_date="2099-05-02T08:00:00Z")
        new.members_only = True
        draft = expect(models.Election, create_election.sync(client=ADMIN, body=new))
        self.assertEqual((draft.phase, draft.start_date, draft.end_date), ("draft", START, START.replace(day=2)))
        self.assertTrue(expect(models.ElectionVisibility, get_visibility.sync(draft.id, client=ADMIN)).members_only)
        voters = File(io.BytesIO("email,name\nzoe@example.org,Zoë\n".encode()))
        self.assertEqual(expect(models.VotersAdded, add_voters.sync(draft.id, client=ADMIN, body=voters)).added, 1)

    def test_files_come_back_as_bytes_or_text(self) -> None:
        statement = File(io.BytesIO(b"Vote for me."))
        stored = expect(models.StoredFile, upload_file.sync(client=ADMIN, kind=models.FileKind.STATEMENT, body=statement))
        self.assertEqual(expect(File, get_file.sync(stored.sha256, client=ADMIN)).payload.read(), b"Vote for me.")
        draft = expect(models.Meeting, create_meeting.sync(client=ADMIN, body=models.NewMeeting("Spring", starts_at=START)))
        self.assertIn("DTSTART:20990501T080000Z", expect(str, get_meeting_calendar.sync(draft.id, client=ADMIN)))
        meetings = expect(models.MeetingList, list_meetings.sync(client=ADMIN)).meetings
        in_session = next(meeting.id for meeting in meetings if meeting.phase == "open")
        self.assertIn("alice@example.com", expect(str, get_attendance_sheet.sync(in_session, client=ADMIN)))
        self.assertEqual(expect(File, get_editable_minutes.sync(in_session, client=ADMIN)).payload.read(2), b"PK")

    def test_every_response_about_the_demonstration_can_be_read(self) -> None:
        elections = [item.id for item in expect(list, list_elections.sync(client=ADMIN)) if item.phase != "draft"]
        meeting = next(one for one in expect(models.MeetingList, list_meetings.sync(client=ADMIN)).meetings if one.votes)
        read = set()
        calls = {("client",): [[]], ("id", "client"): [[one] for one in [*elections, meeting.id]]}
        folder = Path("voting_gateway_client/api/default")
        for path in [*folder.glob("get_*.py"), *folder.glob("list_*.py")]:
            call = importlib.import_module(f"voting_gateway_client.api.default.{path.stem}").sync_detailed
            needed = tuple(name for name, one in inspect.signature(call).parameters.items() if one.default is one.empty)
            for arguments in calls.get(needed, []):
                with self.subTest(path.stem):
                    if call(*arguments, client=ADMIN).status_code == 200:
                        read.add(path.stem)
        self.assertGreater(len(read), 40)

    def test_elections_can_be_paged(self) -> None:
        pages = [list_elections.sync_detailed(client=ADMIN, limit=2)]
        while after := pages[-1].headers.get("x-next"):
            pages.append(list_elections.sync_detailed(client=ADMIN, limit=2, after=after))
        self.assertGreater(len(pages), 1)
        paged = [item.id for page in pages for item in expect(list, page.parsed)]
        self.assertEqual(paged, [item.id for item in expect(list, list_elections.sync(client=ADMIN))])


unittest.main(warnings="ignore")
