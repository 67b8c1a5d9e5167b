"""What a guide asks its reader to do, and whether an output is the one that it shows.

A `console` block has commands after `$ `, which go on in indented lines, each with its output. A `yaml` block is a file
if the text before it ends with the file's name and a colon. Other blocks are only read.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

BLOCK = re.compile(r"(?ms)(?:`(?P<file>[\w.-]+)`:\n\n)?^```(?P<language>\w*)\n(?P<text>.*?)^```$")
COMMAND = re.compile(r"(?m)^\$ (?P<command>(?:.*(?:\\|; do)\n|  .*\n(?=  |done))*.*)\n(?P<output>(?:(?!\$ ).*\n)*)")
OMISSION = "…"
# What differs between two runs.
VARYING = {
    "<id>": r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b",
    "<time>": r"(\d{4}-\d\d-\d\d[T ])?\d\d:\d\d(:\d\d(\.\d+)?)?(Z| UTC)?",
    "<duration>": r"less than a second|(about )?\b\d[\d.,]* (ms|s|min|seconds?)\b",
    "<size>": r"\b\d[\d.,]* (of [\d.]+ )?([kKMG]i?B|B|bytes)\b",
    " ": r"[ \t]+",
}


@dataclass(frozen=True)
class File:
    name: str
    text: str


@dataclass(frozen=True)
class Command:
    text: str
    output: str

    def prints(self, printed: str) -> bool:
        """An omission stands for any lines if it is alone in its line, and otherwise for a part of that line."""
        pattern = "".join(
            r"(.*\n)*" if line == OMISSION else ".*".join(map(re.escape, line.split(OMISSION))) + r"\n"
            for line in _steady_lines(self.output)
        )
        return re.fullmatch(pattern, "".join(f"{line}\n" for line in _steady_lines(printed))) is not None


def _steady_lines(output: str) -> list[str]:
    for name, pattern in VARYING.items():
        output = re.sub(pattern, name, output)
    return [line.strip() for line in output.splitlines() if line.strip()]


def tasks(markdown: str) -> Iterator[File | Command]:
    for block in BLOCK.finditer(markdown):
        if block["language"] == "yaml" and block["file"]:
            yield File(block["file"], block["text"])
        elif block["language"] == "console":
            for found in COMMAND.finditer(block["text"]):
                yield Command(found["command"], found["output"])
