# SPDX-License-Identifier: Apache-2.0
"""The bugs in bench/reverted, and one build of each library that has all of its bugs."""
import fcntl
import hashlib
import json
import re
import shutil
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from packages import CACHE, SUITE, call

BUGS = Path(__file__).resolve().parent / 'reverted'
STATE = CACHE / 'reverted'
GO_MODULES = {'etcd-raft': ('go.etcd.io/raft/v3', 'raft'),  # with the name of the root package
              'hashicorp-raft': ('github.com/hashicorp/raft', 'raft'),
              'dragonboat': ('github.com/lni/dragonboat/v3', 'dragonboat')}


class RevertedBug(NamedTuple):
    name: str
    library: str  # a directory of the suite
    fix: str  # the address of the commit
    symptom: str  # a regex for "PROPERTY: message"
    is_studied: bool  # the fuzzer or the suite was developed with it in view

    @property
    def timeline(self) -> Path:
        """A scenario that shows the bug. Only a studied bug may lack this file."""
        return BUGS / self.library / f'{self.name}.yaml'

    def explains(self, failure: str) -> bool:
        """Whether "PROPERTY: message" is its symptom, or breaks a rule that the release keeps."""
        name = failure.partition(':')[0]
        return bool(re.search(self.symptom, failure)) or is_kept_rule(self.library, name)


def load_bugs() -> list[RevertedBug]:
    bugs = []
    for path in sorted(BUGS.glob('*/*.edit')):
        keys = dict(re.findall(r'^# (\w+): (.+)$', path.read_text(), re.M))
        bugs.append(RevertedBug(path.stem, path.parent.name, keys['fix'], keys['symptom'],
                                'studied' in keys))
    return bugs


def is_kept_rule(library: str, name: str) -> bool:
    """Whether a property is one of Raft's own rules, which the release is not known to break."""
    return name.startswith('raft_') and name != 'raft_lines' and not any(
        re.search(rf'expect_failure: {{?{name}\b', path.read_text())
        for path in SUITE.glob(f'{library}/*/*.yaml'))


def digest(paths: Iterable[Path]) -> str:
    texts = [path.read_bytes() for path in paths if path.is_file()]
    return hashlib.sha256(b'\0'.join(sorted(texts))).hexdigest()[:8]


def released_sources(library: str) -> Path:
    """Downloads the release that the suite pins."""
    if library in GO_MODULES:
        return Path(json.loads(call('go', 'mod', 'download', '-json', GO_MODULES[library][0],
                                    directory=SUITE / library))['Dir'])
    crates = json.loads(call('cargo', 'metadata', '-q', '--locked', '--format-version=1',
                             directory=SUITE / library))['packages']
    return next(Path(each['manifest_path']).parent for each in crates if each['name'] == library)


def edit_library(library: str, out: Path) -> None:
    call('cp', '-R', '--no-preserve=mode', released_sources(library), out)
    call(SUITE / 'apply-edits', out, *BUGS.glob(f'{library}/*.edit'))
    if library in GO_MODULES:
        switch = (BUGS / 'bug_switch.go.in').read_text()
        (out / 'bug_switch.go').write_text(switch.replace('PACKAGE', GO_MODULES[library][1]))
    else:
        with (out / 'src/lib.rs').open('a') as root:
            root.write((BUGS / 'bug_switch.rs.in').read_text())


def edited_sources(library: str) -> Path:
    """All suites share them, so that the compiler's cache serves each."""
    edits = digest([*BUGS.glob(f'{library}/*.edit'), *BUGS.glob('*.in')])
    out = STATE / f'{library}-{edits}'
    if not out.exists():
        shutil.rmtree(out.with_suffix('.tmp'), ignore_errors=True)
        edit_library(library, out.with_suffix('.tmp'))
        out.with_suffix('.tmp').rename(out)
    return out


def build_if_missing(suite: Path, library: str) -> Path:
    sources = edited_sources(library)
    patterns = ('go/*', f'{library}/*') if library in GO_MODULES else (f'{library}/**/*',)
    own = digest(path for pattern in patterns for path in suite.glob(pattern)
                 if path.suffix not in ('.md', '.yaml', '.patch'))
    out = STATE / f'{sources.name}-node-{own}'
    if (out / 'complete').exists():
        return out
    shutil.rmtree(out, ignore_errors=True)
    node = shutil.copytree(suite, out / 'suite') / library
    if library in GO_MODULES:
        call('go', 'mod', 'edit', f'-replace={GO_MODULES[library][0]}={sources}', directory=node)
    else:
        with (node / 'Cargo.toml').open('a') as manifest:
            manifest.write(f'[patch.crates-io]\n{library}.path = {json.dumps(str(sources))}\n')
        call('cargo', 'update', '--workspace', directory=node)
    call('env', f'CARGO_TARGET_DIR={CACHE}/cargo', './build-node', out, directory=node)
    (out / 'complete').touch()
    return out


def build_node(suite: Path, library: str) -> Path:
    """Returns the directory that has the program. Waits for another process that builds it."""
    STATE.mkdir(parents=True, exist_ok=True)
    with (STATE / f'{library}.lock').open('w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        return build_if_missing(suite, library)
