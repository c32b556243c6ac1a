"""Building, reading and showing scenarios from Python values. No test here may warn."""

import html
import os
import pickle
import re
import signal
import tomllib
from decimal import Decimal
from pathlib import Path

import numpy as np
import pandas as pd
import polars as pl
import pytest

import folkmoot as fm

pytestmark = pytest.mark.filterwarnings("error::folkmoot.FolkmootWarning")

VALUE = "delivered_value_per_month"
COUNT = "people.core.count"
HOLDERS = "people.holders.members"


def holders(n):
    tokens = (np.random.default_rng(1).pareto(1.5, n) + 1).round(4)
    return pd.DataFrame({"name": [f"0x{10**47 + at:x}" for at in range(n)], "tokens": tokens})


@pytest.fixture
def dao():
    short = {"horizon": "60 days", "people.holders.tokens": None}
    return lambda frame: fm.load("token_vote").honest().set(short | {HOLDERS: frame})


def test_a_run_warns_if_an_edit_has_moved_the_unit_of_value(base):
    larger = base.honest().set({"cells.research.work.size": 20_000})
    for scenario in [larger, pickle.loads(pickle.dumps(larger))]:
        with pytest.warns(fm.FolkmootWarning, match="unit of value has moved.*`sweep`"):
            runs = scenario.run(1, VALUE)
    assert runs.value_unit != base.run(1, VALUE).value_unit
    larger.run(1, "backlog")
    larger.set({"value.unit": 5_000}).run(1, VALUE)
    with pytest.warns(fm.FolkmootWarning, match="prices have moved"):
        base.set({"people.lead_funder.pledge": 100_000}).run(1, "attack_cost")


def test_reports_on_100_000_holders_equal_the_commands(dao, command):
    file = dao(holders(100_000)).save(".")
    large = fm.load(file)
    assert fm.explain(large) == command("explain", file, "--json")
    assert fm.power(large, replicates=2) == command("power", file, "--replicates=2", "--json")
    variants = {large.name: large, "b": large.set({"people.holders.turnout": "10%"})}
    report = fm.compare(variants, "backlog", replicates=2)
    flags = ['--with=b:people.holders.turnout="10%"', "--metrics=backlog", "--replicates=2"]
    assert report == command("compare", file, *flags, "--json")
    assert [Path(name).suffix for name in report.files] == [".toml", ".csv"]


def test_a_number_with_three_decimals_is_never_ambiguous(base, dao):
    base.set({"people.lead_funder.pledge": 700.125})
    two = dao(pd.DataFrame({"name": ["a", "b"], "tokens": [1.559, 2.125]}))
    for scenario in [two, fm.loads(two.to_toml()), two.set({f"{HOLDERS}.0.name": "c"})]:
        assert scenario.record().members["tokens"][1:3].tolist() == [1.559, 2.125]


def test_the_stored_scenario_of_a_table_is_read_without_a_warning(dao, command):
    command("run", dao(holders(300)).save("."), "--replicates=1", "--plots=none", "--out=out")
    assert len(fm.load("out").get(HOLDERS)) == 300


def test_loads_is_the_inverse_of_to_toml(base):
    edited = base.set({COUNT: 5})
    for source in [edited.to_toml(), tomllib.loads(edited.to_toml())]:
        assert fm.loads(source, name="partnership") == edited
        with pytest.raises(fm.ScenarioError, match="loads"):
            fm.load(source)


def test_save_replaces_another_file_only_by_force(base):
    file = base.save("ours")
    with pytest.raises(fm.ScenarioError, match="force"):
        base.set({COUNT: 5}).save("ours")
    assert fm.load(file) == base
    assert fm.load(base.set({COUNT: 5}).save("ours", force=True)).get(COUNT) == 5


def test_values_and_assumptions_can_be_read_and_set_again(base):
    assert base.get("people.core.theta") == 0.4
    with pytest.raises(fm.ScenarioError, match="did you mean `context`"):
        base.get("people.core.contxt")
    table = base.assumptions().to_pandas().set_index("path")
    assert ((table["low"] <= table["value"]) & (table["value"] <= table["high"])).all()
    high = table.loc["people.core.context", "high"]
    assert base.set({"people.core.context": high}).get("people.core.context") == high


def test_what_is_shipped_is_listed_and_its_metrics_explained(base):
    kinds = fm.shipped().to_pandas().set_index("name")["kind"]
    assert (kinds["partnership"], kinds["where_it_fails"]) == ("scenario", "experiment")
    assert set(base.metrics) <= set(base.columns()["column"])
    fm.sweep("yam_experiment", out="swept", replicates=1)
    assert Path("swept/runs.csv").exists()


def test_a_grid_has_every_combination(base):
    points = fm.grid({COUNT: [4, 5], "people.core.context": [0.4, 0.8]})
    assert points == {COUNT: [4, 4, 5, 5], "people.core.context": [0.4, 0.8, 0.4, 0.8]}
    assert "at 4 points" in repr(base.sweep(points, 1, "backlog"))


def test_the_display_begins_as_the_command_does_and_names_an_attack(base, command):
    printed = command("run", "partnership.toml", "--honest", "--replicates=10", "--plots=none")
    title, steps, *others = printed.split("\n\n")
    stopping = next(part for part in others if "can each side stop" in part)
    shown = " ".join(base.honest().run(10)._repr_html_().split())
    for part in (f"{title} {steps}", stopping):
        assert html.escape(" ".join(part.split()), quote=False) in shown
    page = base.set({COUNT: 5}).run(10)._repr_html_()
    assert "With an attack" in page
    assert f"{COUNT} = 5" in page


