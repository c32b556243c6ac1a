"""The commands that give a report. Each option is the command's flag of the same name."""

from __future__ import annotations

import hashlib
import re
import tempfile
from collections.abc import Collection, Iterable, Mapping, Sequence
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeAlias

from . import _native, _study
from ._errors import invalid, whole_number
from ._process import run_command
from ._report import Report

if TYPE_CHECKING:
    from ._scenario import Scenario

Folder: TypeAlias = str | PathLike[str]

# Longer edits go into the file: a command line on Windows has at most 32 767 characters.
_MAX_SETS_LENGTH = 20_000


def compare(
    scenarios: Sequence[Scenario] | Mapping[str, Scenario],
    metrics: str | Iterable[str] | None = None,
    *,
    replicates: int | None = None,
    seed: int | None = None,
    verdicts: bool = True,
    tactics: bool = False,
    threads: int | None = None,
    out: Folder | None = None,
    resume: bool = False,
    force: bool = False,
    progress: bool | None = None,
) -> Report:
    """Compares rule sets with common random numbers, as `folkmoot compare` does.

    A dict gives their labels. In a list, a scenario that could be taken for another of its name
    gets its position after it: `partnership_2`.
    """
    labelled = _labelled(scenarios)
    flags = _flags(replicates=replicates, seed=seed, threads=threads, resume=resume, force=force)
    flags += _flags(no_verdicts=not verdicts, tactics=tactics, metrics=_listed(metrics))
    if variants := _as_variants(labelled):
        label, first = next(iter(labelled.items()))
        files = {label: first.text}
        return _report("compare", files, flags + variants, labelled.values(), out, progress)
    stems = _stems(list(labelled))
    files = {stems[name]: _in_comparison(name, stems[name], labelled) for name in labelled}
    report = _report("compare", files, flags, labelled.values(), out, progress)
    _relabel(report, {stem: label for label, stem in stems.items()})
    return report


def power(
    scenario: Scenario,
    *,
    replicates: int | None = None,
    seed: int | None = None,
    threads: int | None = None,
    out: Folder | None = None,
    force: bool = False,
) -> Report:
    """Measures who holds power, as `folkmoot power` does."""
    flags = _flags(replicates=replicates, seed=seed, threads=threads, force=force)
    return _report_on(scenario, "power", flags, out)


def stress(
    scenario: Scenario,
    *,
    goal: str | None = None,
    budget: float | None = None,
    moves: str | Iterable[str] | None = None,
    search_runs: int | None = None,
    replicates: int | None = None,
    mitigations: bool = True,
    seed: int | None = None,
    threads: int | None = None,
    out: Folder | None = None,
    resume: bool = False,
    force: bool = False,
    progress: bool | None = None,
) -> Report:
    """Searches for attacks and for rule changes against them, as `folkmoot stress` does."""
    # With three decimals, the command would take the point for a separator of thousands.
    amount = f"{budget:.2f}" if isinstance(budget, float) else budget
    flags = _flags(goal=goal, budget=amount, moves=_listed(moves), search_runs=search_runs)
    flags += _flags(replicates=replicates, no_mitigations=not mitigations, seed=seed)
    flags += _flags(threads=threads, resume=resume, force=force)
    return _report_on(scenario, "stress", flags, out, progress)


def fit(scenario: Scenario, *, seed: int | None = None, threads: int | None = None) -> Report:
    """Matches the assumptions of a scenario to its `facts`, as `folkmoot fit` does.

    `folkmoot.loads(report["scenario"])` gives the matched scenario.
    """
    native = _unwrap(scenario, "fit")
    files = {native.name: native.edited_text()}
    return _report("fit", files, _flags(seed=seed, threads=threads), [native], None, None)


def explain(scenario: Scenario, *, out: Folder | None = None) -> Report:
    """Describes the rules in plain words, as `folkmoot explain` does."""
    return _report_on(scenario, "explain", [], out)


