"""The bytes that a member signs: docs/reference/PROTOCOL.md, "Commands" and "Statements"."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ._bytes import pack, to_base64url, unpack
from ._key import Key
from ._problem import Problem


@dataclass(frozen=True)
class Command:
    """A signed command, decoded. `envelope` has the bytes that were signed."""

    cluster: str
    author: str
    nonce: bytes
    not_after: int
    kind: str
    body: dict[str, Any]
    envelope: bytes
    signature: bytes

    @classmethod
    def parse(cls, signed: bytes) -> Command | None:
        """Returns None if the bytes are not a command. It does not check the signature."""
        envelope, signature = split_command(signed)
        if not signature:
            return None
        match unpack(envelope):
            case [1, bytes(cluster), str(author), bytes(nonce), int(until), str(kind), dict(body)]:
                return cls(cluster.hex(), author, nonce, until, kind, body, envelope, signature)
        return None


def split_command(signed: bytes) -> tuple[bytes, bytes]:
    """Returns the envelope and the signature. Other bytes count as an envelope without one."""
    match unpack(signed):
        case [bytes(envelope), bytes(signature)]:
            if len(signature) == 64:
                return envelope, signature
    return signed, b""


def make_nonce(time: int, random: bytes, epoch: bytes) -> bytes:
    return (time.to_bytes(8, "big") + random)[: 16 - len(epoch)] + epoch


def sign_command(
    key: Key, cluster: str, nonce: bytes, not_after: int, kind: str, body: Mapping[str, object]
) -> bytes:
    try:
        envelope = pack([1, bytes.fromhex(cluster), key.member, nonce, not_after, kind, dict(body)])
    except (TypeError, ValueError, OverflowError) as error:
        raise Problem("bad_request", f"the body of {kind} cannot be encoded: {error}") from error
    return pack([envelope, key.sign(envelope)])


def _statement(purpose: str, cluster: str, *parts: bytes) -> bytes:
    return b"".join([f"conclave {purpose} v1\n".encode(), bytes.fromhex(cluster), *parts])


def web_token(key: Key, cluster: str, not_after: int) -> str:
    statement = _statement("web", cluster, not_after.to_bytes(8, "big"), key.member.encode())
    return to_base64url(statement + key.sign(statement))


def whose_signature(key: Key, cluster: str, not_after: int) -> bytes:
    return key.sign(_statement("whose", cluster, not_after.to_bytes(8, "big"), key.public_key))


def new_key_proof(key: Key, cluster: str) -> bytes:
    return key.sign(_statement("member.add-key", cluster, key.public_key, key.member.encode()))
