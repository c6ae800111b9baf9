"""Gives the package Conclave's version. All other settings are in pyproject.toml."""

import shutil
import subprocess
from email import message_from_bytes
from pathlib import Path

from setuptools import setup


def find_version() -> str:
    here = Path(__file__).resolve().parent
    script = here.parent.parent / "version"
    if (here / "PKG-INFO").is_file():  # an unpacked source distribution
        return str(message_from_bytes((here / "PKG-INFO").read_bytes())["Version"])
    if script.is_file() and shutil.which("sh"):
        return subprocess.check_output(["sh", script.as_posix()], text=True).split()[0]
    return "1.1.0"  # as tools/version calls sources of an unknown commit


setup(version=find_version())
