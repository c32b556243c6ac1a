"""Interruptions, threads, worker processes and clusters."""

import multiprocessing
import os
import signal
import subprocess
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import pytest
from dask.distributed import Client

import folkmoot as fm

POINTS = {"people.core.count": [3, 4, 5], "people.core.context": [0.3, 0.5, 0.9]}
# Only ends a test that hangs.
TIME_LIMIT = 300

# Another thread sends the signal once there is progress, so the lock must be free meanwhile.
INTERRUPTED = """
import io, os, signal, sys, threading
import folkmoot as fm

begun = threading.Event()
class Watcher(io.StringIO):
    def write(self, text):
        if "runs" in text:
            begun.set()
sys.stderr = Watcher()
threading.Thread(target=lambda: (begun.wait(), os.kill(os.getpid(), signal.SIGINT))).start()
base = fm.load("partnership")
try:
    {call}
except KeyboardInterrupt:
    print(len(base.run(3)), signal.getsignal(signal.SIGINT) is signal.default_int_handler)
try:
    os.waitpid(-1, os.WNOHANG)
except ChildProcessError:
    print("no child is left")
"""

UNDER_EMA_WORKBENCH = """
import multiprocessing
import ema_workbench as ema
import folkmoot as fm

if __name__ == "__main__":
    multiprocessing.set_start_method("spawn")
    model = fm.load("partnership").model({"context": "people.core.context"}, ["backlog"], 3)
    study = ema.Model("partnership", function=model)
    study.uncertainties = [ema.RealParameter("context", 0.2, 0.8)]
    study.outcomes = [ema.ScalarOutcome("backlog")]
    with ema.MultiprocessingEvaluator(study, n_processes=2) as evaluator:
        experiments, outcomes = evaluator.perform_experiments(scenarios=8)
    assert list(outcomes["backlog"]) == list(model.evaluate(experiments[["context"]]))
    print(len(set(outcomes["backlog"])) > 1)
"""


def python(script):
    Path("script.py").write_text(script)
    line = [sys.executable, "script.py"]
    done = subprocess.run(line, capture_output=True, text=True, check=False, timeout=TIME_LIMIT)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.parametrize(
    "call",
    [
        "base.run(10**6, progress=True)",
        "base.run(10**6, voters={'core': lambda it: it['response']}, progress=True)",
        "fm.compare([base, base], replicates=10**6, progress=True)",
    ],
)
def test_ctrl_c_ends_a_million_replicates_and_the_next_call_works(call):
    assert python(INTERRUPTED.format(call=call)) == "3 True\nno child is left\n"


def test_an_interrupted_comparison_resumes(base):
    call = "fm.compare([base, base], 'backlog', replicates=600, verdicts=False, {})"
    assert python(INTERRUPTED.format(call=call.format("out='out', progress=True"))).startswith("3")
    resumed = fm.compare(
        [base] * 2, "backlog", replicates=600, verdicts=False, out="out", resume=True
    )
    assert resumed["metrics"]["backlog"]["n"] == 600


def test_a_model_runs_under_ema_workbench_with_spawned_workers():
    assert python(UNDER_EMA_WORKBENCH).endswith("True\n")


@pytest.mark.parametrize("method", ["fork", "spawn"])
def test_a_process_pool_gives_the_same_rows(base, method):
    here = base.sweep(POINTS, 5, series=True)
    with ProcessPoolExecutor(2, multiprocessing.get_context(method)) as pool:
        there = base.sweep(POINTS, 5, series=True, executor=pool)
    assert there.to_pandas().equals(here.to_pandas())
    assert there.series.to_pandas().equals(here.series.to_pandas())


def test_dask_gives_the_same_rows_when_a_worker_is_killed_in_a_task(base, tmp_path):
    parent, killed = os.getpid(), tmp_path / "killed"

    def proposals(record):
        if os.getpid() != parent and record.replicate == 13 and not killed.exists():
            killed.touch()
            os.kill(os.getpid(), signal.SIGKILL)
        return len(record.proposals)

    options = {"replicates": 30, "extra": {"proposals": proposals}}
    with Client(n_workers=2, threads_per_worker=1, dashboard_address=None) as client:
        there = base.sweep(POINTS, executor=client, **options)
        many = {"seed": range(200)}
        assert (
            base.sweep(many, 1, executor=client).to_pandas().equals(base.sweep(many, 1).to_pandas())
        )
    assert killed.exists()
    assert there.to_pandas().equals(base.sweep(POINTS, **options).to_pandas())
