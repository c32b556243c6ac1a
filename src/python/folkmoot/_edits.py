"""Turns Python values into edits of a scenario, as `--set` takes them."""

import itertools
import json
import math
import re
from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any, TypeAlias

import numpy as np

from . import _native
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


def with_tables(changes: Mapping[str, Any]) -> tuple[list[Edit], dict[str, str]]:
    """Returns the edits, with a CSV table by its name for each data frame of members or requests."""
    if not isinstance(changes, Mapping):
        return to_edits(changes), {}
    edits, tables = [], dict[str, str]()
    for path, value in changes.items():
        group = re.fullmatch(r"(people\..+)\.members", str(path))
        stream = re.fullmatch(r"(proposals\..+|cells\..+\.work)\.requests", str(path))
        if group and hasattr(value, "columns"):
            old_keys = {f"{group[1]}.{key}" for key in ("columns", "count", "only", "repeats")}
            replaced = {path} | (old_keys - changes.keys())
            edits += to_edits(dict.fromkeys(sorted(replaced)))
            edits += to_edits({f"{group[1]}.table": _add_table(path, value, tables)})
        elif stream and hasattr(value, "columns"):
            # Naming a table removes the stream's earlier years, so it comes before other changes.
            edits = to_edits({f"{stream[1]}.table": _add_requests(path, value, tables)}) + edits
        else:
            edits += to_edits({path: value})
    return edits, tables


def names_a_member(paths: Iterable[str]) -> bool:
    """Returns whether a path leads to a list of members, or into one."""
    return any(re.match(r'people\.("[^"]*"|[^.]*)\.members(\.|$)', str(path)) for path in paths)


def to_text(scenario: Mapping[str, Any]) -> tuple[str, dict[str, str]]:
    """Returns the TOML of a scenario, and its tables by name. A value of `None` leaves its key out."""
    scenario, tables = plain(scenario), dict[str, str]()
    people = scenario.get("people")
    for name, group in people.items() if isinstance(people, dict) else ():
        if isinstance(group, dict) and hasattr(group.get("members"), "columns"):
            group["table"] = _add_table(f"people.{name}.members", group.pop("members"), tables)
    for path, stream in _streams(scenario):
        if hasattr(stream.get("requests"), "columns"):
            stream["table"] = _add_requests(f"{path}.requests", stream.pop("requests"), tables)
    return _sections([], scenario), tables


def _streams(scenario: dict[str, Any]) -> list[tuple[str, dict[str, Any]]]:
    """Returns each stream of proposals, and the work of each cell, with its path."""
    found = []
    for section in ("cells", "proposals"):
        parts = scenario.get(section)
        for name, part in parts.items() if isinstance(parts, dict) else ():
            if section == "cells" and isinstance(part, dict):
                found.append((f"cells.{name}.work", part.get("work")))
            else:
                found.append((f"{section}.{name}", part))
    return [(path, stream) for path, stream in found if isinstance(stream, dict)]


def _sections(place: list[str], table: Mapping[str, Any]) -> str:
    """Writes a table as people do: the first two levels of tables have headings."""
    given = {key: it for key, it in table.items() if it is not None}
    inner = {key: it for key, it in given.items() if isinstance(it, Mapping) and len(place) < 2}
    lines = [f"{_key(key)} = {_toml(key, it)}\n" for key, it in given.items() if key not in inner]
    if place and (lines or not inner):
        lines.insert(0, f"\n[{'.'.join(place)}]\n")
    return "".join([*lines, *(_sections([*place, _key(key)], it) for key, it in inner.items())])


def _key(key: object) -> str:
    return str(key) if re.fullmatch(r"[\w-]+", str(key), re.ASCII) else _toml("", str(key))


def grid(values: Mapping[str, Iterable[Any]]) -> dict[str, list[Any]]:
    """Returns every combination of the values as points for `sweep`; the last changes fastest."""
    if not isinstance(values, Mapping) or not values or not all(map(_is_list, values.values())):
        hint = 'for example `{"people.core.count": [3, 4, 5]}`'
        raise invalid("grid", f"`{values!r:.60}`", "a list of values for each path", hint)
    _refuse_sets("grid", values)
    rows = list(itertools.product(*map(_to_list, values.values())))
    return {path: [row[at] for row in rows] for at, path in enumerate(values)}


def _add_table(path: str, frame: Any, tables: dict[str, str]) -> str:
    """Adds a data frame of members to the CSV tables, and returns its name there."""
    if hasattr(frame, "isna"):
        frame = _with_index_as_column(frame)

    rows = _rows(path, frame)
    for number in (number for number, row in enumerate(rows) if not any(row)):
        raise invalid(path, f"nothing in row {number}", "a member", "give it a name, or drop it")
    return _add_csv([list(frame.columns), *rows], tables)


def _add_requests(path: str, frame: Any, tables: dict[str, str]) -> str:
    """Adds a data frame of requests to the CSV tables, and returns its name there."""
    if hasattr(frame, "isna") and any(frame.index.names):
        frame = frame.reset_index(allow_duplicates=True)
    return _add_csv([list(frame.columns), *_rows(path, frame)], tables)


