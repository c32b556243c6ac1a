"""The `folkmoot` command."""

import shutil
import signal
import sys
import sysconfig
from pathlib import Path

from . import _native


def main(has_parent: bool = False) -> int:
    """Runs the command line, and returns its exit code."""
    # The commands handle Ctrl-C themselves, and Python must not raise it again afterwards.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    return _native.run_command(sys.argv[1:], _script(), has_parent)


def _script() -> str:
    """Returns the installed script, which the workbench's jobs and Slurm's scripts start."""
    started = Path(sys.argv[0])
    if started.stem == "folkmoot":
        return str(started.absolute())
    return shutil.which("folkmoot", path=sysconfig.get_path("scripts")) or "folkmoot"


if __name__ == "__main__":
    sys.exit(main())
