"""Write to an etcd cluster every 50 ms, through each endpoint in turn: 50 times, and until a stop file appears.

    writer.py DIRECTORY ENDPOINT...

Saves `report.json` in DIRECTORY: its start, the numbers of acknowledged and failed writes, the longest time between
two acknowledged writes in milliseconds, each such time of 200 ms or more with its end, by how much the raft term has
risen, and the acknowledged writes that the cluster has lost.
"""

from __future__ import annotations

import base64
import http.client
import itertools
import json
import ssl
import sys
import time
from collections.abc import Callable
from pathlib import Path

PKI = "/etc/etcd/pki"
PAUSE = 0.05
PATIENCE = 0.5
PREFIX = "/writer/"
NOTED = 0.2
MIN_WRITES = 50
HANG_SECONDS = 60


def context() -> ssl.SSLContext:
    made = ssl.create_default_context(cafile=f"{PKI}/ca.crt")
    made.load_cert_chain(f"{PKI}/health.crt", f"{PKI}/health.key")
    return made


class Client:
    """A connection to one member. After a failure, it reconnects with the current certificates."""

    def __init__(self, address: str, tls: Callable[[], ssl.SSLContext] = context) -> None:
        self._tls = tls
        self._address = address
        self._connection: http.client.HTTPSConnection | None = None

    def call(self, path: str, body: dict[str, object], seconds: float = PATIENCE) -> dict[str, object] | None:
        try:
            if self._connection is None:
                self._connection = http.client.HTTPSConnection(
                    self._address, 2379, timeout=seconds, context=self._tls()
                )
            elif self._connection.sock:
                self._connection.sock.settimeout(seconds)
            self._connection.request("POST", path, json.dumps(body))
            answer = self._connection.getresponse()
            text = answer.read()
            if answer.status == 200:
                return dict(json.loads(text))
        except (OSError, http.client.HTTPException):
            pass
        if self._connection is not None:
            self._connection.close()
            self._connection = None
        return None


def coded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def written(client: Client, number: int) -> int:
    """Return the raft term in which the write was acknowledged, or 0 if it was not."""
    answer = client.call("/v3/kv/put", {"key": coded(f"{PREFIX}{number:08}"), "value": coded(str(number))})
    return int(answer["header"]["raft_term"]) if answer else 0  # type: ignore[index]


def held(clients: list[Client]) -> set[int]:
    """Return the numbers of the writes that the cluster has, from a linearizable read."""
    body = {"key": coded(PREFIX), "range_end": coded(PREFIX[:-1] + "0"), "keys_only": True}
    for dummy in range(20):
        for client in clients:
            answer = client.call("/v3/kv/range", body, seconds=10)
            if answer is not None:
                entries: list[dict[str, str]] = answer.get("kvs", [])  # type: ignore[assignment]
                return {int(base64.b64decode(entry["key"]).decode().removeprefix(PREFIX)) for entry in entries}
        time.sleep(0.5)
    raise SystemExit("no member answers at the end")


def main() -> None:
    directory = Path(sys.argv[1])
    directory.mkdir(exist_ok=True)
    stop = directory / "stop"
    clients = [Client(address) for address in sys.argv[2:]]
    turns = itertools.cycle(clients)
    acknowledged, terms, failed, longest = set(), set(), 0, 0.0
    gaps: list[dict[str, float]] = []
    started, last = time.time(), time.monotonic()
    # The keys of an earlier writer must not hide a lost write.
    for number in itertools.count(time.time_ns() // 1000):
        begun = time.monotonic()
        while not (term := written(next(turns), number)):
            if time.monotonic() > last + HANG_SECONDS:
                raise SystemExit(f"no write was acknowledged for {HANG_SECONDS} s")
            failed += 1
            time.sleep(0.01)
        now = time.monotonic()
        if now - last >= NOTED:
            gaps.append({"end": time.time(), "ms": round((now - last) * 1000)})
        longest, last = max(longest, now - last), now
        acknowledged.add(number)
        terms.add(term)
        if stop.exists() and len(acknowledged) >= MIN_WRITES:
            break
        time.sleep(max(0.0, PAUSE - (now - begun)))
    report = {
        "acknowledged": len(acknowledged),
        "failed_attempts": failed,
        "longest_gap_ms": round(longest * 1000),
        "started": started,
        "gaps": gaps,
        "elections": max(terms) - min(terms),
        "lost": sorted(acknowledged - held(clients)),
    }
    (directory / "report.json").write_text(json.dumps(report))


if __name__ == "__main__":
    main()
