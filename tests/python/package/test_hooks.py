"""A researcher's own metrics and voters."""

import numpy as np
import pytest

import folkmoot as fm

BETWEEN_THEM_EVERY_PATH = ["partnership", "all_honest", "token_vote", "partnership_lifecycle"]
ONE_DAY = {"horizon": "1 day", "report_every": "1 day", "warm_up": None}


def built_in(readings):
    return readings["response"]


@pytest.mark.filterwarnings("ignore:the voter of")
@pytest.mark.parametrize("name", BETWEEN_THEM_EVERY_PATH)
def test_a_voter_that_returns_the_built_in_responses_changes_no_value(name):
    scenario = fm.load(name)
    plain = scenario.run(3, series=True)
    own = scenario.run(3, series=True, voters=dict.fromkeys(scenario.groups, built_in))
    assert own.custom_behaviour
    assert not plain.custom_behaviour
    assert own["run_id"].tolist() == [None] * 3
    for found, expected in [(own, plain), (own.series, plain.series)]:
        values = found.to_pandas().drop(columns=["run_id", "custom_behaviour"])
        assert values.equals(expected.to_pandas().drop(columns="run_id"))


def test_a_voter_decides_the_ballots_of_its_group_only():
    scenario = fm.load("funder_control")
    seen = []

    def by_lot(readings):
        responses = np.where(readings["random"] < 0.5, "no", "abstain")
        parts = sum(readings[part] for part in ["course", "risk", "own", "merit", "loss", "strain"])
        np.testing.assert_allclose(parts, readings["opinion"])
        assert set(readings["asks"]) == {"ballot"}
        days = [readings.day] * len(readings)
        seen.extend(zip(days, readings["member"], readings["proposal"], responses, strict=True))
        return responses

    record = scenario.record(1, voters={"lead_funder": by_lot})
    members, proposals = record.members["member"], record.proposals["proposal"]
    expected = [(day, members[member], proposals[at], choice) for day, member, at, choice in seen]
    votes = record.events.to_pandas().query("event == 'voted'")
    is_own = votes["party"].isin(members[record.members["group"] == "lead_funder"])
    found = votes[is_own][["day", "party", "proposal", "choice"]].itertuples(index=False, name=None)
    assert sorted(found) == sorted(expected)
    assert set(votes[is_own]["choice"]) == {"no", "abstain"}
    assert "yes" in set(votes[~is_own]["choice"])


def test_insiders_are_committed_to_their_plan(base):
    def spoiler(keeps_plan):
        return lambda it: np.where(it["committed"] == keeps_plan, it["response"], "object")

    kept, abandoned = (
        base.run(5, "drained_share", voters={"core": spoiler(keeps)})["drained_share"].mean()
        for keeps in [True, False]
    )
    assert kept > abandoned


def test_a_voter_that_is_never_called_is_reported(base):
    with pytest.warns(fm.FolkmootWarning, match="never called"):
        base.set(ONE_DAY).run(1, voters={"lead_funder": built_in})


def test_an_own_metric_can_repeat_a_built_in_one_and_changes_none(base):
    def longest_wait(record):
        return np.nanmax(record.proposals["decided_day"] - record.proposals["submitted_day"])

    base = base.set({"warm_up": None})
    extra = {"longest": longest_wait, "number": lambda it: it.replicate or None}
    runs = base.run(4, extra=extra).to_pandas()
    assert runs["longest"].equals(runs["delay_max_days"])
    np.testing.assert_array_equal(runs["number"], [np.nan, 1, 2, 3])
    assert runs.drop(columns=list(extra)).equals(base.run(4).to_pandas())
    assert base.model({}, [], 4, extra={"own": longest_wait})() == {"own": runs["longest"].mean()}


def test_the_tables_of_an_uneventful_run_have_their_columns(base):
    record = base.set(ONE_DAY).record()
    assert record.proposals.to_polars().columns == base.record().proposals.columns
    assert not (record.events["ground"] == "too_risky").any()


@pytest.mark.parametrize("option", ["extra", "voters"])
def test_an_exception_in_a_hook_ends_the_study(base, option):
    with pytest.raises(ZeroDivisionError):
        base.run(10**6, **{option: {"core": lambda _: 1 / 0}})
