"""Exceptions and warnings."""

import difflib
import json
import operator
import sys
import warnings
from collections.abc import Iterable
from pathlib import Path
from types import FrameType
from typing import SupportsIndex


class ScenarioError(ValueError):
    """Invalid input: in a scenario, an edit, an experiment or an argument.

    The message lists every problem. The attributes describe the first.
    """

    place: str
    found: str
    expected: str | None
    hint: str


class FolkmootWarning(UserWarning):
    """The input may not mean what its author meant, or a result leaves runs out."""


def invalid(
    place: str, found: str, expected: str | None, hint: str, message: str | None = None
) -> ScenarioError:
    """Returns an error in the words of the commands."""
    problem = f"expected {expected}, found {found}" if expected else found
    error = ScenarioError(message or f"{problem}\n  --> {place}\nhint: {hint}")
    error.place, error.found, error.expected, error.hint = place, found, expected, hint
    return error


def from_json(text: str, message: str | None = None) -> ScenarioError:
    """Returns the error that a command prints with `--json`."""
    answer = json.loads(text)
    parts = ("place", "found", "expected", "hint")
    problems = [[it[part] for part in parts] for it in answer.get("errors", [answer["error"]])]
    message = message or "\n\n".join(str(invalid(*problem)) for problem in problems)
    place, found, expected, hint = problems[0]
    return invalid(place, found, expected, hint, message.removeprefix("error: "))


def unknown(place: str, name: object, expected: str, known: Iterable[str]) -> ScenarioError:
    """Returns the error for a name that is not among the known ones."""
    names = list(known)
    near = difflib.get_close_matches(str(name), names, n=1)
    listed = ", ".join(f"`{it}`" for it in names[:12]) + (" and others" if names[12:] else "")
    hint = f"did you mean `{near[0]}`?" if near else f"there are {listed}"
    return invalid(place, f"`{name}`", expected, hint)


def whole_number(place: str, value: SupportsIndex, least: int, most: int) -> int:
    """Returns an argument as an `int`, or raises if it is no whole number in the range."""
    if hasattr(value, "__index__") and not isinstance(value, bool):
        number = operator.index(value)
        if least <= number <= most:
            return number
    expected = f"a whole number from {least} to {most}"
    raise invalid(place, f"`{value!r}`", expected, f"for example `{place}={least + 1}`")


def warn(message: str) -> None:
    """Warns at the line that called the package."""
    frame: FrameType | None = sys._getframe()
    level = 1
    while frame and Path(frame.f_code.co_filename).parent == Path(__file__).parent:
        frame, level = frame.f_back, level + 1
    warnings.warn(message.removeprefix("warning: ").rstrip(), FolkmootWarning, stacklevel=level)