def _rows(path: str, frame: Any) -> list[tuple[str, ...]]:
    """Returns the rows of a data frame as the cells of a CSV table."""
    headings = list(frame.columns)
    for heading in headings:
        if headings.count(heading) > 1:
            hint = "drop or rename one; a named index counts as a column"
            raise invalid(path, f"`{heading}` twice", "every column once", hint)
    return list(zip(*(_cells(frame[heading]) for heading in headings), strict=True))


def _add_csv(rows: Iterable[Iterable[Any]], tables: dict[str, str]) -> str:
    text = _native.csv_table([list(map(str, row)) for row in rows])
    name = _native.table_name(text)
    tables[name] = text
    return name


def _with_index_as_column(frame: Any) -> Any:
    """Returns a pandas frame with its index among the columns, if that has a name or holds names."""
    if any(frame.index.names):
        return frame.reset_index(allow_duplicates=True)
    if any(str(heading).strip().lower() == "name" for heading in frame.columns):
        return frame

    labels = [label if isinstance(label, tuple) else (label,) for label in frame.index]
    if not any(isinstance(part, str) for label in labels for part in label):
        return frame

    levels = frame.index.to_frame()
    parts = [_cells(levels[level]) for level in levels.columns]
    return frame.assign(name=[" ".join(row).strip() for row in zip(*parts, strict=True)])


def _cells(column: Any) -> list[str]:
    """Returns a column of a data frame as the cells of a CSV table."""
    values = plain(_to_list(column))
    if hasattr(column, "isna"):
        values = [None if is_na else it for it, is_na in zip(values, column.isna(), strict=True)]
    return [_cell(it) for it in values]


def _cell(value: Any) -> str:
    if isinstance(value, Decimal):
        return "" if value.is_nan() else _unambiguous(f"{value:f}")
    if isinstance(value, float):
        return "" if math.isnan(value) else _number(value)
    return "" if value is None else str(value)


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
    _refuse_sets("points", columns)
    indexes = [column.index for column in columns.values() if hasattr(column, "iloc")]
    if not all(index.equals(indexes[0]) for index in indexes):
        hint = "`pandas.DataFrame(points)` matches them by index"
        raise invalid("points", "series with different indexes", "columns of one table", hint)
    lists = [_to_list(column) for column in columns.values()]
    lengths = [len(column) for column in lists]
    if len(set(lengths)) > 1:
        hint = "each row is one point; `folkmoot.grid` makes every combination"
        raise invalid("points", f"the lengths {lengths}", "columns of one length", hint)
    return [dict(zip(columns, row, strict=True)) for row in zip(*lists, strict=True)]


def _refuse_sets(place: str, columns: Mapping[str, Any]) -> None:
    for path in (path for path, column in columns.items() if isinstance(column, set | frozenset)):
        raise invalid(place, f"a set for `{path}`", "values in order", "write a list")


def _to_list(column: Any) -> list[Any]:
    if str(getattr(column, "dtype", "")).lower() in ("float32", "float[pyarrow]"):
        return list(np.asarray(column, np.float32))
    return list(column.to_list() if hasattr(column, "to_list") else column)


def _is_list(value: object) -> bool:
    return isinstance(value, Iterable) and not isinstance(value, str | bytes | Mapping)


def plain(value: Any) -> Any:
    """Returns the value with Python's numbers, texts and lists in place of NumPy's."""
    if type(value) in (str, int, float):
        return value
    if isinstance(value, Mapping):
        return {plain(key): plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple) or (isinstance(value, np.ndarray) and value.ndim):
        return [plain(item) for item in value]
    if isinstance(value, np.floating):
        # By way of its digits, so that a 32-bit 0.4 is 0.4 and not 0.4000000059604645.
        return float(str(value))
    is_time = isinstance(value, np.datetime64 | np.timedelta64)
    return value.tolist() if isinstance(value, np.generic | np.ndarray) and not is_time else value


def _number(value: float) -> str:
    # Samplers and data frames turn counts into floats.
    text = str(int(value)) if value.is_integer() and abs(value) < 2**53 else repr(value)
    return _unambiguous(text)


def _unambiguous(text: str) -> str:
    """Adds a fourth decimal to a number such as `1.559`, which a reader could take for thousands."""
    return text + "0" if re.fullmatch(r"-?[1-9]\d{0,2}\.\d{3}", text) else text


def _toml(path: str, value: Any) -> str:
    if isinstance(value, bool | int | str):
        return json.dumps(value, ensure_ascii=False).replace("\x7f", "\\u007f")
    if isinstance(value, float) and math.isfinite(value):
        return _number(value)
    if hasattr(value, "columns"):
        hint = "`set` and `loads` take one for `members`; in a sweep, use a list of dicts"
        raise invalid(path, "a data frame", "a number, a text, a list or a dict", hint)
    if isinstance(value, Mapping):
        given = ((key, it) for key, it in value.items() if it is not None)
        pairs = (f"{_key(key)} = {_toml(path, it)}" for key, it in given)
        return "{ " + ", ".join(pairs) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(_toml(path, item) for item in value) + "]"
    hint = 'write a duration or a share as text, such as `"7 days"`; `None` removes a key'
    if isinstance(value, float):
        hint = 'pandas turns `None` into NaN; the text `"none"` also removes a key'
    raise invalid(path, f"`{value!r}`", "a finite number, a text, a list or a dict", hint)
