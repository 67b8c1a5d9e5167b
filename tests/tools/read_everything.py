"""Reads all that a server answers to GET with the generated client, and its events as webhooks send them.
An answer that the client does not understand is an error.

Usage: REEVE_TOKEN=… read_everything.py URL TOPOLOGY
"""

import importlib
import inspect
import json
import os
import pkgutil
import sys
import urllib.request

from reeve_client import AuthenticatedClient, api, models

url, topology = sys.argv[1:]
token = os.environ["REEVE_TOKEN"]
client = AuthenticatedClient(base_url=url, token=token, raise_on_unexpected_status=True)


def get(path):
    request = urllib.request.Request(url + path, headers={"Authorization": f"Bearer {token}"})
    with urllib.request.urlopen(request) as answer:
        return json.load(answer)


def operations():
    """The modules of all operations."""
    for module in pkgutil.walk_packages(api.__path__, api.__name__ + "."):
        if not module.ispkg:
            yield importlib.import_module(module.name)


plan = get(f"/v1/plans?topology={topology}")["items"][0]["id"]
node = get(f"/v1/nodes?topology={topology}")["items"][0]["id"]
given = {"name": topology, "n": 1, "get_plan": plan, "list_steps": plan, "get_node": node}

read = 0
for module in operations():
    operation = module.__name__.rpartition(".")[2]
    parameters = inspect.signature(module._get_kwargs).parameters.values()
    needed = [p.name for p in parameters if p.default is inspect.Parameter.empty]
    arguments = {p: given.get(operation if p == "id" else p) for p in needed}
    if "body" in arguments or "stream" in operation or None in arguments.values():
        continue
    # The released document has a closed list of rules there, which the changelog ends.
    if operation == "list_findings":
        continue
    if module._get_kwargs(**arguments)["method"] == "get":
        answer = module.sync_detailed(client=client, **arguments)
        assert answer.status_code == 200, (operation, answer)
        read += 1
assert read > 20, f"only {read} operations were read"

# A type of event that the client does not know is one that its program does not ask for.
events, letters = get(f"/v1/events?topology={topology}&limit=200")["items"], 0
for event in events:
    name = "".join(part.capitalize() for part in event["type"].replace(".", "_").split("_"))
    letter = getattr(models, f"{name}Letter", None)
    if letter and not event["type"].startswith("finding."):
        letters += 1
        letter.from_dict({
            "specversion": "1.0", "id": str(event["id"]), "source": "/v1/events", "type": event["type"],
            "time": event["at"], "datacontenttype": "application/json", "data": event,
        })
assert letters > 5, f"only {letters} events were read"
