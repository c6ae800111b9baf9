"""HTTP requests to a cluster's gateways (docs/reference/HTTP.md), with retries and failover."""

from __future__ import annotations

import contextlib
import http.client
import ipaddress
import json
import logging
import random
import re
import socket
import ssl
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from email.message import Message
from functools import partial
from typing import Any, TypeVar
from urllib.parse import urlsplit

from ._bytes import StrPath
from ._command import web_token
from ._key import Key
from ._line import Handler, Line, Request
from ._problem import Problem

T = TypeVar("T")

ANSWER_BYTES_MAX = 64 << 20
_TIMEOUT_S = 15.0  # a gateway waits 10 s for the cluster
_PROBE_S = 5.0
_OPINION_S = 2.0
_PAUSE_MAX_S = 5.0
_RETRY_AFTER_MAX_S = 3600
_TOKEN_S = 600
_DENIALS = ("unknown_poll", "not_found", "wrong_cluster")

log = logging.getLogger("conclave")


class NotSent(Problem):
    """The request has not left this machine, or the gateway has not looked at it."""


class WrongAddress(Problem):
    """This URL will not work however long the client waits, but another one may."""


class OtherCluster(Problem):
    """A gateway has answered for another cluster. Its `hello` tells whether that is a restore."""


@dataclass
class Gateway:
    url: str
    opener: urllib.request.OpenerDirector
    is_checked: bool = False  # it has named the expected cluster since its last failure
    failures: int = 0
    not_before: float = 0.0
    failed_at: dict[str, float] = field(default_factory=dict)  # for the addresses of its name


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _gateway(url: str, tls: ssl.SSLContext) -> Gateway:
    """Makes an opener without a handler for redirects, because they could leak a token."""
    try:
        parts = urlsplit(url)
        host = parts.hostname if parts.port != 0 else None
    except ValueError:
        host = None
    if not host or not re.fullmatch(r"https?://[!-~]+", url) or re.search("[@?#]", url):
        raise Problem("usage", "a gateway's URL is https://HOST[:PORT][/PATH], without a password")
    opener = urllib.request.OpenerDirector()
    if parts.scheme == "https":
        opener.add_handler(urllib.request.ProxyHandler())
    elif not _is_loopback(host):
        raise Problem("usage", f"{url} is not encrypted, and not on this machine: use https://")
    opener.add_handler(Handler(tls))
    opener.add_handler(urllib.request.UnknownHandler())
    return Gateway(url.rstrip("/"), opener)


@contextlib.contextmanager
def connection_errors(url: str) -> Iterator[None]:
    """Turns the errors of a connection into problems."""
    try:
        yield
    except (OSError, http.client.HTTPException) as error:
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        if isinstance(cause, ssl.SSLCertVerificationError):
            message = f"{url}: {cause.verify_message}. If its certificate is private, pass `ca`"
            raise WrongAddress("unreachable", message) from error
        kind = NotSent if isinstance(cause, ConnectionRefusedError | socket.gaierror) else Problem
        raise kind("unreachable", f"{url}: {cause}", retryable=True) from error


def json_object(data: bytes) -> dict[str, Any] | None:
    try:
        value = json.loads(data)
    except (ValueError, RecursionError):
        return None
    return value if isinstance(value, dict) else None


def number_in(headers: Message, name: str) -> int:
    """Returns the value of a header, or 0 if it is not a number that all gateways accept."""
    text = headers.get(name, "")
    return int(text) if re.fullmatch("[0-9]{1,19}", text) else 0


def _problem_of(url: str, response: http.client.HTTPResponse) -> Problem:
    status = response.status
    said = json_object(response.read(ANSWER_BYTES_MAX)) or {}
    if "code" in said and "detail" in said:
        return (NotSent if status == 429 else Problem)(
            str(said["code"]),
            str(said["detail"]),
            status=status,
            reply=said["reply"] if isinstance(said.get("reply"), dict) else None,
            retryable=said.get("retryable") is True,
        )
    message = f"{url} answered with status {status}, and not like a gateway"
    if status in (408, 429) or status >= 500:
        return Problem("unreachable", message, status=status, retryable=True)
    if "Location" in response.headers:
        message = f"{url} redirects to {response.headers['Location']!r}: use the final address"
    return WrongAddress("unreachable", message, status=status)


def _wrong_cluster(url: str, hello: dict[str, Any], expected: str) -> Problem:
    if hello.get("replaying"):  # the node does not know yet whether it was restored
        return NotSent("unreachable", f"{url} is starting another cluster", retryable=True)
    cluster, restored = hello["cluster"], hello.get("restored") or {}
    try:
        since, until = (
            time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(ms) / 1e3)) if ms else "the restore"
            for ms in (restored["lost_from"], restored.get("lost_until"))
        )
        is_restored = expected in restored["clusters"]
    except (KeyError, TypeError, ValueError, OverflowError, OSError):
        is_restored = False
    if not is_restored:
        return WrongAddress("wrong_cluster", f"{url} serves the cluster {cluster}, not {expected}")
    message = (
        f"{url} says that the cluster was restored from a backup, and has lost everything from "
        f"{since} to {until}. If the officers confirm the new id {cluster}, pass it as `cluster`, "
        "read the state again, and check your receipts"
    )
    return WrongAddress("wrong_cluster", message, restored={**restored, "cluster": cluster})


