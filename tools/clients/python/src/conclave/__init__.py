"""A client of Conclave's HTTP API. The types of commands and answers are in conclave.answers."""

from ._client import Conclave
from ._command import Command
from ._key import Key
from ._problem import NotProven, Problem
from ._receipt import Proof, verify_receipt

__all__ = ["Command", "Conclave", "Key", "NotProven", "Problem", "Proof", "verify_receipt"]
