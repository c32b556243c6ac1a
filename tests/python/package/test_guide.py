"""The examples of the guide run, in order."""

import re
import subprocess
import sys


def test_the_guide_runs_without_a_warning_from_folkmoot(root):
    guide = (root / "docs/guides/python.md").read_text()
    blocks = re.findall(r"^```python\n(.*?)^```$", guide, re.DOTALL | re.MULTILINE)
    assert len(blocks) >= 8
    checks = """
assert runs["delay_p90_days"].mean() > base.run(50)["delay_p90_days"].mean()
assert problem.analysis["ST"].max() > 0.3
assert box.density > 0.6
"""
    line = [sys.executable, "-c", "\n".join([*blocks, checks])]
    done = subprocess.run(line, capture_output=True, text=True, check=False, timeout=900)
    assert done.returncode == 0, done.stderr
    assert "FolkmootWarning" not in done.stderr
