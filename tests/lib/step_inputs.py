# SPDX-License-Identifier: Apache-2.0
"""Which files can change the result of a step of the release check.

Every file can, except for the pages and the Python test modules that a step is known not to use."""
import hashlib
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from suite_lanes import ROOT

PAGE = re.compile(r'docs/.*|.*\.md|\.github/.*')
MODULE = re.compile(r'tests/(.*/)?test_\w+\.py')
USES_PAGES = re.compile(r'\.md\b|\bdocs\b|\.github|transcripts')
TIMES = 'tests/slow-seconds.txt'  # only chooses the part some-slow

# Meson tests that run no Python test, and read no page.
WITHOUT_MODULES = {
    'all-known-bugs', 'compilers', 'explored-known-bugs', 'fuzzed-known-bugs', 'fuzzed-parsers',
    'known-bugs', 'long-traces', 'production', 'production-bugs', 'production-fuzzing',
    'recording_ring', 'resting', 'shrunk-known-bugs', 'state_folder', 'without-legacy-wire'}
# These read no page, or only in tests that the parts short and ci run as well.
WITHOUT_PAGES = WITHOUT_MODULES | {
    'arm64-supervisor', 'clients', 'coverage-floors', 'framework-bugs', 'framework-coverage',
    'idle-daemon', 'mutation', 'mutation-changed', 'mutation-tool', 'power-loss-stores', 'redis-8',
    'runtimes', 'sanitized-programs', 'system-arm64', 'system-debian12', 'system-debian13',
    'system-flags', 'system-macos', 'system-musl', 'upgrade', 'valkey'}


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


def modules_used_by(module: str, modules: set[str]) -> list[str]:
    """Itself, and the test modules that it names, directly or through others."""
    used = [module]
    for path in used:  # grows
        words = set(re.findall(r'\btest_\w+', (ROOT / path).read_text()))
        used += [other for other in modules - set(used) if Path(other).stem in words]
    return used


def modules_of_fixtures(files: set[str], modules: set[str]) -> set[str]:
    """The test modules that other Python files import, so that any test may use them."""
    text = '\n'.join((ROOT / path).read_text() for path in files - modules
                     if re.fullmatch(r'tests/(\w+/){0,2}\w+\.py', path))
    names = re.findall(r'^(?:from|import) (test_\w+)', text, re.M)
    return {used for module in modules if Path(module).stem in names
            for used in modules_used_by(module, modules)}


def hash_inputs(test: str, files: dict[str, str]) -> str:
    """test: a Meson test or a Python module; empty for a whole part."""
    modules = set(filter(MODULE.fullmatch, files))
    unused = {TIMES} | (modules if test in WITHOUT_MODULES else set())
    reads_pages = test not in WITHOUT_PAGES
    if test in modules:
        used = modules_used_by(test, modules)
        unused |= modules - set(used) - modules_of_fixtures(set(files), modules)
        reads_pages = any(USES_PAGES.search((ROOT / path).read_text()) for path in used)
    if not reads_pages:
        unused |= set(filter(PAGE.fullmatch, files))
    inputs = [(path, files[path]) for path in sorted(files.keys() - unused)]
    return hashlib.sha256(repr(inputs).encode()).hexdigest()[:16]
