"""A part of a study that one process runs: some points, and some replicates of each."""

from __future__ import annotations

import math
import numbers
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace
from typing import Any, TypeAlias

import numpy as np

from . import _native
from ._edits import Edit
from ._errors import invalid
from ._record import Record
from ._table import Column
from ._voters import Panel, Voter

Metric: TypeAlias = Callable[[Record], float | None]

_VERSION = f"version {_native.VERSION} with model {_native.MODEL_VERSION}"


@dataclass(frozen=True)
class Part:
    """The rows of a task, by point and replicate."""

    runs: dict[str, Column]
    series: dict[str, Column]
    failure: str | None
    gaps: list[str]
    """A warning for each dispute that could not be staged."""
    asked_groups: set[str]
    interruption: BaseException | None
    """Ctrl-C, if that has left rows out."""


@dataclass(frozen=True)
class Task:
    """It pickles, and gives the same rows wherever and however often it runs."""

    base: _native.Scenario
    points: Sequence[Sequence[Edit]]
    replicates: tuple[int, int]
    metrics: Sequence[str]
    series: Sequence[str]
    extra: Mapping[str, Metric]
    voters: Mapping[str, Voter]
    threads: int | None
    first_point: int = 0
    version: str = _VERSION

    def __call__(self) -> Part:
        """Runs the task on a worker."""
        if self.version != _VERSION:
            hint = "install the same version of Folkmoot on every worker"
            raise invalid("a worker", _VERSION, self.version, hint)
        return self.run(lambda _done: None)

    def run(self, show: Callable[[int], None]) -> Part:
        panel = Panel(self.voters)
        extra: list[list[float]] = []
        # Events are slow, so they are collected only once a metric has read them. A run without
        # them is repeated when they are read, but an own voter must not be called twice.
        wanted = SimpleNamespace(events=bool(self.voters and self.extra), series=False)

        def observe(point: int, replicate: int, tables: Mapping[str, Any] | None) -> None:
            replay = (
                None
                if wanted.events
                else partial(_events, self.base, self.points[point], replicate)
            )
            record = Record(replicate, tables, replay) if tables else None
            extra.append(self._measure(record))
            wanted.events |= record is not None and "events" in vars(record)

        hooks = _hooks(panel, observe if self.extra else None, wanted)
        rows = _native.simulate(self, hooks if self.voters or self.extra else None, show)
        n_runs, (first, end) = len(rows["statuses"]), self.replicates
        of_run, replicates = np.divmod(np.arange(n_runs), end - first)
        keys = {
            # Such a run is not the one that the id stands for.
            "run_id": np.array([None] * n_runs if self.voters else rows["run_ids"], object),
            "point": np.array(rows["points"], object)[of_run],
            "replicate": replicates + first,
            "row": of_run + self.first_point,
        }
        runs = keys | {"status": np.array(rows["statuses"], object)}
        runs |= _columns(self.metrics, np.frombuffer(rows["values"]))
        runs |= _columns(list(self.extra), np.array(extra[:n_runs]).ravel())
        series = {}
        if self.series:
            days = [rows["days"][point] for point in of_run]
            n_dates = np.array([len(dates) for dates in days], int)
            series = {name: column.repeat(n_dates) for name, column in keys.items()}
            series |= {"day": np.concatenate([[], *days])}
            series |= _columns(self.series, np.frombuffer(rows["series"]))
        return Part(runs, series, rows["failure"], rows["gaps"], panel.asked, rows["interruption"])

    def tables(self, replicate: int, has_series: bool) -> Mapping[str, Any]:
        """Runs one replicate of the first point, and returns all its tables."""
        found: list[Mapping[str, Any]] = []
        wanted = SimpleNamespace(events=True, series=has_series)
        hooks = _hooks(Panel(self.voters), lambda *run: found.append(run[-1]), wanted)
        one = replace(self, replicates=(replicate, replicate + 1))
        rows = _native.simulate(one, hooks, lambda _done: None)
        if rows["interruption"]:
            raise rows["interruption"]
        if rows["failure"]:
            raise RuntimeError(f"replicate {replicate} failed: {rows['failure']}")
        return found[0]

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


def _hooks(panel: Panel, observe: Callable[..., None] | None, wanted: object) -> object:
    """Returns the callbacks of `hooks.rs`."""
    groups = list(panel.voters)
    return SimpleNamespace(
        groups=groups, vote=panel.consult, observe=observe, wanted=lambda: wanted
    )


def _events(base: _native.Scenario, edits: Sequence[Edit], replicate: int) -> str:
    return str(Task(base, [edits], (0, 1), [], [], {}, {}, 1).tables(replicate, False)["events"])


def _columns(names: Sequence[str], values: Column) -> dict[str, Column]:
    return {name: values[number :: len(names)] for number, name in enumerate(names)}
