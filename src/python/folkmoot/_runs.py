"""The result of `run` and `sweep`: a row for each run, and how a notebook shows them."""

import csv
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

import numpy as np

from . import _native
from ._errors import ScenarioError
from ._process import run_command
from ._report import to_html
from ._table import Column, Table, aligned, to_cell, to_column

KEYS = ["run_id", "point", "replicate", "status", "custom_behaviour"]
"""The columns that say which run a row is."""

_STATISTICS = ["mean", "low", "high", "sd"]
_MAX_METRICS_SHOWN = 12
_MAX_METRICS_PLOTTED = 4
_MAX_ROWS_SHOWN = 36


class Runs(Table):
    """One row for each run, with the columns of `runs.csv` and those of `extra`."""

    series: Table | None
    """With `series=True`, one row for each run and reporting date, as in `series_raw.csv`."""

    def __init__(
        self,
        columns: Mapping[str, Column],
        series: Table | None,
        scenario: _native.Scenario,
        paths: Sequence[str],
    ) -> None:
        super().__init__(columns)
        self.series = series
        self._source = scenario.name, scenario.text, scenario.edits
        self._paths = list(paths)

    @property
    def custom_behaviour(self) -> bool:
        """Whether own voters took part, so that no command can repeat these runs."""
        return "custom_behaviour" in self

    def summary(self) -> Table:
        """Returns one row for each point and metric, over the runs that have a value.

        It has `n`, `mean`, the ends of its 95 % interval, `low` and `high`, and `sd`.
        """
        return self._summary(self._metrics(), self._points())

    def plots(self) -> dict[str, str]:
        """Returns plots of the main metrics as SVG, by name."""
        scenario = _native.Scenario(*self._source)
        plots = {}
        if not self._paths and any(name.startswith("formal_power_") for name in self.columns):
            samples = self._samples(self._metrics(), slice(None))
            plots["power"] = scenario.power_plot(samples, self._caption())
        metrics = self._main_metrics()[:_MAX_METRICS_PLOTTED]
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary, scenario.name)
            self._write(folder, metrics)
            kind = [] if self._paths else ["--kind=intervals"]
            ids = ",".join(map(_without_commas, metrics))
            line = ["plot", "--json", f"--metrics={ids}", *kind, "--", scenario.name]
            try:
                return plots | run_command(line, folder=folder.parent, out=folder).plots
            except ScenarioError:
                # No kind of plot fits these runs.
                return plots

    def _repr_html_(self) -> str:
        metrics, points = self._main_metrics(), self._points()
        shown = points[: max(1, _MAX_ROWS_SHOWN // max(1, len(metrics)))]
        summary = self._summary(metrics, shown)
        lines = [self._caption(), "", *aligned(summary, summary.columns[1:], len(summary))]
        if len(shown) < len(points) or len(metrics) < len(self._metrics()):
            lines.append("\nsummary() has every point and metric.")
        return to_html("\n".join(lines), self.plots())

    def _caption(self) -> str:
        own = ", with custom behaviour" if self.custom_behaviour else ""
        failed = (self["status"] != "ok").sum()
        note = f", of which {failed} failed" if failed else ""
        return f"Runs of {self._source[0]}{own}: {len(self)}{note}."

    def _metrics(self) -> list[str]:
        return [name for name in self.columns if name not in KEYS and name not in self._paths]

    def _main_metrics(self) -> list[str]:
        """Returns all of a few metrics. Of many, it returns the headlines and the user's own."""
        metrics = self._metrics()
        if len(metrics) > _MAX_METRICS_SHOWN:
            built_in = _native.Scenario(*self._source).metrics()
            minor = {name for name, _, is_headline in built_in if not is_headline}
            metrics = [name for name in metrics if name not in minor]
        return metrics[:_MAX_METRICS_SHOWN]

    def _points(self) -> list[slice]:
        """Returns the rows of each point."""
        n_points = int((self["replicate"] == 0).sum())
        return [slice(first, len(self), n_points) for first in range(n_points)]

    def _samples(self, metrics: Iterable[str], rows: slice) -> dict[str, list[float]]:
        return {name: self[name][rows][np.isfinite(self[name][rows])].tolist() for name in metrics}

    def _summary(self, metrics: Sequence[str], points: Sequence[slice]) -> Table:
        scenario = _native.Scenario(*self._source)
        counts, figures = [], []
        for rows in points:
            samples = self._samples(metrics, rows)
            found = scenario.summarise(samples)
            counts += [len(samples[name]) for name in metrics]
            figures += [found.get(name, [None] * len(_STATISTICS)) for name in metrics]
        firsts = np.repeat([rows.start for rows in points], len(metrics))
        columns = {name: self[name][firsts] for name in ["point", *self._paths]}
        columns |= {"metric": to_column([*metrics] * len(points)), "n": np.array(counts, int)}
        statistics = np.array(figures, float).reshape(-1, len(_STATISTICS)).T
        return Table(columns | dict(zip(_STATISTICS, statistics, strict=True)))

    def _write(self, folder: Path, metrics: Sequence[str]) -> None:
        """Writes the tables that `folkmoot plot` reads."""
        firsts = set(np.unique(self["point"], return_index=True)[1])
        distinct = [rows for rows in self._points() if rows.start in firsts]
        tables = {
            "points.csv": (["point", *self._paths], [rows.start for rows in distinct]),
            "runs.csv": (["point", "replicate", "status", *metrics], np.r_[*distinct]),
        }
        folder.mkdir()
        for file, (names, rows) in tables.items():
            header = map(_without_commas, names)
            cells = ([to_cell(it) for it in self[name][rows].tolist()] for name in names)
            with (folder / file).open("w", encoding="utf-8", newline="") as table:
                csv.writer(table).writerows([header, *zip(*cells, strict=True)])


def _without_commas(name: str) -> str:
    """Returns a name that can stand in a list of a command's flag."""
    return name.replace(",", ";")