def sweep(
    experiment: Folder,
    out: Folder | None = None,
    *,
    replicates: int | None = None,
    seed: int | None = None,
    threads: int | None = None,
    resume: bool = False,
    force: bool = False,
    progress: bool | None = None,
) -> Report:
    """Runs an experiment file, or a shipped one by name, into a result folder, as `folkmoot sweep` does.

    To sweep a table of points in memory, use `Scenario.sweep`.
    """
    if not isinstance(experiment, str | PathLike):
        hint = "for a table of points, call `scenario.sweep(points)`"
        raise invalid("sweep", f"`{experiment!r:.60}`", "the path of an experiment file", hint)
    folder = Path("output", Path(experiment).stem) if out is None else Path(out)
    flags = _flags(replicates=replicates, seed=seed, threads=threads, resume=resume, force=force)
    shipped = [] if Path(experiment).is_file() else _native.shipped_experiment(str(experiment))
    with tempfile.TemporaryDirectory() as temporary:
        for name, text in shipped:
            Path(temporary, name).write_bytes(text.encode())
        file = Path(temporary, shipped[0][0]) if shipped else Path(experiment)
        line = ["sweep", "--json", f"--out={folder}", *flags, "--", str(file)]
        report = run_command(line, folder=None, out=folder, is_kept=True, progress=progress)
    report.files = dict(shipped)
    return report


def is_file_name(name: str) -> bool:
    """Returns whether a scenario's file can have this name on every system."""
    forbidden = r'[<>:"/\\|?*\x00-\x1f]|^[. ]|[. ]$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)'
    return 0 < len(name.encode()) <= 100 and not re.search(forbidden, name, re.IGNORECASE)


def with_its_tables(file: str, text: str, scenario: _native.Scenario) -> dict[str, str]:
    """Returns the text of a scenario file and of each table that it names, by file name."""
    return {file: text} | {name: table for name, table in scenario.tables.items() if name in text}


def _report_on(
    scenario: Scenario,
    command: str,
    flags: list[str],
    out: Folder | None,
    progress: bool | None = None,
) -> Report:
    native = _unwrap(scenario, command)
    sets = _sets(native)
    is_short = sum(map(len, sets)) <= _MAX_SETS_LENGTH
    files = {native.name: native.text if is_short else native.edited_text()}
    return _report(command, files, flags + (sets if is_short else []), [native], out, progress)


def _report(
    command: str,
    files: Mapping[str, str],
    flags: list[str],
    scenarios: Collection[_native.Scenario],
    out: Folder | None,
    progress: bool | None,
) -> Report:
    """Runs a command on scenario files, which are given by name and text."""
    if out is None and "--resume" in flags:
        raise invalid("resume", "no `out`", "a folder to continue", "repeat the earlier `out`")
    if out is None and command in ("compare", "stress"):
        flags = [*flags, "--plots=svg"]
    contents = {f"{name}.toml": text for name, text in files.items()}
    for scenario in scenarios:
        contents |= scenario.tables
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        listed = ""
        for name, text in contents.items():
            (folder / name).write_bytes(text.encode())
            listed += f"{hashlib.sha256(text.encode()).hexdigest()}  {name}\n"
        # Folkmoot's own copies may be larger than the files that people write.
        (folder / ".written").write_bytes(listed.encode())
        default = Path("results", "matched.toml") if command == "fit" else Path("results")
        results = default if out is None else Path(out).absolute()
        paths = [f"{name}.toml" for name in files]
        report = run_command(
            [command, "--json", f"--out={results}", *flags, "--", *paths],
            folder=folder,
            out=folder / results,
            is_kept=out is not None,
            progress=progress,
            known_warnings=[message for it in scenarios for message, _ in it.warnings],
        )
    report.files = contents
    return report


