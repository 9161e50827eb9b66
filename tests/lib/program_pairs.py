# SPDX-License-Identifier: Apache-2.0
"""The pairs of a buggy and a fixed program. See tests/verdicts/README.md."""
import re
import shutil
import subprocess
from pathlib import Path

from build_directory import ROOT
from image_case import programs, saved, tar, tiny_layer
from user_project import Project

PAIRS = ROOT / 'tests/verdicts'
SWITCH = re.compile(r'^((?:\$|int | +static final int )?FIXED ?= ?)0\b', re.MULTILINE)
HEADER_KEYS = {'failure', 'tier', 'no fuzz', 'no explore'}


def pair_names() -> list[str]:
    return sorted(path.parent.name for path in PAIRS.glob('*/scenario.yaml'))


def header_of(name: str, pairs: Path = PAIRS) -> dict[str, str]:
    text = (pairs / name / 'faults.yaml').read_text()
    header = dict(re.findall(r'^# ([a-z ]+): (.+)', text, re.MULTILINE))
    assert 'failure' in header and set(header) <= HEADER_KEYS, name
    return header


def build_image(project: Project) -> None:
    """Makes app.tar from entrypoint.sh."""
    script = project.read('entrypoint.sh')
    tools = programs('getent') if 'getent' in script else {}
    image = saved(tiny_layer(), tar({'entrypoint.sh': script, **tools}),
                  Entrypoint=['sh', '/entrypoint.sh'])
    (project.path / 'app.tar').write_bytes(image)


class Pair(Project):
    """A copy of a pair's directory. It starts out buggy."""

    def __init__(self, name: str, path: Path, pairs: Path = PAIRS) -> None:
        super().__init__(path)
        self.failure = header_of(name, pairs)['failure']
        self.sources = [path / file.name for file in (pairs / name).iterdir() if file.is_file()]
        shutil.copytree(pairs / name, path, dirs_exist_ok=True)
        shutil.copy(pairs / 'Pair.pm', path)
        self.build()

    def build(self) -> None:
        if (self.path / 'main.c').exists():
            self.compile('main.c', 'app')
        if (self.path / 'Main.java').exists():
            subprocess.check_call(['javac', '-J-XX:TieredStopAtLevel=1', self.path / 'Main.java'])
        if (self.path / 'entrypoint.sh').exists():
            build_image(self)

    def fix(self) -> None:
        [buggy] = [path for path in self.sources if SWITCH.search(path.read_text())]
        buggy.write_text(SWITCH.sub(r'\g<1>1', buggy.read_text()))
        self.build()

    def fails(self, command: str, *words: object) -> str:
        """The failure must be the pair's own."""
        output = super().fails(command, *words)
        # A message may be on the line after its property.
        assert re.search(self.failure, re.sub(r'\n {4}(?=\S)', ' ', output)), words
        assert '(not exercised)' not in output, words
        return output

    def fix_and_compare(self, pattern: str) -> None:
        """Each finding must fail before the fix, and pass after it."""
        findings = self.glob(pattern)
        assert findings
        for finding in findings:
            print(finding.read_text())
            self.fails('run', finding, '--fail-fast')
        self.fix()
        for finding in findings:
            self.passes('run', finding, *['--strict'] * ('\nfinding:' in finding.read_text()))
