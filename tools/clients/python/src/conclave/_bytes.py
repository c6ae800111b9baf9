"""Encodings, hashes and new files."""

import base64
import hashlib
import os
from pathlib import Path
from typing import Any

import msgpack
from nacl.exceptions import BadSignatureError
from nacl.signing import VerifyKey

StrPath = str | os.PathLike[str]


def pack(value: object) -> bytes:
    packed: bytes = msgpack.packb(value)
    return packed


def unpack(data: bytes) -> Any:
    """Returns the value that `data` encodes, or None if it is not MessagePack."""
    try:
        # The limit bounds the memory that nested arrays can claim without having any items.
        return msgpack.unpackb(data, max_array_len=min(len(data), 1 << 16))
    except (ValueError, TypeError):
        return None


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def to_base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def from_base64url(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "==")


def is_signed(key: bytes, message: bytes, signature: bytes) -> bool:
    """Checks an Ed25519 signature with libsodium, so that it agrees with the nodes on odd ones."""
    try:
        VerifyKey(key).verify(message, signature)
    except (BadSignatureError, ValueError):
        return False
    return True


def write_new(path: Path, data: bytes) -> None:
    """Writes a file for its owner alone, and syncs it. Raises FileExistsError if it exists."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    file = open(path, "xb", opener=lambda name, flags: os.open(name, flags, 0o600))
    try:
        with file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
    except BaseException:
        path.unlink()
        raise
    if os.name == "posix":  # Windows cannot open a directory
        directory = os.open(path.parent, os.O_RDONLY)
        try:
            os.fsync(directory)
        finally:
            os.close(directory)
