"""Tests the simulated wait on real changes of rules.

    python benches/real_changes.py PROGRAM FOLDER

FOLDER has a folder for each change. Each holds `now.toml` and `proposed.toml`, which play the
earlier requests, and `truth.json` with the real waits `before` and `after`, and the change in the
rules' `fixed` periods. No scenario may use the later requests.
"""

import argparse
import json
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import Any

# By the key in `truth.json`, the heading and the metric of each figure.
FIGURES = {
    "median_days": ("median", "delay_median_days"),
    "p90_days": ("90th percentile", "delay_p90_days"),
    "mean_days": ("mean", "request_wait_days"),
}
REPLICATES = 100


def simulate(program: str, change: Path) -> dict[str, list[float]]:
    """Fits the present rules, and returns each figure under them and under the new ones."""
    metrics = ",".join(metric for _, metric in FIGURES.values())
    with tempfile.TemporaryDirectory() as scratch:
        matched = Path(scratch, "matched.toml")
        fit = [program, "fit", str(change / "now.toml"), "--out", str(matched)]
        subprocess.run(fit, check=True, capture_output=True)

        compare = [program, "compare", str(matched), str(change / "proposed.toml"), "--quick"]
        compare += ["--replicates", str(REPLICATES), "--metrics", metrics, "--json"]
        report = json.loads(subprocess.run(compare, check=True, capture_output=True).stdout)

    lines = [line for section in report["form"]["sections"] for line in section["lines"]]
    values = {line["id"]: [cell.get("value") for cell in line["cells"]] for line in lines}
    return {key: values[metric] for key, (_, metric) in FIGURES.items()}


def error(predicted: float, real: float) -> float:
    """Returns the ratio of one plus the days, with the larger on top."""
    return (1 + max(predicted, real)) / (1 + min(predicted, real))


def predictions(simulated: list[float], truth: dict[str, Any], key: str) -> dict[str, float]:
    """Returns what each method predicts for a later figure."""
    before = truth["before"][key]
    return {
        "Folkmoot after `fit`": simulated[1],
        "nothing changes": before,
        "a spreadsheet": max(0, before + truth["fixed"]),
    }


def main() -> None:
    """Prints the mean waits of each change, and the typical error of each method."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    arguments = parser.parse_args()

    changes = sorted(path.parent for path in arguments.folder.glob("*/now.toml"))
    if not changes:
        parser.error(f"expected folders with a `now.toml` in {arguments.folder}, found none")

    errors: dict[str, dict[str, list[float]]] = {}
    print("| change | real mean, days | simulated mean, days |\n|---|--:|--:|")
    for change in changes:
        truth = json.loads((change / "truth.json").read_text())
        simulated = simulate(arguments.program, change)
        real = " to ".join(f"{truth[time]['mean_days']:.1f}" for time in ["before", "after"])
        means = " to ".join(f"{days:.1f}" for days in simulated["mean_days"])
        print(f"| {change.name} | {real} | {means} |")

        for key in FIGURES:
            for method, days in predictions(simulated[key], truth, key).items():
                own = errors.setdefault(method, {}).setdefault(key, [])
                own.append(error(days, truth["after"][key]))

    headings = " | ".join(heading for heading, _ in FIGURES.values())
    print(f"\n| typical error, as a factor | {headings} |\n|---|--:|--:|--:|")
    for method, by_figure in errors.items():
        cells = [f"{statistics.geometric_mean(own):.2f}" for own in by_figure.values()]
        print(f"| {method} | {' | '.join(cells)} |")


if __name__ == "__main__":
    main()
