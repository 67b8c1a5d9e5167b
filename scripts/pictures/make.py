"""Makes the README's pictures from a running Reeve: `make pictures`."""

import html
import json
import re
import sys
import textwrap
from pathlib import Path

from guides.terminal import Terminal

HERE = Path(__file__).resolve().parent
PICTURES = HERE.parents[1] / "docs/pictures"
# The addresses exist only in the terminal's own network.
MEMBERS = {f"10.0.{zone}.{host}": name for host in (11, 12) for zone, name in enumerate("abc", start=1)}
SPARE = "10.0.1.13"
PREVIEW = f"reeve replace orders 10.0.1.11 --with {SPARE}:6379 --zone a --dry-run"
COLUMNS, CHARACTER_WIDTH, LINE_HEIGHT, MARGIN = 108, 7.83, 20, 20


def run(terminal: Terminal, command: str) -> str:
    printed = terminal.run(f"{command} || echo FAILED")
    if printed.endswith("FAILED"):
        sys.exit(f"{command}\n{printed}")
    return printed


def create_cluster(terminal: Terminal) -> None:
    for host in [*MEMBERS, SPARE]:
        run(terminal, f"ip address add {host}/32 dev lo")
        options = f"--bind {host} --bind-source-addr {host} --protected-mode no --cluster-enabled yes --appendonly yes"
        run(terminal, f"mkdir {host} && touch {host}/redis.conf")
        run(terminal, f"redis-server {host}/redis.conf {options} --maxmemory 256mb --dir {host} --daemonize yes")
    nodes = [{"address": f"{host}:6379", "zone": zone} for host, zone in MEMBERS.items()]
    spec = {"mode": "cluster", "shards": 3, "replicas_per_shard": 1, "nodes": nodes}
    (terminal.folder / "orders.json").write_text(json.dumps({"name": "orders", "spec": spec}))
    run(terminal, "sleep 1 && reeve apply -f orders.json --yes")
    run(terminal, "redis-benchmark --cluster -h 10.0.1.11 -t set -n 60000 -r 1000000 -d 500 -P 16 -q")
    run(terminal, "reeve backup orders --continuous --yes && sleep 30")


def coloured(line: str) -> str:
    """With the emphasis that a terminal shows."""
    line = html.escape(line)
    line = re.sub(r"^(\$ .*|orders(?=:))", r'<tspan fill="#fff" font-weight="bold">\1</tspan>', line)
    return re.sub(r"^(warning(?=:)|  \w+:\S+(?=: ))", r'<tspan fill="#e5c07b">\1</tspan>', line)


def terminal_picture(text: str) -> str:
    lines = [part for line in text.splitlines() for part in textwrap.wrap(line, COLUMNS, subsequent_indent="    ")]
    width, height = round(COLUMNS * CHARACTER_WIDTH) + 2 * MARGIN, len(lines) * LINE_HEIGHT + 2 * MARGIN
    rows = (
        f'<text x="{MARGIN}" y="{MARGIN + 14 + row * LINE_HEIGHT}" xml:space="preserve">{coloured(line)}</text>\n'
        for row, line in enumerate(lines)
    )
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}"\n'
        ' font-family="Menlo, DejaVu Sans Mono, Consolas, monospace" font-size="13" fill="#c9ced8">\n'
        f'<rect width="100%" height="100%" rx="8" fill="#17191e"/>\n{"".join(rows)}</svg>\n'
    )


def main() -> None:
    terminal = Terminal(Path(sys.argv[1]).resolve())
    create_cluster(terminal)
    (PICTURES / "preview.svg").write_text(terminal_picture(f"$ {PREVIEW}\n{run(terminal, PREVIEW)}"))
    run(terminal, f"node {HERE / 'screenshot.mjs'} http://127.0.0.1:7380/#/t/orders {PICTURES / 'console.png'}")


if __name__ == "__main__":
    main()