class Gateways:
    """The gateways of one cluster. All requests go to the same one until it fails."""

    def __init__(
        self,
        urls: Sequence[str],
        cluster: str | None,
        ca: StrPath | None,
        headers: Mapping[str, str],
        patience: float,
    ) -> None:
        if not urls:
            raise Problem("usage", "at least one gateway's URL is needed")
        try:
            tls = ssl.create_default_context(cafile=None if ca is None else str(ca))
        except OSError as error:
            raise Problem("usage", f"{ca} must have certificates in PEM: {error}") from error
        self._all = [_gateway(url, tls) for url in urls]
        self._headers = {"User-Agent": "conclave-client-python", **headers}
        self.patience = patience
        self._reader: tuple[Key, str, float] | None = None  # a key, its token, and when to renew it
        self._is_private = False
        self._losses = 0  # the attempts that have failed in a row
        self.cluster = (cluster or "").lower()
        self.index = 0  # the highest log index seen, so that no gateway shows an older state

    def retry(self, attempt: Callable[[Gateway], T], patience: float | None = None) -> T:
        """Calls `attempt` until it succeeds, fails for good, or the time is over."""
        deadline = time.monotonic() + (self.patience if patience is None else patience)
        usable = list(self._all)
        untried, restore = {each.url for each in usable}, None
        while True:
            gateway = min(usable, key=lambda each: each.not_before)
            time.sleep(max(0.0, min(gateway.not_before, deadline) - time.monotonic()))
            try:
                if not gateway.is_checked:
                    self.hello(gateway)
                result = attempt(gateway)
                self._losses = 0
                gateway.failures, gateway.not_before = 0, min(gateway.not_before, time.monotonic())
                return result
            except Problem as problem:
                if isinstance(problem, WrongAddress):
                    usable.remove(gateway)
                elif not problem.retryable:
                    raise
                self.failed(gateway, problem)
                # One lying gateway must not stop the client, nor lost hosts keep it waiting.
                untried.discard(gateway.url)
                restore = problem if problem.restored else restore
                if restore and not untried:
                    raise restore from None
                if all(each.not_before > deadline for each in usable):
                    raise

    def failed(self, gateway: Gateway, problem: Problem) -> None:
        log.info("%s has failed: %s", gateway.url, problem)
        self._losses += 1
        gateway.is_checked = gateway.is_checked and problem.code != "unreachable"
        gateway.failures = min(gateway.failures + 1, 10)
        pause = min(0.1 * 2**gateway.failures, _PAUSE_MAX_S) * random.uniform(0.5, 1)
        gateway.not_before = max(gateway.not_before, time.monotonic() + pause)

    def hello(self, gateway: Gateway) -> dict[str, Any]:
        """Returns a gateway's `hello`. The first one pins the cluster, unless it is known."""
        hello, _ = self.ask(gateway, "")
        cluster = str(hello.get("cluster"))
        if not re.fullmatch("[0-9a-f]{32}", cluster) or "time" not in hello:
            raise WrongAddress("unreachable", f"{gateway.url} is not a gateway of Conclave")
        self.cluster = self.cluster or cluster
        gateway.is_checked = cluster == self.cluster
        if not gateway.is_checked:
            raise _wrong_cluster(gateway.url, hello, self.cluster)
        self._is_private = hello.get("reads") == "members"
        return hello

    def _token(self, gateway: Gateway, key: Key) -> str:
        if not self._reader or self._reader[0] is not key or self._reader[2] < time.monotonic():
            # The nodes' clocks decide when a token expires, and this machine's clock may be wrong.
            now = int(self.hello(gateway).get("clock", 0)) or int(time.time() * 1000)
            token = web_token(key, self.cluster, now + _TOKEN_S * 1000)
            self._reader = key, token, time.monotonic() + _TOKEN_S / 2
        return self._reader[1]

    def _names_leader(self, gateway: Gateway, address: str | None) -> bool:
        request = Request(f"{gateway.url}/api/v1/", None, self._headers)
        request.line = Line(gateway.failed_at, address)
        try:
            with gateway.opener.open(request, timeout=_PROBE_S) as response:
                hello = json_object(response.read(ANSWER_BYTES_MAX)) or {}
        except (OSError, http.client.HTTPException):
            return False
        finally:
            request.line.end()
        return str(hello.get("leader", 0)) != "0"

    def _supervise(self, gateway: Gateway, line: Line) -> None:
        """Starts a thread that ends the request if its host is lost, and there are others."""

        def other_address(place: int) -> bool:
            return self._names_leader(
                gateway, [a for a in line.addresses if a != line.address][place]
            )

        rivals = [partial(other_address, i) for i in range(len(line.addresses) - 1)]
        rivals += [
            partial(self._names_leader, each, None) for each in self._all if each is not gateway
        ]
        if rivals:
            args = (lambda: self._names_leader(gateway, line.address), rivals, self._losses)
            threading.Thread(target=line.supervise, args=args, daemon=True).start()

    def _send(self, gateway: Gateway, request: Request, timeout: float) -> http.client.HTTPResponse:
        """Sends the request to the first address whose certificate is trusted."""
        untrusted = set()
        while True:
            # A handler changes its request, for example for a proxy.
            copy = Request(request.full_url, request.data, dict(request.header_items()))
            line = copy.line = Line(gateway.failed_at)
            line.on_resolved = partial(self._supervise, gateway, line)
            try:
                with connection_errors(gateway.url):
                    response: http.client.HTTPResponse = gateway.opener.open(copy, timeout=timeout)
                if response.status >= 500:
                    gateway.failed_at[line.address] = time.monotonic()
                return response
            except Problem as problem:
                line.fail()
                is_new = isinstance(problem, WrongAddress) and line.address not in untrusted
                untrusted.add(line.address)
                if not is_new or len(untrusted) == len(line.addresses):
                    raise
            except BaseException:  # such as KeyboardInterrupt, or a timeout of the program
                line.end()
                raise

    def _open_once(
        self, gateway: Gateway, target: str, body: bytes | None, token: str, timeout: float
    ) -> http.client.HTTPResponse:
        request = Request(f"{gateway.url}/api/v1/{target}", body, self._headers)
        if request.has_header("Authorization"):  # it belongs to a proxy that asks for a password
            request.add_header("Conclave-Authorization", f"Bearer {token}" if token else "none")
        elif token:
            request.add_header("Authorization", f"Bearer {token}")
        if body is not None:
            request.add_header("Content-Type", "application/octet-stream")
        elif target and self.index:
            request.add_header("Conclave-Index", str(self.index))
        with connection_errors(gateway.url):
            response = self._send(gateway, request, timeout)
            named = response.headers.get("Conclave-Cluster", self.cluster)
            if target and named != self.cluster:  # restored since the last request: ask `hello`
                response.close()
                message = f"{gateway.url} has another cluster"
                raise OtherCluster("unreachable", message, retryable=True)
            if response.status == 200:
                return response
            with response:
                if pause := number_in(response.headers, "Retry-After"):
                    gateway.not_before = time.monotonic() + min(pause, _RETRY_AFTER_MAX_S)
                raise _problem_of(gateway.url, response)

    def open(
        self,
        gateway: Gateway,
        target: str,
        body: bytes | None = None,
        reader: Key | None = None,
        timeout: float = _TIMEOUT_S,
    ) -> http.client.HTTPResponse:
        """Returns a response with status 200. `reader` signs a token if only members may read."""
        try:
            token = self._token(gateway, reader) if reader and self._is_private else ""
            return self._open_once(gateway, target, body, token, timeout)
        except Problem as problem:
            if problem.code != "proof_needed" or not reader:
                raise
        # Reads have just been limited to members, or the token expired while the machine slept.
        self._reader = None
        return self._open_once(gateway, target, body, self._token(gateway, reader), timeout)

    def ask(
        self, gateway: Gateway, target: str, body: bytes | None = None, reader: Key | None = None
    ) -> tuple[dict[str, Any], Message]:
        """Returns an answer and its headers."""
        with self.open(gateway, target, body, reader) as response, connection_errors(gateway.url):
            answer = json_object(response.read(ANSWER_BYTES_MAX))
        if answer is None:
            message = f"the answer of {gateway.url} is cut off, or is not JSON"
            raise Problem("unreachable", message, retryable=True)
        if target:  # the index of `hello` may be that of another cluster
            self.index = max(self.index, number_in(response.headers, "Conclave-Index"))
        return answer, response.headers

    def is_disputed(self, target: str, reader: Key | None, agrees: Callable[[Any], bool]) -> bool:
        """Returns true if a gateway contradicts a claim about `target`, and no two confirm it."""
        opinions = []
        for gateway in self._all if len(self._all) > 1 else []:
            try:
                with self.open(gateway, target, None, reader, _OPINION_S) as response:
                    with connection_errors(gateway.url):
                        opinions.append(agrees(json_object(response.read(ANSWER_BYTES_MAX)) or {}))
            except Problem as problem:
                log.info("%s does not confirm %s: %s", gateway.url, target, problem)
                if isinstance(problem, OtherCluster) or problem.code in _DENIALS:
                    opinions += [] if agrees({}) else [False]  # a denial never confirms
            if opinions.count(True) == 2:
                return False
        return False in opinions
