"""A researcher's own voting behaviour."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeAlias

import numpy as np
from numpy.typing import ArrayLike

from ._errors import invalid, unknown
from ._table import Column, Table

# These lists are in the order of `hooks.rs`.
_RESPONSES = ["yes", "no", "abstain", "object", "nothing", "later"]
_ASKS = ["ballot", "consent", "objection"]
_COLUMNS = ["group", "member", "proposal", "asks", "course", "risk", "own", "merit", "loss"]
_COLUMNS += ["strain", "opinion", "committed", "random", "response"]
_COLUMNS += [
    "cost",
    "proposer",
    "days_left",
    "weight",
    "weight_for",
    "weight_against",
    "electorate",
]
_NAMES = ["kind", "source", "stage", "proposer_group"]

# A table of readings has these columns last, because earlier releases fixed the order of the rest.
_LAST_COLUMNS = ["days_open", "random_today"]


class Readings(Table):
    """One row for each member of a group who has read a proposal and may respond to it today."""

    state: dict[Any, Any]
    """For the voter's own use. It is empty at the start of each run, and lasts to its end."""

    def __init__(
        self, day: float, replicate: int, state: dict[Any, Any], columns: Mapping[str, Column]
    ) -> None:
        super().__init__(columns)
        self.day, self.replicate, self.state = day, replicate, state


Voter: TypeAlias = Callable[[Readings], ArrayLike]


class Panel:
    """The voters of a task, with their state in the present run."""

    def __init__(self, voters: Mapping[str, Voter]) -> None:
        self.voters = voters
        self.asked: set[str] = set()
        self._run = (-1, -1, -1)
        self._states: dict[tuple[str, bool], dict[Any, Any]] = {}

    def consult(
        self, run: tuple[int, int, int, bool], day: float, buffer: bytes, names: Sequence[str]
    ) -> bytes:
        """Returns the code of the response to each reading."""
        point, replicate, staging, is_counterfactual = run
        if self._run != (point, replicate, staging):
            self._run, self._states = (point, replicate, staging), {}
        rows = np.frombuffer(buffer).reshape(-1, len(_COLUMNS + _LAST_COLUMNS))
        texts = np.array(names, object).reshape(-1, len(_NAMES))
        codes = np.empty(len(rows), np.uint8)
        for number, (group, voter) in enumerate(self.voters.items()):
            is_own = rows[:, 0] == number
            if is_own.any():
                self.asked.add(group)
                state = self._states.setdefault((group, is_counterfactual), {})
                readings = Readings(day, replicate, state, _columns(rows[is_own], texts[is_own]))
                codes[is_own] = _codes(f"the voter of `{group}`", voter(readings), len(readings))
        return codes.tobytes()


def _columns(rows: Column, texts: Column) -> dict[str, Column]:
    values = [*rows.T[1 : len(_COLUMNS)], *texts.T, *rows.T[len(_COLUMNS) :]]
    columns = dict(zip(_COLUMNS[1:] + _NAMES + _LAST_COLUMNS, values, strict=True))
    for name, kind in [("member", int), ("proposal", int), ("proposer", int), ("committed", bool)]:
        columns[name] = columns[name].astype(kind)
    for name, words in [("asks", _ASKS), ("response", _RESPONSES)]:
        columns[name] = np.array(words, object)[columns[name].astype(int)]
    return columns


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
