"""Sends a signed command until its outcome is known (docs/reference/HTTP.md, "Submitting").

The same bytes take effect only once, so sending them again is safe. But once a copy may have
reached the cluster, most refusals of a later copy say nothing about the earlier one. The client
then looks the outcome up, or reports that it is unknown.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, cast
from urllib.parse import quote

from ._bytes import sha256
from ._command import Command
from ._gateways import Gateway, Gateways, NotSent
from ._key import Key
from ._problem import Problem

if TYPE_CHECKING:
    from .answers import Reply

# These refusals hold for every copy of the same bytes.
_FINAL = ("nonce_reused", "too_large")
# The time in `hello` can be ahead of that in a log entry which is not committed yet.
_EXPIRY_MARGIN_MS = 60_000


class Delivery:
    """One command on its way. `has_copies` is true once a copy may have reached the cluster."""

    def __init__(
        self, gateways: Gateways, reader: Key | None, signed: bytes, has_copies: bool
    ) -> None:
        if not (command := Command.parse(signed)):
            raise Problem("bad_request", "these bytes are not a command that `sign` returned")
        self._gateways, self._reader, self._signed = gateways, reader, signed
        self._command, self._has_copies = command, has_copies

    def run(self, check: Callable[[Command], None]) -> Reply[Any]:
        """Returns the reply of an accepted command. If `check` raises, nothing is sent."""
        try:
            check(self._command)
            return self._accepted(self._gateways.retry(self._post))
        except Problem as problem:
            if problem.reply:
                problem.reply["envelope"] = sha256(self._command.envelope).hex()
            is_stored = problem.reply is not None and problem.reply.get("index", "0") != "0"
            is_final = problem.code in (*_FINAL, "hidden_poll")
            if not self._has_copies or is_final or (is_stored and problem.code != "expired"):
                raise
            refusal = problem
        if refusal.retryable:
            raise self._unknown(refusal) from refusal
        return self._look_up(refusal)

    def _post(self, gateway: Gateway) -> dict[str, Any]:
        try:
            reply, _ = self._gateways.ask(gateway, "commands", self._signed)
            if reply.get("code") != "ok":
                raise Problem("unreachable", f"{gateway.url} sent no reply", retryable=True)
            return reply
        except Problem as problem:
            is_unclear = problem.retryable or (problem.status >= 500 and problem.code != "fork")
            self._has_copies |= is_unclear and not isinstance(problem, NotSent)
            raise

    def _accepted(self, reply: dict[str, Any]) -> Reply[Any]:
        return cast("Reply[Any]", {**reply, "envelope": sha256(self._command.envelope).hex()})

    def _look_up(self, refusal: Problem) -> Reply[Any]:
        gateways, command = self._gateways, self._command
        target = f"commands/{quote(command.author, safe='')}/{command.nonce.hex()}"
        try:
            now = int(gateways.retry(gateways.hello)["time"])
            found, _ = gateways.retry(lambda each: gateways.ask(each, target, None, self._reader))
        except Problem as problem:
            raise self._unknown(refusal) from problem
        if found.get("state") == "committed":
            reply = self._accepted(found["reply"])
            if reply["code"] == "ok":
                return reply
            raise Problem(reply["code"], reply["message"], reply=reply)
        is_over = refusal.code == "expired" or now > command.not_after + _EXPIRY_MARGIN_MS
        if found.get("state") == "absent" and is_over:
            raise refusal
        raise self._unknown(refusal) from refusal

    def _unknown(self, cause: Problem) -> Problem:
        return Problem(
            "unknown_outcome",
            f"{self._command.kind} may have taken effect, or may still. Give this problem's "
            f"`command` to `send` later, and do not sign it anew. The last attempt: {cause}",
            status=cause.status,
            command=self._signed,
        )
