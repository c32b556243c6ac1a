"""What happened in one run, as tables."""

import json
from collections.abc import Sequence
from functools import cached_property

from ._table import Table, to_column

# The columns that a table has even where no row fills them.
_EVENTS = {"tick": int, "day": float, "event": str, "proposal": str, "party": str}
_EVENTS |= dict.fromkeys(["stage", "body", "choice", "ground", "ending", "outcome"], str)
_EVENTS |= dict.fromkeys(["upheld", "money"], float)
_PROPOSALS: dict[str, type] = dict.fromkeys(["proposal", "source", "kind", "proposer"], str)
_PROPOSALS |= {"cost": float, "worth": float, "risk": float, "adversary": bool, "stolen": float}
_PROPOSALS |= {"revisions": int, "outcome": str}
_PROPOSALS |= dict.fromkeys(["submitted_day", "decided_day", "completed_day"], float)
_MEMBERS = {"member": str, "group": str, "active": bool, "insider": bool}
_MEMBERS |= dict.fromkeys(["pledge", "tokens", "satisfaction"], float)


class Record:
    """The tables of one finished run. They include the warm-up, which built-in metrics omit."""

    def __init__(self, replicate: int, tables: Sequence[str]) -> None:
        self.replicate = replicate
        self._events, self._proposals, self._members = tables

    @cached_property
    def events(self) -> Table:
        """One row for each event, with the keys of `folkmoot trace --json`."""
        return _read(self._events, _EVENTS)

    @cached_property
    def proposals(self) -> Table:
        """One row for each proposal, in the order of submission."""
        return _read(self._proposals, _PROPOSALS)

    @cached_property
    def members(self) -> Table:
        """One row for each member, as at the end of the run."""
        return _read(self._members, _MEMBERS)


def _read(text: str, types: dict[str, type]) -> Table:
    rows = json.loads(text)
    names = [*types, *sorted(set().union(*rows) - types.keys())]
    columns = {name: to_column([row.get(name) for row in rows]) for name in names}
    for name, kind in types.items():
        columns[name] = columns[name].astype(object if kind is str else kind)
    return Table(columns)
