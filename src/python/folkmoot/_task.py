"""A part of a study that one process runs: some points, and some replicates of each."""

import math
import numbers
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from types import SimpleNamespace
from typing import TypeAlias

import numpy as np

from . import _native
from ._edits import Edit
from ._errors import invalid
from ._record import Record
from ._table import Column
from ._voters import Voter, consult

Metric: TypeAlias = Callable[[Record], float | None]

_VERSION = f"version {_native.VERSION} with model {_native.MODEL_VERSION}"


@dataclass(frozen=True)
class Part:
    """The rows of a task, by point and replicate."""

    runs: dict[str, Column]
    series: dict[str, Column]
    failure: str | None
    asked_groups: set[str]


@dataclass(frozen=True)
class Task:
    """It pickles, and gives the same rows wherever and however often it runs."""

    name: str
    text: str
    metrics: Sequence[str]
    series: Sequence[str]
    extra: Mapping[str, Metric]
    voters: Mapping[str, Voter]
    threads: int | None
    replicates: tuple[int, int]
    points: Sequence[Sequence[Edit]] = ()
    first_point: int = 0
    version: str = _VERSION

    def __call__(self) -> Part:
        """Runs the task on a worker."""
        if self.version != _VERSION:
            hint = "install the same version of Folkmoot on every worker"
            raise invalid("a worker", _VERSION, self.version, hint)
        return self.run(self.load(), lambda _done: None)

    def load(self) -> list[_native.Scenario]:
        return [_native.Scenario(self.name, self.text, edits) for edits in self.points]

    def run(self, scenarios: Sequence[_native.Scenario], show: Callable[[int], None]) -> Part:
        asked: set[str] = set()
        extra: list[list[float]] = []

        def observe(replicate: int, tables: Sequence[str] | None) -> None:
            extra.append(self._measure(Record(replicate, tables) if tables else None))

        hooks = SimpleNamespace(
            groups=list(self.voters),
            vote=partial(consult, self.voters, asked=asked),
            observe=observe if self.extra else None,
        )
        rows = _native.simulate(scenarios, self, hooks if self.voters or self.extra else None, show)
        replicates = np.arange(*self.replicates)
        of_run = np.arange(len(scenarios)).repeat(len(replicates))
        keys = {
            # Such a run is not the one that the id stands for.
            "run_id": np.array([None] * len(of_run) if self.voters else rows["run_ids"], object),
            "point": np.array([scenario.point() for scenario in scenarios], object)[of_run],
            "replicate": np.tile(replicates, len(scenarios)),
            "row": of_run + self.first_point,
        }
        runs = keys | {"status": np.array(rows["statuses"], object)}
        runs |= _columns(self.metrics, rows["values"])
        runs |= dict(zip(self.extra, np.array(extra).T, strict=True))
        series = {}
        if self.series:
            days = [rows["days"][point] for point in of_run]
            n_dates = [len(dates) for dates in days]
            series = {name: column.repeat(n_dates) for name, column in keys.items()}
            series |= {"day": np.concatenate(days)} | _columns(self.series, rows["series"])
        return Part(runs, series, rows["failure"], asked)

    def _measure(self, record: Record | None) -> list[float]:
        values = {name: metric(record) if record else None for name, metric in self.extra.items()}
        for name, value in values.items():
            if not isinstance(value, numbers.Real | np.bool_ | None) or value in (
                math.inf,
                -math.inf,
            ):
                hint = "return `None` or NaN where the metric is undefined"
                raise invalid(f"the metric `{name}`", f"`{value!r:.60}`", "one finite number", hint)
        return [math.nan if value is None else float(value) for value in values.values()]


def _columns(names: Sequence[str], buffer: bytearray) -> dict[str, Column]:
    values = np.frombuffer(buffer)
    return {name: values[number :: len(names)] for number, name in enumerate(names)}
