"""Sends a signed command until its outcome is known (docs/reference/HTTP.md, "Submitting").

The same bytes take effect only once, so sending them again is safe. But once a copy may have
reached the cluster, most refusals of a later copy say nothing about the earlier one. The client
then withdraws the command, looks its outcome up, or reports that the outcome is unknown.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, cast
from urllib.parse import quote

from ._bytes import to_base64url
from ._command import Command, sign_command
from ._gateways import Gateway, Gateways, NotSent
from ._key import Key
from ._problem import Problem

if TYPE_CHECKING:
    from .answers import Reply

# These refusals hold for every copy of the same bytes.
_FINAL = ("nonce_reused", "too_large", "hidden_poll")
# The time in `hello` can be ahead of that in a log entry which is not committed yet.
_EXPIRY_MARGIN_MS = 60_000


def _is_stored(problem: Problem) -> bool:
    return problem.reply is not None and problem.reply.get("index", "0") != "0"


def withdraw(gateways: Gateways, key: Key, command: Command) -> None:
    """Uses up the nonce of a command, by sending another one that the cluster refuses permanently.

    When this returns, the command has already been decided, or can never take effect.
    """
    empty = sign_command(key, command.cluster, command.nonce, command.not_after, "comment.add", {})
    try:
        gateways.retry(lambda each: gateways.ask(each, "commands", empty))
    except Problem as problem:
        if _is_stored(problem) or problem.code in ("nonce_reused", "expired"):
            return
        raise
    raise Problem("unreachable", "the answer to a withdrawal is not that of a gateway")


class Delivery:
    """One command on its way. `has_copies` is true once a copy may have reached the cluster."""

    def __init__(
        self, gateways: Gateways, key: Key | None, signed: bytes, has_copies: bool
    ) -> None:
        if not (command := Command.parse(signed)):
            raise Problem("bad_request", "these bytes are not a command that `sign` returned")
        self.command = command
        self._gateways, self._key, self._signed = gateways, key, signed
        self._has_copies = has_copies
        self._tries = 0

    def is_overtaken(self, problem: Problem) -> bool:
        """Returns true if another ballot has just overtaken this one, so it may be signed anew.

        A ballot that needed a second try may be older than the member's latest choice.
        """
        is_outnumbered = bool(problem.reply and problem.reply.get("reason") == "ballot_number")
        return self._tries == 1 and (problem.code == "ballot_outdated" or is_outnumbered)

    def run(self, check: Callable[[Command], None]) -> Reply[Any]:
        """Returns the reply of an accepted command. If `check` raises, nothing is sent."""
        try:
            check(self.command)
            return self._with_command(self._gateways.retry(self._post))
        except Problem as problem:
            if self._is_final(problem):
                raise
            refusal = problem
        if refusal.retryable:
            raise self._unknown(refusal) from refusal
        is_provisional = refusal.reply is not None and refusal.code != "expired"
        if is_provisional and self._key and self._key.member == self.command.author:
            return self._withdraw(self._key, refusal)
        return self._look_up(refusal)

    def _is_final(self, problem: Problem) -> bool:
        """Returns true if no copy of the command has taken effect, and none will."""
        if problem.code == "expired":  # the gateway itself may have sent an earlier copy in time
            return False
        return not self._has_copies or problem.code in _FINAL or _is_stored(problem)

    def _withdraw(self, key: Key, refusal: Problem) -> Reply[Any]:
        """Makes an unstored refusal final. If a copy was decided first, its reply counts."""
        try:
            withdraw(self._gateways, key, self.command)
        except Problem as problem:
            raise self._unknown(refusal) from problem
        try:
            return self._with_command(self._gateways.retry(self._post))
        except Problem as problem:
            if problem.code == "nonce_reused":
                raise refusal from None
            if self._is_final(problem):
                raise
            return self._look_up(problem)

    def _post(self, gateway: Gateway) -> dict[str, Any]:
        self._tries += 1
        try:
            reply, _ = self._gateways.ask(gateway, "commands", self._signed)
            if reply.get("code") != "ok":
                raise Problem("unreachable", f"{gateway.url} sent no reply", retryable=True)
            return reply
        except Problem as problem:
            if problem.reply:
                problem.reply = self._with_command(problem.reply)
            is_unclear = problem.retryable or (problem.status >= 500 and problem.code != "fork")
            self._has_copies |= is_unclear and not isinstance(problem, NotSent)
            raise

    def _with_command(self, reply: Mapping[str, object]) -> Reply[Any]:
        return cast("Reply[Any]", {**reply, "command": to_base64url(self._signed)})

    def _look_up(self, refusal: Problem) -> Reply[Any]:
        gateways, command = self._gateways, self.command
        target = f"commands/{quote(command.author, safe='')}/{command.nonce.hex()}"
        try:
            now = int(gateways.retry(gateways.hello)["time"])
            found, _ = gateways.retry(lambda each: gateways.ask(each, target, None, self._key))
        except Problem as problem:
            raise self._unknown(refusal) from problem
        if found.get("state") == "committed":
            reply = self._with_command(found["reply"])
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
            f"{self.command.kind} may have taken effect, or may still. Give this problem's "
            f"`command` to `send` later, and do not sign it anew. The last attempt: {cause}",
            status=cause.status,
            command=self._signed,
        )
