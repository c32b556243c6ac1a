"""Tests of the installed package. FOLKMOOT_PROGRAM names the Rust program to compare it with."""

import json
import os
import subprocess
from pathlib import Path

import pytest

import folkmoot as fm

ROOT = Path(__file__).resolve().parents[3]
PROGRAM = ROOT / os.environ.get("FOLKMOOT_PROGRAM", "target/release/folkmoot")


@pytest.fixture(autouse=True)
def empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def base():
    return fm.load("partnership")


@pytest.fixture
def root():
    return ROOT


@pytest.fixture
def command():
    """Runs the Rust program beside `partnership.toml`, and returns its text or its JSON."""

    def run(*words):
        done = subprocess.run(
            [PROGRAM, *map(str, words)], capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout) if "--json" in words and words[0] != "trace" else done.stdout

    run("new", "partnership")
    return run
