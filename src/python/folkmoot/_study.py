"""Checks a study, divides it into tasks, runs them here or on an executor, and joins their rows."""

from __future__ import annotations

import itertools
import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Protocol, TypedDict

import numpy as np

from . import _native
from ._edits import Edit, Point, plain, to_edits
from ._errors import ScenarioError, invalid, unknown, warn, whole_number
from ._progress import Progress
from ._runs import KEYS, Runs
from ._table import Column, Table, to_column
from ._task import Metric, Part, Task
from ._voters import Voter

MAX_THREADS = 2**16

# Loaded scenarios take memory, so a task has no more points than this.
_MAX_POINTS_PER_TASK = 128
# On an executor: enough tasks to keep workers busy, and little to repeat when one is lost.
_MIN_TASKS = 64
_MAX_RUNS_PER_TASK = 500


class Executor(Protocol):
    """A Dask `Client`, or an executor of `concurrent.futures`."""

    def submit(self, function: Callable[[], Part], /) -> Any: ...


class Options(TypedDict, total=False):
    """The options of `run`, `sweep` and `model`. See `Scenario.run`."""

    seed: int | None
    series: bool
    extra: Mapping[str, Metric]
    voters: Mapping[str, Voter]
    threads: int | None
    executor: Executor | None
    progress: bool | None


@dataclass
class _Design:
    """The edits of each point, and the metrics and groups that some point has."""

    edits: list[list[Edit]]
    has_series: dict[str, bool]
    groups: dict[str, None]
    loaded: list[_native.Scenario]
    """The first points, so that a small study loads each only once."""


def edit(base: _native.Scenario, edits: Sequence[Edit]) -> _native.Scenario:
    """Returns the scenario after further edits, and warns of what is new."""
    edited = _native.Scenario(base.name, base.text, [*base.edits, *edits])
    known = dict(base.warnings)
    for message, text in edited.warnings:
        if message not in known:
            warn(text)
    return edited


def seeded(base: _native.Scenario, seed: int | None) -> _native.Scenario:
    """Returns the scenario with this seed, if one is given."""
    if seed is None:
        return base
    # As text, because a TOML integer ends at 2^63 - 1.
    return edit(base, to_edits({"seed": str(whole_number("seed", seed, 0, 2**64 - 1))}))


def share_defaults(variant: _native.Scenario, base: _native.Scenario) -> _native.Scenario:
    """Returns the variant with the unit of value and the prices of its base."""
    shared = variant.edits_to_share_defaults(base)
    if not shared:
        return variant
    return _native.Scenario(variant.name, variant.text, variant.edits + shared)


def names(metrics: str | Iterable[str]) -> list[str]:
    """Returns the ids of one metric or of several, each once."""
    return [metrics] if isinstance(metrics, str) else list(dict.fromkeys(metrics))


def simulate(
    base: _native.Scenario,
    points: Sequence[Point],
    replicates: int | None,
    metrics: str | Iterable[str] | None,
    options: Options,
) -> Runs:
    """Runs every point. A point without paths is the scenario itself."""
    for option in options.keys() - Options.__annotations__.keys():
        hint = unknown("", option, "", ["replicates", "metrics", *Options.__annotations__]).hint
        raise TypeError(f"unexpected keyword argument `{option}`; {hint}")
    replicates = base.replicates if replicates is None else replicates
    replicates = whole_number("replicates", replicates, 1, _native.MAX_RUNS)
    base = seeded(base, options.get("seed"))
    if "replicates" in points[0]:
        hint = "all points have the same number; pass it as `replicates=`"
        raise invalid("points", "`replicates`", "paths that can differ between points", hint)
    design = _design(base, points)
    whole = _task(base, design, replicates, metrics, options)
    for name in whole.extra.keys() & {*KEYS, "row", *design.has_series, *points[0]}:
        raise invalid(
            "extra", f"`{name}`", "a name that Folkmoot does not use", "rename the metric"
        )
    with Progress(options.get("progress"), len(points) * replicates) as progress:
        executor = options.get("executor")
        if executor is None:
            parts = list(_run_here(whole, design.loaded, progress))
        else:
            parts = list(_run_on(executor, whole, progress))
    for group in whole.voters.keys() - set().union(*(part.asked_groups for part in parts)):
        warn(f"the voter of `{group}` was never called: the group had nothing to respond to")
    series = Table(_join([it.series for it in parts], points, whole)) if whole.series else None
    runs = Runs(_join([it.runs for it in parts], points, whole), series, base, list(points[0]))
    for failure in [part.failure for part in parts if part.failure][:1]:
        n_failed = (runs["status"] != "ok").sum()
        warn(f"{n_failed} of {len(runs)} runs failed and have no values; the first: {failure}")
    return runs


