"""Follows the log's events, as docs/reference/HTTP.md, "Events", describes."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from http.client import HTTPResponse
from typing import Any
from urllib.parse import urlencode

from ._gateways import ANSWER_BYTES_MAX, Gateway, Gateways, connection_errors
from ._gateways import json_object, number_in
from ._key import Key
from ._problem import Problem

_SILENCE_S = 40  # a gateway sends a heartbeat every 15 s


def _messages(url: str, stream: HTTPResponse) -> Iterator[dict[bytes, bytes]]:
    """Yields the fields of each server-sent event. A message that is cut off is dropped."""
    fields: dict[bytes, bytes] = {}
    with connection_errors(url):
        while (line := stream.readline(ANSWER_BYTES_MAX)).endswith(b"\n"):
            name, colon, value = line.rstrip(b"\r\n").partition(b":")
            if name in (b"id", b"event", b"data"):
                fields[name] = value.strip()
            elif not name and not colon:
                yield fields
                fields = {}
    raise Problem("unreachable", f"{url} has ended the stream", retryable=True)


def follow(
    gateways: Gateways, reader: Key | None, after: int | None, types: Sequence[str]
) -> Iterator[Any]:
    """Yields the message of each log entry after `after`, and reconnects without a time limit."""

    def connect(gateway: Gateway) -> tuple[Gateway, HTTPResponse]:
        params = {"after": after, "types": ",".join(types) or None}
        query = urlencode({name: value for name, value in params.items() if value is not None})
        return gateway, gateways.open(gateway, f"events?{query}", None, reader, _SILENCE_S)

    while True:
        gateway, stream = gateways.retry(connect, math.inf)
        if after is None:
            after = number_in(stream.headers, "Conclave-Index")
        try:
            for fields in _messages(gateway.url, stream):
                if fields.get(b"event") == b"reset":
                    gateways.retry(gateways.hello, math.inf)  # raises after a restore
                    raise Problem(
                        "events_missed",
                        f"the cluster cannot send the events after index {after}: read its state "
                        "again, and follow from that answer's index",
                    )
                if not fields.get(b"id", b"").isdigit() or int(fields[b"id"]) <= after:
                    continue
                message = json_object(fields.get(b"data") or b"{}")
                if message is None:
                    raise Problem("unreachable", f"{gateway.url} sent no JSON", retryable=True)
                after = int(fields[b"id"])
                gateways.index = max(gateways.index, after)
                if message.get("events"):
                    yield message
        except Problem as problem:
            if not problem.retryable:
                raise
            gateways.failed(gateway, problem)
        finally:
            stream.close()
