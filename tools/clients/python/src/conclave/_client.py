"""The client: reads, signs, votes, joins and fetches receipts."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast, overload
from urllib.parse import quote, urlencode

from ._bytes import StrPath, from_base64url
from ._command import Command, make_nonce, new_key_proof, sign_command, whose_signature
from ._delivery import Delivery, withdraw
from ._events import follow
from ._gateways import Gateways
from ._key import Key, link_seed
from ._problem import NotProven, Problem, UnknownSigners
from ._receipt import NOT_ANCHORED, Proof, store_receipt, verify_receipt, with_command
from ._voter import Voter

if TYPE_CHECKING:
    from . import answers as api

_RENEWALS_MAX = 3  # how often `vote` signs a ballot anew
_LIFETIME_MS = 3_600_000
_QUESTION_MS = 300_000
_LINK = re.compile(r"(?:(\S+)/|conclave:)join#([\w-]{22})(?:&\S*)?", re.ASCII)
_leaf_of = attrgetter("index", "position", "time", "code", "envelope")

Params = Mapping[str, object]
Choice = str | int | Sequence[str | Sequence[str]] | Mapping[str, int]


def _text(value: object) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    return value.hex() if isinstance(value, bytes) else str(value)


def _target(route: str, params: Params | None) -> str:
    """Returns the path and the query for a route. Parameters that are None are left out."""
    rest = {name: value for name, value in (params or {}).items() if value is not None}

    def fill(name: re.Match[str]) -> str:
        if not (value := _text(rest.pop(name[1], ""))):
            raise Problem("usage", f"the route {route} needs the parameter {name[1]}")
        return quote(value, safe="")

    path = re.sub(r"\{(\w+)\}", fill, quote(route, safe="/{}%?&="))
    pairs = [
        (name, _text(each))
        for name, value in rest.items()
        for each in (value if isinstance(value, list | tuple) else [value])
    ]
    return f"{path}?{urlencode(pairs)}" if pairs else path


def parse_link(link: str) -> tuple[str | None, bytes]:
    """Returns the gateway's URL in a link, if it has one, and the seed of the link's key."""
    if not (parts := _LINK.fullmatch(link.strip())):
        raise Problem("usage", "a link is https://HOST/join#SECRET, but this one is cut off")
    return parts[1], link_seed(from_base64url(parts[2]))


class Conclave:
    """A client of one cluster. It asks a gateway for the cluster's id at once.

    `url` is a gateway's address, or several of them. Without a `key`, the client can only read.
    With `cluster`, it refuses gateways of any other cluster. `ca` is a file with the certificates
    to trust instead of the system's. `headers` go with each request, such as a proxy's password.
    A request is repeated for `patience` seconds.
    `chair_keys` and `anchor` are for `verify_receipt`.
    """

    def __init__(
        self,
        url: str | Sequence[str],
        key: Key | None = None,
        *,
        cluster: str | None = None,
        ca: StrPath | None = None,
        headers: Mapping[str, str] | None = None,
        patience: float = 30,
        chair_keys: Sequence[bytes] = (),
        anchor: str | bytes | None = None,
    ) -> None:
        if key is not None and not isinstance(key, Key):
            raise Problem("usage", "the key must be a Key, such as Key.read(file)")
        urls = [url] if isinstance(url, str) else url
        self._gateways = Gateways(urls, cluster, ca, headers or {}, patience)
        self._chair_keys = chair_keys
        self._anchor = anchor
        self._voter = Voter(self, self._gateways)
        self._unsettled: list[Command] = []  # the member's ballots whose outcome is unknown
        self.key = key
        self.cluster = self._gateways.retry(lambda _: self._gateways.cluster)

    # --- Reading ---

    def _read(self, target: str) -> tuple[dict[str, Any], str]:
        """Returns an answer, and the query of its next page or an empty text."""
        gateways = self._gateways
        answer, headers = gateways.retry(lambda each: gateways.ask(each, target, None, self.key))
        link = re.search(r'<[^>?]*\?([^>]*)>; *rel="next"', ",".join(headers.get_all("Link", [])))
        return answer, link[1] if link else ""

    def _get(self, route: str, params: Params | None = None) -> Any:
        """Returns the answer of a route, such as get("polls/{id}", {"id": "lunch"})."""
        return self._read(_target(route, params))[0]

    def _list(self, route: str, params: Params | None = None) -> Iterator[Any]:
        """Yields the items of all pages of a list."""
        target = _target(route, params)
        while target:
            page, query = self._read(target)
            yield from page["items"]
            # Only the query is taken, because a proxy may have changed the link's path.
            target = query and f"{target.partition('?')[0]}?{query}"

    def entries(
        self, after: int | str | None = None, types: Sequence[str] = ()
    ) -> Iterator[api.EventMessage]:
        """Yields the events of each log entry together, and otherwise works like `events`.

        To continue in another process, store the `index` of the last entry that you have handled.
        """
        types = [types] if isinstance(types, str) else types
        return follow(self._gateways, self.key, None if after is None else int(after), types)

    def events(
        self, after: int | str | None = None, types: Sequence[str] = ()
    ) -> Iterator[api.Event]:
        """Yields the events after a log index, or from now on, without a gap or a repetition.

        It waits for new events, and reconnects for as long as it takes. It raises `events_missed`
        if the cluster does not have the events.
        """
        types = [types] if isinstance(types, str) else types
        for entry in self.entries(after, types):
            yield from (event for event in entry["events"] if not types or event["type"] in types)

    # --- Commands ---

    def _withdraw_unsettled(self, key: Key, poll: object) -> None:
        """Withdraws unsettled ballots for a poll, because a late copy would replace a new one."""
        for earlier in list(self._unsettled):
            if (earlier.author, earlier.body.get("poll")) != (key.member, poll):
                continue
            try:
                withdraw(self._gateways, key, earlier)
            except Problem as cause:
                message = "no ballot was sent, because an earlier one may still replace it"
                raise Problem(
                    "earlier_ballot", f"{message}: {cause}", retryable=cause.retryable
                ) from cause
            self._unsettled.remove(earlier)

    def _sign_with(self, key: Key | None, kind: str, body: Mapping[str, object]) -> bytes:
        if key is None:
            raise Problem("usage", f"{kind} must be signed: give a key to Conclave()")
        self._voter.keep_secrecy(kind, body)
        if kind == "ballot.cast":
            self._withdraw_unsettled(key, body.get("poll"))
        hello = self._gateways.retry(self._gateways.hello)
        now = int(hello["time"])
        nonce = make_nonce(now, os.urandom(8), bytes.fromhex(hello.get("epoch", "")))
        return sign_command(key, self.cluster, nonce, now + _LIFETIME_MS, kind, body)

    def _deliver(self, signed: bytes, has_copies: bool) -> api.Reply[Any]:
        return self._run(Delivery(self._gateways, self.key, signed, has_copies))

    def _run(self, delivery: Delivery) -> api.Reply[Any]:
        def check(command: Command) -> None:
            self._voter.keep_secrecy(command.kind, command.body)

        try:
            return delivery.run(check)
        except Problem as problem:
            if problem.code == "unknown_outcome" and delivery.command.kind == "ballot.cast":
                self._unsettled.append(delivery.command)
            raise

    def _sign(self, kind: str, body: Mapping[str, object]) -> bytes:
        """Returns a signed command for `send`. It can take effect once, within an hour."""
        return self._sign_with(self.key, kind, body)

    def send(self, signed: bytes) -> api.Reply[Any]:
        """Sends a command that may have been sent before, and returns the reply to its first copy.

        Raises a Problem if it was refused, with the code `unknown_outcome` if that is not certain.
        """
        return self._deliver(signed, has_copies=True)

    def _submit(self, kind: str, body: Mapping[str, object]) -> api.Reply[Any]:
        """Signs a command and sends it. Returns or raises like `send`."""
        return self._deliver(self._sign(kind, body), has_copies=False)

    # The generated types choose the parameters and the result by the route or the kind.
    get = cast("api.Get", _get)
    list = cast("api.List", _list)
    sign = cast("api.Sign", _sign)
    submit = cast("api.Submit", _submit)

    @overload
    def vote(self, poll: str, answer: Choice, **options: Any) -> api.Reply[api.BallotCastResult]:
        pass

    @overload
    def vote(
        self, poll: str, answer: Sequence[api.AnswerInput], **options: Any
    ) -> api.Reply[api.BallotCastResult]:
        pass

    def vote(self, poll: str, answer: object, **options: Any) -> api.Reply[Any]:
        """Casts a ballot: the answer to a poll's only question, or a list of {"q", "a", "why"}.

        It encrypts the ballot of a sealed poll, and raises `hidden_poll` for a secret one. Options:
        `why` has the reasons for a single answer.
        `by` has the "model" that votes, its "version", and the SHA-256 of its "prompt" as bytes.
        `hidden="sealed"` sends no unencrypted ballot, whatever a gateway says about the poll.
        `trustees` also demands the trustees with this fingerprint, from `conclave poll key`.

        It raises `answer_dropped` unless it answers all that your earlier ballot does, and
        `ballot_outdated` if it was delayed while you voted elsewhere.
        """
        for _ in range(_RENEWALS_MAX):
            signed = self._sign("ballot.cast", self.ballot(poll, answer, **options))
            delivery = Delivery(self._gateways, self.key, signed, has_copies=False)
            try:
                return self._run(delivery)
            except Problem as problem:
                if not delivery.is_overtaken(problem):
                    raise
        return self.submit("ballot.cast", self.ballot(poll, answer, **options))

    def ballot(self, poll: str, answer: object, **options: Any) -> api.BallotCastBody:
        """Returns the body that `vote` would submit, for `sign`."""
        return self._voter.ballot(poll, answer, **options)

    # --- Receipts ---

    def _proven(self, reply: api.Reply[Any]) -> tuple[str, Proof]:
        index, position = int(reply["index"]), int(reply["position"])
        text = self.get("record/receipt", {"index": index, "position": position})["receipt"]
        if "command" in reply:
            text = with_command(text, from_base64url(reply["command"]))
        proof = verify_receipt(text, self.cluster, self._chair_keys, self._anchor)
        if proof.before_anchor:
            raise UnknownSigners(NOT_ANCHORED)
        if (proof.index, proof.position, proof.code) != (index, position, reply["code"]):
            raise NotProven("the receipt shows another place or result than the reply")
        return text, proof

    def receipt(self, reply: api.Reply[Any]) -> str:
        """Returns the receipt for a reply, and verifies that it proves the reply's `command`."""
        return self._proven(reply)[0]

    def save_receipt(self, reply: api.Reply[Any], directory: StrPath) -> Path:
        """Stores that receipt as a file for `conclave verify`, and returns its path."""
        return store_receipt(*self._proven(reply), Path(directory), self._chair_keys)

    def check_receipt(self, text: str) -> Proof:
        """Verifies a receipt, also one from before a restore, and returns what it proves.

        Raises `not_in_log` if the present log lacks its command.
        """
        restored = self._gateways.retry(self._gateways.hello).get("restored") or {}
        former = [id for id in restored.get("clusters", []) if f"\n\nconclave/{id}\n" in text]
        cluster, anchor = (former[0], None) if former else (self.cluster, self._anchor)
        proof = verify_receipt(text, cluster, self._chair_keys, anchor)
        try:  # the read is linearizable, so a lagging node cannot cause a false alarm
            found = self.get("record/receipt", {"index": proof.index, "position": proof.position})
            present = verify_receipt(found["receipt"], self.cluster, self._chair_keys, self._anchor)
            if present.before_anchor:
                raise NotProven(NOT_ANCHORED)
            if _leaf_of(present) == _leaf_of(proof):
                return proof
        except Problem as problem:
            if problem.code != "not_found":
                raise
        if proof.before_anchor:
            raise NotProven(NOT_ANCHORED)
        lost = f"the log has lost the command at index {proof.index}"
        raise Problem("not_in_log", f"{lost}: keep the receipt, and submit the command again")

    # --- Joining ---

    def _whose(self, key: Key) -> api.KeyWhoseAnswer | None:
        until = int(self._gateways.retry(self._gateways.hello)["time"]) + _QUESTION_MS
        signature = whose_signature(key, self.cluster, until)
        params = {"key": key.public_key, "not_after": until, "signature": signature}
        try:
            return self.get("keys/{key}", params)
        except Problem as problem:
            if problem.code != "not_found":
                raise
        return None

    @classmethod
    def join(
        cls,
        link: str,
        key_file: StrPath,
        *,
        name: str | None = None,
        device: str | None = None,
        passphrase: str | None = None,
        **options: Any,
    ) -> Conclave:
        """Joins with an invitation, a sign-in link or an open link, and returns a client.

        The key is saved before it is sent, so after any failure the same call continues. It raises
        `not_confirmed` while the key waits for an officer. `name` is needed for an open link, and
        corrects an invitation. `device` names the key. `options` are those of the constructor.
        """
        url, seed = parse_link(link)
        if not (urls := options.pop("url", url)):
            raise Problem("usage", "the link names nodes, not a gateway: pass the gateway's `url`")
        client = cls(urls, **options)
        invited = client._whose(Key("link", seed))
        if not invited:
            raise Problem("not_found", "the cluster does not know this link: ask for a new one")
        member, is_open = invited["member"], invited["purpose"] == "open"
        if is_open and not name:
            raise Problem("usage", "this is an open link: pass the `name` to ask with")
        key = Key.read(key_file, passphrase) if os.path.exists(key_file) else None
        if key and key.member != member and not is_open:
            message = f"{key_file} is a key of {key.member}, not of {member}: name a new file"
            raise Problem("usage", message)
        own = client._whose(key) if key else None
        if not key or not own:
            if invited["state"] != "valid":
                raise Problem("key_revoked", f"the link is {invited['state']}: ask for a new one")
            if not key:
                key = Key.generate(f"m-{os.urandom(6).hex()}" if is_open else member)
                key.save(key_file, passphrase)
            kind = "member.ask" if is_open else "member.join"
            more: Params = {"id": key.member} if is_open else {"device": device}
            client._add_key(Key(member, seed), key, kind, {"name": name, **more})
            own = client._whose(key)
        if own and own["state"] == "waiting":
            message = f"an officer must confirm the key {key.check_letters}: then join again"
            raise Problem("not_confirmed", message)
        if not own or own["state"] != "valid":
            raise Problem("key_revoked", f"the key in {key_file} has ended: name a new file")
        client.key = key
        return client

    def _add_key(self, link: Key, key: Key, kind: str, names: Mapping[str, object]) -> None:
        proof = new_key_proof(key, self.cluster)
        body: dict[str, object] = {"by": link.public_key, "key": key.public_key, "proof": proof}
        body.update((field, value) for field, value in names.items() if value is not None)
        try:
            self._deliver(self._sign_with(link, kind, body), has_copies=False)
        except Problem:
            if not self._whose(key):  # a copy, or an earlier call, may have used the link
                raise
