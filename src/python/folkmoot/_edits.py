"""Turns Python values into edits of a scenario, as `--set` takes them."""

import json
import math
from collections.abc import Iterable, Mapping
from typing import Any, TypeAlias

import numpy as np

from ._errors import invalid

Edit: TypeAlias = tuple[str, str]
"""A dotted path and a TOML value."""

Point: TypeAlias = dict[str, Any]
"""Values by dotted path."""

_EXAMPLE = '`{"people.core.count": 5}`'


def to_edits(changes: Mapping[str, Any]) -> list[Edit]:
    """Returns one edit for each path. `None` removes the key."""
    if not isinstance(changes, Mapping) or not all(isinstance(path, str) for path in changes):
        raise invalid("set", f"`{changes!r}`", "values by dotted path", f"for example {_EXAMPLE}")
    return [
        (path, "none" if value is None else _toml(path, value))
        for path, value in plain(changes).items()
    ]


def to_points(points: Any) -> list[Point]:
    """Returns the rows of a data frame, a structured array, a dict of columns or a list of dicts."""
    if isinstance(points, np.ndarray) and points.dtype.names:
        points = {path: points[path] for path in points.dtype.names}
    elif hasattr(points, "columns"):
        if len(set(points.columns)) < len(points.columns):
            raise invalid("points", "a column twice", "one column for each path", "drop one")
        for name in filter(None, getattr(getattr(points, "index", None), "names", ())):
            hint = "`reset_index()` makes it a column, and `reset_index(drop=True)` drops it"
            raise invalid("points", f"the index `{name}`", "paths in columns only", hint)
        points = {path: points[path] for path in points.columns}
    rows = _rows_of_columns(points) if isinstance(points, Mapping) else points
    rows = list(rows) if _is_list(rows) else []
    hint = 'for example `{"people.core.count": [3, 4, 5]}`'
    if not rows or not all(isinstance(row, Mapping) and row for row in rows):
        expected = "a table with a column for each path and a row for each point"
        raise invalid("points", f"`{points!r:.60}`", expected, hint)
    for number, row in enumerate(rows):
        if row.keys() != rows[0].keys():
            expected = f"the paths of the first point, {list(rows[0])}"
            raise invalid(f"point {number}", str(list(row)), expected, "give each path a value")
    return [{path: row[path] for path in rows[0]} for row in rows]


def _rows_of_columns(columns: Mapping[str, Any]) -> list[Point]:
    if not all(_is_list(column) for column in columns.values()):
        return []
    for path in (path for path, column in columns.items() if isinstance(column, set | frozenset)):
        raise invalid("points", f"a set for `{path}`", "values in order", "write a list")
    indexes = [column.index for column in columns.values() if hasattr(column, "iloc")]
    if not all(index.equals(indexes[0]) for index in indexes):
        hint = "`pandas.DataFrame(points)` matches them by index"
        raise invalid("points", "series with different indexes", "columns of one table", hint)
    lists = [_to_list(column) for column in columns.values()]
    lengths = [len(column) for column in lists]
    if len(set(lengths)) > 1:
        hint = "each row is one point; `itertools.product` makes a grid"
        raise invalid("points", f"the lengths {lengths}", "columns of one length", hint)
    return [dict(zip(columns, row, strict=True)) for row in zip(*lists, strict=True)]


def _to_list(column: Any) -> list[Any]:
    if str(getattr(column, "dtype", "")).lower() == "float32":
        return list(np.asarray(column, np.float32))
    return list(column.to_list() if hasattr(column, "to_list") else column)


def _is_list(value: object) -> bool:
    return isinstance(value, Iterable) and not isinstance(value, str | bytes | Mapping)


def plain(value: Any) -> Any:
    """Returns the value with Python's numbers, texts and lists in place of NumPy's."""
    if isinstance(value, Mapping):
        return {plain(key): plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple) or (isinstance(value, np.ndarray) and value.ndim):
        return [plain(item) for item in value]
    if isinstance(value, np.floating):
        # By way of its digits, so that a 32-bit 0.4 is 0.4 and not 0.4000000059604645.
        return float(str(value))
    is_time = isinstance(value, np.datetime64 | np.timedelta64)
    return value.tolist() if isinstance(value, np.generic | np.ndarray) and not is_time else value


def _toml(path: str, value: Any) -> str:
    if isinstance(value, bool | int | str):
        return json.dumps(value, ensure_ascii=False).replace("\x7f", "\\u007f")
    if isinstance(value, float) and math.isfinite(value):
        # Samplers and data frames turn counts into floats.
        return str(int(value)) if value.is_integer() and abs(value) < 2**53 else repr(value)
    if isinstance(value, Mapping):
        pairs = (f"{_toml(path, str(key))} = {_toml(path, it)}" for key, it in value.items())
        return "{ " + ", ".join(pairs) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(_toml(path, item) for item in value) + "]"
    hint = 'write a duration or a share as text, such as `"7 days"`; `None` removes a key'
    if isinstance(value, float):
        hint = 'pandas turns `None` into NaN; the text `"none"` also removes a key'
    raise invalid(path, f"`{value!r}`", "a finite number, a text, a list or a dict", hint)
