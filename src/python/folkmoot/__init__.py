"""Simulate a governance rule set before you adopt it.

>>> import folkmoot as fm
>>> week = fm.load("partnership").set({"bodies.core.meets.every": "7 days"})
>>> len(week.run(replicates=20))
20

The guide is `docs/guides/python.md` in Folkmoot's repository.
"""

from . import _native
from ._commands import compare, explain, power, stress, sweep
from ._errors import FolkmootWarning, ScenarioError
from ._model import Model
from ._record import Record
from ._report import Report
from ._runs import Runs
from ._scenario import Scenario, load
from ._table import Table
from ._voters import Readings

__version__: str = _native.VERSION
MODEL_VERSION: str = _native.MODEL_VERSION

__all__ = [
    "MODEL_VERSION",
    "FolkmootWarning",
    "Model",
    "Readings",
    "Record",
    "Report",
    "Runs",
    "Scenario",
    "ScenarioError",
    "Table",
    "compare",
    "explain",
    "load",
    "power",
    "stress",
    "sweep",
]
