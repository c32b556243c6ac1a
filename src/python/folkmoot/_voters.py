"""A researcher's own voting behaviour."""

from collections.abc import Callable, Mapping
from typing import TypeAlias

import numpy as np
from numpy.typing import ArrayLike

from ._errors import invalid, unknown
from ._table import Column, Table

# These three are in the order of `hooks.rs`.
_RESPONSES = ["yes", "no", "abstain", "object", "nothing"]
_ASKS = ["ballot", "consent", "objection"]
_COLUMNS = ["group", "member", "proposal", "asks", "course", "risk", "own", "merit", "loss"]
_COLUMNS += ["strain", "opinion", "committed", "random", "response"]


class Readings(Table):
    """One row for each member of a group who has read a proposal and may respond to it today."""

    def __init__(self, day: float, columns: Mapping[str, Column]) -> None:
        super().__init__(columns)
        self.day = day


Voter: TypeAlias = Callable[[Readings], ArrayLike]


def consult(voters: Mapping[str, Voter], day: float, buffer: bytes, asked: set[str]) -> bytes:
    """Returns the code of the response to each reading, and adds the groups to `asked`."""
    rows = np.frombuffer(buffer).reshape(-1, len(_COLUMNS))
    codes = np.empty(len(rows), np.uint8)
    for number, (group, voter) in enumerate(voters.items()):
        is_own = rows[:, 0] == number
        if is_own.any():
            asked.add(group)
            readings = _readings(day, rows[is_own])
            codes[is_own] = _codes(f"the voter of `{group}`", voter(readings), len(readings))
    return codes.tobytes()


def _readings(day: float, rows: Column) -> Readings:
    columns = dict(zip(_COLUMNS[1:], rows.T[1:], strict=True))
    for name, kind in [("member", int), ("proposal", int), ("committed", bool)]:
        columns[name] = columns[name].astype(kind)
    for name, words in [("asks", _ASKS), ("response", _RESPONSES)]:
        columns[name] = np.array(words, object)[columns[name].astype(int)]
    return Readings(day, columns)


def _codes(place: str, answer: ArrayLike, n_readings: int) -> list[int]:
    words = np.asarray([answer] * n_readings if isinstance(answer, str) else answer, object)
    if words.shape != (n_readings,):
        expected = f"one response for each of {n_readings} readings"
        hint = '`readings["response"]` holds the built-in responses'
        raise invalid(place, f"`{answer!r:.60}`", expected, hint)
    for word in words:
        if not isinstance(word, str) or word not in _RESPONSES:
            raise unknown(place, word, "a response", _RESPONSES)
    return [_RESPONSES.index(word) for word in words]
