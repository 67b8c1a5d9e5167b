#!/usr/bin/env python3
"""Write docs/reference from the program's help, its OpenAPI document and the pages of errors; `--check` only compares.

    scripts/reference.py target/debug/reeve [--check]
"""

import json
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
FOLDER = ROOT / "docs/reference"
Schema = dict[str, Any]
SCHEMAS: dict[str, Schema] = json.loads((ROOT / "openapi/reeve.json").read_text())["components"]["schemas"]
# An option that so many commands have is explained once.
SHARED_BY = 8


def sentence(text: str) -> str:
    """Links of doc comments lead into the code, so only their text stays."""
    return " ".join(re.sub(r"\[([^]]+)\]\([\w:]+\)", r"\1", text).split()).replace("|", "\\|")


def table(header: str, rows: list[tuple[str, ...]]) -> str:
    lines = [header, " | ".join("---" for _ in header.split(" | ")), *(" | ".join(row) for row in rows)]
    return "".join(f"| {line} |\n" for line in lines)


def helps(program: str, words: tuple[str, ...] = ()) -> Iterator[tuple[str, str]]:
    """Each command is given with its help, and is followed by those below it."""
    text = subprocess.run([program, *words, "-h"], check=True, capture_output=True, text=True, env={}).stdout
    if words:
        yield " ".join(words), text
    listed = text.partition("Commands:\n")[2].partition("\n\n")[0] if words else text.partition("<COMMAND>")[2]
    for name in re.findall(r"^  ([a-z][a-z-]*)  ", listed, re.MULTILINE):
        if name != "help":
            yield from helps(program, (*words, name))


def options(help_text: str) -> list[tuple[str, ...]]:
    entries = re.findall(r"^ {2,6}((?:-\w, )?--\S+(?: \[?[<=]\S+)*|[<\[]\S+)(?: {2,}|\n {7,})(.*(?:\n {7,}.*)*)", help_text, re.MULTILINE)
    return [(f"`{sentence(name)}`", sentence(meaning).replace("<", "&lt;").replace("=]", "]")) for name, meaning in entries if "--help" not in name]


def commands(program: str) -> str:
    found = dict(helps(program))
    counts = Counter(option for text in found.values() for option in options(text))
    shared = [option for option, count in counts.items() if count >= SHARED_BY and "--" in option[0]]
    page = "# Commands\n\n[The command line](../cli.md) explains previews, files and exit statuses. Many commands share these options; "
    page += "`reeve COMMAND --help` says which.\n\n" + table("option | meaning", shared)
    for name, text in found.items():
        usage = sentence(text.partition("Usage: ")[2].partition("\n\n")[0])
        page += f"\n## reeve {name}\n\n{sentence(text.partition('Usage: ')[0]).rstrip('.')}.\n\n`{usage}`\n"
        if name == "serve":
            page += "\nIts options are the [settings](../install.md#settings).\n"
        elif own := [option for option in options(text) if option not in shared and option[1]]:
            page += "\n" + table("option | meaning", own)
    return page


def resolved(schema: Schema) -> Schema:
    """A reference, also one that may be null, is what it leads to, with the description that is nearest."""
    choices = [choice for choice in schema.get("oneOf", []) if choice.get("type") != "null"]
    if len(choices) == 1:
        return resolved(choices[0] | {name: value for name, value in schema.items() if name != "oneOf"})
    if "$ref" in schema:
        return resolved(SCHEMAS[schema["$ref"].split("/")[-1]] | {name: value for name, value in schema.items() if name != "$ref"})
    return schema


def kind(schema: Schema) -> str:
    if "enum" in schema:
        return ", ".join(f"`{value}`" for value in schema["enum"] if value is not None)
    types = schema.get("type", "object")
    name = types if isinstance(types, str) else types[0]
    if name == "array":
        return f"list of {kind(resolved(schema['items']))}"
    return f"{name}, {schema['minimum']} to {schema['maximum']}" if {"minimum", "maximum"} <= schema.keys() else str(name)


def fields(schema: Schema, prefix: str = "") -> Iterator[tuple[str, ...]]:
    for name, field in schema.get("properties", {}).items():
        field = resolved(field)
        yield f"`{prefix}{name}`", kind(field) + "; required" * (name in schema.get("required", [])), sentence(field.get("description", ""))
        yield from fields(resolved(field["items"]), f"{prefix}{name}[].") if "items" in field else fields(field, f"{prefix}{name}.")


def variants(name: str) -> dict[str, Schema]:
    return {value: resolved({"$ref": to}) for value, to in SCHEMAS[name]["discriminator"]["mapping"].items()}


def spec() -> str:
    modes = {mode: [row for row in fields(schema) if row[0] != "`mode`"] for mode, schema in variants("Spec").items()}
    common = [row for row in modes["replication"] if all(row in rows for rows in modes.values())]
    page = "# Spec\n\nAll fields of a [topology's](../topologies.md) `spec`. A field within another is required only if that one is there.\n"
    page += "\n## In every mode\n\n" + table("field | type | meaning", common)
    for mode, rows in modes.items():
        page += f"\n## With `mode: {mode}`\n\n" + table("field | type | meaning", [row for row in rows if row not in common])
    return page


def intents() -> str:
    page = "# Intents\n\nWhat a [plan](../plans.md#ask-for-a-change) can be asked to do, by its `kind`.\n"
    for name, schema in variants("Intent").items():
        rows = [row for row in fields(schema) if row[0] != "`kind`"]
        page += f"\n## {name}\n\n{sentence(schema.get('description', ''))}\n" + ("\n" + table("field | type | meaning", rows) if rows else "")
    return page


def events() -> str:
    types: dict[str, list[str]] = {}
    for event in (schema["properties"]["data"]["properties"] for name, schema in SCHEMAS.items() if name.endswith("Letter")):
        rows = [row for row in fields(resolved(event["data"])) if "." not in row[0]]
        types.setdefault(table("field | type | meaning", rows) if rows else "None.\n", []).append(event["type"]["enum"][0])
    page = "# Events\n\nThe fields of `data` for each [type of event](../api.md#event-types).\n"
    return page + "".join(f"\n## {', '.join(names)}\n\n{rows}" for rows, names in types.items())


def errors() -> str:
    titles = [(page.stem, page.read_text().partition("\n")[0].partition(": ")[2]) for page in sorted((ROOT / "docs/errors").glob("*.md"))]
    rows: list[tuple[str, ...]] = [(f"[`{code}`](../errors/{code}.md)", sentence(title)) for code, title in titles]
    return "# Errors\n\nThe `code` of a refused request or a failed plan. Each has a page that says what to do.\n\n" + table("code | meaning", rows)


def main(program: str, *flags: str) -> int:
    pages = {"commands": commands(program), "spec": spec(), "intents": intents(), "events": events(), "errors": errors()}
    for name, text in pages.items():
        path = FOLDER / f"{name}.md"
        if "--check" not in flags:
            path.write_text(text)
        elif path.read_text() != text:
            print(f"{path.relative_to(ROOT)} is out of date: run `make reference`", file=sys.stderr)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
