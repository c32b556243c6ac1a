"""Simulate a governance rule set before you adopt it.

>>> import folkmoot as fm
>>> week = fm.load("partnership").set({"bodies.core.meets.every": "7 days"})
>>> len(week.run(replicates=20))
20

`shipped()` lists the scenarios to start from, and a scenario's `columns()` explains its metrics.
The guide is `docs/guides/python.md` in Folkmoot's repository.
"""

from . import _native
from ._commands import compare, explain, fit, power, stress, sweep
from ._edits import grid
from ._errors import FolkmootWarning, ScenarioError
from ._model import Input, Model
from ._record import Record
from ._report import Report
from ._runs import Runs
from ._scenario import Scenario, load, loads
from ._sources import shipped
from ._study import Options
from ._table import Table
from ._task import Metric
from ._voters import Readings, Voter

__version__: str = _native.VERSION
MODEL_VERSION: str = _native.MODEL_VERSION

__all__ = [
    "MODEL_VERSION",
    "FolkmootWarning",
    "Input",
    "Metric",
    "Model",
    "Options",
    "Readings",
    "Record",
    "Report",
    "Runs",
    "Scenario",
    "ScenarioError",
    "Table",
    "Voter",
    "compare",
    "explain",
    "fit",
    "grid",
    "load",
    "loads",
    "power",
    "shipped",
    "stress",
    "sweep",
]
