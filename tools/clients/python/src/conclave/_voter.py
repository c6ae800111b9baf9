"""Makes a client's ballots, by docs/reference/HTTP.md, "Sealed and secret ballots"."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from ._bytes import pack, unpack
from ._gateways import Gateways
from ._key import Key
from ._problem import NotProven, Problem, UnknownSigners
from ._rules import check_ballot, check_kept
from ._sealed import Terms, false_key

if TYPE_CHECKING:
    from . import answers as api
    from ._client import Conclave

_ENCRYPTED_BALLOT = {"poll", "number", "key", "hidden"}
_MODES = [None, "sealed", "secret"]
_PAUSE_S = 0.25
_REPLACES_VERSION = 8  # the first state machine version that knows the field


def _answers_to(poll: api.Poll, answer: object, why: str | None) -> Any:
    ids = [tally["question"] for tally in poll["questions"]]
    if isinstance(answer, Sequence) and any(isinstance(each, Mapping) for each in answer):
        if why is not None:
            raise Problem("usage", 'in a list of answers, each has its own "why"')
        return answer
    if len(ids) != 1:
        message = f'the poll has the questions {", ".join(ids)}: give a list of {{"q", "a"}}'
        raise Problem("usage", message)
    return [{"q": ids[0], "a": answer, **({} if why is None else {"why": why})}]


def _view(poll: Any) -> list[object]:
    return [(poll.get("hidden") or {}).get(name) for name in ("mode", "round", "key")]


def _next_number(ballot: Any) -> int:
    return int(ballot.get("next_number", 1))


def _ballot_path(id: str, key: Key) -> Any:
    return f"polls/{quote(id)}/ballots/{quote(key.member)}"


class Voter:
    def __init__(self, client: Conclave, gateways: Gateways) -> None:
        self._client, self._gateways = client, gateways
        self._ordinary: str | None = None  # the last poll that was found to take plain ballots
        self._version = 0  # of the cluster's state machine, as it was last seen
        self._seen: dict[str, tuple[int, int]] = {}  # the mode and the round of hidden polls
        self._accepted: set[str] = set()  # the first trustees, and those that the caller has named

    def _poll(self, id: str, least: str | None = None) -> api.Poll:
        """Reads a poll. A gateway could read the ballot if it lowered the mode or the round."""
        poll = self._client.get("polls/{id}", {"id": id})
        if poll.get("id") != id:
            raise Problem("unknown_poll", f"there is no poll {id!r}")
        hidden = poll.get("hidden")
        shown = (_MODES.index(hidden["mode"]), int(hidden["round"])) if hidden else (0, 0)
        if shown < self._seen.get(id, shown) or shown[0] < _MODES.index(least):
            raise NotProven(f"no ballot was sent: the poll {id} would not hide it as expected")
        if not hidden and id != self._ordinary:
            target, reader = f"polls/{quote(id)}", self._client.key
            if self._gateways.is_disputed(target, reader, lambda its: not its.get("hidden")):
                raise NotProven(f"no ballot was sent: another gateway calls the poll {id} hidden")
        self._ordinary = None if hidden else id
        if hidden:
            self._seen[id] = shown
        if hidden and hidden["mode"] == "secret":
            raise Problem(
                "hidden_poll",
                f"the poll {id} is secret, and this package encrypts only sealed ballots. Nothing "
                "was sent. Vote with `conclave vote`, the TypeScript package or the web pages",
            )
        return poll

    def keep_secrecy(self, kind: str, body: Mapping[str, object]) -> None:
        """Refuses a plain ballot for a hidden poll, because gateways and nodes could read it."""
        if kind == "ballot.cast" and not body.keys() <= _ENCRYPTED_BALLOT:
            if (id := str(body.get("poll", ""))) != self._ordinary and self._poll(id).get("hidden"):
                raise Problem("hidden_poll", f"the poll {id} is sealed: use `vote` or `ballot`")

    def ballot(
        self,
        id: str,
        answer: object,
        why: str | None = None,
        by: Any = None,
        hidden: str | None = None,
        trustees: str | None = None,
    ) -> api.BallotCastBody:
        if hidden not in _MODES:
            raise Problem("usage", 'to demand encryption, give hidden="sealed"')
        poll = self._poll(id, hidden or (None if trustees is None else "sealed"))
        body: api.BallotCastBody = {"poll": id, "answers": _answers_to(poll, answer, why)}
        if by is not None:
            body["by"] = by | {"question": bytes.fromhex(poll["asked"] or "")}
        key = self._client.key
        if not poll.get("hidden"):
            if key and self._knows_replaces():
                body["replaces"] = int(self._earlier(id, key).get("index", 0))
            return body
        if not key:
            raise Problem("usage", "a sealed ballot names its member: give a key to Conclave()")
        terms = self._terms(self._wait_for_key(poll), key, trustees)
        earlier = self._earlier(id, key)
        self._check(poll, key.member, body, earlier)
        box = terms.seal(key.member, body["answers"], body.get("by"))
        number = self._number(id, key, earlier)
        return {"poll": id, "number": number, "key": terms.key, "hidden": box}

    def _knows_replaces(self) -> bool:
        if self._version < _REPLACES_VERSION:  # a cluster can raise it at any time
            self._version = int(self._gateways.retry(self._gateways.hello).get("rules", 0))
        return self._version >= _REPLACES_VERSION

    def _earlier(self, id: str, key: Key) -> Any:
        """Returns the member's ballot, which is empty if there is none."""
        try:
            return self._client.get(_ballot_path(id, key))
        except Problem as problem:
            if problem.code != "not_found":
                raise
            return {}

    def _wait_for_key(self, poll: Any) -> Any:
        id, deadline = poll["id"], time.monotonic() + self._gateways.patience
        while poll["hidden"]["phase"] == "preparing":
            if time.monotonic() >= deadline:
                raise Problem("preparing", f"the poll {id} has no key yet", retryable=True)
            time.sleep(_PAUSE_S)
            poll = self._poll(id)
        if poll["hidden"]["phase"] != "open":
            raise Problem("poll_closed", f"the poll {id} is closed")
        return poll

    def _terms(self, poll: Any, key: Key, named: str | None) -> Terms:
        id = poll["id"]
        answer = self._client.get("polls/{id}/key", {"id": id})
        terms, view = Terms(answer, poll), _view(poll)
        if self._gateways.is_disputed(f"polls/{quote(id)}", key, lambda its: _view(its) == view):
            raise false_key("the gateways disagree on it")
        is_proven = self._is_proven(terms, answer["confirms"][0])
        is_known = not self._accepted or terms.fingerprint in self._accepted
        if not (is_proven and is_known if named is None else named == terms.fingerprint):
            raise Problem(
                "trustees_changed",
                "no ballot was sent, because the poll's trustees are unexpected or unproven. Check "
                f"them with `conclave poll key {id}`, and give their fingerprint as `trustees`",
            )
        self._accepted.add(terms.fingerprint)
        return terms

    def _is_proven(self, terms: Terms, confirm: Any) -> bool:
        """Checks the receipt that the cluster has accepted the terms. Returns false if none can."""
        if terms.cluster != self._client.cluster:  # a sealed poll keeps its terms in a restore
            restored = self._client.get("cluster").get("restored")
            if not restored or terms.cluster not in restored["clusters"]:
                raise false_key("the terms are those of another cluster")
            return False
        try:
            self._client.receipt(confirm | {"code": "ok"})
        except UnknownSigners:
            return False
        except NotProven as error:
            raise false_key(error.message) from error
        return True

    def _check(self, poll: api.Poll, member: str, body: api.BallotCastBody, earlier: Any) -> None:
        roll = self._client.get("polls/{id}/roll", {"id": poll["id"], "member": member})["items"]
        if not roll:
            raise Problem("not_on_roll", f"{member} is not on the roll of the poll {poll['id']}")
        try:  # check what the nodes will decode, where a tuple is a list
            answers, by = unpack(pack([body["answers"], body.get("by")]))
        except (TypeError, ValueError, OverflowError) as error:
            raise Problem("bad_request", "the ballot has a value that cannot be encoded") from error
        check_ballot(poll, roll[0], self._client.get("members/{id}", {"id": member}), answers, by)
        if earlier:
            check_kept(poll, roll[0], answers, earlier)

    def _number(self, id: str, key: Key, earlier: Any) -> int:
        """Returns the next ballot's number. With a higher one, it could replace a later ballot."""
        number, target = _next_number(earlier), _ballot_path(id, key)
        if earlier and self._gateways.is_disputed(
            target, key, lambda its: _next_number(its) >= number
        ):
            raise NotProven("no ballot was sent: the gateways disagree on your earlier ballots")
        return number
