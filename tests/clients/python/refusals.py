"""Prints why the package would not seal each ballot, for tests/web/test_hidden_ballots.mjs."""

import json
import sys

import msgpack
from conclave import Problem
from conclave._rules import check_ballot


def refusal(poll, author, answers, by=None):
    try:
        check_ballot(poll, author["voter"], author["member"], answers, by)
    except Problem as problem:
        return problem.message
    return ""


poll, authors, cases = msgpack.unpack(sys.stdin.buffer)
json.dump([refusal(poll, authors[author], *ballot) for author, *ballot in cases], sys.stdout)
