"""Holds a secret election with a client that is generated from the gateway's description. README.md says how to run it."""

# The generated package is not in this repository.
# mypy: disable-error-code="import-not-found"

import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import TypeVar

from voting_gateway_client import AuthenticatedClient, models
from voting_gateway_client.api.default import (
    close_election,
    create_election,
    fill_roll,
    get_minutes,
    get_results,
    list_links,
    open_election,
    publish_election,
    publish_result,
    put_member,
)
from voting_gateway_client.types import UNSET, File, Unset

MEMBERS = {"1042": "Ann Lee", "1043": "Ben Roy", "1044": "Cyd Moss"}
CHOICES = {"1042": "For", "1043": "Against", "1044": "Against"}

T = TypeVar("T")


def expect(kind: type[T], response: object) -> T:
    """A generated function returns a refusal instead of raising it."""
    if isinstance(response, kind):
        return response
    raise RuntimeError(f"{response.code}: {response.detail}" if isinstance(response, models.ProblemBody) else repr(response))


def voting_links(client: AuthenticatedClient, election: str) -> Iterator[models.VotingLink]:
    """Fetches the links page by page. Real programs can take 1,000 at a time."""
    after: str | Unset = UNSET
    while True:
        page = expect(models.VotingLinkPage, list_links.sync(election, client=client, limit=2, after=after))
        yield from page.links
        if not page.next_:
            return
        after = page.next_


def vote(link: str, choice: str) -> None:
    """Plays a member. A ballot is encrypted and signed on the voter's own device: in the browser, or here by `voting`."""
    with tempfile.TemporaryDirectory() as device:
        command = [os.environ.get("VOTING_BIN", "voting"), "vote", link, "--choice", choice, "--quiet"]
        subprocess.run(command, env=os.environ | {"VOTING_STATE_DIR": device}, stdout=subprocess.DEVNULL, check=True)


def main(url: str) -> None:
    client = AuthenticatedClient(url, token=os.environ["VOTING_TOKEN"], raise_on_unexpected_status=True)
    for number, name in MEMBERS.items():
        expect(models.MemberSaved, put_member.sync(number, client=client, body=models.MemberDetails(name=name)))

    draft = models.NewElection(
        title="Boathouse",
        contests=[models.NewContest(title="Build a new boathouse", motion=True)],
        secrecy=models.SecrecyRule.SECRET,
    )
    election = expect(models.Election, create_election.sync(client=client, body=draft)).id
    expect(models.RollFilled, fill_roll.sync(election, client=client, body=models.RollSource(members=[])))
    expect(models.Election, publish_election.sync(election, client=client))
    opened = expect(models.Election, open_election.sync(election, client=client))
    print(f"{opened.title} opened on {opened.opened_at:%d %B %Y} for {opened.roll_size} voters")

    for link in voting_links(client, election):
        if link.label in CHOICES:
            vote(link.url or f"{url}/vote/{election}#{link.code}", CHOICES[link.label])

    closed = expect(models.Election, close_election.sync(election, client=client, hold_revealing=True))
    if closed.discloses:
        # With so few ballots, the result may show how members voted. In a real election, a person should decide this.
        expect(models.Election, publish_result.sync(election, client=client))
    for account in expect(models.ElectionResult, get_results.sync(election, client=client)).accounts or []:
        print(f"{account.title}: {account.verdict}, with {account.ballots} ballots")
    Path("minutes.pdf").write_bytes(expect(File, get_minutes.sync(election, client=client)).payload.read())


if __name__ == "__main__":
    main(sys.argv[1].rstrip("/"))
