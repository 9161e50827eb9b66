# SPDX-License-Identifier: Apache-2.0
"""One build that contains many changes, of which MUTATE_CHANGE switches one on (see switch.h).

A changed function is a copy beside the original, which calls the copy if its change is on. Only
files with changes are compiled. Their objects stand before the libraries of the ordinary build in
each link, so the linker takes them instead.
"""
import re
import shutil
from pathlib import Path

from .build_folder import MUSTER, BuildFolder
from .change import NUMBER, Change, Edit, Function, apply_edits, read_source, write_source
from .commands import Once, in_parallel, run_checked

HERE = Path(__file__).resolve().parent
INLINE_FUNCTION = re.compile(r'^static inline [^(]*?(\w+)\((.*?)^}', re.M | re.S)


def copy_function(text: str, function: Function, change: Change, number: int) -> list[Edit]:
    """Declare the changed copy before the function, call it at the top, and define it below."""
    name = f'{function.name}_changed_{number}'
    before_name = text[function.start:function.name_at]
    head = (('' if re.search(r'\bstatic\b', before_name) else 'static ') + before_name + name
            + text[function.name_at + len(function.name):function.body_at])
    body = apply_edits(text[:function.end], change.edits)[function.body_at:]
    call = f"{name}({', '.join(function.parameters)})"
    switch = f'{{ {call}; return; }}' if function.is_void else f'return {call};'
    top = function.body_at + 1
    return [Edit(function.start, function.start, f'{head};\n'),
            Edit(top, top, f'\nif (mutate_change == {number}) {switch}'),
            Edit(function.end, function.end, f'\n{head}{body}')]


def switched_source(text: str, numbers: dict[Change, int]) -> str:
    """The file with the copies and probes of its changes."""
    edits: list[Edit] = []
    probes = []
    for change, number in numbers.items():
        if change.function:
            edits += copy_function(text, change.function, change, number)
        probes.append(tuple(edit._replace(text=edit.text.replace(NUMBER, str(number)))
                            for edit in change.probe))
    # All changes of Lua share one probe. Probes of statements go before those of expressions.
    for probe in sorted(dict.fromkeys(probes), key=len):
        edits += probe
    return apply_edits(text, edits)


def table_source(numbers: dict[Change, int]) -> str:
    rows = ''.join(f'    {{{number}, "{before}", "{after}"}},\n'
                   for change, number in numbers.items() for before, after in change.texts)
    return (f'const int mutate_count = {len(numbers)};\n'
            f'unsigned char mutate_is_watched[{len(numbers) + 1}];\n'
            f'const struct mutate_text mutate_texts[] = {{\n{rows}    {{0}},\n}};\n')


def mentions(text: str, names: set[str]) -> bool:
    return not names.isdisjoint(re.findall(r'\w+', text))


class SwitchBuild:
    def __init__(self, build: BuildFolder, changes: list[Change], folder: Path, jobs: int) -> None:
        self.build = build
        self.folder = folder
        self.numbers = {change: number for number, change in enumerate(changes, 1)}
        self.program = Once(self.link)  # by the name of the ordinary program; links on demand
        self.object = Once(self.compile_object)
        shutil.rmtree(folder, ignore_errors=True)
        paths = {change.path for change in changes}
        for path in paths:
            numbers = {change: n for change, n in self.numbers.items() if change.path == path}
            write_source(folder / path, switched_source(read_source(build.root / path), numbers))
        write_source(folder / 'table.c', table_source(self.numbers))
        self.inline_names = self.changed_inline_functions()
        names = [name for source, name in build.core_objects.items()
                 if source in paths or self.uses_changed_header(name)]
        self.objects = [*in_parallel(self.object, names, jobs),
                        self.compile_switch(HERE / 'switch.c'),
                        self.compile_switch(folder / 'table.c')]

    def changed_inline_functions(self) -> set[str]:
        """The functions in headers that have a change, or call one that has."""
        bodies = {name: body for header in self.build.core_headers
                  for name, body in INLINE_FUNCTION.findall(read_source(self.build.root / header))}
        names = {change.scope for change in self.numbers if change.path.endswith('.h')}
        while callers := {name for name, body in bodies.items() if mentions(body, names)} - names:
            names |= callers
        return names

    def uses_changed_header(self, name: str) -> bool:
        return mentions(read_source(self.build.root / self.build.source_of[name]),
                        self.inline_names)

    def compile(self, words: list[str], source: Path, name: str) -> str:
        output = str(self.folder / name.replace('/', '_'))
        flags = next(index for index, word in enumerate(words) if word.startswith('-'))
        run_checked([*words[:flags], f'-I{self.folder}', *words[flags:], f'-I{HERE.parents[2]}',
                     '-w', '-include', HERE / 'switch.h', '-c', source, '-o', output],
                    self.build.folder)
        return output

    def compile_object(self, name: str) -> str:
        path = self.build.source_of[name]
        source = self.folder / path if (self.folder / path).exists() else self.build.root / path
        return self.compile(self.build.compile_words(name), source, name)

    def compile_switch(self, source: Path) -> str:
        """With the flags of a program: those of the core forbid the environment and files."""
        main = next(word for word in self.build.link_words[MUSTER] if word.endswith('.o'))
        return self.compile(self.build.compile_words(main), source, source.stem + '.o')

    def link(self, program: str) -> Path:
        """A unit test sees changed inline functions, too. The simulator keeps the unchanged ones,
        because it is the judge."""
        output = self.folder / program.replace('/', '_')
        words = list(self.build.link_words[program])
        extra = list(self.objects)
        if program == MUSTER:
            extra += [self.compile_switch(HERE / 'switch_runs.c'), '-Wl,--wrap=muster_world_create']
        own = [index for index, word in enumerate(words) if word in self.build.source_of]
        for index in own:
            if program != MUSTER and self.uses_changed_header(words[index]):
                words[index] = self.object(words[index])
        words[own[0]:own[0]] = extra
        run_checked([*words, '-s', '-o', output], self.build.folder)
        return output
