"""Verifies and stores receipts, as docs/reference/RECORD.md, "Receipts", describes them."""

from __future__ import annotations

import base64
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ._bytes import pack, sha256, unpack, write_new
from ._checkpoint import (
    BASE64,
    HASH,
    NUMBER,
    Signers,
    find_signers,
    follows_anchor,
    verify_checkpoint,
)
from ._command import Command, split_command
from ._problem import NotProven, Problem

NOT_ANCHORED = "the checkpoint is not signed by the trust anchor's signers or their successors"
_BYTES_MAX = 1 << 20
_RECEIPT = re.compile(
    rf"c2sp\.org/tlog-proof@v1\nextra (?P<extra>{BASE64})\nindex (?P<number>{NUMBER})\n"
    rf"(?P<path>(?:{HASH}\n)*)\n(?P<note>.*)",
    re.DOTALL,
)
_LEAF_TYPES = [int, int, int, int, int, str, bytes, bytes, bytes]
_COMMAND_LEAF, _COPY_LEAF = 1, 3


@dataclass(frozen=True)
class Proof:
    """What a receipt proves: the cluster decided a command at this place, with this `code`.

    A refused command has a receipt too, so check that `code` is "ok". `envelope` is the SHA-256 of
    the signed bytes, in hexadecimal. `command` is None if the receipt omits it. `appointed_by`
    names the chair whose signature the signers rest on, if any. With `before_anchor`, signers from
    before the trust anchor have signed, so only the log shows whether the receipt is true.
    """

    cluster: str
    index: int
    position: int
    time: int
    code: str
    envelope: str
    command: Command | None
    appointed_by: str | None
    before_anchor: bool = False


def _root_of(leaf: bytes, number: int, size: int, path: list[bytes]) -> bytes | None:
    """Returns the root that an inclusion proof leads to (RFC 9162, section 2.1.3.2)."""
    if number >= size:
        return None
    node, last = sha256(b"\x00", leaf), size - 1
    for sibling in path:
        if last == 0:
            return None
        if number & 1 or number == last:
            node = sha256(b"\x01", sibling, node)
            while number and not number & 1:
                number, last = number >> 1, last >> 1
        else:
            node = sha256(b"\x01", node, sibling)
        number, last = number >> 1, last >> 1
    return node if last == 0 else None


def _read_extra(extra: bytes) -> tuple[bytes, Command, bytes, bytes, list[bytes]]:
    """Returns the leaf, the genesis command, the command, the reply and the links."""
    match unpack(extra):
        case [1, leaf, founding, command, reply]:
            links = []
        case [2, leaf, founding, command, reply, [_, *_] as later]:
            links = list(later)
        case _:
            raise NotProven("its extra data is not that of a Conclave receipt")
    command, reply = (b"" if part is None else part for part in (command, reply))
    if not all(isinstance(part, bytes) for part in [leaf, founding, command, reply, *links]):
        raise NotProven("its extra data is not that of a Conclave receipt")
    if not (genesis := Command.parse(founding)):
        raise NotProven("its genesis is not a command")
    return leaf, genesis, command, reply, links


def _read_leaf(leaf: bytes) -> list[Any]:
    fields = unpack(leaf)
    if (
        not isinstance(fields, list)
        or [type(field) for field in fields] != _LEAF_TYPES
        or fields[:2] not in ([1, _COMMAND_LEAF], [1, _COPY_LEAF])
        or pack(fields) != leaf
    ):
        raise NotProven("the leaf is not that of a command, or not in its shortest form")
    return fields


def _is_for(cluster: str, command: Command, genesis: Command, index: int) -> bool:
    if command.kind in ("genesis", "cluster.restore") and command.cluster == "00" * 16:
        return True
    match genesis.body:
        case {"former": {"clusters": list(former), "index": int(last)}} if index <= last:
            return command.cluster == cluster or bytes.fromhex(command.cluster) in former
    return command.cluster == cluster


def _parse(text: str | bytes) -> re.Match[str]:
    if isinstance(text, bytes):
        text = text.decode(errors="replace")
    if len(text) > _BYTES_MAX or not (file := _RECEIPT.fullmatch(text)):
        raise NotProven("it is not a receipt, or it was changed")
    return file


def _open_anchor(text: str | bytes, cluster: str, keys: Sequence[bytes]) -> tuple[Signers, int]:
    """Returns the signers and the size of a receipt's checkpoint."""
    try:
        file = _parse(text)
        _, genesis, _, _, links = _read_extra(base64.b64decode(file["extra"]))
        signers = find_signers(genesis, links, cluster, keys)[-1]
        return signers, verify_checkpoint(file["note"], cluster, signers)[0]
    except NotProven as error:
        raise NotProven(f"the anchor is not valid: {error}") from error


