"""Joins, reads, votes and follows events in a real cluster."""

import base64
import itertools
import os
import re
import time
from unittest import mock

from conclave import Conclave, Key, Problem, verify_receipt
from conclave._voter import Voter
from support import CA, CHAIR, PATIENCE, SETTING, URLS, ClusterTest, command_line, connect
from support import local, numbers


def lets_strangers_read(url):
    try:
        connect(url, key=None).get("members")
    except Problem as problem:
        if problem.code != "proof_needed":
            raise
        return False
    return True


class Member(ClusterTest):
    def invite(self, *options):
        member = f"guest{next(numbers)}"
        printed = command_line("invite", "--name", "Guest", "--id", member, *options)
        return member, re.search(r"\S+join#\S+", printed)[0]

    def join(self, link, file="key", **options):
        options = {"ca": CA, "patience": PATIENCE, **options}
        return Conclave.join(link, self.directory / file, **options)

    def make_reads_public(self):
        """Waits for each gateway, because it may keep the old setting for some seconds."""
        self.chair.submit("cluster.set", {"reads": "public"})
        deadline = time.monotonic() + PATIENCE
        for url in (*URLS, SETTING["plain"]):
            while not lets_strangers_read(url):
                self.assertLess(time.monotonic(), deadline, f"{url} still refuses strangers")
                time.sleep(0.05)

    def test_joins_with_a_key_that_the_command_line_can_use(self):
        member, link = self.invite("--site", URLS[1])
        guest = self.join(link, passphrase="Sésame", device="laptop")
        poll = self.open_poll()
        guest.vote(poll, "no")
        file = self.directory / "key"
        words = ["vote", poll, "pizza=yes", "--key", file, "--passphrase-fd", "0"]
        command_line(*words, input="Sésame\n")
        self.assertEqual(self.ballots_of(poll, member), 2)
        self.assertEqual(self.join(link, passphrase="Sésame").key.public_key, guest.key.public_key)
        self.fails("key_revoked", self.join, link, "second")
        self.assertEqual(os.listdir(self.directory), ["key"])
        self.assertRaises(FileExistsError, CHAIR.save, file)
        self.fails("key_locked", Key.read, file)
        file.chmod(0o640)
        self.assertIn("chmod 600", str(self.fails("unauthorised", Key.read, file)))

    def test_a_join_continues_after_a_failure_and_a_confirmation(self):
        member, link = self.invite()
        self.fails("usage", self.join, link)
        self.fails("usage", self.join, f"{URLS[0]}/join#cut")
        self.fails("not_found", self.join, f"{URLS[0]}/join#{'A' * 22}")
        self.chair.submit("cluster.set", {"confirm_joins": True})
        self.addCleanup(self.chair.submit, "cluster.set", {"confirm_joins": False})
        relay = self.relay(("commands", lambda request: request.refuse(503, "no_leader")))
        self.fails("unknown_outcome", self.join, link, url=relay.url, patience=0)
        key = Key.read(self.directory / "key")
        self.assertIn(
            key.check_letters, str(self.fails("not_confirmed", self.join, link, url=URLS))
        )
        officer = Key.generate("officer")
        officer.save(self.directory / "officer")
        body = {"id": "officer", "key": officer.public_key, "roles": ["chair"]}
        self.chair.submit("member.admit", body)
        confirm = ["member", "confirm", member, key.check_letters]
        command_line(*confirm, "--key", self.directory / "officer")
        self.chair.submit("member.revoke", {"id": "officer"})
        self.assertEqual(self.join(link, url=URLS).key.public_key, key.public_key)

    def test_asks_to_join_with_an_open_link(self):
        printed = command_line("link", "open", "--site", URLS[0], "--name", "poster")
        link = re.search(r"\S+join#\S+", printed)[0]
        self.fails("usage", self.join, link)
        for _ in range(2):
            self.fails("not_confirmed", self.join, link, name="Zoë")
        [ask] = self.chair.list("asks")
        command_line("link", "answer", ask["id"], "active")
        self.open_poll()  # a command through the gateway ends the answers that it has cached
        guest = self.join(link, name="Zoë")
        self.assertEqual(guest.get("members/{id}", {"id": guest.key.member})["name"], "Zoë")
        self.assertEqual(guest.vote(self.open_poll(), "yes")["code"], "ok")

    def test_answers_several_questions_and_reports_refusals(self):
        poll = self.open_poll(["a", "b"])
        self.assertIn("a, b", str(self.fails("usage", self.chair.vote, poll, "yes")))
        reply = self.chair.vote(poll, [{"q": "a", "a": "yes"}, {"q": "b", "a": "abstain"}])
        self.assertEqual(reply["result"], {"ballot": "1", "answered": "2"})
        refused = self.fails("unknown_question", self.chair.vote, poll, [{"q": "c", "a": "no"}])
        proof = verify_receipt(self.chair.receipt(refused.reply), self.chair.cluster)
        self.assertEqual(proof.code, "unknown_question")
        self.fails("unknown_poll", self.chair.vote, "none", "yes")
        self.fails("usage", connect(key=None).submit, "poll.close", {"id": poll})
        self.fails("usage", connect, key="ada.key")
        self.fails("not_found", self.chair.get, "no such päth")
        self.assertEqual(next(self.chair.events(0, "poll.opened"))["type"], "poll.opened")
        self.fails("bad_request", self.chair.sign, "poll.close", {"id": 2**64})

    def test_never_sends_a_plain_answer_to_a_hidden_poll(self):
        for _ in range(3):
            self.admit()
        relay = self.relay()
        client = connect(relay.url)
        for mode in ("sealed", "secret"):
            poll = self.open_poll(hidden=mode)
            body = {"poll": poll, "answers": [{"q": "pizza", "a": "yes"}]}
            self.fails("hidden_poll", client.sign, "ballot.cast", body)
            self.fails("hidden_poll", client.submit, "ballot.cast", body)
            with mock.patch.object(Voter, "keep_secrecy"):  # as if another program had signed
                signed = client.sign("ballot.cast", body)
            self.fails("hidden_poll", client.send, signed)
            relay.faults.append(
                (f"polls/{poll}", lambda request: request.refuse(403, "not_active"))
            )
            self.fails("not_active", client.submit, "ballot.cast", body)
        self.assertIn("conclave vote", str(self.fails("hidden_poll", client.vote, poll, "yes")))
        self.assertEqual(relay.posts(), [])

    def test_reads_pages_and_events_if_only_members_may(self):
        reader, stranger = connect(key=self.admit()), connect(key=None)
        ids = [self.admit().member for _ in range(4)]
        start = self.chair.submit("cluster.set", {"reads": "members"})["index"]
        self.addCleanup(self.make_reads_public)
        nginx = SETTING["nginx"]
        password = {"Authorization": f"Basic {base64.b64encode(nginx['login'].encode()).decode()}"}
        poll = self.open_poll()
        for client in (reader, connect(nginx["url"], reader.key, ca=nginx["ca"], headers=password)):
            paged = [member["id"] for member in client.list("members", {"limit": 2})]
            self.assertEqual(paged, [member["id"] for member in client.get("members")["items"]])
            self.assertLess(set(ids), set(paged))
            self.assertEqual(next(client.events(start, ["poll.opened"]))["poll"], poll)
            self.assertTrue(client.receipt(client.vote(poll, "yes")))
        self.assertEqual(reader.get("members/{id}", {"id": ids[0]})["id"], ids[0])
        self.fails("proof_needed", stranger.get, "members")
        self.fails("proof_needed", connect(key=Key.generate(ids[0])).get, "members")
        without = self.fails("unreachable", connect, nginx["url"], ca=nginx["ca"])
        self.assertEqual(without.status, 401)

    def test_follows_events_while_gateways_are_killed(self):
        poll = self.open_poll()
        writer = connect(SETTING["plain"])
        start = writer.vote(poll, "yes")["index"]
        one, both = (connect(url).events(start, ["ballot.in"]) for url in (URLS[0], URLS))

        def ballots(events, count):
            return [int(event["ballot"]) for event in itertools.islice(events, count)]

        writer.vote(poll, "no")
        self.assertEqual((ballots(one, 1), ballots(both, 1)), ([2], [2]))
        writer.vote(poll, "yes")
        local("kill", "gateway1")
        try:
            self.chair.vote(poll, "no")  # fails over to the second gateway
            writer.vote(poll, "yes")
            self.assertEqual(ballots(both, 3), [3, 4, 5])
        finally:
            local("restart", "gateway1")
        writer.vote(poll, "no")
        self.assertEqual((ballots(one, 4), ballots(both, 1)), ([3, 4, 5, 6], [6]))
        self.fails("events_missed", next, connect().events(10**9))

    def test_goes_through_the_proxy_of_the_environment(self):
        poll, proxy = self.open_poll(), self.relay()
        with mock.patch.dict(os.environ, https_proxy=proxy.url.replace("//", "//ada:secret@")):
            client = connect(URLS[0])
            index = int(client.vote(poll, "yes")["index"])
            self.assertEqual(next(client.events(index - 1))["poll"], poll)
            seen = {(each.command, each.headers["Proxy-Authorization"]) for each in proxy.requests}
            self.assertEqual(seen, {("CONNECT", "Basic YWRhOnNlY3JldA==")})
            count = len(proxy.requests)
            with mock.patch.dict(os.environ, no_proxy="127.0.0.1"):
                connect(URLS[0]).vote(poll, "no")
            self.assertEqual(len(proxy.requests), count)
