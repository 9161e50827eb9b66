# SPDX-License-Identifier: Apache-2.0
"""Which files can change the result of a step of the release check.

Every file can, except for the pages, test modules, scripts and directories of tools that the step's
code does not name, directly or through the files that it names."""
import fnmatch
import functools
import hashlib
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Collection
from pathlib import Path

from suite_lanes import ROOT

PAGE = re.compile(r'.*\.md|\.github/.*')
OWN_DIRECTORY = re.compile(r'(?:tests|examples)/(bench|consensus|known-bugs|machine|matrix|mutate|'
                           r'report|shrink|slurm|style|unit)/.*')
SCRIPT = re.compile(r'tools/(?!embed-stock)([\w-]+|trials\.sh)')  # the build runs embed-stock
MODULE = re.compile(r'tests/(.*/)?test_\w+\.py|tests/lib/(release_check|step_inputs)\.py')
CODE = re.compile(r'(tests|tools)/(?!.*corpus/)(.*/)?[\w-]+(\.py|\.sh|\.patch)?')
COMMENT = re.compile(r'^ *#(?! test:)[^\n]*|^"""\w.*?"""', re.M | re.S)
TIMES = 'tests/slow-seconds.txt'  # only chooses the part some-slow

# These Meson tests run whole directories of tests. Those that read a page also run in short or ci.
RUN_SUITES = {'coverage-floors', 'framework-coverage', 'mutation', 'mutation-changed',
              'mutation-tool', 'system-debian13'}
# These test the files of build-release, which include the manual.
TEST_RELEASE = {'dependents', 'machine', 'packages', 'release-files'}


def git(commands: str, **env: str) -> str:
    done = subprocess.run(commands, shell=True, cwd=ROOT, env={**os.environ, **env}, text=True,
                          capture_output=True)
    if done.returncode != 0:
        sys.exit(f'the release check needs a Git clone: {done.stderr.strip()}')
    return done.stdout


def current_commit() -> str:
    """A final + stands for uncommitted changes."""
    return git('git rev-parse HEAD')[:8] + ('+' if git('git status --porcelain') else '')


def current_files() -> dict[str, str]:
    """The mode and hash of each file that `git add -A; git commit` would record, by its path."""
    with tempfile.TemporaryDirectory() as directory:
        listed = git('git read-tree HEAD && git add -A && git ls-files --stage -z',
                     GIT_INDEX_FILE=f'{directory}/index')
    return {path: version for version, path in re.findall(r'(.*?)\t([^\0]*)\0', listed)}


def touched_since(began: float, files: Collection[str]) -> set[str]:
    """Includes a file whose edit has been undone, as by `git stash pop`."""
    return {path for path in files if (ROOT / path).lstat().st_ctime > began}


@functools.cache
def name_of(path: str) -> str:
    """What `names_in` gives for code that uses this file."""
    if PAGE.fullmatch(path):
        return f'page {Path(path).stem}'
    if not MODULE.fullmatch(path) and (directory := OWN_DIRECTORY.fullmatch(path)):
        return f'directory {directory[1]}'
    return path if path.startswith('tools/') else f'code {Path(path).stem}'


def names_in(path: str) -> set[str]:
    """The files that this one may use; `*` stands for all."""
    if not CODE.fullmatch(path):
        return set()
    text = COMMENT.sub('', (ROOT / path).read_text(errors='replace'))
    if re.search(r'\*\.md\b|test_\*\.py|^(from|import) transcripts', text, re.M):
        return {'*'}
    components = re.findall(r"""(?=(?:tests/|\.\./|/ ['"]|join\(.*, ['"])([\w-]+))""", text)
    if re.search(r'consensus|examples(?!/\w)', text):
        components.append('consensus')
    code = re.findall(r'\btest_\w+', text) + re.findall(r'^ *(?:from|import) (\w+)', text, re.M)
    code += re.findall(r'tests/[\w/-]*/([\w-]+)', text)
    code += [f'test_{name}' for names in re.findall(r'test_{(.*?)}', text)
             for name in names.split(',')]
    pages = re.findall(r'([\w-]+)\.(?:md|yml)\b', text) + re.findall(r'docs\W+([\w-]+)', text)
    tools = re.findall(r"""tools(?:/|['"]\)? ?[/,] ['"])([\w.-]+)""", text)
    return {*(f'tools/{name}' for name in tools), *(f'page {name}' for name in pages),
            *(f'code {name}' for name in code),
            *(f'directory {name}' for name in [*components, *Path(path).parent.parts])}


def used_files(start: Collection[str], files: Collection[str]) -> set[str]:
    used = set(start)
    new = set(start)
    while new:
        names = {name for path in new for name in names_in(path)}
        if '*' in names:
            return set(files)
        new = {path for path in files if name_of(path) in names} - used
        used |= new
    return used | {path for path in files if not any(
        kind.fullmatch(path) for kind in (PAGE, OWN_DIRECTORY, SCRIPT, MODULE))}


def input_files(test: str, command: Collection[str], files: Collection[str]) -> set[str]:
    """test: a Meson test, whose command this is, or a Python module; empty for a whole part."""
    start = {word.removeprefix(f'{ROOT}/') for word in (test, *command)}.intersection(files)
    if test in ('', 'build-release'):  # the source archive has every file
        return set(files)
    if test in RUN_SUITES or not start:
        return {path for path in files if not PAGE.fullmatch(path)}
    if test.startswith('sanitized-'):  # an argument is a pattern of modules
        start |= {path for word in command for path in fnmatch.filter(files, f'tests/{word}')}
        used = used_files(start, files)
        return {path for path in used if not PAGE.fullmatch(path)}
    if test in TEST_RELEASE:
        start |= {path for path in files
                  if PAGE.fullmatch(path) or path.startswith(('examples/', 'tools/release'))}
    return used_files(start, files)


def hash_inputs(test: str, command: Collection[str], files: dict[str, str],
                touched: Collection[str] = ()) -> str:
    """Empty if an input is among `touched`."""
    paths = input_files(test, [os.path.normpath(word) for word in command], files) - {TIMES}
    if not paths.isdisjoint(touched):
        return ''
    inputs = [(path, files[path]) for path in sorted(paths)]
    return hashlib.sha256(repr(inputs).encode()).hexdigest()[:16]
