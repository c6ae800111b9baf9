"""The cluster that ../test_python.mjs has started, and proxies in front of its gateways."""

import contextlib
import http.client
import http.server
import itertools
import json
import os
import select
import socket
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path
from urllib.parse import urlsplit

from conclave import Conclave, Key, Problem

SETTING = json.loads(os.environ["CONCLAVE_TEST"])
URLS, CA = SETTING["urls"], SETTING["ca"]
CHAIR = Key.read(os.environ["CONCLAVE_KEY"])
PATIENCE = 120  # the machine may be busy
numbers = itertools.count()


def run(*words, **options):
    done = subprocess.run(words, capture_output=True, text=True, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def command_line(*words, **options):
    return run(Path(os.environ["CONCLAVE_BIN_DIR"]) / "conclave", *words, **options)


def local(*words):
    run(Path(__file__).parents[3] / "cluster/local", *words)


def connect(url=URLS, key=CHAIR, **options):
    return Conclave(url, key, **{"ca": CA, "patience": PATIENCE, **options})


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def answer(self, status, body, **headers):
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(data)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def refuse(self, status, code, **headers):
        problem = {"code": code, "detail": code, "retryable": status in (429, 503, 504)}
        self.answer(status, problem, **headers)

    def forward(self):
        """Returns the answer of a real gateway."""
        gateway = urlsplit(SETTING["plain"])
        with contextlib.closing(http.client.HTTPConnection(gateway.netloc)) as connection:
            connection.request(self.command, gateway.path + self.path, self.body or None)
            answer = connection.getresponse()
            return answer.status, json.load(answer)

    def do_GET(self):
        """Relays a request, unless the next of `server.faults` is for its path."""
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self)
        faults = self.server.faults
        if faults and self.path.partition("?")[0] == f"/api/v1/{faults[0][0]}":
            faults.pop(0)[1](self)
        else:
            self.answer(*self.forward())

    do_POST = do_GET

    def do_CONNECT(self):
        """Acts as a forward proxy, for the first gateway only."""
        self.server.requests.append(self)
        gateway = urlsplit(URLS[0])
        assert self.path == gateway.netloc
        with socket.create_connection((gateway.hostname, gateway.port)) as upstream:
            self.send_response(200)
            self.end_headers()
            other = {upstream: self.connection, self.connection: upstream}
            with contextlib.suppress(ConnectionError):
                while data := (ready := select.select(list(other), [], [])[0][0]).recv(65536):
                    other[ready].sendall(data)


class ClusterTest(unittest.TestCase):
    def setUp(self):
        self.chair = connect()
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def relay(self, *faults):
        """Starts a proxy. `faults` are pairs of a path and a function that answers it once."""
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.faults, server.requests = list(faults), []
        server.url = f"http://127.0.0.1:{server.server_port}"
        server.posts = lambda: [request.body for request in server.requests if request.body]
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def open_poll(self, questions=("pizza",), **fields):
        poll = f"poll{next(numbers)}"
        listed = [{"id": id, "title": id, "policy": "simple-majority"} for id in questions]
        body = {"id": poll, "title": "A poll", "open_for_ms": 3_600_000, "questions": listed}
        self.chair.submit("poll.open", {**body, **fields})
        return poll

    def admit(self):
        key = Key.generate(f"m+{next(numbers)}:x")
        self.chair.submit("member.admit", {"id": key.member, "key": key.public_key})
        return key

    def ballots_of(self, poll, member="chair"):
        """Returns how many ballots of the member the cluster has accepted."""
        ballots = self.chair.list("polls/{poll}/ballots", {"poll": poll})
        return sum(int(ballot["ballot"]) for ballot in ballots if ballot["member"] == member)

    def fails(self, code, function, *args, **options):
        with self.assertRaises(Problem) as caught:
            function(*args, **options)
        self.assertEqual(caught.exception.code, code, caught.exception)
        return caught.exception
