"""A researcher's own metrics and voters."""

import numpy as np
import pandas as pd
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
        base.run(20, "drained_share", voters={"core": spoiler(keeps)})["drained_share"].mean()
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


def test_a_voter_sees_what_the_record_has():
    seen = []

    def watch(readings):
        seen.append(readings.to_pandas().assign(day=readings.day))
        return "yes"

    scenario = fm.load("funder_control").honest()
    record = scenario.record(voters=dict.fromkeys(scenario.groups, watch))
    readings = pd.concat(seen, ignore_index=True).query("asks == 'ballot'")
    for name in ["cost", "kind", "source"]:
        assert readings[name].tolist() == record.proposals[name][readings["proposal"]].tolist()
    readings["party"] = record.members["member"][readings["member"]]
    readings["proposal"] = record.proposals["proposal"][readings["proposal"]]
    votes = record.events.to_pandas().query("event == 'voted'")
    both = readings.merge(votes, on=["day", "party", "proposal", "stage", "weight"])
    assert len(both) == len(readings)
    assert both["weight"].nunique() > 1
    assert both["body"].notna().all()
    assert (readings["weight_against"] == 0).all()
    assert (readings["weight_for"] + readings["weight"] <= readings["electorate"] + 1e-6).all()


def test_an_objection_in_a_stage_of_one_day_has_a_weight():
    events = fm.load("fork").record().events.to_pandas()
    assert events.query("event == 'objected'")["weight"].gt(0).mean() == 1


@pytest.mark.parametrize("is_measured", [False, True])
def test_each_run_has_a_state_of_its_own(base, is_measured):
    starts = []

    def counting(readings):
        if not readings.state:
            starts.append(readings.replicate)
        assert readings.state.get("day", -1) < readings.day
        readings.state["day"] = readings.day
        return readings["response"]

    base.set({"leverage.measured": is_measured}).sweep(
        {"seed": [1, 2]}, 2, voters={"core": counting}
    )
    assert starts == np.repeat([0, 1, 0, 1], 1 + is_measured).tolist()


def test_events_that_are_read_late_equal_those_of_a_record(base):
    def n_events(record):
        return len(record.events) if record.replicate else None

    found = base.run(3, [], extra={"n": n_events})["n"]
    assert found[1:].tolist() == [len(base.record(replicate).events) for replicate in [1, 2]]


def test_members_have_their_traits_and_the_day_of_leaving(base):
    record = base.set({"people.lead_funder.exit_threshold": 5}).record(series=True)
    members = record.members.to_pandas().set_index("group")
    left = record.events.to_pandas().query("event == 'left'")
    assert members.loc["lead_funder", "left_day"] == left["day"].iloc[0]
    assert members.loc["lead_funder", "attention"] > 0
    assert set(members.loc["core", "context"]) == {base.get("people.core.context")}
    assert set(record.series["day"]) == set(base.run(1, series=True).series["day"])


SIX_FUNDERS = """
schema = 1
question = "What can funders stop who look now and then?"
horizon = "2 years"
people.staff = { archetype = "core_team_member", count = 2, seats = ["staff"] }
bodies.funders = { kind = "stakeholder_group" }
bodies.staff = { kind = "council" }

[proposals.purchases]
body = "staff"
kind = "spending"
pays = "at_once"
arrivals = "10 per month"
size = 1_000

[people.funders]
archetype = "hands_off_funder"
count = 6
pledge = 9_000_000
attention = 100
seats = ["funders"]

[[decisions.spending.route]]
name = "veto"
optimistic = { body = "funders", window = "3 days", objections = { seats = 2 } }
"""


@pytest.mark.parametrize(("chance", "n_days"), [(0.1, 3), (0.3, 1), (0.02, 10)])
def test_funders_who_answer_later_stop_what_the_closed_form_says(chance, n_days, tmp_path):
    def vote(readings):
        assert readings["days_open"].max() < n_days
        return np.where(readings["random_today"] < chance, readings["response"], "later")

    file = tmp_path / "six.toml"
    file.write_text(SIX_FUNDERS.replace("3 days", f"{n_days} days"))
    runs = fm.load(file).run(6, ["stop_share_funders"], voters={"funders": vote})
    misses = (1 - chance) ** n_days
    expected = 1 - misses**6 - 6 * (1 - misses) * misses**5
    assert runs["stop_share_funders"].mean() == pytest.approx(expected, abs=0.05)


def test_each_staged_run_has_a_state_of_its_own():
    def vote(readings):
        assert readings.day >= readings.state.get("day", 0)
        readings.state["day"] = readings.day
        return readings["response"]

    short = fm.load("partnership").set({"horizon": "180 days"})
    plain = short.run(2, ["stop_share_funders"])
    own = short.run(2, ["stop_share_funders"], voters={"lead_funder": vote})
    assert own["stop_share_funders"].tolist() == plain["stop_share_funders"].tolist()
