"""A table of NumPy columns, and its conversion to data frames."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, TypeAlias

import numpy as np
from numpy.typing import NDArray

from ._errors import unknown

if TYPE_CHECKING:
    import pandas
    import polars

Column: TypeAlias = NDArray[Any]


class Table:
    """Named columns of one length. An undefined number is NaN, and a missing text is `None`."""

    def __init__(self, columns: Mapping[str, Column]) -> None:
        self._columns = dict(columns)

    @property
    def columns(self) -> list[str]:
        """The names of the columns."""
        return list(self._columns)

    def __getitem__(self, name: str) -> Column:
        if name not in self._columns:
            raise KeyError(f"no column `{name}`; {unknown('', name, '', self._columns).hint}")
        return self._columns[name]

    def __contains__(self, name: object) -> bool:
        return name in self._columns

    def __len__(self) -> int:
        """Returns the number of rows."""
        return len(next(iter(self._columns.values()), ()))

    def __repr__(self) -> str:
        return f"<folkmoot.{type(self).__name__}: {len(self)} rows, {len(self._columns)} columns>"

    def to_numpy(self) -> NDArray[np.void]:
        """Returns a structured array with one field for each column."""
        fields = [(name, column.dtype) for name, column in self._columns.items()]
        array = np.empty(len(self), fields)
        for name, column in self._columns.items():
            array[name] = column
        return array

    def to_pandas(self) -> pandas.DataFrame:
        """Returns a pandas data frame."""
        import pandas

        return pandas.DataFrame(self._columns)

    def to_polars(self) -> polars.DataFrame:
        """Returns a Polars data frame, in which an undefined value is null."""
        import polars

        def series(name: str, column: Column) -> polars.Series:
            if column.dtype == object:
                return polars.Series(name, column.tolist(), dtype=polars.String)
            return polars.Series(name, column, nan_to_null=True)

        return polars.DataFrame([series(name, column) for name, column in self._columns.items()])


def to_column(values: Sequence[Any]) -> Column:
    """Returns numbers as numbers, and anything else as text: lists and dicts as JSON."""
    kinds = {type(value) for value in values}
    if kinds == {bool}:
        return np.array(values, bool)
    if kinds == {int}:
        return np.array(values, np.int64 if max(values) < 2**63 else np.uint64)
    if kinds & {bool, int, float} and kinds <= {bool, int, float, type(None)}:
        return np.array(values, float)
    texts = [it if it is None or isinstance(it, str) else json.dumps(it) for it in values]
    return np.array(texts, object)
