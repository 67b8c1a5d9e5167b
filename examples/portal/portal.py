"""A self-service portal in one file, on the generated client. README.md says how to run it."""

import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import TypeVar

from reeve_client import AuthenticatedClient, models
from reeve_client.api.plans import preview_plan, submit_plan
from reeve_client.api.topologies import create_topology
from reeve_client.api.users import create_user, get_connection
from standardwebhooks import Webhook, WebhookVerificationError

T = TypeVar("T")
LONGEST_EVENT = 1 << 20

client = AuthenticatedClient(base_url=os.environ["REEVE_URL"], token=os.environ["REEVE_TOKEN"])


def accepted(answer: T | models.Problem | None) -> T:
    """Reeve's refusals are written for people, so a portal can show them as they are."""
    if answer is None or isinstance(answer, models.Problem):
        sys.exit(answer.detail if answer else "Reeve gave no answer")
    return answer


def follow(plan: models.Plan) -> None:
    """Shows a plan's events until it has ended. The generated client cannot stream."""
    last = ""
    path = f"/v1/plans/{plan.id}/stream"
    with client.get_httpx_client().stream("GET", path, timeout=60) as stream:
        for line in stream.iter_lines():
            if line.startswith("event: "):
                last = line.removeprefix("event: ")
                print(last, file=sys.stderr)
    if last != "plan.succeeded":
        sys.exit(f"the plan has not succeeded: reeve watch {plan.id}")


def order(name: str, team: str, pool: str, size: str) -> None:
    """Orders a cache, and prints its login."""
    body = models.CreateTopology(
        name=name,
        labels=models.CreateTopologyLabels.from_dict({"team": team}),
        spec=models.PoolOrder(pool=pool, size=size, purpose=models.Purpose.CACHE),
    )
    follow(accepted(create_topology.sync(client=client, body=body)))
    login = accepted(create_user.sync(name, client=client, body=models.CreateUser(name="app")))
    follow(login.plan)
    url = accepted(get_connection.sync(name, client=client)).url
    print(json.dumps({"url": url, "username": login.username, "password": login.password}))


def give_back(name: str) -> None:
    """Dissolves it. A real portal shows the preview's hazards, and asks first."""
    intent = {"kind": "dissolve"}
    body = models.SubmitPlan.from_dict({"intent": intent})
    preview = accepted(preview_plan.sync(name, client=client, body=body))
    consent = {"accept": preview.consent_needed, "safety_copy": False}
    body = models.SubmitPlan.from_dict({"intent": intent, "plan": consent})
    follow(accepted(submit_plan.sync(name, client=client, body=body)))


class Events(BaseHTTPRequestHandler):
    """Takes the calls of a webhook, if Reeve has signed them."""

    timeout = 10

    def do_POST(self) -> None:
        body = self.rfile.read(min(int(self.headers["content-length"]), LONGEST_EVENT))
        try:
            event = Webhook(os.environ["WEBHOOK_SECRET"]).verify(body, dict(self.headers))
        except WebhookVerificationError:
            self.send_response(401)
        else:
            print(event["type"], event.get("subject"), flush=True)
            self.send_response(204)
        self.end_headers()


def listen(port: str) -> None:
    HTTPServer(("127.0.0.1", int(port)), Events).serve_forever()


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["order", name, team, pool, size]:
            order(name, team, pool, size)
        case ["give-back", name]:
            give_back(name)
        case ["listen", port]:
            listen(port)
        case _:
            sys.exit("usage: portal.py order NAME TEAM POOL SIZE | give-back NAME | listen PORT")