def _labelled(
    scenarios: Sequence[Scenario] | Mapping[str, Scenario],
) -> dict[str, _native.Scenario]:
    if not isinstance(scenarios, Sequence | Mapping) or len(scenarios) < 2:
        hint = "for example `compare([base, base.set(changes)])`"
        raise invalid("compare", f"`{scenarios!r:.60}`", "two or more scenarios", hint)
    if isinstance(scenarios, Mapping):
        for label in map(str, scenarios):
            if not label or label != label.strip():
                expected = "a label without spaces at its ends"
                raise invalid("compare", f"`{label}`", expected, "give each rule set a name")
        return {str(label): _unwrap(it, "compare") for label, it in scenarios.items()}
    natives = [_unwrap(scenario, "compare") for scenario in scenarios]
    labelled: dict[str, _native.Scenario] = {}
    for position, native in enumerate(natives, 1):
        texts = [it.text for it in natives if it.name == native.name]
        # Only the first keeps its own unit of value and prices among variants of one file.
        is_plain = not native.edits and len(set(texts) if position == 1 else texts) == 1
        label = native.name if is_plain else f"{native.name}_{position}"
        while label in labelled:
            label += f"_{position}"
        labelled[label] = native
    return labelled


def _as_variants(labelled: Mapping[str, _native.Scenario]) -> list[str]:
    """Returns the flags that make the others of the first; none if a command line cannot."""
    (label, first), *others = labelled.items()
    n_shared, flags = len(first.edits), _sets(first)
    for name, it in others:
        shared, own = it.edits[:n_shared], it.edits[n_shared:]
        if it.text != first.text or shared != first.edits or not own or ":" in name:
            return []
        flags += [f"--with={name}:{path}={value}" for path, value in own]
    return flags if is_file_name(label) and sum(map(len, flags)) <= _MAX_SETS_LENGTH else []


def _stems(labels: Sequence[str]) -> dict[str, str]:
    """Names the file of each rule set after its label, or numbers all if a system would refuse one."""
    are_distinct = len({label.casefold() for label in labels}) == len(labels)
    if are_distinct and all(map(is_file_name, labels)):
        return {label: label for label in labels}
    return {label: f"rule_set_{number}" for number, label in enumerate(labels, 1)}


def _relabel(answer: Any, labels: Mapping[str, str]) -> None:
    """Puts the labels in place of the names of their files."""
    for key, value in answer.items() if isinstance(answer, dict) else enumerate(answer):
        if isinstance(value, dict | list):
            _relabel(value, labels)
        elif key in ("label", "a", "b") and value in labels:
            answer[key] = labels[value]


def _in_comparison(label: str, stem: str, labelled: Mapping[str, _native.Scenario]) -> str:
    """Returns the text of a rule set. Variants of one file go by their labels, as with `--with`."""
    first, scenario = next(iter(labelled.values())), labelled[label]
    if scenario.text == first.text:
        scenario = _study.share_defaults(scenario, first)
    if stem != label:
        scenario = _study.edit(scenario, {"title": label})
    elif sum(other.text == scenario.text for other in labelled.values()) > 1:
        scenario = _study.edit(scenario, {"title": None})
    return scenario.edited_text()


def _unwrap(scenario: Scenario, place: str) -> _native.Scenario:
    native = getattr(scenario, "_native", None)
    if not isinstance(native, _native.Scenario):
        raise invalid(place, f"`{scenario!r:.60}`", "a scenario", "`folkmoot.load` reads one")
    return native


def _sets(scenario: _native.Scenario) -> list[str]:
    return [f"--set={path}={value}" for path, value in scenario.edits]


def _listed(names: str | Iterable[str] | None) -> str | None:
    return None if names is None else ",".join(_study.names(names))


def _flags(**options: Any) -> list[str]:
    """Returns `--name=value` for a value, `--name` for `True`, and nothing for `False` or `None`."""
    if options.get("threads") is not None:
        whole_number("threads", options["threads"], 1, _study.MAX_THREADS)
    given = {name: it for name, it in options.items() if it is not None and it is not False}
    return [
        "--" + name.replace("_", "-") + ("" if value is True else f"={value}")
        for name, value in given.items()
    ]