def simulate_one(base: _native.Scenario, replicate: int, options: Options) -> Part:
    """Runs one replicate of the scenario, without built-in metrics."""
    task = _task(base, _design(base, [{}]), 1, [], options)
    return replace(task, replicates=(replicate, replicate + 1)).run([base], lambda _done: None)


def _design(base: _native.Scenario, points: Sequence[Point]) -> _Design:
    """Loads every point, so that invalid input stops the study before its first run."""
    design = _Design([], {}, {}, [])
    for number, point in enumerate(points):
        try:
            scenario = share_defaults(edit(base, to_edits(point)), base) if point else base
        except ScenarioError as error:
            error.add_note(f"in point {number}: {point}")
            raise
        design.edits.append(scenario.edits)
        design.has_series |= {name: has_series for name, has_series, _ in scenario.metrics()}
        design.groups |= dict.fromkeys(scenario.groups())
        if number < _MAX_POINTS_PER_TASK:
            design.loaded.append(scenario)
    return design


def _task(
    base: _native.Scenario,
    design: _Design,
    replicates: int,
    metrics: str | Iterable[str] | None,
    options: Options,
) -> Task:
    """Returns the whole study as one task."""
    extra, voters = _functions(options.get("extra"), "extra"), options.get("voters")
    voters = _functions(voters, "voters")
    ids = list(design.has_series) if metrics is None else names(metrics)
    ids = [name for name in ids if name not in extra]
    for name in (name for name in ids if name not in design.has_series):
        raise unknown("metrics", name, "a metric of the scenario", design.has_series)
    for name in (name for name in voters if name not in design.groups):
        raise unknown("voters", name, "a group of the scenario", design.groups)
    series = [name for name in ids if design.has_series[name] and options.get("series")]
    if options.get("series") and not series:
        hint = "`folkmoot metrics` shows which have one"
        raise invalid("series", str(ids), "a metric with a time series", hint)
    threads = options.get("threads")
    threads = None if threads is None else whole_number("threads", threads, 1, MAX_THREADS)
    return Task(
        base.name, base.text, ids, series, extra, voters, threads, (0, replicates), design.edits
    )


def _functions(given: Mapping[str, Any] | None, place: str) -> dict[str, Any]:
    given = {} if given is None else given
    if not isinstance(given, Mapping) or not all(map(callable, given.values())):
        hint = f'for example `{place}={{"name": function}}`'
        raise invalid(place, f"`{given!r:.60}`", "functions by name", hint)
    return dict(given)


def _divide(whole: Task, n_points: int, n_replicates: int) -> Iterator[Task]:
    """Yields tasks by point, then by replicate."""
    end = whole.replicates[1]
    firsts = range(0, len(whole.points), n_points)
    for point, replicate in itertools.product(firsts, range(0, end, n_replicates)):
        yield replace(
            whole,
            points=whole.points[point : point + n_points],
            first_point=point,
            replicates=(replicate, min(end, replicate + n_replicates)),
        )


def _run_here(whole: Task, loaded: list[_native.Scenario], progress: Progress) -> Iterator[Part]:
    n_replicates = whole.replicates[1]
    for task in _divide(whole, _MAX_POINTS_PER_TASK, n_replicates):

        def show(done: int, before: int = task.first_point * n_replicates) -> None:
            progress.show(before + done)

        yield task.run(task.load() if task.first_point else loaded, show)


def _run_on(executor: Executor, whole: Task, progress: Progress) -> Iterator[Part]:
    n_runs = min(_MAX_RUNS_PER_TASK, math.ceil(progress.total / _MIN_TASKS))
    n_points = min(_MAX_POINTS_PER_TASK, max(1, n_runs // whole.replicates[1]))
    tasks = _divide(replace(whole, threads=whole.threads or 1), n_points, n_runs)
    futures, done = [], 0
    try:
        for task in tasks:
            futures.append(executor.submit(task))
        for future in futures:
            part = future.result()
            done += len(part.runs["status"])
            progress.show(done)
            yield part
    finally:
        for future in futures:
            if not future.done():
                future.cancel()


def _join(
    parts: Sequence[Mapping[str, Column]], points: Sequence[Point], task: Task
) -> dict[str, Column]:
    """Returns the keys, the value of each path and the metrics, in the order of `runs.csv`."""
    order = np.argsort(np.concatenate([part["replicate"] for part in parts]), kind="stable")
    columns = {name: np.concatenate([part[name] for part in parts])[order] for name in parts[0]}
    rows = columns.pop("row")
    keys = {name: columns.pop(name) for name in KEYS if name in columns}
    if task.voters:
        keys["custom_behaviour"] = np.ones(len(rows), bool)
    values = {path: to_column([plain(point[path]) for point in points])[rows] for path in points[0]}
    return keys | values | columns
