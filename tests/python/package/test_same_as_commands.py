"""Rows and reports equal those of the Rust program."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest

import folkmoot as fm

WINDOW = "decisions.operational.route.review.optimistic.window"
PLEDGE = "people.lead_funder.pledge"
SCRIPT = Path(sys.executable).with_name("folkmoot")
on_threads = pytest.mark.parametrize("threads", [1, 2])


def assert_rows_equal(table, file, dropped=()):
    expected = pd.read_csv(file, dtype={"point": str, "run_id": str})
    found = table.to_pandas().drop(columns=list(dropped))
    pd.testing.assert_frame_equal(found, expected, check_dtype=False, check_exact=True)


def write_experiment(points):
    points.assign(**{WINDOW: points[WINDOW].map(json.dumps)}).to_csv("points.csv", index=False)
    Path("grid.toml").write_text(
        'schema = 1\nquestion = "?"\nscenario = "partnership.toml"\nreplicates = 4\n'
        '[levers]\ndesign = { table = "points.csv" }\n'
    )


@on_threads
def test_run(base, command, threads):
    flags = ["--replicates=30", "--series=raw", "--plots=none", f"--set={WINDOW}=7 days"]
    report = command("run", "partnership.toml", "--out=out", "--json", *flags)
    runs = base.set({WINDOW: "7 days"}).run(30, series=True, threads=threads)
    assert_rows_equal(runs, "out/runs.csv")
    assert_rows_equal(runs.series, "out/series_raw.csv")
    summary = runs.summary().to_pandas().set_index("metric")
    for metric in ["delay_p90_days", "captured", "harm_passed_share"]:
        for figure in ["n", "mean", "low", "high", "sd"]:
            assert summary.loc[metric, figure] == report["metrics"][metric][figure]


@on_threads
def test_sweep_of_points_that_share_the_unit_of_value_and_the_prices(base, command, threads):
    points = pd.DataFrame({WINDOW: ["24 hours", "7 days"], PLEDGE: [300_000, 900_000]})
    write_experiment(points)
    command("sweep", "grid.toml", "--plots=none", "--out=out")
    assert_rows_equal(base.sweep(points, 4, threads=threads), "out/runs.csv")


@on_threads
def test_sweep_of_an_experiment(command, threads):
    write_experiment(pd.DataFrame({WINDOW: ["24 hours", "7 days"]}))
    report = fm.sweep("grid.toml", out="ours", threads=threads)
    assert report == command("sweep", "grid.toml", "--json", "--out=theirs")
    assert Path("ours/runs.csv").read_bytes() == Path("theirs/runs.csv").read_bytes()
    assert report.plots
    with pytest.raises(fm.ScenarioError, match="`force=True`"):
        fm.sweep("grid.toml", out="ours")
    with pytest.raises(fm.ScenarioError, match="the results of a sweep"):
        fm.load("ours")


def test_sweep_of_more_points_than_one_task_holds(base):
    short = base.set({"horizon": "100 days"})
    runs = short.sweep({"seed": range(130)}, 2, ["decision_quality"]).to_pandas()
    last = short.set({"seed": 129}).run(2, ["decision_quality"]).to_pandas()
    assert runs["seed"].tolist() == [*range(130)] * 2
    assert runs.query("seed == 129").drop(columns="seed").reset_index(drop=True).equals(last)


@on_threads
def test_compare_of_variants(base, command, threads):
    base = base.set({"horizon": "1 year"})
    rule_sets = {"partnership": base, "poor": base.set({WINDOW: "7 days", PLEDGE: 300_000})}
    report = fm.compare(rule_sets, ["delay_p90_days"], replicates=100, threads=threads)
    line = ["compare", "partnership.toml", "--metrics=delay_p90_days", "--replicates=100"]
    line += ['--set=horizon="1 year"', f'--with=poor:{WINDOW}="7 days"']
    line += [f"--with=poor:{PLEDGE}=300000"]
    assert report == command(*line, "--json")
    assert report.text == command(*line)
    assert report["pairs"][0]["metrics"]["delay_p90_days"]["robustness"]["verdict"]


def test_compare_of_other_files_and_of_sibling_variants(base, command):
    command("new", "board_approval")
    line = ["compare", "partnership.toml", "--replicates=20", "--json"]
    report = fm.compare([base, fm.load("board_approval")], replicates=20)
    assert report == command(*line, "board_approval.toml")
    siblings = [base.set({PLEDGE: pledge}) for pledge in [300_000, 900_000]]
    [found] = fm.compare(siblings, replicates=20)["pairs"]
    [expected] = command(*line, f"--set={PLEDGE}=300000", f"--with=b:{PLEDGE}=900000")["pairs"]
    assert (found["b"], found["metrics"]) == ("partnership_2", expected["metrics"])


@pytest.mark.parametrize("is_variant", [False, True])
def test_the_commands_in_a_comparison_repeat_its_runs(base, command, is_variant):
    week = base.set({WINDOW: "7 days"})
    other = (week if is_variant else base).set({PLEDGE: 300_000})
    report = fm.compare([week, other], "delay_p90_days", replicates=3)
    assert "partnership.toml" not in report.files
    for name, text in report.files.items():
        Path(name).write_text(text)
    for side, scenario in zip("ab", report["scenarios"], strict=True):
        again = command(
            *shlex.split(scenario["command"])[1:], "--json", "--plots=none", f"--out={side}"
        )
        expected = report["pairs"][0]["metrics"]["delay_p90_days"][side]
        assert again["metrics"]["delay_p90_days"]["mean"] == expected


def test_no_other_rule_set_of_a_comparison_has_the_name_of_a_file(base, command):
    command("run", "partnership.toml", "--replicates=1", "--plots=none", f"--set={WINDOW}=7 days")
    for first in [fm.load("output/partnership"), base.set({"cells.research.work.size": 30_000})]:
        report = fm.compare([first, base], "delay_p90_days", replicates=2, verdicts=False)
        assert list(report.files) == ["partnership_1.toml", "partnership_2.toml"]


def test_power_and_stress(base, command):
    five = base.set({"people.core.count": 5, "horizon": "1 year"})
    line = ["partnership.toml", "--set=people.core.count=5", '--set=horizon="1 year"']
    line += ["--replicates=10"]
    assert fm.power(five, replicates=10) == command("power", *line, "--json")
    report = fm.stress(five, search_runs=100, replicates=10, mitigations=False, budget=50_000.0)
    line += ["--search-runs=100", "--no-mitigations", "--budget=50000"]
    assert report == command("stress", *line, "--json")
    assert "team take about €" in " ".join(report.text.split())
    assert sorted(os.listdir()) == ["output", "partnership.toml"]


def test_model(base, command):
    inputs = {"context": "people.core.context", "window": (WINDOW, "{:.0f} days")}
    model = base.model(inputs, ["harm_passed_share", "delay_p90_days"], replicates=7)
    flags = ["--set=people.core.context=0.4", f"--set={WINDOW}=7 days", "--replicates=7"]
    report = command("run", "partnership.toml", "--json", "--plots=none", *flags)
    expected = {metric: report["metrics"][metric]["mean"] for metric in model.metrics}
    assert model(context=0.4, window=7.2) == expected
    by_name = pd.DataFrame({"window": [2, 7], "context": [0.9, 0.4]})
    for samples in [[[0.9, 2], [0.4, 7]], by_name]:
        other, same = model.evaluate(samples).tolist()
        assert other != same == list(expected.values())


def test_events(base, command):
    # Only a run with a theft or an exit has events with `money`.
    lines = command("trace", "partnership.toml", "--replicate=7", "--json").splitlines()
    expected = pd.DataFrame(map(json.loads, lines))
    found = base.record(7).events.to_pandas()
    for name in ["day", "event", "proposal", "party", "ground", "money", "cost"]:
        pd.testing.assert_series_equal(found[name], expected[name], check_dtype=False)


def test_the_installed_command_has_the_output_and_the_exit_codes_of_the_program(command):
    def installed(*words):
        return subprocess.run([SCRIPT, *words], capture_output=True, text=True, check=False)

    assert installed("explain", "partnership.toml").stdout == command("explain", "partnership.toml")
    wrong = installed("run", "partnership.toml", "--replicats=3")
    assert (wrong.returncode, "--replicates" in wrong.stderr) == (2, True)
    write_experiment(pd.DataFrame({WINDOW: ["24 hours", "7 days"]}))
    assert installed("sweep", "grid.toml", "--slurm=2", "--replicates=6").returncode == 0
    script = Path("grid.sbatch").read_text()
    assert f"program={SCRIPT}\n" in script
    assert "--replicates 6" in script