def test_labels_need_not_be_names_of_files(base):
    labels = ["Faster?", "A", "a", "a/b: c"]
    rule_sets = {label: base.set({COUNT: 3 + at}) for at, label in enumerate(labels)}
    report = fm.compare(rule_sets, "backlog", replicates=2)
    assert [it["label"] for it in report["scenarios"]] == labels
    assert list(report.files) == [f"rule_set_{number}.toml" for number in range(1, 5)]
    assert "Faster?" in report.text


def test_the_summary_of_series_equals_that_of_the_command(base, command):
    command("run", "partnership.toml", "--replicates=5", "--plots=none", "--out=out")
    expected = pd.read_csv("out/series.csv")
    runs = base.run(5, series=True)
    found = runs.summary(series=True).to_pandas().drop(columns="point")
    pd.testing.assert_frame_equal(found, expected, check_dtype=False, rtol=1e-14, atol=0)
    assert "series" in runs.plots()


def test_results_say_what_made_them(base):
    runs = base.run(1, "backlog", seed=3)
    assert runs.scenario.run(1, "backlog")["run_id"] == runs["run_id"]
    assert (runs.to_pandas().attrs["seed"], runs.model_version) == (3, fm.MODEL_VERSION)
    with pytest.raises(TypeError, match="to_pandas"):
        pd.DataFrame(runs)


@pytest.mark.parametrize(("n_runs", "n_points", "n_replicates"), [(2, 1, 2), (4, 1, 3), (7, 2, 3)])
def test_an_interruption_carries_the_finished_runs(base, n_runs, n_points, n_replicates):
    left = iter(range(n_runs))
    # A shell starts a background job with this signal ignored.
    signal.signal(signal.SIGINT, signal.default_int_handler)

    def interrupting(_):
        if next(left, None) is None:
            os.kill(os.getpid(), signal.SIGINT)

    with pytest.raises(KeyboardInterrupt) as caught:
        base.sweep({COUNT: [3, 4, 5]}, 3, "backlog", extra={"own": interrupting})
    found = caught.value.runs.to_pandas().drop(columns="own")
    assert found.equals(base.sweep({COUNT: [3, 4][:n_points]}, n_replicates, "backlog").to_pandas())


def test_loads_and_set_read_a_frame_alike(dao):
    frame = pd.DataFrame({"Name": [7, 8], "tokens": [1.559, 2.0]}).set_index("Name")
    by_set = dao(frame)
    whole = tomllib.loads(by_set.to_toml())
    whole["people"]["holders"]["members"] = frame
    by_loads = fm.loads(whole, name="token_vote")
    assert [it["name"] for it in by_set.get(HOLDERS)] == ["7", "8"]
    assert fm.load(by_loads.save(".")) == by_set
    assert len(list(Path().glob("members-*.csv"))) == 1


@pytest.mark.parametrize("frame", [pd.DataFrame, pl.DataFrame])
def test_decimals_in_a_frame_are_not_taken_for_thousands(dao, frame):
    two = dao(frame({"name": ["a", "b"], "tokens": [Decimal("1.559"), Decimal("2.500")]}))
    assert [it["tokens"] for it in two.get(HOLDERS)] == [1.559, 2.5]


@pytest.mark.parametrize(
    ("index", "names"),
    [
        (["Ash", "Elm"], ["Ash", "Elm"]),
        ([["Ada", "Bo"], ["Ash", "Elm"]], ["Ada Ash", "Bo Elm"]),
        ([7, 3], ["", ""]),
    ],
)
def test_an_unnamed_index_of_texts_holds_the_names(dao, index, names):
    two = dao(pd.DataFrame({"tokens": [5, 4]}, index=index))
    assert [it["name"] for it in two.get(HOLDERS)] == names


@pytest.mark.parametrize("dtype", ["float32", "Float32"])
def test_a_float_of_32_bits_keeps_its_digits(dao, dtype):
    frame = pd.DataFrame({"name": ["a", "b"], "tokens": [0.4, 2.0], "theta": [None, 0.1]})
    assert dao(frame.astype({"tokens": dtype, "theta": dtype})) == dao(frame)


def test_a_repeated_column_is_refused_by_its_name(dao):
    with pytest.raises(fm.ScenarioError, match="`tokens` twice"):
        dao(pd.DataFrame([["a", 1, 2]], columns=["name", "tokens", "tokens"]))
    with pytest.raises(fm.ScenarioError, match="`name` twice"):
        dao(holders(2).set_index("name", drop=False))


def test_a_frame_is_refused_where_it_would_be_misread(dao):
    with pytest.raises(fm.ScenarioError, match="nothing in row 1"):
        dao(pd.DataFrame({"tokens": [100, None, 300]}))
    with pytest.raises(fm.ScenarioError, match="a data frame"):
        dao(holders(2)).sweep([{HOLDERS: holders(3)}], 1)


def test_every_assumption_can_be_set(base):
    for row in base.assumptions().to_pandas().itertuples():
        value = f"{row.value} days" if row.unit == "days" else row.value
        if re.search(r"normal|exponential|\.\d", row.path):
            base.set({row.path: value})
    path = "people.core.exit_threshold.normal"
    assert base.set({f"{path}.mean": -0.5}).get(path) == base.get(path) | {"mean": -0.5}


def test_points_that_state_their_unit_of_value_have_no_common_one(base):
    assert np.isnan(base.sweep({"value.reference_cost": [100, 200]}, 1, VALUE).value_unit)
