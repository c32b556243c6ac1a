"""What the ordinary gate checks. It needs NumPy only."""

import csv
import pickle

import numpy as np
import pytest

import folkmoot as fm


def test_runs_equal_those_of_the_command(base, command):
    command("run", "partnership.toml", "--replicates=3", "--plots=none", "--out=out")
    with open("out/runs.csv") as file:
        rows = list(csv.DictReader(file))
    runs = pickle.loads(pickle.dumps(base)).run(3)
    assert runs.columns == list(rows[0])
    assert runs["run_id"].tolist() == [row["run_id"] for row in rows]
    for metric in base.metrics:
        np.testing.assert_array_equal(runs[metric], [float(row[metric] or "nan") for row in rows])


def test_a_model_measures_a_dispute_as_the_command_does(base, command):
    report = command("run", "partnership.toml", "--replicates=2", "--plots=none", "--json")
    funders = next(side for side in report["rights"]["sides"] if side["role"] == "funders")
    model = base.model({"size": "people.core.count"}, "stop_share_funders", replicates=2)
    expected = funders["by_rule_set"][0]["stop_share"]
    assert model(size=4)["stop_share_funders"] == pytest.approx(expected)


def test_a_report_equals_that_of_the_command(base, command):
    assert base.explain() == command("explain", "partnership.toml", "--json")


def test_a_fitted_scenario_agrees_with_its_facts(base):
    report = fm.fit(base.set({"facts": {"strategy": {"decided": 8}}}))
    assert [fact["agrees"] for fact in report["facts"]] == [True]
    assert report["moves"] and fm.fit(fm.loads(report["scenario"]))["moves"] == []


def test_the_versions_are_those_of_the_command(command):
    assert f"{fm.__version__} (model version {fm.MODEL_VERSION}," in command("--version")


def test_an_error_has_a_place_and_a_hint(base):
    with pytest.raises(fm.ScenarioError) as caught:
        base.set({"people.core.contxt": 0.5})
    assert caught.value.place == "set:1:13"
    assert "`context`" in caught.value.hint
