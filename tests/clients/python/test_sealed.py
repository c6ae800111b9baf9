"""Casts sealed ballots in a real cluster, also through gateways that lie."""

import copy
import hashlib
import json
import re
from pathlib import Path
from unittest import mock

from conclave import Command, Conclave, Key
from conclave._bytes import from_base64url, pack, to_base64url, unpack
from conclave._command import sign_command
from conclave._problem import UnknownSigners
from conclave._sealed import Terms
from nacl import bindings
from support import CHAIR, PATIENCE, SETTING, URLS, ClusterTest, command_line, connect

NOBLE = json.loads((Path(__file__).parents[2] / "unit/common/hidden/noble.json").read_bytes())
CLUSTER, POLL, ROUND, MODE, KEY, TRUSTEES, SEATS = 1, 2, 3, 5, 8, 9, 10  # places in the terms


def says(path, answer):
    return path, lambda request: request.answer(200, answer)


def told(poll, **hidden):
    return {**poll, "hidden": {**poll["hidden"], **hidden}}


def invented(real, changes):
    """Returns an answer of poll.key with changed terms, signed by trustees with other keys."""
    terms = unpack(bytes.fromhex(real["terms"]))
    keys = [Key(id, hashlib.sha256(id.encode()).digest()) for id, _, _ in terms[TRUSTEES]]
    for trustee, key in zip(terms[TRUSTEES], keys):
        trustee[1] = key.public_key
    terms = [changes.get(at, value) for at, value in enumerate(terms)]
    rest = terms[CLUSTER].hex(), bytes(16), 0, "trustee.confirm", {"terms": pack(terms)}
    commands = [to_base64url(sign_command(keys[seat], *rest)) for seat in terms[SEATS]]
    confirms = [{**real["confirms"][0], "command": command} for command in commands]
    return {"terms": pack(terms).hex(), "confirms": confirms}


def opened(box):
    """Opens a box for the key of the vectors, whose secret is 42."""
    order = 2**252 + 27742317777372353535851937790883648493
    # X25519 takes only multiples of 8 from 2**254 on, and ignores the sign.
    same = [times * order + secret for times in range(4, 9) for secret in (42, -42)]
    secret = next(each for each in same if each % 8 == 0 and each >> 254 == 1)
    public = bindings.crypto_sign_ed25519_pk_to_curve25519(bytes.fromhex(NOBLE["key"]))
    return bindings.crypto_box_seal_open(box, public, secret.to_bytes(32, "little"))


