"""Holds a secret election with a client that is generated from the gateway's description. README.md says how to run it."""

# The generated package is not in this repository.
# mypy: disable-error-code="import-not-found"

import os
import subprocess
import sys
import tempfile
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from queue import Queue
from threading import Thread
from typing import TypeVar

from standardwebhooks import Webhook, WebhookVerificationError
from voting_gateway_client import AuthenticatedClient, models
from voting_gateway_client.api.default import (
    add_webhook,
    close_election,
    create_election,
    create_short_link,
    fill_roll,
    get_minutes,
    get_results,
    import_members,
    open_election,
    publish_election,
    publish_result,
)
from voting_gateway_client.types import File

MEMBERS = {"1042": "Ann Lee", "1043": "Ben Roy", "1044": "Cyd Moss"}
CHOICES = {"1042": "For", "1043": "Against", "1044": "Against"}

T = TypeVar("T")


def expect(kind: type[T], response: object) -> T:
    """A generated function returns a refusal instead of raising it."""
    if isinstance(response, kind):
        return response
    raise RuntimeError(f"{response.code}: {response.detail}" if isinstance(response, models.ProblemBody) else repr(response))


def listen(client: AuthenticatedClient, port: int) -> Queue[str]:
    """Receives webhooks, and returns a queue with the ids of the elections whose results are published."""
    published: Queue[str] = Queue()

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            try:
                event = webhook.verify(self.rfile.read(int(self.headers["content-length"])), dict(self.headers))
            except WebhookVerificationError:
                self.send_error(401)
                return
            self.send_response_only(204)
            self.end_headers()
            if event["type"] == "election.result_published":
                published.put(event["data"]["election"])

    server = HTTPServer(("127.0.0.1", port), Receiver)
    # The same URL again is the same webhook, with a new secret.
    new = models.NewWebhook(url=f"http://127.0.0.1:{server.server_port}/")
    webhook = Webhook(expect(models.AddedWebhook, add_webhook.sync(client=client, body=new)).secret)
    Thread(target=server.serve_forever, daemon=True).start()
    return published


def vote(link: str, choice: str) -> None:
    """Plays a member. A ballot is encrypted and signed on the voter's own device: in the browser, or here by `voting`."""
    with tempfile.TemporaryDirectory() as device:
        command = [os.environ.get("VOTING_BIN", "voting"), "vote", link, "--choice", choice, "--quiet"]
        done = subprocess.run(command, env=os.environ | {"VOTING_STATE_DIR": device}, capture_output=True, text=True, check=False)
    if done.returncode and "already_voted" not in done.stderr:
        raise RuntimeError(done.stderr)


def main(url: str, port: int = 3000) -> None:
    client = AuthenticatedClient(url, token=os.environ["VOTING_TOKEN"], raise_on_unexpected_status=True)
    published = listen(client, port)
    # This makes the server's member list exactly ours, and removes everybody else.
    members = [models.MemberDetails(number=number, name=name) for number, name in MEMBERS.items()]
    expect(models.MemberChanges, import_members.sync(client=client, body=models.NewVoters(members=members)))

    draft = models.NewElection(
        title="Boathouse",
        contests=[models.NewContest(title="Build a new boathouse", motion=True)],
        secrecy=models.SecrecyRule.SECRET,
    )
    # With the key, a second run finds the same election. Its phase says which steps are left.
    election = expect(models.Election, create_election.sync(client=client, body=draft, idempotency_key="boathouse-1"))
    if election.phase == "draft":
        everybody = models.RollSource(members=[], replace=True)
        expect(models.RollFilled, fill_roll.sync(election.id, client=client, body=everybody))
    if election.phase in ("draft", "ready"):
        election = expect(models.Election, publish_election.sync(election.id, client=client))
    if election.phase == "scheduled":
        election = expect(models.Election, open_election.sync(election.id, client=client))
    if election.phase == "open":
        print(f"{election.title} opened on {election.opened_at:%d %B %Y} for {election.roll_size} voters")
        for number, choice in CHOICES.items():
            # A web application redirects its signed-in member to this link.
            short = create_short_link.sync(election.id, number, client=client, body=models.NewShortLink())
            vote(expect(models.ShortLink, short).link, choice)
    if election.phase in ("open", "closed"):
        election = expect(models.Election, close_election.sync(election.id, client=client, hold_revealing=True))
    if election.discloses:
        # With so few ballots, the result may show how members voted. In a real election, a person should decide this.
        expect(models.Election, publish_result.sync(election.id, client=client))
    # The token can also read a result that is held, so wait until it is published.
    while election.phase != "published" and published.get(timeout=60) != election.id:
        pass

    for account in expect(models.ElectionResult, get_results.sync(election.id, client=client)).accounts or []:
        print(f"{account.title}: {account.verdict}, with {account.ballots} ballots")
    Path("minutes.pdf").write_bytes(expect(File, get_minutes.sync(election.id, client=client)).payload.read())


if __name__ == "__main__":
    main(sys.argv[1].rstrip("/"))
