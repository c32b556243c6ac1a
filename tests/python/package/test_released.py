"""The package keeps the interface of 0.7.0, and may only add to it. It needs NumPy only.

Fix a failure here in the package, not in the list.
"""

import ast
import builtins
import csv
import inspect
import math
import re
from inspect import Parameter
from pathlib import Path

import pytest

import folkmoot as fm

TEXT = Path(__file__).with_name("python-0347f706.txt").read_text(encoding="utf-8")
INTERFACE, WORDS = (
    [line for line in part.splitlines() if line and not line.startswith("#")]
    for part in TEXT.split("# Columns and words")
)
CLASSES = [it.removeprefix("class ") for it in INTERFACE if it.startswith("class ")]
OPTIONS = [it.removeprefix("Options.") for it in INTERFACE if it.startswith("Options.")]
MEMBERS = [it for it in INTERFACE if not it.startswith(("class ", "type ", "Options."))]
FUNCTIONS = [it for it in MEMBERS if "(" in it]
ATTRIBUTES = [it for it in MEMBERS if "(" not in it]
LISTS = dict(line.split(": ", 1) for line in WORDS)

VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)
METRIC = "harm_passed_share"
LEVER = "bodies.core.meets.every"


def name_of(line):
    return re.match(r"[\w.]+", line)[0]


def class_named(name):
    if name == "None":
        return type(None)
    return getattr(fm, name, None) or getattr(builtins, name)


def listed(subject):
    return set(LISTS[subject].split(", "))


def released_parameters(line):
    """Returns the parameters of a line of the list, without their annotations."""
    args = ast.parse(f"def function{line.removeprefix(name_of(line))}: ...").body[0].args
    defaults = [None] * (len(args.args) - len(args.defaults)) + args.defaults
    by_kind = {
        Parameter.POSITIONAL_OR_KEYWORD: zip(args.args, defaults, strict=True),
        Parameter.KEYWORD_ONLY: zip(args.kwonlyargs, args.kw_defaults, strict=True),
        Parameter.VAR_KEYWORD: [(args.kwarg, None)] if args.kwarg else [],
    }
    return [
        Parameter(arg.arg, kind, default=ast.literal_eval(default) if default else Parameter.empty)
        for kind, parameters in by_kind.items()
        for arg, default in parameters
    ]


def present_parameters(name):
    """Returns the parameters of a function, or those of a method without `self`."""
    owner, _, own = name.rpartition(".")
    function = getattr(getattr(fm, owner) if owner else fm, own)
    parameters = list(inspect.signature(function).parameters.values())
    return [it.replace(annotation=Parameter.empty) for it in parameters[bool(owner) :]]


@pytest.fixture(scope="module")
def short():
    return fm.load("partnership").set({"horizon": "180 days", "warm_up": None})


@pytest.fixture(scope="module")
def objects(short):
    """Returns an object of each class, as a user gets it, by the name of the class."""
    readings = []

    def voter(it):
        readings.append(it)
        return it["response"]

    record = short.record(voters={"core": voter}, series=True)
    with pytest.raises(fm.ScenarioError) as caught:
        short.set({"people.core.contxt": 0.5})
    return {
        "": fm,
        "Model": short.model({"context": "people.core.context"}, METRIC),
        "Readings": readings[0],
        "Record": record,
        "Report": short.explain(),
        "Runs": short.run(1, series=True),
        "Scenario": short,
        "ScenarioError": caught.value,
        "Table": record.members,
    }


def test_the_whole_list_is_read():
    counts = [len(lines) for lines in (CLASSES, OPTIONS, FUNCTIONS, ATTRIBUTES, LISTS)]
    assert counts == [9, 7, 36, 29, 16]


def test_every_name_is_exported():
    names = {name_of(line).split(".")[0] for line in CLASSES + MEMBERS}
    assert names - {"__version__"} <= set(fm.__all__)


@pytest.mark.parametrize("line", CLASSES, ids=name_of)
def test_a_class_keeps_its_base(line):
    name, base, *_ = [*re.findall(r"\w+", line), "object"]
    assert issubclass(getattr(fm, name), class_named(base))


@pytest.mark.parametrize("line", FUNCTIONS, ids=name_of)
def test_a_function_keeps_the_order_kind_and_default_of_its_parameters(line):
    released, present = released_parameters(line), present_parameters(name_of(line))
    positional = [it for it in released if it.kind == Parameter.POSITIONAL_OR_KEYWORD]
    assert present[: len(positional)] == positional
    assert [it for it in released if it not in present] == []
    added = [it for it in present if it not in released and it.kind not in VARIADIC]
    assert [it for it in added if it.default is Parameter.empty] == []


