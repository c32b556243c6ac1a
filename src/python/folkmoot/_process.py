"""Runs a command in a child process.

The commands handle signals and keep threads for the whole process, which a notebook's kernel must
not share with them.
"""

import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Any

from ._errors import from_json, warn
from ._progress import Progress
from ._report import Report

# The child searches the parent's path, and so finds the same package.
_START = (
    "import json, sys; sys.path[:] = json.loads(sys.argv.pop(1)); "
    "from folkmoot.__main__ import main; sys.exit(main(has_parent=True))"
)
_INVALID_INPUT, _SOME_RUNS_FAILED, _INTERRUPTED = 2, 3, 130
_SECONDS_TO_SAVE = 30


def run_command(
    arguments: Iterable[str],
    *,
    folder: Path | None,
    out: Path,
    is_kept: bool = False,
    progress: bool | None = False,
    known_warnings: Collection[str] = (),
) -> Report:
    """Runs a command with `--json` in `folder`, and reads its plots from `out`.

    If `out` is kept, an interrupted command gets time to save what it has.
    """
    search_path = json.dumps([os.path.abspath(entry) for entry in sys.path])
    line = [sys.executable, "-P", "-c", _START, search_path, *arguments]
    pipe = subprocess.PIPE
    with (
        tempfile.TemporaryFile() as answer,
        subprocess.Popen(line, cwd=folder, stdin=pipe, stdout=answer, stderr=pipe) as child,
    ):
        assert child.stdin and child.stderr
        try:
            text, messages = _follow(child.stderr, progress)
            code = child.wait()
        finally:
            child.stdin.close()
            try:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    child.wait(_SECONDS_TO_SAVE if is_kept else 0)
            finally:
                child.kill()
        answer.seek(0)
        output = answer.read().decode()
    for message in messages:
        if message.startswith("warning:") and not any(it in message for it in known_warnings):
            warn(message)
    _check_exit(code, output, messages)
    report = Report(json.loads(output))
    report.text, report.plots, report.files = text, _read_plots(out), {}
    return report


def _read_plots(folder: Path) -> dict[str, str]:
    """Returns the plots of a result folder as SVG, by name."""
    return {path.stem: path.read_text("utf-8") for path in sorted(folder.glob("plots/*.svg"))}


def _follow(lines: Iterable[bytes], is_shown: bool | None) -> tuple[str, list[str]]:
    """Shows the child's progress until it ends, and returns its text and its messages."""
    text, messages = "", []
    with Progress(is_shown) as progress:
        for line in (line.decode(errors="replace") for line in lines):
            said: dict[str, Any] = (
                json.loads(line) if line.startswith('{"') else {"message": line.rstrip()}
            )
            text += said.get("text", "")
            if "message" in said:
                messages.append(said["message"])
            if "done" in said:
                progress.total = said["total"]
                progress.show(said["done"])
    return text, messages


def _with_keywords(error: str) -> str:
    """Names the keyword arguments in an error, in place of their flags."""
    error = re.sub(r"`--(force|resume)`", r"`\1=True`", error).replace("`--out DIR`", "`out=`")
    return re.sub(r'"place":"--([a-z-]+)', lambda it: '"place":"' + it[1].replace("-", "_"), error)


def _check_exit(code: int, output: str, messages: list[str]) -> None:
    if code == _SOME_RUNS_FAILED:
        warn("some runs failed, and the report leaves them out")
    elif code == _INTERRUPTED:
        raise KeyboardInterrupt("\n".join(messages[-1:]))
    elif code and '{"error"' in output:
        error = from_json(_with_keywords(output.splitlines()[-1]))
        raise error if code == _INVALID_INPUT else OSError(str(error))
    elif code:
        raise RuntimeError("\n".join([f"the command ended with code {code}", *messages[-5:]]))