class Sealed(ClusterTest):
    def setUp(self):
        super().setUp()
        self.chair = connect(SETTING["plain"])  # the relays' gateway, so they show no older state

    def ready(self):
        """Opens a sealed poll, and returns its id, the poll and its key."""
        id = self.open_poll(hidden="sealed")
        self.chair.ballot(id, "yes")  # waits for the key
        key = self.chair.get("polls/{id}/key", {"id": id})
        return id, self.chair.get("polls/{id}", {"id": id}), key

    def close(self, id, event):
        index = self.chair.submit("poll.close", {"id": id})["index"]
        next(each for each in self.chair.events(index, event) if each["poll"] == id)
        self.chair.get("polls/{id}", {"id": id})  # replaces the gateway's cached answer

    def test_the_trustees_open_both_rounds_and_the_log_verifies(self):
        key, relay = Key.generate("m+sealed:x"), self.relay()
        record = {"id": key.member, "key": key.public_key, "kind": "model", "model": "m1"}
        self.chair.submit("member.admit", record)
        model = connect(relay.url, key)
        id = self.open_poll(hidden="sealed", second={"for_ms": 3_600_000})
        by = {"model": "m1", "version": "2", "prompt": bytes(range(32))}
        model.vote(id, "abstain")  # waits for the key
        reply = model.vote(id, "no", why="Zu früh", by=by, hidden="sealed")
        command_line("verify", model.save_receipt(reply, self.directory))
        [fingerprint] = re.findall(r'"([0-9a-f]{32})"', command_line("poll", "key", id, "--json"))
        for answer in ("no", "yes"):
            body = self.chair.ballot(id, answer, trustees=fingerprint)
            self.chair.send(self.chair.sign("ballot.cast", body))
        self.assertIn("pizza", str(self.fails("bad_answer", model.vote, id, "perhaps")))
        self.fails("bad_request", model.vote, id, "yes", why="\ud800")
        self.fails("not_on_roll", connect(key=self.admit()).vote, id, "yes")
        first_round = model.get("polls/{id}", {"id": id})
        self.close(id, "poll.revealed")
        model.vote(id, "yes", why="Convinced", by=by)
        relay.faults.append(says(f"polls/{id}", first_round))
        self.fails("not_proven", model.vote, id, "no")
        self.close(id, "poll.closed")
        self.fails("poll_closed", self.chair.vote, id, "no")

        ballots = {each["member"]: each for each in self.chair.list(f"polls/{id}/ballots")}
        own = ballots[key.member]
        given = [(each["a"], each["why"]) for each in own["first"] + own["answers"]]
        self.assertEqual(given, [("no", "Zu früh"), ("yes", "Convinced")])
        self.assertEqual(own["by"]["prompt"], by["prompt"].hex())
        self.assertEqual(ballots["chair"]["answers"][0]["a"], "yes")
        self.assertEqual([b"pizza" in post for post in relay.posts()], [False] * 3)
        command_line("export", "--out", self.directory / "export")
        command_line("verify", "--export", self.directory / "export")

    def test_a_ballot_has_the_plaintext_of_the_vector(self):
        _, poll, real = self.ready()
        answer = invented(real, {POLL: "budget", ROUND: 2, KEY: bytes.fromhex(NOBLE["key"])})
        terms = Terms(answer, {**told(poll, round="2", key=NOBLE["key"]), "id": "budget"})
        box = terms.seal("ada", [{"q": "tea", "a": "yes", "why": "Thirst"}], None)
        self.assertEqual(opened(box), opened(bytes.fromhex(NOBLE["sealed_ballot"])))

    def test_refuses_false_terms(self):
        (_, poll, real), (_, _, other) = self.ready(), self.ready()
        first, *rest = real["confirms"]
        envelope = Command.parse(from_base64url(first["command"])).envelope
        forged = {"command": to_base64url(pack([envelope, CHAIR.sign(envelope)]))}
        foreign = other["confirms"][0]
        for head in [], [rest[0]], [foreign], [forged], [foreign, first], [{"command": None}]:
            self.fails("false_key", Terms, {**real, "confirms": head + rest}, poll)
        for answer in other, {**real, "terms": real["terms"][:-2]}, {}:
            self.fails("false_key", Terms, answer, poll)
        Terms(invented(real, {}), poll)
        for change in {SEATS: [0]}, {SEATS: [0, 0]}, {SEATS: [2, -1]}, {MODE: "secret"}, {0: 2}:
            self.fails("false_key", Terms, invented(real, change), poll)
        for weak in bytes(32), b"\1" + bytes(31), b"short":
            self.fails("false_key", Terms, invented(real, {KEY: weak}), told(poll, key=weak.hex()))
        trustees = copy.deepcopy(poll["hidden"]["trustees"])
        trustees[0]["operator"] = "eve"
        lies = dict(round="2", least="5", need="3", one_operator=None, trustees=trustees)
        lies.update(key=NOBLE["key"], secret_keys=[poll["hidden"]["key"]])
        for name, value in lies.items():
            self.fails("false_key", Terms, real, told(poll, **{name: value}))
        self.fails("false_key", Terms, real, {**poll, "asked": "00" * 32})

    def test_a_lying_gateway_gets_no_ballot(self):
        (id, poll, real), relay = self.ready(), self.relay()
        client = connect(relay.url)

        def refuses(code, *lies, **options):
            relay.faults.extend(lies)
            self.fails(code, client.vote, id, "yes", **options)
            self.assertEqual((relay.faults, relay.posts()), ([], []))

        ordinary = says(f"polls/{id}", {**poll, "hidden": None})
        strangers = says(f"polls/{id}/key", invented(real, {}))
        former = says(f"polls/{id}/key", invented(real, {CLUSTER: bytes(16)}))
        restored = says("cluster", {"restored": {"clusters": ["00" * 16]}})
        relay.faults.append(says(f"polls/{id}", told(poll, phase="preparing")))
        self.fails("preparing", connect(relay.url, patience=0).vote, id, "yes")
        refuses("usage", hidden=True)
        refuses("not_proven", ordinary, hidden="sealed")
        refuses("not_proven", ordinary, trustees="")
        refuses("not_proven", hidden="secret")
        refuses("false_key", strangers)  # they have no receipt
        refuses("not_proven", ordinary)  # the client remembers the poll
        refuses("false_key", former)
        refuses("trustees_changed", former, restored)
        refuses("trustees_changed", trustees="00" * 16)
        with mock.patch.object(Conclave, "receipt", side_effect=UnknownSigners("")):
            refuses("trustees_changed")
        client.ballot(id, "yes")
        with mock.patch.object(Conclave, "receipt"):  # as if the cluster had named other trustees
            refuses("trustees_changed", strangers)
        relay.faults.extend([former, restored])
        client.ballot(id, "yes", trustees=Terms(invented(real, {}), poll).fingerprint)

    @mock.patch("conclave._gateways._OPINION_S", PATIENCE)
    def test_asks_a_second_gateway(self):
        (id, poll, _), relay = self.ready(), self.relay()
        relay.faults.extend([says(f"polls/{id}/ballots/chair", {"next_number": "9"})] * 2)
        self.fails("not_proven", connect([relay.url, URLS[0]]).vote, id, "yes")
        client = connect([URLS[0], relay.url])
        later = says(f"polls/{id}", told(poll, round="2"))
        header = {"Conclave-Cluster": "00" * 16}
        for lie in later, (f"polls/{id}", lambda request: request.answer(200, poll, **header)):
            relay.faults.append(lie)
            self.fails("false_key", client.vote, id, "yes")
        relay.faults.append((f"polls/{id}", lambda request: request.refuse(503, "no_leader")))
        client.vote(id, "yes")
        relay.faults.append(later)
        connect([URLS[0], relay.url, URLS[1]]).ballot(id, "no")
        self.assertEqual(relay.faults, [])

    @mock.patch("conclave._gateways._OPINION_S", PATIENCE)
    def test_one_gateway_cannot_call_the_poll_ordinary(self):
        (id, poll, _), relay = self.ready(), self.relay()
        for index in 0, 10**19 - 1, 10**20 - 1:  # the client passes it on to the honest gateway

            def lie(request, index=index):
                request.answer(200, {**poll, "hidden": None}, **{"Conclave-Index": index})

            relay.faults.extend([(f"polls/{id}", lie)] * 2)
            self.fails("not_proven", connect([relay.url, URLS[0]]).vote, id, "yes")
        self.assertEqual(relay.posts(), [])
        id = self.open_poll()
        relay.faults.append((f"polls/{id}", lambda request: request.refuse(404, "unknown_poll")))
        connect([URLS[0], relay.url]).vote(id, "yes")
