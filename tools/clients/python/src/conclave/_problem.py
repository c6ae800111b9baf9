"""The errors of this package."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .answers import Reply


class Problem(Exception):
    """A refusal or a failure. Programs should check `code`, whose values never change.

    `status` is the HTTP status, or 0. `reply` is the cluster's reply to a refused command. If
    `retryable` is true, the same call may succeed later. With the code `unknown_outcome`,
    `command` has the signed bytes to give to `Conclave.send` again. With `wrong_cluster`,
    `restored` has the new `cluster`, `lost_from` and `lost_until` if the gateway reports a restore.
    """

    def __init__(
        self,
        code: str,
        message: str,
        *,
        status: int = 0,
        reply: Reply[Any] | None = None,
        retryable: bool = False,
        command: bytes | None = None,
        restored: dict[str, Any] | None = None,
    ) -> None:
        super().__init__(code, message)
        self.code = code
        self.message = message
        self.status = status
        self.reply = reply
        self.retryable = retryable
        self.command = command
        self.restored = restored

    def __str__(self) -> str:
        return f"{self.message} ({self.code})"


class NotProven(Problem):
    """A receipt does not prove what it says."""

    def __init__(self, message: str) -> None:
        super().__init__("not_proven", message)
        self.args = (message,)  # pickle passes these to the constructor


class UnknownSigners(NotProven):
    """A receipt may be true, but nothing that the caller trusts vouches for its signers."""