@pytest.mark.parametrize("line", ATTRIBUTES, ids=name_of)
def test_an_attribute_keeps_its_type(line, objects):
    owner, _, name = name_of(line).rpartition(".")
    value = getattr(objects[owner], name)
    assert not inspect.ismethod(value)
    if annotation := line.partition(": ")[2]:
        kinds = [class_named(name_of(it)) for it in annotation.split(" | ")]
        assert isinstance(value, tuple(kinds))


def test_every_option_is_accepted(short):
    options = {
        "seed": 3,
        "series": True,
        "extra": {"own": lambda record: 1.0},
        "voters": {"core": lambda readings: readings["response"]},
        "threads": 1,
        "executor": None,
        "progress": False,
    }
    assert list(options) == [name_of(line) for line in OPTIONS]
    assert short.run(1, **options)["own"].tolist() == [1.0]
    assert short.sweep({LEVER: ["7 days"]}, 1, **options)["own"].tolist() == [1.0]
    assert short.model({}, "backlog", 1, **options)()["own"] == 1.0


@pytest.mark.parametrize("table", ["events", "proposals", "members"])
def test_a_table_of_a_record_keeps_its_columns(table, objects):
    assert listed(f"Record.{table}") <= set(getattr(objects["Record"], table).columns)


def test_runs_keep_their_keys_and_the_paths_of_a_sweep(short):
    runs = short.sweep({LEVER: ["7 days"]}, 1, voters={"core": lambda it: it["response"]})
    assert {*LISTS["Runs"].split("keys: ")[1].split(", "), LEVER} <= set(runs.columns)
    summary = listed("Runs.summary()") - {"the paths of a sweep"}
    assert summary | {LEVER} <= set(runs.summary().columns)


def test_the_lists_of_scenarios_and_assumptions_keep_their_columns(short):
    assert listed("shipped()") <= set(fm.shipped().columns)
    assert listed("Scenario.assumptions()") <= set(short.assumptions().columns)


def test_the_series_of_a_record_keeps_its_columns(objects):
    assert listed("Record.members") | {"day"} <= set(objects["Record"].series.columns)


def test_runs_and_series_keep_the_columns_of_the_stored_tables(root):
    def header(table):
        with (root / "tests/releases" / table).open(encoding="utf-8") as file:
            return set(next(csv.reader(file)))

    scenario = fm.load(root / "tests/releases/8ca13560/small.toml")
    runs = scenario.run(1, series=True)
    assert header("8ca13560/run/runs.csv") <= set(runs.columns)
    assert header("4d92d106/shock/series_raw.csv") <= set(runs.series.columns)
    assert header("5ecc6b15/run/columns.csv") <= set(scenario.columns().columns)
    assert header("5ecc6b15/run/series.csv") <= set(runs.summary(series=True).columns)

    for commit in ("5ecc6b15", "1a26fae0"):
        with_new_keys = fm.load(root / "tests/releases" / commit / "new_keys.toml").run(1)
        assert header(f"{commit}/run/runs.csv") <= set(with_new_keys.columns)

    fund = fm.load(root / "tests/releases/0347f706/fund.toml").run(1)
    assert header("0347f706/run/runs.csv") <= set(fund.columns)


@pytest.mark.parametrize("voters", [None, {"core": lambda it: it["response"]}])
def test_the_measures_of_a_dispute_can_be_named(voters):
    released, by_groups, _ = LISTS["`metrics` of run, sweep and model"].split("; ")
    metrics = released.removeprefix("also ").split(", ")
    for prefix in re.findall(r"\w+_share_", by_groups):
        metrics += [f"{prefix}of_core+strategic_partners", f"{prefix}one_of_strategic_partners"]
    assert len(metrics) == 12

    runs = fm.load("partnership").run(1, metrics=metrics, voters=voters)
    assert [metric for metric in metrics if math.isnan(runs[metric][0])] == []


def test_readings_keep_their_columns(objects):
    assert listed("Readings") <= set(objects["Readings"].columns)


def test_a_voter_is_asked_and_may_respond_in_the_same_words():
    responses, asked = sorted(listed("responses of a voter")), set()

    def voter(readings):
        asked.update(readings["asks"])
        return [responses[at % len(responses)] for at in readings["proposal"]]

    for group in ["core", "lead_funder"]:
        fm.load("partnership").record(voters={group: voter})
    fm.load("funder_control").record(voters={"lead_funder": voter})
    assert listed('Readings["asks"]') <= asked
