"""An organisation and its rules."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from os import PathLike
from typing import Any, Unpack

from . import _commands, _native, _sources, _study
from ._edits import Edit, to_edits, to_points
from ._errors import warn, whole_number
from ._model import Input, Model
from ._record import Record
from ._report import Report
from ._runs import Runs
from ._study import Options
from ._voters import Voter


def load(source: str | PathLike[str]) -> Scenario:
    """Loads a scenario from a file, from a result folder of `run`, or by the name of a shipped one.

    Raises `ScenarioError` if it is invalid.
    """
    native = _sources.read(source)
    for _, text in native.warnings:
        warn(text)
    return Scenario(native)


class Scenario:
    """An organisation and its rules, from `load`. It never changes, and it pickles whole."""

    __slots__ = ("_native",)

    def __init__(self, native: _native.Scenario) -> None:
        self._native = native

    @property
    def name(self) -> str:
        """The name of its file, without the extension."""
        return self._native.name

    @property
    def metrics(self) -> list[str]:
        """The ids of its metrics."""
        return [name for name, *_ in self._native.metrics()]

    @property
    def groups(self) -> list[str]:
        """The names of its groups of members."""
        return self._native.groups()

    def to_toml(self) -> str:
        """Returns the text of a scenario file that needs no other file."""
        return self._native.edited_text()

    def set(self, changes: Mapping[str, Any]) -> Scenario:
        """Returns a scenario with these values at their dotted paths, as `--set` does.

        A dict becomes a table, and `None` removes a key.
        """
        return Scenario(_study.edit(self._native, to_edits(changes)))

    def run(
        self,
        replicates: int | None = None,
        metrics: str | Iterable[str] | None = None,
        **options: Unpack[Options],
    ) -> Runs:
        """Simulates the scenario, and returns one row for each run.

        Args:
            replicates: The number of runs; by default the scenario's.
            metrics: The ids of the metrics; by default all. Fewer are faster.
            seed: The random seed; by default the scenario's.
            series: Whether to fill `Runs.series`.
            extra: Own metrics by name. Each takes the `Record` of a run and returns a number.
            voters: Own voting behaviour by group. Each takes `Readings` and returns responses.
            threads: By default one for each core. Own metrics and voters use one.
            executor: A Dask `Client` or an executor of `concurrent.futures` to run on.
            progress: Whether to show progress; by default in a terminal or a notebook.
        """
        return _study.simulate(self._native, [{}], replicates, metrics, options)

    def sweep(
        self,
        points: Any,
        replicates: int | None = None,
        metrics: str | Iterable[str] | None = None,
        **options: Unpack[Options],
    ) -> Runs:
        """Simulates each point like `run`, and returns the runs by replicate, then by point.

        `points` has a column for each dotted path and a row for each point: a data frame, a dict
        of columns or a list of dicts. All points keep this scenario's seed, unit of value and
        prices, unless a column sets them.
        """
        return _study.simulate(self._native, to_points(points), replicates, metrics, options)

    def model(
        self,
        inputs: Mapping[str, Input],
        metrics: str | Iterable[str],
        replicates: int | None = None,
        **options: Unpack[Options],
    ) -> Model:
        """Returns a function from inputs to the means of metrics, for SALib or EMA Workbench.

        `inputs` gives each name a dotted path, or a path and a format: `(path, "{:.0f} days")`.
        """
        return Model(self, inputs, metrics, replicates, options)

    def record(
        self,
        replicate: int = 0,
        *,
        seed: int | None = None,
        voters: Mapping[str, Voter] | None = None,
    ) -> Record:
        """Simulates one run, and returns its events, proposals and members."""
        first = whole_number("replicate", replicate, 0, _native.MAX_RUNS)
        records: list[Record] = []
        options: Options = {"extra": {"record": records.append}, "voters": voters or {}}
        failure = _study.simulate_one(_study.seeded(self._native, seed), first, options).failure
        if failure:
            raise RuntimeError(f"replicate {first} failed: {failure}")
        return records[0]

    def explain(self) -> Report:
        """Describes the rules in plain words; see `folkmoot.explain`."""
        return _commands.explain(self)

    def __reduce__(self) -> tuple[Any, ...]:
        return _restore, (self.name, self._native.text, self._native.edits)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Scenario) and self._identity() == other._identity()

    def __hash__(self) -> int:
        return hash(self._identity())

    def _identity(self) -> tuple[str, str, int]:
        return self.name, self._native.point(), self._native.replicates

    def __repr__(self) -> str:
        edits = "".join(f", {path}={value}" for path, value in self._native.edits)
        return f"<folkmoot.Scenario {self.name}{edits}>"

    def _repr_html_(self) -> str:
        return self.explain()._repr_html_()


def _restore(name: str, text: str, edits: list[Edit]) -> Scenario:
    return Scenario(_native.Scenario(name, text, edits))
