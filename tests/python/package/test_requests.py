"""A data frame of an organisation's own requests."""

import pickle
from pathlib import Path
from typing import Any

import pandas as pd
import pytest

import folkmoot as fm

GRANTS = pd.DataFrame({
    "Date": pd.to_datetime(["2026-03-04", "2026-01-05"]),
    "Amount": [1559.5, 200.0],
    "Applicant": ["Zelkova", "Quercus"],
})  # fmt: skip
LISTED = [
    {"date": "2026-01-05", "amount": 200, "asker": 1},
    {"date": "2026-03-04", "amount": 1559.5, "asker": 2},
]


def fund(**stream: Any) -> fm.Scenario:
    people = {"archetype": "community_member", "count": 5, "seats": ["meeting"]}
    return fm.loads({
        "schema": 1, "question": "Who decides?", "horizon": "1 year",
        "people": {"owners": people},
        "bodies": {"meeting": {"kind": "stakeholder_group"}},
        "proposals": {"grants": {"body": "meeting", "kind": "grant", **stream}},
        "decisions": {"grant": {"route": [{"vote": {"body": "meeting", "period": "7 days"}}]}},
    })  # fmt: skip


def test_a_frame_gives_a_stream_its_requests() -> None:
    drawn = fund(arrivals="1 per month", size=500)
    for scenario in (fund(requests=GRANTS), drawn.set({"proposals.grants.requests": GRANTS})):
        assert scenario.get("proposals.grants.requests") == LISTED


def test_no_name_is_saved_or_pickled(tmp_path: Path) -> None:
    scenario = fund(requests=GRANTS)
    scenario.save(tmp_path / "fund")
    saved = b"".join(path.read_bytes() for path in tmp_path.rglob("*") if path.is_file())
    assert b"2026-03-04" in saved
    assert b"Zelkova" not in saved + pickle.dumps(scenario)


def test_a_ledger_is_asked_about_once_and_then_accounted_for() -> None:
    ledger = GRANTS.assign(Type=["debit", "credit"])
    with pytest.raises(fm.ScenarioError, match=r'only.Type = \["debit"\]'):
        fund(requests=ledger)
    with pytest.warns(fm.FolkmootWarning, match="left out: 1 row by `only`"):
        scenario = fund(requests=ledger, only={"Type": ["debit"]})
    assert [it["amount"] for it in scenario.get("proposals.grants.requests")] == [1559.5]