def verify_receipt(
    text: str | bytes,
    cluster: str,
    chair_keys: Sequence[bytes] = (),
    anchor: str | bytes | None = None,
) -> Proof:
    """Verifies a receipt without a server, and trusts only the cluster's id. Raises NotProven.

    `chair_keys` are the public keys of later chairs whom you trust to appoint signers. `anchor` is
    a receipt that you trust: only its signers and their successors prove anything newer.
    """
    file = _parse(text)
    cluster = cluster.lower()
    leaf, genesis, signed, reply, links = _read_extra(base64.b64decode(file["extra"]))
    chain = find_signers(genesis, links, cluster, chair_keys)
    signers, is_earlier = chain[-1], False
    size, root = verify_checkpoint(file["note"], cluster, signers)
    if anchor is not None:
        known, known_size = _open_anchor(anchor, cluster, chair_keys)
        is_earlier = signers.number < known.number and size < known_size
        if not is_earlier and not follows_anchor(known, links, chain, cluster, chair_keys):
            raise NotProven(NOT_ANCHORED)
    path = [base64.b64decode(line) for line in file["path"].split()]
    if _root_of(leaf, int(file["number"]), size, path) != root:
        raise NotProven("the inclusion proof does not lead from the leaf to the signed root")

    _, kind, index, position, time, code, envelope, signature, reply_hash = _read_leaf(leaf)
    command = Command.parse(signed)
    its_envelope, its_signature = split_command(signed)
    if signed and (sha256(its_envelope), its_signature) != (envelope, signature):
        raise NotProven("the command in the receipt is not the one of the leaf")
    if signed and code == "ok" and not (command and _is_for(cluster, command, genesis, index)):
        raise NotProven("the command was accepted, but is not for this cluster")
    if reply:
        told = unpack(reply)
        place = {"index": index, "position": position} if kind == _COMMAND_LEAF else {}
        if sha256(reply) != reply_hash or not isinstance(told, dict):
            raise NotProven("the reply in the receipt is not the one of the leaf")
        if any(told.get(name) != value for name, value in {"code": code, **place}.items()):
            raise NotProven("the reply has another code or place than the leaf")
    chair = signers.appointed_by
    return Proof(cluster, index, position, time, code, envelope.hex(), command, chair, is_earlier)


def with_command(text: str, signed: bytes) -> str:
    """Puts the command into a receipt, because nodes leave out a large one. It verifies nothing."""
    file = _RECEIPT.fullmatch(text)
    match file and unpack(base64.b64decode(file["extra"])):
        case [version, leaf, genesis, _, *rest] if file:
            extra = base64.b64encode(pack([version, leaf, genesis, signed, *rest])).decode()
            return text[: file.start("extra")] + extra + text[file.end("extra") :]
    raise NotProven("it is not a receipt, or it was changed")


def _file_stem(proof: Proof) -> str:
    """Returns the name that the command line gives to the receipt, without its suffix."""
    about = "log"
    if command := proof.command:
        what = command.body.get("poll", "") if command.kind == "ballot.cast" else command.kind
        about = f"{what!s:.64}.{command.author:.64}"
    # A refused command can contain any text, which must not become a path.
    safe = re.sub(r"^\.|[^\w.:+-]", "_", f"{about}.{proof.index}-{proof.position}", flags=re.ASCII)
    return safe.replace(":", "_") if os.name == "nt" else safe


def store_receipt(text: str, proof: Proof, directory: Path, chair_keys: Sequence[bytes]) -> Path:
    """Writes a receipt, unless it is there already. It never replaces another receipt."""
    stem, data = _file_stem(proof), text.encode()
    path = directory / f"{stem}.tlog-proof"
    try:
        write_new(path, data)
        return path
    except FileExistsError:
        try:
            former = verify_receipt(path.read_bytes(), proof.cluster, chair_keys)
        except NotProven:
            former = None
    if former and (former.envelope, former.code) == (proof.envelope, proof.code):
        return path
    beside = directory / f"{stem}-{sha256(data)[:8].hex()}.tlog-proof"
    if not beside.exists():
        write_new(beside, data)
    if former and (former.index, former.position) == (proof.index, proof.position):
        raise Problem("fork", f"{path} and {beside} contradict each other: give both to the chairs")
    return beside
