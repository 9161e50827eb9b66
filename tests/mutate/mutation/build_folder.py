# SPDX-License-Identifier: Apache-2.0
"""What a build folder of meson knows: how sources are compiled, programs linked and tests run."""
import json
import os
import shlex
import subprocess
from pathlib import Path
from typing import Any, NamedTuple

from .commands import Failure, run_checked

MUSTER = 'tools/muster'
CORE_LIBRARY = 'libmuster-core.a'
UNIT_SUITES = {'unit', 'fuzz'}  # the latter replays inputs of the parsers
# A test that links one of these uses real time, disks or servers. It might fail by chance.
REAL_MACHINE = ('libmuster-live', 'hiredis', 'libuv')
# Long tests of other code. They reach the core only on their way, and would cost more than all
# other unit tests together.
LEFT_OUT = {'document_hostile', 'document_write', 'plan', 'short_memory', 'shrink'}
# The same in every build. A variable that a change leaves unset has the same value everywhere.
COMPILE_FLAGS = ['-O1', '-g0', '-ftrivial-auto-var-init=pattern', '-fdiagnostics-color=never']


class UnitTest(NamedTuple):
    name: str
    program: str  # from the build folder
    arguments: tuple[str, ...]
    folder: Path
    env: tuple[tuple[str, str], ...]


def command_words(command: str) -> list[str]:
    """A command without its output files, and without a compiler cache that it would flood."""
    words, skip = [], False
    for word in shlex.split(command):
        if skip:
            skip = False
        elif word in ('-o', '-c', '-MQ', '-MF'):
            skip = True
        elif word != '-MD' and os.path.basename(word) not in ('ccache', 'sccache'):
            words.append(word)
    return words


class BuildFolder:
    """Paths of sources are from the root of the tree; objects and programs from this folder."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder.resolve()
        if not (self.folder / 'build.ninja').exists():
            raise Failure(f"'{folder}' is no build folder; make one with `meson setup {folder}`")
        run_checked(['ninja', 'build.ninja'], self.folder)
        self.root = Path(self.read('meson-info/meson-info.json')['directories']['source']).resolve()
        self.source_of: dict[str, str] = {}  # by object
        self.compile_commands: dict[str, str] = {}  # by object
        for entry in self.read('compile_commands.json'):
            name = entry['output']
            self.source_of[name] = os.path.relpath(self.folder / entry['file'], self.root)
            self.compile_commands[name] = entry['command']
        self.core_objects = {source: name for name, source in self.source_of.items()
                             if CORE_LIBRARY in name}
        self.core_sources = sorted(self.core_objects)
        if not self.core_sources:
            raise Failure(f"'{folder}' does not build {CORE_LIBRARY}; is it a build of muster?")
        folders = {(self.root / source).parent for source in self.core_sources}
        self.core_headers = sorted(str(header.relative_to(self.root))
                                   for folder in folders | {self.root / 'core'}
                                   for header in folder.glob('*.h'))
        links = subprocess.check_output(['ninja', '-t', 'compdb', 'c_LINKER'], cwd=self.folder)
        self.link_words = {entry['output']: command_words(entry['command'])
                           for entry in json.loads(links)}

    def read(self, name: str) -> Any:
        return json.loads((self.folder / name).read_bytes())

    def compile_words(self, name: str | None = None) -> list[str]:
        """Compiler and flags for an object; without a name, for any source of the core."""
        name = name or self.core_objects[self.core_sources[0]]
        return command_words(self.compile_commands[name]) + COMPILE_FLAGS

    def parser_flags(self) -> list[str]:
        """The flags of the core that libclang needs, from any folder."""
        words = self.compile_words()
        flags = [f'-I{self.root}', f'-I{self.folder}',
                 *(word for word in words if word.startswith(('-D', '-std=')))]
        for word, following in zip(words, words[1:]):
            if word == '-include':
                flags += [word, following]
        return flags

    def unit_tests(self) -> list[UnitTest]:
        """The tests that link the core and give the same result on every machine."""
        tests = []
        for test in self.read('meson-info/intro-tests.json'):
            program = os.path.relpath(test['cmd'][0], self.folder)
            link = ' '.join(self.link_words.get(program, []))
            if (test['name'] not in LEFT_OUT
                    and UNIT_SUITES & {suite.partition(':')[2] for suite in test['suite']}
                    and CORE_LIBRARY in link and not any(name in link for name in REAL_MACHINE)):
                tests.append(UnitTest(test['name'], program, tuple(test['cmd'][1:]),
                                      Path(test['workdir'] or self.folder),
                                      tuple(test['env'].items())))
        return tests

    def update(self, jobs: int) -> None:
        """Build the objects and libraries that the programs with changes are linked from."""
        programs = [MUSTER, *(test.program for test in self.unit_tests())]
        inputs = {word for program in programs for word in self.link_words[program]
                  if word.endswith(('.o', '.a')) and not os.path.isabs(word)}
        run_checked(['ninja', f'-j{jobs}', *sorted(inputs)], self.folder)
